#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cluster/coordinator/scheduler/reliability.h"

namespace zkp::cluster::coordinator::scheduler {

// How well a worker works. Of several conditions that apply, the last one is shown.
enum class Condition : std::uint8_t {
  healthy,
  slow,        // It takes several times as long as other workers, or its disk takes seconds.
  declining,   // It keeps declining tasks.
  stalled,     // An attempt, a setup or its disk makes no progress, or did until recently.
  unreliable,  // It keeps crashing, freezing or failing tasks. See Reliability.
};
const char* name_of(Condition condition);

// An attempt's time, divided by the time that other workers need for such a task.
struct TimeRatio {
  double ratio = 1;
  LeaseTime standard_at{};  // When the others' time was measured.
};

// The numbers of a worker's attempts under this leader. A stalled one may complete later.
struct AttemptCounts {
  std::uint64_t completed = 0, failed = 0, declined = 0, stalled = 0;
};

// Judges one worker by what its attempts and heartbeats show. Every judgement ends when the worker
// does better, or when the evidence is old. It is not thread-safe.
class Vitals {
 public:
  struct Report {
    bool has_stalled_attempt = false, has_stalled_setup = false;
    base::Duration disk_delay{0};
  };
  void note_heartbeat(const Report& report, LeaseTime lease_now);
  // Notes that an attempt has ended with a proof, or with a failure that is not the worker's fault.
  void note_result(const std::string& key_digest);
  // `pause` is the time until the task is offered again.
  void note_decline(const std::string& key_digest, base::Duration pause, LeaseTime lease_now);
  void note_comparison(const TimeRatio& comparison, LeaseTime lease_now);
  void expire(LeaseTime lease_now);
  // Forgets all that is known about the worker's previous process, apart from its reliability.
  void note_restart();

  Reliability& reliability() { return reliability_; }
  [[nodiscard]] const Reliability& reliability() const { return reliability_; }
  [[nodiscard]] Condition condition() const;
  // Returns whether its latest heartbeat has shown a stall, and not only an earlier one.
  [[nodiscard]] bool hangs() const;
  // Returns 2 for a stalled or unreliable worker, 1 for a slow one, and otherwise 0.
  [[nodiscard]] int handicap() const;
  // Returns whether it is measurably slower than others, even if that is too little to be `slow`.
  [[nodiscard]] bool lags() const;
  // Returns its speed as a fraction of the others', at most 1, or nothing without enough evidence.
  [[nodiscard]] std::optional<double> relative_speed() const;
  [[nodiscard]] base::Duration disk_delay() const { return report_.disk_delay; }
  // Returns how much longer a task may take here that takes a healthy worker `duration`.
  [[nodiscard]] base::Duration delay_of(base::Duration duration, bool has_key) const;
  // Returns after how long without a task the worker should get one to show whether it has
  // recovered, or nothing if there is no need. Zero means that its last attempt was a surprise.
  [[nodiscard]] std::optional<base::Duration> probe_interval() const;

 private:
  // Returns the median of the latest ratios, or 1 without enough of them.
  [[nodiscard]] double ratio() const;

  Reliability reliability_;
  Report report_;
  std::optional<LeaseTime> stalled_at_;  // The last stall of an attempt, unless a result followed.

  std::vector<double> ratios_;  // The newest comes last.
  LeaseTime compared_at_{};
  std::optional<LeaseTime> suspected_at_;  // The time of the first sign that it is slow.
  bool is_slow_ = false;

  std::map<std::string, int> declines_;  // By key digest, the declines since the last result.
  LeaseTime first_decline_at_{}, last_decline_at_{}, forget_declines_at_{};
};

}  // namespace zkp::cluster::coordinator::scheduler
