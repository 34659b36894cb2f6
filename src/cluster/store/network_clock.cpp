#include "cluster/store/network_clock.h"

#include <algorithm>
#include <utility>

#include "base/log/log.h"
#include "base/pause.h"

namespace zkp::cluster::store {
namespace {

using std::chrono::abs;

// A smaller difference is not corrected, or the time would move with the latency of each answer.
constexpr base::Duration kClockNoise{100};
constexpr base::Duration kMinClockJump = std::chrono::seconds(2);
constexpr base::Duration kMarkInterval = std::chrono::seconds(5);
constexpr base::Duration kMarkLifetime = std::chrono::seconds(12);
// Clocks agree if they differ by less than this. It allows for machines without a time service.
constexpr base::Duration kClocksAgree = std::chrono::seconds(30);
constexpr base::Duration kOutvotedAfter = std::chrono::minutes(5);
constexpr base::Duration kFollowInterval = std::chrono::seconds(1);

base::Duration offset_of(const ClockMark& mark) { return mark.time - mark.database_time; }

// Returns the time for a process that starts. A clock that is behind the last mark is wrong. Of the
// others the earliest does the least harm, but the database's is preferred if it is close to that.
base::Time first_time(const ClockMark& mark, base::Time database, base::Time system) {
  const base::Time continued = database + offset_of(mark);
  const auto is_possible = [&](base::Time time) { return time > mark.time - kClocksAgree; };
  std::optional<base::Time> chosen;
  for (const base::Time time : {database, continued, system}) {
    if (is_possible(time) && (!chosen || time < *chosen - kClocksAgree)) chosen = time;
  }
  return chosen.value_or(mark.time);
}

}  // namespace

base::Duration NetworkClock::elapsed() const {
  return std::chrono::floor<base::Duration>(machine_.monotonic().time_since_epoch());
}

base::Status NetworkClock::read() {
  const base::Duration asked = elapsed();
  const base::Time system_time = machine_.system();  // Flawfinder: ignore (this reads a clock)
  ZKP_TRY(const ClockReading reading, store_.read());
  const base::Duration half_delay = (elapsed() - asked) / 2;
  const base::Duration at = asked + half_delay;
  const Others others{.database = reading.database_time - at, .system = system_time - asked};

  const std::lock_guard lock(mutex_);
  // A slow answer says too little about the database's clock to tell whether it has jumped.
  if (others_ && half_delay > kMinClockJump / 4) return {};
  const base::Duration uncertainty = half_delay + std::exchange(last_half_delay_, half_delay);
  const base::Time chosen = choose(reading.mark, others, at, uncertainty);
  if (abs(chosen - at_zero_.load()) > half_delay + kClockNoise) at_zero_ = chosen;
  note_disagreement(others, at, uncertainty);
  others_ = others;
  last_read_ = reading.mark;
  return {};
}

// Returns the best value for at_zero_.
base::Time NetworkClock::choose(const std::optional<ClockMark>& mark, const Others& others,
                                base::Duration at, base::Duration uncertainty) const {
  if (mark && mark != last_sent_) {
    const base::Duration age = others.database + at - mark->database_time;
    if (age > -kMinClockJump && age < kMarkLifetime) return others.database + offset_of(*mark);
  }
  if (!others_) {
    return mark ? first_time(*mark, others.database + at, others.system + at) - at
                : others.database;
  }
  const base::Time own = at_zero_.load();
  for (const base::Time other : {others.database, others.system}) {
    if (abs(other - own) < kMinClockJump + uncertainty) return other;
  }
  return own;
}

void NetworkClock::note_disagreement(const Others& others, base::Duration at,
                                     base::Duration uncertainty) {
  const base::Duration ahead = others.database - at_zero_.load();
  const bool differs = abs(ahead) >= kMinClockJump + uncertainty;
  const bool has_jumped =
      others_ && abs(others.database - others_->database) >= kMinClockJump + uncertainty;
  if (differs && (has_jumped || !database_differs_)) {
    base::log_warning(
        "The database's clock is {} s {} the network's time, which does not follow it",
        std::chrono::round<std::chrono::seconds>(abs(ahead)).count(),
        ahead > base::Duration(0) ? "ahead of" : "behind");
  } else if (!differs && database_differs_) {
    base::log_info("The database's clock agrees with the network's time again");
  }
  database_differs_ = differs;
  if (!differs || abs(others.database - others.system) >= kClocksAgree) {
    outvoted_since_.reset();
  } else if (has_jumped || !outvoted_since_) {
    outvoted_since_ = at;
  }
}

ClockMark NetworkClock::mark_of(base::Time at_zero, base::Duration at) const {
  ClockMark mark{.time = at_zero + at, .database_time = others_->database + at, .steady_since = {}};
  if (!last_read_) return mark;
  const bool is_steady = abs(offset_of(mark) - offset_of(*last_read_)) < kMinClockJump;
  mark.steady_since = is_steady ? std::min(last_read_->steady_since, mark.time) : mark.time;
  return mark;
}

base::Status NetworkClock::mark(task::Term term) {
  std::unique_lock lock(mutex_);
  const base::Duration at = elapsed();
  const ClockMark mark = mark_of(at_zero_, at);
  const bool has_moved =
      !last_sent_ || abs(offset_of(mark) - offset_of(*last_sent_)) >= kMinClockJump / 2;
  if (term == marked_term_ && at - marked_at_ < kMarkInterval && !has_moved) return {};
  last_sent_ = mark;
  marked_term_ = {};
  lock.unlock();
  ZKP_CHECK(store_.write(term, mark, ClockStore::Condition::always));
  lock.lock();
  marked_term_ = term;
  marked_at_ = at;
  last_read_ = mark;
  lock.unlock();
  return set_if_due(term);
}

// If the answer to the write is lost, either read() finds the new mark, or the next mark undoes it.
base::Status NetworkClock::set_if_due(task::Term term) {
  std::unique_lock lock(mutex_);
  const base::Duration at = elapsed();
  if (!outvoted_since_ || at - *outvoted_since_ < kOutvotedAfter) return {};
  const base::Time at_zero = others_->database;
  const ClockMark mark = mark_of(at_zero, at);
  const base::Time old_time = now();
  lock.unlock();
  ZKP_TRY(const bool is_set,
          store_.write(term, mark, ClockStore::Condition::if_no_task_depends_on_time));
  if (!is_set) return {};
  base::log_warning("The network's time is set from {} to {}, on which the clocks have agreed",
                    base::to_rfc3339(old_time), base::to_rfc3339(mark.time));
  lock.lock();
  at_zero_ = at_zero;
  last_read_ = mark;
  outvoted_since_.reset();
  return {};
}

base::Result<std::unique_ptr<FollowedClock>> FollowedClock::start(ClockStore& store) {
  std::unique_ptr<FollowedClock> followed(new FollowedClock(store));
  ZKP_CHECK(followed->clock_.read());
  followed->thread_ = std::jthread([&clock = followed->clock_](const std::stop_token& stop) {
    // Without the store, the time advances with the monotonic clock.
    while (base::pause(kFollowInterval, stop)) (void)clock.read();
  });
  return followed;
}

base::Result<base::Time> read_network_time(ClockStore& store) {
  NetworkClock clock(store, {});
  ZKP_CHECK(clock.read());
  return clock.now();
}

}  // namespace zkp::cluster::store
