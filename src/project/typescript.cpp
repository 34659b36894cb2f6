#include "project/typescript.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "project/signal_pointer.h"

namespace zkp::project {
namespace {

// Nested lists and objects, whose leaves are the places of the signals.
using SignalTree = nlohmann::ordered_json;

SignalTree tree_of(std::span<const std::string> names) {
  SignalTree tree = SignalTree::object();
  for (std::size_t place = 0; place < names.size(); ++place)
    tree[pointer_of_signal(names[place])] = place;
  return tree;
}

std::string type_of(const SignalTree& node, std::string_view leaf) {
  if (node.is_number()) return std::string(leaf);
  if (node.is_array()) return type_of(node[0], leaf) + "[]";
  std::string text = "{";
  for (const auto& [name, member] : node.items())
    text += fmt::format(" {}: {};", name, type_of(member, leaf));
  return text + " }";
}

std::string members_of(const SignalTree& tree, std::string_view leaf) {
  std::string text;
  for (const auto& [name, member] : tree.items()) {
    std::string lengths;
    for (const SignalTree* list = &member; list->is_array(); list = &list->front())
      lengths += fmt::format("[{}]", list->size());
    if (!lengths.empty()) text += fmt::format("  /** {}{} */\n", name, lengths);
    text += fmt::format("  {}: {};\n", name, type_of(member, leaf));
  }
  return text;
}

std::string expression_of(const SignalTree& node) {
  if (node.is_number()) return fmt::format("signals[{}]!", node.dump());
  if (node.is_array() && node[0].is_number())
    return fmt::format("signals.slice({}, {})", node[0].dump(),
                       node[0].get<std::size_t>() + node.size());
  std::vector<std::string> parts;
  for (const auto& [name, member] : node.items())
    parts.push_back((node.is_array() ? "" : name + ": ") + expression_of(member));
  const std::string list = fmt::to_string(fmt::join(parts, ", "));
  return node.is_array() ? "[" + list + "]" : "{ " + list + " }";
}

}  // namespace

std::string typescript_for(const std::string& circuit, std::span<const std::string> inputs,
                           std::span<const std::string> public_signals) {
  const SignalTree signals = tree_of(public_signals);
  return fmt::format(R"(// `zkp build` writes this file for the circuit {0}.

export type Value = bigint | number | string;

export type Inputs = {{
{1}}};

export type PublicSignals = {{
{2}}};

/** Gives the public signals of a proof their names. */
export function nameSignals(signals: readonly string[]): PublicSignals {{
  if (signals.length !== {3}) throw new RangeError(`{0} has {3} public signals, got ${{signals.length}}`);
  return {4};
}}
)",
                     circuit, members_of(tree_of(inputs), "Value"), members_of(signals, "string"),
                     public_signals.size(), expression_of(signals));
}

}  // namespace zkp::project
