#include "prover/audit/unused_signals.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "prover/curve/same_ratio.h"
#include "prover/formats/generic/sym.h"
#include "prover/formats/r1cs_layout.h"
#include "prover/systems/groth16/formats/zkey_layout.h"

namespace zkp::prover::audit {
namespace {

// Records which wires the constraints use, from wire 0 to the last public signal.
struct Uses {
  std::vector<bool> is_used;
  std::uint32_t wire_count = 0;
  std::uint32_t output_count = 0;  // 0 if the file does not tell outputs from inputs

  void add(std::uint32_t wire) {
    if (wire < is_used.size()) is_used[wire] = true;
  }
};

base::Result<Uses> uses_in_r1cs(base::ByteView r1cs) {
  ZKP_TRY(const auto layout, formats::R1csLayout::parse(r1cs));
  Uses uses{std::vector<bool>(layout.public_count() + 1), layout.wire_count,
            layout.public_output_count};
  formats::R1csRows rows(layout);
  for (std::uint64_t i = 0; i < std::uint64_t{3} * layout.constraint_count; ++i) {
    ZKP_CHECK(rows.next([&](const formats::R1csTerm& term) {
      if (term.coefficient != field::Uint256{}) uses.add(term.wire);
    }));
  }
  return uses;
}

// Each public signal has one term in a row of its own. The key has no matrix C, but IC[i] is
// (beta A_i + alpha B_i + C_i) / gamma, so a pairing shows whether C_i is zero.
base::Result<Uses> uses_in_groth16_key(base::ByteView zkey) {
  ZKP_TRY(const auto layout, groth16::ZkeyLayout::parse(zkey));
  ZKP_TRY(const auto header, layout.read_header(formats::PointChecks::subgroup));
  const groth16::VerifyingKey& key = header.verifying;
  std::vector<std::uint64_t> term_counts(key.ic.size());
  for (std::uint32_t i = 0; i < layout.coefficient_count; ++i) {
    if (const std::uint32_t wire = layout.term(i).wire; wire < key.ic.size()) ++term_counts[wire];
  }
  Uses uses{std::vector<bool>(key.ic.size()), layout.wire_count};
  const auto a = base::UnalignedSpan<curve::G1Affine>::of_bytes(layout.a);
  for (std::uint32_t wire = 1; wire < key.ic.size(); ++wire) {
    if (term_counts[wire] > 1 ||
        !curve::same_ratio({a[wire], key.ic[wire]}, {key.gamma2, key.beta2})) {
      uses.add(wire);
    }
  }
  return uses;
}

// Each public signal has one of the first gates for itself.
base::Result<Uses> uses_in_gates(base::ByteView zkey, const plonkish::Dialect& dialect) {
  ZKP_TRY(const auto key, plonkish::Key::parse(zkey, dialect));
  Uses uses{std::vector<bool>(key.table().public_count + 1), key.wire_count};
  for (const auto& column : key.wires) {
    for (std::size_t row = key.table().public_count; row < column.size(); ++row)
      uses.add(column[row]);
  }
  return uses;
}

// Such as "2 (main.fee), 3 (main.relayer)", with the numbers that they have in public.json, from 1 on.
std::string list_unused(const Uses& uses, std::size_t first, std::size_t last,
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

}  // namespace

base::Status audit_public_signals(const Files& files, const Key* zkey, Report& report) {
  if (!files.r1cs && zkey == nullptr) {
    report.needs_file("Whether constraints use each public signal: give the .r1cs.");
    return {};
  }
  const File& file = files.r1cs ? *files.r1cs : zkey->file;
  const auto uses = [&] {
    if (files.r1cs) return uses_in_r1cs(file.bytes);
    const plonkish::System* system = zkey->universal_system();
    return system != nullptr ? uses_in_gates(file.bytes, system->dialect())
                             : uses_in_groth16_key(file.bytes);
  }();
  if (!uses.ok()) return file.blame(uses.error());
  std::vector<std::string> names;
  if (files.sym) {
    auto read = formats::read_wire_names(base::as_text(files.sym->bytes), uses->wire_count);
    if (!read.ok()) return files.sym->blame(std::move(read).error());
    names = *std::move(read);
  }
  const std::string outputs = list_unused(*uses, 1, uses->output_count, names);
  const std::string others =
      list_unused(*uses, uses->output_count + 1, uses->is_used.size() - 1, names);
  if (!outputs.empty()) {
    report.error(
        "unused_output", file,
        fmt::format("no constraint uses these outputs, so a prover can give them any value: {}. "
                    "Assign them with <==, not <--",
                    outputs));
  }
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

}  // namespace zkp::prover::audit
