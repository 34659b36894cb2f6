#include "prover/circom/witness/graphs/graph_file.h"

#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include "prover/circom/formats/test_files.h"
#include "prover/circom/witness/inputs/name_hash.h"
#include "prover/math/field/integer.h"

namespace zkp::prover::circom::witness {
namespace {

using math::Fr;
using testing::HasSubstr;

std::vector<Uint256> wires_of(base::ByteView file, std::string_view json, bool is_uniform = false) {
  const Witness witness =
      GraphFile::read(file).value().calculate(read_inputs_json(json).value(), is_uniform).value();
  return {witness.reveal().begin(), witness.reveal().end()};
}

std::string refusal_of(base::ByteView file, const Limits& limits = {}) {
  if (!GraphFile::recognizes(file)) return "it is no graph";
  const auto graph = GraphFile::read(file, limits);
  return graph.ok() ? "it is accepted" : graph.error().message;
}

// Writes a graph of circom-witness-rs. Its nodes 0 and 1 are the constant 1 and the input x, and
// its wires are the constant, the last node and x.
class RustGraph {
 public:
  RustGraph() {
    numbers({2, 32, 1});
    nodes_.resize(nodes_.size() + 31);
    numbers({0, 1});
  }
  RustGraph& node(std::initializer_list<std::uint64_t> content) {
    ++count_;
    return numbers(content);
  }
  RustGraph& constant(const Uint256& value) {
    node({2, sizeof value});
    const auto bytes = std::bit_cast<std::array<std::uint8_t, sizeof value>>(value);
    nodes_.insert(nodes_.end(), bytes.begin(), bytes.end());
    return *this;
  }
  RustGraph& call(std::string_view name, std::initializer_list<std::uint64_t> arguments) {
    node({4, name.size()});
    nodes_.insert(nodes_.end(), name.begin(), name.end());
    return numbers({arguments.size()}).numbers(arguments);
  }
  [[nodiscard]] base::Bytes bytes(std::uint64_t size_of_x = 1,
                                  std::size_t further_wires = 0) const {
    RustGraph file;
    file.nodes_.clear();
    file.numbers({count_});
    file.nodes_.insert(file.nodes_.end(), nodes_.begin(), nodes_.end());
    file.numbers({3 + further_wires, 0, count_ - 1, 1});
    file.nodes_.resize(file.nodes_.size() + further_wires);
    return file.numbers({1, hash_of_name("x"), 1, size_of_x}).nodes_;
  }
  [[nodiscard]] Fr operator()(const Fr& x) const {
    return Fr::from_standard(wires_of(bytes(), R"({"x": ")" + x.to_decimal() + "\"}")[1]);
  }

 private:
  RustGraph& numbers(std::initializer_list<std::uint64_t> list) {
    for (std::uint64_t number : list) {
      for (; number >= 0x80; number >>= 7) nodes_.push_back(std::uint8_t(number | 0x80));
      nodes_.push_back(std::uint8_t(number));
    }
    return *this;
  }

  base::Bytes nodes_;
  std::uint64_t count_ = 2;
};

const std::vector<Uint256> kProduct = {{1}, {178}, {5}, {7}, {35}};

TEST(Graphs, OfBothVersionsGiveTheWitnessOfCircom) {
  for (const char* name : {"graphs/product.wcd", "graphs/product-002.wcd"})
    EXPECT_EQ(wires_of(test_file(name), R"({"y": 7, "x": 5})"), kProduct) << name;
}

TEST(Graphs, TakeBusesByTheirFieldsOrAsOneList) {
  const base::Bytes file = test_file("graphs/buses-002.wcd");
  EXPECT_EQ(wires_of(file, R"({"path": {"points": [{"y": 7, "x": 5}]}})"), kProduct);
  EXPECT_EQ(wires_of(file, R"({"path": [5, 7]})"), kProduct);
}

TEST(Graphs, CalculateEachOperatorLikeSnarkjs) {
  const base::Bytes file = test_file("graphs/operators.wcd");
  for (const auto& row : nlohmann::json::parse(test_file("programs/operators.json"))) {
    const std::string json = nlohmann::json{{"a", row[0]}, {"b", row[1]}}.dump();
    for (const bool is_uniform : {false, true}) {
      const std::vector<Uint256> wires = wires_of(file, json, is_uniform);
      for (std::size_t i = 0; i < 25; ++i) {
        EXPECT_EQ(wires[1 + i], math::integer_of_text(row[2 + i].get<std::string>())->residue)
            << "out[" << i << "] for " << json;
      }
    }
  }
}

TEST(Graphs, NameWrongInputsButNotTheirValues) {
  const GraphFile graph = GraphFile::read(test_file("graphs/product.wcd")).value();
  const auto message = [&](std::string_view json) {
    return graph.calculate(read_inputs_json(json).value(), false).error().message;
  };
  EXPECT_THAT(message(R"({"x": 5})"), HasSubstr("Missing: y"));
  EXPECT_THAT(message(R"({"x": 5, "y": 7, "extra": 1})"), HasSubstr("extra"));
  EXPECT_THAT(message(R"({"x": [987654, 1], "y": 7})"),
              testing::AllOf(HasSubstr("x"), testing::Not(HasSubstr("987654"))));
}

TEST(Graphs, AreRefusedIfTheyAreCutAndSurviveAnyChangedByte) {
  const Inputs inputs = read_inputs_json(R"({"x": 5, "y": 7})").value();
  for (const base::Bytes& file :
       {test_file("graphs/product.wcd"), test_file("graphs/product-002.wcd"),
        test_file("graphs/buses-002.wcd"), RustGraph().call("bbf_inv_3", {1}).bytes()}) {
    EXPECT_EQ(refusal_of(file), "it is accepted");
    for_each_truncation(file, [](base::ByteView cut) {
      EXPECT_NE(refusal_of(cut), "it is accepted") << cut.size() << " bytes";
    });
    for_each_flip(file, [&](base::ByteView changed) {
      if (!GraphFile::recognizes(changed)) return;
      const auto graph = GraphFile::read(changed);
      if (graph.ok()) return (void)graph->calculate(inputs, false);
      EXPECT_EQ(graph.error().subject, base::Subject::wasm) << graph.error().message;
    });
  }
}

TEST(Graphs, KeepToTheLimits) {
  const base::Bytes file = test_file("graphs/operators.wcd");
  EXPECT_THAT(refusal_of(file, {.module_bytes = 100}), HasSubstr("the size of the graph"));
  EXPECT_THAT(refusal_of(file, {.memory_bytes = 100}), HasSubstr("the graph's nodes"));
  EXPECT_THAT(refusal_of(RustGraph().bytes(1 << 30)), HasSubstr("the graph's inputs"));
  EXPECT_THAT(refusal_of(RustGraph().bytes(1, 2000), {.memory_bytes = 100'000}),
              HasSubstr("the graph's wires"));
  RustGraph roots;
  for (int i = 0; i < 5001; ++i) roots.call("bbf_sqrt_unchecked", {0});
  EXPECT_THAT(refusal_of(roots.bytes()), HasSubstr("the graph's roots"));
}

TEST(Graphs, NameANodeThatCannotRun) {
  EXPECT_THAT(refusal_of(RustGraph().node({3, 0, 1, 2}).bytes()),
              HasSubstr("node 2 of the graph uses node 2, which does not come before it"));
  EXPECT_THAT(refusal_of(RustGraph().node({3, 99, 1, 1}).bytes()), HasSubstr("operator 99"));
  EXPECT_THAT(refusal_of(RustGraph().node({0, 2}).bytes()), HasSubstr("does not declare"));
  EXPECT_THAT(refusal_of(RustGraph().call("bbf_mine_1", {1}).bytes()),
              HasSubstr("calls bbf_mine, which only its project's own code has"));
}

TEST(Graphs, HaveTheFunctionsThatProjectsSupply) {
  base::SeededRandom random(1);
  const RustGraph inverse = RustGraph().call("bbf_inv_12", {1, 0}),
                  symbol = RustGraph().call("bbf_legendre_0", {1}),
                  root = RustGraph().call("bbf_sqrt_unchecked_7", {1, 0, 0, 0, 0, 0, 0, 0, 0}),
                  second_bit = RustGraph().call("bbf_bit_1", {1, 0});
  EXPECT_EQ(inverse(Fr::zero()), Fr::zero());
  EXPECT_EQ(root(Fr::zero()), Fr::zero());
  // These are the roots of arkworks, which TACEO calls.
  for (const int number : {1, -2, -3, -4, -5, 6, -7, 8, 9, -10, 11, 12}) {
    const Fr wanted = Fr::from_standard(from_signed(number));
    EXPECT_EQ(root(wanted.squared()), wanted) << number;
  }
  for (int i = 0; i < 10; ++i) {
    const Fr x = Fr::random(random), no_square = x.squared() * Fr::from_u64(5);
    EXPECT_EQ(inverse(x) * x, Fr::one());
    EXPECT_EQ(symbol(x.squared()), Fr::one());
    EXPECT_EQ(symbol(no_square), -Fr::one());
    EXPECT_EQ(root(x.squared()).squared(), x.squared());
    EXPECT_EQ(root(no_square), Fr::zero());
    EXPECT_EQ(second_bit(x), Fr::from_u64(x.to_standard()[0] >> 1 & 1));
  }
}

}  // namespace
}  // namespace zkp::prover::circom::witness
