#include "prover/checking/universal_key.h"

#include "prover/engine/systems.h"
#include "prover/engine/universal.h"
#include "prover/formats/ptau_layout.h"

namespace zkp::prover {
namespace {

const plonkish::System* universal_system_of(base::ByteView zkey) {
  return engine::as_universal(engine::system_of_key(zkey));
}

}  // namespace

bool is_universal_key(base::ByteView zkey) { return universal_system_of(zkey) != nullptr; }

base::Status check_same_tau(base::ByteView zkey, base::ByteView ptau) {
  const plonkish::System* system = universal_system_of(zkey);
  ZKP_ASSERT(system != nullptr);
  ZKP_TRY(const auto key, plonkish::Key::parse(zkey, system->dialect()));
  ZKP_TRY(const auto layout, formats::PtauLayout::parse_powers(ptau));
  const auto powers = base::UnalignedSpan<curve::G2Affine>::of_bytes(layout.tau_g2);
  if (powers.size() > 1 && powers[1] == key.verifying.tau) return {};
  return base::Error{base::ErrorCode::failed_precondition,
                     "the key was not made from these powers of tau"};
}

}  // namespace zkp::prover
