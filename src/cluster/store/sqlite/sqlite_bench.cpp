#include <filesystem>

#include <benchmark/benchmark.h>

#include "base/os/system_random.h"
#include "base/os/test_files.h"
#include "cluster/store/sqlite/connection.h"
#include "cluster/store/sqlite/sqlite_store.h"
#include "cluster/store/testing/backlog_benchmark.h"

// Measures submissions with durable commits, by one thread and by 16.
namespace zkp::cluster::store {
namespace {

class SubmitBenchmark : public benchmark::Fixture {
 public:
  void SetUp(const benchmark::State& state) override {
    if (state.thread_index() != 0) return;
    folder_ = std::filesystem::temp_directory_path() / "zkp_sqlite_bench";
    std::filesystem::remove_all(folder_);
    store_ = open_sqlite_store(folder_).value();
  }
  void TearDown(const benchmark::State& state) override {
    if (state.thread_index() != 0) return;
    store_.reset();
    std::filesystem::remove_all(folder_);
  }

 protected:
  std::filesystem::path folder_;
  std::unique_ptr<Store> store_;
};

BENCHMARK_DEFINE_F(SubmitBenchmark, Submit)(benchmark::State& state) {
  base::SystemRandom random;
  const base::SystemClock clock;
  Submission submission;
  submission.statement.circuit = "test/1";
  submission.sealed_inputs.resize(200);
  for (auto _ : state) {
    submission.now = clock.now();
    submission.id = TaskId::make(submission.now, random);
    if (!store_->tasks().submit(submission, 10'000'000).ok()) state.SkipWithError("refused");
  }
  state.SetItemsProcessed(state.iterations());
}
BENCHMARK_REGISTER_F(SubmitBenchmark, Submit)->Threads(1)->Threads(16)->UseRealTime();

void backlog(benchmark::State& state) {
  const base::TemporaryFolder folder;
  compare_backlogs(state, [&](int waiting) {
    const auto place = folder.path() / std::to_string(waiting);
    auto store = open_sqlite_store(place).value();
    ZKP_ASSERT(store->circuits().publish_circuit({}, {.id = {"test/1"}}).ok());
    const BacklogSql sql{"printf('%08x-%04x-7000-8000-000000000000', ms >> 16, ms & 65535)", "ms"};
    const std::string script =
        insert_backlog(sql, 11 * waiting, waiting, true) + insert_backlog(sql, waiting, 0, false);
    const auto connection =
        sqlite::DbConnection::open(place / kSqliteFile, sqlite::DbConnection::Mode::write).value();
    ZKP_ASSERT(connection->execute(script.c_str()).ok() && connection->empty_log().ok());
    return store;
  });
}
BENCHMARK(backlog)->Iterations(201);

}  // namespace
}  // namespace zkp::cluster::store

BENCHMARK_MAIN();
