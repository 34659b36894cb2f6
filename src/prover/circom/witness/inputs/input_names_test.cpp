#include "prover/circom/witness/inputs/input_names.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "base/os/large_pages.h"
#include "prover/circom/witness/inputs/name_hash.h"

namespace zkp::prover::circom::witness {
namespace {

using base::ErrorCode;
using statement::Dimensions;
using statement::InputSignals;

// The circuit declares `signal input b; signal input a[2][3];`.
const InputSignals kUnnamed{{hash_of_name("b"), 1, "", {}}, {hash_of_name("a"), 6, "", {}}};
const InputSignals kNamed{{hash_of_name("b"), 1, "b", Dimensions{}},
                          {hash_of_name("a"), 6, "a", Dimensions{2, 3}}};

base::Result<InputSignals> match(std::string_view json, const InputSignals& signals) {
  return match_inputs(read_inputs_json(json).value(), signals);
}

using Details = std::vector<std::pair<std::string, std::string>>;
Details errors_of(std::string_view json, const InputSignals& signals) {
  const auto matched = match(json, signals);
  if (matched.ok()) return {};
  EXPECT_EQ(matched.error().code, ErrorCode::invalid_argument);
  Details details;
  for (const auto& [pointer, detail] : matched.error().details)
    details.emplace_back(pointer, detail);
  return details;
}

TEST(InputNames, ComeFromInputsThatMatch) {
  EXPECT_EQ(match(R"({"a": [[1, 2, 3], [4, 5, 6]], "b": 7})", kUnnamed).value(), kNamed);
  InputSignals flat = kNamed;
  flat[1].dimensions = Dimensions{6};
  EXPECT_EQ(match(R"({"a": [1, 2, 3, 4, 5, 6], "b": 7})", kUnnamed).value(), flat);
  // An array with more than eight dimensions is described as one list.
  EXPECT_EQ(match(R"({"a": [[[[[[[[[1, 2, 3, 4, 5, 6]]]]]]]]], "b": 7})", kUnnamed).value(), flat);
}

TEST(InputNames, NestingAndEmptyInputsDoNotMatter) {
  for (const char* json : {R"({"a": [1, 2, 3, 4, 5, 6], "b": [[7]]})",
                           R"({"b": 7, "a": [1, [2, [3, 4]], 5, 6], "more": []})"}) {
    EXPECT_EQ(match(json, kNamed).value(), kNamed) << json;
  }
}

TEST(InputNames, EachWrongInputIsReported) {
  const char* const json = R"({"a": [1, 2], "c/d": 3})";
  EXPECT_EQ(errors_of(json, kNamed), (Details{{"/a", "has 2 values, want 6"},
                                              {"/c~1d", "the circuit has no input of this name"},
                                              {"/b", "is missing: want 1 value"}}));
  EXPECT_EQ(errors_of(json, kUnnamed), (Details{{"/a", "has 2 values, want 6"},
                                                {"/c~1d", "the circuit has no input of this name"},
                                                {"", "an input of 1 value is missing"}}));
}

TEST(InputNames, ABusCountsAsAList) {
  InputSignals flat = kNamed;
  flat[1].dimensions = Dimensions{6};
  const char* const fields = R"({"a": [{"x": 1, "y": [2, 3]}, {"x": 4, "y": [5, 6]}], "b": 7})";
  EXPECT_EQ(match(fields, kUnnamed).value(), flat);
  EXPECT_EQ(errors_of(R"({"a": {"x": 1}, "b": 7})", flat),
            (Details{{"/a", "its fields have 1 value, want 6"}}));
  EXPECT_EQ(errors_of(R"({"a": [1, 2, 3, 4, 5, 6], "a.x": 1, "b": 7})", flat),
            (Details{{"/a", "is given twice: as a list and by its fields"}}));
  for (const char* end : {"\r\n", "\r", " \t\n"}) {
    std::string sym;
    for (const char* name :
         {"b", "a[0].x", "a[0].y[0]", "a[0].y[1]", "a[1].x", "a[1].y[0]", "a[1].y[1]"}) {
      sym += std::string("1,1,0,main.") + name + end;
    }
    EXPECT_EQ(match_symbols(sym, kUnnamed).value(), flat);
  }
}

// Anybody can find a text with a given hash. It must not become a name that others see.
TEST(InputNames, AreIdentifiers) {
  const InputSignals signals{{hash_of_name("<b>"), 1, "", {}}};
  EXPECT_EQ(errors_of(R"({"<b>": 1})", signals).size(), 2U);
}

TEST(InputNames, WithTheSameHashAreOneInput) {
  const std::string first = "gMPflVXtwGDXbIhP73TX", second = "LtHf1prlU1bCeYZEdqWf";
  ASSERT_EQ(hash_of_name(first), hash_of_name(second));
  const InputSignals signals{{hash_of_name(first), 1, "", {}}};
  EXPECT_EQ(match("{\"" + second + "\": 1}", signals).value()[0].name, second);
  EXPECT_EQ(errors_of("{\"" + first + "\": 1, \"" + second + "\": 1}", signals),
            (Details{{"/" + second, "this input is given twice: another name has the same hash"}}));
}

TEST(InputNames, ComeFromSymbols) {
  const std::string outputs = "1,1,0,main.out\n2,2,0,main.b\n";
  const std::string a =
      "3,3,0,main.a[0][0]\n4,-1,0,main.a[0][1]\n5,-1,0,main.a[0][2]\n"
      "6,4,0,main.a[1][0]\n7,5,0,main.a[1][1]\n8,6,0,main.a[1][2]\n";
  EXPECT_EQ(match_symbols(outputs + a + "9,7,1,main.range.a\n", kUnnamed).value(), kNamed);
  EXPECT_EQ(match_symbols(outputs + a, kNamed).value(), kNamed);
  const auto deep = match_symbols("1,1,0,main.b[0][0][0][0][0][0][0][0][0]\n" + a, kUnnamed);
  EXPECT_EQ(deep.value()[0].dimensions, Dimensions{1});
  for (const std::string& sym :
       {outputs, a, std::string(), a + "9,7,1,main.range.b", outputs + "3,3,0,main.a[0][\n",
        outputs + "3,3,0,main.a[5]\n3,3,0,main.a[4294967295]\n"}) {
    const auto matched = match_symbols(sym, kUnnamed);
    EXPECT_EQ(matched.ok() ? ErrorCode::internal : matched.error().code,
              ErrorCode::invalid_argument)
        << sym;
  }
}

TEST(InputNames, AreSearchedAtTheBeginningOfTheSymbols) {
  const InputSignals signals{{hash_of_name("b"), 1, "", {}}};
  const std::string line = "\n1,1,0,main.b\n";
  auto bytes = base::large_vector<char>(kMaxSymbolFileBytes + 2);
  std::ranges::copy(line, bytes.end() - static_cast<std::ptrdiff_t>(line.size()));
  const std::string_view sym(bytes.data(), bytes.size());
  EXPECT_TRUE(match_symbols(sym.substr(2), signals).ok());
  EXPECT_FALSE(match_symbols(sym, signals).ok());
}

}  // namespace
}  // namespace zkp::prover::circom::witness
