#include "cluster/worker/failure.h"

#include <optional>

namespace zkp::cluster::worker {
namespace {

using base::ErrorCode;
using base::Reason;
using base::Subject;
using task::FailureCode;

// A rule applies to an error that has all of its values that are set.
struct Rule {
  std::optional<ErrorCode> code = {};
  std::optional<Reason> reason = {};
  std::optional<Subject> subject = {};
  FailureCode failure;
  const char* message = nullptr;  // If set, this replaces the error's.
};

}  // namespace

task::Failure failure_of(const base::Error& error, statement::InputKind kind) {
  const Subject submitted = kind == statement::InputKind::signals ? Subject::inputs : Subject::wtns;
  // The first rule that applies counts.
  const Rule rules[] = {
      // This worker is at fault. Another one gets the task, and the attempt does not count.
      {.reason = Reason::disk_failed, .failure = FailureCode::declined},
      {.reason = Reason::storage_failed, .failure = FailureCode::declined},
      {.reason = Reason::unfit_worker, .failure = FailureCode::declined},
      // The task is tried again.
      {.code = ErrorCode::resource_exhausted, .failure = FailureCode::out_of_memory},
      {.reason = Reason::mismatch, .subject = Subject::wasm, .failure = FailureCode::internal},
      // The task or the circuit's program is at fault, so the task fails at once.
      {.reason = Reason::mismatch,
       .subject = Subject::r1cs,
       .failure = FailureCode::wrong_constraints},
      {.reason = Reason::upload_lost, .failure = FailureCode::invalid_input},
      {.reason = Reason::unsatisfied, .subject = submitted, .failure = FailureCode::unsatisfied},
      {.subject = submitted, .failure = FailureCode::invalid_input},
      {.subject = Subject::wasm, .failure = FailureCode::witness_error},
      // The key refuses a witness that the program has calculated. This and all else is tried again.
      {.reason = Reason::unsatisfied,
       .failure = FailureCode::internal,
       .message = "the proof does not verify: the key, the constraint system and the witness "
                  "program are not of one circuit"}};
  for (const Rule& rule : rules) {
    if (rule.code.value_or(error.code) == error.code &&
        rule.reason.value_or(error.reason) == error.reason &&
        rule.subject.value_or(error.subject) == error.subject) {
      return {rule.failure, rule.message != nullptr ? rule.message : error.message};
    }
  }
  return {FailureCode::internal, error.message};
}

}  // namespace zkp::cluster::worker
