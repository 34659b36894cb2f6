#include "bindings/node/runner.h"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <new>
#include <string>
#include <thread>
#include <utility>

#include "base/os/this_thread.h"
#include "bindings/node/idle_time.h"

namespace zkp::bindings::node {

// A thread that runs one call at a time. It signals the JavaScript thread once for each line of log
// or progress, and then once for the outcome.
class Runner::Thread {
 public:
  // Only the JavaScript thread uses the promise and the listener.
  napi_deferred promise = nullptr;
  napi_ref listener = nullptr;

  const bool is_for_idle_time;

  Thread(napi_threadsafe_function signal, bool for_idle_time)
      : is_for_idle_time(for_idle_time), signal_(signal), thread_([this] { serve(); }) {}

  ~Thread() {
    cancel();
    thread_.join();
  }

  void start(Work work, const CallOptions& options) {
    stop_ = options.stop;
    sends_progress_ = options.listens_to_progress;
    sent_percent_ = -1;
    update_and_notify([&] { work_ = std::move(work); });
  }

  void cancel() {
    stop_.request_stop();
    update_and_notify([&] { cancelled_ = true; });
  }

  // Returns the oldest line, or null if there is none.
  std::unique_ptr<Bytes> take_line() {
    std::unique_ptr<Bytes> line;
    update_and_notify([&] {
      if (lines_.empty()) return;
      line = std::move(lines_.front());
      lines_.pop_front();
    });
    return line;
  }

  // REQUIRES: The signal for the outcome has arrived.
  Outcome take_outcome() { return std::exchange(outcome_, false); }

 private:
  using Job = std::unique_ptr<zkp_job, decltype(&zkp_job_free)>;

  // When this many lines are queued, the circuit's log() blocks until JavaScript has taken one.
  static constexpr std::size_t kMaxLines = 256;

  static Job new_job() {
    zkp_job* job = nullptr;
    zkp_error_free(zkp_job_new(&job));
    if (job == nullptr) throw std::bad_alloc();
    return {job, zkp_job_free};
  }

  void update_and_notify(const auto& action) {
    {
      const std::lock_guard lock(mutex_);
      action();
    }
    changed_.notify_all();
  }

  Work next_work() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return cancelled_ || work_; });
    return std::exchange(work_, nullptr);
  }

  void report(double fraction) {
    if (is_for_idle_time) await_idle_time(stop_.get_token());
    const int percent = static_cast<int>(100 * fraction);
    if (sends_progress_ && std::exchange(sent_percent_, percent) != percent) {
      send_line(std::to_string(percent));
    }
  }

  Outcome call(const Work& work) {
    const Job job = new_job();
    const std::stop_callback on_stop(stop_.get_token(), [&] { zkp_job_cancel(job.get()); });
    const auto on_line = [](void* self, const char* line, std::size_t size) {
      static_cast<Thread*>(self)->send_line({line, size});
    };
    const auto on_progress = [](void* self, zkp_stage, double fraction) {
      static_cast<Thread*>(self)->report(fraction);
    };
    if (!sends_progress_) zkp_job_set_log(job.get(), on_line, this);
    if (sends_progress_ || is_for_idle_time) zkp_job_set_progress(job.get(), on_progress, this);
    if (is_for_idle_time) {
      zkp_job_set_threads(job.get(), 1);
      return work(job.get());
    }
    const BusyScope busy;
    return work(job.get());
  }

  void serve() {
    if (is_for_idle_time) base::take_lowest_priority();
    while (Work work = next_work()) {
      try {
        outcome_ = call(work);
      } catch (const std::bad_alloc&) {
        outcome_ = CallFailure{"out of memory"};
      }
      work = nullptr;
      napi_call_threadsafe_function(signal_, this, napi_tsfn_nonblocking);
    }
  }

  void send_line(std::string_view line) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return cancelled_ || lines_.size() < kMaxLines; });
    if (cancelled_) return;
    try {
      lines_.push_back(std::make_unique<Bytes>(line));
    } catch (const std::bad_alloc&) {
      return;
    }
    lock.unlock();
    napi_call_threadsafe_function(signal_, this, napi_tsfn_nonblocking);
  }

  napi_threadsafe_function signal_;

  // The state of the current call.
  std::stop_source stop_;
  bool sends_progress_ = false;
  int sent_percent_ = -1;
  Outcome outcome_;

  std::mutex mutex_;  // The mutex guards work_, lines_ and cancelled_.
  Work work_;
  std::deque<std::unique_ptr<Bytes>> lines_;
  bool cancelled_ = false;
  std::condition_variable changed_;

  std::thread thread_;  // The thread comes last, because it uses the other members.
};

Runner::Runner(napi_env env) : env_(env) {}
Runner::~Runner() = default;

bool Runner::install(napi_env env) {
  auto owned = std::make_unique<Runner>(env);
  const auto destroy = [](napi_env, void* self, void*) { delete static_cast<Runner*>(self); };
  if (napi_set_instance_data(env, owned.get(), destroy, nullptr) != napi_ok) return false;
  Runner* runner = owned.release();

  const auto on_signal = [](napi_env current_env, napi_value, void* self, void* thread) {
    if (current_env == nullptr || static_cast<Runner*>(self)->stopped_) return;
    static_cast<Runner*>(self)->receive(*static_cast<Thread*>(thread));
  };
  const auto on_end = [](void* self) { static_cast<Runner*>(self)->stop(); };
  napi_value name = nullptr;
  // Cleanup hooks run in reverse order, so the threads end before Node closes `signal_`.
  return napi_create_string_utf8(env, "zkp", NAPI_AUTO_LENGTH, &name) == napi_ok &&
         napi_create_threadsafe_function(env, nullptr, nullptr, name, 0, 1, nullptr, nullptr,
                                         runner, on_signal, &runner->signal_) == napi_ok &&
         napi_unref_threadsafe_function(env, runner->signal_) == napi_ok &&
         napi_add_env_cleanup_hook(env, on_end, runner) == napi_ok;
}

Runner& Runner::for_env(napi_env env) {
  void* runner = nullptr;
  napi_get_instance_data(env, &runner);
  return *static_cast<Runner*>(runner);
}

napi_value Runner::run(Work work, const CallOptions& options) {
  if (stopped_) return nullptr;
  std::vector<Thread*>& available = pool(options.in_idle_time);
  if (available.empty()) {
    available.reserve(threads_.size() + 1);  // Then receive() never has to allocate.
    available.push_back(
        threads_.emplace_back(std::make_unique<Thread>(signal_, options.in_idle_time)).get());
  }
  Thread& thread = *available.back();
  napi_value promise = nullptr;
  if (napi_create_promise(env_, &thread.promise, &promise) != napi_ok) return nullptr;
  if (options.listener != nullptr) {
    napi_create_reference(env_, options.listener, 1, &thread.listener);
  }
  if (!options.in_idle_time && ++awaited_ == 1) napi_ref_threadsafe_function(env_, signal_);
  available.pop_back();
  thread.start(std::move(work), options);
  return promise;
}

// Passes a thread's next line or its outcome to JavaScript. Errors of Node-API are ignored: they
// occur while a worker thread terminates, when nothing awaits the results.
void Runner::receive(Thread& thread) {
  if (const auto line = thread.take_line()) {
    napi_value listener = nullptr;
    napi_value text = nullptr;
    if (napi_get_reference_value(env_, thread.listener, &listener) == napi_ok &&
        napi_create_string_utf8(env_, line->data(), line->size(), &text) == napi_ok) {
      napi_call_function(env_, listener, listener, 1, &text, nullptr);
    }
    return;
  }
  Outcome outcome = thread.take_outcome();
  const auto settle =
      std::holds_alternative<CallFailure>(outcome) ? napi_reject_deferred : napi_resolve_deferred;
  settle(env_, thread.promise, to_javascript(env_, std::move(outcome)));
  if (thread.listener != nullptr) {
    napi_delete_reference(env_, std::exchange(thread.listener, nullptr));
  }
  pool(thread.is_for_idle_time).push_back(&thread);
  if (!thread.is_for_idle_time && --awaited_ == 0) napi_unref_threadsafe_function(env_, signal_);
}

void Runner::stop() {
  stopped_ = true;
  for (const auto& thread : threads_) thread->cancel();
  for (auto& stack : pools_) stack.clear();
  threads_.clear();
}

}  // namespace zkp::bindings::node
