#include "prover/circom/witness/graphs/graph_file.h"

#include <algorithm>

#include "prover/circom/witness/graphs/witness_rs.h"
#include "prover/circom/witness/graphs/witnesscalc.h"
#include "prover/circom/witness/unrolled/stored_steps.h"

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

base::Bytes GraphFile::store() const {
  base::ArrayWriter out;
  out.add(std::vector{math::Fr::kModulus});
  out.add(std::vector{graph_.first_slot});
  out.add(std::vector(inputs().all().begin(), inputs().all().end()));
  out.add(std::vector{graph_.names.size()});
  for (const std::string& name : graph_.names) out.add(std::vector(name.begin(), name.end()));
  write_steps(graph_.steps, out);
  return std::move(out).to_bytes();
}

std::optional<GraphFile> GraphFile::restore(base::ByteView stored) {
  base::ArrayReader in(stored);
  if (in.copy<Uint256>() != std::vector{math::Fr::kModulus}) return std::nullopt;
  const auto first_slot = in.view<std::uint32_t>();
  auto declared = in.copy<DeclaredInput>();
  const auto name_count = in.view<std::size_t>();
  if (first_slot.size() != 1 || name_count.size() != 1 || name_count[0] > stored.size())
    return std::nullopt;
  CompiledGraph graph;
  while (graph.names.size() < name_count[0])
    graph.names.emplace_back(base::as_text(in.view<std::uint8_t>()));
  const auto steps = read_steps(in);
  if (!steps || !in.is_complete() || steps->inputs.size() != 1) return std::nullopt;
  graph.first_slot = first_slot[0];
  graph.inputs = {std::move(declared),
                  static_cast<std::uint32_t>(steps->inputs[0].size - graph.first_slot)};
  if (!graph.inputs.are_known()) return std::nullopt;
  graph.steps = std::move(*steps);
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
