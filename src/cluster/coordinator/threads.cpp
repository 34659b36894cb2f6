#include <array>
#include <thread>
#include <utility>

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
    asio::post(lanes_.at(static_cast<std::size_t>(lane)), std::move(call));
  }

  [[nodiscard]] Moment now() const override { return std::chrono::steady_clock::now(); }

  void stop() override {
    if (!thread_.joinable()) return;
    post([this] { loop_.stop(); });
    thread_.join();
    for (asio::thread_pool& lane : lanes_) lane.stop();
    for (asio::thread_pool& lane : lanes_) lane.join();
  }

 private:
  asio::io_context loop_;
  asio::executor_work_guard<asio::io_context::executor_type> running_{loop_.get_executor()};
  // The pools are in the order of Lane: work, proofs, files and watch.
  std::array<asio::thread_pool, 4> lanes_{asio::thread_pool(kWorkThreads),
                                          asio::thread_pool(kProofThreads), asio::thread_pool(1),
                                          asio::thread_pool(kWatchThreads)};
  std::thread thread_;
};

}  // namespace

std::unique_ptr<EventLoop> start_threads() { return std::make_unique<ThreadedLoop>(); }

}  // namespace zkp::cluster::coordinator
