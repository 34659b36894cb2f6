#include "cluster/store/postgres/parts.h"

namespace zkp::cluster::store::postgres {
namespace {

constexpr PgQuery kReadClock{"read_clock",
                             "SELECT marked_at, database_time, steady_since, clock_timestamp(), "
                             "(SELECT retention_ms FROM retention) "
                             "FROM (SELECT) one LEFT JOIN clock_mark ON true"};
constexpr PgQuery kClockGaps{"clock_gaps", "SELECT began, ended FROM clock_gaps ORDER BY began"};
constexpr PgQuery kSetRetention{"set_retention", "SELECT set_retention($1, $2)"};
constexpr PgQuery kMarkClock{"mark_clock", "SELECT mark_clock($1, $2, $3, $4, $5, $6)"};

class PostgresClock final : public ClockStore {
 public:
  explicit PostgresClock(PgDatabase& database) : database_(database) {}

  base::Result<ClockReading> read() override {
    ZKP_TRY(const Rows rows, database_.pool.read(kReadClock));
    ClockReading reading{.database_time = rows.time(0, 3), .mark = {}};
    if (!rows.is_null(0, 0)) reading.mark = read_clock_mark(rows[0]);
    if (!rows.is_null(0, 4)) reading.retention = base::Duration(rows.number(0, 4));
    return reading;
  }
  base::Status set_retention(Term term, base::Duration retention) override {
    ZKP_CHECK(
        database_.pool.write(kSetRetention, Params().count(term.value).number(retention.count())));
    return {};
  }
  base::Result<std::vector<ClockGap>> gaps() override {
    return database_.all<ClockGap>(read_clock_gap, kClockGaps);
  }
  base::Result<bool> write(Term term, const ClockMark& mark, Condition condition) override {
    Params params;
    params.count(term.value).time(mark.time).time(mark.database_time).time(mark.steady_since);
    params.number(kMinClockGap.count()).flag(condition == Condition::always);
    ZKP_TRY(const Rows rows, database_.pool.write(kMarkClock, params));
    return rows.flag(0, 0);
  }

 private:
  PgDatabase& database_;
};

}  // namespace

std::unique_ptr<ClockStore> make_clock(PgDatabase& database) {
  return std::make_unique<PostgresClock>(database);
}

}  // namespace zkp::cluster::store::postgres
