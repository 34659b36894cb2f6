#pragma once

#include "prover/parallel/runtime.h"

namespace zkp::prover::parallel {

// Holds one T for each thread that calls local().
template <class T>
using PerThread = runtime::PerThread<T>;

}  // namespace zkp::prover::parallel
