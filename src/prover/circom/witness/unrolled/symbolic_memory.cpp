#include "prover/circom/witness/unrolled/symbolic_memory.h"

#include <algorithm>

#include "base/size.h"
#include "prover/circom/witness/machine/integer_operators.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

constexpr std::uint32_t kMaxAlternatives = 256;  // The maximum size of a Choice.
constexpr std::size_t kWordBytes = 4;
constexpr std::uint8_t kLoadWord = 0x28;

base::Error outside_memory() { return cannot_unroll("a memory access is out of bounds"); }

// The value of a symbol is a node, or minus the index of its newest version if paths differ in it.
Element symbol(std::int64_t value) {
  return {.value = static_cast<std::int32_t>(value), .form = Element::kSymbol};
}

}  // namespace

SymbolicMemory::SymbolicMemory(const Image& image, base::Pages pages, Graph& graph, Paths& paths,
                               const PathId& path)
    : pages_(std::move(pages)),
      size_bytes_(image.memory_pages * Module::kPageBytes),
      graph_(graph),
      paths_(paths),
      path_(path) {
  for (const DataSegment& segment : image.data) {
    std::ranges::copy(segment.bytes, pages_.data() + segment.address);
  }
}

void SymbolicMemory::grow(std::uint64_t size_bytes) {
  pages_.grow(size_bytes);
  size_bytes_ = size_bytes;
}

// --- field elements --------------------------------------------------------------------------------

// The program is not trusted, and could write a symbol with any value.
bool SymbolicMemory::is_node(const Element& element) const {
  return element.is_symbol() && static_cast<std::uint32_t>(element.value) < graph_.nodes().size();
}

NodeId SymbolicMemory::node_of(const Element& element) {
  if (!element.is_long()) return graph_.small_constant(element.value);
  if (element.is_symbol()) return static_cast<NodeId>(element.value);
  return graph_.constant(element.standard());
}

Element SymbolicMemory::element_of(NodeId node) const {
  const auto known = graph_.constant_of(node);
  return known ? Element::from_standard(*known) : symbol(node);
}

bool SymbolicMemory::apply(FieldOperator op, const Element& a, const Element& b, Element& result) {
  const Element& right = is_unary(op) ? a : b;
  if ((a.is_symbol() && !is_node(a)) || (right.is_symbol() && !is_node(right))) return false;
  // These need a check of the divisor.
  if (op == FieldOperator::integer_divide || op == FieldOperator::modulo) return false;
  const NodeId left = node_of(a), node = graph_.operation(op, left, node_of(right));
  if (graph_.is_constant(node)) {
    result = element_of(node);
  } else {
    result.value = static_cast<std::int32_t>(node);
    result.form = Element::kSymbol;
  }
  return true;
}

base::Result<Element*> SymbolicMemory::element_at(std::uint32_t address) const {
  if (address + std::uint64_t{Element::kBytes} > size_bytes_) return outside_memory();
  return reinterpret_cast<Element*>(pages_.data() + address);
}

// Returns the index of the element's newest version. Its oldest one is for all paths.
std::uint32_t SymbolicMemory::versions_of(const Element& element) {
  if (!element.is_symbol() || is_node(element))
    return elements_.add(0, Paths::kAlways, node_of(element));
  const std::uint32_t newest = 0U - static_cast<std::uint32_t>(element.value);
  return newest < elements_.count() ? newest : 0;
}

base::Result<Element> SymbolicMemory::read_element(std::uint32_t address) {
  ZKP_TRY(Element* const stored, element_at(address));
  if (!stored->is_symbol() || is_node(*stored)) return *stored;
  const Element value = element_of(elements_.read(
      versions_of(*stored), path_, [&] { return graph_.constant(0); },
      [&](PathId path, NodeId a, NodeId b) {
        return a == b ? a : graph_.select(paths_.condition(path, path_), a, b);
      }));
  if (path_ == Paths::kAlways) *stored = value;
  return value;
}

base::Result<Element> SymbolicMemory::read_element(const HeldInteger& address,
                                                   std::uint32_t offset) {
  if (address.kind == HeldInteger::Kind::known) {
    return read_element(static_cast<std::uint32_t>(address.value) + offset);
  }
  if (address.kind != HeldInteger::Kind::choice) return unknown_index();
  const Choice& choice = choices_[base::to_size(address.value)];
  ZKP_TRY(const Element a, read_element(choice.a, offset));
  ZKP_TRY(const Element b, read_element(choice.b, offset));
  const NodeId condition = paths_.condition(choice.path, choice.within), if_so = node_of(a);
  return element_of(graph_.select(condition, if_so, node_of(b)));
}

base::Status SymbolicMemory::write_element(std::uint32_t address, const Element& value) {
  ZKP_TRY(Element* const stored, element_at(address));
  if (path_ == Paths::kAlways) {
    *stored = value;
  } else {
    const std::uint32_t older = versions_of(*stored);
    *stored = symbol(-std::int64_t{elements_.add(older, path_, node_of(value))});
  }
  if (!words_.empty()) words_.erase(address);
  return {};
}

// --- integers --------------------------------------------------------------------------------------

// Returns an integer that is `a` on `path`, and otherwise `b`.
HeldInteger SymbolicMemory::choose(PathId path, const HeldInteger& a, const HeldInteger& b) {
  const auto size_of = [&](const HeldInteger& integer) {
    if (integer.kind == HeldInteger::Kind::choice)
      return choices_[base::to_size(integer.value)].size;
    return integer.kind == HeldInteger::Kind::known ? 1 : kMaxAlternatives;
  };
  const std::uint32_t size = size_of(a) + size_of(b);
  if (a == b || size > kMaxAlternatives) return same_or_unknown(path, a, b);
  choices_.push_back({.path = path, .within = path_, .a = a, .b = b, .size = size});
  return {.kind = HeldInteger::Kind::choice, .value = choices_.size() - 1};
}

base::Result<HeldInteger> SymbolicMemory::read_integer(std::uint8_t opcode, std::uint64_t address) {
  const std::size_t size = size_of_access(opcode);
  if (address + size > size_bytes_) return outside_memory();
  const HeldInteger plain{.value = load(opcode, pages_.data() + address)};
  if (const auto word = words_.find(address); word != words_.end() && size == kWordBytes) {
    return integers_.read(
        word->second, path_, [&] { return plain; },
        [&](PathId path, const HeldInteger& a, const HeldInteger& b) {
          return choose(path, a, b);
        });
  }
  // Code that reads the bytes of an element looks at its form, and so learns that it is unknown.
  for (std::uint64_t at = address / kWordBytes * kWordBytes; at < address + size;
       at += kWordBytes) {
    if (words_.contains(at) || load(kLoadWord, pages_.data() + at) == Element::kSymbol)
      return HeldInteger{.kind = HeldInteger::Kind::unknown};
  }
  return plain;
}

base::Status SymbolicMemory::write_integer(std::uint8_t opcode, std::uint64_t address,
                                           const HeldInteger& value) {
  const std::size_t size = size_of_access(opcode);
  if (address + size > size_bytes_) return outside_memory();
  const bool known = value.kind == HeldInteger::Kind::known;
  if (path_ == Paths::kAlways && known) {
    store(opcode, pages_.data() + address, value.value);
    for (std::uint64_t at = address / kWordBytes * kWordBytes;
         !words_.empty() && at < address + size; at += kWordBytes) {
      words_.erase(at);
    }
    return {};
  }
  if (size != kWordBytes || address % kWordBytes != 0)
    return cannot_unroll("it stores a part of a number that depends on an input");
  std::uint32_t& newest = words_[address];
  newest = integers_.add(
      newest, path_,
      {.kind = value.kind, .value = known ? static_cast<std::uint32_t>(value.value) : value.value});
  unsettled_.push_back(address);
  return {};
}

void SymbolicMemory::settle() {
  for (const std::uint64_t address : unsettled_) {
    const auto word = words_.find(address);
    if (word == words_.end()) continue;
    const HeldInteger value = integers_.read(
        word->second, path_,
        [&] { return HeldInteger{.value = load(kLoadWord, pages_.data() + address)}; },
        same_or_unknown);
    if (value.kind != HeldInteger::Kind::known) continue;
    base::store_le(pages_.data() + address, static_cast<std::uint32_t>(value.value));
    words_.erase(word);
  }
  unsettled_.clear();
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
