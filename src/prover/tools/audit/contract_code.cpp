// Checks the code of a Solidity verifier.
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "prover/circom/formats/generic/sym.h"
#include "prover/circom/formats/prime.h"
#include "prover/systems/flaws.h"
#include "prover/tools/audit/checks.h"
#include "prover/tools/solidity/contract.h"
#include "prover/tools/solidity/key_in_contract.h"

namespace zkp::prover::tools::audit::inline ZKP_CURVE {
namespace {

using solidity::SourceTokens;

constexpr const char* kExportAgain =
    "Export it again with `zkp zkey export solidityverifier`, which needs the .zkey";

// Returns whether the code visibly fails to check that public signals are below the modulus r.
bool omits_range_check(const AuditedKey& key, const SourceTokens& code) {
  // zkp's contracts have this loop.
  if (code.has("mstore(add(input, #), signal)")) {
    return !code.has("lt(signal, r)") && !code.has("lt(signal, R)");
  }
  // Its earlier contracts have this one, and may still be deployed.
  if (code.has("calldataload(add(signals, i))")) {
    return !code.has("lt(calldataload(add(signals, i)), R)");
  }
  // Since 0.7, snarkjs checks each signal in a call of its own. Before, it checked them in a loop.
  if (code.has("vk.alfa1 =")) return !code.has("input[i] <") && !code.has("input[i] >=");
  if (!code.has("function checkField(") && !code.has("g1_mulAccC(")) return false;
  if (!code.has("lt(v, r)") && !code.has("lt(v, q)")) return true;
  std::set<std::string_view> offsets;
  for (const SourceTokens::Match& call : code.find_all("checkField(calldataload(add(@, #)))")) {
    offsets.insert(call[1]);
  }
  for (std::size_t i = key.public_count(); i-- > 0;) {
    if (!offsets.contains(std::to_string(32 * i))) return true;
  }
  return false;
}

// Without a range check, the verifier accepts x + r in place of the signal x. A contract that
// stores x as a nullifier then takes x + r for a new one.
void audit_range_of_groth16_signals(const AuditedKey& key, const SourceTokens& code,
                                    Report& report) {
  const std::string order = circom::decimal_modulus<math::Fr>();
  const std::string order_in_hex = fmt::format(
      "0x{:016x}", fmt::join(math::Fr::kModulus.rbegin(), math::Fr::kModulus.rend(), ""));
  if (key.public_count() == 0) return;
  if ((!code.has(order) && !code.has(order_in_hex)) || omits_range_check(key, code)) {
    report.error(
        "aliased_signals", key.file,
        fmt::format("it does not check that each public signal is below r, so a nullifier can be "
                    "spent twice. It was edited, or comes from snarkjs 0.1.14 or older. {}",
                    kExportAgain));
  } else if (code.has("function checkField(v) { if iszero(lt(v, q))")) {
    report.warning(
        "aliased_signals", key.file,
        fmt::format("like contracts of snarkjs 0.7.0 to 0.7.3, it also accepts x + r for a "
                    "public signal x below 2^127. {}",
                    kExportAgain));
  }
}

void audit_plonkish_code(const AuditedKey& key, const SourceTokens& code, Report& report) {
  if (code.has("keccak256(add(pProof, pA), 192)")) {
    report.error("weak_transcript", key.file,
                 fmt::format("like contracts of snarkjs up to 0.4.15, it does not hash the public "
                             "signals, so anyone can forge proofs (\"Frozen Heart\"). {}",
                             kExportAgain));
  } else if (code.has("verifyProof(bytes memory")) {
    report.error(
        "outdated_contract", key.file,
        fmt::format("snarkjs 0.6 or older wrote it. It refuses the proofs of later versions and "
                    "of zkp, and lacks checks that these have. {}",
                    kExportAgain));
  } else if (key.public_count() > 0 && !code.has("are_scalars(signals_at,")) {
    report.warning(
        "aliased_signals", key.file,
        fmt::format("snarkjs' contracts for this proof system do not check that public signals "
                    "are below r. {}, or check that in the calling contract",
                    kExportAgain));
  }
}

// Repeats the contract's own warnings. Its export saw the .zkey, which shows more flaws than the
// numbers in the contract.
void audit_exported_warnings(const AuditedFile& contract, Report& report) {
  constexpr std::string_view kMark = "// WARNING: ";
  std::string_view text = base::as_text(contract.bytes);
  for (auto at = text.find(kMark); at != std::string_view::npos; at = text.find(kMark)) {
    text.remove_prefix(at + kMark.size());
    const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    if (systems::mentions_flaw(line)) {
      report.error("exported_warning", contract, fmt::format("it says: {}", line));
    }
    text.remove_prefix(line.size());
  }
}

// REQUIRES: the code is that of zkp, apart from what ContractOptions change.
void audit_additions(const AuditedKey& contract, const SourceTokens& code,
                     const AuditedFiles& files, Report& report) {
  const std::optional<AuditedFile>& sym = files.sym;
  // The constructor of a parent could deploy any other code.
  for (const SourceTokens::Match& parent : code.find_all("is @ {")) {
    const auto imported = files.imports.find(contract.file.name);
    const std::string claim =
        fmt::format("{}, which {} inherits, is", parent[0], contract.file.name);
    if (imported == files.imports.end()) {
      report.needs_file(fmt::format(
          "Whether {} only an interface: put its file where the import names it.", claim));
    } else if (code.find_all("import").size() == 1 &&
               code.has(fmt::format("import {{ {} }}", parent[0])) &&
               SourceTokens(base::as_text(imported->second.bytes))
                   .has(fmt::format("interface {}", parent[0]))) {
      report.checked.push_back(
          fmt::format("{} only an interface in {}.", claim, imported->second.name));
    } else {
      report.warning("unknown_code", contract.file,
                     fmt::format("it inherits {}, which is no interface in {}", parent[0],
                                 imported->second.name));
    }
  }
  constexpr std::string_view kPlace = "uint256 internal constant @ = # ;";
  if (!code.has("library @ {")) return;
  const auto names = prover::circom::read_public_names(sym ? base::as_text(sym->bytes) : "",
                                                       contract.public_count());
  if (!sym || !names.ok()) {
    report.not_checked.push_back(fmt::format(
        "Whether {} names the right places of the public signals: give the circuit's .sym.",
        contract.file.name));
    return;
  }
  const std::string wanted = solidity::contract_for(contract.json, {}, {.signals = *names});
  if (code.find_all(kPlace) == SourceTokens(wanted).find_all(kPlace)) return;
  report.error("mismatch", contract.file,
               fmt::format("its places of the public signals are not those of {}", sym->name));
}

}  // namespace

void audit_contract_code(const AuditedKey& contract, const AuditedFiles& files, bool is_strict,
                         Report& report) {
  audit_exported_warnings(contract.file, report);
  const SourceTokens code(base::as_text(contract.file.bytes));
  if (math::Fq::kBytes > 32 && !code.has(solidity::kPackedKey)) {
    return report.error("wrong_curve", contract.file,
                        fmt::format("its code is for BN254 and its key for {}, as snarkjs exports "
                                    "it, so no compiler accepts it. {}",
                                    math::curve_constants::kTitle, kExportAgain));
  }
  const std::string exported = solidity::contract_for(contract.json);
  if (code.has_code_of(SourceTokens(exported))) {
    report.checked.push_back(fmt::format("{} has the code that zkp exports.", contract.file.name));
    return audit_additions(contract, code, files, report);
  }
  const bool is_from_zkp = code.has("bool valid") || code.has("are_scalars(");
  if (is_from_zkp || is_strict) {
    report.warning("unknown_code", contract.file,
                   fmt::format("its code is not what this version of zkp exports, so it may accept "
                               "other proofs. {}, or review it",
                               kExportAgain));
  }
  if (contract.is_groth16()) {
    audit_range_of_groth16_signals(contract, code, report);
  } else {
    audit_plonkish_code(contract, code, report);
  }
  report.not_checked.push_back(
      fmt::format("The code of {}, apart from known faults. It is not what this version of zkp "
                  "exports, and may not even use its key.",
                  contract.file.name));
}

}  // namespace zkp::prover::tools::audit::inline ZKP_CURVE
