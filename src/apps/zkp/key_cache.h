#pragma once

#include <memory>
#include <optional>
#include <string>

#include "prover/engine/prepared.h"

namespace zkp::apps {

// The cache that `zkp zkey prepare` has put beside a key, if there is one. A cache that cannot be
// used is ignored, with a warning on standard error.
class KeyCache {
 public:
  KeyCache(std::string zkey_path, unsigned threads);

  void use_for(const prover::LoadedKey& key) const;
  void use_for(const prover::WitnessProgram& program) const;
  // REQUIRES: The key has made a proof.
  void warn_if_refuted(const prover::LoadedKey& key) const;

 private:
  void ignore(std::string_view reason) const;

  std::string zkey_path_;
  unsigned threads_;
  std::optional<prover::engine::Cache> cache_;
};

}  // namespace zkp::apps
