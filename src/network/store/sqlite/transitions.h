#pragma once

#include <vector>

#include "network/store/sqlite/connection.h"
#include "network/store/sqlite/writer.h"
#include "network/store/store.h"

// The writes. Each function runs as an operation of the Writer, which undoes it after an error.
// store.h describes the effects.
namespace zkp::network::store::sqlite {

base::Result<Submitted> submit(Connection& connection, Notifications& notifications,
                               const Submission& submission, std::size_t max_pending);
base::Result<std::vector<base::Result<Submitted>>> submit_all(Connection& connection,
                                                              Notifications& notifications,
                                                              const Batch& batch,
                                                              std::size_t max_pending);
base::Result<task::Task> cancel(Connection& connection, Notifications& notifications,
                                const TaskId& id, base::Time now);

base::Status take_leadership(Connection& connection, Term term);
// failed_precondition if a newer term has taken over. Every operation of the leader calls it first.
base::Status fence(Connection& connection, Term term);

// The leader's term, the attempt and the time of a transition.
struct Step {
  Term term;
  TaskId id;
  Attempt attempt;
  base::Time now;
};
base::Result<Outcome> claim(Connection& connection, Notifications& notifications, const Step& step,
                            const WorkerId& worker);
base::Result<Outcome> start(Connection& connection, Notifications& notifications, const Step& step);
base::Result<Outcome> complete(Connection& connection, Notifications& notifications,
                               const Step& step, const task::Proof& proof);
base::Result<Outcome> release(Connection& connection, Notifications& notifications,
                              const Step& step, const Store::Release& release);
base::Result<Outcome> fail(Connection& connection, Notifications& notifications, const Step& step,
                           const task::Failure& failure);
base::Status report_progress(Connection& connection, Notifications& notifications,
                             const std::vector<Store::Progress>& progress);
base::Result<std::vector<TaskId>> fail_overdue(Connection& connection, Notifications& notifications,
                                               std::size_t limit, base::Time now);

base::Result<Circuit> publish_circuit(Connection& connection, Notifications& notifications,
                                      const Circuit& circuit);
base::Status set_inputs(Connection& connection, const CircuitId& id,
                        const statement::InputSignals& inputs);
base::Result<Circuit> register_circuit(Connection& connection, const CircuitName& name,
                                       const Circuit& circuit, const Author& author,
                                       const VersionTerms& terms);
base::Result<Outcome> set_current(Connection& connection, const CircuitName& name,
                                  const Store::VersionChange& change);
base::Result<std::vector<TaskId>> fail_circuit(Connection& connection, Notifications& notifications,
                                               const CircuitId& id, const task::Failure& failure,
                                               base::Time now);

base::Result<std::size_t> remove_finished(Connection& connection, base::Time before,
                                          std::size_t limit);

}  // namespace zkp::network::store::sqlite
