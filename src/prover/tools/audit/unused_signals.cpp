// Finds the public signals that no constraint uses.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/os/file.h"
#include "prover/circom/formats/generic/sym.h"
#include "prover/circom/formats/r1cs_layout.h"
#include "prover/tools/audit/audit.h"
#include "prover/tools/audit/checks.h"

namespace zkp::prover::tools::audit::inline ZKP_CURVE {
namespace {

base::Result<WireUses> uses_in_r1cs(base::ByteView r1cs, void (*evict)(base::ByteView) = nullptr) {
  constexpr std::uint64_t kRowsPerEviction = 1 << 13;
  ZKP_TRY(const auto layout, circom::R1csLayout::parse(r1cs));
  WireUses uses{std::vector<bool>(layout.public_count() + 1), layout.wire_count,
                layout.public_output_count};
  circom::R1csRows rows(layout);
  for (std::uint64_t i = 0; i < std::uint64_t{3} * layout.constraint_count; ++i) {
    ZKP_CHECK(rows.next([&](const circom::R1csTerm& term) {
      if (term.coefficient != math::Uint256{}) uses.add(term.wire);
    }));
    if (evict != nullptr && i % kRowsPerEviction == 0) evict(r1cs);
  }
  return uses;
}

// Returns a text such as "2 (main.fee), 3 (main.relayer)", with positions in public.json from 1.
std::string list_unused(const WireUses& uses, std::size_t first, std::size_t last,
                        const std::vector<std::string>& names) {
  constexpr std::size_t kMaxListed = 20;
  std::vector<std::string> listed;
  std::size_t count = 0;
  for (std::size_t wire = first; wire <= last; ++wire) {
    if (uses.is_used[wire] || ++count > kMaxListed) continue;
    const bool has_name = wire < names.size() && !names[wire].empty();
    listed.push_back(has_name ? fmt::format("{} ({})", wire, names[wire]) : std::to_string(wire));
  }
  if (count > kMaxListed) listed.push_back(fmt::format("and {} more", count - kMaxListed));
  return fmt::format("{}", fmt::join(listed, ", "));
}

std::string describe_unused_outputs(const WireUses& uses, const std::vector<std::string>& names) {
  const std::string outputs = list_unused(uses, 1, uses.output_count, names);
  if (outputs.empty()) return {};
  return fmt::format(
      "no constraint uses these outputs, so a prover can give them any value: {}. Assign them with "
      "<==, not <--",
      outputs);
}

}  // namespace

base::Result<std::string> find_unused_outputs(base::ByteView mapped_r1cs) {
  ZKP_TRY(const WireUses uses, uses_in_r1cs(mapped_r1cs, base::MappedFile::evict));
  return describe_unused_outputs(uses, {});
}

base::Status audit_public_signals(const AuditedFiles& files, const AuditedKey* zkey,
                                  Report& report) {
  if (!files.r1cs && zkey == nullptr) {
    report.needs_file("Whether constraints use each public signal: give the .r1cs.");
    return {};
  }
  const AuditedFile& file = files.r1cs ? *files.r1cs : zkey->file;
  const auto uses = files.r1cs ? uses_in_r1cs(file.bytes) : zkey->setup.wire_uses(file.bytes);
  if (!uses.ok()) return file.add_name(uses.error());
  std::vector<std::string> names;
  if (files.sym) {
    auto read = circom::read_wire_names(base::as_text(files.sym->bytes), uses->wire_count);
    if (!read.ok()) return files.sym->add_name(std::move(read).error());
    names = *std::move(read);
  }
  const std::string outputs = describe_unused_outputs(*uses, names);
  const std::string others =
      list_unused(*uses, uses->output_count + 1, uses->is_used.size() - 1, names);
  if (!outputs.empty()) report.error("unused_output", file, outputs);
  if (!others.empty()) {
    report.warning(
        "unused_signal", file,
        fmt::format("no constraint uses the public signals at these positions: {}. A prover can "
                    "choose their values, though nobody can change them in a finished proof",
                    others));
    if (!files.r1cs) report.needs_file("Whether an unused signal is an output: give the .r1cs.");
  }
  if (outputs.empty() && others.empty()) {
    report.checked.emplace_back("Constraints use each public signal.");
  }
  return {};
}

}  // namespace zkp::prover::tools::audit::inline ZKP_CURVE
