#include "prover/tools/explain/explain.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "prover/tools/explain/fit.h"
#include "prover/tools/explain/flow.h"
#include "prover/tools/explain/source_lines.h"
#include "prover/tools/explain/statement_match.h"
#include "prover/tools/explain/test_circuit.h"

namespace zkp::prover::tools::explain {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

constexpr std::string_view kRightInputs = R"({"a": [2, 60, 9, 4, 5, 6], "b": 7})";
constexpr std::string_view kLargeB = R"({"a": [2, 60, 9, 4, 5, 6], "b": 256})";

circom::Inputs inputs_from(std::string_view json) {
  return circom::witness::read_inputs_json(json).value();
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
  EXPECT_THAT(to_text(found), HasSubstr("It is an assert(), which makes no constraint."));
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
  const circom::witness::Image& image = choose.program.image();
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

TEST(ExplainInputs, Circom05DependsOnWritesThatDoNotHappen) {
  const auto read = [](const std::string& name) {
    return base::read_file(base::source_path("src/prover/tools/explain/testdata/" + name)).value();
  };
  const auto program =
      circom::witness::Program::read(base::as_bytes(read("search-0.5.46.wasm"))).value();
  const std::string sym = read("search.sym");
  auto symbols = circom::read_symbols(sym).value();
  ASSERT_TRUE(fit_symbols(symbols, program.image()).ok());
  const auto inputs_with = [&](const std::string& keys) {
    const auto inputs = inputs_from(R"({"list": [4, 5], "keys": )" + keys + "}");
    return explain_inputs(program, inputs, symbols, nullptr, {}).value().input_names.items;
  };
  EXPECT_THAT(inputs_with("[9, 2, 1, 1]"), ElementsAre("main.keys[0]", "main.list[0..1]"));
  EXPECT_THAT(inputs_with("[4, 0, 1, 1]"), ElementsAre("main.keys[1]"));
  EXPECT_THAT(inputs_with("[4, 2, 0, 1]"), ElementsAre("main.keys[2]"));
  EXPECT_THAT(inputs_with("[4, 2, 1, 0]"), ElementsAre("main.keys[3]"));
}

TEST(ExplainInputs, FindsNothingInRightInputs) {
  const TestCircuit weigh("weigh.wasm", "weigh.sym", "weigh.r1cs");
  const auto found =
      explain_inputs(weigh.program, inputs_from(kRightInputs), weigh.symbols, &weigh.system, {});
  ASSERT_FALSE(found.ok());
  EXPECT_EQ(found.error().code, base::ErrorCode::failed_precondition);
}

TEST(ExplainInputs, AFullGraphSaysWhatIsUnknown) {
  const TestCircuit choose("choose-0.5.46.wasm", "choose.sym", "choose.r1cs");
  const auto found = explain_inputs(choose.program, inputs_from(kLargeB), choose.symbols, nullptr,
                                    {}, {.max_origins = 0})
                         .value();
  EXPECT_THAT(to_text(found), HasSubstr("It is unknown which signals it reads"));
  EXPECT_THAT(to_text(found), HasSubstr("It is unknown on which inputs it depends"));
  EXPECT_THAT(to_text(found), testing::Not(testing::ContainsRegex("no (signal|input)")));
  EXPECT_EQ(to_json(found)["may_lack_inputs"], true);
}

TEST(Origins, AFullGraphAddsOnlySignals) {
  Origins origins(5);
  const Origins::Id a = origins.add_signal(1, Origins::kNone), b = origins.add_signal(2, a);
  const Origins::Id both = origins.join(a, origins.add_signal(3, b));
  EXPECT_EQ(origins.size(), 5U);
  const std::array late{origins.add_signal(4, both), b};
  EXPECT_THAT(origins.nearest_signals(late),
              testing::FieldsAre(ElementsAre(2, 4), true, testing::_));
  EXPECT_THAT(origins.all_signals(late),
              testing::FieldsAre(ElementsAre(1, 2, 4), false, testing::_));
}

TEST(ExplainWitness, ADeepInstanceHasAShortStack) {
  TestCircuit weigh("weigh.wasm", "weigh.sym", "weigh.r1cs");
  std::string instance = "main";
  for (int i = 0; i < 5000; ++i) instance += ".a";
  std::vector<std::string> names(weigh.symbols.size());
  for (Label label = 1; label < names.size(); ++label) {
    weigh.symbols[label].name = names[label] = fmt::format("{}.s{}", instance, label);
  }
  circom::Witness wires =
      circom::witness::calculate(weigh.program, inputs_from(kRightInputs)).value();
  wires.reveal_mutable()[11] = {1};
  const Explanation found = explain_witness(wires, weigh.symbols, weigh.system);
  ASSERT_EQ(found.stack.size(), 64U);
  EXPECT_EQ(found.stack.back().instance, "main");
  const auto depth = std::ranges::count(found.stack.front().instance, '.') + 1;
  EXPECT_GT(depth, 4900);
  EXPECT_EQ(to_json(found)["omitted"]["stack"], depth - 64);
}

// This test would take hours if the solver read the row again for each of its wires.
TEST(Flow, ALongRowIsReadOnce) {
  constexpr std::uint32_t kHints = 1'000'000, kSum = kHints + 1, kResult = kHints + 2;
  circom::ConstraintSystem system{.wire_count = kResult + 1};
  std::vector<std::uint32_t> hints;
  std::vector<circom::Term> sum{{kSum, Fr::one()}};
  for (std::uint32_t wire = 1; wire <= kHints; ++wire) {
    hints.push_back(wire);
    sum.push_back({wire, Fr::one()});
  }
  for (const auto& row : {sum, {{kSum, -Fr::one()}, {kResult, -Fr::one()}}}) {
    system.a.append_row({});
    system.b.append_row({});
    system.c.append_row(row);
  }
  const Flow flow(system, hints);
  EXPECT_EQ(flow.last_of(std::array{1U, kResult, kSum}), kResult);
  EXPECT_TRUE(flow.sources_of({kResult})[1]);
}

TEST(ExplainWitness, FollowsTheConstraintsBackToTheInputs) {
  const TestCircuit weigh("weigh.wasm", "weigh.sym", "weigh.r1cs");
  circom::Witness wires =
      circom::witness::calculate(weigh.program, inputs_from(kRightInputs)).value();
  wires.reveal_mutable()[11] = {1};  // Wire 11 is partial[2].
  Explanation found = explain_witness(wires, weigh.symbols, weigh.system);
  add_lines(found, weigh, "weigh.circom");
  EXPECT_THAT(shown(found.stack), ElementsAre(HasSubstr("main Weigh:28 partial[i + 1] <==")));
  EXPECT_THAT(shown(found.common_signals), ElementsAre("main.partial[2] = 1"));
  EXPECT_THAT(found.input_names.items, ElementsAre("main.a[0][0..1]", "main.a[1][0..1]"));
}

TEST(ExplainWitness, KnowsTheInputsOfCircom05) {
  TestCircuit choose("choose-0.5.46.wasm", "choose.sym", "choose.r1cs");
  ASSERT_TRUE(fit_symbols(choose.symbols, choose.system).ok());
  circom::Witness wires =
      circom::witness::calculate(choose.program, inputs_from(kRightInputs)).value();
  wires.reveal_mutable()[1] = {1};  // Wire 1 is the product.
  EXPECT_THAT(shown(explain_witness(wires, choose.symbols, choose.system).inputs),
              testing::UnorderedElementsAre("main.a[0][0] = 2", "main.a[2][1] = 6", "main.b = 7"));
}

Fr number(std::uint64_t value) { return Fr::from_standard(math::Uint256{value}); }

TEST(Text, ShowsFractionsAndCountsTerms) {
  BrokenConstraint constraint;
  constraint.c.terms = {{{number(128).inverse(), 1, "main.a", {}},
                         {-number(5) * number(12).inverse(), 2, "main.b", {}},
                         {-number(3), 3, "main.c", {}}},
                        1};
  EXPECT_THAT(to_text({.stack = {{.instance = "main"}}, .constraint = constraint}),
              HasSubstr("1/128*main.a - 5/12*main.b - 3*main.c + (1 more term) = 0"));
}

TEST(MatchStatement, ComparesEquations) {
  BrokenConstraint constraint;  // In a[1] * (x - 1) = 0, x belongs to another instance.
  constraint.a.terms.items = {{Fr::one(), 1, "main.c.a[1]", {}}};
  constraint.b.terms.items = {{-Fr::one(), 0, "one", {}}, {Fr::one(), 2, "main.x", {}}};
  const auto match = [&](const std::string& statement) {
    const SourceFile file("a.circom", "template T() { " + statement + "; }");
    const auto tokens = file.constraints(file.definitions()[0]).at(0).tokens;
    return match_statement(tokens, {"a", "b"}, "main.c", constraint);
  };
  EXPECT_EQ(match("a[i + 1] * (b - 1) === 0"), Match::same);
  EXPECT_EQ(match("a[1] === b * a[1]"), Match::same);
  EXPECT_EQ(match("a[0] === b * a[0]"), Match::different);
  EXPECT_EQ(match("a[1] * (b - 2) === 0"), Match::different);
  EXPECT_EQ(match("d.in <== a[1]"), Match::different);
  EXPECT_EQ(match("a[1] * (b - n) === 0"), Match::unknown);
  EXPECT_EQ(match("b <== Inner()(a)"), Match::unknown);
}

TEST(Fit, RefusesTheFilesOfOtherCompilations) {
  const TestCircuit weigh("weigh.wasm", "weigh.sym", "weigh.r1cs");
  TestCircuit choose("choose-0.5.46.wasm", "choose.sym", "choose.r1cs");
  EXPECT_THAT(fit_symbols(choose.symbols, weigh.system).error().message,
              HasSubstr("another circuit"));
  EXPECT_EQ(check_fit(choose.system, weigh.program.image()).error().subject, base::Subject::r1cs);
  std::vector<circom::Symbol> swapped = weigh.symbols, renamed = weigh.symbols;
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
  const circom::Inputs only_b = inputs_from(R"({"b": 1})");
  EXPECT_THAT(name_missing_inputs(weigh.symbols, weigh.program.image(), only_b), ElementsAre("a"));
  EXPECT_THAT(name_missing_inputs(choose.symbols, choose.program.image(), {}),
              ElementsAre("a", "b"));
  EXPECT_TRUE(name_missing_inputs(choose.symbols, weigh.program.image(), only_b).empty());
}

TEST(Symbols, LabelsMustBeComplete) {
  for (const char* sym :
       {"1,1,0,main.a\n1,2,0,main.b", "2,1,0,main.long_name", "0,1,0,main.a", "99,1,0,main.a"}) {
    EXPECT_FALSE(circom::read_symbols(sym).ok()) << sym;
  }
}

TEST(Symbols, NamesHaveALimit) {
  const std::string sym = "1,1,0," + std::string(circom::kMaxSymbolBytes, 'a');
  EXPECT_TRUE(circom::read_symbols(sym).ok());
  EXPECT_FALSE(circom::read_symbols(sym + "a").ok());
  EXPECT_TRUE(circom::read_wire_names(sym + "a", 2).ok());
}

TEST(Names, ABusBelongsToItsInstance) {
  const auto symbols =
      circom::read_symbols("1,1,2,main.p.x\n2,2,1,main.c.q.x\n3,3,1,main.c.r.x\n4,4,0,main.c.d.y")
          .value();
  const Owners owners(symbols);
  EXPECT_EQ(owners.owner_of(symbols[1]), "main");
  EXPECT_EQ(owners.owner_of(symbols[3]), "main.c");
  EXPECT_EQ(owners.owner_of(symbols[4]), "main.c.d");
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
  EXPECT_TRUE(file.has_token(5, "===") && !file.has_token(4, "==="));
  EXPECT_THAT(file.constraints(definition),
              ElementsAre(testing::Field(&SourceFile::Constraint::line, 5)));
  EXPECT_EQ(file.instantiation(definition, "c").value_or(SourceFile::Instantiation()).template_name,
            "Inner");
  EXPECT_EQ(file.text_of_line(6), "y === 0; ?");
}

}  // namespace
}  // namespace zkp::prover::tools::explain
