#include "cluster/coordinator/result_checks.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/crypto/base64.h"
#include "base/crypto/sha256.h"
#include "cluster/store/format_1.h"

namespace zkp::cluster::coordinator {
namespace {

using base::Result;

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

base::Error invalid_setup(const std::string& message) {
  return {base::ErrorCode::failed_precondition, message};
}

// Reads a file only if it has the expected size, because a worker could publish a huge one.
Result<base::Bytes> read_file(const std::string& digest, std::uint64_t size,
                              store::ArtifactStore& artifacts) {
  ZKP_TRY(const std::uint64_t actual, artifacts.size_bytes(digest));
  if (actual != size) {
    return invalid_setup(fmt::format("the key has {} bytes, want {}", actual, size));
  }
  return read_artifact(artifacts, digest);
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
    if (check.verifier.error().code == base::ErrorCode::not_found) return {Verdict::no_key, "", {}};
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

Result<store::Circuit> check_setup(const statement::CircuitId& circuit, const SetupDigests& files,
                                   const proofs::Checker& checker,
                                   store::ArtifactStore& artifacts) {
  const statement::Shape* shape = circuit.shape();
  if (shape == nullptr) return invalid_setup("workers make no keys for registered circuits");
  ZKP_TRY(const auto expected, checker.files_of(*shape));
  if (files.r1cs_digest != base::digest_name(base::sha256(expected.constraints))) {
    return invalid_setup("the constraint system is not this circuit's");
  }
  ZKP_CHECK(artifacts.size_bytes(files.r1cs_digest));
  ZKP_TRY(const base::Bytes key, read_file(files.zkey_digest, expected.key_bytes, artifacts));
  ZKP_TRY(auto checked,
          checker.check_key({.constraints = expected.constraints, .key = key, .program = {}}, {}));
  if (!checked.forgery_reason.empty()) return invalid_setup(checked.forgery_reason);
  ZKP_CHECK(checker.check_family_key(*shape, key, base::as_bytes(files.secrets)));
  return store::Circuit{
      .id = circuit,
      .ready = true,
      .circuit_digest = files.r1cs_digest,
      .key_digest = files.zkey_digest,
      .verification_key_json = std::move(checked.verification_key_json),
      .setup_kind = statement::SetupKind::development,  // The file may claim otherwise.
      .constraint_count = checked.constraint_count,
      .memory_bytes = checked.proof_memory_bytes};
}

}  // namespace zkp::cluster::coordinator
