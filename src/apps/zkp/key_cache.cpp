#include "apps/zkp/key_cache.h"

#include <fmt/format.h>

#include "cli/output/voice.h"

namespace zkp::apps {

KeyCache::KeyCache(std::string zkey_path, unsigned threads)
    : zkey_path_(std::move(zkey_path)), threads_(threads) {
  auto cache = prover::engine::Cache::read_beside(zkey_path_, threads);
  if (cache.ok()) {
    cache_ = *std::move(cache);
  } else {
    ignore(cache.error().message);
  }
}

void KeyCache::use_for(const prover::LoadedKey& key) const {
  if (!cache_) return;
  if (const base::Status used = cache_->use_for(key, threads_); !used.ok()) {
    ignore(used.error().message);
  }
}

void KeyCache::use_for(const prover::WitnessProgram& program) const {
  if (cache_) cache_->use_for(program);
}

void KeyCache::warn_if_refuted(const prover::LoadedKey& key) const {
  if (key.cache_state() != prover::CacheState::refuted) return;
  ignore("it gave an invalid proof, perhaps because it was made with another .r1cs");
}

void KeyCache::ignore(std::string_view reason) const {
  say_warning("zkp: ",
              fmt::format("{} is not used: {}. `zkp zkey prepare` makes a new one",
                          prover::engine::cache_path_of(zkey_path_), reason),
              base::Reason::unusable_cache);
}

}  // namespace zkp::apps
