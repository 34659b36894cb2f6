#pragma once

#include <future>
#include <span>
#include <string>

#include "prover/tools/evidence.h"

// Warnings about the flaws of a key. The commands still succeed, because tests need such keys.
namespace zkp::apps {

// Returns the flaws in `evidence`. If that cannot be read, warns about `path` and returns none.
prover::systems::Flaws flaws_of(const std::string& path, const prover::systems::Evidence& evidence);

void warn_of(const std::string& path, std::span<const prover::systems::Flaw> flaws);

// Warns about all flaws, except that a key is a development key.
void warn_if_unsafe(const std::string& path, const prover::systems::Evidence& evidence);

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
