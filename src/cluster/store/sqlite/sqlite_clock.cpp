#include "cluster/store/sqlite/parts.h"

namespace zkp::cluster::store::sqlite {
namespace {

base::Result<std::optional<ClockMark>> find_mark(DbConnection& connection) {
  return connection.first<ClockMark>(
      read_clock_mark, "SELECT marked_at, database_time, steady_since FROM clock_mark");
}

base::Result<bool> depends_on_time(DbConnection& connection, base::Time time) {
  constexpr const char* kSql =
      "SELECT EXISTS (SELECT 1 FROM tasks WHERE status IN ('assigned', 'running')) "
      "OR EXISTS (SELECT 1 FROM tasks WHERE finished_at IS NULL AND deadline_at IS NOT NULL) "
      "OR EXISTS (SELECT 1 FROM tasks WHERE status = 'pending' AND not_before > ? "
      "AND not_before <> created_at)";
  ZKP_TRY(const std::uint64_t found, connection.number(kSql, time));
  return found != 0;
}

// Returns the last time up to `time` at which the network is known to have run, or else `time`.
base::Result<base::Time> last_known_time(DbConnection& connection, base::Time time) {
  ZKP_TRY(const auto mark, find_mark(connection));
  if (mark) return mark->time;
  ZKP_TRY(
      const auto last_end,
      connection.first<base::Time>(
          [](const Row& row) { return row.time(0); },
          "SELECT finished_at FROM tasks WHERE finished_at <= ? ORDER BY 1 DESC LIMIT 1", time));
  return last_end.value_or(time);
}

base::Status update_gaps(DbConnection& connection, base::Time previous, base::Time time) {
  if (time < previous) {
    ZKP_CHECK(connection.run("DELETE FROM clock_gaps WHERE began >= ?", time));
    return connection.run("UPDATE clock_gaps SET ended = ?1 WHERE ended > ?1", time);
  }
  if (time - previous < kMinClockGap) return {};
  ZKP_CHECK(connection.run("INSERT OR REPLACE INTO clock_gaps VALUES (?, ?)", previous, time));
  // Nobody pays for a gap.
  ZKP_CHECK(connection.run(
      "UPDATE attempts SET assigned_at = min(assigned_at, ?1) + ?2 - ?1, "
      "started_at = min(started_at, ?1) + ?2 - ?1 WHERE ended_at IS NULL AND task_id IN "
      "(SELECT id FROM tasks WHERE status IN ('assigned', 'running'))",
      previous, time));
  return connection.run(
      "UPDATE uploads SET expires_at = expires_at + ?2 - ?1 WHERE expires_at BETWEEN ?1 AND ?2",
      previous, time);
}

class SqliteClock final : public ClockStore {
 public:
  explicit SqliteClock(Database& database) : database_(database) {}

  base::Result<ClockReading> read() override {
    ZKP_TRY(const auto mark, database_.read(find_mark));
    ClockReading reading{.database_time = database_.now(), .mark = mark};
    ZKP_TRY(const auto retention_ms, database_.read([](DbConnection& c) {
      return c.number("SELECT retention_ms FROM retention");
    }));
    if (retention_ms > 0) reading.retention = base::Duration(retention_ms);
    return reading;
  }
  base::Status set_retention(Term term, base::Duration retention) override {
    return database_.write_as_leader(term, [&](DbConnection& c, Notifications&) {
      return c.run("REPLACE INTO retention VALUES (1, ?)",
                   static_cast<std::uint64_t>(retention.count()));
    });
  }
  base::Result<std::vector<ClockGap>> gaps() override {
    return database_.all<ClockGap>(read_clock_gap,
                                   "SELECT began, ended FROM clock_gaps ORDER BY began");
  }
  base::Result<bool> write(Term term, const ClockMark& mark, Condition condition) override {
    const auto replace = [&](DbConnection& c, Notifications&) -> base::Result<bool> {
      if (condition != Condition::always) {
        ZKP_TRY(const bool is_needed, depends_on_time(c, mark.time));
        if (is_needed) return false;
      }
      ZKP_TRY(const base::Time previous, last_known_time(c, mark.time));
      ZKP_CHECK(update_gaps(c, previous, mark.time));
      ZKP_CHECK(c.run("INSERT OR REPLACE INTO clock_mark VALUES (1, ?, ?, ?)", mark.time,
                      mark.database_time, mark.steady_since));
      return true;
    };
    return database_.write_as_leader(term, replace);
  }

 private:
  Database& database_;
};

}  // namespace

std::unique_ptr<ClockStore> make_clock(Database& database) {
  return std::make_unique<SqliteClock>(database);
}

}  // namespace zkp::cluster::store::sqlite
