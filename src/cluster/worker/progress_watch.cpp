#include "cluster/worker/progress_watch.h"

#include <pthread.h>
#include <utility>

#include "base/os/this_thread.h"

namespace zkp::cluster::worker {
namespace {

// Less CPU time than this is no progress, because a thread that only retries a download uses some.
constexpr std::chrono::milliseconds kMinCpuProgress{50};

}  // namespace

// If the thread has no CPU clock, the steady clock stays in its place, and the work never stalls.
ProgressWatch::Work::Work(ProgressWatch& watch, const Owner& owner) : watch_(watch), owner_(owner) {
  ::pthread_getcpuclockid(::pthread_self(), &cpu_clock_);
  cpu_time_ = base::thread_cpu_time(cpu_clock_);
  const std::lock_guard lock(watch_.mutex_);
  watch_.works_.push_back(this);
}

ProgressWatch::Work::~Work() {
  const std::lock_guard lock(watch_.mutex_);
  std::erase(watch_.works_, this);
}

void ProgressWatch::Work::set_file(std::optional<std::string> name) {
  const std::lock_guard lock(watch_.mutex_);
  has_advanced_ = has_advanced_ || !name;
  file_ = std::move(name);
  transferred_bytes_ = watch_.transferred_bytes_;
}

void ProgressWatch::note_transfer(const std::string& name, std::uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  transferred_bytes_ += bytes;
  for (Work* work : works_) {
    if (work->file_ != name || transferred_bytes_ - work->transferred_bytes_ < kProgressBytes)
      continue;
    work->transferred_bytes_ = transferred_bytes_;
    work->has_advanced_ = true;
  }
}

void ProgressWatch::advance_all_waiting_for(const std::string& name) {
  for (Work* work : works_) {
    if (work->file_ == name) work->has_advanced_ = true;
  }
}

std::vector<ProgressWatch::Owner> ProgressWatch::take_advanced() {
  const std::lock_guard lock(mutex_);
  for (Work* work : works_) {
    const std::chrono::nanoseconds cpu_time = base::thread_cpu_time(work->cpu_clock_);
    if (cpu_time - work->cpu_time_ < kMinCpuProgress) continue;
    work->cpu_time_ = cpu_time;
    work->has_advanced_ = true;
    if (work->file_) advance_all_waiting_for(*work->file_);
  }
  std::vector<Owner> advanced;
  for (Work* work : works_) {
    if (std::exchange(work->has_advanced_, false)) advanced.push_back(work->owner_);
  }
  return advanced;
}

}  // namespace zkp::cluster::worker
