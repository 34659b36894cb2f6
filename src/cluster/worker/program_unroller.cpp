#include "cluster/worker/program_unroller.h"

#include <algorithm>
#include <utility>

#include "base/log/log.h"
#include "cluster/worker/failure.h"

namespace zkp::cluster::worker {
namespace {

using proofs::ProgramMode;

// Nobody knows in advance how much memory an unrolling needs, and idle keys give way to what it
// reserves. So the first try gets a small part of the worker's memory, and the last one a half.
constexpr std::uint64_t kFirstDivisor = 32, kLastDivisor = 2, kGrowthOfTries = 4;
constexpr std::uint64_t kMaxProofsBetweenTries = 1024;

std::string unrolled_name(const std::string& digest) {
  return digest + ArtifactFiles::kUnrolledSuffix;
}

}  // namespace

// The members that can change are guarded by mutex_.
struct ProgramUnroller::Program {
  const std::string digest;
  const proofs::LoadedFileRef file;
  bool is_saved = false;  // It is also set if saving has failed.
  bool has_job = false;
  bool is_unrolling = false, was_unrolled = false;  // The latter is also set after a warning.
  // After a job has had to give its memory to proofs, the next one waits for ever more proofs.
  std::uint64_t proofs_left = 0, proofs_between_tries = 1;
  std::stop_source stop = {};  // It stops the latest job.
};

void ProgramUnroller::add(const std::string& digest, const std::string& project,
                          proofs::LoadedFileRef file) {
  const auto use_saved = [&]() -> base::Status {
    ZKP_TRY(const PinnedFile saved, deps_.files.find_derived(unrolled_name(digest), project));
    return deps_.prover.use_unrolled(*file, saved.bytes());
  };
  const base::Status used = use_saved();
  if (!used.ok() && used.error().code != base::ErrorCode::not_found) {
    base::log_warning("The unrolled form of the program {} is removed, and will be made again: {}",
                      digest, used.error().message);
    deps_.files.remove_derived(unrolled_name(digest));
  }
  const std::lock_guard lock(mutex_);
  programs_[digest] = std::make_shared<Program>(
      Program{.digest = digest, .file = std::move(file), .is_saved = used.ok()});
}

void ProgramUnroller::drop(const std::string& digest) {
  const std::lock_guard lock(mutex_);
  const auto dropped = programs_.extract(digest);
  if (!dropped) return;
  jobs_.remove(digest);
  dropped.mapped()->stop.request_stop();
}

void ProgramUnroller::count_proof(const std::string& digest, const User& user) {
  const std::lock_guard lock(mutex_);
  const auto found = programs_.find(digest);
  if (found == programs_.end()) return;
  Program& program = *found->second;
  const ProgramMode mode = program.file->program_mode();
  const bool is_due = mode == (program.is_saved ? ProgramMode::refuted : ProgramMode::unrolled);
  if (!is_due || program.has_job) return;
  if (program.proofs_left > 0) --program.proofs_left;
  if (program.proofs_left > 0) return;
  program.has_job = true;
  program.stop = {};
  jobs_.add({.id = digest,
             .project = user.project,
             .circuit = user.circuit,
             .run = [this, kept = found->second, user](const std::stop_token& shutdown) {
               run(*kept, user, shutdown);
             }});
}

base::Status ProgramUnroller::unroll(const std::string& digest, const std::string& circuit,
                                     const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  const auto found = programs_.find(digest);
  if (found == programs_.end()) return {};
  const std::shared_ptr<Program> program = found->second;
  if (!unrolling_ended_.wait(lock, stop, [&] { return !program->is_unrolling; }))
    return base::Error{base::ErrorCode::cancelled, "cancelled"};
  if (program->was_unrolled) return {};
  program->is_unrolling = true;
  lock.unlock();
  const base::Status made = unroll_in_growing_memory(*program->file, stop);
  const bool is_warning = !made.ok() && made.error().code == base::ErrorCode::failed_precondition;
  if (is_warning) base::log_warning("In {}, {}", circuit, made.error().message);
  lock.lock();
  program->is_unrolling = false;
  program->was_unrolled = made.ok() || is_warning;
  unrolling_ended_.notify_all();
  return is_warning ? base::Status() : made;
}

// The last try is that of make_uniform(), which otherwise only judges the steps.
base::Status ProgramUnroller::unroll_in_growing_memory(const proofs::LoadedFile& file,
                                                       const std::stop_token& stop) {
  for (std::uint64_t divisor = kFirstDivisor;; divisor /= kGrowthOfTries) {
    const std::uint64_t bytes = deps_.memory.max_bytes() / divisor;
    bool needs_more = false;
    const base::Status made = with_memory(bytes, file, stop, [&]() -> base::Status {
      if (divisor > kLastDivisor) {
        const base::Status tried = deps_.prover.unroll(file, bytes, stop);
        const auto has = [&](base::ErrorCode code) {
          return !tried.ok() && tried.error().code == code;
        };
        needs_more = has(base::ErrorCode::too_large);
        if (needs_more || has(base::ErrorCode::cancelled)) return tried;
        if (has(base::ErrorCode::deadline_exceeded))
          return tried.error().with(base::Reason::program_failed, base::Subject::wasm);
      }
      return deps_.prover.make_uniform(file, stop);
    });
    if (!needs_more) return made;
  }
}

// The unrollings of all slots together stay within 5/8 of the worker's memory. So the largest try
// leaves room for the first tries of other programs.
base::Status ProgramUnroller::with_memory(std::uint64_t bytes, const proofs::LoadedFile& file,
                                          const std::stop_token& stop,
                                          base::FunctionRef<base::Status()> work) {
  const std::uint64_t max_bytes = deps_.memory.max_bytes() / 8 * 5;
  const auto has_room = [&] {
    return unrolling_bytes_ == 0 || unrolling_bytes_ + bytes <= max_bytes;
  };
  std::unique_lock lock(mutex_);
  if (!unrolling_ended_.wait(lock, stop, has_room))
    return base::Error{base::ErrorCode::cancelled, "cancelled"};
  unrolling_bytes_ += bytes;
  lock.unlock();
  base::Status done = catch_bad_alloc([&] {
    const MemoryBudget::Reservation reservation(deps_.memory, bytes + 2 * file.running_bytes());
    deps_.trim_memory();
    return work();
  });
  release_freed_memory();
  lock.lock();
  unrolling_bytes_ -= bytes;
  unrolling_ended_.notify_all();
  return done;
}

void ProgramUnroller::run(Program& program, const User& user, const std::stop_token& shutdown) {
  std::unique_lock lock(mutex_);
  std::stop_source stop = program.stop;
  lock.unlock();
  const std::stop_callback on_shutdown(shutdown, [&stop] { stop.request_stop(); });
  const ProgramMode mode = program.file->program_mode();
  if (mode == ProgramMode::unrolled) save(program, user, stop);
  if (mode == ProgramMode::refuted) deps_.files.remove_derived(unrolled_name(program.digest));
  deps_.trim_memory();
  lock.lock();
  program.has_job = false;
  if (stop.stop_requested()) {
    program.proofs_left = program.proofs_between_tries;
    program.proofs_between_tries = std::min(2 * program.proofs_left, kMaxProofsBetweenTries);
  } else {
    program.is_saved = mode == ProgramMode::unrolled;
  }
}

void ProgramUnroller::save(const Program& program, const User& user,
                           const std::stop_source& stop) const {
  // The file is made in memory, and copied once while it grows.
  const MemoryBudget::Reservation reservation(deps_.memory, 2 * program.file->memory_bytes(), stop);
  if (stop.stop_requested()) return;
  deps_.trim_memory();
  const auto saved = catch_bad_alloc([&]() -> base::Status {
    const base::Bytes file = deps_.prover.export_unrolled(*program.file);
    if (file.empty()) return {};  // A proof has refuted the program in the meantime.
    ZKP_CHECK(deps_.files.store_derived(unrolled_name(program.digest), user.project, file,
                                        stop.get_token()));
    return {};
  });
  if (saved.ok() || stop.stop_requested()) return;
  base::log_warning("The unrolled witness program of {} is kept in memory only: {}", user.circuit,
                    saved.error().message);
}

}  // namespace zkp::cluster::worker
