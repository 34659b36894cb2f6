#include "services/gateway/tasks/witness_submission.h"

#include <algorithm>

#include "services/gateway/requests/body_reader.h"
#include "services/gateway/requests/plain_content.h"

namespace zkp::services::gateway {
namespace {

namespace http = network::http;
using base::Error;
using base::ErrorCode;
using statement::InputKind;

constexpr std::size_t kMostTaskBytes = 64 << 10;  // of a task whose inputs are in a witness

// A share is encrypted, so it can begin like any file.
bool is_plain(const WitnessUpload& upload) {
  return upload.kind == InputKind::share ||
         files::kind_of(upload.witness.reveal()) == files::Kind::wtns;
}

base::Status unpack_task(WitnessUpload& upload, http::BodySource& body) {
  const base::Status plain = make_plain(upload.task, {files::Kind::json, kMostTaskBytes}, body);
  return plain.ok() ? plain : below("/task", plain.error());
}

// After `unavailable`, the task may still appear.
bool may_have_task(const WitnessSubmissions::Submitted& task) {
  return !task.ok() && task.error().code == ErrorCode::unavailable;
}

}  // namespace

http::Task<WitnessSubmissions::Submitted> WitnessSubmissions::receive(
    const Request& request, http::BodySource& body, http::MultipartReader& parts) {
  const Caller& caller = caller_of(request);
  const KnownCircuits circuits = known_circuits(ports_.proofs, ports_.directory, caller);
  Arrival arrival{request, body, circuits, {ports_.uploads, circuits}};
  const DrainWitness to_stream = [&](WitnessUpload& upload) { return drain(arrival, upload); };
  auto upload = co_await receive_witness(
      parts, {.task = kMostTaskBytes, .witness = caller.most_bytes(options_.most_bytes)},
      to_stream);

  if (!arrival.stream.has_begun()) {
    if (!upload.ok()) co_return upload.error();
    auto small = co_await ports_.pool.run([&]() -> std::optional<Submitted> {
      if (const base::Status plain = unpack(arrival, *upload); !plain.ok()) return plain.error();
      if (upload->witness.size() > options_.most_small_bytes) return std::nullopt;
      return submit_small(arrival, *upload);
    });
    if (small) co_return *std::move(small);
  }
  co_return co_await ports_.part_pool.run([&]() -> Submitted {
    if (upload.ok()) return submit_large(arrival, *upload);
    arrival.stream.discard();
    return upload.error();
  });
}

// The parts are encrypted for the circuit, so the task must have come first.
http::Task<base::Status> WitnessSubmissions::drain(Arrival& arrival, WitnessUpload& upload) {
  WitnessStream& stream = arrival.stream;
  const std::size_t held_bytes = upload.witness.size();
  const bool is_due = stream.has_begun() ? held_bytes > ports_.uploads.part_bytes()
                                         : held_bytes > options_.most_small_bytes &&
                                               upload.task.size() > 0 && is_plain(upload);
  if (!is_due) co_return base::Status();
  co_return co_await ports_.part_pool.run([&]() -> base::Status {
    if (!stream.has_begun()) {
      ZKP_CHECK(unpack_task(upload, arrival.body));
      ZKP_CHECK(stream.begin(base::as_text(upload.task.reveal()), upload.kind));
    }
    return stream.drain(upload.witness);
  });
}

base::Status WitnessSubmissions::unpack(Arrival& arrival, WitnessUpload& upload) const {
  ZKP_CHECK(unpack_task(upload, arrival.body));
  if (upload.kind == InputKind::share) return {};
  const std::size_t most_bytes = arrival.circuits.caller.most_bytes(options_.most_bytes);
  base::Status plain =
      make_plain(upload.witness, {files::Kind::wtns, std::min(most_bytes, kMostHeldWitnessBytes)},
                 arrival.body);
  if (plain.ok()) return plain;
  Error error = std::move(plain).error();
  if (error.code == ErrorCode::too_large && most_bytes > kMostHeldWitnessBytes) {
    error.message += "; send a larger witness without compression";
  }
  return below("/witness", std::move(error));
}

WitnessSubmissions::Submitted WitnessSubmissions::submit_small(Arrival& arrival,
                                                               WitnessUpload& upload) {
  const auto fingerprints =
      ports_.fingerprints.of_parts({upload.task.reveal(), upload.witness.reveal()});
  ZKP_TRY(const WitnessTask task,
          parse_witness_task(base::as_text(upload.task.reveal()), upload.kind, arrival.circuits));
  ZKP_TRY(const auto proof, request_with_witness(task, upload.witness.take(), ports_.proofs));
  return ports_.submissions.submit_once(arrival.request, proof, fingerprints);
}

WitnessSubmissions::Submitted WitnessSubmissions::submit_large(Arrival& arrival,
                                                               WitnessUpload& upload) {
  WitnessStream& stream = arrival.stream;
  if (!stream.has_begun())
    ZKP_CHECK(stream.begin(base::as_text(upload.task.reveal()), upload.kind));
  const auto proof = stream.finish(upload.witness);
  if (!proof.ok()) {
    stream.discard();
    return proof.error();
  }
  Submitted task = ports_.submissions.submit_once(
      arrival.request, *proof,
      ports_.fingerprints.of_parts({upload.task.reveal(), stream.digest()}));
  if (!may_have_task(task)) stream.discard();
  return task;
}

WitnessSubmissions::Submitted WitnessSubmissions::submit_upload(const Request& request,
                                                                const nlohmann::json& body) {
  const Caller& caller = caller_of(request);
  ZKP_TRY(const UploadTask asked, read_upload_task(body, caller));
  const auto upload = ports_.uploads.find_complete(caller, asked.upload.to_string());
  if (!upload.ok()) {
    // This may be a repeated request, whose task has ended.
    auto ended = ports_.store.find(asked.upload);
    const bool is_own = ended.ok() && ended->project == caller.project &&
                        caller.may_use(ended->statement.circuit.name().name);
    if (is_own) return ended;
    return below("/upload_id", upload.error());
  }
  ZKP_TRY(
      const ProofRequest proof,
      request_with_upload(asked, *upload, known_circuits(ports_.proofs, ports_.directory, caller)));

  // Without the upload's id, so that a client that has sent the file again finds its task.
  const std::string options = body.value("options", nlohmann::json::object()).dump();
  Submitted task = ports_.submissions.submit_once(
      request, proof,
      ports_.fingerprints.of_parts({base::as_bytes(options), base::as_bytes(upload->fingerprint)}));
  if (task.ok() && task->id != upload->id) (void)ports_.uploads.remove(*upload);  // or it expires
  if (task.ok() || task.error().code != ErrorCode::conflict) return task;
  auto other = ports_.store.find(upload->id);
  if (!other.ok()) return task;
  if (!request.header("Idempotency-Key")) return other;
  return Error{ErrorCode::conflict, "another request has used this upload"}.with(
      base::Reason::upload_lost);
}

}  // namespace zkp::services::gateway
