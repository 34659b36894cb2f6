#include "cluster/store/postgres/connection.h"

#include "cluster/store/postgres/test_fixture.h"

namespace zkp::cluster::store::postgres {
namespace {

class SessionTest : public PostgresTest {
 protected:
  // Returns the value of a setting in a session whose connection string sets it to `asked`.
  std::string setting(const std::string& setting, const std::string& asked) const {
    PostgresOptions options = options_;
    options.connection += fmt::format(" options='-c {}={}'", setting, asked);
    const auto connection = ok(PgConnection::open(options));
    return query(*connection, "SHOW " + setting).text(0, 0);
  }
};

TEST_F(SessionTest, CommitsAreAlwaysSynchronous) {
  for (const char* weaker : {"off", "local", "remote_write"}) {
    EXPECT_EQ(setting("synchronous_commit", weaker), "on") << weaker;
  }
  EXPECT_EQ(setting("synchronous_commit", "on"), "on");
  EXPECT_EQ(setting("synchronous_commit", "remote_apply"), "remote_apply");
}

TEST_F(SessionTest, JitIsOff) { EXPECT_EQ(setting("jit", "on"), "off"); }

}  // namespace
}  // namespace zkp::cluster::store::postgres
