#pragma once

#include <chrono>
#include <functional>
#include <mutex>

#include "ceremony/latest_key.h"

namespace zkp::ceremony::server {

// Watches the latest key of each circuit while a ceremony is served. It mends a damaged copy, and
// removes earlier keys only when both copies are sound. It is thread-safe, and blocks while it hashes.
class KeyKeeper {
 public:
  using Latest = std::function<LatestKey(std::size_t circuit)>;
  // REQUIRES: `job` outlives this object.
  KeyKeeper(std::size_t circuit_count, Latest latest, const prover::Job& job)
      : latest_(std::move(latest)), job_(job), states_(circuit_count) {}

  // A failing disk changes no time stamp, so a check also becomes due with time.
  enum class When : std::uint8_t { if_changed, if_due, now };
  // Fails like LatestKey::mend(), also if an earlier check has failed and nothing has changed.
  base::Status check(std::size_t circuit, When when);
  // Takes both copies for sound, because they were just written.
  void note_new_key(std::size_t circuit);
  [[nodiscard]] bool has_lost_a_key() const;

 private:
  using Clock = std::chrono::steady_clock;
  struct State {
    std::string stamp;
    Clock::time_point due;
    base::Status result;
  };

  void conclude(std::size_t circuit, const LatestKey& key, Clock::duration time_taken,
                const base::Status& result);

  const Latest latest_;
  const prover::Job& job_;
  std::mutex files_mutex_;  // No key is removed while it is locked.
  mutable std::mutex states_mutex_;
  std::vector<State> states_;
};

}  // namespace zkp::ceremony::server
