#include "cluster/worker/fair_jobs.h"

#include <algorithm>
#include <new>

#include "base/os/this_thread.h"

namespace zkp::cluster::worker {

void FairJobs::add(Job job) {
  const std::lock_guard lock(mutex_);
  jobs_.push_back(std::move(job));
  if (is_running_) return;
  thread_.add([this](const std::stop_token& stop) { run_all(stop); });
  is_running_ = true;
}

void FairJobs::remove(const std::string& id) {
  const std::lock_guard lock(mutex_);
  jobs_.remove_if([&](const Job& job) { return job.id == id; });
}

void FairJobs::run_all(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  while (!jobs_.empty() && !stop.stop_requested()) {
    const auto next =
        std::ranges::min_element(jobs_, {}, [&](const Job& job) { return used_by(job.project); });
    const Job job = std::move(*next);
    jobs_.erase(next);
    level_ = used_by(job.project);
    std::erase_if(used_, [&](const auto& each) { return each.second <= level_; });
    lock.unlock();
    const Clock::time_point start = now_();
    run(job, stop);
    const Clock::duration held = now_() - start;
    lock.lock();
    used_[job.project] = level_ + held;
  }
  used_.clear();
  is_running_ = false;
}

void FairJobs::run(const Job& job, const std::stop_token& stop) const {
  const std::chrono::nanoseconds before = base::thread_cpu_time();
  try {
    job.run(stop);
  } catch (const std::bad_alloc&) {  // NOLINT(bugprone-empty-catch): the job is left undone
  }
  const auto spent =
      std::chrono::round<std::chrono::milliseconds>(base::thread_cpu_time() - before);
  if (on_work_ && spent.count() > 0) on_work_(job.project, job.circuit, spent);
}

// REQUIRES: the caller holds mutex_.
FairJobs::Clock::duration FairJobs::used_by(const std::string& project) const {
  const auto found = used_.find(project);
  return found == used_.end() ? level_ : found->second;
}

}  // namespace zkp::cluster::worker
