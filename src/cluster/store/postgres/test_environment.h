#pragma once

#include <memory>

#include <gtest/gtest.h>

#include "cluster/store/postgres/test_server.h"

// Starts one PostgreSQL server for all tests of a program. Skips the tests if PostgreSQL is not
// installed. It is enough to include this header.
namespace zkp::cluster::store::postgres {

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

}  // namespace zkp::cluster::store::postgres
