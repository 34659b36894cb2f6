#include "cluster/coordinator/proof_check.h"

#include <algorithm>

#include "base/crypto/base64.h"
#include "cluster/store/format_1.h"

namespace zkp::cluster::coordinator {
namespace {

using base::ErrorCode;
using Verdict = ProofCheckResult::Verdict;

ProofCheckResult rejected(std::string reason) { return {Verdict::rejected, std::move(reason), {}}; }
ProofCheckResult unusable(std::string reason) { return {Verdict::unusable, std::move(reason), {}}; }

// Returns whether the receipt looks like a JSON Web Signature, and is no longer than a certificate,
// the proof and its public signals need. Only clients check the signature. A worker without a
// signing key sends an empty receipt.
bool has_valid_receipt_form(const statement::JsonProof& proof) {
  constexpr std::size_t kMaxOtherBytes = 8 << 10;
  const std::string_view text = proof.receipt;
  return text.empty() ||
         (text.size() <=
              kMaxOtherBytes + 2 * (proof.proof_json.size() + proof.public_signals_json.size()) &&
          std::ranges::count(text, '.') == 2 && std::ranges::all_of(text, [](char c) {
            return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                   c == '-' || c == '_' || c == '.';
          }));
}

// Returns whether the result looks like an answer to a secret share. Only the client can verify it.
bool is_share_answer(const statement::JsonProof& proof) {
  const std::string_view text = proof.proof_json;
  return text.size() > 2 && text.starts_with('"') && text.ends_with('"') &&
         base::from_base64(text.substr(1, text.size() - 2)).ok() &&
         proof.public_signals_json == "[]" && proof.receipt.empty();
}

}  // namespace

base::Result<std::vector<ProofCheck>> load_checks(const std::vector<scheduler::Verify>& proofs,
                                                  store::TaskStore& store, CircuitLookup& lookup) {
  std::vector<task::TaskId> ids;
  for (const auto& sent : proofs) ids.push_back(sent.ref.task);
  ZKP_TRY(auto unfinished, store.find_unfinished(ids));

  std::vector<ProofCheck> checks;
  for (const auto& sent : proofs) {
    checks.push_back(
        {.ref = sent.ref, .worker = sent.worker, .proof = sent.proof, .stages = sent.stages});
    const auto found = unfinished.find(sent.ref.task);
    if (found == unfinished.end()) continue;
    // A held task waits for the conversion from format 1, and its expected signals are not known
    // yet. It is proved again after it has been resumed.
    if (found->second.task.not_before == store::kHeldUntil) continue;
    if (auto cached = lookup.cached_verifier(found->second.key_digest)) {
      checks.back().verifier = std::move(cached);
    } else {
      const statement::CircuitId& id = found->second.task.statement.circuit;
      ZKP_TRY(const CircuitLookup::Found circuits, lookup.find_all({id}));
      const auto& circuit = circuits.at(id);
      if (circuit.ok()) {
        checks.back().verifier = circuit->verifier;
      } else {
        checks.back().verifier = circuit.error();
      }
    }
    checks.back().requested = std::move(found->second);
  }
  return checks;
}

ProofCheckResult check_proof(const ProofCheck& check) {
  if (!check.requested) return {Verdict::not_needed, "", {}};
  const statement::Statement& requested = check.requested->task.statement;
  const statement::JsonProof& proof = check.proof;
  if (requested.inputs == statement::InputKind::share) {
    if (is_share_answer(proof)) return {Verdict::valid, "", proof};
    return rejected("want an encrypted answer");
  }
  if (!check.verifier.ok()) {
    if (check.verifier.error().code == ErrorCode::not_found) return {Verdict::no_key, "", {}};
    return unusable(check.verifier.error().message);
  }
  auto verified = (*check.verifier)->verify(proof);
  if (!verified.ok()) return rejected(verified.error().message);
  if (!has_valid_receipt_form(proof)) return rejected("its receipt is too long, or is no JWS");
  verified->receipt = proof.receipt;
  if (!statement::are_expected(verified->public_signals_json, check.requested->expected)) {
    // A client's witness program can change the inputs in any way, and then even an honest worker
    // produces such a proof. That worker must not be quarantined.
    const bool runs_program = requested.circuit.registered() != nullptr &&
                              requested.inputs == statement::InputKind::signals;
    return runs_program
               ? unusable("the circuit's witness program replaces public inputs of the request")
               : rejected("its public signals are not those of the request");
  }
  return ProofCheckResult{Verdict::valid, "", *std::move(verified)};
}

}  // namespace zkp::cluster::coordinator
