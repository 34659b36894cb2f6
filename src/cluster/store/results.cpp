#include "cluster/store/results.h"

namespace zkp::cluster::store {

bool ResultFilter::matches(const TaskOutline& task) const {
  return (statuses.empty() || statuses.contains(task.status)) &&
         (circuit_type.empty() || circuit_type == task.circuit_type) &&
         task::has_labels(task.labels, labels);
}

}  // namespace zkp::cluster::store
