#include "base/assert.h"
#include "prover/systems/groth16/formats/foreign_files.h"
#include "prover/systems/groth16/formats/json.h"

using namespace zkp::prover;  // NOLINT: The entry point is outside the namespace.

// Parses any file of arkworks or gnark. A binary proof or key must become JSON that we accept.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  (void)systems::groth16::read_bare_signals({data, size});
  const auto found = systems::groth16::read_foreign_file({data, size});
  if (!found || !found->json.ok()) return 0;
  const bool is_accepted = systems::groth16::read_proof_json(*found->json).ok() ||
                           systems::groth16::read_verification_key_json(*found->json).ok();
  const bool is_json = zkp::base::as_text({data, size}).contains("\"");
  ZKP_ASSERT(is_accepted || is_json || found->subject == zkp::base::Subject::public_signals);
  return 0;
}
