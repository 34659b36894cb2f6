
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "prover/circom/formats/wtns.h"
#include "prover/circom/witness/inputs/test_module.h"
#include "prover/circom/witness/program.h"
#include "prover/math/field/integer.h"

namespace zkp::prover::circom::witness {
namespace {

using base::ErrorCode;
using Trust = Program::Trust;

Inputs parsed(std::string_view json) { return read_inputs_json(json).value(); }

const Inputs& weighed() {
  static const Inputs inputs = parsed(R"({"a": [1, 2, 3, 4, 5, 6], "b": 7})");
  return inputs;
}

// Returns the rows of test/data/programs/operators.json. Each has a, b and the outputs of the circuit.
std::vector<std::vector<Uint256>> operator_cases() {
  const base::Bytes file = test_file("operators.json");
  std::vector<std::vector<Uint256>> cases;
  for (const auto& row : nlohmann::json::parse(file)) {
    std::vector<Uint256>& values = cases.emplace_back();
    for (const std::string text : row) values.push_back(math::integer_of_text(text)->residue);
  }
  return cases;
}

Inputs pair_of(const Uint256& a, const Uint256& b) {
  Inputs inputs;
  inputs.push_back({"a", base::SecretVector<Uint256>({a})});
  inputs.push_back({"b", base::SecretVector<Uint256>({b})});
  return inputs;
}

Program unrolled_program(const std::string& file, const Inputs& inputs) {
  Program program = Program::read(test_file(file)).value();
  EXPECT_TRUE(program.unroll(signals_of(inputs)).ok());
  return program;
}

void expect_outputs(const Program& program, const std::vector<Uint256>& row) {
  const auto witness = calculate(program, pair_of(row[0], row[1]));
  ASSERT_TRUE(witness.ok()) << witness.error().message;
  for (std::size_t output = 0; output + 2 < row.size(); ++output) {
    EXPECT_EQ(witness->reveal()[1 + output], row[2 + output])
        << "out[" << output << "] for a = " << math::Fr::from_standard(row[0]).to_decimal()
        << ", b = " << math::Fr::from_standard(row[1]).to_decimal();
  }
}

TEST(Operators, TheInterpreterCalculatesLikeSnarkjs) {
  const Program program = Program::read(test_file("operators.wasm")).value();
  for (const auto& row : operator_cases()) expect_outputs(program, row);
}

TEST(Operators, AnUnrolledProgramCalculatesLikeSnarkjs) {
  const Program program = unrolled_program("operators.wasm", pair_of({}, {}));
  const auto cases = operator_cases();
  for (const auto& row : cases) expect_outputs(program, row);
  const auto [steps, trust] = program.unrolled();
  ASSERT_EQ(trust, Trust::confirmed);
  for (const auto& row : cases) {
    EXPECT_TRUE(run(*steps, std::span(row).first(2)).has_value()) << "it was interpreted";
  }
}

TEST(Unroll, TheFirstWitnessIsComparedWithTheInterpreters) {
  const Program program = unrolled_program("weigh.wasm", weighed());
  EXPECT_EQ(program.unrolled().trust, Trust::untested);
  ASSERT_TRUE(calculate(program, weighed()).ok());
  EXPECT_EQ(program.unrolled().trust, Trust::confirmed);
  EXPECT_THAT(write_wtns(*calculate(program, weighed())).reveal(),
              testing::ElementsAreArray(test_file("weigh.wtns")));
}

// Unrolling assumes that a = 77 is rare.
TEST(Unroll, AnInputForWhichTheStepsAreNotEnoughIsInterpreted) {
  const Program program = unrolled_program("operators.wasm", pair_of({}, {}));
  ASSERT_TRUE(calculate(program, pair_of({1}, {2})).ok());
  const auto witness = calculate(program, pair_of({77}, {2}));
  ASSERT_TRUE(witness.ok());
  EXPECT_EQ(witness->reveal()[1 + 26], Uint256{78});
  EXPECT_EQ(program.unrolled().trust, Trust::confirmed);
}

TEST(Unroll, OnlyAWitnessConfirmsOrRefutesTheSteps) {
  const Program program = unrolled_program("operators.wasm", pair_of({}, {}));
  ASSERT_TRUE(calculate(program, pair_of({77}, {2})).ok());
  EXPECT_EQ(program.unrolled().trust, Trust::untested);
  ASSERT_TRUE(calculate(program, pair_of({1}, {2})).ok());
  EXPECT_EQ(program.unrolled().trust, Trust::confirmed);
  program.refute();
  EXPECT_EQ(program.unrolled().steps, nullptr);
  EXPECT_EQ(calculate(program, pair_of({1}, {2}))->reveal()[1], Uint256{3});
}

// Otherwise, one client could make the circuit slow for all others.
TEST(Unroll, AnEmptyInputWithAnUnknownNameIsIgnored) {
  const Program program = Program::read(test_file("weigh.wasm")).value();
  const Inputs more = parsed(R"({"a": [1, 2, 3, 4, 5, 6], "b": 7, "other": []})");
  ASSERT_TRUE(program.unroll(signals_of(more)).ok());
  ASSERT_TRUE(calculate(program, weighed()).ok());
  EXPECT_EQ(program.unrolled().trust, Trust::confirmed);
}

TEST(Unroll, AFailedAssertionHasTheProgramsMessage) {
  const Program program = unrolled_program("weigh.wasm", weighed());
  ASSERT_TRUE(calculate(program, weighed()).ok());
  const auto witness = calculate(program, parsed(R"({"a": [1, 2, 3, 4, 5, 6], "b": 4711})"));
  ASSERT_FALSE(witness.ok());
  EXPECT_EQ(witness.error().message,
            "Assert Failed. Error in template Range_0 line: 7; Error in template Weigh_1 line: 25");
}

TEST(Unroll, AcceptsInputsInAnyOrderAndReportsMissingOnes) {
  const Program program = unrolled_program("weigh.wasm", weighed());
  ASSERT_TRUE(calculate(program, weighed()).ok());
  const auto swapped = calculate(program, parsed(R"({"b": 7, "a": [1, 2, 3, 4, 5, 6]})"));
  ASSERT_TRUE(swapped.ok());
  EXPECT_THAT(write_wtns(*swapped).reveal(), testing::ElementsAreArray(test_file("weigh.wtns")));
  EXPECT_EQ(
      calculate(program, parsed(R"({"b": 7})")).error().message,
      "inputs are missing: got 1 value, want 7 (Not all inputs have been set. Only 1 out of 7)");
}

TEST(Unroll, CanBeCancelledAndLimited) {
  std::stop_source stop;
  stop.request_stop();
  TestModule module;
  module.function("init").code = {TestModule::kLoop, TestModule::kNoResult, TestModule::kBranch, 0,
                                  TestModule::kEnd};
  const Program program = Program::read(module.assemble()).value();
  EXPECT_EQ(program.unroll({}, {.stop = stop.get_token()}).error().code, ErrorCode::cancelled);
  EXPECT_EQ(program.unroll({}, {.instructions = 1000}).error().code, ErrorCode::too_large);
}

// A verdict is kept for all callers, so one who cancels would take their uniform time away.
TEST(Unroll, ACancellationIsNoVerdictOnTheProgram) {
  std::stop_source stop;
  stop.request_stop();
  const std::pair<const char*, std::vector<Signal>> cases[] = {
      {"operators.wasm", signals_of(pair_of({}, {}))},
      {"weigh.wasm", signals_of(weighed())},
      {"choose-0.5.46.wasm", signals_of(weighed())}};
  for (const auto& [file, inputs] : cases) {
    const Program program = Program::read(test_file(file)).value();
    const base::Status unrolled = program.unroll(inputs, {.stop = stop.get_token()});
    ASSERT_FALSE(unrolled.ok()) << file;
    EXPECT_EQ(unrolled.error().code, ErrorCode::cancelled) << file << unrolled.error().message;
  }
}

TEST(Steps, SizesOfInputsCannotOverflow) {
  Steps steps{.inputs = {{.name_hash = 1, .size = 5}}, .wide_places = 5};
  EXPECT_TRUE(steps.is_valid());
  steps.inputs.push_back({.name_hash = 2, .size = std::uint64_t{0} - 5});
  EXPECT_FALSE(steps.is_valid());
}

TEST(Steps, EveryPlaceOfAStepMustExist) {
  const auto is_valid = [](StepKind kind, Step step) {
    step.kind = static_cast<std::uint8_t>(kind);
    return Steps{.witness_size = 9, .small_places = 3, .wide_places = 5, .steps = {step}}
        .is_valid();
  };
  EXPECT_TRUE(is_valid(StepKind::wide_select, {.c = 2, .to = 4, .a = 4, .b = 4}));
  for (const Step step : {Step{.c = 3}, Step{.to = 5}, Step{.a = 5}, Step{.b = 5}}) {
    EXPECT_FALSE(is_valid(StepKind::wide_select, step));
  }
  EXPECT_TRUE(is_valid(StepKind::write_small, {.to = 8, .b = UINT32_MAX}));
  EXPECT_FALSE(is_valid(StepKind::write_small, {.to = 9}));
  EXPECT_FALSE(is_valid(static_cast<StepKind>(255), {}));
}

}  // namespace
}  // namespace zkp::prover::circom::witness
