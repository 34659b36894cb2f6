#include "io/s3/renewed_credentials.h"

#include <deque>
#include <future>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "io/s3/bucket.h"
#include "io/s3/test_server.h"

namespace zkp::io::s3::renewed_credentials_test {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;
using Clock = std::chrono::steady_clock;

// A provider that answers a request only when the test has given it an answer. A session's key id
// is "key" followed by the number of the request.
class RenewalTest : public testing::Test {
 protected:
  static constexpr std::optional<base::Duration> kFailure = std::nullopt;

  void answer(std::optional<base::Duration> lifetime, std::size_t times = 1) {
    const std::lock_guard lock(mutex_);
    answers_.insert(answers_.end(), times, lifetime);
    changed_.notify_all();
  }
  void wait_for_request(int number) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return requests_ >= number; });
  }
  int requests() {
    const std::lock_guard lock(mutex_);
    return requests_;
  }
  base::Result<SharedCredentials> current(std::chrono::milliseconds max_wait = kNoWaitLimit) {
    return source_->current(max_wait, {});
  }
  Bucket open_bucket() {
    return Bucket({.endpoint = *Endpoint::open({*Address::parse(storage_.url() + "/zkp")}),
                   .region = "us-east-1",
                   .credentials = source_,
                   .first_backoff = 0ms});
  }
  void refuse(int status, const std::string& code) {
    storage_.answer(status, code.empty() ? "" : "<Error><Code>" + code + "</Code></Error>");
  }

  base::Result<TemporaryKey> fetch(const std::stop_token& stop) {
    std::unique_lock lock(mutex_);
    ++requests_;
    changed_.notify_all();
    if (!changed_.wait(lock, stop, [&] { return !answers_.empty(); })) return base::Error{};
    const auto lifetime = answers_.front();
    answers_.pop_front();
    if (!lifetime) return storage_error("the provider is down");
    return TemporaryKey{*AccessKey::make(fmt::format("key{}", requests_), "secret", "token"),
                        *lifetime};
  }

  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::deque<std::optional<base::Duration>> answers_;
  int requests_ = 0;
  ScriptedServer storage_;
  const std::shared_ptr<RenewedCredentials> source_ = std::make_shared<RenewedCredentials>(
      [this](const std::stop_token& stop) { return fetch(stop); });
};

TEST_F(RenewalTest, ASessionIsRenewedWithoutACaller) {
  answer(100ms);
  answer(1h);
  ASSERT_TRUE(current().ok());
  wait_for_request(2);
  EXPECT_EQ((*current())->key_id, "key2");
}

TEST_F(RenewalTest, ValidCredentialsServeWhileARenewalHangsOrFails) {
  answer(1h);
  const SharedCredentials first = *current();
  auto replaced = std::async(std::launch::async, [&] { return source_->replace(first, {}); });
  wait_for_request(2);
  EXPECT_EQ(*current(), first);
  answer(kFailure, 3);
  EXPECT_THAT(replaced.get().error().message, HasSubstr("is down"));
  EXPECT_EQ(*current(), first);
}

TEST_F(RenewalTest, CallersOfAFailingProviderCauseNoRequestsAndItIsTriedAgain) {
  answer(kFailure, 3);
  for (int i = 0; i < 1000; ++i) ASSERT_THAT(current().error().message, HasSubstr("is down"));
  wait_for_request(4);
  answer(1h);
  while (!current().ok()) std::this_thread::yield();
  EXPECT_EQ(requests(), 4);
}

TEST_F(RenewalTest, AWaitEndsWithItsLimitOrAStop) {
  EXPECT_THAT(current(1ms).error().message, HasSubstr("not answered yet"));
  Bucket bucket = open_bucket();
  bucket.stop();
  EXPECT_EQ(bucket.put("a", {}).error().code, base::ErrorCode::cancelled);
}

TEST_F(RenewalTest, SessionsThatSeemExpiredAreUsedAndCauseNoStorm) {
  const auto start = Clock::now();
  answer(0ms, 100);
  while (requests() < 3) ASSERT_TRUE(current().ok());
  EXPECT_GE(Clock::now() - start, 750ms);
}

TEST_F(RenewalTest, RefusalsOfOneSessionCauseOneRenewal) {
  answer(1h, 100);
  const SharedCredentials first = *current();
  std::vector<std::jthread> callers(8);
  for (std::jthread& caller : callers) {
    caller = std::jthread([&] { EXPECT_TRUE(*source_->replace(first, {})); });
  }
  callers.clear();
  EXPECT_TRUE(*source_->replace(first, {}));
  EXPECT_EQ((*current())->key_id, "key2");
  EXPECT_EQ(requests(), 2);
}

TEST_F(RenewalTest, EndlessRefusalsCauseFewRenewals) {
  const auto start = Clock::now();
  answer(1h, 200);
  for (int i = 0; i < 100; ++i) ASSERT_TRUE(source_->replace(*current(), {}).ok());
  EXPECT_GE(requests(), 6);
  EXPECT_LE(requests(), 6 + (Clock::now() - start) / 2s);
}

TEST_F(RenewalTest, TheRefusalOfEachServerCausesOneRenewalAndARepeat) {
  answer(1h, 100);
  Bucket bucket = open_bucket();
  for (const auto& [status, code] : std::vector<std::pair<int, std::string>>{
           {400, "ExpiredToken"}, {400, ""}, {403, "InvalidAccessKeyId"}, {403, "AccessDenied"}}) {
    refuse(status, code);
    storage_.answer(200, "");
    EXPECT_TRUE(bucket.put("a", base::as_bytes("a")).ok()) << code;
    EXPECT_THAT(storage_.requests().back(), HasSubstr(fmt::format("=key{}/", requests())));
  }
  EXPECT_EQ(requests(), 5);
  EXPECT_EQ(bucket.repeated_writes(), 0U);
}

TEST_F(RenewalTest, ASecondRefusalOrAnotherFaultCausesNoRenewal) {
  answer(1h, 100);
  Bucket bucket = open_bucket();
  for (int i = 0; i < 2; ++i) refuse(400, "ExpiredToken");
  EXPECT_THAT(bucket.put("a", {}).error().message, HasSubstr("has expired"));
  refuse(503, "SlowDown");
  refuse(403, "RequestTimeTooSkewed");
  EXPECT_THAT(bucket.put("a", {}).error().message, HasSubstr("clock"));
  EXPECT_EQ(requests(), 2);
}

TEST_F(RenewalTest, AFailingProviderDoesNotHideTheRefusal) {
  answer(1h);
  answer(kFailure, 3);
  refuse(403, "AccessDenied");
  EXPECT_THAT(open_bucket().put("a", {}).error().message,
              testing::AllOf(HasSubstr("access is denied"), HasSubstr("the provider is down")));
}

TEST_F(RenewalTest, AStopEndsTheWaitAfterARefusal) {
  answer(1h);
  refuse(403, "AccessDenied");
  Bucket bucket = open_bucket();
  auto put = std::async(std::launch::async, [&] { return bucket.put("a", {}); });
  wait_for_request(2);
  bucket.stop();
  EXPECT_EQ(put.get().error().code, base::ErrorCode::cancelled);
}

TEST_F(RenewalTest, AReaderSignsANewLink) {
  answer(1h, 100);
  refuse(400, "ExpiredToken");
  storage_.answer(206, "a");
  const base::Sha256Digest digest = base::sha256(base::as_bytes("a"));
  EXPECT_TRUE(open_bucket()
                  .read({"a", "", 0, 1, digest}, [](base::ByteView) { return base::Status(); })
                  .ok());
  EXPECT_THAT(storage_.requests().back(), HasSubstr("=key2%2F"));
}

}  // namespace
}  // namespace zkp::io::s3::renewed_credentials_test
