#pragma once

#include <vector>

#include "network/store/postgres/writer.h"
#include "network/store/store.h"

// The writes: calls to the functions of api/sql/postgres, and functions that
// read their results. store.h describes the effects.
namespace zkp::network::store::postgres {

// To be sent after the commit.
using Notifications = std::vector<Notification>;

Call submit(const Submission& submission, std::size_t max_pending);
// The result of submit(). If `earlier` is set, nothing was submitted, because that task has the
// same idempotency key and request.
struct SubmitAnswer {
  std::optional<TaskId> earlier;
  bool circuit_is_new = false;
};
base::Result<SubmitAnswer> read_submitted(const Rows& rows, const Submission& submission);

Call cancel(const TaskId& id, base::Time now);
base::Result<task::Task> read_cancelled(const Rows& rows, const TaskId& id);

Call take_leadership(Term term);
// Terminates the connections of a previous leader that block a new one.
extern const Query kEvictLeaders;

// The leader's term, the attempt and the time of a transition.
struct Step {
  Term term;
  TaskId id;
  Attempt attempt;
  base::Time now;
};
Call release(const Step& step, const Store::Release& release);
Call fail(const Step& step, const task::Failure& failure);

Call report_progress(Term term, const std::vector<Store::Progress>& progress);
base::Result<Notifications> read_progress_notifications(const Rows& rows);
Call fail_overdue(Term term, std::size_t limit, base::Time now);
base::Result<std::vector<TaskId>> read_ids(const Rows& rows);

Call publish_circuit(Term term, const Circuit& circuit);
Call set_inputs(const CircuitId& id, const statement::InputSignals& inputs);  // a row if it exists
// Returns whether `from` or `to` was the current version.
Call set_current(const CircuitName& name, const Store::VersionChange& change);
Call fail_circuit(Term term, const CircuitId& id, const task::Failure& failure, base::Time now);

Call remove_finished(Term term, base::Time before, std::size_t limit);

}  // namespace zkp::network::store::postgres
