#include "prover/systems/groth16/formats/arkworks_import.h"

#include <algorithm>

#include "prover/circom/formats/r1cs.h"
#include "prover/job.h"
#include "prover/math/ntt/point_ntt.h"
#include "prover/math/ntt/roots.h"
#include "prover/systems/groth16/formats/arkworks_key.h"
#include "prover/systems/groth16/formats/circuit_files.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/formats/zkey_layout.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

// With g of order 2 n and w = g^2, point i becomes -1 / (2 n) times the sum of (g w^i)^-j H_j. This
// is the transpose of to_coefficients() in quotient.cpp.
base::Status move_h_to_coset(ProvingKey& key, const Job& job) {
  ProgressMeter meter(job.progress, double(key.domain_size()) * (1 + key.domain_log2 / 2.0));
  const math::ScaleOptions options{job.kernels, job.stop, [&meter](std::size_t count) {
                                     meter.add(double(count), "points of H");
                                   }};
  const Fr step = math::root_of_order(key.domain_log2 + 1).inverse();
  const Fr scale = -Fr::from_u64(2 * key.domain_size()).inverse();
  ZKP_CHECK(math::scale_each(key.h, [&](std::size_t j) { return scale * step.power(j); }, options));
  ZKP_CHECK(math::forward_points<math::G1Params>(key.h, options));
  std::reverse(key.h.begin() + 1, key.h.end());
  key.h_basis = QuotientBasis::odd_coset;
  return {};
}

base::Result<ProvingKey> read_with_constraints(base::ByteView file,
                                               std::optional<base::ByteView> r1cs) {
  std::optional<circom::ConstraintSystem> system;
  if (r1cs) {
    ZKP_TRY(system, circom::read_r1cs(*r1cs));
  }
  ZKP_TRY(const auto stored, open_arkworks_key(file, system ? &*system : nullptr));
  ZKP_TRY(const ProvingKeyView view, stored->view(circom::PointChecks::subgroup));
  return *view.copies;
}

}  // namespace

base::Result<base::Bytes> import_arkworks_key(base::ByteView file,
                                              std::optional<base::ByteView> r1cs, const Job& job) {
  if (!is_arkworks_key(file)) {
    return fault_in(base::Subject::zkey, base::Reason::wrong_file,
                    "want a proving key of arkworks, such as an .arkzkey");
  }
  ZKP_TRY(ProvingKey key, read_with_constraints(file, r1cs));
  key.contributions.resize(kCircuitHashBytes + 4);
  std::ranges::copy(kMarkOfArkworks, key.contributions.begin());
  key.contributions[kMarkOfArkworks.size()] = key.has_moved_rows ? 1 : 0;
  if (key.h_basis == QuotientBasis::powers) ZKP_CHECK(move_h_to_coset(key, job));
  base::Bytes zkey = write_zkey(key);
  ZKP_CHECK(check_circuit_files(r1cs, zkey, {job.kernels, job.random, job.stop}));
  return zkey;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
