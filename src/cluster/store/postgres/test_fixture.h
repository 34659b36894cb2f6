#pragma once

#include <deque>
#include <memory>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/test_timeout.h"
#include "cluster/store/postgres/postgres_store.h"
#include "cluster/store/postgres/test_server.h"
#include "cluster/store/testing/test_claims.h"
#include "cluster/store/testing/test_fixture.h"

namespace zkp::cluster::store::postgres {

// Starts one PostgreSQL server for all tests of a program. Skips the tests if PostgreSQL is not
// installed. It is enough to include this header.
class ServerEnvironment final : public testing::Environment {
 public:
  void SetUp() override {
    auto started = TestServer::start({});
    if (started) {
      server_ = *std::move(started);
    } else if (started.error().code == base::ErrorCode::unavailable) {
      GTEST_SKIP() << started.error().message;
    } else {
      FAIL() << started.error().message;
    }
  }
  void TearDown() override { server_.reset(); }

  [[nodiscard]] TestServer& server() const {
    ZKP_ASSERT(server_ != nullptr);
    return *server_;
  }

 private:
  std::unique_ptr<TestServer> server_;
};

// GoogleTest owns the environment.
inline const auto* const kEnvironment =
    static_cast<const ServerEnvironment*>(testing::AddGlobalTestEnvironment(new ServerEnvironment));

inline TestServer& server() { return kEnvironment->server(); }
// Creates a database with the current schema, for one test.
inline PostgresOptions new_database() { return server().options(server().make_database()); }

// Creates a database for each test, opens stores that share it, and runs SQL on it.
class PostgresTest : public DriverTest {
 protected:
  [[nodiscard]] std::unique_ptr<Store> open() const { return ok(open_postgres_store(options_)); }
  // Opens a connection with a longer timeout than a store's.
  [[nodiscard]] std::unique_ptr<PgConnection> connect() const {
    PostgresOptions patient = options_;
    patient.call_timeout = base::kTestTimeout;
    patient.connection += " application_name=test";
    return ok(PgConnection::open(patient));
  }
  static void run(PgConnection& connection, const std::string& sql) {
    ok(connection.script(sql.c_str(), base::kTestTimeout));
  }
  static Rows query(PgConnection& connection, const std::string& sql) {
    static std::deque<std::string> kept;  // The texts of a query must outlive its connection.
    const std::string& name = kept.emplace_back(fmt::format("query_{}", kept.size()));
    return ok(connection.query({name.c_str(), kept.emplace_back(sql).c_str()}));
  }
  // Runs a query, and returns the bigint in the first column of its first row.
  static std::int64_t number(PgConnection& connection, const std::string& sql) {
    return query(connection, sql).number(0, 0);
  }
  std::int64_t number(const std::string& sql) const { return number(*watcher_, sql); }
  // Terminates the stores' connections that meet an SQL condition. Returns their number.
  std::int64_t cut(const std::string& condition = "true") const {
    return number(
        "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE datname = "
        "current_database() AND application_name <> 'test' AND " +
        condition);
  }
  // Returns whether a connection to this database is waiting for a lock.
  [[nodiscard]] bool somebody_waits() const {
    return number(
               "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND "
               "wait_event_type = 'Lock'") > 0;
  }

  static Circuit circuit(const std::string& id = "test/1") {
    Circuit circuit;
    circuit.id = CircuitId::parse(id).value();
    circuit.key_digest = "sha256:key";
    return circuit;
  }
  // Submits a task, claims it and assigns it to a worker.
  TaskId assigned_task(Store& store, Term term) {
    const Submission wanted = submission();
    ok(store.tasks().submit(wanted, kNoLimit));
    ok(store.circuits().publish_circuit(term, circuit()));
    EXPECT_TRUE(ok(claim_one(store, term, wanted.id, {1}, {"worker-1"}, now_)).has_value());
    return wanted.id;
  }

  PostgresOptions options_ = new_database();
  // `outsider_` changes rows and takes locks, `watcher_` reads.
  std::unique_ptr<PgConnection> outsider_ = connect(), watcher_ = connect();
};

}  // namespace zkp::cluster::store::postgres
