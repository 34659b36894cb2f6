#include "apps/zkp/shared/circuit_size.h"

#include <bit>
#include <map>

#include <fmt/format.h>

#include "cli/output/answer.h"
#include "prover/tools/explain/names.h"

namespace zkp::apps {
namespace {

// Components by their names.
using SizeTable = std::map<std::string, ComponentSize, std::less<>>;

std::string with_any_index(std::string_view instance) {
  std::string name;
  for (std::size_t open = 0; (open = instance.find('[')) != std::string_view::npos;) {
    name.append(instance.substr(0, open)).append("[*]");
    instance.remove_prefix(std::min(instance.find(']', open), instance.size() - 1) + 1);
  }
  return name.append(instance);
}

std::vector<ComponentSize> with_totals(const SizeTable& own) {
  SizeTable totals;
  for (const auto& [name, size] : own) {
    for (std::string_view part = name; !part.empty() && size.constraints > 0;
         part = tools::explain::parent_of(part)) {
      ComponentSize& total = totals[std::string(part)];
      total = {std::string(part), total.constraints + size.constraints, total.linear + size.linear};
    }
  }
  // A component sorts by the sizes and names of all that it is in, from `main` on.
  std::map<std::vector<std::pair<std::size_t, std::string_view>>, ComponentSize> sorted;
  for (const auto& [name, size] : totals) {
    decltype(sorted)::key_type key;
    for (std::string_view part = name; !part.empty(); part = tools::explain::parent_of(part))
      key.emplace(key.begin(), SIZE_MAX - totals.find(part)->second.constraints, part);
    sorted[std::move(key)] = size;
  }
  std::vector<ComponentSize> list;
  for (auto& [key, size] : sorted) list.push_back(std::move(size));
  return list;
}

}  // namespace

base::Result<std::vector<ComponentSize>> count_by_component(
    const R1csFile& r1cs, std::span<const prover::circom::Symbol> symbols) {
  struct WireUse {
    ComponentSize* owner = nullptr;
    std::uint32_t uses = 0;
    std::int32_t depth = 0;
  };
  SizeTable own;
  std::vector<WireUse> wires(std::size_t{r1cs.header.wire_count} + 1, {&own["main"]});
  const tools::explain::Owners owners(symbols);
  for (const prover::circom::Symbol& symbol : symbols.subspan(1)) {
    if (!symbol.wire || *symbol.wire >= wires.size()) continue;
    const std::string_view owner = owners.owner_of(symbol);
    wires[*symbol.wire] = {&own[with_any_index(owner)], 0,
                           static_cast<std::int32_t>(std::ranges::count(owner, '.'))};
  }
  ZKP_CHECK(
      r1cs.tools.for_each_constraint(r1cs.bytes(), [&](std::span<const std::uint32_t> used, bool) {
        for (const std::uint32_t wire : used) ++wires[wire].uses;
      }));
  ZKP_CHECK(r1cs.tools.for_each_constraint(
      r1cs.bytes(), [&](std::span<const std::uint32_t> used, bool is_linear) {
        const auto rank = [&](std::uint32_t wire) {
          return std::pair(wires[wire].uses, -wires[wire].depth);
        };
        ComponentSize& size = *wires[used.empty() ? 0 : std::ranges::min(used, {}, rank)].owner;
        ++size.constraints;
        size.linear += is_linear ? 1 : 0;
      }));
  return with_totals(own);
}

std::vector<std::string> advice_on_size(const R1csFile& r1cs) {
  constexpr std::uint64_t kMinSaving = 1000;  // A smaller saving is not worth anybody's attention.
  const std::uint64_t count = r1cs.header.constraint_count;
  std::uint64_t linear = 0;
  const auto add = [&](std::span<const std::uint32_t>, bool is_linear) {
    linear += is_linear ? 1 : 0;
  };
  if (!r1cs.tools.for_each_constraint(r1cs.bytes(), add).ok()) return {};
  // The domain has a row for each constraint, each public signal and the constant 1.
  const std::uint64_t rows = count + r1cs.header.public_count() + 1;
  const std::uint64_t half = std::bit_ceil(rows) / 2, excess = rows - half;
  const auto text = [](std::uint64_t number) {
    return cli::count_text(static_cast<double>(number));
  };
  std::vector<std::string> advice;
  if (linear >= kMinSaving && 10 * linear >= count) {
    advice.push_back(fmt::format(
        "{} of the {} constraints are linear. For Groth16, circom's --O2 removes nearly all of "
        "them{}.",
        text(linear), text(count), linear >= excess ? ", which would halve the domain" : ""));
  }
  if (half >= kMinSaving && 8 * excess <= half) {
    advice.push_back(
        fmt::format("With {} fewer constraints or public signals, Groth16's domain would have {} "
                    "rows in place of "
                    "{}, so keys would be smaller and proofs faster.",
                    text(excess), text(half), text(2 * half)));
  }
  return advice;
}

}  // namespace zkp::apps
