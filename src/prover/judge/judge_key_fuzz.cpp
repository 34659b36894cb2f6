#include "base/assert.h"
#include "base/control_characters.h"
#include "prover/judge/ceremony_record.h"
#include "prover/judge/judge_key.h"

// The text of a flaw becomes a comment in a contract, so it must stay one line.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace judge = zkp::prover::judge;
  const zkp::base::ByteView file(data, size);
  for (const judge::Evidence& evidence :
       {judge::Evidence{.zkey = file}, judge::Evidence{.ptau = file},
        judge::Evidence{.verification_key_json = zkp::base::as_text(file)}}) {
    const auto flaws = judge::judge_key(evidence);
    if (!flaws.ok()) continue;
    for (const judge::Flaw& flaw : *flaws) {
      ZKP_ASSERT(!zkp::base::has_control_characters(flaw.text) && judge::tells_of_flaw(flaw.text));
    }
  }
  if (const auto record = judge::read_phase_2_record(file)) {
    ZKP_ASSERT(record->secret_count + record->beacon_count <= size);
  }
  return 0;
}
