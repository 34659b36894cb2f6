#include "network/store/postgres/steps.h"

#include <utility>

#include "network/store/postgres/rows.h"

namespace zkp::network::store::postgres {
namespace {

constexpr Query kClaimAll{"claim_all", "SELECT id::text FROM claim_all($1, $2, $3, $4, $5) id"};
constexpr Query kStartAll{"start_all", "SELECT id::text FROM start_all($1, $2, $3, $4) id"};
constexpr Query kCompleteAll{"complete_all",
                             "SELECT id::text FROM complete_all($1, $2, $3, $4, $5, $6, $7) id"};
constexpr Query kInputsOf{"inputs_of", "SELECT task_id::text, sealed FROM inputs_of($1)"};
constexpr Query kUnfinishedOf{
    "unfinished_of",
    "SELECT " ZKP_TASK_COLUMNS
    ", u.expected_signals FROM unfinished_of($1) u, LATERAL (SELECT (u.task).*) t"};

// A statement for several tasks locks them in order, but two such statements would not. So it gets a
// transaction of its own.
template <class Step>
Call call_for(const Query& query, Term term, const std::vector<Step>& steps) {
  std::vector<TaskId> ids;
  std::vector<std::uint64_t> attempts;
  for (const Step& step : steps) {
    ids.push_back(step.id);
    attempts.push_back(step.attempt.value);
  }
  const Call::Turn turn = ids.size() == 1 ? Call::Turn::one_task : Call::Turn::alone;
  Call call{&query, {}, turn, ids.front().to_string()};
  call.params.count(term.value).ids(ids).counts(attempts);
  return call;
}

}  // namespace

Call claim_all(Term term, const std::vector<Store::Claiming>& claims, base::Time now) {
  std::vector<Params> workers;
  for (const Store::Claiming& claim : claims) workers.emplace_back().text(claim.worker.value);
  Call call = call_for(kClaimAll, term, claims);
  call.params.columns(workers, {Params::Type::text}).time(now);
  return call;
}

Call start_all(Term term, const std::vector<Store::Starting>& starts, base::Time now) {
  Call call = call_for(kStartAll, term, starts);
  call.params.time(now);
  return call;
}

Call complete_all(Term term, const std::vector<Store::Completing>& completions, base::Time now) {
  std::vector<Params> proofs;
  for (const auto& [id, attempt, proof] : completions) {
    proofs.emplace_back()
        .text(proof.proof_json)
        .text(proof.public_signals_json)
        .text(proof.receipt);
  }
  Call call = call_for(kCompleteAll, term, completions);
  call.params.columns(proofs, std::vector(3, Params::Type::text)).time(now);
  return call;
}

base::Result<std::map<TaskId, base::Bytes>> inputs_of(Connection& connection,
                                                      const std::vector<TaskId>& ids) {
  ZKP_TRY(const Rows rows, connection.query(kInputsOf, Params().ids(ids)));
  std::map<TaskId, base::Bytes> inputs;
  for (int row = 0; row < rows.count(); ++row) {
    ZKP_TRY(const TaskId id, read_id(rows, row, 0));
    inputs[id] = rows.bytes(row, 1);
  }
  return inputs;
}

base::Result<std::map<TaskId, Store::Unfinished>> find_unfinished(Connection& connection,
                                                                  const std::vector<TaskId>& ids) {
  ZKP_TRY(const Rows rows, connection.query(kUnfinishedOf, Params().ids(ids)));
  std::map<TaskId, Store::Unfinished> found;
  for (int row = 0; row < rows.count(); ++row) {
    ZKP_TRY(task::Task task, read_task(rows, row));
    const TaskId id = task.id;
    found[id] = {std::move(task), {rows.text(row, kTaskColumns)}};
  }
  return found;
}

}  // namespace zkp::network::store::postgres
