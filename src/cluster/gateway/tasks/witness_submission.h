#pragma once

#include <nlohmann/json.hpp>

#include "cluster/gateway/lookup/circuit_directory.h"
#include "cluster/gateway/requests/lanes.h"
#include "cluster/gateway/requests/witness_upload.h"
#include "cluster/gateway/tasks/idempotency.h"
#include "cluster/gateway/tasks/witness_stream.h"

namespace zkp::cluster::gateway {

// Submits tasks whose client has calculated the witness, or a secret share of it. A small witness
// is stored with its task, and a large one as an upload. Thread-safe.
class WitnessSubmissions {
 public:
  struct Options {
    std::size_t max_bytes;
    std::size_t max_small_bytes;  // The largest small witness; at most kMaxHeldWitnessBytes.
  };
  // REQUIRES: the dependencies outlive the object that uses them.
  struct Dependencies {
    store::TaskStore& store;
    const proofs::Checker& checker;
    const CircuitDirectory& directory;
    const Fingerprints& fingerprints;
    Submissions& submissions;
    Uploads& uploads;
    Lanes& lanes;
  };
  WitnessSubmissions(const Options& options, const Dependencies& deps)
      : options_(options), deps_(deps) {}

  using Request = io::http::Request;
  using Submitted = base::Result<task::Task>;
  // Submits a multipart body with the task and its witness.
  io::http::Awaitable<Submitted> receive(const Request& request, io::http::BodySource& body,
                                         io::http::MultipartReader& parts);
  // Submits a JSON body with `upload_id`. Blocks.
  Submitted submit_upload(const Request& request, const nlohmann::json& body);

 private:
  // The state of one multipart request while it arrives.
  struct Arrival {
    const Request& request;
    io::http::BodySource& body;
    const KnownCircuits& circuits;
    WitnessStream stream;
    IdempotentRequest& once;
  };
  io::http::Awaitable<base::Status> drain(Arrival& arrival, WitnessUpload& upload);
  static base::Status begin_stream(Arrival& arrival, const WitnessUpload& upload);
  base::Status unpack(Arrival& arrival, WitnessUpload& upload) const;
  Submitted submit_small(Arrival& arrival, WitnessUpload& upload);
  Submitted submit_large(Arrival& arrival, WitnessUpload& upload);
  // Answers a request whose upload already has a task. Returns nullopt if it has none.
  std::optional<Submitted> repeat_upload(const Request& request, const UploadTask& asked);
  Submitted submit_open_upload(const Request& request, const nlohmann::json& body,
                               const UploadTask& asked);
  [[nodiscard]] base::Result<bool> name_matches(const task::Task& task,
                                                const std::string& name) const;

  const Options options_;
  const Dependencies deps_;
};

}  // namespace zkp::cluster::gateway
