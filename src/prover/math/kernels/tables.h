#pragma once

#include "prover/math/field/field.h"
#include "prover/math/kernels/addition_kernels.h"
#include "prover/math/kernels/field_kernels.h"
#include "prover/math/kernels/kernels.h"
#include "prover/math/kernels/ntt_kernels.h"
#include "prover/math/kernels/pairing_kernels.h"

namespace zkp::prover::math::inline ZKP_CURVE {

// The functions of one backend for the curve being compiled. If a pointer is null, the code in
// points/, pairing/ and ntt/ falls back to a generic algorithm, which calls only `fr` and `fq`.
struct KernelTables {
  const kernels::FieldKernels<Fr>& fr;
  const kernels::FieldKernels<Fq>& fq;
  const kernels::AdditionKernel<kernels::kFqWords>* g1_addition = nullptr;
  const kernels::AdditionKernel<kernels::kFq2Words>* g2_addition = nullptr;
  const kernels::NttKernel* ntt = nullptr;
  const kernels::PairingKernel* pairing = nullptr;
};

const KernelTables& tables_of(const Kernels& kernels);
// Returns kernels that are fast for one element at a time, or null if plain C++ is as fast.
const kernels::FieldKernels<Fr>* kernels_for_single_scalars(const Kernels& kernels);

template <class Field>
const kernels::FieldKernels<Field>& kernels_for(const Kernels& kernels) {
  if constexpr (std::is_same_v<Field, Fr>) {
    return tables_of(kernels).fr;
  } else {
    return tables_of(kernels).fq;
  }
}

}  // namespace zkp::prover::math::inline ZKP_CURVE
