#include "bindings/c/for_javascript.h"

#include <algorithm>

#include "bindings/c/handles.h"

namespace zkp::bindings {
namespace {

namespace engine = prover::engine;

const prover::ProofSystem& groth16_over(const prover::Curve& curve) {
  return engine::system_named(curve, statement::kGroth16);
}

base::ByteView range(const void* data, std::size_t size_bytes) {
  return {static_cast<const std::uint8_t*>(data), size_bytes};
}

// The witness is freed before the shares are copied.
base::Result<prover::PrivateProving::Shares> split_files(base::ByteView r1cs, base::ByteView wtns) {
  ZKP_TRY(const auto options, default_options());
  const prover::Curve& curve = engine::curve_of_file(r1cs);
  ZKP_TRY(const auto witness, curve.read_witness(wtns, nullptr));
  return groth16_over(curve).private_proving()->split(r1cs, witness, options.random);
}

std::unique_ptr<zkp_buffer> shares_of(const prover::PrivateProving::Shares& attempt) {
  auto buffer = std::make_unique<zkp_buffer>(
      zkp_buffer{base::SecretBytes(attempt.shares.size() * attempt.shares[0].size() + 1)});
  auto next = buffer->bytes.reveal_mutable().begin();
  for (const auto& share : attempt.shares) next = std::ranges::copy(share.reveal(), next).out;
  return buffer;
}

zkp::base::Status list_flaws(const zkp::prover::safety::Evidence& evidence, zkp_buffer** lines) {
  ZKP_TRY(const auto flaws, zkp::prover::engine::find_flaws(evidence));
  std::string text;
  for (const auto& flaw : flaws) text += std::string(name_of(flaw.kind)) + ' ' + flaw.text + '\n';
  *lines = buffer_of(zkp::base::as_bytes(text)).release();
  return {};
}

}  // namespace
}  // namespace zkp::bindings

using namespace zkp::bindings;  // NOLINT(google-build-using-namespace): C has no namespaces

zkp_error* zkp_js_complete_key(const void* key_json, size_t key_size, zkp_buffer** completed_json) {
  const auto work = [&]() -> zkp::base::Status {
    const std::string_view text = zkp::base::as_text(range(key_json, key_size));
    const auto& system = groth16_over(engine::curve_of_json(text));
    ZKP_TRY(const auto key, system.normalize_verification_key(text, /*refuses_infinity=*/true));
    *completed_json = buffer_of(zkp::base::as_bytes(key)).release();
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work, completed_json);
}

zkp_error* zkp_js_check_proof(const void* proof_json, size_t proof_size, const void* public_json,
                              size_t public_size, zkp_buffer** nothing) {
  const auto work = [&]() -> zkp::base::Status {
    using zkp::base::as_text;
    const std::string_view proof = as_text(range(proof_json, proof_size));
    const auto& curve = engine::curve_of_json(proof);
    ZKP_CHECK(curve.normalize_public_signals(as_text(range(public_json, public_size))));
    ZKP_CHECK(groth16_over(curve).check_proof_points(proof));
    *nothing = buffer_of({}).release();
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work, nothing);
}

zkp_error* zkp_js_judge_key(const void* key_json, size_t key_size, zkp_buffer** lines) {
  const auto work = [&] {
    return list_flaws({.verification_key_json = zkp::base::as_text(range(key_json, key_size))},
                      lines);
  };
  return call(ZKP_INVALID_ARGUMENT, work, lines);
}

zkp_error* zkp_js_judge_zkey(const void* key_json, size_t key_size, const void* contributions,
                             size_t contributions_size, zkp_buffer** lines) {
  const auto work = [&] {
    return list_flaws({.verification_key_json = zkp::base::as_text(range(key_json, key_size)),
                       .contributions = range(contributions, contributions_size),
                       .is_thorough = contributions_size == 0},
                      lines);
  };
  return call(ZKP_INVALID_ARGUMENT, work, lines);
}

zkp_error* zkp_js_split(const void* r1cs, size_t r1cs_size, const void* wtns, size_t wtns_size,
                        zkp_buffer** shares) {
  const auto work = [&]() -> zkp::base::Status {
    const auto attempt = split_files(range(r1cs, r1cs_size), range(wtns, wtns_size));
    if (!attempt.ok() && attempt.error().code != zkp::base::ErrorCode::failed_precondition) {
      return attempt.error();
    }
    *shares = (attempt.ok() ? shares_of(*attempt) : buffer_of({})).release();
    return {};
  };
  return call(ZKP_INTERNAL, work, shares);
}

zkp_error* zkp_js_combine(const void* key_json, size_t key_size, const void* public_json,
                          size_t public_size, const void* answer_1, size_t size_1,
                          const void* answer_2, size_t size_2, const void* answer_3, size_t size_3,
                          zkp_buffer** proof_json) {
  const auto work = [&]() -> zkp::base::Status {
    using zkp::base::as_text;
    ZKP_TRY(const auto options, default_options());
    const std::string_view key = as_text(range(key_json, key_size));
    const auto& client = *groth16_over(engine::curve_of_json(key)).private_proving();
    ZKP_TRY(const auto proof, client.combine(key, as_text(range(public_json, public_size)),
                                             {range(answer_1, size_1), range(answer_2, size_2),
                                              range(answer_3, size_3)},
                                             options.random));
    *proof_json = buffer_of(zkp::base::as_bytes(proof)).release();
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work, proof_json);
}
