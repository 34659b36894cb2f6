// Fuzzes the search for flaws. The input is read as a .zkey, a .ptau, a verification key and a list
// of contributions. The text of a flaw becomes a comment in a contract, so it must stay one line.
#include "base/assert.h"
#include "base/control_characters.h"
#include "prover/engine/systems.h"
#include "prover/systems/flaws/secrecy.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace systems = zkp::prover::systems;
  const zkp::base::ByteView file(data, size);
  for (const systems::KeyEvidence& evidence :
       {systems::KeyEvidence{.zkey = file}, systems::KeyEvidence{.ptau = file},
        systems::KeyEvidence{.verification_key_json = zkp::base::as_text(file)}}) {
    const auto flaws = zkp::prover::engine::find_flaws(evidence);
    if (!flaws.ok()) continue;
    for (const systems::Flaw& flaw : *flaws) {
      ZKP_ASSERT(!zkp::base::has_control_characters(flaw.text) &&
                 systems::mentions_flaw(flaw.text));
    }
  }
  if (const auto record = systems::read_phase_2_record(file)) {
    ZKP_ASSERT(record->secret_count + record->beacon_count <= size);
    ZKP_ASSERT(systems::judge_secrets(*record, {}).unknown_count <= record->contributions.size());
  }
  return 0;
}
