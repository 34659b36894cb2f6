#include "io/http/fair_pool.h"

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <exception>
#include <list>
#include <map>
#include <mutex>
#include <thread>

#include <boost/asio.hpp>

#include "base/os/this_thread.h"

namespace zkp::io::http {

class FairPool::Threads {
 public:
  struct Job {
    std::function<void()> work;
    // Resumes the caller. It passes on an exception from a library, such as std::bad_alloc.
    std::function<void(std::exception_ptr)> resume;
  };

  explicit Threads(Options options) : options_(std::move(options)), queues_(options_.lanes.size()) {
    for (std::size_t lane = 0; lane < queues_.size(); ++lane) {
      queues_[lane].threads = 1;
      threads_.emplace_back([this, lane] { serve(lane); });
    }
  }

  void add(std::size_t lane, const std::string& name, Job job) {
    const std::lock_guard lock(mutex_);
    Owner& owner = owners_[name];
    owner.lanes.resize(queues_.size());
    note_activity(owner);
    if (owner.lanes[lane].waiting.empty()) queues_[lane].owners.push_back(&owner);
    owner.lanes[lane].waiting.push_back(std::move(job));
    wake_thread(lane);
  }

  void join() {
    {
      const std::lock_guard lock(mutex_);
      is_ending_ = true;
    }
    for (Queue& queue : queues_) queue.changed.notify_all();
    threads_.clear();
  }

 private:
  using Clock = std::chrono::steady_clock;
  using Seconds = std::chrono::duration<double>;
  // The limit on how long an owner stays throttled after its load has ended.
  static constexpr Seconds kMaxDebt{2};

  struct Use {
    std::deque<Job> waiting;
    std::size_t running = 0;
  };
  struct Owner {
    std::vector<Use> lanes;
    Clock::time_point paid_at{};  // At this time, the quota has earned back the owner's past calls.
  };
  struct Queue {
    // These owners have waiting calls. The one that was served last is at the end.
    std::list<Owner*> owners;
    std::size_t running = 0, threads = 0;
    std::condition_variable changed;
  };
  struct Activity {
    const Owner* owner = nullptr;
    Clock::time_point at{};
  };

  void note_activity(const Owner& owner) {
    if (latest_.owner != &owner) before_latest_ = latest_;
    latest_ = {&owner, Clock::now()};
  }

  [[nodiscard]] std::size_t max_threads(const Owner& owner, std::size_t lane) const {
    const std::size_t threads = options_.lanes[lane].threads;
    if (threads - queues_[lane].running <= threads / 4) return 1;
    const auto now = Clock::now();
    const Activity& other = latest_.owner == &owner ? before_latest_ : latest_;
    const bool is_alone = other.owner == nullptr || now - other.at > options_.activity;
    const bool is_in_debt = (owner.paid_at - now) * options_.cores_per_owner > options_.burst;
    return is_alone || !is_in_debt ? options_.lanes[lane].max_threads_per_owner : 1;
  }

  // Returns the owner to serve next, or the end of the queue if no owner may begin a call.
  std::list<Owner*>::iterator choose(std::size_t lane) {
    std::list<Owner*>& owners = queues_[lane].owners;
    auto best = owners.end();
    for (auto owner = owners.begin(); owner != owners.end(); ++owner) {
      const std::size_t running = (*owner)->lanes[lane].running;
      if (best != owners.end() && running >= (*best)->lanes[lane].running) continue;
      if (running < max_threads(**owner, lane)) best = owner;
    }
    return best;
  }

  // Further threads start when they are first needed, because each reserves megabytes for its stack.
  void wake_thread(std::size_t lane) {
    Queue& queue = queues_[lane];
    if (choose(lane) == queue.owners.end()) return;
    if (queue.running < queue.threads) return queue.changed.notify_one();
    if (queue.threads == options_.lanes[lane].threads || is_ending_) return;
    try {
      threads_.emplace_back([this, lane] { serve(lane); });
      ++queue.threads;
    } catch (const std::system_error&) {
      return;  // The lane's other threads serve the call.
    }
  }

  void charge(Owner& owner, Seconds cost) {
    const auto now = Clock::now();
    const Seconds debt = std::max(owner.paid_at, now) - now + cost / options_.cores_per_owner;
    const Seconds max_debt = kMaxDebt + Seconds(options_.burst) / options_.cores_per_owner;
    owner.paid_at = now + std::chrono::duration_cast<Clock::duration>(std::min(debt, max_debt));
  }

  // Runs the job, and returns the time that counts towards its owner's quota.
  Seconds run(Job& job, std::size_t lane, std::exception_ptr& thrown) const {
    const auto began = Clock::now();
    const auto cpu_before = base::thread_cpu_time();
    try {
      job.work();
    } catch (...) {
      thrown = std::current_exception();
    }
    if (options_.lanes[lane].charges_waiting) return Clock::now() - began;
    return base::thread_cpu_time() - cpu_before;
  }

  void serve(std::size_t lane) {
    Queue& queue = queues_[lane];
    std::unique_lock lock(mutex_);
    while (true) {
      const auto chosen = choose(lane);
      if (chosen == queue.owners.end()) {
        // Each owner that still waits has a running call, whose thread will serve the rest.
        if (is_ending_) return;
        queue.changed.wait(lock);
        continue;
      }
      Owner& owner = **chosen;
      Use& use = owner.lanes[lane];
      Job job = std::move(use.waiting.front());
      use.waiting.pop_front();
      ++use.running;
      ++queue.running;
      queue.owners.erase(chosen);
      if (!use.waiting.empty()) queue.owners.push_back(&owner);
      wake_thread(lane);
      lock.unlock();

      std::exception_ptr thrown;
      const Seconds cost = run(job, lane, thrown);
      std::exchange(job, {}).resume(thrown);

      lock.lock();
      --use.running;
      --queue.running;
      charge(owner, cost);
      note_activity(owner);
    }
  }

  const Options options_;
  std::mutex mutex_;
  std::vector<Queue> queues_;  // Each lane has one queue.
  std::map<std::string, Owner> owners_;
  Activity latest_, before_latest_;  // The last activities of the two most recent owners.
  bool is_ending_ = false;
  std::vector<std::jthread> threads_;  // The threads use all other members, so they come last.
};

FairPool::FairPool(Options options) : threads_(std::make_unique<Threads>(std::move(options))) {}

FairPool::~FairPool() { join(); }

void FairPool::join() { threads_->join(); }

Awaitable<void> FairPool::run_work(std::size_t lane, const std::string& owner,
                                   std::function<void()> work) {
  namespace asio = boost::asio;
  const auto begin = [&](auto handler) {
    auto executor = asio::prefer(asio::get_associated_executor(handler),
                                 asio::execution::outstanding_work.tracked);
    const auto caller = std::make_shared<decltype(handler)>(std::move(handler));
    const auto resume = [executor, caller](const std::exception_ptr& thrown) {
      asio::post(executor, [handler = std::move(*caller), thrown]() mutable { handler(thrown); });
    };
    threads_->add(lane, owner, {std::move(work), resume});
  };
  co_await asio::async_initiate<decltype(asio::use_awaitable), void(std::exception_ptr)>(
      begin, asio::use_awaitable);
}

}  // namespace zkp::io::http
