#pragma once

#include <deque>
#include <memory>

#include "cluster/coordinator/event_loop.h"
#include "cluster/simulation/schedule.h"

namespace zkp::cluster::simulation {

// The event loop of one simulated coordinator. Blocking calls and their answers take some time.
class SimulatedLoop final : public coordinator::EventLoop {
 public:
  // REQUIRES: both arguments outlive the loop.
  SimulatedLoop(Schedule& schedule, const Faults& faults) : schedule_(schedule), faults_(faults) {}
  SimulatedLoop(const SimulatedLoop&) = delete;
  SimulatedLoop& operator=(const SimulatedLoop&) = delete;
  ~SimulatedLoop() override { stop(); }

  void post(Task task) override {
    if (in_call_) {
      after_delay(draw_delay(), std::move(task));
      return;
    }
    state_->posted.push_back(std::move(task));
    schedule_.after(0us, [state = state_] { state->run_next(); });
  }
  void after(std::chrono::milliseconds delay, Task task) override {
    after_delay(delay, std::move(task));
  }
  void run_blocking(Lane /*lane*/, Task call) override {
    after_delay(draw_delay(), [this, call = std::move(call)] {
      in_call_ = true;
      call();
      in_call_ = false;
    });
  }
  [[nodiscard]] Moment now() const override { return schedule_.now(); }
  void stop() override {
    while (!state_->stopped && !state_->posted.empty()) state_->run_next();
    state_->stopped = true;
  }

 private:
  // This state is shared with the schedule, which may hold tasks of a loop that is gone.
  struct State {
    bool stopped = false;
    std::deque<Task> posted;

    void run_next() {
      if (stopped || posted.empty()) return;
      const Task task = std::move(posted.front());
      posted.pop_front();
      task();
    }
  };
  void after_delay(microseconds delay, Task task) {
    schedule_.after(delay, [state = state_, task = std::move(task)] {
      if (!state->stopped) task();
    });
  }
  microseconds draw_delay() {
    return schedule_.chance(faults_.slow_call) ? schedule_.draw(100ms, 4s)
                                               : schedule_.draw(0us, 2ms);
  }

  Schedule& schedule_;
  const Faults& faults_;
  std::shared_ptr<State> state_ = std::make_shared<State>();
  bool in_call_ = false;
};

}  // namespace zkp::cluster::simulation
