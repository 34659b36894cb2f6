#include "cluster/store/sqlite/unconverted.h"

#include "cluster/store/sqlite/connection.h"
#include "cluster/store/sqlite/sqlite_store.h"

namespace zkp::cluster::store {
namespace {

class SqliteUnconverted final : public Unconverted {
 public:
  explicit SqliteUnconverted(std::unique_ptr<sqlite::DbConnection> connection)
      : connection_(std::move(connection)) {}

  base::Result<std::vector<CircuitId>> circuits() override {
    return connection_->all<CircuitId>(
        read_circuit_id,
        "SELECT id FROM circuits WHERE project = 'default' AND inputs_json = '[]'");
  }

  base::Result<std::vector<TaskId>> tasks() override {
    return connection_->all<TaskId>(
        read_id, "SELECT id FROM tasks WHERE status = 'pending' AND not_before = ? ORDER BY id",
        kHeldUntil);
  }

  base::Result<std::optional<base::Bytes>> sealed_inputs(const TaskId& id) override {
    return connection_->first<base::Bytes>(
        [](const Row& row) { return row.bytes(0); },
        "SELECT sealed FROM task_inputs JOIN tasks ON id = task_id WHERE id = ? AND not_before = ?",
        id.to_string(), kHeldUntil);
  }

  base::Status resume(const TaskId& id, const Inputs& inputs) override {
    return connection_->transact([&]() -> base::Status {
      ZKP_CHECK(
          connection_->run("UPDATE tasks SET not_before = created_at, input_kind = ?, "
                           "input_bytes = ? WHERE id = ? AND not_before = ?",
                           name_of(inputs.kind), inputs.sealed.size(), id.to_string(), kHeldUntil));
      if (!connection_->changed()) return {};
      return connection_->run(
          "UPDATE task_inputs SET sealed = ?, expected_signals = ? WHERE task_id = ?",
          inputs.sealed, inputs.expected.json, id.to_string());
    });
  }

 private:
  std::unique_ptr<sqlite::DbConnection> connection_;
};

}  // namespace

base::Result<std::unique_ptr<Unconverted>> open_sqlite_unconverted(
    const std::filesystem::path& folder) {
  ZKP_TRY(auto connection,
          sqlite::DbConnection::open(folder / kSqliteFile, sqlite::DbConnection::Mode::write));
  return std::unique_ptr<Unconverted>(std::make_unique<SqliteUnconverted>(std::move(connection)));
}

}  // namespace zkp::cluster::store
