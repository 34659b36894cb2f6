#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/test_files.h"
#include "project/build_folder.h"
#include "project/circuit_tests.h"
#include "project/lock_file.h"
#include "project/sources.h"
#include "project/starter.h"
#include "project/typescript.h"

namespace zkp::project {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

base::Result<Manifest> manifest_of(std::string_view text) {
  ZKP_TRY(const auto document, TomlDocument::parse(text, "zkp.toml"));
  return Manifest::from(document, "root");
}

base::Result<std::vector<CircuitTest>> tests_of(std::string_view text) {
  ZKP_TRY(const auto document, TomlDocument::parse(text, "a.toml"));
  return read_tests(document, "missing");
}

std::string problem_of(const auto& result) { return result.ok() ? "none" : result.error().message; }

TEST(Manifest, ACircuitNeedsOnlyItsName) {
  const Manifest manifest = manifest_of("[circuits.merkle_tree]").value();
  const ProjectCircuit& circuit = manifest.circuits.at(0);
  EXPECT_EQ(circuit.main_file(), "root/circuits/merkle_tree.circom");
  EXPECT_EQ(circuit.key(), "root/zkp-build/merkle_tree/development.zkey");
  EXPECT_EQ(circuit.contract.name, "MerkleTreeVerifier");
  EXPECT_THAT(circuit.options, ElementsAre("--O1", "--prime", "bn128"));
}

TEST(Manifest, TheSettingsOfACircuitComeBeforeThoseOfTheFile) {
  const Manifest manifest = manifest_of(R"(include = "all"
    optimization = 2
    [circuits.a]
    include = ["own"]
    template = "Pool"
    parameters = [20, [-1, "0xff"]]
    public = ["root", "fee"]
    implements = "./src/I.sol:I"
    [circuits.b]
    optimization = 0)")
                                .value();
  const ProjectCircuit &a = manifest.circuits.at(0), &b = manifest.circuits.at(1);
  EXPECT_EQ(a.main_component, "component main {public [root, fee]} = Pool(20, [-1, 0xff]);");
  EXPECT_THAT(std::span(a.libraries).first(2), ElementsAre("root/own", "root/all"));
  EXPECT_EQ(a.contract.implements, "../../src/I.sol:I");
  EXPECT_EQ(a.options[0] + b.options[0], "--O2--O0");
}

TEST(Manifest, ErrorsNameTheLineAndTheKey) {
  for (const auto& [text, problem] : std::map<std::string, std::string>{
           {"", "zkp.toml: circuits: want at least one"},
           {"\n[circuits.a", "zkp.toml:2: "},
           {"[circuits.a]\nsorce = 'x'",
            "zkp.toml:2: sorce: there is no such key here. Did you mean source?"},
           {"[circuits.a]\nclé = 1", "zkp.toml:2: "},
           {"[circuits.a]\nsource = 1", "zkp.toml:2: source: want a text"},
           {"[circuits.a]\nsource = \"circuits\\test.circom\"",
            "zkp.toml:2: source: write the slashes"},
           {"[circuits.a]\noptimization = 1.5", "zkp.toml:2: want an integer"},
           {"[circuits.a]\n\nprime = 'goldilocks'", "zkp.toml:3: prime: want"},
           {"[circuits.a]\npublic = ['x']", "zkp.toml:2: public: this needs the key template"},
           {"[circuits.a]\ntemplate = 'A(); include'", "zkp.toml:2: template: want the name"},
           {"[circuits.a]\ntemplate = 'A'\nparameters = ['1); //']",
            "zkp.toml:3: parameters: want"},
           {"[circuits.a]\ncontract = 'A {} contract B'", "zkp.toml:2: contract: "},
           {"[circuits.'$(id)']", "zkp.toml:1: $(id): want a name"},
           {"[circuits.'../a']", "zkp.toml:1: ../a: want a name"},
           {"[circuits.A]\n[circuits.a]", "zkp.toml:2: a: another name differs"},
           {"circuits = ['a']", "zkp.toml:1: circuits: want a table"}}) {
    EXPECT_THAT(problem_of(manifest_of(text)), StartsWith(problem)) << text;
  }
}

TEST(CircuitTests, AChangeReplacesOneValueOfTheSharedInputs) {
  const auto tests = tests_of(R"(inputs = { a = [1, 2], point = { x = "3" } }
    [[test]]
    change = { "a[1]" = 5, point.x = -1 }
    expect = { tree.path = [{ x = "7" }] }
    [[test]]
    fails = "Num2Bits")")
                         .value();
  EXPECT_EQ(tests.at(0).inputs, R"({"a":[1,5],"point":{"x":-1}})");
  EXPECT_EQ(tests.at(0).expected.at(0).name, "tree.path[0].x");
  EXPECT_EQ(tests.at(1).inputs, R"({"a":[1,2],"point":{"x":"3"}})");
  EXPECT_EQ(tests.at(1).place + " " + tests.at(1).fails_in, "a.toml:5 Num2Bits");
}

// Each of these would otherwise be a test that passes without checking what its author meant.
TEST(CircuitTests, MistakesAreErrors) {
  for (const auto& [text, problem] : std::map<std::string, std::string>{
           {"expects = { a = 1 }", "a.toml:3: expects: there is no such key"},
           {"expect = {}", "a.toml:3: expect: want signals"},
           {"change = { b = 1 }", "a.toml:3: change: the inputs have no b"},
           {"change = { 'a[99999999999999999999]' = 1 }", "a.toml:3: change: the inputs have no"},
           {"fails = 1", "a.toml:3: fails: want true"},
           {"fails = true\nforge = { a = 1 }", "a.toml:3: fails: inputs that fail have no witness"},
           {"inputs = 'none.json'", "a.toml:3: inputs: "}}) {
    EXPECT_THAT(problem_of(tests_of("inputs = { a = [1] }\n[[test]]\n" + text)),
                StartsWith(problem));
  }
}

TEST(Includes, AreThoseThatCircomReads) {
  EXPECT_THAT(includes_in("\xEF\xBB\xBF// include \"no\";\r\npragma /* ; */ circom 2.0.0;\n"
                          "/* include \"no\"; */ include\n\"a//b\" ; include\"c\";\n"
                          "template T() { log(\"include \"); }"),
              ElementsAre(Include{"a//b", 4}, Include{"c", 4}));
  EXPECT_THAT(includes_in("pragma circom /*"), ElementsAre());
}

TEST(LockFile, ReadsAsWritten) {
  LockFile lock{.circuits = {}, .setups = {{"sha256:3", "sha256:4"}}};
  lock.circuits["a-b"] = {
      "2.2.3", "--O1", "", {{"my \"ключ\"\\.circom", "sha256:1"}}, {{"r1cs", "sha256:2"}},
      {"x[0]"}};
  lock.circuits["c"] = {"2.1.9", "--O2", "component main = C();", {}};
  EXPECT_EQ(read_lock(TomlDocument::parse(write_lock(lock), "").value()).value(), lock);
  EXPECT_THAT(problem_of(read_lock(TomlDocument::parse("format = 2", "").value())),
              HasSubstr("later version"));
}

TEST(TypeScript, HasArraysAndBuses) {
  const std::vector<std::string> inputs = {"m[0][0]", "m[0][1]", "k"},
                                 signals = {"p[0].x", "p[1].x", "list[0]", "list[1]"};
  const std::string text = typescript_for("c", inputs, signals);
  EXPECT_THAT(text, HasSubstr("  /** m[1][2] */\n  m: Value[][];\n  k: Value;\n"));
  EXPECT_THAT(
      text,
      HasSubstr("{ p: [{ x: signals[0]! }, { x: signals[1]! }], list: signals.slice(2, 4) }"));
}

TEST(BuildFolder, TakesNoFolderWithOtherFiles) {
  const base::TemporaryFolder folder;
  ASSERT_TRUE(write_starter(folder.path()).ok());
  EXPECT_THAT(problem_of(BuildFolder::open(folder.path() / "circuits", {}, [] {})),
              HasSubstr("no build has made"));
}

TEST(Starter, CompletesAnInterruptedStartButReplacesNothing) {
  const base::TemporaryFolder folder;
  const auto paths = write_starter(folder.path()).value();
  std::filesystem::remove(paths.back());
  EXPECT_EQ(write_starter(folder.path()).value(), paths);
  std::filesystem::remove(paths.back());
  ASSERT_TRUE(base::write_file(paths.front(), base::as_bytes("mine")).ok());
  EXPECT_THAT(problem_of(write_starter(folder.path())), HasSubstr("exists already"));
  EXPECT_EQ(base::read_file(paths.front()).value(), "mine");
  EXPECT_FALSE(exists(paths.back()));
}

}  // namespace
}  // namespace zkp::project
