#include "prover/circom/witness/graphs/witness_rs.h"

#include <algorithm>

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

enum RsNode : std::uint8_t { kRsInput, kRsBigEndianConstant, kRsConstant, kRsOperation, kRsCall };

// A graph can call functions that its host supplies. We have those of the projects that we know.
// Their names end with a number, as in "bbf_inv_4", and their variables follow their arguments.
NodeId call(std::string_view name, std::span<const NodeId> arguments, GraphBuilder& builder) {
  if (const std::size_t end = name.find_last_not_of("0123456789");
      end < name.size() && name[end] == '_')
    name = name.substr(0, end);
  const auto is = [&](std::string_view known, std::size_t count) {
    return name == known && arguments.size() >= count;
  };
  Graph& graph = builder.graph();
  if (is("bbf_inv", 1)) return builder.operation(FieldOperator::invert, arguments[0], arguments[0]);
  if (is("bbf_bit", 2) || is("bbf_num_2_bits_helper", 2)) {
    const NodeId shifted =
        builder.operation(FieldOperator::shift_right, arguments[0], arguments[1]);
    return builder.operation(FieldOperator::bit_and, shifted, graph.constant(1));
  }
  if (is("bbf_legendre", 1)) {
    return builder.operation(FieldOperator::power, arguments[0],
                             graph.constant(shift_right(math::Fr::kModulus, 1)));
  }
  if (is("bbf_sqrt_unchecked", 1)) return builder.square_root(arguments[0]);
  if (is("bbf_sqrt_input", 3)) {
    const NodeId has_no_root =
        builder.operation(FieldOperator::equal, arguments[0], graph.constant(from_signed(-1)));
    return graph.select(has_no_root, arguments[2], arguments[1]);
  }
  constexpr std::size_t kMaxNameBytes = 100;
  return builder.refuse(
      fmt::format("calls {}, which only its project's own code has: use the .wasm instead",
                  printable(base::as_bytes(name), kMaxNameBytes)));
}

NodeId read_operation(WasmReader& reader, GraphBuilder& builder) {
  using enum FieldOperator;
  // The second operator is a multiplication in Montgomery form, which no graph uses.
  static constexpr auto kOperators = std::to_array<FieldOperator>(
      {multiply,    multiply,    add,           subtract,         equal,      not_equal,
       less,        greater,     less_or_equal, greater_or_equal, logical_or, shift_left,
       shift_right, bit_and,     negate,        invert,           divide,     modulo,
       power,       logical_and, integer_divide});
  const std::uint32_t op = reader.u32();
  const NodeId a = builder.earlier(reader.u32()), b = builder.earlier(reader.u32());
  if (op != 1 && op < kOperators.size()) return builder.operation(kOperators[op], a, b);
  return builder.refuse(fmt::format("has the unknown operator {}", op));
}

NodeId read_node(WasmReader& reader, GraphBuilder& builder) {
  switch (reader.u32()) {
    case kRsInput:
      return builder.slot(reader.u32());
    case kRsBigEndianConstant: {
      const base::ByteView bytes = reader.block();
      return builder.constant(base::Bytes(bytes.rbegin(), bytes.rend()));
    }
    case kRsConstant:
      return builder.constant(reader.block());
    case kRsOperation:
      return read_operation(reader, builder);
    case kRsCall: {
      const std::string_view name = base::as_text(reader.block());
      std::vector<NodeId> arguments;
      for (std::uint32_t left = reader.u32(); left > 0 && !reader.failed(); --left) {
        const NodeId argument = builder.earlier(reader.u32());
        if (arguments.size() < 3) arguments.push_back(argument);  // No function reads more.
      }
      return call(name, arguments, builder);
    }
    default:
      return builder.refuse("is of an unknown kind");
  }
}

}  // namespace

// The first node is the constant 1.
bool is_witness_rs_graph(base::ByteView file) {
  constexpr std::array<std::uint8_t, 32> kOne = {1};
  WasmReader reader(file);
  return reader.u32() > 0 && reader.u32() == kRsConstant &&
         std::ranges::equal(reader.block(), kOne);
}

base::Result<CompiledGraph> read_witness_rs_graph(base::ByteView file, const Limits& limits) {
  ZKP_CHECK(check_prime_of_graph({}));
  const base::Error incomplete = invalid_module("the graph is incomplete, or its end is damaged");
  WasmReader reader(file);
  const std::uint32_t count = reader.u32();
  ZKP_TRY(GraphBuilder builder, GraphBuilder::start(count, file.size(), limits));
  for (std::uint32_t i = 0; i < count; ++i) {
    const NodeId node = read_node(reader, builder);
    if (reader.failed()) return incomplete;
    ZKP_CHECK(builder.add(node));
  }
  std::vector<std::uint32_t> wires;
  for (std::uint32_t left = reader.u32(); left > 0 && !reader.failed(); --left) {
    const std::uint32_t node = reader.u32();
    if (wires.size() <= GraphBuilder::kMaxWires) wires.push_back(node);
  }
  GraphInputs inputs;
  for (std::uint32_t left = reader.u32(); left > 0 && !reader.failed(); --left) {
    if (inputs.declared.size() == GraphBuilder::kMaxSlots)
      return module_over_limit("the number of the graph's inputs", GraphBuilder::kMaxSlots + left,
                               GraphBuilder::kMaxSlots);
    DeclaredInput input{.name_hash = reader.u64()};
    input.signal = reader.u32();
    input.size = reader.u32();
    inputs.declared.push_back(input);
  }
  if (reader.failed() || !reader.at_end()) return incomplete;
  return std::move(builder).finish(wires, std::move(inputs));
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
