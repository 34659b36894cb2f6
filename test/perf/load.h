#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "test/perf/bodies.h"
#include "test/perf/client.h"

// The load generator, which sends proof requests to a gateway and times them.
namespace zkp::test::perf {

enum class Mode {
  submit,      // Each request is only a POST.
  end_to_end,  // The POST is followed by long polls until the task ends.
};

struct LoadOptions {
  Mode mode = Mode::end_to_end;
  // The number of requests per second, which are due at equal intervals. 0 means a closed loop, in
  // which a request is due as soon as a connection is free.
  double rate = 0;
  std::size_t connections = 64;                  // The maximum number of connections.
  std::chrono::milliseconds duration{10'000};    // Requests become due during this time.
  std::uint64_t max_requests = UINT64_MAX;       // At most this many become due.
  std::chrono::milliseconds task_limit{60'000};  // A request is given up after this time.
};

// The outcome of one request. Times are in milliseconds from when it was due, whether or not a
// connection was free then, so that a slow server cannot hide its delays.
struct Sample {
  int status = 0;     // The POST's status, or 0 if no answer came.
  std::string error;  // This says why no answer came, or why the task could not be followed.
  std::optional<double> accepted_ms;  // The time when the 202 arrived.
  double ended_at_ms = 0;             // This time counts from the start of the load.
  // The remaining fields are set only in Mode::end_to_end.
  std::string task_status;                   // The last status that was seen.
  std::size_t polls_failed = 0;              // These polls got no answer, or one other than 200.
  std::optional<double> finished_ms;         // The time when the terminal state was read.
  std::optional<double> started_ms;          // The task's started_at, against our clock.
  std::optional<double> queue_ms, prove_ms;  // The durations that the task reports.
};

struct LoadResult {
  std::vector<Sample> samples;              // In the order of their ends.
  std::chrono::duration<double> elapsed{};  // The time until the end of the last request.
};

// Runs on this thread until all due requests have ended. SIGINT or SIGTERM stops new requests.
base::Result<LoadResult> run_load(const LoadOptions& options, const Address& address,
                                  const Bodies& bodies);

}  // namespace zkp::test::perf
