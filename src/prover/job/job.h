#pragma once

#include <functional>
#include <stop_token>

#include "base/random.h"
#include "prover/backend/kernels.h"

namespace zkp::prover {

// Receives the finished fraction of a long operation, from 0 to 1, and the name of the finished
// stage. Called by the working threads, one call at a time, at most a few hundred times. May be
// empty.
using Progress = std::function<void(double fraction, const char* stage)>;

// What a long operation works with, and how it is watched and stopped.
struct Job {
  const backend::Kernels& kernels;
  base::Random& random;
  std::stop_token stop = {};
  Progress progress = {};
};

}  // namespace zkp::prover
