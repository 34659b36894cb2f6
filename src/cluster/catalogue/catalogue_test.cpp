#include "cluster/catalogue/catalogue.h"

#include <algorithm>

#include <gmock/gmock.h>

#include "cluster/catalogue/testing.h"

namespace zkp::cluster::catalogue {
namespace {

namespace circom = prover::circom;
namespace math = prover::math;

using namespace testing;  // NOLINT(google-build-using-namespace)

std::vector<math::Fr> public_part(const circom::Witness& witness, std::size_t count) {
  std::vector<math::Fr> signals;
  for (std::size_t i = 1; i <= count; ++i) {
    signals.push_back(math::Fr::from_standard(witness.reveal()[i]));
  }
  return signals;
}

testing::Texts decimals(std::span<const math::Fr> elements) {
  testing::Texts texts;
  for (const math::Fr& element : elements) texts.push_back(element.to_decimal());
  return texts;
}

TEST(Catalogue, SolvesWhatItBuilds) {
  for (const testing::Case& example : testing::good_cases()) {
    const base::Result<Shape> shape = shape_of(example.circuit_type, example.inputs);
    ASSERT_TRUE(shape.ok()) << example.shape << ": " << shape.error().message;
    EXPECT_EQ(shape->id(), example.shape);
    const base::Result<circom::ConstraintSystem> system = build(*shape);
    ASSERT_TRUE(system.ok()) << example.shape;
    const base::Result<circom::Witness> witness = solve(*shape, example.inputs);
    ASSERT_TRUE(witness.ok()) << example.shape << ": " << witness.error().message;
    EXPECT_TRUE(circom::check_satisfied(*system, *witness).ok()) << example.shape;
    const std::vector<math::Fr> signals = public_part(*witness, system->public_count());
    if (!example.public_signals.empty()) {
      EXPECT_EQ(decimals(signals), example.public_signals) << example.shape;
    }
    EXPECT_EQ(public_signals_of(*shape, example.inputs).value(), signals) << example.shape;
    EXPECT_EQ(wire_count(*shape).value(), witness->size()) << example.shape;
    EXPECT_EQ(public_signal_count(*shape), signals.size()) << example.shape;
  }
}

TEST(Catalogue, BuildsTheSameSystemEachTime) {
  const Shape shape{.circuit_type = "merkle_tree", .sizes = {3, 2}};
  const circom::ConstraintSystem first = build(shape).value();
  const circom::ConstraintSystem second = build(shape).value();
  EXPECT_EQ(first.a.terms, second.a.terms);
  EXPECT_EQ(first.b.terms, second.b.terms);
  EXPECT_EQ(first.c.terms, second.c.terms);
}

// If a number changes, all stored keys of the family become invalid.
TEST(Catalogue, KeepsItsConstraintCounts) {
  const auto count_of = [](std::string_view id) {
    return build(Shape::parse(id).value()).value().constraint_count();
  };
  EXPECT_EQ(count_of("test/3"), 3);
  EXPECT_EQ(count_of("addition"), 1);
  EXPECT_EQ(count_of("poseidon_preimage/2"), 240);
  EXPECT_EQ(count_of("range_proof"), 4 * 65 + 240);
  EXPECT_EQ(count_of("merkle_proof/20"), 20 * 242);
  EXPECT_EQ(count_of("merkle_tree/3,2"), 6 * 240);  // One of the seven nodes hashes only zeros.
  EXPECT_EQ(count_of("merkle_tree/512,512"), 1023 * 240);
}

TEST(Catalogue, DescribesWhatItBuilds) {
  for (const CatalogueEntry& entry : catalogue()) {
    EXPECT_EQ(find_entry(entry.name), &entry);
    const Shape shape = Shape::parse(entry.example_shape).value();
    EXPECT_EQ(shape.circuit_type, entry.name);
    const circom::ConstraintSystem system = build(shape).value();
    std::size_t signals = 0;
    for (const std::string_view signal : entry.public_signals) {
      signals += signal.ends_with("[]") ? shape.sizes.at(0) : 1;
    }
    EXPECT_EQ(system.public_count(), signals) << entry.name;
    EXPECT_LE(system.public_output_count, 1) << entry.name;
    // A single value after a list could not be set in the positional form, because the list takes
    // all remaining values.
    for (const bool is_private : {false, true}) {
      std::vector<bool> lists;
      for (const InputField& field : entry.fields) {
        if (field.is_private == is_private) lists.push_back(field.is_list);
      }
      EXPECT_TRUE(std::ranges::is_sorted(lists)) << entry.name;
    }
    EXPECT_FALSE(entry.statement.empty());
  }
  EXPECT_EQ(find_entry("merkle"), nullptr);
}

TEST(Catalogue, NumbersWiresAsCircomDoes) {
  const Shape shape{.circuit_type = "range_proof", .sizes = {}};
  const circom::ConstraintSystem system = build(shape).value();
  EXPECT_EQ(system.public_output_count, 1);
  EXPECT_EQ(system.public_input_count, 2);
  EXPECT_EQ(system.private_input_count, 2);
  const circom::Witness witness =
      solve(shape, testing::positional({"18", "65"}, {"42", "7"})).value();
  // The wires are the constant 1, commitment, min, max, value and salt.
  EXPECT_EQ(witness.reveal()[0], (math::Uint256{1, 0, 0, 0}));
  EXPECT_EQ(witness.reveal()[2], (math::Uint256{18, 0, 0, 0}));
  EXPECT_EQ(witness.reveal()[3], (math::Uint256{65, 0, 0, 0}));
  EXPECT_EQ(witness.reveal()[4], (math::Uint256{42, 0, 0, 0}));
  EXPECT_EQ(witness.reveal()[5], (math::Uint256{7, 0, 0, 0}));
}

TEST(Catalogue, RefusesUnknownShapes) {
  for (const char* id :
       {"test", "test/0", "test/1025", "test/1,1", "merkle_tree/1", "merkle_tree/0,0",
        "merkle_tree/1024,1", "merkle_tree/4294967295,1", "merkle_tree/1,1,1", "merkle_proof",
        "merkle_proof/0", "merkle_proof/65", "range_proof/1", "addition/2", "poseidon_preimage/0",
        "poseidon_preimage/17"}) {
    const base::Result<circom::ConstraintSystem> system = build(Shape::parse(id).value());
    ASSERT_FALSE(system.ok()) << id;
    EXPECT_EQ(system.error().code, base::ErrorCode::invalid_argument) << id;
  }
  EXPECT_EQ(build(Shape{"marble_tree", {3, 2}}).error().code, base::ErrorCode::not_found);
}

TEST(Catalogue, SolvesOnlyForTheInputsShape) {
  const base::Result<circom::Witness> witness =
      solve(Shape{"merkle_tree", {2, 2}}, testing::positional({"1", "2"}, {"3"}));
  EXPECT_EQ(witness.error().code, base::ErrorCode::invalid_argument);
}

TEST(Catalogue, SaysWhichPartOfAStatementIsFalse) {
  struct False {
    const char* circuit_type;
    Inputs inputs;
    const char* part;
  };
  const std::string edge = "18446744073709551615";
  const std::vector<False> cases = {
      {"range_proof", testing::positional({"18", "65"}, {"17", "7"}), "the value is below min"},
      {"range_proof", testing::positional({"18", "65"}, {"66", "7"}), "the value is above max"},
      {"range_proof", testing::positional({"65", "18"}, {"42", "7"}), "the value is below min"},
      {"range_proof", testing::positional({"1", edge}, {"0", "7"}), "the value is below min"},
      {"range_proof", testing::positional({"0", "0"}, {edge, "7"}), "the value is above max"},
      {"range_proof", testing::positional({"1", "18", "65"}, {"42", "7"}),
       "commitment does not match"},
      {"merkle_proof", testing::positional({"1"}, {"10", "3", "11", "22"}), "root does not match"},
      {"merkle_proof",
       testing::named({testing::list("leaves", {"1"}), testing::one("leaf_index", "0"),
                       testing::one("root", "1")}),
       "root does not match"},
      {"addition", testing::positional({"13"}, {"5", "7"}), "sum does not match"},
      {"poseidon_preimage", testing::positional({"1"}, {"1", "2"}), "digest does not match"},
  };
  for (const False& example : cases) {
    const base::Result<Shape> shape = shape_of(example.circuit_type, example.inputs);
    ASSERT_TRUE(shape.ok()) << example.circuit_type;
    const base::Result<circom::Witness> witness = solve(*shape, example.inputs);
    ASSERT_FALSE(witness.ok()) << example.part;
    EXPECT_EQ(witness.error().code, base::ErrorCode::failed_precondition);
    EXPECT_THAT(witness.error().message, ::testing::HasSubstr(example.part));
    EXPECT_EQ(public_signals_of(*shape, example.inputs).error().code,
              base::ErrorCode::failed_precondition);
  }
}

}  // namespace
}  // namespace zkp::cluster::catalogue
