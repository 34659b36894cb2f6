#pragma once

#include <optional>
#include <vector>

#include "network/store/sqlite/connection.h"
#include "network/store/store.h"

// The queries that only read, and the conversion of rows to the store's types.
namespace zkp::network::store::sqlite {

// For a pending task `t`, the same as task::is_claimable().
#define ZKP_IS_DUE(now)   \
  "(t.not_before <= " now \
  " OR t.not_before = t.created_at) AND (t.deadline_at IS NULL OR t.deadline_at > " now ")"

base::Result<task::Task> find_task(Connection& connection, const TaskId& id);
base::Result<std::optional<Earlier>> find_earlier(Connection& connection, const ProjectId& project,
                                                  const std::string& idempotency_key);
base::Result<Standing> standing(Connection& connection, const ProjectId& project,
                                const std::vector<std::string>& idempotency_keys);
base::Result<std::vector<task::Task>> list_tasks(Connection& connection, const TaskFilter& filter);
base::Result<std::vector<task::Task>> tasks_in_flight(Connection& connection);
base::Result<std::vector<task::QueuedTask>> queue_heads(
    Connection& connection, std::size_t limit, base::Time now,
    const std::optional<task::Abilities>& abilities);
base::Result<std::optional<base::Time>> next_due(Connection& connection, base::Time now);
base::Result<Counts> count_tasks(Connection& connection);
base::Result<std::optional<base::Time>> oldest_pending(Connection& connection);
base::Result<std::uint64_t> pending_of(Connection& connection, const ProjectId& project);
base::Result<base::Bytes> find_inputs(Connection& connection, const TaskId& id);
base::Result<statement::ExpectedSignals> find_expected(Connection& connection, const TaskId& id);
base::Result<std::vector<Store::AttemptRecord>> attempts_of(Connection& connection,
                                                            const TaskId& id);

base::Result<Circuit> find_circuit(Connection& connection, const CircuitId& id);
base::Result<Circuit> find_circuit_by_key(Connection& connection, const ProjectId& project,
                                          const std::string& key_digest);
base::Result<std::vector<Circuit>> circuits_of(Connection& connection, const CircuitName& name,
                                               std::size_t limit);
base::Result<Circuit> current_circuit(Connection& connection, const CircuitName& name);
base::Result<std::vector<Circuit>> registered_circuits(Connection& connection,
                                                       const CircuitName& after, std::size_t limit);
// The version of this name that has the same three files as `circuit`.
base::Result<std::optional<Circuit>> find_files(Connection& connection, const CircuitName& name,
                                                const Circuit& circuit);
// Also if it was deleted.
base::Result<std::uint64_t> last_version(Connection& connection, const CircuitName& name);
base::Result<std::vector<Circuit>> wanted_circuits(Connection& connection);
base::Result<std::set<std::string>> files_of_circuits(Connection& connection);
base::Result<std::set<std::string>> existing_names(Connection& connection, const ProjectId& project,
                                                   const std::vector<std::string>& names);

base::Result<Term> last_term(Connection& connection);

}  // namespace zkp::network::store::sqlite
