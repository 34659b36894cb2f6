// Implements rapidsnark's C interface, include/rapidsnark, with our engine.

#include <fmt/format.h>

#include "base/os/file.h"
#include "bindings/held_key.h"
#include "bindings/host_boundary.h"
#include "bindings/rapidsnark/compact_proof.h"
#include "files/about_file.h"

// These are the functions that the library exports.
#pragma GCC visibility push(default)
#include <rapidsnark/prover.h>
#include <rapidsnark/verifier.h>
#pragma GCC visibility pop

namespace zkp::bindings {
namespace {

using base::Error;
using base::ErrorCode;
using base::Result;
using base::Status;
using files::HeldFile;
using files::Kind;
using Size = unsigned long long;

// The buffer sizes that rapidsnark advises for a proof, for each public signal, and for the list
// around the signals. Existing callers have them compiled in.
constexpr Size kProofBytes = 810, kSignalBytes = 82, kListBytes = 4;
// The longest proof has eight numbers of 77 digits, the rest of the JSON, and a terminating zero.
constexpr Size kLongestProofBytes = 8 * 77 + 112;
static_assert(kLongestProofBytes <= kProofBytes);
// rapidsnark does not have BLS12-381, whose numbers have 115 digits and whose name is longer.
constexpr Size kLongestBlsProofBytes = 8 * 115 + 115;

void copy_text(std::string_view text, char* buffer, Size size) {
  if (buffer == nullptr || size == 0) return;
  buffer[text.copy(buffer, size - 1)] = '\0';
}

// Runs `work` as the body of a function of prover.h. It may set another code than PROVER_ERROR.
template <class Work>
int run_call(char* message, Size message_size, const Work& work) {
  int code = PROVER_ERROR;
  const Status status = without_exceptions([&] { return work(code); });
  if (status.ok()) return PROVER_OK;
  copy_text(status.error().message, message, message_size);
  return code;
}

Result<base::ByteView> view_of(const void* data, Size size, const char* name) {
  ZKP_CHECK(require(data, name));
  return base::ByteView(static_cast<const std::uint8_t*>(data), size);
}

// Fails with invalid_argument unless the key is for Groth16, rapidsnark's only proof system.
Status require_groth16(const prover::systems::LoadedKey& key) {
  ZKP_CHECK(groth16_for(key.file()).public_count(key.file()));
  return {};
}

Result<HeldKey> open_groth16_key(const char* path) {
  ZKP_CHECK(require(path, "the key's path"));
  ZKP_TRY(const auto job, default_job());
  ZKP_TRY(HeldKey held, HeldKey::open(path, job));
  if (const Status fits = require_groth16(*held.key); !fits.ok()) {
    return files::about_file(path, fits.error());
  }
  return held;
}

Result<HeldKey> load_groth16_key(HeldFile file) {
  ZKP_TRY(HeldKey held, HeldKey::load(std::move(file)));
  ZKP_CHECK(require_groth16(*held.key));
  return held;
}

Status find_public_size(base::ByteView zkey, Size* public_size) {
  ZKP_CHECK(require(public_size, "the size of the public signals"));
  ZKP_TRY(const HeldFile file, HeldFile::borrow(zkey, Kind::zkey));
  ZKP_TRY(const Size count, groth16_for(file.bytes()).public_count(file.bytes()));
  *public_size = count * kSignalBytes + kListBytes;
  return {};
}

struct ProveCall {
  const void* wtns;
  Size wtns_size;
  char* proof_json;
  Size* proof_size;
  char* public_json;
  Size* public_size;
};

Status prove_into(const HeldKey& held, const ProveCall& request, int& code) {
  const auto& [wtns, wtns_size, proof_json, proof_size, public_json, public_size] = request;
  ZKP_CHECK(require(proof_json, "the buffer for the proof"));
  ZKP_CHECK(require(proof_size, "the size of the proof"));
  ZKP_CHECK(require(public_json, "the buffer for the public signals"));
  ZKP_CHECK(require(public_size, "the size of the public signals"));
  ZKP_TRY(const base::ByteView witness, view_of(wtns, wtns_size, "the witness"));
  ZKP_TRY(const HeldFile file, HeldFile::borrow(witness, Kind::wtns));
  ZKP_TRY(const auto job, default_job());
  const auto proof = compact_proof(*held.key, file.bytes(), job);
  if (!proof.ok()) {
    if (proof.error().code == ErrorCode::conflict) code = PROVER_INVALID_WITNESS_LENGTH;
    return proof.error();
  }
  const Size proof_length = proof->proof_json.size(),
             public_length = proof->public_signals_json.size();
  if (*proof_size <= proof_length || *public_size <= public_length) {
    // The next proof has other numbers, and may be longer than this one.
    const Size longest =
        proof_length < kLongestProofBytes ? kLongestProofBytes : kLongestBlsProofBytes;
    Error error{
        ErrorCode::too_large,
        fmt::format(
            "want buffers of {} bytes for the proof and {} for the public signals, got {} and {}",
            longest, public_length + 1, *proof_size, *public_size)};
    *proof_size = longest;
    *public_size = public_length + 1;
    code = PROVER_ERROR_SHORT_BUFFER;
    return error;
  }
  copy_text(proof->proof_json, proof_json, *proof_size);
  copy_text(proof->public_signals_json, public_json, *public_size);
  *proof_size = proof_length;
  *public_size = public_length;
  return {};
}

// Sets `code` unless a text is malformed or the key is refused. If the environment allows an unsafe
// key, its flaw is returned for a valid proof.
Status verify_texts(const statement::JsonProof& proof, std::string_view key_json, bool is_lenient,
                    int& code) {
  namespace engine = prover::engine;
  ZKP_TRY(const auto job, default_job());
  const auto& system = engine::system_named(engine::curve_of_json(key_json), statement::kGroth16);
  ZKP_TRY(const auto verifier,
          system.verifier(
              key_json, {.kernels = job.kernels, .random = job.random, .is_for_one_proof = true}));
  if (const auto verified = verifier->verify(proof); !verified.ok()) {
    if (verified.error().reason == base::Reason::invalid_proof) code = VERIFIER_INVALID_PROOF;
    return verified.error();
  }
  if (!is_lenient) ZKP_CHECK(check_spelling(proof.public_signals_json, "groth16_verify_lenient"));
  ZKP_TRY(auto flaws,
          engine::find_flaws({.verification_key_json = key_json, .system = statement::kGroth16}));
  ZKP_CHECK(check_key_for(prover::systems::KeyUse::verdict, flaws));
  flaws = prover::systems::public_flaws(std::move(flaws));
  code = VERIFIER_VALID_PROOF;
  if (flaws.empty()) return {};
  return Error{ErrorCode::failed_precondition, "warning: " + flaws[0].text};
}

int run_verification(const char* proof_json, const char* public_json, const char* key_json,
                     bool is_lenient, char* message, Size message_size) {
  int code = VERIFIER_ERROR;
  copy_text("", message, message_size);
  run_call(message, message_size, [&](int&) -> Status {
    ZKP_CHECK(require(proof_json, "the proof"));
    ZKP_CHECK(require(public_json, "the public signals"));
    ZKP_CHECK(require(key_json, "the verification key"));
    return verify_texts({proof_json, public_json}, key_json, is_lenient, code);
  });
  return code;
}

}  // namespace
}  // namespace zkp::bindings

using namespace zkp::bindings;  // NOLINT(google-build-using-namespace): C has no namespaces

void groth16_proof_size(Size* proof_size) {
  if (proof_size != nullptr) *proof_size = kProofBytes;
}

int groth16_public_size_for_zkey_buf(const void* zkey, Size zkey_size, Size* public_size,
                                     char* error, Size error_size) {
  return run_call(error, error_size, [&](int&) -> Status {
    ZKP_TRY(const auto bytes, view_of(zkey, zkey_size, "the key"));
    return find_public_size(bytes, public_size);
  });
}

int groth16_public_size_for_zkey_file(const char* zkey_path, Size* public_size, char* error,
                                      Size error_size) {
  return run_call(error, error_size, [&](int&) -> Status {
    ZKP_CHECK(require(zkey_path, "the key's path"));
    // The file is mapped, because only a few of its pages are read.
    ZKP_TRY(const auto file, zkp::base::MappedFile::open(zkey_path));
    const Status found = find_public_size(file.bytes(), public_size);
    return found.ok() ? found : zkp::files::about_file(zkey_path, found.error());
  });
}

int groth16_prover_create(void** prover, const void* zkey, Size zkey_size, char* error,
                          Size error_size) {
  return run_call(error, error_size, [&](int&) -> Status {
    ZKP_CHECK(require(static_cast<const void*>(prover), "the place for the prover"));
    ZKP_TRY(const auto bytes, view_of(zkey, zkey_size, "the key"));
    ZKP_TRY(HeldFile file, HeldFile::copy(bytes, Kind::zkey));
    ZKP_TRY(HeldKey key, load_groth16_key(std::move(file)));
    *prover = new HeldKey(std::move(key));
    return {};
  });
}

int groth16_prover_create_zkey_file(void** prover, const char* zkey_path, char* error,
                                    Size error_size) {
  return run_call(error, error_size, [&](int&) -> Status {
    ZKP_CHECK(require(static_cast<const void*>(prover), "the place for the prover"));
    ZKP_TRY(HeldKey key, open_groth16_key(zkey_path));
    *prover = new HeldKey(std::move(key));
    return {};
  });
}

void groth16_prover_destroy(void* prover) { delete static_cast<HeldKey*>(prover); }

int groth16_prover_prove(void* prover, const void* wtns, Size wtns_size, char* proof_json,
                         Size* proof_size, char* public_json, Size* public_size, char* error,
                         Size error_size) {
  return run_call(error, error_size, [&](int& code) -> Status {
    ZKP_CHECK(require(prover, "the prover"));
    return prove_into(*static_cast<const HeldKey*>(prover),
                      {wtns, wtns_size, proof_json, proof_size, public_json, public_size}, code);
  });
}

int groth16_prover(const void* zkey, Size zkey_size, const void* wtns, Size wtns_size,
                   char* proof_json, Size* proof_size, char* public_json, Size* public_size,
                   char* error, Size error_size) {
  return run_call(error, error_size, [&](int& code) -> Status {
    ZKP_TRY(const auto bytes, view_of(zkey, zkey_size, "the key"));
    ZKP_TRY(HeldFile file, HeldFile::borrow(bytes, Kind::zkey));
    ZKP_TRY(const HeldKey key, load_groth16_key(std::move(file)));
    return prove_into(key, {wtns, wtns_size, proof_json, proof_size, public_json, public_size},
                      code);
  });
}

int groth16_prover_zkey_file(const char* zkey_path, const void* wtns, Size wtns_size,
                             char* proof_json, Size* proof_size, char* public_json,
                             Size* public_size, char* error, Size error_size) {
  return run_call(error, error_size, [&](int& code) -> Status {
    ZKP_TRY(const HeldKey key, open_groth16_key(zkey_path));
    return prove_into(key, {wtns, wtns_size, proof_json, proof_size, public_json, public_size},
                      code);
  });
}

int groth16_verify(const char* proof_json, const char* public_json,
                   const char* verification_key_json, char* error, unsigned long error_size) {
  return run_verification(proof_json, public_json, verification_key_json, /*is_lenient=*/false,
                          error, error_size);
}

int groth16_verify_lenient(const char* proof_json, const char* public_json,
                           const char* verification_key_json, char* error,
                           unsigned long error_size) {
  return run_verification(proof_json, public_json, verification_key_json, /*is_lenient=*/true,
                          error, error_size);
}
