#include "network/store/sqlite/unconverted.h"

#include "network/store/sqlite/connection.h"
#include "network/store/sqlite/sqlite_store.h"

namespace zkp::network::store {
namespace {

template <class Id>
base::Result<std::vector<Id>> read_ids(sqlite::Query& query) {
  std::vector<Id> ids;
  while (true) {
    ZKP_TRY(const bool found, query.next());
    if (!found) return ids;
    ZKP_TRY(ids.emplace_back(), Id::parse(query.text(0)));
  }
}

class SqliteUnconverted final : public Unconverted {
 public:
  explicit SqliteUnconverted(std::unique_ptr<sqlite::Connection> connection)
      : connection_(std::move(connection)) {}

  base::Result<std::vector<CircuitId>> circuits() override {
    sqlite::Query query(*connection_,
                        "SELECT id FROM circuits WHERE project = 'default' AND inputs_json = '[]'");
    return read_ids<CircuitId>(query);
  }

  base::Result<std::vector<TaskId>> tasks() override {
    sqlite::Query query(
        *connection_,
        "SELECT id FROM tasks WHERE status = 'pending' AND not_before = ? ORDER BY id");
    query.bind(kHeldUntil);
    return read_ids<TaskId>(query);
  }

  base::Result<std::optional<base::Bytes>> sealed_inputs(const TaskId& id) override {
    const std::string task = id.to_string();
    sqlite::Query query(*connection_,
                        "SELECT sealed FROM task_inputs JOIN tasks ON id = task_id "
                        "WHERE id = ? AND not_before = ?");
    ZKP_TRY(const bool found, query.bind(task).bind(kHeldUntil).next());
    return found ? std::optional(query.bytes(0)) : std::nullopt;
  }

  base::Status resume(const TaskId& id, const Inputs& inputs) override {
    const std::string task = id.to_string();
    return connection_->transact([&]() -> base::Status {
      sqlite::Query resume(*connection_,
                           "UPDATE tasks SET not_before = created_at, input_kind = ?, "
                           "input_bytes = ? WHERE id = ? AND not_before = ?");
      resume.bind(name_of(inputs.kind)).bind(inputs.sealed.size()).bind(task).bind(kHeldUntil);
      ZKP_CHECK(resume.run());
      if (!connection_->changed()) return {};
      sqlite::Query replace(
          *connection_,
          "UPDATE task_inputs SET sealed = ?, expected_signals = ? WHERE task_id = ?");
      return replace.bind(inputs.sealed).bind(inputs.expected.json).bind(task).run();
    });
  }

 private:
  std::unique_ptr<sqlite::Connection> connection_;
};

}  // namespace

base::Result<std::unique_ptr<Unconverted>> open_sqlite_unconverted(
    const std::filesystem::path& folder) {
  ZKP_TRY(auto connection,
          sqlite::Connection::open(folder / kSqliteFile, sqlite::Connection::Mode::write));
  return std::unique_ptr<Unconverted>(std::make_unique<SqliteUnconverted>(std::move(connection)));
}

}  // namespace zkp::network::store
