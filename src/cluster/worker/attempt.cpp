#include "cluster/worker/attempt.h"

#include <fmt/format.h>

#include "base/crypto/base64.h"
#include "cluster/input_seal/sealed_parts.h"
#include "cluster/rpc/statement_message.h"
#include "cluster/store/artifact_store.h"
#include "cluster/worker/failure.h"
#include "cluster/worker/fetching.h"
#include "cluster/worker/stage_clock.h"
#include "statement/timing.h"

namespace zkp::cluster::worker {
namespace {

using statement::JsonProof;
using statement::Timing;

// An upload above this size is refused if it also exceeds the proof's predicted memory. The worker
// checks that, because a stored upload can be older than the gateways' limit.
constexpr std::uint64_t kHarmlessWitnessBytes = 16 << 20;

base::Error wrong_upload(const std::string& message) {
  return {base::ErrorCode::invalid_argument, message, base::Reason::upload_lost};
}

// Unless a task's inputs are damaged or lost, a failure to get or decrypt them is this worker's.
base::Error decryption_error(const base::Error& error) {
  const bool is_final =
      error.code == base::ErrorCode::data_loss || error.reason == base::Reason::upload_lost;
  return is_final ? error : error.with(base::Reason::unfit_worker);
}

// References are left out unless the timing allows them, whatever the database holds.
KeyPreparer::Sources sources_of(const v1::Assign& assign, Timing timing) {
  return {.r1cs_digest = assign.r1cs_digest(),
          .program_digest = assign.program_digest(),
          .references_digest = plan_work(timing).is_uniform ? "" : assign.references_digest(),
          .project = assign.project(),
          .timing = timing};
}

// The steps of one attempt. The prover calls for the files and the inputs when it needs them.
class Proving {
 public:
  Proving(const Workbench& bench, RunningAttempt& attempt, FirstKeys& first_keys,
          const statement::Statement& statement)
      : bench_(bench),
        attempt_(attempt),
        assign_(attempt.assignment.assign()),
        first_keys_(first_keys),
        statement_(statement),
        work_(bench.watch, attempt.ref),
        receipt_{.task = attempt.ref.task.to_string(),
                 .circuit = statement.circuit.id_in_project(),
                 .key = assign_.zkey_digest(),
                 .worker = bench.options.id.value,
                 .attempt = attempt.ref.attempt.value,
                 .started_at = base::SystemClock().now()} {}

  base::Result<JsonProof> run(const prover::Job& job) {
    const proofs::GetFile files = std::bind_front(&Proving::get_file, this);
    return statement_.inputs == statement::InputKind::share ? answer_share(files, job)
                                                            : prove(files, job);
  }

  // The program is asked only after the proof, which may have refuted its unrolled form.
  [[nodiscard]] std::string witness_time_warning(const prover::Job& job) const {
    if (!plan_work(job.timing).is_uniform) return "";
    if (statement_.circuit.shape() != nullptr)
      return "the time of a built-in circuit's witness can reveal its inputs";
    const base::Status uniform =
        program_ ? bench_.ports.prover.make_uniform(*program_, job.stop) : base::Status();
    if (uniform.ok()) return "";
    if (uniform.error().code == base::ErrorCode::failed_precondition)
      return uniform.error().message;
    return "the worker could not find out whether the time of the witness can reveal its inputs";
  }

 private:
  base::Result<JsonProof> prove(const proofs::GetFile& files, const prover::Job& job) {
    proofs::ProofTask task{statement_, [this] { return open_inputs(); }};
    std::optional<PinnedFile> constraints;
    if (assign_.checks_constraints()) {  // The task is a trial.
      const std::string& digest = assign_.r1cs_digest();
      ZKP_TRY(PinnedFile file,
              work_.await(digest, [&] { return bench_.circuits.map(digest, job.stop); }));
      task.constraints = constraints.emplace(std::move(file)).bytes();
    }
    ZKP_TRY(JsonProof proof, bench_.ports.prover.prove(task, files, job));
    proof.receipt = sign({{"proof", nlohmann::json::parse(proof.proof_json)},
                          {"public_signals", nlohmann::json::parse(proof.public_signals_json)}});
    return proof;
  }

  // Decrypts the secret share that the client has encrypted inside the inputs, and encrypts the
  // answer for the client. The receipt is encrypted too, because it would let a reader test guesses
  // of the witness.
  base::Result<JsonProof> answer_share(const proofs::GetFile& files, const prover::Job& job) {
    base::HpkeReplyKey answer_key;
    std::string share_digest;
    const auto open_share = [&]() -> base::Result<base::SecretBytes> {
      ZKP_TRY(const base::Sha256Digest key, base::parse_digest_name(assign_.zkey_digest()));
      ZKP_TRY(const base::SecretBytes sealed, open_inputs());
      ZKP_TRY(OpenedShare opened,
              bench_.ports.inputs.open_share(key, sealed.reveal(), base::SystemClock().now()));
      answer_key = std::move(opened.answer_key);
      share_digest = base::digest_name(base::sha256(opened.share.reveal()));
      return std::move(opened.share);
    };
    ZKP_TRY(const base::SecretBytes answer,
            bench_.ports.prover.prove_share(open_share, files, job));
    base::GrowingSecret<std::uint8_t> plain;
    plain.append(answer.reveal());
    plain.append(base::as_bytes(
        sign({{"share", share_digest}, {"answer", base::to_base64(answer.reveal())}})));
    const base::Bytes sealed =
        base::hpke_seal_reply(answer_key, plain.reveal(), bench_.ports.random);
    return JsonProof{.proof_json = '"' + base::to_base64(sealed) + '"',
                     .public_signals_json = "[]"};
  }

  base::Result<proofs::LoadedFileRef> get_file(proofs::FileKind kind, const std::stop_token& stop) {
    const bool is_key = kind == proofs::FileKind::key;
    const std::string& digest = is_key ? assign_.zkey_digest() : assign_.program_digest();
    auto file = work_.await(
        digest, [&] { return bench_.circuits.get(kind, digest, stop, attempt_.sources); });
    if (file.ok() && !is_key) program_ = *file;
    return file;
  }

  base::Result<base::SecretBytes> open_inputs() {
    if (const statement::Shape* shape = statement_.circuit.shape()) {
      const base::Status first = first_keys_.check(*shape, assign_.zkey_digest());
      if (!first.ok()) return first.error().with(base::Reason::unfit_worker);
    }
    auto inputs = catch_bad_alloc([&] { return decrypt_inputs(); });
    if (!inputs.ok()) return decryption_error(inputs.error());
    return inputs;
  }

  base::Result<base::SecretBytes> decrypt_inputs() {
    const InputOwner owner{attempt_.ref.task,
                           {assign_.project()},
                           statement_.circuit,
                           assign_.zkey_digest(),
                           assign_.program_digest()};
    const base::ByteView sealed = base::as_bytes(assign_.inputs());
    const auto parts = read_parts_reference(sealed);
    if (!parts) return bench_.ports.inputs.open(owner, sealed);
    if (parts->size_bytes > std::max(assign_.memory_bytes(), kHarmlessWitnessBytes)) {
      return wrong_upload(fmt::format("the upload has {} bytes, far more than a witness of {}",
                                      parts->size_bytes, statement_.circuit.id_in_project()));
    }
    return open_parts(bench_.ports.inputs, owner, *parts,
                      std::bind_front(&Proving::fetch_part, this));
  }

  base::Result<base::Bytes> fetch_part(std::size_t number) {
    const std::string name = store::part_name(attempt_.ref.task, number);
    auto part = work_.await(
        name, [&] { return fetch_to_memory(bench_.link, name, attempt_.stop.get_token()); });
    if (part.ok() || part.error().code != base::ErrorCode::not_found ||
        should_decline(part.error()))
      return part;
    return wrong_upload(
        fmt::format("part {} of the task's upload no longer exists; submit it again", number));
  }

  // Returns the signed receipt, or an empty string if this worker signs no receipts.
  std::string sign(decltype(Receipt::result) result) {
    if (bench_.ports.receipts == nullptr) return "";
    receipt_.result = std::move(result);
    receipt_.finished_at = base::SystemClock().now();
    return bench_.ports.receipts->sign(receipt_);
  }

  const Workbench& bench_;
  const RunningAttempt& attempt_;
  const v1::Assign& assign_;
  FirstKeys& first_keys_;
  const statement::Statement& statement_;
  ProgressWatch::Work work_;
  Receipt receipt_;
  proofs::LoadedFileRef program_;
};

}  // namespace

AttemptResult run_attempt(const Workbench& bench, RunningAttempt& attempt, FirstKeys& first_keys,
                          status::Durations& stages,
                          const std::function<void(double fraction)>& report) {
  const v1::Assign& assign = attempt.assignment.assign();
  const auto statement = rpc::read_statement(assign.statement());
  if (!statement.ok()) return task::Failure{task::FailureCode::internal, statement.error().message};
  const statement::Shape* const shape = statement->circuit.shape();
  const auto timing = shape != nullptr ? base::Result<Timing>(bench.options.timing)
                                       : statement::timing_named(assign.timing());
  if (!timing.ok()) return task::Failure{task::FailureCode::declined, timing.error().message};
  attempt.sources = sources_of(assign, *timing);
  attempt.sources.circuit = statement->circuit.to_string();
  if (shape != nullptr) attempt.sources.built_in = *shape;

  Proving proving(bench, attempt, first_keys, *statement);
  KeyPreparer& preparer = bench.circuits.preparer();
  const KeyPreparer::Computation computation(preparer, assign.memory_bytes());
  StageClock clock(stages);
  KeyPreparer::CacheUse cache_use;  // It is read when the proof begins.
  prover::Job job = bench.new_job(attempt.stop.get_token());
  job.timing = *timing;
  job.on_stage = [&](prover::Stage stage) {
    if (stage == prover::Stage::proof)
      cache_use = preparer.cache_use(assign.zkey_digest(), attempt.sources);
    clock.enter(stage);
    report(0);
  };
  job.progress = [&](double fraction, const char* /*part*/) {
    clock.note_progress(fraction);
    report(fraction);
  };
  const auto proof = catch_bad_alloc([&] { return proving.run(job); });
  if (!proof.ok()) return failure_of(proof.error(), statement->inputs);

  task::Stages times = clock.end();
  times.is_key_prepared = cache_use.has_cache;
  times.has_references = cache_use.has_references;
  times.timing = job.timing;
  times.witness_time_warning = proving.witness_time_warning(job);
  times.witness_time_varies = !times.witness_time_warning.empty();
  return Success{*proof, times};
}

}  // namespace zkp::cluster::worker
