#include "cluster/store/clock_store.h"

#include <algorithm>

namespace zkp::cluster::store {

base::Time subtract_running_time(base::Time time, base::Duration duration,
                                 const std::vector<ClockGap>& gaps) {
  for (auto gap = gaps.rbegin(); gap != gaps.rend(); ++gap) {
    const base::Duration since_gap = std::max(time - gap->ended, base::Duration(0));
    if (since_gap >= duration) break;
    duration -= since_gap;
    time = std::min(time, gap->began);
  }
  return time - duration;
}

}  // namespace zkp::cluster::store
