#include "ceremony/server/key_keeper.h"

#include <algorithm>

#include "base/log/log.h"
#include "base/os/file_calls.h"

namespace zkp::ceremony::server {
namespace {

// The checks that are due take at most a hundredth of one core for each circuit.
constexpr std::chrono::minutes kMinPause{1};
constexpr int kPauseFactor = 100;

std::string stamp_of(const LatestKey& key) { return base::stamp_of({key.published, key.spare}); }

}  // namespace

base::Status KeyKeeper::check(std::size_t circuit, When when) {
  const auto known_result = [&](const LatestKey& key) -> std::optional<base::Status> {
    const std::string stamp = stamp_of(key);
    const std::lock_guard lock(states_mutex_);
    const State& state = states_[circuit];
    const bool is_due = when == When::now || (when == When::if_due && Clock::now() >= state.due);
    return is_due || stamp != state.stamp ? std::nullopt : std::optional(state.result);
  };
  if (auto result = known_result(latest_(circuit))) return *std::move(result);
  const std::lock_guard lock(files_mutex_);
  const LatestKey key = latest_(circuit);
  if (auto result = known_result(key)) return *std::move(result);
  const auto began = Clock::now();
  base::Status result = key.mend(job_);
  if (!result.ok() && result.error().code == base::ErrorCode::cancelled) return result;
  if (!result.ok()) base::log_error("No contribution can be accepted: {}", result.error().message);
  conclude(circuit, key, Clock::now() - began, result);
  return result;
}

void KeyKeeper::note_new_key(std::size_t circuit) {
  const std::lock_guard lock(files_mutex_);
  conclude(circuit, latest_(circuit), {}, {});
}

void KeyKeeper::conclude(std::size_t circuit, const LatestKey& key, Clock::duration time_taken,
                         const base::Status& result) {
  if (result.ok()) std::ranges::for_each(key.obsolete, base::remove_name);
  const auto pause = std::max<Clock::duration>(kMinPause, kPauseFactor * time_taken);
  State state{stamp_of(key), Clock::now() + pause, result};
  const std::lock_guard lock(states_mutex_);
  states_[circuit] = std::move(state);
}

bool KeyKeeper::has_lost_a_key() const {
  const std::lock_guard lock(states_mutex_);
  return std::ranges::any_of(states_, [](const State& state) { return !state.result.ok(); });
}

}  // namespace zkp::ceremony::server
