#include "prover/tools/trusted_setup/powers/history.h"

#include <fmt/format.h>

#include "prover/tools/trusted_setup/powers_chain.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

base::Result<PowersHistory> PowersHistory::read(const circom::PtauLayout& layout, bool is_trusted) {
  if (layout.power != layout.ceremony_power) {
    return invalid_powers(
               fmt::format(
                   "it was truncated from 2^{} to 2^{} powers, so nobody can contribute to it",
                   layout.ceremony_power, layout.power))
        .with(base::Reason::truncated_powers);
  }
  ZKP_TRY(auto contributions, read_powers_contributions(layout, is_trusted ? SIZE_MAX : 0));
  return PowersHistory{layout.power, std::move(contributions)};
}

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
