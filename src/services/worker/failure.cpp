#include "services/worker/failure.h"

namespace zkp::services::worker {

using base::ErrorCode;
using network::task::FailureCode;
using prover::Stage;

network::task::Failure failure_of(const base::Error& error, Stage stage) {
  const bool is_about_inputs = stage == Stage::witness || stage == Stage::proof;
  switch (error.code) {
    case ErrorCode::resource_exhausted:
      return {FailureCode::out_of_memory, error.message};
    case ErrorCode::invalid_argument:
      if (is_about_inputs) return {FailureCode::invalid_input, error.message};
      break;
    case ErrorCode::failed_precondition:
      if (is_about_inputs) return {FailureCode::unsatisfied, error.message};
      if (stage == Stage::program) return {FailureCode::witness_error, error.message};
      break;
    default:
      if (stage == Stage::witness) return {FailureCode::witness_error, error.message};
      break;
  }
  return {FailureCode::internal, error.message};
}

}  // namespace zkp::services::worker
