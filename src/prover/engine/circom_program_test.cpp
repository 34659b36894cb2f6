#include "prover/engine/circom_program.h"

#include <future>

#include <gtest/gtest.h>

#include "prover/circom/formats/test_files.h"
#include "prover/circom/witness/inputs/test_module.h"
#include "prover/circom/witness/unrolled/stored_steps.h"
#include "prover/engine/this_curve.h"

namespace zkp::prover::engine {
namespace {

using Trust = circom::witness::Program::Trust;

class EngineProgram : public testing::Test {
 protected:
  // Returns the lines that the program logs, after the background thread has done its work.
  std::vector<std::string> calculate(const CircomProgram& program, std::string_view inputs) {
    std::vector<std::string> lines;
    const auto log = [&](std::string_view line) { lines.emplace_back(line); };
    EXPECT_TRUE(
        program.calculate(circom::witness::read_inputs_json(inputs).value(), {.log = log}).ok());
    const auto idle = std::make_shared<std::promise<void>>();
    background_.add([idle](const std::stop_token&) { idle->set_value(); });
    idle->get_future().wait();
    return lines;
  }

  base::BackgroundThread background_;
};

TEST_F(EngineProgram, IsUnrolledAfterSoManyWitnessesAlsoIfSomebodyListensToItsLog) {
  const CircomProgram program = CircomProgram::read(this_curve(), circom::test_file("product.wasm"),
                                                    {.background = &background_, .unroll_after = 2})
                                    .value();
  calculate(program, R"({"x": 2, "y": 3})");
  EXPECT_EQ(program.code().unrolled().steps, nullptr);
  calculate(program, R"({"x": 2, "y": 4})");
  EXPECT_NE(program.code().unrolled().steps, nullptr);
  calculate(program, R"({"x": 2, "y": 5})");
  EXPECT_EQ(program.code().unrolled().trust, Trust::confirmed);
}

TEST_F(EngineProgram, StillLogsWhenItIsUnrolled) {
  const CircomProgram program =
      CircomProgram::read(this_curve(), circom::witness::test_file("weigh.wasm"),
                          {.background = &background_})
          .value();
  for (int i = 0; i < 4; ++i) {
    EXPECT_EQ(calculate(program, R"({"a": [1, 2, 3, 4, 5, 6], "b": 7})"),
              std::vector<std::string>{"b is 7"});
  }
  EXPECT_NE(program.code().unrolled().steps, nullptr);
}

TEST_F(EngineProgram, LogsFromItsUniformStepsAndKeepsThemOutOfCaches) {
  const CircomProgram program =
      CircomProgram::read(this_curve(), circom::witness::test_file("weigh.wasm"), {}).value();
  std::vector<std::string> lines;
  const auto inputs = circom::witness::read_inputs_json(R"({"a": [1, 2, 3, 4, 5, 6], "b": 9})");
  const auto log = [&](std::string_view line) { lines.emplace_back(line); };
  ASSERT_TRUE(program.calculate(*inputs, {.log = log, .is_uniform = true}).ok());
  EXPECT_EQ(lines, std::vector<std::string>{"b is 9"});
  EXPECT_EQ(program.code().unrolled().trust, Trust::untested) << "the interpreter has run";

  EXPECT_TRUE(program.export_steps(1 << 30, {}).empty());
  base::ArrayWriter arrays;
  circom::witness::write_steps(*program.code().unrolled().steps, arrays);
  EXPECT_FALSE(program.import_steps(std::move(arrays).to_bytes()));
}

TEST_F(EngineProgram, AnEndlessUnrollingEndsWithTheTimeOfTheWitness) {
  using circom::witness::TestModule;
  TestModule module;
  module.function("init").code = {TestModule::kLoop, TestModule::kNoResult, TestModule::kBranch, 0,
                                  TestModule::kEnd};
  const CircomProgram program = CircomProgram::read(this_curve(), module.assemble(), {}).value();
  const auto witness =
      program.calculate({}, {.limits = {.time = std::chrono::milliseconds(1)}, .is_uniform = true});
  EXPECT_EQ(witness.error().message, "the circuit's program was not unrolled within 10 ms");
}

TEST_F(EngineProgram, WarnsOnceAUniformWitnessCouldNotUseTheStepsOfACache) {
  const base::Bytes wasm = circom::test_file("product.wasm");
  const CircomProgram program =
      CircomProgram::read(this_curve(), wasm, {.max_unrolling_bytes = 1}).value();
  ASSERT_TRUE(
      program.import_steps(CircomProgram::read(this_curve(), wasm, {})->export_steps(1 << 30, {})));
  const auto inputs = circom::witness::read_inputs_json(R"({"x": 2, "y": 3})").value();
  EXPECT_TRUE(program.calculate(inputs, {.is_verified = true, .is_uniform = true}).ok());
  EXPECT_TRUE(program.make_uniform({}).ok());
  EXPECT_TRUE(program.calculate(inputs, {.is_uniform = true}).ok());
  EXPECT_FALSE(program.make_uniform({}).ok());
}

}  // namespace
}  // namespace zkp::prover::engine
