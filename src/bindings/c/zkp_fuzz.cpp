// Fuzzes libzkp. The input consists of files that are separated by "<next>": a key and a witness, a
// program and its inputs, or a verification key, a proof and its public signals.
#include <cstdint>
#include <cstdlib>
#include <string_view>
#include <vector>

#include "bindings/c/for_javascript.h"

namespace {

void require(bool condition) {
  if (!condition) std::abort();
}

// Returns whether a call has succeeded, and frees its error, which must have a code and a message.
bool succeeds(zkp_error* error) {
  const bool failed = error != nullptr;
  require(failed == (zkp_error_code(error) != ZKP_OK));
  require(failed == (*zkp_error_message(error) != '\0'));
  zkp_error_free(error);
  return !failed;
}

std::vector<std::string_view> split(std::string_view all) {
  constexpr std::string_view kSeparator = "<next>";
  std::vector<std::string_view> parts;
  for (std::size_t end = 0; (end = all.find(kSeparator)) != all.npos;) {
    parts.push_back(all.substr(0, end));
    all.remove_prefix(end + kSeparator.size());
  }
  parts.push_back(all);
  return parts;
}

// The key's own verification key accepts each proof that the library returns.
void prove(std::string_view zkey, std::string_view wtns, const zkp_job* job) {
  zkp_key* key = nullptr;
  zkp_verifier* verifier = nullptr;
  zkp_buffer *proof = nullptr, *signals = nullptr, *json = nullptr;
  if (succeeds(zkp_key_borrow(zkey.data(), zkey.size(), job, &key)) &&
      succeeds(zkp_prove(key, wtns.data(), wtns.size(), job, &proof, &signals))) {
    require(succeeds(zkp_key_export_verification_key(key, &json)));
    require(succeeds(
        zkp_verifier_from_memory(zkp_buffer_data(json), zkp_buffer_size(json), &verifier)));
    require(succeeds(zkp_verify(verifier, zkp_buffer_data(proof), zkp_buffer_size(proof),
                                zkp_buffer_data(signals), zkp_buffer_size(signals))));
  }
  zkp_buffer* excerpt_json = nullptr;
  succeeds(zkp_js_verification_key(zkey.data(), zkey.size(), &excerpt_json));
  for (zkp_buffer* buffer : {proof, signals, json, excerpt_json}) zkp_buffer_free(buffer);
  zkp_verifier_free(verifier);
  zkp_key_free(key);
}

void calculate(std::string_view wasm, std::string_view inputs, const zkp_job* job) {
  zkp_program* program = nullptr;
  zkp_buffer* wtns = nullptr;
  if (!succeeds(zkp_program_from_memory(wasm.data(), wasm.size(), job, &program))) return;
  if (succeeds(zkp_calculate_witness(program, inputs.data(), inputs.size(), job, &wtns))) {
    require(std::string_view(zkp_buffer_data(wtns), zkp_buffer_size(wtns)).starts_with("wtns"));
  }
  zkp_buffer_free(wtns);
  zkp_program_free(program);
}

void verify(std::string_view key, std::string_view proof, std::string_view signals) {
  for (const std::size_t key_size : {key.size(), std::size_t{0}}) {
    zkp_buffer* exported = nullptr;
    succeeds(zkp_js_export("sui", 3, key.data(), key_size, proof.data(), proof.size(),
                           signals.data(), signals.size(), &exported));
    zkp_buffer_free(exported);
  }
  zkp_verifier* verifier = nullptr;
  if (!succeeds(zkp_verifier_from_memory(key.data(), key.size(), &verifier))) return;
  succeeds(zkp_verify(verifier, proof.data(), proof.size(), signals.data(), signals.size()));
  zkp_verifier_free(verifier);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const auto files = split({reinterpret_cast<const char*>(data), size});
  zkp_job* job = nullptr;
  require(succeeds(zkp_job_new(&job)));
  zkp_job_set_threads(job, 1);
  zkp_job_set_witness_time_ms(job, 20);
  zkp_job_set_witness_memory(job, 4 << 20);
  if (files.size() == 2) {
    prove(files[0], files[1], job);
    calculate(files[0], files[1], job);
  } else if (files.size() == 3) {
    verify(files[0], files[1], files[2]);
  }
  zkp_job_free(job);
  return 0;
}
