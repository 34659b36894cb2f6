#include <array>
#include <atomic>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>

#include "cluster/coordinator/event_loop.h"

namespace zkp::cluster::coordinator {
namespace {

// Implements EventLoop (event_loop.h) with the threads and timers of Boost.Asio.

namespace asio = boost::asio;

// The number of threads for proofs limits the size of the verifier's batches.
constexpr std::size_t kWorkThreads = 16, kProofThreads = 128, kWatchThreads = 2;

// A pool that starts its threads when they are first needed, because each reserves megabytes for
// its stack. Thread-safe.
class GrowingPool {
 public:
  explicit GrowingPool(std::size_t max_threads) : max_threads_(max_threads) {}

  void post(EventLoop::Task call) {
    const std::lock_guard lock(mutex_);
    if (is_stopped_) return;
    const std::size_t open_calls = ++open_calls_;
    asio::post(pool_, [this, call = std::move(call)] {
      call();
      --open_calls_;
    });
    if (open_calls <= added_.size() + 1 || added_.size() + 1 == max_threads_) return;
    try {
      added_.emplace_back([this] { pool_.attach(); });
    } catch (const std::system_error&) {
      return;  // The other threads serve the call.
    }
  }
  void stop() {
    const std::lock_guard lock(mutex_);
    is_stopped_ = true;
    pool_.stop();
  }
  // REQUIRES: stop() has been called.
  void join() {
    added_.clear();
    pool_.join();
  }

 private:
  const std::size_t max_threads_;
  std::mutex mutex_;
  bool is_stopped_ = false;
  std::atomic<std::size_t> open_calls_ = 0;
  asio::thread_pool pool_{1};
  std::vector<std::jthread> added_;
};

class ThreadedLoop final : public EventLoop {
 public:
  ThreadedLoop() : thread_([this] { loop_.run(); }) {}
  ThreadedLoop(const ThreadedLoop&) = delete;
  ThreadedLoop& operator=(const ThreadedLoop&) = delete;
  ~ThreadedLoop() override { stop(); }

  void post(Task task) override { asio::post(loop_, std::move(task)); }

  void after(std::chrono::milliseconds delay, Task task) override {
    const auto timer = std::make_shared<asio::steady_timer>(loop_, delay);
    timer->async_wait([timer, task = std::move(task)](const auto& error) {
      if (!error) task();
    });
  }

  void run_blocking(Lane lane, Task call) override {
    lanes_.at(static_cast<std::size_t>(lane)).post(std::move(call));
  }

  [[nodiscard]] Moment now() const override { return std::chrono::steady_clock::now(); }

  void stop() override {
    if (!thread_.joinable()) return;
    post([this] { loop_.stop(); });
    thread_.join();
    for (GrowingPool& lane : lanes_) lane.stop();
    for (GrowingPool& lane : lanes_) lane.join();
  }

 private:
  asio::io_context loop_;
  asio::executor_work_guard<asio::io_context::executor_type> running_{loop_.get_executor()};
  // The pools are in the order of Lane: work, proofs, files and watch.
  std::array<GrowingPool, 4> lanes_{GrowingPool(kWorkThreads), GrowingPool(kProofThreads),
                                    GrowingPool(1), GrowingPool(kWatchThreads)};
  std::thread thread_;
};

}  // namespace

std::unique_ptr<EventLoop> start_threads() { return std::make_unique<ThreadedLoop>(); }

}  // namespace zkp::cluster::coordinator
