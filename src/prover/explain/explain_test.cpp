#include "prover/explain/explain.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "prover/explain/fit.h"
#include "prover/explain/source_lines.h"
#include "prover/explain/test_circuit.h"

namespace zkp::prover::explain {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

constexpr std::string_view kRightInputs = R"({"a": [2, 60, 9, 4, 5, 6], "b": 7})";
constexpr std::string_view kLargeB = R"({"a": [2, 60, 9, 4, 5, 6], "b": 256})";

witness::Inputs inputs_from(std::string_view json) {
  return witness::read_inputs_json(json).value();
}

std::vector<std::string> shown(const Listed<SignalValue>& signals) {
  std::vector<std::string> texts;
  for (const auto& [name, value] : signals.items) {
    texts.push_back(value ? fmt::format("{} = {}", name, value->to_decimal()) : name);
  }
  return texts;
}

std::vector<std::string> shown(const std::vector<Location>& stack) {
  std::vector<std::string> texts;
  for (const Location& at : stack) {
    texts.push_back(fmt::format("{} {}:{} {}", at.instance, at.name, at.line, at.source));
  }
  return texts;
}

void add_lines(Explanation& explanation, const TestCircuit& circuit, const std::string& name) {
  const std::vector files{SourceFile(name, test_file(name))};
  add_source_lines(explanation, circuit.symbols, files);
}

TEST(ExplainInputs, AnAssertShowsOnlyAssignedSignalsAndBlamesNoConstraint) {
  const TestCircuit weigh("weigh.wasm", "weigh.sym", "weigh.r1cs");
  auto found =
      explain_inputs(weigh.program, inputs_from(kLargeB), weigh.symbols, &weigh.system, {}).value();
  add_lines(found, weigh, "weigh.circom");
  EXPECT_THAT(shown(found.stack), ElementsAre("main.range Range:7 assert(value < 2 ** n);",
                                              "main Weigh:25 range.value <== b;"));
  EXPECT_THAT(shown(found.signals), ElementsAre("main.range.value = 256"));
  EXPECT_THAT(shown(found.instance_signals), testing::Contains("main.range.bits[0]"));
  EXPECT_THAT(shown(found.inputs), ElementsAre("main.b = 256"));
  EXPECT_FALSE(found.constraint);
  EXPECT_THAT(to_text(found), HasSubstr("It requires 256 < 256"));
}

TEST(ExplainInputs, Circom203HasNoLinesOfCallers) {
  TestCircuit weigh("weigh-2.0.3.wasm", "weigh-2.0.3.sym", "weigh.r1cs");
  ASSERT_TRUE(fit_symbols(weigh.symbols, weigh.program.image()).ok());
  const auto found =
      explain_inputs(weigh.program, inputs_from(kLargeB), weigh.symbols, nullptr, {}).value();
  EXPECT_THAT(shown(found.stack), ElementsAre("main.range Range:7 ", "main Weigh:0 "));
  EXPECT_THAT(shown(found.inputs), ElementsAre("main.b = 256"));
}

TEST(ExplainInputs, Circom05) {
  TestCircuit choose("choose-0.5.46.wasm", "choose.sym", "choose.r1cs");
  const witness::Image& image = choose.program.image();
  ASSERT_TRUE(fit_symbols(choose.symbols, image).ok() && check_fit(choose.system, image).ok());
  auto found =
      explain_inputs(choose.program, inputs_from(kLargeB), choose.symbols, &choose.system, {})
          .value();
  add_lines(found, choose, "choose.circom");
  EXPECT_THAT(shown(found.stack), ElementsAre("main.range Bits:16 sum === value;", "main :0 "));
  EXPECT_THAT(shown(found.signals), testing::Contains("main.range.value = 256"));
  EXPECT_THAT(shown(found.inputs), ElementsAre("main.b = 256"));
  EXPECT_TRUE(found.constraint);
}

TEST(ExplainInputs, FindsNothingInRightInputs) {
  const TestCircuit weigh("weigh.wasm", "weigh.sym", "weigh.r1cs");
  const auto found =
      explain_inputs(weigh.program, inputs_from(kRightInputs), weigh.symbols, &weigh.system, {});
  ASSERT_FALSE(found.ok());
  EXPECT_EQ(found.error().code, base::ErrorCode::failed_precondition);
}

TEST(ExplainWitness, FollowsTheConstraintsBackToTheInputs) {
  const TestCircuit weigh("weigh.wasm", "weigh.sym", "weigh.r1cs");
  circuit::Witness wires = witness::calculate(weigh.program, inputs_from(kRightInputs)).value();
  wires.reveal_mutable()[11] = {1};  // partial[2]
  Explanation found = explain_witness(wires, weigh.symbols, weigh.system);
  add_lines(found, weigh, "weigh.circom");
  EXPECT_THAT(shown(found.stack), ElementsAre(HasSubstr("main Weigh:28 partial[i + 1] <==")));
  EXPECT_THAT(shown(found.common_signals), ElementsAre("main.partial[2] = 1"));
  EXPECT_THAT(found.input_names.items, ElementsAre("main.a[0][0..1]", "main.a[1][0..1]"));
}

TEST(ExplainWitness, KnowsTheInputsOfCircom05) {
  TestCircuit choose("choose-0.5.46.wasm", "choose.sym", "choose.r1cs");
  ASSERT_TRUE(fit_symbols(choose.symbols, choose.system).ok());
  circuit::Witness wires = witness::calculate(choose.program, inputs_from(kRightInputs)).value();
  wires.reveal_mutable()[1] = {1};  // product
  EXPECT_THAT(shown(explain_witness(wires, choose.symbols, choose.system).inputs),
              testing::UnorderedElementsAre("main.a[0][0] = 2", "main.a[2][1] = 6", "main.b = 7"));
}

TEST(Fit, RefusesTheFilesOfOtherCompilations) {
  const TestCircuit weigh("weigh.wasm", "weigh.sym", "weigh.r1cs");
  TestCircuit choose("choose-0.5.46.wasm", "choose.sym", "choose.r1cs");
  EXPECT_THAT(fit_symbols(choose.symbols, weigh.system).error().message,
              HasSubstr("another circuit"));
  EXPECT_EQ(check_fit(choose.system, weigh.program.image()).error().subject, base::Subject::r1cs);
  std::vector<formats::Symbol> swapped = weigh.symbols, renamed = weigh.symbols;
  std::swap(swapped[11].wire, swapped[13].wire);
  EXPECT_THAT(fit_symbols(swapped, weigh.system).error().message,
              HasSubstr("wire 10 is another signal"));
  renamed[3].name = "main.c";
  EXPECT_THAT(fit_symbols(renamed, weigh.program.image()).error().message,
              HasSubstr("other inputs"));
}

TEST(Fit, NamesMissingInputsOnlyWithTheRightSymbols) {
  const TestCircuit weigh("weigh.wasm", "weigh.sym", "weigh.r1cs");
  TestCircuit choose("choose-0.5.46.wasm", "choose.sym", "choose.r1cs");
  const witness::Inputs only_b = inputs_from(R"({"b": 1})");
  EXPECT_THAT(name_missing_inputs(weigh.symbols, weigh.program.image(), only_b), ElementsAre("a"));
  EXPECT_THAT(name_missing_inputs(choose.symbols, choose.program.image(), {}),
              ElementsAre("a", "b"));
  EXPECT_TRUE(name_missing_inputs(choose.symbols, weigh.program.image(), only_b).empty());
}

TEST(Symbols, LabelsMustBeComplete) {
  for (const char* sym :
       {"1,1,0,main.a\n1,2,0,main.b", "2,1,0,main.long_name", "0,1,0,main.a", "99,1,0,main.a"}) {
    EXPECT_FALSE(formats::read_symbols(sym).ok()) << sym;
  }
}

TEST(Names, ABusBelongsToItsInstance) {
  const auto symbols =
      formats::read_symbols("1,1,2,main.p.x\n2,2,1,main.c.q.x\n3,3,1,main.c.r.x\n4,4,0,main.c.d.y")
          .value();
  const Owners owners(symbols);
  EXPECT_EQ(owners.of(symbols[1]), "main");
  EXPECT_EQ(owners.of(symbols[3]), "main.c");
  EXPECT_EQ(owners.of(symbols[4]), "main.c.d");
  EXPECT_THAT(signals_of_instance(symbols, "main.c"), ElementsAre(2, 3));
}

TEST(Names, ArraysAreJoinedAndCutFirst) {
  const std::vector<std::string_view> names{"a[0]", "a[1]", "a[2]", "a[4]", "b", "c[0]"};
  EXPECT_THAT(as_ranges(names).items, ElementsAre("a[0..2]", "a[4]", "b", "c[0]"));
  EXPECT_THAT(choose_shown(names, 4), ElementsAre(0, 1, 4, 5));
}

TEST(SourceFile, SkipsCommentsAndStrings) {
  const SourceFile file("a.circom",
                        "include \"b.circom\"; // include \"c.circom\";\r\n"
                        "/* template Old() {\n } */ template parallel New(n) {\n"
                        "  log(\"} ===\");\n"
                        "  for (var i = 0; i < n; i++) x[i] *\n"
                        "    y === 0;\t\x1b\n"
                        "  c[f[0]] = parallel Inner(n);\n"
                        "}\n"
                        "component main {public [x]} = New(2);");
  EXPECT_THAT(file.includes(), ElementsAre("b.circom"));
  EXPECT_EQ(file.main_template(), "New");
  ASSERT_EQ(file.definitions().size(), 1U);
  const SourceFile::Definition& definition = file.definitions()[0];
  EXPECT_EQ(definition.name, "New");
  EXPECT_TRUE(file.contains(definition, 8) && !file.contains(definition, 9));
  EXPECT_TRUE(file.has_assertion(5) && !file.has_assertion(4));
  EXPECT_THAT(file.constraints(definition),
              ElementsAre(testing::Field(&SourceFile::Constraint::line, 5)));
  EXPECT_EQ(file.instantiation(definition, "c").value_or(SourceFile::Instantiation()).template_name,
            "Inner");
  EXPECT_EQ(file.text_of_line(6), "y === 0; ?");
}

}  // namespace
}  // namespace zkp::prover::explain
