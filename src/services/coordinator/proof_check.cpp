#include "services/coordinator/proof_check.h"

#include <algorithm>

#include "base/crypto/base64.h"
#include "network/store/format_1.h"

namespace zkp::services::coordinator {
namespace {

using base::ErrorCode;
using Verdict = ProofOpinion::Verdict;

ProofOpinion rejected(std::string reason) { return {Verdict::rejected, std::move(reason), {}}; }
ProofOpinion unusable(std::string reason) { return {Verdict::unusable, std::move(reason), {}}; }

// Whether the receipt has the form of a JWS, and contains no more than a certificate, the proof and its
// public signals. Only clients check the signature. A worker without a key for receipts sends none.
bool has_good_receipt(const statement::Proof& proof) {
  constexpr std::size_t kMostOtherBytes = 8 << 10;
  const std::string_view text = proof.receipt;
  return text.empty() ||
         (text.size() <=
              kMostOtherBytes + 2 * (proof.proof_json.size() + proof.public_signals_json.size()) &&
          std::ranges::count(text, '.') == 2 && std::ranges::all_of(text, [](char c) {
            return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                   c == '-' || c == '_' || c == '.';
          }));
}

// Whether it has the form of an answer to a share. Only the client can check the answer itself.
bool is_answer(const statement::Proof& proof) {
  const std::string_view text = proof.proof_json;
  return text.size() > 2 && text.starts_with('"') && text.ends_with('"') &&
         base::from_base64(text.substr(1, text.size() - 2)).ok() &&
         proof.public_signals_json == "[]" && proof.receipt.empty();
}

}  // namespace

base::Result<ProofOpinion> check_proof(const network::task::TaskId& task,
                                       const statement::Proof& proof, network::store::Store& store,
                                       CircuitBook& book) {
  const ProofOpinion settled{Verdict::settled, "", {}};
  const auto found = store.find(task);
  if (!found.ok() && found.error().code == ErrorCode::not_found) return settled;
  if (!found.ok()) return found.error();
  if (network::task::is_terminal(found->status)) return settled;
  // Its signals are not known yet. It is proved again when it has been resumed.
  if (found->not_before == network::store::kHeldUntil) return settled;
  if (found->statement.inputs == statement::InputKind::share) {
    if (is_answer(proof)) return ProofOpinion{Verdict::valid, "", proof};
    return rejected("want an encrypted answer");
  }

  const auto expected = store.expected_signals(task);
  if (!expected.ok() && expected.error().code == ErrorCode::not_found) return settled;
  if (!expected.ok()) return expected.error();

  const auto circuit = book.find(found->statement.circuit);
  if (!circuit.ok()) {
    switch (circuit.error().code) {
      case ErrorCode::not_found:
        return ProofOpinion{Verdict::no_key, "", {}};
      case ErrorCode::data_loss:
        return unusable(circuit.error().message);
      default:
        return circuit.error();
    }
  }
  auto verified = circuit->verifier->verify(proof);
  if (!verified.ok()) return rejected(verified.error().message);
  if (!has_good_receipt(proof)) return rejected("its receipt is too long, or is no JWS");
  verified->receipt = proof.receipt;
  if (!statement::are_expected(verified->public_signals_json, *expected)) {
    // A client's witness program can do anything with the inputs, and then an honest worker gets such
    // a proof. It must not be quarantined.
    const statement::Statement& asked = found->statement;
    const bool runs_program =
        asked.circuit.registered() != nullptr && asked.inputs == statement::InputKind::signals;
    return runs_program
               ? unusable("the circuit's witness program replaces public inputs of the request")
               : rejected("its public signals are not those of the request");
  }
  return ProofOpinion{Verdict::valid, "", *std::move(verified)};
}

}  // namespace zkp::services::coordinator
