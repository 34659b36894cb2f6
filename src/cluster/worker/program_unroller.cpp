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
  bool has_job = false, is_given_up = false;
  bool was_made_uniform = false;
  // The slots that wait for one unrolling share its memory.
  std::weak_ptr<const MemoryBudget::Reservation> for_uniform_steps = {};
  std::uint64_t divisor = kFirstDivisor;  // The next try gets this part of the memory.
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
  const bool is_due = (mode == ProgramMode::interpreted && !program.is_given_up) ||
                      (mode == ProgramMode::confirmed && !program.is_saved) ||
                      (mode == ProgramMode::refuted && program.is_saved);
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

base::Status ProgramUnroller::make_uniform(const std::string& digest, const User& user,
                                           const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  const auto found = programs_.find(digest);
  if (found == programs_.end() || found->second->was_made_uniform) return {};
  const std::shared_ptr<Program> program = found->second;
  auto reservation = program->for_uniform_steps.lock();
  if (!reservation) {
    // There is only one try, so idle files give way as for the last one in the background.
    program->for_uniform_steps = reservation = std::make_shared<const MemoryBudget::Reservation>(
        deps_.memory, deps_.memory.max_bytes() / kLastDivisor);
  }
  lock.unlock();
  deps_.trim_memory();
  base::Status made = deps_.prover.make_uniform(*program->file, stop);
  if (!made.ok() && made.error().code == base::ErrorCode::cancelled) return made;
  release_freed_memory();
  lock.lock();
  const bool is_first = !std::exchange(program->was_made_uniform, true);
  lock.unlock();
  if (is_first && !made.ok()) base::log_warning("In {}, {}", user.circuit, made.error().message);
  return {};
}

void ProgramUnroller::run(Program& program, const User& user, const std::stop_token& shutdown) {
  std::unique_lock lock(mutex_);
  std::stop_source stop = program.stop;
  lock.unlock();
  const std::stop_callback on_shutdown(shutdown, [&stop] { stop.request_stop(); });
  const ProgramMode mode = program.file->program_mode();
  if (mode == ProgramMode::interpreted) unroll(program, user, stop);
  if (mode == ProgramMode::confirmed) save(program, user, stop);
  if (mode == ProgramMode::refuted) deps_.files.remove_derived(unrolled_name(program.digest));
  deps_.trim_memory();
  lock.lock();
  program.has_job = false;
  if (stop.stop_requested()) {
    program.proofs_left = program.proofs_between_tries;
    program.proofs_between_tries = std::min(2 * program.proofs_left, kMaxProofsBetweenTries);
  } else {
    program.is_saved = mode == ProgramMode::confirmed;
  }
}

// A try that needs more memory is repeated after the next proof, so other projects get their turns.
void ProgramUnroller::unroll(Program& program, const User& user, const std::stop_source& stop) {
  std::unique_lock lock(mutex_);
  const std::uint64_t divisor = program.divisor;
  lock.unlock();
  const std::uint64_t bytes = deps_.memory.max_bytes() / divisor;
  const MemoryBudget::Reservation reservation(deps_.memory,
                                              bytes + 2 * program.file->running_bytes(), stop);
  if (stop.stop_requested()) return;
  deps_.trim_memory();
  const base::Status unrolled =
      catch_bad_alloc([&] { return deps_.prover.unroll(*program.file, bytes, stop.get_token()); });
  if (unrolled.ok() || stop.stop_requested()) return;
  const bool needs_more =
      unrolled.error().code == base::ErrorCode::too_large && divisor > kLastDivisor;
  if (!needs_more) {
    base::log_info("The witness program of {} remains interpreted: {}", user.circuit,
                   unrolled.error().message);
  }
  lock.lock();
  program.is_given_up = !needs_more;
  if (needs_more) program.divisor /= kGrowthOfTries;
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
