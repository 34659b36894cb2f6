#include "bindings/c/for_javascript.h"

#include <algorithm>
#include <array>

#include "bindings/c/handles.h"
#include "statement/proof_systems.h"

namespace zkp::bindings {
namespace {

namespace engine = prover::engine;

const prover::systems::ProofSystem& groth16_over(const engine::Curve& curve) {
  return engine::system_named(curve, statement::kGroth16);
}

base::ByteView byte_view(const void* data, std::size_t size_bytes) {
  return {static_cast<const std::uint8_t*>(data), size_bytes};
}

std::string_view text_view(const void* data, std::size_t size_bytes) {
  return {static_cast<const char*>(data), size_bytes};
}

using Text = base::Result<std::string>;

// Runs `make_text` as the body of a function whose output is a text.
template <class MakeText>
zkp_error* call_for_text(zkp_buffer** output, const MakeText& make_text) {
  const auto work = [&]() -> base::Status {
    ZKP_TRY(const std::string text, make_text());
    *output = buffer_of(base::as_bytes(text)).release();
    return {};
  };
  return call(ZKP_INVALID_ARGUMENT, work, output);
}

// Splits a .wtns into shares. Returning frees the witness before the caller copies the shares.
base::Result<prover::systems::PrivateProving::Shares> split_files(base::ByteView r1cs,
                                                                  base::ByteView wtns) {
  ZKP_TRY(const auto job, default_job());
  const engine::Curve& curve = engine::curve_of_file(r1cs);
  ZKP_TRY(const auto witness, curve.read_witness(wtns, SIZE_MAX));
  return groth16_over(curve).private_proving()->split(r1cs, witness, job.random);
}

std::unique_ptr<zkp_buffer> serialize_shares(
    const prover::systems::PrivateProving::Shares& attempt) {
  auto buffer = std::make_unique<zkp_buffer>(
      zkp_buffer{base::SecretBytes(attempt.shares.size() * attempt.shares[0].size() + 1)});
  auto next = buffer->bytes.reveal_mutable().begin();
  for (const auto& share : attempt.shares) next = std::ranges::copy(share.reveal(), next).out;
  return buffer;
}

Text list_flaws(const prover::systems::KeyEvidence& evidence) {
  ZKP_TRY(const auto flaws, engine::find_flaws(evidence));
  std::string text;
  for (const auto& flaw : flaws) text += std::string(name_of(flaw.kind)) + ' ' + flaw.text + '\n';
  return text;
}

}  // namespace
}  // namespace zkp::bindings

using namespace zkp::bindings;  // NOLINT(google-build-using-namespace): C has no namespaces

zkp_error* zkp_js_timing_warning(const zkp_program* program, const zkp_job* job,
                                 zkp_buffer** warning) {
  return call_for_text(warning, [&]() -> Text {
    ZKP_TRY(const auto context, job_of(job));
    const zkp::base::Status uniform = program->program->make_uniform(context.stop);
    if (uniform.ok()) return std::string();
    if (uniform.error().code != zkp::base::ErrorCode::failed_precondition) return uniform.error();
    return uniform.error().message;
  });
}

const char* zkp_js_cache_timing(const zkp_key* key) {
  const auto in_use = key->held.cache->in_use();
  // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): the names are literals
  return in_use.ok() ? name_of((*in_use)->cache.timing()).data() : "";
}

unsigned zkp_js_needed_mib(const zkp_key* key) { return key->needed_mib; }

zkp_error* zkp_js_verification_key(const void* excerpt, size_t size, zkp_buffer** key_json) {
  return call_for_text(key_json, [&]() -> Text {
    const auto zkey = byte_view(excerpt, size);
    return engine::system_of_key(zkey).verification_key_json_from_excerpt(zkey);
  });
}

zkp_error* zkp_js_calldata(const void* proof_json, size_t proof_size, const void* public_json,
                           size_t public_size, zkp_buffer** calldata) {
  return call_for_text(calldata, [&]() -> Text {
    const zkp::statement::JsonProof proof{std::string(text_view(proof_json, proof_size)),
                                          std::string(text_view(public_json, public_size))};
    return engine::system_of_json(proof.proof_json).solidity_calldata(proof);
  });
}

zkp_error* zkp_js_solidity_call(const void* proof_json, size_t proof_size, const void* public_json,
                                size_t public_size, zkp_buffer** json) {
  return zkp_export_calldata(static_cast<const char*>(proof_json), proof_size,
                             static_cast<const char*>(public_json), public_size, json);
}

zkp_error* zkp_js_export(const void* target_name, size_t name_size, const void* key_json,
                         size_t key_size, const void* proof_json, size_t proof_size,
                         const void* public_json, size_t public_size, zkp_buffer** json) {
  const auto or_null = [](const void* text, size_t size) {
    return size == 0 ? nullptr : static_cast<const char*>(text);
  };
  std::array<char, 256> target{};  // A longer name is unknown, also when it is cut.
  text_view(target_name, name_size).copy(target.data(), target.size() - 1);
  return zkp_export_for_insecure_setup(target.data(), or_null(key_json, key_size), key_size,
                                       or_null(proof_json, proof_size), proof_size,
                                       or_null(public_json, public_size), public_size, json);
}

zkp_error* zkp_js_check_proof(const void* proof_json, size_t proof_size, const void* public_json,
                              size_t public_size, zkp_buffer** empty) {
  return call_for_text(empty, [&]() -> Text {
    const std::string_view proof = text_view(proof_json, proof_size);
    const auto& curve = engine::curve_of_json(proof);
    ZKP_CHECK(curve.normalize_public_signals(text_view(public_json, public_size)));
    ZKP_CHECK(groth16_over(curve).check_proof_points(proof));
    return std::string();
  });
}

zkp_error* zkp_js_judge_key(const void* key_json, size_t key_size, zkp_buffer** lines) {
  return call_for_text(lines, [&]() -> Text {
    return list_flaws({.verification_key_json = text_view(key_json, key_size)});
  });
}

zkp_error* zkp_js_judge_zkey(const void* key_json, size_t key_size, const void* contributions,
                             size_t contributions_size, zkp_buffer** lines) {
  return call_for_text(lines, [&]() -> Text {
    return list_flaws({.verification_key_json = text_view(key_json, key_size),
                       .contributions = byte_view(contributions, contributions_size),
                       .is_thorough = contributions_size == 0});
  });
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
  return call_for_text(proof_json, [&]() -> Text {
    ZKP_TRY(const auto job, default_job());
    const std::string_view key = text_view(key_json, key_size);
    const auto& client = *groth16_over(engine::curve_of_json(key)).private_proving();
    return client.combine(
        key, text_view(public_json, public_size),
        {byte_view(answer_1, size_1), byte_view(answer_2, size_2), byte_view(answer_3, size_3)},
        job.random);
  });
}
