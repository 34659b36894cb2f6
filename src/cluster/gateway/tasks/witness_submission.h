#pragma once

#include <optional>

#include <nlohmann/json.hpp>

#include "base/crypto/sha256.h"
#include "cluster/gateway/lookup/circuit_directory.h"
#include "cluster/gateway/requests/lanes.h"
#include "cluster/gateway/requests/witness_upload.h"
#include "cluster/gateway/tasks/idempotency.h"
#include "cluster/gateway/tasks/proof_request.h"
#include "cluster/gateway/uploads/uploads.h"

namespace zkp::cluster::gateway {

// Turns a witness or a secret share that arrives in one request into an upload, part by part, so
// that the gateway holds little of it in memory. Calls block. This class is not thread-safe.
class WitnessStream {
 public:
  // REQUIRES: the arguments outlive this object.
  WitnessStream(Uploads& uploads, const KnownCircuits& circuits)
      : uploads_(uploads), circuits_(circuits) {}

  [[nodiscard]] bool has_begun() const { return has_begun_; }
  // `task` is the JSON for parse_witness_task().
  base::Status begin(std::string_view task, statement::InputKind kind);
  // Begins to calculate only the digest, and stores nothing. That is enough for a retried request.
  void begin_digest() { has_begun_ = true; }

  // REQUIRES: has_begun() is true for all of the following calls.

  // Stores the full parts at the beginning of `bytes`, and removes them. Leaves at least one byte.
  base::Status drain(base::GrowingSecret<std::uint8_t>& bytes);
  // Stores the remaining bytes.
  base::Status finish(base::GrowingSecret<std::uint8_t>& bytes);
  // REQUIRES: begin() and finish() have succeeded.
  [[nodiscard]] base::Result<ProofRequest> request() const;
  // Returns the digest of the entire file. REQUIRES: finish() has succeeded.
  [[nodiscard]] const base::Sha256Digest& digest() const { return digest_; }
  // Deletes the upload, unless a task uses it.
  void discard();

 private:
  base::Status store(base::ByteView part, bool is_last);

  Uploads& uploads_;
  const KnownCircuits& circuits_;
  bool has_begun_ = false;
  WitnessTask task_;
  std::optional<Uploads::Upload> upload_;
  base::SecretBytes first_part_;
  base::Sha256Stream hashed_;
  base::Sha256Digest digest_{};
};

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
    LanePool& lanes;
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
