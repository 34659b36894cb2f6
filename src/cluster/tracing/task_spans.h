#pragma once

#include <vector>

#include "cluster/task/transitions.h"
#include "cluster/tracing/otlp/span.h"

// Describes a task that has ended as spans, in pure functions.
//
//   the client's span, if it has sent a traceparent
//     zkp.task        from the submission to the end
//       zkp.wait      each time in the queue
//       zkp.attempt   each attempt, from its assignment
//
// Spans contain no inputs, proofs, public signals or messages of failures.
namespace zkp::cluster::tracing {

bool is_sampled(const task::Task& task, const otlp::Sampler& sampler);

// Returns the task's span, followed by the others. Their ids depend only on the task's id, so a
// repeated export has the same ones. Each span lies within its parent, even if the clocks that
// gave the times disagree. REQUIRES: the task has ended.
std::vector<otlp::Span> spans_of(const task::Task& task,
                                 const std::vector<task::AttemptRecord>& attempts);

}  // namespace zkp::cluster::tracing
