#include "bindings/c/for_javascript.h"

#include <algorithm>

#include "bindings/c/handles.h"
#include "prover/engine/systems.h"
#include "prover/formats/r1cs.h"
#include "prover/formats/wtns.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/private_proving/client.h"
#include "prover/systems/groth16/verify.h"

namespace zkp::bindings {
namespace {

namespace engine = prover::engine;
namespace groth16 = prover::groth16;
namespace private_proving = prover::private_proving;

base::ByteView byte_view(const void* data, std::size_t size_bytes) {
  return {static_cast<const std::uint8_t*>(data), size_bytes};
}

std::string_view text_view(const void* data, std::size_t size_bytes) {
  return {static_cast<const char*>(data), size_bytes};
}

base::Status output_text(std::string_view text, zkp_buffer** output) {
  *output = buffer_of(base::as_bytes(text)).release();
  return {};
}

// The constraints and the witness are freed before the shares are copied.
base::Result<private_proving::Attempt> split_files(base::ByteView r1cs, base::ByteView wtns) {
  ZKP_TRY(const auto options, default_options());
  ZKP_TRY(const auto system, prover::formats::read_r1cs(r1cs));
  ZKP_TRY(const auto witness, prover::formats::read_wtns(wtns));
  return private_proving::split(system, witness, options.random);
}

std::unique_ptr<zkp_buffer> serialize_shares(const private_proving::Attempt& attempt) {
  const std::size_t share_bytes = attempt.shares[0].reveal().size_bytes();
  auto buffer = std::make_unique<zkp_buffer>(
      zkp_buffer{base::SecretBytes(attempt.shares.size() * share_bytes + 1)});
  auto next = buffer->bytes.reveal_mutable().begin();
  for (const private_proving::Share& share : attempt.shares) {
    const base::SecretBytes bytes = private_proving::write_share(share);
    next = std::ranges::copy(bytes.reveal(), next).out;
  }
  return buffer;
}

base::Status list_flaws(const prover::judge::Evidence& evidence, zkp_buffer** lines) {
  ZKP_TRY(const auto flaws, prover::judge::judge_key(evidence));
  std::string text;
  for (const auto& flaw : flaws) text += std::string(name_of(flaw.kind)) + ' ' + flaw.text + '\n';
  return output_text(text, lines);
}

}  // namespace
}  // namespace zkp::bindings

using namespace zkp::bindings;  // NOLINT(google-build-using-namespace): C has no namespaces

zkp_error* zkp_js_verification_key(const void* excerpt, size_t size, zkp_buffer** key_json) {
  const auto work = [&]() -> zkp::base::Status {
    const auto zkey = byte_view(excerpt, size);
    ZKP_TRY(const auto json, engine::system_of_key(zkey).verification_key_json_from_excerpt(zkey));
    return output_text(json, key_json);
  };
  return call(ZKP_INVALID_ARGUMENT, work, key_json);
}

zkp_error* zkp_js_calldata(const void* proof_json, size_t proof_size, const void* public_json,
                           size_t public_size, zkp_buffer** calldata) {
  const auto work = [&]() -> zkp::base::Status {
    const zkp::statement::Proof proof{std::string(text_view(proof_json, proof_size)),
                                      std::string(text_view(public_json, public_size))};
    ZKP_TRY(const auto text, engine::system_of_json(proof.proof_json).solidity_calldata(proof));
    return output_text(text, calldata);
  };
  return call(ZKP_INVALID_ARGUMENT, work, calldata);
}

zkp_error* zkp_js_check_proof(const void* proof_json, size_t proof_size, const void* public_json,
                              size_t public_size, zkp_buffer** empty) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_CHECK(zkp::prover::formats::read_public_json(text_view(public_json, public_size)));
    ZKP_TRY(const auto proof, groth16::read_proof_json(text_view(proof_json, proof_size)));
    if (!groth16::has_valid_points(proof)) {
      return fault_in(zkp::base::Subject::proof, zkp::base::Reason::malformed,
                      "a point is not in its group");
    }
    return output_text("", empty);
  };
  return call(ZKP_INVALID_ARGUMENT, work, empty);
}

zkp_error* zkp_js_judge_key(const void* key_json, size_t key_size, zkp_buffer** lines) {
  const auto work = [&] {
    return list_flaws({.verification_key_json = text_view(key_json, key_size)}, lines);
  };
  return call(ZKP_INVALID_ARGUMENT, work, lines);
}

zkp_error* zkp_js_judge_zkey(const void* key_json, size_t key_size, const void* contributions,
                             size_t contributions_size, zkp_buffer** lines) {
  const auto work = [&] {
    return list_flaws({.verification_key_json = text_view(key_json, key_size),
                       .contributions = byte_view(contributions, contributions_size),
                       .is_thorough = contributions_size == 0},
                      lines);
  };
  return call(ZKP_INVALID_ARGUMENT, work, lines);
}

zkp_error* zkp_js_split(const void* r1cs, size_t r1cs_size, const void* wtns, size_t wtns_size,
                        zkp_buffer** shares) {
  const auto work = [&]() -> zkp::base::Status {
    const auto attempt = split_files(byte_view(r1cs, r1cs_size), byte_view(wtns, wtns_size));
    if (!attempt.ok() && attempt.error().code != zkp::base::ErrorCode::failed_precondition) {
      return attempt.error();
    }
    *shares = (attempt.ok() ? serialize_shares(*attempt) : buffer_of({})).release();
    return {};
  };
  return call(ZKP_INTERNAL, work, shares);
}

zkp_error* zkp_js_combine(const void* key_json, size_t key_size, const void* public_json,
                          size_t public_size, const void* answer_1, size_t size_1,
                          const void* answer_2, size_t size_2, const void* answer_3, size_t size_3,
                          zkp_buffer** proof_json) {
  const auto work = [&]() -> zkp::base::Status {
    ZKP_TRY(const auto options, default_options());
    ZKP_TRY(const auto key, groth16::read_verification_key_json(text_view(key_json, key_size)));
    ZKP_TRY(const auto signals,
            zkp::prover::formats::read_public_json(text_view(public_json, public_size)));
    ZKP_TRY(const auto proof,
            private_proving::combine(key, signals,
                                     {byte_view(answer_1, size_1), byte_view(answer_2, size_2),
                                      byte_view(answer_3, size_3)},
                                     options.random));
    return output_text(groth16::write_proof_json(proof), proof_json);
  };
  return call(ZKP_INVALID_ARGUMENT, work, proof_json);
}
