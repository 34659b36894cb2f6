#include "prover/engine/prepared.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "base/os/file.h"
#include "base/os/pages.h"
#include "prover/math/parallel/threads.h"

namespace zkp::prover::engine {
namespace {

using base::ByteView;
using base::Error;
using base::ErrorCode;
using base::Result;

constexpr std::array<char, 8> kCacheMagic = {'z', 'k', 'p', 'c', 'a', 'c', 'h', 'e'};
// Increase the version whenever the layout or the meaning of anything in a cache changes.
constexpr std::uint64_t kCacheVersion = 3, kOldestCacheVersion = 1;
// Up to this version, a cache names no timing, and has the timing `fastest`.
constexpr std::uint64_t kLastVersionWithoutTiming = 2;

// The head of a cache. Arrays in the format of base/arrays.h follow. The first one holds the steps
// of the program or is empty. In version 3, the second one has the timing. The others belong to the key.
struct CacheHead {
  std::array<char, 8> magic;
  std::uint64_t version;
  circom::Digest checksum;  // The checksum covers the rest of the file.
  circom::Digest key, program;
};
static_assert(sizeof(CacheHead) == base::kArrayAlignment);
constexpr std::size_t kChecksumEnd = offsetof(CacheHead, key);

CacheHead head_of(ByteView file) { return base::load_le<CacheHead>(file.data()); }

// Returns a reader that has skipped the program's steps.
base::ArrayReader arrays_after_program(ByteView file) {
  base::ArrayReader arrays(file.subspan(sizeof(CacheHead)));
  arrays.view<std::uint8_t>();
  return arrays;
}

circom::Digest digest_on(unsigned threads, ByteView bytes, circom::Evict evict) {
  return math::parallel::run_on(threads, [=] { return circom::digest_of(bytes, evict); });
}

base::SharedBytes shared(base::Pages pages) {
  const auto kept = std::make_shared<const base::Pages>(std::move(pages));
  return {{kept->data(), kept->size_bytes()}, kept};
}

base::ArrayWriter first_arrays(base::Bytes program, Timing timing) {
  base::ArrayWriter arrays;
  arrays.add(std::move(program));
  arrays.add(std::vector{timing});
  return arrays;
}

Result<base::SharedBytes> cache_file(const circom::Digest& key, const circom::Digest& program,
                                     base::ArrayWriter arrays) {
  CacheHead head{kCacheMagic, kCacheVersion, {}, key, program};
  ZKP_TRY(auto pages, base::Pages::reserve(sizeof head + arrays.size_bytes(), "a prepared key"));
  const std::span<std::uint8_t> file(pages.data(), pages.size_bytes());
  std::move(arrays).move_to(file.subspan(sizeof head));
  base::store_le(file.data(), head);
  head.checksum = circom::digest_of(file.subspan(kChecksumEnd));
  base::store_le(file.data(), head);
  return shared(std::move(pages));
}

// Calculates NewCache::needed_mib.
std::uint32_t needed_mib(const Preparation& preparation, std::uint64_t for_program,
                         std::uint64_t for_constraints) {
  if (for_program + for_constraints <= preparation.memory_bytes) return 0;
  // A program that was left out may fit into a higher limit, and then takes up to half of it.
  if (preparation.program != nullptr && for_program == 0) for_program = for_constraints;
  return static_cast<std::uint32_t>((for_program + for_constraints) >> 20) + 1;
}

Result<NewCache> make_cache(const systems::LoadedKey& key, const Preparation& preparation,
                            const Job& job) {
  const Timing timing = preparation.timing;
  base::Bytes program = preparation.program != nullptr
                            ? preparation.program->export_steps(preparation.memory_bytes, job.stop)
                            : base::Bytes();
  const std::uint64_t bytes_for_program = 2 * program.size();
  const circom::Digest of_program =
      program.empty() ? circom::Digest{} : preparation.program->digest();
  base::ArrayWriter arrays = first_arrays(std::move(program), timing);
  const auto ranges = preparation.program != nullptr ? preparation.program->ranges() : nullptr;
  const systems::KeyPreparation of_key{preparation.constraints, preparation.references,
                                       preparation.memory_bytes - bytes_for_program, timing,
                                       ranges.get()};
  ZKP_TRY(const double saved, key.prepare(of_key, job, arrays));
  if (job.stop.stop_requested()) return Error{ErrorCode::cancelled, "cancelled"};

  ZKP_TRY(auto file, cache_file(circom::digest_of(key.file()), of_program, std::move(arrays)));
  return NewCache{std::move(file), saved,
                  needed_mib(preparation, bytes_for_program, of_key.bytes_for_constraints())};
}

}  // namespace

base::Status check_reference(const systems::LoadedKey& key, const circom::Witness& reference) {
  ZKP_CHECK(check_size(key, reference));
  if (reference.reveal()[0] == math::Uint256{1}) return {};
  return base::fault_in(base::Subject::wtns, base::Reason::malformed,
                        "want the value 1 for wire 0");
}

Result<NewCache> prepare(const systems::LoadedKey& key, const Preparation& preparation,
                         const Job& job) {
  ZKP_CHECK(statement::timing_of_preparation(preparation.timing, preparation.references.size()));
  if (preparation.program != nullptr) ZKP_CHECK(check_one_circuit(key, *preparation.program));
  for (const circom::Witness& reference : preparation.references) {
    ZKP_CHECK(check_reference(key, reference));
  }
  ZKP_CHECK(job.enter(Stage::key));
  ZKP_TRY(auto cache,
          math::parallel::run_on(job.threads, [&] { return make_cache(key, preparation, job); }));
  if (job.progress) job.progress(1, "");
  return cache;
}

std::optional<base::SharedBytes> cache_of_plan(const systems::LoadedKey& key,
                                               const circom::Digest& digest) {
  base::ArrayWriter arrays = first_arrays({}, Timing::uniform);
  if (!key.write_plan(arrays)) return std::nullopt;
  auto file = math::parallel::run_on(1, [&] { return cache_file(digest, {}, std::move(arrays)); });
  return file.ok() ? std::optional(*std::move(file)) : std::nullopt;
}

Result<Cache> Cache::read(base::SharedBytes file, unsigned threads, circom::Evict evict) {
  const ByteView bytes = file.bytes;
  if (!base::as_text(bytes).starts_with({kCacheMagic.data(), kCacheMagic.size()})) {
    return Error{ErrorCode::data_loss, "it is not the cache of a prepared key"};
  }
  const Error damaged{ErrorCode::data_loss, "it is damaged or incomplete"};
  if (bytes.size() < sizeof(CacheHead)) return damaged;
  const CacheHead head = head_of(bytes);
  if (head.version < kOldestCacheVersion || head.version > kCacheVersion) {
    return Error{ErrorCode::data_loss,
                 fmt::format("it has the version {}, want {}", head.version, kCacheVersion)};
  }
  if (digest_on(threads, bytes.subspan(kChecksumEnd), evict) != head.checksum) return damaged;
  if (reinterpret_cast<std::uintptr_t>(bytes.data()) % base::kArrayAlignment == 0) {
    return Cache(std::move(file));
  }
  ZKP_TRY(auto aligned, base::Pages::reserve(bytes.size(), "a prepared key"));
  std::ranges::copy(bytes, aligned.data());
  return Cache(shared(std::move(aligned)));
}

Result<base::SharedBytes> Cache::map_file(const std::string& path) {
  ZKP_TRY(auto file, base::MappedFile::open(path));
  return base::SharedBytes::of(std::move(file));
}

Result<std::optional<Cache>> Cache::read_beside(const std::string& key_path, unsigned threads,
                                                ReadFile read_file, circom::Evict evict) {
  const std::string path = cache_path_of(key_path);
  if (std::error_code unknown; !std::filesystem::exists(path, unknown)) return {std::nullopt};
  ZKP_TRY(base::SharedBytes file, read_file(path));
  auto cache = read(std::move(file), threads, evict);
  if (!cache.ok()) return cache.error().with(base::Reason::unusable_cache, base::Subject::cache);
  return {*std::move(cache)};
}

Result<base::ArrayReader> Cache::part_of_key(ByteView zkey, unsigned threads,
                                             circom::Evict evict) const {
  return part_of_key(digest_on(threads, zkey, evict));
}

Result<base::ArrayReader> Cache::part_of_key(const circom::Digest& digest) const {
  if (digest != head_of(file_.bytes).key) {
    return Error{ErrorCode::data_loss, "it is of another key"};
  }
  base::ArrayReader arrays = arrays_after_program(file_.bytes);
  if (head_of(file_.bytes).version > kLastVersionWithoutTiming) arrays.view<Timing>();
  return arrays;
}

Timing Cache::timing() const {
  if (head_of(file_.bytes).version <= kLastVersionWithoutTiming) return Timing::fastest;
  const auto stored = arrays_after_program(file_.bytes).view<Timing>();
  // Caches can also have the number 0, and are then made for uniform proofs too.
  return std::ranges::equal(stored, std::array{Timing::fastest}) ? Timing::fastest
                                                                 : Timing::uniform;
}

base::Status Cache::check_serves(Timing wanted) const {
  if (plan_work(wanted, timing()).uses_cache) return {};
  return Error{ErrorCode::failed_precondition,
               R"(it serves only proofs that ask for the timing "fastest")",
               base::Reason::unusable_cache, base::Subject::cache};
}

base::Status Cache::use_for(const systems::LoadedKey& key, unsigned threads) const {
  ZKP_TRY(const base::ArrayReader part, part_of_key(key.file(), threads));
  return key.use_cache(part, file_);
}

bool Cache::use_for(const WitnessProgram& program) const {
  if (program.digest() != head_of(file_.bytes).program) return false;
  base::ArrayReader parts(file_.bytes.subspan(sizeof(CacheHead)));
  return program.import_steps(parts.view<std::uint8_t>());
}

}  // namespace zkp::prover::engine
