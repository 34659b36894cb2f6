#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/input_errors.h"
#include "cluster/catalogue/testing.h"

// Tests the errors for wrong inputs, and the conversion of texts to field elements.
namespace zkp::cluster::catalogue {
namespace {

using namespace testing;  // NOLINT(google-build-using-namespace)

// The modulus r in decimal, r - 1, and r in hexadecimal.
constexpr const char* kModulus =
    "21888242871839275222246405745257275088548364400416034343698204186575808495617";
constexpr const char* kLargest =
    "21888242871839275222246405745257275088548364400416034343698204186575808495616";
constexpr const char* kModulusHex =
    "0x30644e72e131a029b85045b68181585d2833e84879b9709143e1f593f0000001";

struct Wrong {
  const char* circuit_type;
  Inputs inputs;
  testing::Texts pointers;
};

void expect_refused(const Wrong& wrong) {
  const base::Result<Shape> shape = shape_of(wrong.circuit_type, wrong.inputs);
  ASSERT_FALSE(shape.ok()) << shape->id() << " " << wrong.pointers[0];
  EXPECT_EQ(shape.error().code, base::ErrorCode::invalid_argument);
  testing::Texts pointers;
  for (const base::ErrorDetail& detail : shape.error().details) {
    pointers.push_back(detail.pointer);
    EXPECT_FALSE(detail.detail.empty());
  }
  EXPECT_THAT(pointers, ::testing::ElementsAreArray(wrong.pointers)) << shape.error().message;
  EXPECT_THAT(shape.error().message, ::testing::HasSubstr(wrong.pointers[0]));
}

TEST(Inputs, ReportsEachWrongPositionalInput) {
  const std::vector<Wrong> cases = {
      {"test", testing::positional({}, {}), {"/public_inputs"}},
      {"test",
       testing::positional({"1", kModulus, "2", kModulusHex}, {}),
       {"/public_inputs/1", "/public_inputs/3"}},
      {"test", testing::positional({"1"}, {"1"}), {"/private_inputs/0"}},
      {"test",
       testing::positional(testing::numbers(0, 1025), {}),
       {"/public_inputs", "/public_inputs"}},
      {"merkle_tree", testing::positional({}, {}), {"/public_inputs"}},
      {"merkle_tree",
       testing::positional(testing::numbers(0, 1000), testing::numbers(0, 25)),
       {"/private_inputs"}},
      {"merkle_tree",
       testing::positional({kModulus}, {"1", kModulus}),
       {"/public_inputs/0", "/private_inputs/1"}},
      {"merkle_proof",
       testing::positional({"1"}, {}),
       {"/private_inputs", "/private_inputs", "/private_inputs"}},
      {"merkle_proof", testing::positional({"1"}, {"1", "4", "3", "4"}), {"/private_inputs/1"}},
      {"merkle_proof", testing::positional({"1", "2"}, {"1", "0", "3"}), {"/public_inputs/1"}},
      {"merkle_proof",
       testing::positional({kModulus}, {"1", "0", kModulus}),
       {"/public_inputs/0", "/private_inputs/2"}},
      {"range_proof", testing::positional({"1"}, {"2", "3"}), {"/public_inputs"}},
      {"range_proof", testing::positional({"1", "2"}, {"2"}), {"/private_inputs"}},
      {"range_proof",
       testing::positional({"0", "18446744073709551616"}, {"1", "2"}),
       {"/public_inputs/1"}},
      {"range_proof",
       testing::positional({"low", "1"}, {"", kModulus}),
       {"/public_inputs/0", "/private_inputs/0", "/private_inputs/1"}},
      {"range_proof",
       testing::positional({"5", "1", "2", "3"}, {"2", "3", "4"}),
       {"/public_inputs/3", "/private_inputs/2"}},
      {"addition", testing::positional({}, {"1"}), {"/private_inputs"}},
      {"addition",
       testing::positional({"1", "1"}, {"1", kModulus, "1"}),
       {"/public_inputs/1", "/private_inputs/2", "/private_inputs/1"}},
      {"poseidon_preimage", testing::positional({}, {}), {"/private_inputs"}},
      {"poseidon_preimage",
       testing::positional({}, testing::numbers(0, 17)),
       {"/private_inputs", "/private_inputs"}},
  };
  for (const Wrong& wrong : cases) expect_refused(wrong);
}

TEST(Inputs, ReportsEachWrongNamedInput) {
  const std::vector<Wrong> cases = {
      {"test", testing::named({}), {"/inputs/x"}},
      {"test", testing::named({testing::one("x", "1")}), {"/inputs/x", "/inputs/x"}},
      {"test",
       testing::named(
           {testing::list("x", {"1"}), testing::list("y", {"1"}), testing::one("a/b~c", "1")}),
       {"/inputs/y", "/inputs/a~1b~0c"}},
      {"test",
       testing::named({testing::list("x", {"1"}), testing::list("x", {"2"})}),
       {"/inputs/x"}},
      {"test", testing::named({testing::list("x", {"0", kModulus})}), {"/inputs/x/1"}},
      {"merkle_tree", testing::named({}), {"/inputs/public_leaves"}},
      {"merkle_tree",
       testing::named({testing::list("hidden_leaves", testing::numbers(0, 1025))}),
       {"/inputs/hidden_leaves", "/inputs/public_leaves"}},
      {"merkle_proof",
       testing::named({testing::list("leaves", {"1", "2", "3"}), testing::one("leaf_index", "3")}),
       {"/inputs/leaf_index"}},
      {"merkle_proof",
       testing::named({testing::list("leaves", {}), testing::one("leaf_index", "0")}),
       {"/inputs/leaves"}},
      {"merkle_proof",
       testing::named({testing::list("leaves", {"1", "2"})}),
       {"/inputs/leaf_index"}},
      {"merkle_proof",
       testing::named({testing::list("leaves", {"1", "2"}), testing::one("leaf_index", "0"),
                       testing::one("leaf", "1")}),
       {"/inputs/leaves"}},
      {"merkle_proof",
       testing::named(
           {testing::list("leaves", {"1", kModulus}), testing::one("leaf_index", "first")}),
       {"/inputs/leaf_index", "/inputs/leaves/1"}},
      {"merkle_proof",
       testing::named({testing::list("siblings", testing::numbers(1, 65)),
                       testing::one("leaf_index", "0"), testing::one("leaf", "1")}),
       {"/inputs/siblings", "/inputs/siblings"}},
      {"range_proof",
       testing::named(
           {testing::one("min", "1"), testing::one("max", "2"), testing::one("value", "1")}),
       {"/inputs/salt"}},
      {"range_proof",
       testing::named({testing::list("min", {"1"}), testing::one("max", "-1"),
                       testing::one("value", "1.5"), testing::one("salt", "s")}),
       {"/inputs/min", "/inputs/max", "/inputs/value"}},
      {"range_proof",
       testing::named({testing::one("commitment", kModulus), testing::one("min", "0"),
                       testing::one("max", "1"), testing::one("value", "18446744073709551616"),
                       testing::one("salt", kModulus)}),
       {"/inputs/commitment", "/inputs/value", "/inputs/salt"}},
  };
  for (const Wrong& wrong : cases) expect_refused(wrong);
}

TEST(Inputs, ErrorsContainNoPrivateValues) {
  const std::string secret =
      "98765432109876543210987654321098765432109876543210987654321098765432"
      "1098765432109876543210";
  for (const CatalogueEntry& entry : catalogue()) {
    for (std::size_t count = 0; count < 20; ++count) {
      const Inputs inputs = testing::positional({}, testing::Texts(count, secret));
      const base::Result<Shape> shape = shape_of(entry.name, inputs);
      ASSERT_FALSE(shape.ok());
      EXPECT_THAT(shape.error().message, ::testing::Not(::testing::HasSubstr("9876543210")));
      for (const base::ErrorDetail& detail : shape.error().details) {
        EXPECT_THAT(detail.detail, ::testing::Not(::testing::HasSubstr("9876543210")));
      }
    }
  }
}

TEST(Inputs, LimitsTheNumberOfErrors) {
  const Inputs inputs = testing::positional(testing::Texts(1024, kModulus), {});
  EXPECT_EQ(shape_of("test", inputs).error().details.size(), base::InputErrors::kMaxDetails);
}

std::string decimal(std::string_view text) { return field_element_of_text(text)->to_decimal(); }

TEST(ElementText, ReadsNumbers) {
  EXPECT_EQ(decimal("0"), "0");
  EXPECT_EQ(decimal("007"), "7");
  EXPECT_EQ(decimal("0xfF"), "255");
  EXPECT_EQ(decimal("0x" + std::string(100, '0') + "a"), "10");
  EXPECT_EQ(decimal(std::string(100, '0') + "12"), "12");
  EXPECT_EQ(decimal(kLargest), kLargest);
}

TEST(ElementText, HashesOtherText) {
  // The expected values come from Python:
  //   int.from_bytes(hashlib.sha256(text.encode()).digest()[:31], "big")
  EXPECT_EQ(decimal("secret1"),
            "160903042460308550490807131169986537640046798689499777748752519788138781559");
  EXPECT_EQ(decimal("0x"),
            "292035393684233703847540269691539236905429629836440201264133314102047129239");
  EXPECT_EQ(decimal("ff"),
            "10005783413229967506908847599649251609117285908619394925172812119243957141");
  EXPECT_EQ(decimal("0xfg"),
            "439999839068940966653191462197062906348250756582877031957093208417668247176");
  EXPECT_EQ(decimal(""),
            "402294282224820691521621923135083292147655861907023574192888269535608066744");
}

TEST(ElementText, RefusesOtherSpellingsOfNumbers) {
  for (const char* text : {"-1", "+5", " 5", "1 ", "5.0", "-.5", "1e3", "1e999", "0X05", "0b101",
                           "1,000", "1,000.5", "1 2 3", "1_000"})
    EXPECT_FALSE(field_element_of_text(text).ok()) << text;
  for (const char* text : {"1.2.3", "inf", "5 apples", "-", "2027-01-05"})
    EXPECT_TRUE(field_element_of_text(text).ok()) << text;
}

TEST(ElementText, AStoredTaskKeepsTheMeaningWithWhichItWasAccepted) {
  const Inputs inputs = testing::positional({"123e4567"}, {});
  EXPECT_FALSE(shape_of("test", inputs).ok());
  const auto shape = shape_of("test", testing::positional({"1"}, {}));
  EXPECT_EQ(public_signals_of(*shape, inputs).value().back().to_decimal(),
            "122886134149722800283793287478935526712148566269196668764294805067186516733");
}

TEST(ElementText, RefusesNumbersThatAreNotBelowTheModulus) {
  for (const std::string& text :
       {std::string(kModulus), std::string(kModulusHex), "0x1" + std::string(64, '0'),
        "0x" + std::string(64, 'f'), std::string(78, '9'), std::string(10000, '1')}) {
    EXPECT_EQ(field_element_of_text(text).error().code, base::ErrorCode::invalid_argument) << text;
  }
}

}  // namespace
}  // namespace zkp::cluster::catalogue
