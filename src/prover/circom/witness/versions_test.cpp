#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "prover/circom/witness/inputs/input_names.h"
#include "prover/circom/witness/inputs/test_module.h"
#include "prover/circom/witness/program.h"

// Tests the differences between the versions of circom. test/interop/versions.mjs compares the same
// programs with snarkjs.
namespace zkp::prover::circom::witness::versions_test {
namespace {

using testing::ElementsAre;

Program program_of(const std::string& name) { return Program::read(test_file(name)).value(); }
Inputs parse(std::string_view json) { return read_inputs_json(json).value(); }

// Returns the program with an export or a section hidden by changing its name.
Program program_without(std::string_view name, const std::string& file) {
  base::Bytes wasm = test_file(file);
  wasm.at(base::as_text(wasm).find(name) + name.size() - 1) = '_';
  return Program::read(wasm).value();
}

// Returns the value of a wire, or the error message.
std::string wire(const Program& program, std::size_t index, std::string_view json) {
  const auto witness = calculate(program, parse(json));
  if (!witness.ok()) return witness.error().message;
  return math::Fr::from_standard(witness->reveal()[index]).to_decimal();
}

// Runs the checks on the interpreted program, and again after it was unrolled with these inputs.
void check_interpreted_and_unrolled(const Program& program, std::string_view json,
                                    const std::function<void()>& checks) {
  checks();
  const base::Status unrolled = program.unroll(signals_of(parse(json)));
  ASSERT_TRUE(unrolled.ok()) << unrolled.error().message;
  checks();
  EXPECT_EQ(program.unrolled().trust, Program::Trust::confirmed);
}

constexpr std::string_view kGood = R"({"a": [2, 60, 9, 4, 5, 6], "b": 7})";

// These circuits have two outputs, a public input b of 8 bits, and a private input a[3][2].
class OldVersion : public testing::TestWithParam<const char*> {
 protected:
  const Program program_ = program_of(GetParam());
};
INSTANTIATE_TEST_SUITE_P(Circom, OldVersion,
                         testing::Values("choose-0.5.9.wasm", "choose-0.5.46.wasm",
                                         "weigh-2.0.3.wasm"));

TEST_P(OldVersion, ForeignStepsPassTheCheckOfInputWires) {
  ASSERT_TRUE(program_.image().inputs_are_wires);
  const Inputs inputs = parse(kGood);
  ASSERT_TRUE(program_.unroll(signals_of(inputs)).ok());
  program_.use(program_.unrolled().steps, Program::Trust::foreign);
  ASSERT_TRUE(calculate(program_, inputs, {.is_verified = true}).ok());
  EXPECT_EQ(program_.unrolled().trust, Program::Trust::foreign);
}

TEST_P(OldVersion, WrongInputsAreNamed) {
  EXPECT_EQ(wire(program_, 1, R"({"a": [1, 2, 3, 4, 5], "b": [6, 7]})"),
            "input a has 5 values, want 6 (Not enough values for input signal a)");
  EXPECT_EQ(
      wire(program_, 1, R"({"b": 7})"),
      "inputs are missing: got 1 value, want 7 (Not all inputs have been set. Only 1 out of 7)");
  for (const std::string name : {"other", "product", "range"}) {
    EXPECT_EQ(
        wire(program_, 1, "{\"" + name + "\": 7}"),
        "the circuit has no input " + name + " (Too many values for input signal " + name + ")");
  }
}

TEST_P(OldVersion, PublicInputsAreKnown) {
  const auto signals = match_inputs(parse(kGood), program_.image().inputs.signals()).value();
  ASSERT_EQ(signals.size(), 2U);
  EXPECT_EQ(signals[0].name, "b");
  EXPECT_THAT(known_public_signals(parse(kGood), signals, 3),
              ElementsAre(std::nullopt, std::nullopt, math::Uint256{7}));
  EXPECT_EQ(wire(program_, 3, kGood), "7");
}

TEST_P(OldVersion, EachLoggedNumberIsALine) {
  check_interpreted_and_unrolled(program_, kGood, [&] {
    std::vector<std::string> lines;
    const auto log = [&](std::string_view line) { lines.emplace_back(line); };
    ASSERT_TRUE(calculate(program_, parse(kGood), {.log = log}).ok());
    EXPECT_THAT(lines, ElementsAre("7"));
  });
}

// Unlike circom 2.0.3, circom 2.0.0 makes programs that lack getInputSize.
TEST(Circom200, CalculatesAndNamesAFailedAssertion) {
  const Program program = program_without("getInputSize", "weigh-2.0.3.wasm");
  EXPECT_EQ(program.input_count(), 7U);
  check_interpreted_and_unrolled(program, kGood, [&] {
    EXPECT_EQ(wire(program, 1, kGood), "186");
    EXPECT_EQ(wire(program, 1, R"({"a": [1, 2, 3, 4, 5, 6], "b": 4711})"),
              "Assert Failed. Error in template Range_0 line: 7");
  });
}

TEST(Circom05, CalculatesAndNamesAFailedConstraint) {
  for (const char* name : {"choose-0.5.9.wasm", "choose-0.5.46.wasm"}) {
    const Program program = program_of(name);
    EXPECT_TRUE(program.image().lookups.has_value());
    check_interpreted_and_unrolled(program, kGood, [&] {
      EXPECT_EQ(wire(program, 1, kGood), "13");
      EXPECT_EQ(wire(program, 2, kGood), "4");
      EXPECT_EQ(wire(program, 2, R"({"b": 7, "a": [2, 60, 3, 4, 5, 6]})"), "3");
      EXPECT_EQ(wire(program, 2, R"({"b": 0, "a": [2, 60, 3, 4, 5, 6]})"), "99");
      EXPECT_EQ(wire(program, 2, R"({"b": 12, "a": [2, 60, 3, 4, 5, 6]})"), "5");
      EXPECT_EQ(wire(program, 2, R"({"b": 4711, "a": [2, 60, 3, 4, 5, 6]})"),
                "Assert Failed. Constraint doesn't match at choose.circom:16:2");
    });
  }
}

TEST(Circom05, AConstraintCanComeBeforeTheValue) {
  const Program program = program_of("early-0.5.46.wasm");
  check_interpreted_and_unrolled(program, R"({"a": 1})", [&] {
    EXPECT_EQ(wire(program, 1, R"({"a": 3})"), "9");
    EXPECT_EQ(wire(program, 1, R"({"a": 13})"),
              "Assert Failed. Assert not satisfied at early.circom:5:2");
  });
}

// The program asks for 125 MiB, and begins its stack at a multiple of 512 KiB.
TEST(Circom05, NeedsOnlyTheMemoryThatItUses) {
  const auto with = [](std::uint64_t bytes) {
    return wire(Program::read(test_file("choose-0.5.46.wasm"), {.memory_bytes = bytes}).value(), 1,
                kGood);
  };
  EXPECT_EQ(with(512 << 10), "13");
  EXPECT_EQ(with(64 << 10), "the circuit's program exceeds its memory limit");
}

TEST(Circom2, IsUnrolledWithoutTheNamesOfItsFunctions) {
  const Program program = program_without("\4name", "weigh.wasm");
  check_interpreted_and_unrolled(program, kGood,
                                 [&] { EXPECT_EQ(wire(program, 1, kGood), "186"); });
}

TEST(Circom220, ImportsAFifthFunction) {
  TestModule module;
  module.imports = {"exceptionHandler", "printErrorMessage", "writeBufferMessage",
                    "showSharedRWMemory", "printDebug"};
  module.function("init").code = {TestModule::kConst, 4, TestModule::kCall, 4};
  EXPECT_EQ(wire(Program::read(module.assemble()).value(), 0, "{}"), "1");
}

TEST(Buses, AreListsOrFieldsInAnyOrder) {
  const std::array spellings = {
      R"({"path": [1, 2, 3, 4, 5, 6], "stops": [7, 8, 9, 0], "k": 2})",
      R"({"k": 2, "stops": [{"y": 8, "x": 7}, {"x": 9, "y": 0}], "path": [1, 2, 3, 4, 5, 6]})",
      R"({"stops": [[7, 8], [9, 0]], "k": 2,
          "path": {"marks": [5, 6], "ends": [{"x": 1, "y": 2}, {"y": 4, "x": 3}]}})"};
  for (const char* first : spellings) {
    for (const char* later : spellings) {
      const Program program = program_of("buses.wasm");
      check_interpreted_and_unrolled(program, first,
                                     [&] { EXPECT_EQ(wire(program, 1, later), "12345678904"); });
    }
  }
}

TEST(Buses, WrongFieldsAreNamed) {
  const Program program = program_of("buses.wasm");
  const auto with = [&](const std::string& rest) {
    return wire(program, 1, R"({"path": [1, 2, 3, 4, 5, 6], )" + rest + "}");
  };
  // The number of values is right, so the program would calculate with k = 0.
  EXPECT_EQ(with(R"("stops": [7, 8, 9, 0], "stops[1].y": 1)"),
            "inputs stops and stops[1].y overlap: give a bus as one list or by its fields");
  EXPECT_EQ(with(R"("k": 2, "stops": [{"x": 7, "y": 8}, {"x": 9}])"),
            "fields of input stops are missing: got 3 values, want 4 (Not all inputs have been "
            "set. Only 10 out of 11)");
  EXPECT_EQ(with(R"("k": 2, "stops": [{"z": 7}])"),
            "the circuit has no input stops[0].z (Too many values for input signal stops[0].z)");
}

}  // namespace
}  // namespace zkp::prover::circom::witness::versions_test
