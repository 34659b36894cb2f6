#pragma once

#include <span>
#include <unordered_map>
#include <vector>

#include "base/os/pages.h"
#include "prover/circom/witness/machine/image.h"
#include "prover/circom/witness/machine/shortcuts.h"
#include "prover/circom/witness/unrolled/contents.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {

// The error for a program whose work depends on its inputs in a way that steps cannot follow.
inline base::Error cannot_unroll(std::string_view reason) {
  return {base::ErrorCode::failed_precondition, std::string(reason)};
}
inline base::Error unknown_index() {
  return cannot_unroll("an index or a size depends on an input");
}

// The memory of a program that is being unrolled. It has the program's own layout, and an element
// that depends on the inputs is a symbol (Element::kSymbol). So as long as all inputs take the same
// path, the interpreter's shortcuts can run the program. Reads and writes are for the current path.
class SymbolicMemory final : public SymbolOperators {
 public:
  // REQUIRES: `pages` come from reserve_memory(). The other arguments outlive this object, and
  // `path` is always the current path.
  SymbolicMemory(const Image& image, base::Pages pages, Graph& graph, Paths& paths,
                 const PathId& path);

  [[nodiscard]] std::span<std::uint8_t> bytes() const {
    return {pages_.data(), static_cast<std::size_t>(size_bytes_)};
  }
  void grow(std::uint64_t size_bytes);

  // Returns the known value, or a symbol that stands for one node.
  base::Result<Element> read_element(std::uint32_t address);
  // Reads the element at `offset` bytes after an address that is known or a choice.
  base::Result<Element> read_element(const HeldInteger& address, std::uint32_t offset = 0);
  base::Status write_element(std::uint32_t address, const Element& value);
  // REQUIRES: the element is known, or comes from element_of() or read_element().
  NodeId node_of(const Element& element);
  [[nodiscard]] Element element_of(NodeId node) const;

  base::Result<HeldInteger> read_integer(std::uint8_t opcode, std::uint64_t address);
  // Only aligned 32-bit words can be unknown, or have different values on different paths.
  base::Status write_integer(std::uint8_t opcode, std::uint64_t address, const HeldInteger& value);
  // Stores the words that have the same value on all paths as plain bytes again.
  // REQUIRES: the current path is Paths::kAlways.
  void settle();
  // Returns whether bytes() has all integers, as shortcuts need it.
  [[nodiscard]] bool is_settled() const { return words_.empty(); }

  [[nodiscard]] std::size_t version_count() const {
    return integers_.count() + elements_.count() + choices_.size();
  }

  // REQUIRES: the current path is Paths::kAlways.
  bool apply(FieldOperator op, const Element& a, const Element& b, Element& result) override;

 private:
  [[nodiscard]] bool is_node(const Element& element) const;
  base::Result<Element*> element_at(std::uint32_t address) const;
  std::uint32_t versions_of(const Element& element);
  HeldInteger choose(PathId path, const HeldInteger& a, const HeldInteger& b);

  base::Pages pages_;
  std::uint64_t size_bytes_;
  Graph& graph_;
  Paths& paths_;
  const PathId& path_;
  Versions<NodeId> elements_{paths_};
  Versions<HeldInteger> integers_{paths_};
  std::vector<Choice> choices_;
  // The newest version of each word that is unknown or differs between paths, by its address.
  std::unordered_map<std::uint64_t, std::uint32_t> words_;
  std::vector<std::uint64_t> unsettled_;  // The words that were written since the last settle().
};

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
