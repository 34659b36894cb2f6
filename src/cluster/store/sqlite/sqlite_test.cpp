#include <csignal>
#include <fstream>
#include <sqlite3.h>

#include <sys/resource.h>
#include <sys/wait.h>

#include "base/os/test_files.h"
#include "cluster/store/sqlite/file_artifacts.h"
#include "cluster/store/sqlite/migrations.h"
#include "cluster/store/sqlite/sqlite_store.h"
#include "cluster/store/testing/conformance.h"
#include "cluster/store/testing/conformance_repeated.h"

namespace zkp::cluster::store {
namespace {

using sqlite::Query;

const Driver kSqlite{"sqlite",
                     [](const auto& folder) { return open_sqlite_store(folder).value(); }};
INSTANTIATE_TEST_SUITE_P(Sqlite, StoreConformance, testing::Values(kSqlite, repeated(kSqlite)));
INSTANTIATE_TEST_SUITE_P(Sqlite, ActivityConformance, testing::Values(kSqlite));
INSTANTIATE_TEST_SUITE_P(Files, ArtifactConformance,
                         testing::Values(ArtifactDriver{
                             "files", [](const auto& folder) {
                               return open_file_artifacts(folder).value();
                             }}));

class SqliteTest : public DriverTest {
 protected:
  [[nodiscard]] std::filesystem::path file() const { return folder_ / "zkp.db"; }
  [[nodiscard]] std::unique_ptr<Store> open() const { return open_sqlite_store(folder_).value(); }
  // Opens a separate connection to the database file, as SQLite's command-line tool would.
  [[nodiscard]] std::unique_ptr<sqlite::DbConnection> outsider() const {
    return sqlite::DbConnection::open(file(), sqlite::DbConnection::Mode::write).value();
  }

  const base::TemporaryFolder temporary_;
  const std::filesystem::path folder_ = temporary_.path();
};

TEST_F(SqliteTest, ACommandCanAddAnApiKeyBesideARunningNetwork) {
  const auto store = open();
  ApiKey key;
  issue_api_key(key, random_);
  const auto command = open_sqlite_store_without_lock(folder_);
  ASSERT_TRUE(command.ok()) << command.error().message;
  EXPECT_TRUE((*command)->accounts().add_api_key(key, {"operator ann"}).ok());
  EXPECT_THAT(store->accounts().api_keys(std::nullopt).value(), testing::ElementsAre(key));
  EXPECT_TRUE(store->tasks().submit(submission(), 1).ok());
}

TEST_F(SqliteTest, AReopenedStoreHasTheSameContent) {
  const Submission wanted = submission(), waiting = submission();
  {
    const auto store = open();
    ASSERT_TRUE(store->take_leadership({5}).ok());
    ASSERT_TRUE(store->tasks().submit(wanted, 10).ok());
    Circuit circuit;
    circuit.id = wanted.statement.circuit;
    circuit.key_digest = "sha256:a";
    ASSERT_TRUE(store->circuits().publish_circuit({5}, circuit).ok());
    ASSERT_TRUE(claim_one(*store, {5}, wanted.id, {1}, {"w"}, now_)->has_value());
    ASSERT_EQ(*complete_one(*store, {5}, wanted.id, {1}, {"{}", "[]"}, now_), Outcome::applied);
    ASSERT_TRUE(store->tasks().submit(waiting, 10).ok());
  }
  const auto store = open();
  EXPECT_EQ(store->last_term()->value, 5U);
  EXPECT_EQ(store->tasks().find(wanted.id)->status, task::Status::completed);
  EXPECT_EQ(store->tasks().find(wanted.id)->proof->proof_json, "{}");
  EXPECT_EQ(store->tasks().attempts_of(wanted.id)->at(0).outcome, "completed");
  EXPECT_EQ(store->circuits().find_circuit_by_key(statement::kDefaultProject, "sha256:a")->id,
            CircuitId("test/1"));
  EXPECT_EQ(store->tasks().queue_heads(1, now_)->at(0).task.id, waiting.id);
  EXPECT_EQ(store->tasks().counts()->completed, 1U);
}

TEST_F(SqliteTest, AcknowledgedWritesSurviveTheProcess) {
  std::array<int, 2> pipe{};
  ASSERT_EQ(::pipe(pipe.data()), 0);
  const pid_t child = ::fork();
  if (child == 0) {
    const auto store = open();
    for (int i = 0; i < 20; ++i) {
      const Submission next = submission();
      const std::string id = next.id.to_string();
      if (!store->tasks().submit(next, 100).ok()) ::_exit(1);
      if (::write(pipe[1], id.data(), id.size()) != 36) ::_exit(1);
    }
    ::_exit(0);  // No destructor runs.
  }
  int state = 0;
  ASSERT_EQ(::waitpid(child, &state, 0), child);
  ASSERT_EQ(state, 0);
  const auto store = open();
  std::string id(36, ' ');
  for (int i = 0; i < 20; ++i) {
    ASSERT_EQ(::read(pipe[0], id.data(), id.size()), 36);
    EXPECT_TRUE(store->tasks().find(TaskId::parse(id).value()).ok());
  }
  EXPECT_EQ(store->tasks().counts()->pending, 20U);
  ::close(pipe[0]);
  ::close(pipe[1]);
}

TEST_F(SqliteTest, OnlyOneProcessCanUseAFolder) {
  auto store = open();
  const auto second = open_sqlite_store(folder_);
  ASSERT_FALSE(second.ok());
  EXPECT_EQ(second.error().code, base::ErrorCode::unavailable);
  EXPECT_NE(second.error().message.find(std::to_string(::getpid())), std::string::npos);
  store.reset();
  EXPECT_TRUE(open_sqlite_store(folder_).ok());
}

TEST_F(SqliteTest, ANewerSchemaIsRejected) {
  (void)open();
  ASSERT_TRUE(outsider()->execute("PRAGMA user_version = 1000").ok());
  const auto store = open_sqlite_store(folder_);
  ASSERT_FALSE(store.ok());
  EXPECT_EQ(store.error().code, base::ErrorCode::failed_precondition);
  EXPECT_NE(store.error().message.find("newer program"), std::string::npos);
}

TEST_F(SqliteTest, ADatabaseWithOtherTablesIsRejected) {
  (void)open();
  ASSERT_TRUE(outsider()->execute("PRAGMA application_id = 0").ok());
  const auto store = open_sqlite_store(folder_);
  ASSERT_FALSE(store.ok());
  EXPECT_EQ(store.error().code, base::ErrorCode::failed_precondition);
  EXPECT_NE(store.error().message.find(", but not from"), std::string::npos);
}

TEST_F(SqliteTest, CheckReportsAnotherSchema) {
  const auto store = open();
  EXPECT_TRUE(store->check().ok());
  ASSERT_TRUE(outsider()->execute("PRAGMA user_version = 1000").ok());
  EXPECT_EQ(store->check().error().code, base::ErrorCode::failed_precondition);
}

TEST_F(SqliteTest, FailedMigrationsAreRolledBack) {
  // This table makes the migration fail.
  ASSERT_TRUE(outsider()->execute("CREATE TABLE attempts (x)").ok());
  EXPECT_FALSE(open_sqlite_store(folder_).ok());
  const auto connection = outsider();
  Query query(*connection, "SELECT count(*) FROM sqlite_schema");
  ASSERT_TRUE(query.next().ok());
  EXPECT_EQ(query.number(0), 1);
}

TEST_F(SqliteTest, DamagedBytesAreDataLoss) {
  std::ofstream(file()) << std::string(8192, 'x');
  EXPECT_EQ(code_of(open_sqlite_store(folder_)), base::ErrorCode::data_loss);
}

TEST_F(SqliteTest, DamagedPagesAreDataLoss) {
  const Submission wanted = submission();
  EXPECT_TRUE(open()->tasks().submit(wanted, 10).ok());
  std::vector<std::int64_t> pages;
  {
    const auto connection = outsider();
    Query query(*connection, "SELECT rootpage FROM sqlite_schema WHERE tbl_name = 'tasks'");
    while (query.next().value()) pages.push_back(query.number(0));
  }
  std::fstream out(file(), std::ios::binary | std::ios::in | std::ios::out);
  for (const std::int64_t page : pages) {
    if (page == 0) continue;  // Triggers have no pages.
    out.seekp((page - 1) * 4096);
    out << std::string(4096, '\xff');
  }
  out.close();
  const auto store = open();
  EXPECT_EQ(store->tasks().find(wanted.id).error().code, base::ErrorCode::data_loss);
  EXPECT_EQ(store->tasks().submit(submission(), 10).error().code, base::ErrorCode::data_loss);
}

TEST_F(SqliteTest, FailsIfItCannotCreateTheFolder) {
  std::ofstream(folder_ / "taken") << "a file";
  EXPECT_FALSE(open_sqlite_store(folder_ / "taken").ok());
  EXPECT_FALSE(open_file_artifacts(folder_ / "taken").ok());
  std::filesystem::create_directory(file());
  EXPECT_EQ(code_of(open_sqlite_store(folder_)), base::ErrorCode::unavailable);
}

TEST_F(SqliteTest, ContinuesAfterAFullDisk) {
  const auto store = open();
  Submission large = submission();
  large.sealed_inputs.resize(1 << 20);
  const auto old_handler = std::signal(SIGXFSZ, SIG_IGN);
  ::rlimit old{};
  ASSERT_EQ(::getrlimit(RLIMIT_FSIZE, &old), 0);
  const ::rlimit little{.rlim_cur = 600'000, .rlim_max = old.rlim_max};
  ASSERT_EQ(::setrlimit(RLIMIT_FSIZE, &little), 0);
  const auto refused = store->tasks().submit(large, 10);
  const auto artifacts = open_file_artifacts(folder_ / "artifacts").value();
  const auto upload = artifacts->begin().value();
  const auto appended = upload->append(large.sealed_inputs);
  ASSERT_EQ(::setrlimit(RLIMIT_FSIZE, &old), 0);
  std::signal(SIGXFSZ, old_handler);

  EXPECT_FALSE(refused.ok());
  EXPECT_FALSE(appended.ok());
  EXPECT_EQ(store->tasks().find(large.id).error().code, base::ErrorCode::not_found);
  EXPECT_TRUE(store->tasks().submit(large, 10).ok());
  EXPECT_EQ(store->tasks().sealed_inputs(large.id)->size(), large.sealed_inputs.size());
}

TEST_F(SqliteTest, DeletedInputsAreNotInTheFiles) {
  const auto store = open();
  // The inputs first fit into one page, and then span several.
  for (const std::size_t repeats : {1U, 5000U}) {
    Submission secret = submission();
    for (std::size_t i = 0; i < repeats; ++i) {
      const auto marker = base::as_bytes("planted-marker");
      secret.sealed_inputs.insert(secret.sealed_inputs.end(), marker.begin(), marker.end());
    }
    ASSERT_TRUE(store->tasks().submit(secret, 10).ok());
    ASSERT_TRUE(outsider()->empty_log().ok());
    EXPECT_NE(base::read_file(file())->find("planted-marker"), std::string::npos);
    ASSERT_TRUE(store->tasks().cancel(secret.id, now_).ok());
    ASSERT_TRUE(outsider()->empty_log().ok());
    for (const auto& entry : std::filesystem::directory_iterator(folder_)) {
      EXPECT_EQ(base::read_file(entry.path())->find("planted-marker"), std::string::npos)
          << entry.path();
    }
  }
}

TEST_F(SqliteTest, TheTasksTableHasThePublicColumns) {
  const Submission wanted = submission();
  const auto store = open();
  ASSERT_TRUE(store->tasks().submit(wanted, 10).ok());
  const auto connection = outsider();
  const std::string id = wanted.id.to_string();
  Query query(*connection, "SELECT id, status, circuit_type, created_at FROM tasks WHERE id = ?",
              id);
  ASSERT_TRUE(query.next().value());
  EXPECT_EQ(query.text(0), id);
  EXPECT_EQ(query.text(1), "pending");
  EXPECT_EQ(query.text(2), "test");
  EXPECT_EQ(query.time(3), wanted.now);
}

TEST_F(SqliteTest, InterruptedUploadsAreRemoved) {
  const auto artifacts = open_file_artifacts(folder_ / "artifacts").value();
  const std::string digest = artifacts->begin().value()->finish().value();
  const auto interrupted = artifacts->begin().value();
  EXPECT_EQ(base::files_in(folder_ / "artifacts").size(), 2U);
  const auto again = open_file_artifacts(folder_ / "artifacts").value();
  EXPECT_EQ(base::files_in(folder_ / "artifacts").size(), 1U);
  EXPECT_TRUE(again->size_bytes(digest).ok());
}

TEST_F(SqliteTest, AFailingDiskLeavesNoPartsOfArtifacts) {
  const auto artifacts = open_file_artifacts(folder_ / "artifacts").value();
  base::expect_harmless_faults(folder_ / "artifacts", [&]() -> base::Status {
    ZKP_TRY(const auto upload, artifacts->begin());
    ZKP_CHECK(upload->append(base::as_bytes("content")));
    ZKP_CHECK(upload->finish());
    return {};
  });
}

}  // namespace
}  // namespace zkp::cluster::store
