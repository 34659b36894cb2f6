#include <list>
#include <new>

#include "base/os/background_thread.h"

namespace zkp::base {
namespace {

struct WaitingJob {
  const BackgroundThread* owner;
  BackgroundThread::Job job;
};

std::list<WaitingJob>& waiting_jobs() {
  static std::list<WaitingJob> jobs;
  return jobs;
}

}  // namespace

struct BackgroundThread::State {};

BackgroundThread::BackgroundThread() = default;

BackgroundThread::~BackgroundThread() {
  waiting_jobs().remove_if([this](const WaitingJob& waiting) { return waiting.owner == this; });
}

void BackgroundThread::add(Job job) { waiting_jobs().push_back({this, std::move(job)}); }

void BackgroundThread::run_waiting_jobs() {
  while (!waiting_jobs().empty()) {
    const Job job = std::move(waiting_jobs().front().job);
    waiting_jobs().pop_front();
    try {
      job({});
    } catch (const std::bad_alloc&) {  // NOLINT(bugprone-empty-catch): the job is left undone
    }
  }
}

}  // namespace zkp::base
