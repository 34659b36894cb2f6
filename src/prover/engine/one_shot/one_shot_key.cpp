#include "prover/engine/one_shot/one_shot_key.h"

#include "base/hex.h"
#include "prover/engine/one_shot/ranges_beside_key.h"
#include "prover/math/parallel/threads.h"
#include "statement/proof_systems.h"

namespace zkp::prover::engine {

OneShotKey::OneShotKey(const std::string& path, Timing timing, unsigned threads,
                       std::optional<UserCache> cache)
    : path_(path),
      threads_(threads),
      beside_(path, timing, threads),
      cache_(std::move(cache)),
      makes_own_plan_(plan_work(timing).is_uniform && !beside_.has_cache()) {}

std::string OneShotKey::name_of_plan() const { return base::to_hex(digest_) + ".plan"; }

base::Result<std::unique_ptr<const systems::LoadedKey>> OneShotKey::load(base::ByteView zkey,
                                                                         std::string_view system) {
  makes_own_plan_ = makes_own_plan_ && system_of_key(zkey).name() == statement::kGroth16;
  if (!makes_own_plan_ || !cache_) return beside_.load_key(zkey, system);
  digest_ = math::parallel::run_on(threads_, [zkey] { return circom::digest_of(zkey); });
  const auto kept = cache_->find(name_of_plan());
  if (!kept) return beside_.load_key(zkey, system);
  const auto plan = Cache::read(*kept, 1);
  const auto part = plan.ok() ? plan->part_of_key(digest_) : plan.error();
  if (!part.ok()) return beside_.load_key(zkey, system);
  ZKP_TRY(auto key, load_key(zkey, threads_, system, PointCheck::skipped));
  (void)key->use_cache(*part, plan->file());
  return key;
}

std::shared_ptr<const WireRanges> OneShotKey::find_ranges(const systems::LoadedKey& key,
                                                          const Job& job) const {
  if (!makes_own_plan_ || key.has_ranges()) return nullptr;
  return ranges_beside_key(path_, key, cache_, job);
}

void OneShotKey::keep_plan(const systems::LoadedKey& key) const {
  if (!makes_own_plan_ || !cache_) return;
  if (const auto plan = cache_of_plan(key, digest_)) {
    cache_->store(name_of_plan(), {plan->bytes});
  } else if (key.cache_state() == systems::CacheState::refuted) {
    cache_->remove(name_of_plan());
  }
}

}  // namespace zkp::prover::engine
