#pragma once

#include <future>
#include <span>
#include <string>

#include <CLI/CLI.hpp>

#include "prover/tools/evidence.h"

// What the commands do about the flaws of a key. Those that give a verdict or write a verifier refuse
// it, and the others warn.
namespace zkp::apps {

// Declares --allow-insecure-setup and its variable.
void add_insecure_setup_option(CLI::App& command, bool& is_allowed);

// Fails like systems::check_safe_for(), or if the evidence cannot be read. If an insecure setup is
// allowed, it warns about `path` instead. Returns the flaws that would have forbidden the use.
base::Result<prover::systems::Flaws> require_safe_key(const std::string& path,
                                                      const prover::systems::KeyEvidence& evidence,
                                                      prover::systems::KeyUse use,
                                                      bool allows_insecure);

// Returns the flaws in `evidence`. If that cannot be read, warns about `path` and returns none.
prover::systems::Flaws flaws_of(const std::string& path,
                                const prover::systems::KeyEvidence& evidence);

void warn_of(const std::string& path, std::span<const prover::systems::Flaw> flaws);

// Warns about all flaws, except that a key is a development key.
void warn_if_unsafe(const std::string& path, const prover::systems::KeyEvidence& evidence);

// Works like warn_if_unsafe(), but searches on a thread of its own while the key is loaded.
class FlawSearch {
 public:
  // REQUIRES: `zkey` outlives this object.
  FlawSearch(std::string path, base::ByteView zkey);
  void warn_if_unsafe() const;

 private:
  std::string path_;
  std::shared_future<base::Result<prover::systems::Flaws>> flaws_;
};

}  // namespace zkp::apps
