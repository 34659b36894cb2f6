// Lists the parts of each file that can change without any finding.
#include <fmt/format.h>

#include "prover/circom/formats/generic/outline.h"
#include "prover/circom/formats/ptau_layout.h"
#include "prover/circom/formats/r1cs_layout.h"
#include "prover/tools/audit/checks.h"

namespace zkp::prover::tools::audit::inline ZKP_CURVE {
namespace {

void list_part(const AuditedFile& file, std::string_view part, Report& report) {
  report.not_checked.push_back(fmt::format("In {}: {}.", file.name, part));
}

void list_other_sections(const AuditedFile& file, const std::function<bool(std::uint32_t)>& is_read,
                         Report& report) {
  constexpr std::uint64_t kSectionHeadBytes = 12;
  const circom::Outline outline = circom::outline_of(file.bytes).value();
  std::uint64_t end = 0;
  for (const auto& section : outline.sections) {
    end = std::max(end, section.offset + kSectionHeadBytes + section.size_bytes);
    if (section.id != 0 && is_read(section.id)) continue;
    list_part(file, fmt::format("section {}, which zkp does not use", section.id), report);
  }
  if (end == file.bytes.size()) return;
  list_part(file, fmt::format("{} bytes after the last section", file.bytes.size() - end), report);
}

void list_parts_of_zkey(const AuditedKey& key, Report& report) {
  if (key.is_compact) return;
  if (!base::as_text(key.file.bytes).starts_with(circom::kZkeyFile.magic))
    return list_part(key.file, "the matrix C and the six counts beside the matrices", report);
  list_other_sections(
      key.file, [&](std::uint32_t id) { return id <= key.setup.section_count(); }, report);
  if (!key.is_groth16()) return;
  list_part(
      key.file,
      "the names of the contributors in section 10, and whether the mark of a beacon was removed",
      report);
}

void list_parts_of_ptau(const AuditedFile& ptau, Report& report) {
  constexpr std::uint32_t kContributions = 7, kFirstBases = 12, kLastBases = 15;
  const auto layout = circom::PtauLayout::parse_whole(ptau.bytes);
  const bool has_bases = layout.ok() && layout->has_bases();
  const auto is_read = [&](std::uint32_t id) {
    return id <= kContributions || (has_bases && id >= kFirstBases && id <= kLastBases);
  };
  list_other_sections(ptau, is_read, report);
  if (has_bases && layout->file.section(kFirstBases)->size() > layout->lagrange_tau_g1.size()) {
    list_part(ptau, "the further copies of the largest basis in section 12", report);
  }
  list_part(ptau,
            "the names and the hashes of the contributions in section 7, and whether the mark of a "
            "beacon was removed",
            report);
}

}  // namespace

void list_unread_parts(const AuditedFiles& files, std::span<const AuditedKey> keys,
                       Report& report) {
  for (const AuditedKey& key : keys) {
    if (key.form == AuditedKey::Form::zkey) list_parts_of_zkey(key, report);
    if (key.form == AuditedKey::Form::contract) {
      list_part(key.file, "comments, strings, pragmas and the name of the contract", report);
    }
  }
  if (files.ptau) list_parts_of_ptau(*files.ptau, report);
  if (!files.r1cs) return;
  list_other_sections(
      *files.r1cs, [](std::uint32_t id) { return id <= circom::r1cs_section::kLabels; }, report);
  list_part(*files.r1cs,
            "the labels in section 3, and how section 1 counts labels, inputs and outputs", report);
}

}  // namespace zkp::prover::tools::audit::inline ZKP_CURVE
