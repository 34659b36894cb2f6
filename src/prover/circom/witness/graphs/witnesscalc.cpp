#include "prover/circom/witness/graphs/witnesscalc.h"

#include <algorithm>

#include "prover/circom/witness/inputs/name_hash.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

constexpr std::string_view kMagic = "wtns.graph.";
constexpr std::size_t kVersionBytes = 3, kHeadBytes = kMagic.size() + kVersionBytes + 8;

// A field of a message. These messages have only numbers and blocks of bytes.
struct Field {
  std::uint32_t id = 0;
  bool is_block = false;
  std::uint32_t number = 0;
  base::ByteView block;
};

// Calls `visit` for each field, and returns false if the message is malformed.
template <class Visit>
bool for_fields(base::ByteView message, const Visit& visit) {
  constexpr std::uint32_t kNumber = 0, kBlock = 2;
  WasmReader reader(message);
  while (!reader.at_end()) {
    const std::uint32_t tag = reader.u32();
    Field field{.id = tag >> 3, .is_block = (tag & 7) == kBlock};
    if (field.is_block) {
      field.block = reader.block();
    } else {
      field.number = reader.u32();
    }
    if (reader.failed() || (!field.is_block && (tag & 7) != kNumber)) return false;
    visit(field);
  }
  return true;
}

// The first four fields of a message, by their ids. Writers omit fields that are 0 or empty.
struct MessageFields {
  explicit MessageFields(base::ByteView message) {
    bool has_known_ids = true;
    is_valid = for_fields(message, [&](const Field& field) {
      has_known_ids = has_known_ids && field.id - 1 < fields.size();
      if (has_known_ids) fields[field.id - 1] = field;
    });
    is_valid = is_valid && has_known_ids;
  }
  const Field& operator[](std::size_t id) const { return fields[id - 1]; }

  std::array<Field, 4> fields;
  bool is_valid;
};

NodeId unary(std::uint32_t op, NodeId a, GraphBuilder& builder) {
  enum : std::uint8_t { kNegate, kIdentity, kLogicalNot, kBitNot, kSquareRoot };
  switch (op) {
    case kNegate:
      return builder.operation(FieldOperator::negate, a, a);
    case kIdentity:
      return a;
    case kLogicalNot:
      return builder.graph().opposite(a);
    case kBitNot:
      return builder.operation(FieldOperator::bit_not, a, a);
    case kSquareRoot: {  // This is the root that is at most r / 2.
      const NodeId root = builder.square_root(a);
      const NodeId is_large =
          builder.operation(FieldOperator::less, root, builder.graph().constant(0));
      return builder.graph().select(is_large, builder.operation(FieldOperator::negate, root, root),
                                    root);
    }
    default:
      return builder.refuse(fmt::format("has the unknown operator {}", op));
  }
}

NodeId binary(std::uint32_t op, NodeId a, NodeId b, GraphBuilder& builder) {
  using enum FieldOperator;
  static constexpr auto kOperators = std::to_array<FieldOperator>(
      {multiply,   divide,     add,         subtract, power,         integer_divide,   modulo,
       equal,      not_equal,  less,        greater,  less_or_equal, greater_or_equal, logical_and,
       logical_or, shift_left, shift_right, bit_or,   bit_and,       bit_xor});
  if (op < kOperators.size()) return builder.operation(kOperators[op], a, b);
  return builder.refuse(fmt::format("has the unknown operator {}", op));
}

NodeId read_node(base::ByteView message, GraphBuilder& builder) {
  enum : std::uint8_t { kInput = 1, kConstant, kUnary, kBinary, kTernary };
  Field only;
  unsigned count = 0;
  const bool is_valid = for_fields(message, [&](const Field& field) { only = field, ++count; });
  const MessageFields node(only.block);
  if (!is_valid || count != 1 || !only.is_block || !node.is_valid)
    return builder.refuse("is malformed");
  const auto operand = [&](std::size_t id) { return builder.earlier(node[id].number); };
  switch (only.id) {
    case kInput:
      return builder.slot(node[1].number);
    case kConstant: {
      const MessageFields value(node[1].block);
      return value.is_valid ? builder.constant(value[1].block) : builder.refuse("is malformed");
    }
    case kUnary:
      return unary(node[1].number, operand(2), builder);
    case kBinary: {
      const NodeId a = operand(2);
      return binary(node[1].number, a, operand(3), builder);
    }
    case kTernary: {
      if (node[1].number != 0) break;
      const NodeId condition = builder.graph().truth(operand(2)), if_true = operand(3);
      return builder.graph().select(condition, if_true, operand(4));
    }
    default:
      break;
  }
  return builder.refuse("is of an unknown kind");
}

// Almost all nodes are binary operations, with their fields in order. Returns nothing for others.
std::optional<NodeId> read_usual_node(base::ByteView message, GraphBuilder& builder) {
  constexpr std::uint8_t kBinaryBlock = 4 << 3 | 2;
  if (message.size() < 2 || message.size() > 0x80 || message[0] != kBinaryBlock ||
      message[1] != message.size() - 2)
    return std::nullopt;
  WasmReader reader(message.subspan(2));
  const auto field = [&](unsigned id) {
    if (reader.at_end() || reader.rest().front() != id << 3) return 0U;
    reader.byte();
    return reader.u32();
  };
  const std::uint32_t op = field(1), a = field(2), b = field(3);
  if (reader.failed() || !reader.at_end()) return std::nullopt;
  const NodeId first = builder.earlier(a);
  return binary(op, first, builder.earlier(b), builder);
}

struct Metadata {
  std::vector<std::uint32_t> wires;
  GraphInputs inputs;      // Only version 1 has these.
  base::ByteView signals;  // Only version 2 has these.
  base::ByteView prime;    // Without a prime, the curve is BN254.
};

base::Result<Metadata> read_metadata(base::ByteView message) {
  enum : std::uint8_t { kWires = 1, kInput, kPrime, kSignals = 5 };
  Metadata metadata;
  bool has_valid_fields = true;
  const bool is_valid = for_fields(message, [&](const Field& field) {
    if (field.id == kWires) {
      const auto add = [&](std::uint32_t node) {
        if (metadata.wires.size() <= GraphBuilder::kMaxWires) metadata.wires.push_back(node);
      };
      if (!field.is_block) add(field.number);
      WasmReader list(field.block);
      while (!list.at_end()) add(list.u32());
      has_valid_fields = has_valid_fields && !list.failed();
    } else if (field.id == kInput) {
      constexpr std::size_t kMaxNameBytes = 100;
      const MessageFields entry(field.block), place(entry[2].block);
      has_valid_fields = has_valid_fields && entry.is_valid && place.is_valid &&
                         metadata.inputs.declared.size() < GraphBuilder::kMaxSlots;
      if (!has_valid_fields) return;
      metadata.inputs.declared.push_back({.name_hash = hash_of_name(base::as_text(entry[1].block)),
                                          .size = place[2].number,
                                          .signal = place[1].number});
      if (place[2].number != 0)
        metadata.inputs.names.push_back(printable(entry[1].block, kMaxNameBytes));
    } else if (field.id == kPrime) {
      metadata.prime = MessageFields(field.block)[1].block;
    } else if (field.id == kSignals) {
      metadata.signals = field.block;
    }
  });
  if (!is_valid || !has_valid_fields) return invalid_module("the graph's metadata is malformed");
  std::ranges::sort(metadata.inputs.names);  // The file has them in a random order.
  return metadata;
}

}  // namespace

bool is_witnesscalc_graph(base::ByteView file) { return base::as_text(file).starts_with(kMagic); }

base::Result<CompiledGraph> read_witnesscalc_graph(base::ByteView file, const Limits& limits) {
  const base::Error incomplete = invalid_module("the graph is incomplete, or its end is damaged");
  if (file.size() < kHeadBytes + 8) return incomplete;
  const std::string version = printable(file.subspan(kMagic.size()), kVersionBytes);
  if (version != "001" && version != "002")
    return invalid_module(fmt::format("the graph has the version {}, want 001 or 002", version));
  const base::ByteView body = file.first(file.size() - 8);
  const auto offset = base::load_le<std::uint64_t>(&file[body.size()]);
  if (offset < kHeadBytes || offset > body.size()) return incomplete;
  const auto end_of_nodes = static_cast<std::size_t>(offset);
  WasmReader last(body.subspan(end_of_nodes));
  const base::ByteView message = last.block();
  if (last.failed() || !last.at_end()) return incomplete;
  ZKP_TRY(Metadata metadata, read_metadata(message));
  ZKP_CHECK(check_prime_of_graph(metadata.prime));
  if (version == "002") {
    ZKP_TRY(metadata.inputs, read_witnesscalc_signals(metadata.signals));
  }

  WasmReader nodes(body.first(end_of_nodes).subspan(kHeadBytes));
  const auto count = base::load_le<std::uint64_t>(&file[kHeadBytes - 8]);
  ZKP_TRY(GraphBuilder builder, GraphBuilder::start(count, nodes.rest().size(), limits));
  for (std::uint64_t i = 0; i < count; ++i) {
    const base::ByteView node = nodes.block();
    const std::optional<NodeId> usual = read_usual_node(node, builder);
    ZKP_CHECK(builder.add(usual ? *usual : read_node(node, builder)));
  }
  if (!nodes.at_end()) return invalid_module("the graph has more nodes than it claims");
  return std::move(builder).finish(metadata.wires, std::move(metadata.inputs));
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
