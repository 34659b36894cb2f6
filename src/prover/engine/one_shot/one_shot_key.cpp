#include "prover/engine/one_shot/one_shot_key.h"

#include <fmt/format.h>

#include "base/hex.h"
#include "base/os/file.h"
#include "prover/engine/one_shot/ranges_beside_key.h"
#include "prover/engine/stale_key.h"
#include "prover/math/parallel/threads.h"
#include "statement/proof_systems.h"

namespace zkp::prover::engine {
namespace {

std::string version_of(const std::filesystem::path& path) {
  std::error_code ignored;
  return fmt::format(
      "{} {} {}\n", path.filename().string(), std::filesystem::file_size(path, ignored),
      static_cast<std::int64_t>(
          std::filesystem::last_write_time(path, ignored).time_since_epoch().count()));
}

}  // namespace

OneShotKey::OneShotKey(const std::string& path, Timing timing, unsigned threads,
                       std::optional<UserCache> cache, const std::string& program)
    : r1cs_(find_r1cs_of(program.empty() ? path : program)),
      threads_(threads),
      beside_(path, timing, threads),
      cache_(std::move(cache)),
      makes_own_plan_(plan_work(timing).is_uniform && !beside_.has_cache()) {
  if (std::error_code missing; r1cs_ && std::filesystem::is_regular_file(path, missing))
    stamps_ = base::stamp_of({path, *r1cs_});
  if (!makes_own_plan_) return;
  files_beside_ = files_beside_key(path);
  if (!program.empty()) sources_ = version_of(program);
  for (const auto& file : files_beside_) sources_ += version_of(file);
}

// A plan has the ranges of some files, so it is not used when one of them has changed.
std::string OneShotKey::name_of_plan() const {
  return fmt::format("{}-{:x}.plan", base::to_hex(digest_), std::hash<std::string>()(sources_));
}

base::Result<std::unique_ptr<const systems::LoadedKey>> OneShotKey::load(base::ByteView zkey,
                                                                         std::string_view system) {
  auto key = load_with_plan(zkey, system);
  if (makes_own_plan_) base::MappedFile::evict(zkey);  // The proof does not read all of it again.
  return key;
}

base::Result<std::unique_ptr<const systems::LoadedKey>> OneShotKey::load_with_plan(
    base::ByteView zkey, std::string_view system) {
  makes_own_plan_ = makes_own_plan_ && system_of_key(zkey).name() == statement::kGroth16;
  if (!makes_own_plan_ || !cache_) return beside_.load_key(zkey, system);
  digest_ = math::parallel::run_on(threads_, [zkey] { return circom::digest_of(zkey); });
  const auto kept = cache_->find(name_of_plan());
  if (!kept) return beside_.load_key(zkey, system);
  has_kept_plan_ = true;
  const auto plan = Cache::read(*kept, 1);
  const auto part = plan.ok() ? plan->part_of_key(digest_) : plan.error();
  if (!part.ok()) return beside_.load_key(zkey, system);
  ZKP_TRY(auto key, load_key(zkey, threads_, system, PointCheck::skipped));
  (void)key->use_cache(*part, plan->file());
  return key;
}

base::Status OneShotKey::refuse_if_stale(base::ByteView zkey, const Job& job) const {
  if (!r1cs_) return {};
  constexpr std::uintmax_t kMinBytesWorthKeeping = 256 << 10;
  std::error_code missing;
  const std::string name = base::to_hex(circom::digest_of(base::as_bytes(stamps_))) + ".fits";
  const bool can_keep = cache_ && !stamps_.empty() &&
                        std::filesystem::file_size(*r1cs_, missing) >= kMinBytesWorthKeeping;
  if (can_keep && cache_->find(name)) return {};
  ZKP_CHECK(refuse_stale_key(zkey, *r1cs_, job));
  if (can_keep) cache_->store(name, {});
  return {};
}

std::shared_ptr<const WireRanges> OneShotKey::find_ranges(const systems::LoadedKey& key,
                                                          const Job& job) const {
  if (!makes_own_plan_ || has_kept_plan_) return nullptr;
  return ranges_of_files(files_beside_, key, cache_, job);
}

std::optional<std::string> OneShotKey::keep_plan(const systems::LoadedKey& key) const {
  if (!makes_own_plan_) return std::nullopt;
  if (!key.were_ranges_broken() && key.cache_state() != systems::CacheState::refuted) {
    if (const auto plan = cache_ ? cache_of_plan(key, digest_) : std::nullopt)
      cache_->store(name_of_plan(), {plan->bytes});
    return std::nullopt;
  }
  // The next process finds an empty plan, so it looks for no ranges, and makes a plan without them.
  if (cache_) cache_->store(name_of_plan(), {});
  std::string names;
  for (const auto& file : files_beside_)
    names += (names.empty() ? "" : " or ") + file.lexically_normal().string();
  if (names.empty()) return std::nullopt;
  return names +
         " is of another version of the circuit than the key. The witness is outside its ranges, "
         "and the time of this proof has shown that. Replace or remove the file";
}

}  // namespace zkp::prover::engine
