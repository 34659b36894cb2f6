#include "cluster/gateway/tasks/witness_submission.h"

#include <algorithm>

#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/plain_content.h"
#include "cluster/gateway/requests/witness_size.h"

namespace zkp::cluster::gateway {
namespace {

namespace http = io::http;
using base::ErrorCode;

constexpr std::size_t kMaxTaskBytes = 64 << 10;

// Returns whether the file is uncompressed. An encrypted share can begin like any file, so it
// always counts as uncompressed.
bool is_uncompressed(const WitnessUpload& upload) {
  return upload.kind == statement::InputKind::share ||
         files::kind_of(upload.witness.reveal()) == files::Kind::wtns;
}

base::Status unpack_task(WitnessUpload& upload, http::BodySource& body) {
  const base::Status plain =
      unpack_in_memory(upload.task, {files::Kind::json, kMaxTaskBytes}, body);
  return plain.ok() ? plain : in_member("/task", plain.error());
}

bool has_options(const task::Task& task, const task::Options& options) {
  std::optional<base::Time> deadline_at;
  if (options.deadline) deadline_at = task.created_at + *options.deadline;
  return task.priority == options.priority && task.max_attempts == options.max_attempts &&
         task.deadline_at == deadline_at && task.labels == options.labels;
}

WitnessSubmissions::Submitted task_of(base::Result<AcceptedTask> accepted) {
  if (!accepted.ok()) return accepted.error();
  return std::move(accepted->task);
}

// After `unavailable`, the store may still have committed the task.
bool may_have_task(const WitnessSubmissions::Submitted& task) {
  return !task.ok() && task.error().code == ErrorCode::unavailable;
}

// `content` stands for the witness in the fingerprint of the text, and `digest` is its SHA-256.
Fingerprint fingerprint_of(const WitnessUpload& upload, base::ByteView content,
                           const base::Sha256Digest& digest, const Caller& caller,
                           const Fingerprints& fingerprints) {
  Fingerprint fingerprint{fingerprints.compute_for_parts({upload.task.reveal(), content})};
  if (auto values = parse_witness_values(base::as_text(upload.task.reveal()), caller);
      values.ok()) {
    values->inputs = digest;
    fingerprint.of_values = values->fingerprint(fingerprints);
  }
  return fingerprint;
}

}  // namespace

base::Status WitnessStream::begin(std::string_view task, statement::InputKind kind) {
  ZKP_TRY(task_, parse_witness_task(task, kind, circuits_));
  ZKP_TRY(auto begun,
          uploads_.begin(circuits_.caller, {.kind = name_of(kind), .circuit = task_.circuit}));
  upload_ = std::move(begun.upload);
  has_begun_ = true;
  return {};
}

base::Status WitnessStream::store(base::ByteView part, bool is_last) {
  hashed_.update(part);
  if (!upload_) return {};
  const base::Status fits =
      check_witness_size(task_.circuit, upload_->kind, upload_->parts.size_bytes + part.size());
  if (!fits.ok()) return in_member("/" + upload_->kind, fits.error());
  if (first_part_.empty()) first_part_ = base::SecretBytes::copy_of(part);
  return uploads_.put_streamed(circuits_.caller, *upload_, part, is_last);
}

base::Status WitnessStream::drain(base::GrowingSecret<std::uint8_t>& bytes) {
  const std::size_t part_bytes = uploads_.part_bytes();
  base::ByteView rest = bytes.reveal();
  for (; rest.size() > part_bytes; rest = rest.subspan(part_bytes)) {
    ZKP_CHECK(store(rest.first(part_bytes), false));
  }
  base::GrowingSecret<std::uint8_t> left;
  left.append(rest);
  bytes = std::move(left);
  return {};
}

base::Status WitnessStream::finish(base::GrowingSecret<std::uint8_t>& bytes) {
  ZKP_CHECK(drain(bytes));
  ZKP_CHECK(store(bytes.reveal(), true));
  digest_ = hashed_.finish();
  return {};
}

base::Result<ProofRequest> WitnessStream::request() const {
  // Only now does the size show whether the file is complete.
  const auto expected =
      circuits_.checker.expected_of_beginning({task_.circuit.id, task_.kind}, first_part_.reveal(),
                                              upload_->parts.size_bytes, key_of(task_.circuit));
  if (!expected.ok()) return in_member("/" + upload_->kind, expected.error());
  return request_with_upload(task_, *upload_);
}

// If this fails, the upload expires.
void WitnessStream::discard() {
  if (upload_) (void)uploads_.remove(*upload_);
}

http::Awaitable<WitnessSubmissions::Submitted> WitnessSubmissions::receive(
    const Request& request, http::BodySource& body, http::MultipartReader& parts) {
  const Caller& caller = caller_of(request);
  const KnownCircuits circuits = known_circuits(deps_.checker, deps_.directory, caller);
  IdempotentRequest once(request, deps_.submissions, deps_.fingerprints);
  const base::Status admitted =
      co_await deps_.lanes.run(Lane::quick, request.owner, [&] { return once.admit(); });
  if (!admitted.ok()) co_return admitted.error();
  Arrival arrival{request, body, circuits, {deps_.uploads, circuits}, once};
  const DrainWitness to_stream = [&](WitnessUpload& upload) { return drain(arrival, upload); };
  auto upload = co_await receive_witness(
      parts, {.task_bytes = kMaxTaskBytes, .witness_bytes = caller.max_bytes(options_.max_bytes)},
      to_stream);

  if (!arrival.stream.has_begun()) {
    if (!upload.ok()) co_return upload.error();
    const bool is_quick = lane_for(upload->task.reveal(), files::Kind::json) == Lane::quick &&
                          upload->witness.size() <= store::kMaxSmallInputBytes &&
                          is_uncompressed(*upload);
    const Lane lane = is_quick ? Lane::quick : Lane::heavy;
    auto small = co_await deps_.lanes.run(lane, request.owner, [&]() -> std::optional<Submitted> {
      if (const base::Status plain = unpack(arrival, *upload); !plain.ok()) return plain.error();
      if (upload->witness.size() > options_.max_small_bytes) return std::nullopt;
      return submit_small(arrival, *upload);
    });
    if (small) co_return *std::move(small);
  }
  co_return co_await deps_.lanes.run(Lane::transfer, request.owner, [&]() -> Submitted {
    if (upload.ok()) return submit_large(arrival, *upload);
    arrival.stream.discard();
    return upload.error();
  });
}

// Stores what has arrived of a large witness. Its parts are encrypted for the circuit, so this can
// only begin once the part `task` has arrived.
http::Awaitable<base::Status> WitnessSubmissions::drain(Arrival& arrival, WitnessUpload& upload) {
  WitnessStream& stream = arrival.stream;
  const std::size_t held_bytes = upload.witness.size();
  const bool is_due = stream.has_begun() ? held_bytes > deps_.uploads.part_bytes()
                                         : held_bytes > options_.max_small_bytes &&
                                               upload.task.size() > 0 && is_uncompressed(upload);
  if (!is_due) co_return base::Status();
  co_return co_await deps_.lanes.run(Lane::transfer, arrival.request.owner, [&]() -> base::Status {
    if (!stream.has_begun()) {
      ZKP_CHECK(unpack_task(upload, arrival.body));
      ZKP_CHECK(begin_stream(arrival, upload));
    }
    return stream.drain(upload.witness);
  });
}

base::Status WitnessSubmissions::begin_stream(Arrival& arrival, const WitnessUpload& upload) {
  if (!arrival.once.earlier())
    return arrival.stream.begin(base::as_text(upload.task.reveal()), upload.kind);
  arrival.stream.begin_digest();
  return {};
}

base::Status WitnessSubmissions::unpack(Arrival& arrival, WitnessUpload& upload) const {
  ZKP_CHECK(unpack_task(upload, arrival.body));
  if (upload.kind == statement::InputKind::share) return {};
  const std::size_t max_bytes = arrival.circuits.caller.max_bytes(options_.max_bytes);
  base::Status plain = unpack_in_memory(
      upload.witness, {files::Kind::wtns, std::min(max_bytes, kMaxHeldWitnessBytes)}, arrival.body);
  if (plain.ok()) return plain;
  base::Error error = std::move(plain).error();
  if (error.code == ErrorCode::too_large && max_bytes > kMaxHeldWitnessBytes) {
    error.message += "; send a larger witness without compression";
  }
  return in_member("/witness", std::move(error));
}

WitnessSubmissions::Submitted WitnessSubmissions::submit_small(Arrival& arrival,
                                                               WitnessUpload& upload) {
  const base::ByteView witness = upload.witness.reveal();
  const auto fingerprints = fingerprint_of(upload, witness, base::sha256(witness),
                                           arrival.circuits.caller, deps_.fingerprints);
  const auto read = [&]() -> base::Result<ProofRequest> {
    ZKP_TRY(const WitnessTask task,
            parse_witness_task(base::as_text(upload.task.reveal()), upload.kind, arrival.circuits));
    return request_with_witness(task, upload.witness.take(), deps_.checker);
  };
  return task_of(arrival.once.answer({fingerprints}, read));
}

WitnessSubmissions::Submitted WitnessSubmissions::submit_large(Arrival& arrival,
                                                               WitnessUpload& upload) {
  WitnessStream& stream = arrival.stream;
  if (!stream.has_begun()) ZKP_CHECK(begin_stream(arrival, upload));
  bool is_sent = false;
  const auto submit = [&]() -> Submitted {
    ZKP_CHECK(stream.finish(upload.witness));
    const auto fingerprints = fingerprint_of(upload, stream.digest(), stream.digest(),
                                             arrival.circuits.caller, deps_.fingerprints);
    return task_of(arrival.once.answer({fingerprints}, [&] {
      auto proof = stream.request();
      is_sent = proof.ok();
      return proof;
    }));
  };
  Submitted task = submit();
  if (!is_sent || !may_have_task(task)) stream.discard();
  return task;
}

WitnessSubmissions::Submitted WitnessSubmissions::submit_upload(const Request& request,
                                                                const nlohmann::json& body) {
  ZKP_TRY(const UploadTask asked, read_upload_task(body, caller_of(request)));
  if (auto repeated = repeat_upload(request, asked)) return *std::move(repeated);
  Submitted task = submit_open_upload(request, body, asked);
  if (task.ok() || may_have_task(task)) return task;
  // Another request may have used the upload meanwhile.
  return repeat_upload(request, asked).value_or(std::move(task));
}

std::optional<WitnessSubmissions::Submitted> WitnessSubmissions::repeat_upload(
    const Request& request, const UploadTask& asked) {
  const Caller& caller = caller_of(request);
  const Submitted task = deps_.store.find(asked.upload);
  if (!task.ok() && task.error().code != ErrorCode::not_found) return task;
  const bool is_own = task.ok() && task->has_upload && task->project == caller.project &&
                      caller.may_use(task->statement.circuit.name().name);
  if (!is_own) return std::nullopt;
  return [&]() -> Submitted {
    ZKP_TRY(const bool is_same_circuit, name_matches(*task, asked.circuit_type));
    if (!is_same_circuit)
      return upload_of_other_circuit(task->statement.circuit, asked.circuit_type);
    if (!request.header("Idempotency-Key")) return task;
    IdempotentRequest once(request, deps_.submissions, deps_.fingerprints);
    ZKP_CHECK(once.find_earlier());
    if (!once.earlier() || once.earlier()->task.id != task->id) {
      return base::Error{ErrorCode::conflict, "another request has used this upload"}.with(
          base::Reason::upload_lost);
    }
    return has_options(*task, asked.options) ? task : store::key_was_used();
  }();
}

// Returns whether `name` can mean the task's circuit. A name without a version matches any version,
// because the current version may have changed since the task was submitted.
base::Result<bool> WitnessSubmissions::name_matches(const task::Task& task,
                                                    const std::string& name) const {
  const statement::CircuitId& id = task.statement.circuit;
  if (name == id.id_in_project() || (id.registered() != nullptr && name == id.name().name))
    return true;
  if (!name.starts_with("sha256:")) return false;
  ZKP_TRY(const auto circuit, deps_.directory.find_for_proofs(task.project, id.id_in_project()));
  return circuit.key_digest == name;
}

WitnessSubmissions::Submitted WitnessSubmissions::submit_open_upload(const Request& request,
                                                                     const nlohmann::json& body,
                                                                     const UploadTask& asked) {
  const Caller& caller = caller_of(request);
  const auto upload = deps_.uploads.find_complete(caller, asked.upload.to_string());
  if (!upload.ok()) return in_member("/upload_id", upload.error());
  ZKP_TRY(
      ProofRequest proof,
      request_with_upload(asked, *upload, known_circuits(deps_.checker, deps_.directory, caller)));

  // The fingerprint omits the upload's id, so that a client that resends the file finds its task.
  const std::string options = body.value("options", nlohmann::json::object()).dump() +
                              task::labels_to_text(asked.options.labels);
  const std::string of_file =
      deps_.uploads.unmasked_fingerprint(*upload);  // It covers the circuit.
  const base::ByteView content = base::as_bytes(of_file);
  const Fingerprint fingerprint{
      deps_.fingerprints.compute_for_parts({base::as_bytes(options), content}),
      RequestValues{"", asked.options, base::sha256(content)}.fingerprint(deps_.fingerprints)};
  IdempotentRequest once(request, deps_.submissions, deps_.fingerprints);
  Submitted task = task_of(once.answer({fingerprint}, [&] { return std::move(proof); }));
  // The task has an earlier upload, so the new one is not needed. If the removal fails, it expires.
  if (task.ok() && task->id != upload->id) (void)deps_.uploads.remove(*upload);
  if (task.ok() || task.error().reason != base::Reason::upload_lost) return task;
  return in_member("/upload_id", task.error());
}

}  // namespace zkp::cluster::gateway
