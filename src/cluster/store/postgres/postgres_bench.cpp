#include <atomic>

#include <benchmark/benchmark.h>

#include "base/os/system_random.h"
#include "cluster/store/postgres/postgres_store.h"
#include "cluster/store/postgres/test_server.h"
#include "cluster/store/testing/backlog_benchmark.h"

// Measures submissions with durable commits, from 1 to 64 threads and one or four gateways.
namespace zkp::cluster::store {
namespace {

class SubmitBenchmark : public benchmark::Fixture {
 public:
  void SetUp(const benchmark::State& state) override {
    if (state.thread_index() != 0) return;
    server_ = postgres::TestServer::start({.fsync = true}).value();
    const PostgresOptions options = server_->options(server_->make_database());
    submitted_ = 0;
    for (int i = 0; i < state.range(0); ++i)
      stores_.push_back(open_postgres_store(options).value());
    ZKP_ASSERT(stores_.front()->circuits().publish_circuit({}, {.id = {"test/1"}}).ok());
  }
  void TearDown(const benchmark::State& state) override {
    if (state.thread_index() != 0) return;
    stores_.clear();
    server_.reset();
  }

 protected:
  std::unique_ptr<postgres::TestServer> server_;
  std::vector<std::unique_ptr<Store>> stores_;
  std::atomic<std::size_t> submitted_ = 0;
};

BENCHMARK_DEFINE_F(SubmitBenchmark, Submit)(benchmark::State& state) {
  base::SystemRandom random;
  const base::SystemClock clock;
  const std::size_t distance = state.range(1) != 0 ? 2'000 : 10'000'000;
  Submission submission;
  submission.statement.circuit = "test/1";
  submission.sealed_inputs.resize(200);
  for (auto _ : state) {
    Store& store = *stores_[static_cast<std::size_t>(state.thread_index()) % stores_.size()];
    submission.now = clock.now();
    submission.id = TaskId::make(submission.now, random);
    if (!store.tasks().submit(submission, ++submitted_ + distance).ok())
      state.SkipWithError("refused");
  }
  state.SetItemsProcessed(state.iterations());
}
// With `near`, the queue is close to its limit, where gateways submit one after the other (see
// enter_queue in api/sql/postgres).
BENCHMARK_REGISTER_F(SubmitBenchmark, Submit)
    ->ArgNames({"gateways", "near"})
    ->Args({1, 0})
    ->Threads(1)
    ->Threads(16)
    ->UseRealTime();
BENCHMARK_REGISTER_F(SubmitBenchmark, Submit)
    ->ArgNames({"gateways", "near"})
    ->Args({4, 0})
    ->Args({4, 1})
    ->Threads(16)
    ->Threads(64)
    ->UseRealTime();

void backlog(benchmark::State& state) {
  const auto server = postgres::TestServer::start({.fsync = true}).value();
  compare_backlogs(state, [&](int waiting) {
    PostgresOptions options = server->options(server->make_database());
    auto store = open_postgres_store(options).value();
    ZKP_ASSERT(store->circuits().publish_circuit({}, {.id = {"test/1"}}).ok());
    const BacklogSql sql{"(lpad(to_hex(ms), 12, '0') || '70008000000000000000')::uuid",
                         "to_timestamp(ms / 1e3)"};
    options.call_timeout = std::chrono::hours(1);
    const auto connection = postgres::PgConnection::open(options).value();
    for (const std::string& script :
         {insert_backlog(sql, 11 * waiting, waiting, true), insert_backlog(sql, waiting, 0, false),
          std::string("VACUUM ANALYZE"), std::string("CHECKPOINT")}) {
      ZKP_ASSERT(connection->script(script.c_str(), options.call_timeout).ok());
    }
    return store;
  });
}
BENCHMARK(backlog)->Iterations(201);

}  // namespace
}  // namespace zkp::cluster::store

BENCHMARK_MAIN();
