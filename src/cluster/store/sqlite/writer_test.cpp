#include "cluster/store/sqlite/writer.h"

#include <filesystem>
#include <latch>
#include <semaphore>

#include <gtest/gtest.h>

#include "base/os/test_files.h"

namespace zkp::cluster::store::sqlite {
namespace {

using base::ErrorCode;
using base::Status;

class WriterTest : public testing::Test {
 protected:
  WriterTest() {
    auto connection = DbConnection::open(file(), DbConnection::Mode::write).value();
    EXPECT_TRUE(connection->execute("CREATE TABLE numbers (number INTEGER UNIQUE)").ok());
    writer_ = std::make_unique<Writer>(
        std::move(connection),
        [this](const Notifications& notifications) { notifications_ += notifications.size(); },
        std::chrono::milliseconds(0));
  }

  [[nodiscard]] std::filesystem::path file() const { return folder_.path() / "numbers.db"; }
  Status insert(int number) {
    return writer_->run([number](DbConnection& connection, Notifications& notifications) {
      notifications.push_back({});
      return connection.run("INSERT INTO numbers VALUES (?)", number);
    });
  }
  std::int64_t count() {
    const auto reader = DbConnection::open(file(), DbConnection::Mode::read).value();
    Query query(*reader, "SELECT count(*) FROM numbers");
    EXPECT_TRUE(query.next().ok());
    return query.number(0);
  }

  const base::TemporaryFolder folder_;
  std::atomic<std::size_t> notifications_ = 0;
  std::unique_ptr<Writer> writer_;
};

TEST_F(WriterTest, CombinesWaitingOperationsIntoOneCommit) {
  constexpr int kCallers = 16;
  std::binary_semaphore entered{0}, leave{0};
  std::jthread first([&] {
    EXPECT_TRUE(writer_
                    ->run([&](DbConnection&, Notifications&) -> Status {
                      entered.release();
                      leave.acquire();
                      return {};
                    })
                    .ok());
  });
  entered.acquire();  // The writer is now busy, so the other operations have to wait.
  {
    std::latch started(kCallers);
    std::vector<std::jthread> callers;
    for (int i = 0; i < kCallers; ++i) {
      callers.emplace_back([&, i] {
        started.count_down();
        EXPECT_TRUE(insert(i).ok());
      });
    }
    started.wait();
    while (writer_->waiting() < kCallers) std::this_thread::yield();
    leave.release();
  }
  EXPECT_EQ(count(), kCallers);
  EXPECT_EQ(notifications_, std::size_t{kCallers});
  EXPECT_EQ(writer_->commits(), 2U);
}

TEST_F(WriterTest, UndoesOnlyTheFailedOperation) {
  EXPECT_TRUE(insert(1).ok());
  const auto failed =
      writer_->run([](DbConnection& connection, Notifications& notifications) -> Status {
        notifications.push_back({});
        EXPECT_TRUE(connection.run("INSERT INTO numbers VALUES (2)").ok());
        return base::Error{ErrorCode::conflict, "no"};
      });
  EXPECT_EQ(failed.error().code, ErrorCode::conflict);
  EXPECT_EQ(failed.error().message, "no");
  EXPECT_FALSE(insert(1).ok()) << "violates a constraint";
  EXPECT_TRUE(insert(3).ok());
  EXPECT_EQ(count(), 2);
  EXPECT_EQ(notifications_, 2U);
}

TEST_F(WriterTest, AFailedTransactionFailsAllOperations) {
  const auto lost =
      writer_->run([](DbConnection& connection, Notifications& notifications) -> Status {
        notifications.push_back({});
        EXPECT_TRUE(connection.run("INSERT INTO numbers VALUES (1)").ok());
        EXPECT_TRUE(connection.execute("ROLLBACK").ok());
        return base::Error{ErrorCode::unavailable, "the disk is full"};
      });
  EXPECT_EQ(lost.error().code, ErrorCode::unavailable);
  EXPECT_EQ(notifications_, 0U);
  EXPECT_TRUE(insert(2).ok());
  EXPECT_EQ(count(), 1);
}

TEST_F(WriterTest, EmptiesTheLogWhenIdle) {
  EXPECT_TRUE(insert(1).ok());
  std::filesystem::path log = file();
  log += "-wal";
  const auto start = std::chrono::steady_clock::now();
  while (std::filesystem::file_size(log) != 0) {
    ASSERT_LT(std::chrono::steady_clock::now() - start, std::chrono::seconds(20));
    std::this_thread::yield();
  }
  EXPECT_EQ(count(), 1);
}

}  // namespace
}  // namespace zkp::cluster::store::sqlite
