#pragma once

#include <cstdint>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <thread>

#include "base/random.h"
#include "cluster/store/testing/faulty_store.h"

// Makes the calls of a FaultyStore fail at random.
namespace zkp::cluster::store {

// The probabilities of faults, from 0 to 1.
struct FaultRates {
  double not_sent = 0, answer_lost = 0;
  double delayed = 0;  // A delayed call waits for up to max_delay.
  base::Duration max_delay{10};
  std::set<std::string, std::less<>> spared = {};  // The calls that never fail.
};

// Returns a rule for FaultyStore. The same seed and order of calls produce the same faults.
inline FaultyStore::Rule random_faults(FaultRates rates, std::uint64_t seed) {
  struct Dice {
    explicit Dice(std::uint64_t from) : random(from) {}
    double roll() { return static_cast<double>(random.next_u64() >> 11U) * 0x1p-53; }
    std::mutex mutex;
    base::SeededRandom random;
  };
  return [rates = std::move(rates), dice = std::make_shared<Dice>(seed)](std::string_view call) {
    if (rates.spared.contains(call)) return FaultyStore::Fault::none;
    double fault = 0;
    base::Duration delay{0};
    {
      const std::lock_guard lock(dice->mutex);
      fault = dice->roll();
      if (dice->roll() < rates.delayed) {
        delay = std::chrono::duration_cast<base::Duration>(dice->roll() * rates.max_delay);
      }
    }
    std::this_thread::sleep_for(delay);
    if (fault < rates.not_sent) return FaultyStore::Fault::not_sent;
    if (fault < rates.not_sent + rates.answer_lost) return FaultyStore::Fault::answer_lost;
    return FaultyStore::Fault::none;
  };
}

}  // namespace zkp::cluster::store
