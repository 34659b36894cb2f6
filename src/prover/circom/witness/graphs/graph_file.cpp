#include "prover/circom/witness/graphs/graph_file.h"

#include <algorithm>

#include "prover/circom/witness/graphs/witness_rs.h"
#include "prover/circom/witness/graphs/witnesscalc.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

// Returns the end of an error's message that names the inputs without any value, or nothing.
std::string text_of_missing(std::span<const std::string> names, const Inputs& inputs) {
  constexpr std::size_t kMaxNames = 50;
  std::string text;
  for (const std::string& name : names.first(std::min(names.size(), kMaxNames))) {
    const auto is_given = [&](const Input& input) { return outer_name(input.name) == name; };
    if (std::ranges::none_of(inputs, is_given))
      text += (text.empty() ? ". Missing: " : ", ") + name;
  }
  return text;
}

}  // namespace

bool GraphFile::recognizes(base::ByteView file) {
  return is_witnesscalc_graph(file) || is_witness_rs_graph(file);
}

base::Result<GraphFile> GraphFile::read(base::ByteView file, const Limits& limits) {
  if (file.size() > limits.module_bytes)
    return module_over_limit("the size of the graph", file.size(), limits.module_bytes);
  ZKP_TRY(CompiledGraph graph, is_witnesscalc_graph(file) ? read_witnesscalc_graph(file, limits)
                                                          : read_witness_rs_graph(file, limits));
  return GraphFile(std::move(graph));
}

base::Result<Witness> GraphFile::calculate(const Inputs& inputs, bool is_uniform,
                                           const math::Kernels* kernels) const {
  ZKP_CHECK(check_inputs(inputs));
  const auto arranged = graph_.inputs.arrange(inputs);
  if (!arranged.ok()) {
    base::Error error = arranged.error();
    error.message += text_of_missing(graph_.names, inputs);
    return error;
  }
  base::SecretVector<Uint256> slots(graph_.first_slot + arranged->size());
  std::ranges::copy(arranged->reveal(), slots.reveal_mutable().begin() + graph_.first_slot);
  auto witness = run(graph_.steps, slots.reveal(), is_uniform, kernels);
  ZKP_ASSERT(witness.has_value());  // A graph has no checks.
  return *std::move(witness);
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
