#pragma once

#include <memory>
#include <utility>

#include "cluster/simulation/schedule.h"
#include "cluster/store/testing/faulty_store.h"

// The machines' clocks, and the faulty connections of simulated coordinators to the store.
namespace zkp::cluster::simulation {

// The clock of a machine, which can differ from the simulation's.
class MachineClock final : public base::Clock {
 public:
  explicit MachineClock(const Schedule& schedule) : schedule_(schedule) {}
  [[nodiscard]] base::Time now() const override {
    return base::Time(
        std::chrono::floor<base::Duration>(schedule_.now().time_since_epoch() + ahead));
  }
  microseconds ahead{0};  // How far this clock is ahead of the simulation's.

 private:
  const Schedule& schedule_;
};

// One coordinator's connection to the store. Its notifications are late, and sometimes lost.
class StoreLink final : public store::FaultyStore {
 public:
  // REQUIRES: all arguments outlive the connection.
  StoreLink(Store& store, Schedule& schedule, const Faults& faults)
      : FaultyStore(store), store_(store), schedule_(schedule), faults_(faults) {
    set([this](std::string_view call) { return draw_fault(call); });
  }

  // These say whether the coordinator reaches the store, and whether the answers come back.
  bool connected = true, gets_answers = true;

  base::Result<std::map<store::TaskId, base::Bytes>> claim(store::Term term,
                                                           const store::TaskStore::Claim& claim,
                                                           base::Time now) override {
    if (!schedule_.chance(faults_.late_claim)) {
      return FaultyStore::claim(term, claim, now);
    }
    schedule_.after(schedule_.draw(10ms, 3s), [=, this] {
      const auto inputs = store_.tasks().claim_all(term, {claim}, now);
      schedule_.note("late claim of {}: {}", claim.id.to_string(), inputs.ok() && !inputs->empty());
    });
    return base::Error{base::ErrorCode::unavailable, "the claim has timed out"};
  }

  std::unique_ptr<Subscription> subscribe(Listener listener) override {
    struct Subscribed final : Subscription {
      std::unique_ptr<Subscription> inner;
      std::shared_ptr<Listener> listener;
    };
    auto subscription = std::make_unique<Subscribed>();
    subscription->listener = std::make_shared<Listener>(std::move(listener));
    subscription->inner = store_.subscribe([this, weak = std::weak_ptr(subscription->listener)](
                                               const store::Notification& notification) {
      if (!connected || !gets_answers || schedule_.chance(faults_.notification_lost)) return;
      schedule_.after(schedule_.draw(0us, 5ms), [weak, notification] {
        if (const auto listener = weak.lock()) (*listener)(notification);
      });
    });
    return subscription;
  }

 private:
  Fault draw_fault(std::string_view call) {
    Fault fault = Fault::none;
    if (!connected || schedule_.chance(faults_.call_not_sent)) {
      fault = Fault::not_sent;
    } else if (!gets_answers || schedule_.chance(faults_.answer_lost)) {
      fault = Fault::answer_lost;
    }
    if (fault != Fault::none) {
      schedule_.note("{}: {}", call, fault == Fault::not_sent ? "not sent" : "answer lost");
    }
    return fault;
  }

  Store& store_;
  Schedule& schedule_;
  const Faults& faults_;
};

}  // namespace zkp::cluster::simulation
