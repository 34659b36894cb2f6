#include "cluster/settings/database/database.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace zkp::cluster::settings {
namespace {

std::string problem_of(const std::string& connection, bool insecure = false) {
  const base::Status status = check_database(connection, insecure);
  return status.ok() ? "" : status.error().message;
}

TEST(CheckDatabase, ConnectionsToOtherMachinesMustVerifyTheServer) {
  for (const char* connection :
       {"postgresql://zkp_user:secret@10.0.0.10/zkp_network", "host=db.example sslmode=require",
        "host=db.example sslmode=verify-ca", "host=localhost,db.example",
        "host=localhost,db.example hostaddr=127.0.0.1,10.0.0.10", "host=127.0.0.1.example",
        "host=localhost hostaddr=10.0.0.10", "hostaddr=2001:db8::1"}) {
    const std::string problem = problem_of(connection);
    EXPECT_THAT(problem, testing::HasSubstr("is another machine. Want sslmode=verify-full"))
        << connection;
    EXPECT_THAT(problem, testing::Not(testing::HasSubstr("secret")));
    EXPECT_EQ(problem_of(connection, true), "");
  }
  EXPECT_THAT(problem_of("host=db.example sslmode=require"),
              testing::HasSubstr("db.example is another machine"));
  EXPECT_THAT(problem_of("host=db.example sslmode=require"),
              testing::HasSubstr("got sslmode=require"));
}

TEST(DatabaseSetting, AnEditorsMarksAroundTheConnectionAreRemoved) {
  const std::string url = "postgresql://zkp_user@db/zkp_network";
  for (const std::string& given : {url, url + "\n", "\xef\xbb\xbf" + url + "\r\n"}) {
    CLI::App app;
    std::string connection;
    add_database_setting(app, connection);
    app.parse(std::vector<std::string>{given, "--database"});
    EXPECT_EQ(connection, url);
  }
}

TEST(CheckDatabase, OtherConnectionsAreAccepted) {
  for (const char* connection :
       {"postgresql://zkp_user@10.0.0.10/zkp_network?sslmode=verify-full", "dbname=zkp_network",
        "host=/run/postgresql", "host=localhost", "host=/tmp,127.0.0.1,::1",
        "postgresql://[::1]/zkp_network", "host=db.example hostaddr=127.0.0.1"}) {
    EXPECT_EQ(problem_of(connection), "") << connection;
  }
}

TEST(CheckDatabase, VariablesOfLibpqCount) {
  ::setenv("PGHOST", "db.example", 1);
  EXPECT_THAT(problem_of("dbname=zkp_network"), testing::HasSubstr("db.example"));
  ::setenv("PGSSLMODE", "verify-full", 1);
  EXPECT_EQ(problem_of("dbname=zkp_network"), "");
  ::unsetenv("PGHOST");
  ::unsetenv("PGSSLMODE");
}

TEST(CheckDatabase, AMalformedConnectionIsRefusedWithoutItsPassword) {
  for (const char* connection :
       {"postgresql://ann:hunter%zz@db/zkp", "postgresql://ann:x@hunter@db/zkp",
        "postgresql://ann:hunter/x@db/zkp", "postgresql://ann:12/hunter@db/zkp",
        "postgresql://ann:hunter@[::1/zkp", "postgress://ann:hunter@db/zkp",
        "jdbc:postgresql://db/zkp?password=hunter", "postgresql://ann:hunter", "ann:hunter@db/zkp",
        "host=db password=x hunter", "host=db password='hunter", "password=hunter sslmode=ful",
        "host=a,b port=1,2,3 password=hunter"}) {
    const std::string problem = problem_of(connection, true);
    EXPECT_THAT(problem, testing::HasSubstr("Want postgresql://")) << connection;
    EXPECT_THAT(problem, testing::Not(testing::HasSubstr("hunter")));
  }
  EXPECT_EQ(problem_of("postgresql://ann:%25%40%2F?#@localhost/zkp?application_name=a@b"), "");
}

TEST(CheckDatabase, TheCasOfTheSystemImplyVerification) {
  EXPECT_EQ(problem_of("host=db.example sslrootcert=system"), "");
  EXPECT_THAT(problem_of("host=db.example sslrootcert=system sslmode=require", true),
              testing::HasSubstr("sslmode"));
}

}  // namespace
}  // namespace zkp::cluster::settings
