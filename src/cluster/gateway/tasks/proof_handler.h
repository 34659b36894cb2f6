#pragma once

#include <chrono>

#include <nlohmann/json.hpp>

#include "base/time.h"
#include "cluster/gateway/access/access.h"
#include "cluster/gateway/lookup/circuit_directory.h"
#include "cluster/gateway/requests/fingerprints.h"
#include "cluster/gateway/requests/lanes.h"
#include "cluster/gateway/tasks/event_streams.h"
#include "cluster/gateway/tasks/idempotency.h"
#include "cluster/gateway/tasks/result_writer.h"
#include "cluster/gateway/tasks/task_watch.h"
#include "cluster/gateway/tasks/wait_reason.h"
#include "cluster/gateway/tasks/witness_submission.h"
#include "cluster/store/store.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Serves the routes that submit, read, follow, cancel and list tasks. Thread-safe.
class ProofHandler {
 public:
  struct Options {
    std::size_t max_body_bytes = 5 << 20;
    // How often a waiting request rereads its task, how often an idle event stream gets a comment,
    // and after what time an event stream ends.
    std::chrono::milliseconds poll_interval{2'000};
    std::chrono::milliseconds heartbeat{15'000};
    std::chrono::milliseconds max_stream_time{300'000};
  };
  // REQUIRES: all of these objects outlive the handler.
  struct Dependencies {
    store::TaskStore& store;
    const proofs::Checker& checker;
    const CircuitDirectory& directory;
    const Retention& retention;
    const Fingerprints& fingerprints;
    const base::Clock& clock;
    Submissions& submissions;
    WitnessSubmissions& witnesses;
    LanePool& lanes;
    TaskWatch& watch;
    Access& access;
    WaitReasons& wait_reasons;
    EventStreams& streams;
  };
  using Request = io::http::Request;
  using Reply = base::Result<io::http::Response>;

  ProofHandler(const Options& options, const Dependencies& deps) : options_(options), deps_(deps) {}

  // Submits a task, and waits for its end if the query says so. The body is JSON, or
  // multipart/form-data with a witness.
  io::http::Awaitable<Reply> accept(const Request& request, io::http::BodySource& body);
  // cancel(), list() and calldata() block.
  Reply cancel(const Request& request);
  Reply list(const Request& request);
  Reply calldata(const Request& request);  // Calldata is the input of a Solidity verifier.
  // get() returns a task, and events() streams its changes. These coroutines block no thread.
  io::http::Awaitable<Reply> get(const Request& request);
  io::http::Awaitable<Reply> events(const Request& request);

 private:
  io::http::Awaitable<base::Result<AcceptedTask>> submit_json(const Request& request,
                                                              io::http::BodySource& body);
  base::Result<AcceptedTask> submit_text(const Request& request, io::http::BufferedBody& text,
                                         io::http::BodySource& body);
  [[nodiscard]] ResultWriter writer(const Caller& caller) const {
    return {{deps_.directory, deps_.retention}, caller};
  }
  using Found = base::Result<store::TaskHistory>;
  // Returns the task when it has ended, or when the time `wait` has passed.
  io::http::Awaitable<Found> wait_for_end(const Caller& caller, const task::TaskId& id,
                                          std::chrono::milliseconds wait);
  [[nodiscard]] Found find_task(const Caller& caller, const task::TaskId& id) const;
  // Runs find_task() off the I/O thread, and then checks that the caller still has access.
  io::http::Awaitable<Found> find(const Caller& caller, const task::TaskId& id);
  // Returns the task's JSON, with its history and why it waits.
  io::http::Awaitable<base::Result<nlohmann::ordered_json>> describe(
      const Caller& caller, const store::TaskHistory& found);
  io::http::Awaitable<void> follow(Caller caller, task::TaskId id, EventStream& stream,
                                   io::http::StreamWriter& out);

  const Options options_;
  const Dependencies deps_;
};

}  // namespace zkp::cluster::gateway
