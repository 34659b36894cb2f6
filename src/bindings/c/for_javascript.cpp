#include "bindings/c/for_javascript.h"

#include <algorithm>

#include "bindings/c/handles.h"
#include "prover/formats/r1cs.h"
#include "prover/formats/wtns.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/private_proving/client.h"
#include "prover/systems/groth16/verify.h"

namespace zkp::bindings {
namespace {

namespace groth16 = prover::groth16;
namespace private_proving = prover::private_proving;

base::ByteView range(const void* data, std::size_t size_bytes) {
  return {static_cast<const std::uint8_t*>(data), size_bytes};
}

// The constraints and the witness are freed before the shares are copied.
base::Result<private_proving::Attempt> split_files(base::ByteView r1cs, base::ByteView wtns) {
  ZKP_TRY(const auto options, default_options());
  ZKP_TRY(const auto system, prover::formats::read_r1cs(r1cs));
  ZKP_TRY(const auto witness, prover::formats::read_wtns(wtns));
  return private_proving::split(system, witness, options.random);
}

std::unique_ptr<zkp_buffer> shares_of(const private_proving::Attempt& attempt) {
  const std::size_t each_bytes = attempt.shares[0].reveal().size_bytes();
  auto buffer = std::make_unique<zkp_buffer>(
      zkp_buffer{base::SecretBytes(attempt.shares.size() * each_bytes + 1)});
  auto next = buffer->bytes.reveal_mutable().begin();
  for (const private_proving::Share& share : attempt.shares) {
    const base::SecretBytes bytes = private_proving::write_share(share);
    next = std::ranges::copy(bytes.reveal(), next).out;
  }
  return buffer;
}

zkp::base::Status list_flaws(const zkp::prover::safety::Evidence& evidence, zkp_buffer** lines) {
  ZKP_TRY(const auto flaws, zkp::prover::safety::find_flaws(evidence));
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
    ZKP_TRY(const auto key,
            groth16::read_verification_key_json(zkp::base::as_text(range(key_json, key_size))));
    ZKP_CHECK(groth16::check_key_points(key));
    *completed_json =
        buffer_of(zkp::base::as_bytes(groth16::write_verification_key_json(key))).release();
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work, completed_json);
}

zkp_error* zkp_js_check_proof(const void* proof_json, size_t proof_size, const void* public_json,
                              size_t public_size, zkp_buffer** nothing) {
  const auto work = [&]() -> zkp::base::Status {
    using zkp::base::as_text;
    ZKP_CHECK(zkp::prover::formats::read_public_json(as_text(range(public_json, public_size))));
    ZKP_TRY(const auto proof, groth16::read_proof_json(as_text(range(proof_json, proof_size))));
    if (!groth16::has_valid_points(proof)) {
      return fault_in(zkp::base::Subject::proof, zkp::base::Reason::malformed,
                      "a point is not in its group");
    }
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
    ZKP_TRY(const auto key,
            groth16::read_verification_key_json(as_text(range(key_json, key_size))));
    ZKP_TRY(const auto signals,
            zkp::prover::formats::read_public_json(as_text(range(public_json, public_size))));
    ZKP_TRY(const auto proof,
            private_proving::combine(
                key, signals,
                {range(answer_1, size_1), range(answer_2, size_2), range(answer_3, size_3)},
                options.random));
    *proof_json = buffer_of(zkp::base::as_bytes(groth16::write_proof_json(proof))).release();
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work, proof_json);
}
