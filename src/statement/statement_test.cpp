#include "statement/statement.h"

#include <gtest/gtest.h>

namespace zkp::statement {
namespace {

TEST(ProjectId, CannotBeMistakenForAnotherPartOfACircuitId) {
  for (const char* text : {"default", "a", "shop-2"}) {
    EXPECT_EQ(ProjectId::parse(text).value().value, text);
  }
  for (const std::string& text :
       {std::string(), std::string("2shop"), std::string("-a"), std::string("Shop"),
        std::string("a:b"), std::string("a@b"), std::string("a b"), std::string(49, 'a')}) {
    EXPECT_FALSE(ProjectId::parse(text).ok()) << text;
  }
}

TEST(CircuitId, UsesTheIdOfAShape) {
  const CircuitId id(Shape{"merkle_tree", {3, 2}});
  EXPECT_EQ(id.to_string(), "merkle_tree/3,2");
  EXPECT_EQ(id.id_in_project(), "merkle_tree/3,2");
  EXPECT_EQ(id.name(), (CircuitName{{}, "merkle_tree"}));
  EXPECT_EQ(id.registered(), nullptr);
  EXPECT_EQ(CircuitId::parse("merkle_tree/3,2").value(), id);
}

TEST(CircuitId, NamesTheProjectOfARegisteredCircuit) {
  const CircuitId id(RegisteredCircuit{{{"acme"}, "vote"}, 12});
  EXPECT_EQ(id.to_string(), "acme:vote@12");
  EXPECT_EQ(id.id_in_project(), "vote@12");
  EXPECT_EQ(id.name(), (CircuitName{{"acme"}, "vote"}));
  EXPECT_EQ(id.shape(), nullptr);
  EXPECT_EQ(CircuitId::parse("acme:vote@12").value(), id);
  EXPECT_NE(CircuitId("other:vote@12"), id);
}

TEST(CircuitId, HasOneTextOnly) {
  for (const char* text : {"", ":vote@1", "acme:@1", "acme:vote", "acme:vote@", "acme:vote@0",
                           "acme:vote@01", "acme:vote@1 ", "acme:vote@-1", "acme:vote@x",
                           "acme:vote@18446744073709551616", "vote@1"}) {
    EXPECT_FALSE(CircuitId::parse(text).ok()) << text;
  }
}

TEST(CircuitReference, NamesTheCurrentVersionOrAnotherOne) {
  const auto current = CircuitReference::parse({"acme"}, "vote").value();
  EXPECT_EQ(current.name, (CircuitName{{"acme"}, "vote"}));
  EXPECT_FALSE(current.version.has_value());
  EXPECT_EQ(CircuitReference::parse({"acme"}, "vote@2").value().version, 2U);
  for (const char* text : {"", "@2", "vote@", "vote@0", "vote@2@3"}) {
    EXPECT_FALSE(CircuitReference::parse({"acme"}, text).ok()) << text;
  }
}

TEST(InputKind, HasANameThatReadsBack) {
  for (const InputKind kind : {InputKind::signals, InputKind::witness}) {
    EXPECT_EQ(parse_input_kind(name_of(kind)).value(), kind);
  }
  EXPECT_FALSE(parse_input_kind("").ok());
}

TEST(ExpectedSignals, ComparesEachKnownSignal) {
  const std::string proved = R"(["7", "12"])";
  for (const char* expected : {R"(["7","12"])", R"([null,"12"])", R"(["7",null])", "[null,null]"}) {
    EXPECT_TRUE(are_expected(proved, {expected})) << expected;
  }
  for (const char* expected : {R"(["7","13"])", R"(["8",null])", R"(["12","7"])", R"(["7"])",
                               R"(["7","12",null])", "[]", "", "null", "{}", R"(["7","12")"}) {
    EXPECT_FALSE(are_expected(proved, {expected})) << expected;
  }
}

TEST(ExpectedSignals, NoProofAnswersInputsThatDoNotSatisfyTheCircuit) {
  EXPECT_FALSE(are_expected("[]", {"null"}));
  EXPECT_TRUE(are_expected("[]", {"[]"})) << "a circuit can have no public signals";
}

}  // namespace
}  // namespace zkp::statement
