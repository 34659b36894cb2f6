#include "cluster/worker/key_preparer.h"

#include <algorithm>
#include <utility>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/log/log.h"
#include "cluster/worker/failure.h"
#include "cluster/worker/fetching.h"
#include "statement/references.h"

namespace zkp::cluster::worker {
namespace {

constexpr const char* kCacheSuffix = ".prepared";
// The number of proofs between the tries of a preparation doubles at most this often.
constexpr unsigned kMaxDoublings = 10;

// Returns whether the same preparation may succeed later.
bool is_temporary(const base::Error& error) {
  return should_decline(error) || error.code == base::ErrorCode::data_loss ||
         error.code == base::ErrorCode::deadline_exceeded;
}

// Several digests would be too long for a file's name, so ids have a digest of them.
std::string hex_digest_of(const std::string& text) {
  return base::to_hex(base::sha256(base::as_bytes(text)));
}

bool uses_ranges_of_program(const KeyPreparer::Sources& sources) {
  return plan_work(sources.timing).is_uniform && !sources.built_in &&
         !sources.program_digest.empty();
}

std::string constraints_suffix(const KeyPreparer::Sources& sources) {
  if (sources.built_in) return ".built-in";
  const auto r1cs = base::parse_digest_name(sources.r1cs_digest);
  return r1cs.ok() ? "." + base::to_hex(*r1cs) : "";
}

std::string id_of_key_alone(const std::string& digest, statement::Timing timing) {
  return digest + "." + std::string(name_of(timing));
}

std::string id_with_constraints(const std::string& digest, const KeyPreparer::Sources& sources) {
  const std::string id = id_of_key_alone(digest, sources.timing);
  if (!uses_ranges_of_program(sources)) return id + constraints_suffix(sources);
  return id + ".wasm-" + hex_digest_of(constraints_suffix(sources) + " " + sources.program_digest);
}

}  // namespace

// The members that can change are guarded by mutex_.
struct KeyPreparer::Key {
  const std::string id, id_without_references, digest;
  const statement::Timing timing;
  const bool has_constraints;
  const proofs::LoadedFileRef file;
  const std::uint64_t plain_bytes;  // The memory of the key without any cache.
  Basis best;                       // The best basis that has not failed.
  std::uint64_t proofs_left;        // The key is prepared after this many further proofs.
  // A basis that has failed for a temporary reason becomes `best` again after some proofs.
  Basis postponed = Basis::none;
  std::uint64_t proofs_until_retry = 0;
  unsigned postponements = 0, stops = 0;
  Basis in_use = Basis::none;
  bool is_preparing = false, was_refuted = false;  // A refuted cache gave an invalid proof.
};

std::string KeyPreparer::id_of(const std::string& digest, const Sources& sources) const {
  if (options_.after_proofs == 0) return digest;
  if (sources.built_in || sources.references_digest.empty())
    return id_with_constraints(digest, sources);
  // The witnesses also depend on the program. Such a cache is `fastest` in every release.
  return digest + constraints_suffix(sources) + ".ref-" +
         hex_digest_of(sources.program_digest + " " + sources.references_digest);
}

std::string KeyPreparer::name_of(const Key& key, Basis basis) {
  if (basis == Basis::references) return key.id + kCacheSuffix;
  if (basis == Basis::constraints) return key.id_without_references + kCacheSuffix;
  return id_of_key_alone(key.digest, key.timing) + kCacheSuffix;
}

KeyPreparer::Basis KeyPreparer::basis_below(const Key& key, Basis basis) {
  const bool has_more_than_key =
      key.id_without_references != id_of_key_alone(key.digest, key.timing);
  if (basis == Basis::references && has_more_than_key) return Basis::constraints;
  return basis > Basis::key ? Basis::key : Basis::none;
}

void KeyPreparer::remove_unusable_caches(const std::filesystem::path& folder) {
  std::error_code error, ignored;
  for (std::filesystem::directory_iterator file(folder, error), end; !error && file != end;
       file.increment(error)) {
    const std::string name = file->path().filename();
    const bool has_id =
        name.contains(".uniform.") || name.contains(".fastest.") || name.contains(".ref-");
    if (name.ends_with(kCacheSuffix) && !has_id) std::filesystem::remove(file->path(), ignored);
  }
}

void KeyPreparer::add(const std::string& digest, const Sources& sources,
                      proofs::LoadedFileRef file) {
  if (options_.after_proofs == 0 || !file->can_have_cache()) return;
  const std::string plain_id = id_with_constraints(digest, sources);
  const std::uint64_t plain_bytes = file->memory_bytes();
  const auto key =
      std::make_shared<Key>(Key{.id = id_of(digest, sources),
                                .id_without_references = plain_id,
                                .digest = digest,
                                .timing = sources.timing,
                                .has_constraints = !constraints_suffix(sources).empty(),
                                .file = std::move(file),
                                .plain_bytes = plain_bytes,
                                .best = Basis::references,
                                .proofs_left = options_.after_proofs});
  if (key->id == plain_id) key->best = basis_below(*key, Basis::references);
  std::size_t discarded = 0;
  for (Basis basis = key->best; basis != Basis::none; basis = basis_below(*key, basis)) {
    const base::Status used = use_stored(*key, basis, sources.project);
    if (used.ok()) {
      base::log_info("The key {} uses its cache from the disk", digest);
      key->in_use = basis;
      break;
    }
    if (used.error().code == base::ErrorCode::not_found) continue;
    base::log_warning("The cache of the key {} is removed, and will be made again: {}", digest,
                      used.error().message);
    deps_.files.remove_derived(name_of(*key, basis));
    key->proofs_left = 0;
    ++discarded;
  }
  const std::lock_guard lock(mutex_);
  keys_[key->id] = key;
  discarded_ += discarded;
}

base::Status KeyPreparer::use_stored(const Key& key, Basis basis,
                                     const std::string& project) const {
  ZKP_TRY(PinnedFile cache, deps_.files.find_derived(name_of(key, basis), project));
  if (key.plain_bytes + cache.bytes().size() > max_key_bytes_) {
    return base::Error{base::ErrorCode::resource_exhausted,
                       "it does not fit into the memory for keys"};
  }
  return deps_.prover.use_cache(*key.file, base::SharedBytes::of(std::move(cache)));
}

void KeyPreparer::drop(const std::string& id) {
  const std::lock_guard lock(mutex_);
  const auto dropped = keys_.extract(id);
  if (!dropped) return;
  jobs_.remove(id);
  stop_preparing(*dropped.mapped());
}

// REQUIRES: the caller holds mutex_.
void KeyPreparer::stop_preparing(const Key& key) {
  if (running_ && running_->key == &key) running_->stop.request_stop();
}

void KeyPreparer::remove_cache(const std::string& id) const {
  deps_.files.remove_derived(id + kCacheSuffix);
}

void KeyPreparer::count_proof(const std::string& digest, const Sources& sources) {
  const std::string id = id_of(digest, sources);
  std::unique_lock lock(mutex_);
  const auto found = keys_.find(id);
  if (found == keys_.end()) return;
  const std::shared_ptr<Key> key = found->second;
  if (key->in_use != Basis::none && key->file->has_refuted_cache()) {
    const std::string name = discard_refuted(*key);
    lock.unlock();
    deps_.files.remove_derived(name);
    lock.lock();
  }
  if (key->proofs_left > 0) --key->proofs_left;
  if (key->postponed != Basis::none && !key->is_preparing && --key->proofs_until_retry == 0) {
    key->best = std::exchange(key->postponed, Basis::none);
  }
  const Basis basis = key->best, in_use = key->in_use;
  const bool begins = key->proofs_left == 0 && basis > in_use && !key->is_preparing;
  if (begins) key->is_preparing = true;
  lock.unlock();
  if (in_use != Basis::none) deps_.files.mark_used(name_of(*key, in_use));
  if (!begins) return;
  jobs_.add({.id = id,
             .project = sources.project,
             .circuit = sources.circuit,
             .run = [this, waiting = std::weak_ptr(key), basis,
                     sources](const std::stop_token& shutdown) {
               if (const auto kept = waiting.lock()) run(*kept, basis, sources, shutdown);
             }});
}

KeyPreparer::CacheUse KeyPreparer::cache_use(const std::string& digest,
                                             const Sources& sources) const {
  const std::string id = id_of(digest, sources);
  const std::lock_guard lock(mutex_);
  const auto found = keys_.find(id);
  if (found == keys_.end() || found->second->file->has_refuted_cache()) return {};
  const Basis basis = found->second->in_use;
  return {.has_cache = basis != Basis::none, .has_references = basis == Basis::references};
}

bool KeyPreparer::maps(const std::string& id, const std::string& name) const {
  const std::lock_guard lock(mutex_);
  const auto found = keys_.find(id);
  if (found == keys_.end()) return false;
  const Key& key = *found->second;
  return key.in_use != Basis::none && name_of(key, key.in_use) == name;
}

// Discards a cache that gave an invalid proof. The constraints are the likely cause, so the next
// cache is made from the key alone. Returns the name of the file, which the caller must remove.
// REQUIRES: the caller holds mutex_.
std::string KeyPreparer::discard_refuted(Key& key) {
  base::log_warning(
      "The cache of the key {} gave an invalid proof, which no task got. It is removed, and {}",
      key.digest,
      key.was_refuted ? "the key stays unprepared"
                      : "will be made again without the .r1cs and references");
  stop_preparing(key);  // A better cache would be made from the same constraints.
  std::string name = name_of(key, key.in_use);
  key.in_use = key.postponed = Basis::none;
  key.best = key.was_refuted ? Basis::none : Basis::key;
  key.was_refuted = true;
  key.proofs_left = 0;
  ++discarded_;
  return name;
}

void KeyPreparer::run(Key& key, Basis basis, const Sources& sources,
                      const std::stop_token& shutdown) {
  const std::uint64_t room = max_key_bytes_ - std::min(max_key_bytes_, key.plain_bytes);
  const Running running{&key, std::min(room, options_.memory_bytes / 2), {}};
  const std::stop_callback on_shutdown(shutdown,
                                       [stop = running.stop]() mutable { stop.request_stop(); });
  {
    const std::lock_guard lock(mutex_);
    const auto found = keys_.find(key.id);
    if (found == keys_.end() || found->second.get() != &key || basis > key.best) {
      key.is_preparing = false;
      return;
    }
    running_ = running;
  }
  const base::Status status =
      catch_bad_alloc([&] { return prepare(key, basis, sources, running); });
  const bool was_stopped = running.stop.stop_requested();
  if (status.ok()) {
    deps_.trim_memory();
  } else if (!was_stopped) {
    const char* with = "";
    if (basis == Basis::constraints)
      with = key.has_constraints ? " with its .r1cs" : " with its witness program";
    if (basis == Basis::references) with = " with its references";
    base::log_warning("The key {} is not prepared{}: {}", key.digest, with, status.error().message);
  }
  std::unique_lock lock(mutex_);
  running_.reset();
  if (status.ok() && basis > key.best) {
    // A refuted cache has ruled this one out at the last moment. The loaded key has it until the
    // next cache replaces it, which is safe because each proof is verified.
    lock.unlock();
    deps_.files.remove_derived(name_of(key, basis));
    lock.lock();
  } else if (status.ok()) {
    key.in_use = basis;
  } else if (was_stopped) {
    // Proofs have needed its memory. Each further try would cost its project as much again.
    key.proofs_left = std::uint64_t{options_.after_proofs} << key.stops;
    key.stops = std::min(key.stops + 1, kMaxDoublings);
  } else {
    give_up(key, basis, status.error());
  }
  key.is_preparing = false;
}

// Lets the key go on with the next best basis. After a temporary failure, the basis is tried again,
// ever more rarely, so that slow references cannot keep the thread from other keys.
// REQUIRES: the caller holds mutex_.
void KeyPreparer::give_up(Key& key, Basis basis, const base::Error& error) const {
  if (basis > key.best) return;  // A refuted cache has ruled it out in the meantime.
  key.best = basis_below(key, basis);
  if (!is_temporary(error)) return;
  key.postponed = std::max(key.postponed, basis);
  key.proofs_until_retry = std::uint64_t{options_.after_proofs} << key.postponements;
  key.postponements = std::min(key.postponements + 1, kMaxDoublings);
}

base::Status KeyPreparer::prepare(const Key& key, Basis basis, const Sources& sources,
                                  const Running& running) {
  if (running.memory_bytes == 0) {
    return base::Error{base::ErrorCode::resource_exhausted, "it fills the memory for keys"};
  }
  const std::stop_token stop = running.stop.get_token();
  const base::Error stopped{base::ErrorCode::cancelled, "cancelled"};
  if (!wait_for_idle_time(stop)) return stopped;
  const MemoryBudget::Reservation reservation(deps_.memory, running.memory_bytes, running.stop);
  deps_.trim_memory();
  if (stop.stop_requested()) return stopped;
  base::log_info("Preparing the key {}", key.digest);
  proofs::CacheTask task{
      .key = *key.file, .memory_bytes = running.memory_bytes, .timing = key.timing};
  std::optional<PinnedFile> r1cs, program, references;
  if (basis >= Basis::constraints && sources.built_in) {
    task.built_in = sources.built_in;
  } else if (basis >= Basis::constraints && !sources.r1cs_digest.empty()) {
    ZKP_TRY(r1cs, deps_.files.get(sources.r1cs_digest, stop, sources.project));
    task.constraints = r1cs->bytes();
  }
  if (basis == Basis::constraints && uses_ranges_of_program(sources)) {
    ZKP_TRY(program, deps_.files.get(sources.program_digest, stop, sources.project));
    task.program = program->bytes();
  }
  if (basis == Basis::references) {
    ZKP_TRY(references, deps_.files.get(sources.references_digest, stop, sources.project));
    ZKP_TRY(program, deps_.files.get(sources.program_digest, stop, sources.project));
    const auto warn = [&](std::size_t index, std::string_view why) {
      base::log_warning("The key {} cannot use /reference/{} of {}: {}", key.digest, index,
                        sources.references_digest, why);
    };
    task.references = {program->bytes(),
                       statement::split_references(base::as_text(references->bytes())), warn};
  }
  prover::Job job = deps_.prover.new_job();
  job.threads = 1;
  job.stop = stop;
  job.on_stage = [&](prover::Stage) { wait_for_idle_time(stop); };
  job.progress = [&](double, const char*) { wait_for_idle_time(stop); };
  ZKP_TRY(base::SharedBytes cache, deps_.prover.make_cache(task, job));
  return store_and_use(key, basis, sources.project, std::move(cache), stop);
}

// Prefers the mapped file to the copy in memory, because the kernel can free the pages of a file.
base::Status KeyPreparer::store_and_use(const Key& key, Basis basis, const std::string& project,
                                        base::SharedBytes cache, const std::stop_token& stop) {
  auto stored = deps_.files.store_derived(name_of(key, basis), project, cache.bytes, stop);
  if (stop.stop_requested()) {
    // The references may have been removed just before the file appeared.
    if (basis == Basis::references) remove_cache(key.id);
    return base::Error{base::ErrorCode::cancelled, "cancelled"};
  }
  if (stored.ok()) {
    cache = base::SharedBytes::of(*std::move(stored));
  } else {
    base::log_warning("The cache of the key {} is kept in memory only: {}", key.digest,
                      stored.error().message);
  }
  ZKP_CHECK(deps_.prover.use_cache(*key.file, cache));
  const bool has_constraints = basis > Basis::key && key.has_constraints;
  base::log_info("The key {} is prepared, {} .r1cs{}. Its cache has {} KiB, and the timing {}",
                 key.digest, has_constraints ? "with its" : "without a",
                 basis == Basis::references ? " and with its references" : "",
                 cache.bytes.size() >> 10, statement::name_of(key.timing));
  return {};
}

bool KeyPreparer::wait_for_idle_time(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  idle_.wait(lock, stop, [this] { return computations_ < options_.pausing_computations; });
  return !stop.stop_requested();
}

KeyPreparer::Computation::Computation(KeyPreparer& preparer, std::uint64_t memory_bytes)
    : preparer_(preparer), reservation_(preparer.deps_.memory, memory_bytes) {
  const std::lock_guard lock(preparer_.mutex_);
  ++preparer_.computations_;
}

KeyPreparer::Computation::~Computation() {
  const std::lock_guard lock(preparer_.mutex_);
  --preparer_.computations_;
  preparer_.idle_.notify_one();
}

KeyPreparer::Counts KeyPreparer::counts() const {
  const std::lock_guard lock(mutex_);
  Counts counts{.discarded = discarded_};
  for (const auto& [id, key] : keys_) {
    if (key->in_use != Basis::none) ++counts.prepared;
    if (key->is_preparing) ++counts.preparing;
  }
  return counts;
}

}  // namespace zkp::cluster::worker
