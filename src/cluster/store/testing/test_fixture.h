#pragma once

#include <string>

#include <gtest/gtest.h>

#include "base/random.h"
#include "cluster/store/store.h"

namespace zkp::cluster::store {

// The base of the fixtures that test a store's driver.
class DriverTest : public testing::Test {
 protected:
  static constexpr std::size_t kNoLimit = 1'000'000;

  template <class T>
  static T ok(base::Result<T> result) {
    EXPECT_TRUE(result.ok()) << result.error().message;
    return std::move(result).value();
  }
  static void ok(base::Status status) { EXPECT_TRUE(status.ok()) << status.error().message; }
  template <class T>
  static base::ErrorCode code_of(const base::Result<T>& result) {
    EXPECT_FALSE(result.ok());
    return result.ok() ? base::ErrorCode::internal : result.error().code;
  }

  // Returns a new task's request without submitting it, and advances now_ by one millisecond.
  Submission submission(const std::string& circuit = "test/1") {
    now_ += std::chrono::milliseconds(1);
    const TaskId id = TaskId::make(now_, random_);
    return {.id = id,
            .project = statement::kDefaultProject,
            .statement = {CircuitId::parse(circuit).value()},
            .sealed_inputs = base::to_bytes("sealed " + id.to_string()),
            .expected = {"[\"" + id.to_string() + "\"]"},
            .now = now_,
            .submitter = "0123456789abcdef"};
  }

  base::SeededRandom random_{1};
  base::Time now_ = base::from_unix_ms(1'800'000'000'000);
};

}  // namespace zkp::cluster::store
