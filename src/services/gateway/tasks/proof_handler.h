#pragma once

#include <chrono>

#include <nlohmann/json.hpp>

#include "base/time.h"
#include "network/http/message.h"
#include "network/store/store.h"
#include "services/gateway/lookup/circuit_directory.h"
#include "services/gateway/requests/fingerprints.h"
#include "services/gateway/requests/lanes.h"
#include "services/gateway/requests/permits.h"
#include "services/gateway/tasks/submission.h"
#include "services/gateway/tasks/task_watch.h"
#include "services/gateway/tasks/wait_reason.h"
#include "services/gateway/tasks/witness_submission.h"

namespace zkp::services::gateway {

// Serves the routes that submit, read, follow, cancel and list tasks. Thread-safe.
class ProofHandler {
 public:
  struct Options {
    std::size_t max_body_bytes = 5 << 20;
    // Gateway::Options describes these three times.
    std::chrono::milliseconds reread{2'000};
    std::chrono::milliseconds heartbeat{15'000};
    std::chrono::milliseconds max_stream_time{300'000};
  };
  // REQUIRES: all of these objects outlive the handler.
  struct Ports {
    network::store::TaskStore& store;
    const prover::Checker& proofs;
    const CircuitDirectory& directory;
    const Fingerprints& fingerprints;
    const base::Clock& clock;
    Submissions& submissions;
    WitnessSubmissions& witnesses;
    Lanes& lanes;
    TaskWatch& watch;
    Access& access;
    WaitReasons& wait_reasons;
  };
  using Request = network::http::Request;
  using Reply = base::Result<network::http::Response>;

  ProofHandler(const Options& options, const Ports& ports) : options_(options), ports_(ports) {}

  // Submits a task, and waits for its end if the query says so. The body is JSON, or
  // multipart/form-data with a witness.
  network::http::Task<Reply> accept(const Request& request, network::http::BodySource& body);
  // These calls block.
  Reply cancel(const Request& request);
  Reply list(const Request& request);
  Reply calldata(const Request& request);  // It returns the arguments for a Solidity verifier.
  // These are coroutines that do not block their thread.
  network::http::Task<Reply> get(const Request& request);
  network::http::Task<Reply> events(const Request& request);

 private:
  using Submitted = base::Result<network::task::Task>;
  struct Accepted {
    network::task::Task task;
    std::vector<base::ErrorDetail> warnings;  // They are not stored, because they concern inputs.
  };

  network::http::Task<base::Result<Accepted>> submit_json(const Request& request,
                                                          network::http::BodySource& body);
  base::Result<Accepted> submit_text(const Request& request, network::http::BufferedBody& text,
                                     network::http::BodySource& body);
  // Returns the task when it has ended, or when the timeout has expired.
  network::http::Task<Submitted> wait_for_end(const Caller& caller, const network::task::TaskId& id,
                                              std::chrono::milliseconds wait);
  [[nodiscard]] base::Result<network::task::Task> find_task(const Caller& caller,
                                                            const network::task::TaskId& id) const;
  network::http::Task<base::Result<network::task::Task>> find(const Caller& caller,
                                                              const network::task::TaskId& id);
  // Returns the task's JSON, with its history and why it waits.
  network::http::Task<base::Result<nlohmann::ordered_json>> describe(
      const network::task::Task& task);
  network::http::Task<void> follow(Caller caller, network::task::TaskId id,
                                   network::http::StreamWriter& out);

  const Options options_;
  const Ports ports_;
  // These limit the open event streams, so that a project keeps connections for other requests.
  Permits project_streams_{{.per_owner = 2048}};
  Permits caller_streams_{{.per_owner = 256}};  // Each API key and each visitor is an owner.
};

}  // namespace zkp::services::gateway
