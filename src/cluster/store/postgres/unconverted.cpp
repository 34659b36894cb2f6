#include "cluster/store/postgres/unconverted.h"

#include "cluster/store/postgres/primary.h"

namespace zkp::cluster::store {
namespace {

constexpr postgres::PgQuery kWithoutInputs{
    "without_inputs", "SELECT id FROM circuits WHERE project = 'default' AND inputs_json = '[]'"};
constexpr postgres::PgQuery kListHeld{
    "list_held",
    "SELECT id::text FROM tasks WHERE status = 'pending' AND not_before = $1 ORDER BY 1"};
constexpr postgres::PgQuery kHeldInputs{
    "held_inputs",
    "SELECT sealed FROM task_inputs JOIN tasks ON id = task_id WHERE id = $1 AND not_before = $2"};
constexpr postgres::PgQuery kResume{
    "resume",
    "WITH resumed AS (UPDATE tasks SET not_before = created_at, input_kind = $3, "
    "input_bytes = octet_length($4::bytea) WHERE id = $1 AND not_before = $2 RETURNING id) "
    "UPDATE task_inputs SET sealed = $4, expected_signals = $5 FROM resumed WHERE task_id = id"};

class PostgresUnconverted final : public Unconverted {
 public:
  explicit PostgresUnconverted(std::unique_ptr<postgres::PgConnection> connection)
      : connection_(std::move(connection)) {}

  base::Result<std::vector<CircuitId>> circuits() override {
    ZKP_TRY(const auto rows, connection_->query(kWithoutInputs));
    return rows.all<CircuitId>(read_circuit_id);
  }

  base::Result<std::vector<TaskId>> tasks() override {
    ZKP_TRY(const auto rows, connection_->query(kListHeld, postgres::Params().time(kHeldUntil)));
    return rows.all<TaskId>(read_id);
  }

  base::Result<std::optional<base::Bytes>> sealed_inputs(const TaskId& id) override {
    ZKP_TRY(const auto rows,
            connection_->query(kHeldInputs, postgres::Params().id(id).time(kHeldUntil)));
    return rows.empty() ? std::nullopt : std::optional(rows.bytes(0, 0));
  }

  base::Status resume(const TaskId& id, const Inputs& inputs) override {
    postgres::Params params;
    params.id(id).time(kHeldUntil).text(name_of(inputs.kind));
    params.bytes(inputs.sealed).text(inputs.expected.json);
    ZKP_CHECK(connection_->query(kResume, params));
    return {};
  }

 private:
  std::unique_ptr<postgres::PgConnection> connection_;
};

}  // namespace

base::Result<std::unique_ptr<Unconverted>> open_postgres_unconverted(
    const PostgresOptions& options) {
  ZKP_TRY(auto connection, postgres::Primary::of(options)->connect());
  return std::unique_ptr<Unconverted>(std::make_unique<PostgresUnconverted>(std::move(connection)));
}

}  // namespace zkp::cluster::store
