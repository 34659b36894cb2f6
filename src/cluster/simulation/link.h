#pragma once

#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "cluster/rpc/coordinator_server.h"
#include "cluster/simulation/schedule.h"

// The simulated network between workers and coordinators.
namespace zkp::cluster::simulation {

// The place where a coordinator accepts workers' streams. `handler` is null once its process ends.
struct Port {
  rpc::SessionHandler* handler = nullptr;
};

// A worker's stream to a coordinator. Messages arrive late, but in order. If the connection breaks,
// those on the way are lost, and each end notices it at a different time.
class Link final : public rpc::Session, public std::enable_shared_from_this<Link> {
 public:
  struct Worker {
    std::function<void(const v1::Instruction&)> on_instruction;
    std::function<void()> on_closed;
    std::size_t bytes_per_ms;  // The bandwidth towards the worker.
  };

  // REQUIRES: the schedule outlives the link.
  Link(Schedule& schedule, std::string name, std::shared_ptr<Port> port, Worker worker)
      : schedule_(schedule),
        name_(std::move(name)),
        port_(std::move(port)),
        bytes_per_ms_(worker.bytes_per_ms),
        worker_(std::move(worker)) {}

  // Sends an event from the worker to the coordinator.
  void send_event(v1::WorkerEvent event) {
    deliver(to_coordinator_, [this, event = std::move(event)] {
      if (port_->handler != nullptr) port_->handler->on_event(shared_from_this(), event);
    });
  }
  // Call this when the worker's process ends or abandons the stream.
  void leave() {
    worker_ = {};
    break_connection();
  }
  void break_connection() {
    if (std::exchange(broken_, true)) return;
    schedule_.after(schedule_.draw(0us, 5s),
                    [self = shared_from_this()] { self->end_at_worker(); });
    schedule_.after(schedule_.draw(0us, 5s),
                    [self = shared_from_this()] { self->end_at_coordinator(); });
  }
  // Blocks a random direction for a time. Afterwards, TCP delivers what was sent meanwhile.
  void block_one_way(microseconds duration) {
    Schedule::Moment& last = schedule_.chance(0.5) ? to_worker_ : to_coordinator_;
    last = std::max(last, schedule_.now() + duration);
  }
  void block(microseconds duration) {
    for (Schedule::Moment* last : {&to_worker_, &to_coordinator_})
      *last = std::max(*last, schedule_.now() + duration);
  }
  // Delays each further message by this time, in both directions.
  void set_latency(microseconds latency) { latency_ = latency; }
  // Returns whether an instruction is on its way to the worker.
  [[nodiscard]] bool is_delivering() const { return !broken_ && to_worker_ > schedule_.now(); }
  [[nodiscard]] bool goes_to(const std::shared_ptr<Port>& port) const { return port_ == port; }

  // Sends an instruction from the coordinator to the worker.
  void send(v1::Instruction instruction) override {
    if (closed_) return;
    const microseconds sending(1000 * instruction.assign().inputs().size() / bytes_per_ms_);
    to_worker_ = std::max(to_worker_, schedule_.now()) + sending;
    deliver(to_worker_, [this, instruction = std::move(instruction)] {
      if (worker_.on_instruction) worker_.on_instruction(instruction);
    });
  }
  void close() override {
    if (std::exchange(closed_, true)) return;
    deliver(to_worker_, [this] { end_at_worker(); });
    deliver(to_coordinator_, [this] { end_at_coordinator(); });
  }
  [[nodiscard]] std::string peer() const override { return name_; }

 private:
  void end_at_worker() {
    const Worker worker = std::exchange(worker_, {});
    if (worker.on_closed) worker.on_closed();
  }
  void end_at_coordinator() {
    if (std::exchange(ended_, true) || port_->handler == nullptr) return;
    port_->handler->on_closed(shared_from_this());
  }
  void deliver(Schedule::Moment& last, Schedule::Task task) {
    last = std::max(last, schedule_.now() + latency_ + schedule_.draw(100us, 5ms));
    schedule_.after(std::chrono::duration_cast<microseconds>(last - schedule_.now()),
                    [self = shared_from_this(), task = std::move(task)] {
                      if (!self->broken_) task();
                    });
  }

  Schedule& schedule_;
  const std::string name_;
  const std::shared_ptr<Port> port_;
  const std::size_t bytes_per_ms_;
  Worker worker_;
  microseconds latency_{0};
  bool closed_ = false;  // The coordinator has closed the stream.
  bool ended_ = false;   // The coordinator knows that the stream has ended.
  bool broken_ = false;
  Schedule::Moment to_coordinator_{}, to_worker_{};  // The last messages arrive at these times.
};

}  // namespace zkp::cluster::simulation
