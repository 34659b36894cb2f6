#include "cluster/client/task_request.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/json/json_text.h"
#include "cluster/catalogue/inputs_json.h"

namespace zkp::cluster::client {
namespace {

TEST(TaskRequest, KeepsTheDigitsOfNumbers) {
  const std::vector<std::string> numbers = {
      "0", "18446744073709551615", "18446744073709551616",
      "21888242871839275222246405745257275088548364400416034343698204186575808495616"};
  std::string list;
  for (const std::string& number : numbers) list += (list.empty() ? "" : ", ") + number;

  for (const char* member : {"path", "private_inputs"}) {
    const auto body = write_task_request(
        {.circuit_type = "vote", .inputs_json = fmt::format("{{\"{}\": [{}]}}", member, list)});
    ASSERT_TRUE(body.ok()) << body.error().message;
    const auto inputs = catalogue::read_inputs(base::parse_json(*body).value());
    ASSERT_TRUE(inputs.ok()) << inputs.error().message;
    EXPECT_EQ(inputs->named ? inputs->inputs.at(0).values : inputs->private_inputs, numbers);
  }
}

TEST(TaskRequest, LeavesTheCheckForFractionsToTheServer) {
  for (const char* number : {"1.5", "1.0", "1e3", "1E+2", "18446744073709551616.0", "1e30"}) {
    const auto body = write_task_request(
        {.circuit_type = "vote", .inputs_json = std::string("{\"a\": [7, ") + number + "]}"});
    ASSERT_TRUE(body.ok()) << number;
    const auto inputs = catalogue::read_inputs(base::parse_json(*body).value());
    ASSERT_FALSE(inputs.ok()) << number;
    EXPECT_EQ(inputs.error().details.at(0).pointer, "/inputs/a/1") << number;
  }
}

TEST(TaskRequest, ContainsOnlyGivenOptions) {
  EXPECT_EQ(nlohmann::json::parse(write_task_request({.circuit_type = "test"}).value()),
            nlohmann::json({{"circuit_type", "test"}}));
  EXPECT_EQ(nlohmann::json::parse(write_task_request({.circuit_type = "test",
                                                      .public_inputs = {"1", "2"},
                                                      .priority = 0,
                                                      .max_attempts = 3})
                                      .value()),
            nlohmann::json({{"circuit_type", "test"},
                            {"public_inputs", {"1", "2"}},
                            {"options", {{"priority", 0}, {"max_attempts", 3}}}}));
}

TEST(TaskRequest, SignalsOfARegisteredCircuitCanHaveAnyName) {
  const auto body = write_task_request({.circuit_type = "vote",
                                        .inputs_json = R"({"public_inputs": [1]})",
                                        .is_registered = [] { return true; }});
  EXPECT_EQ(body.value(), R"({"circuit_type":"vote","inputs":{"public_inputs":[1]}})");
}

TEST(TaskRequest, LabelsOfABatchKeepItsNumbersAndItsOwnLabels) {
  const char* const batch =
      R"({"tasks": [{"inputs": 18446744073709551617}, {"labels": {"a": "own"}}, {"labels": 1}, 2]})";
  EXPECT_EQ(write_batch_request(batch, {.labels = {{"a", "1"}, {"b", "2"}}}).value(),
            R"({"tasks":[{"inputs":18446744073709551617,"labels":{"a":"1","b":"2"}},)"
            R"({"labels":{"a":"own","b":"2"}},{"labels":1},2]})");
  EXPECT_EQ(write_batch_request(batch, {}).value(), batch);
  EXPECT_EQ(write_batch_request("[]", {.labels = {{"a", "1"}}}).value(), "[]");
}

TEST(TaskRequest, AsksForUniformTimingInEachTask) {
  EXPECT_EQ(write_task_request({.circuit_type = "vote", .needs_uniform_timing = true}).value(),
            R"({"circuit_type":"vote","timing":"uniform"})");
  EXPECT_EQ(write_batch_request(R"({"tasks": [{}, 2]})", {.needs_uniform_timing = true}).value(),
            R"({"tasks":[{"timing":"uniform"},2]})");
}

TEST(TaskRequest, ReportsErrorsInTheInputs) {
  const auto broken = write_task_request({.circuit_type = "vote", .inputs_json = "{\n\"a\" 1}"});
  ASSERT_FALSE(broken.ok());
  EXPECT_THAT(broken.error().message, testing::HasSubstr("line 2, column 5"));
  const auto list = write_task_request({.circuit_type = "vote", .inputs_json = "[1]"});
  ASSERT_FALSE(list.ok());
  EXPECT_THAT(list.error().message, testing::HasSubstr("got array"));
  EXPECT_TRUE(write_task_request({.circuit_type = "\xff"}).ok()) << "invalid UTF-8";
}

}  // namespace
}  // namespace zkp::cluster::client
