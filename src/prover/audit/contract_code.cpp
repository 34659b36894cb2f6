#include "prover/audit/contract_code.h"

#include <fmt/format.h>

#include "prover/solidity/contract.h"
#include "prover/solidity/tokens.h"

namespace zkp::prover::audit {
namespace {

using solidity::Tokens;

constexpr const char* kExportAgain = "Export it again with `zkp zkey export solidityverifier`";

// The verifier calculates modulo r, so x + r passes for x. A contract that stores x as a nullifier
// then takes it for a new one.
void audit_range_of_groth16_signals(const Key& key, const Tokens& code, Report& report) {
  constexpr const char* kOrder =
      "21888242871839275222246405745257275088548364400416034343698204186575808495617";
  constexpr const char* kOrderInHex =
      "0x30644e72e131a029b85045b68181585d2833e84879b9709143e1f593f0000001";
  if (key.public_count() == 0) return;
  if (!code.has(kOrder) && !code.has(kOrderInHex)) {
    report.error(
        "aliased_signals", key.file,
        fmt::format("like contracts of snarkjs up to 0.1.14, it does not check that public "
                    "signals are below r, so a nullifier can be spent twice. {}",
                    kExportAgain));
  } else if (code.has("function checkField(v) { if iszero(lt(v, q))")) {
    report.warning(
        "aliased_signals", key.file,
        fmt::format("like contracts of snarkjs 0.7.0 to 0.7.3, it also accepts x + r for a "
                    "public signal x below 2^127. {}",
                    kExportAgain));
  }
}

void audit_plonkish_code(const Key& key, const Tokens& code, Report& report) {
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
                    "are below r, so the calling contract must. Or: {}",
                    kExportAgain));
  }
}

// The export has seen the .zkey, which shows more flaws than the numbers in the contract.
void audit_exported_warnings(const File& contract, Report& report) {
  constexpr std::string_view kMark = "// WARNING: ";
  std::string_view text = base::as_text(contract.bytes);
  while (text.starts_with(kMark)) {
    const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    report.error("exported_warning", contract,
                 fmt::format("it says: {}", line.substr(kMark.size())));
    text.remove_prefix(std::min(text.find_first_not_of("\r\n", line.size()), text.size()));
  }
}

}  // namespace

void audit_contract_code(const Key& contract, Report& report) {
  audit_exported_warnings(contract.file, report);
  const Tokens code(base::as_text(contract.file.bytes));
  const std::string exported = solidity::contract_for(contract.json);
  if (code.has_code_of(Tokens(exported))) {
    report.checked.push_back(fmt::format("{} has the code that zkp exports.", contract.file.name));
    return;
  }
  if (code.has("bool valid; assembly {")) {
    report.warning("changed_code", contract.file,
                   "it looks like a contract of zkp, but its code differs");
  }
  if (contract.universal_system() == nullptr) {
    audit_range_of_groth16_signals(contract, code, report);
  } else {
    audit_plonkish_code(contract, code, report);
  }
  report.not_checked.push_back(
      fmt::format("The code of {}, apart from known faults. It is not what this version of zkp "
                  "exports, and may "
                  "not even use its key.",
                  contract.file.name));
}

}  // namespace zkp::prover::audit
