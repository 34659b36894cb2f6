#include "cluster/worker/worker.h"

#include <algorithm>
#include <atomic>
#include <filesystem>

#include <gtest/gtest.h>

#include "base/crypto/base64.h"
#include "base/crypto/sha256.h"
#include "base/os/file.h"
#include "base/os/file_calls.h"
#include "base/os/system_random.h"
#include "cluster/catalogue/catalogue.h"
#include "cluster/rpc/coordinator_server.h"
#include "cluster/rpc/test_peers.h"
#include "cluster/store/memory/memory_artifacts.h"
#include "cluster/worker/failure.h"
#include "cluster/worker/test_leader.h"
#include "io/certificates/test_certificates.h"
#include "prover/circom/formats/points.h"
#include "prover/systems/groth16/at_once.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/private_proving/encoding.h"
#include "prover/systems/groth16/verify.h"

namespace zkp::cluster::worker {
namespace {

namespace groth16 = prover::systems::groth16;

// Tests a complete worker against a fake leader, over gRPC's in-process channel.

using namespace std::chrono_literals;

// A disk on which fsync() blocks until release().
class StuckDisk {
 public:
  StuckDisk() {
    is_used_ = false;
    is_stuck_ = true;
    base::injected_file_calls = &kCalls;
  }
  ~StuckDisk() {
    release();
    base::injected_file_calls = nullptr;
  }
  StuckDisk(const StuckDisk&) = delete;
  StuckDisk& operator=(const StuckDisk&) = delete;

  // Blocks until a thread is in fsync().
  void wait_until_used() { is_used_.wait(false); }
  void release() {
    is_stuck_ = false;
    is_stuck_.notify_all();
  }

 private:
  static int wait_and_sync(int file) {
    is_used_ = true;
    is_used_.notify_all();
    is_stuck_.wait(true);
    return ::fsync(file);
  }
  static constexpr base::FileCalls kCalls{.fsync = wait_and_sync};
  static inline std::atomic<bool> is_stuck_ = false, is_used_ = false;
};

bool is_succeeded(const v1::WorkerEvent& event) { return event.has_succeeded(); }
bool is_failed(const v1::WorkerEvent& event) { return event.has_failed(); }
bool is_hello(const v1::WorkerEvent& event) { return event.has_hello(); }
bool is_idle(const v1::WorkerEvent& event) {
  return event.has_heartbeat() && event.heartbeat().progress().empty();
}

class WorkerTest : public testing::Test {
 protected:
  void SetUp() override {
    start_server();
    start_worker();
    leader.wait_for(is_hello);
  }

  void start_server() {
    server_ = std::move(rpc::CoordinatorServer::start({}, {.sessions = leader,
                                                           .administration = administration,
                                                           .artifacts = *artifacts}))
                  .value();
  }

  // Replaces the worker by a new one with the same folder, and returns the new worker's Hello.
  v1::Hello restart_worker() {
    worker.reset();
    const std::size_t from = leader.event_count();
    start_worker();
    return leader.wait_for(is_hello, from).hello();
  }

  void start_worker() {
    worker = std::move(Worker::start({.id = {"worker-1"},
                                      .version = "test",
                                      .slots = 2,
                                      .threads = 2,
                                      .data_dir = folder.path(),
                                      .memory_bytes = 1 << 30,
                                      .key_memory_bytes = 1 << 28,
                                      .key_disk_bytes = 1 << 28,
                                      .prepare_after_proofs = prepare_after_proofs,
                                      .coordinators = {.coordinators = {"in-process"},
                                                       .make_channel =
                                                           [this](const std::string&) {
                                                             return server_->in_process_channel();
                                                           }}},
                                     {.prover = test_prover(),
                                      .inputs = test_inputs(),
                                      .random = random,
                                      .receipts = receipts.get()}))
                 .value();
  }

  // Asks the worker for a circuit's key, and returns the key's digests.
  v1::SetupSucceeded make_key(const std::string& circuit) {
    v1::Instruction setup;
    setup.mutable_setup()->set_circuit_id(circuit);
    leader.send(std::move(setup));
    return leader.wait_for([](const auto& event) { return event.has_setup_succeeded(); })
        .setup_succeeded();
  }

  void assign(std::uint64_t attempt, const std::string& circuit, const std::string& zkey,
              const std::string& inputs) {
    leader.send(assignment(ref_of(attempt), circuit, zkey, inputs));
  }
  // Starts attempt 1, which takes some time because it proves a tree of 64 leaves.
  void start_long_attempt() {
    const v1::SetupSucceeded key = make_key("merkle_tree/64,0");
    std::string leaves = "\"1\"";
    for (int i = 1; i < 64; ++i) leaves += ",\"1\"";
    assign(1, "merkle_tree/64,0", key.zkey_digest(),
           R"({"public_inputs":[)" + leaves + R"(],"private_inputs":[]})");
    leader.wait_for([](const auto& event) { return event.has_started(); });
  }
  void cancel(std::uint64_t attempt) {
    v1::Instruction cancel;
    *cancel.mutable_cancel()->mutable_ref() = ref_of(attempt);
    leader.send(std::move(cancel));
  }
  void acknowledge(std::uint64_t attempt) {
    v1::Instruction ack;
    *ack.mutable_ack()->mutable_ref() = ref_of(attempt);
    leader.send(std::move(ack));
  }

  // Creates the files of a worker with a key for receipts, and returns their folder.
  std::filesystem::path make_certificates() {
    using namespace io::certificates;
    const Cluster cluster(folder.path() / "certificates");
    EXPECT_TRUE(cluster.authority()
                    .certify_receipts(kWorker, cluster.folder(), valid_for(kNodeLifetime))
                    .ok());
    return cluster.folder();
  }
  Receipt read_receipt(const std::string& receipt) const {
    const auto ca = base::read_file(certificates / io::certificates::kCaFile);
    auto read = verify_receipt(receipt, ca.value());
    EXPECT_TRUE(read.ok()) << read.error().message;
    return read.ok() ? std::move(read).value() : Receipt();
  }

  base::TemporaryFolder folder;
  const std::filesystem::path certificates = make_certificates();
  std::unique_ptr<ReceiptSigner> receipts =
      std::move(ReceiptSigner::open(certificates, "worker-1")).value();
  base::SystemRandom random;
  TestLeader leader;
  rpc::FakeAdministration administration;
  std::unique_ptr<store::ArtifactStore> artifacts = store::make_memory_artifacts();
  std::unique_ptr<rpc::CoordinatorServer> server_;
  unsigned prepare_after_proofs = 0;
  std::unique_ptr<Worker> worker;
};

TEST_F(WorkerTest, MakesAKeyAndAProofThatVerifies) {
  const v1::SetupSucceeded key = make_key("test/2");
  const auto size = artifacts->size_bytes(key.zkey_digest());
  ASSERT_TRUE(size.ok());
  const auto zkey = artifacts->read(key.zkey_digest(), 0, *size);
  const auto verifying = groth16::read_zkey_verifying_key(*zkey);
  ASSERT_TRUE(verifying.ok());

  assign(1, "test/2", key.zkey_digest(), R"({"public_inputs":["3","4"],"private_inputs":[]})");
  const v1::Succeeded result = leader.wait_for(is_succeeded).succeeded();
  EXPECT_EQ(result.ref().task_id(), kTask);
  const auto proof = groth16::read_proof_json(result.proof_json());
  const auto signals = groth16::read_public_json(result.public_signals_json());
  ASSERT_TRUE(proof.ok() && signals.ok());
  EXPECT_TRUE(groth16::verify(*verifying, *signals, *proof).valid);
}

TEST_F(WorkerTest, PreparesAKeyAndUsesItsCacheAfterARestart) {
  const std::string zkey = make_key("test/2").zkey_digest();
  const auto restart_and_prove = [&](std::uint64_t attempt) {
    restart_worker();
    assign(attempt, "test/2", zkey, R"({"public_inputs":["3","4"],"private_inputs":[]})");
    leader.wait_for(
        [&](const auto& event) { return event.succeeded().ref().attempt() == attempt; });
  };
  prepare_after_proofs = 1;
  restart_and_prove(1);
  ASSERT_TRUE(base::eventually([&] { return worker->state().prepared_keys == 1; }));
  EXPECT_TRUE(std::filesystem::exists(folder.path() / "artifacts" /
                                      (zkey.substr(7) + ".uniform.built-in.prepared")));

  prepare_after_proofs = 100;
  restart_and_prove(2);
  EXPECT_EQ(worker->state().prepared_keys, 1U);
}

TEST_F(WorkerTest, ChoosesTheTimingOfBuiltInCircuitsAndDeclinesAnUnknownOne) {
  const std::string zkey = make_key("addition").zkey_digest();
  std::uint64_t attempt = 0;
  const auto outcome = [&](const char* circuit, const char* timing) {
    auto instruction =
        assignment(ref_of(++attempt), circuit, zkey, R"({"inputs": {"a": "3", "b": "4"}})");
    instruction.mutable_assign()->set_timing(timing);
    leader.send(instruction);
    const auto end = leader.wait_for([&](const auto& event) {
      return event.succeeded().ref().attempt() == attempt ||
             event.failed().ref().attempt() == attempt;
    });
    return end.succeeded().timing() + end.failed().code();
  };
  EXPECT_EQ(outcome("addition", "fastest"), "uniform");
  EXPECT_EQ(outcome("default:vote@1", "stricter"), "declined");
}

// The client's side is in prover/systems/groth16/private_proving.
TEST_F(WorkerTest, AnswersAShareForItsClientOnly) {
  namespace private_proving = prover::systems::groth16::private_proving;
  const std::string zkey = make_key("addition").zkey_digest();
  prepare_after_proofs = 1;
  restart_worker();
  const base::Sha256Digest digest = base::parse_digest_name(zkey).value();
  const auto file = artifacts->read(zkey, 0, artifacts->size_bytes(zkey).value()).value();
  const auto key = groth16::view_zkey(file, prover::circom::PointChecks::curve).value();
  private_proving::Share v(key.wire_count);
  for (auto& value : v.reveal_mutable()) value = prover::math::Fr::random(random).to_standard();
  const auto expires = base::SystemClock().now() + 1h;
  const ShareHeader header{.expires_s =
                               static_cast<std::uint64_t>(expires.time_since_epoch() / 1s)};
  const SealedShare sealed =
      test_inputs()
          .seal()
          .encrypt_share(header, digest, private_proving::write_share(v).reveal(), random)
          .value();

  v1::Instruction instruction =
      assignment(ref_of(1), "addition", zkey, base::to_string(sealed.bytes));
  instruction.mutable_assign()->mutable_statement()->set_inputs("share");
  instruction.mutable_assign()->set_timing("uniform");
  leader.send(instruction);
  const v1::Succeeded result = leader.wait_for(is_succeeded).succeeded();
  const std::string text = nlohmann::json::parse(result.proof_json());
  const auto answer = base::hpke_open_reply(sealed.answer_key, base::from_base64(text).value());
  ASSERT_TRUE(answer.ok());
  const auto points =
      groth16::prove_share(key, v, {.kernels = prover::math::portable_kernels(), .random = random});
  EXPECT_TRUE(std::ranges::equal(answer->reveal().first(private_proving::kAnswerBytes),
                                 private_proving::write_answer(*points).reveal()));

  ASSERT_TRUE(base::eventually([&] { return worker->state().prepared_keys == 1; }));
  *instruction.mutable_assign()->mutable_ref() = ref_of(2);
  leader.send(instruction);
  const auto second =
      leader.wait_for([](const auto& event) { return event.succeeded().ref().attempt() == 2; });
  const std::string second_text = nlohmann::json::parse(second.succeeded().proof_json());
  const auto with_cache =
      base::hpke_open_reply(sealed.answer_key, base::from_base64(second_text).value());
  EXPECT_TRUE(std::ranges::equal(with_cache->reveal().first(private_proving::kAnswerBytes),
                                 private_proving::write_answer(*points).reveal()));
}

TEST_F(WorkerTest, SignsWhatItHasProved) {
  const v1::SetupSucceeded key = make_key("test/2");
  const base::Time before = base::SystemClock().now();
  assign(4, "test/2", key.zkey_digest(), R"({"public_inputs":["3","4"],"private_inputs":[]})");
  const v1::Succeeded result = leader.wait_for(is_succeeded).succeeded();
  const Receipt receipt = read_receipt(result.receipt());
  EXPECT_EQ(receipt.task, kTask);
  EXPECT_EQ(receipt.attempt, 4U);
  EXPECT_EQ(receipt.circuit, "test/2");
  EXPECT_EQ(receipt.key, key.zkey_digest());
  EXPECT_EQ(receipt.worker, "worker-1");
  EXPECT_LE(before, receipt.started_at);
  EXPECT_LE(receipt.started_at, receipt.finished_at);
  EXPECT_LE(receipt.finished_at, base::SystemClock().now());
  EXPECT_EQ(receipt.result.size(), 2U);
  EXPECT_EQ(receipt.result["proof"], nlohmann::json::parse(result.proof_json()));
  EXPECT_EQ(receipt.result["public_signals"], nlohmann::json::parse(result.public_signals_json()));
}

TEST_F(WorkerTest, TheReceiptOfAnAnswerIsForTheClientOnly) {
  const v1::SetupSucceeded key = make_key("test/2");
  const auto zkey = artifacts->read(key.zkey_digest(), 0, std::size_t{1} << 30).value();
  const auto wires = groth16::view_zkey(zkey, prover::circom::PointChecks::none).value().wire_count;
  std::set<std::size_t> lengths;
  for (const std::uint8_t value : std::array<std::uint8_t, 3>{0, 1, 8}) {
    const base::Bytes share(std::size_t{32} * wires, value);
    const SealedShare sealed =
        test_inputs()
            .seal()
            .encrypt_share({.expires_s = ~std::uint64_t{0}},
                           base::parse_digest_name(key.zkey_digest()).value(), share, random)
            .value();
    v1::Instruction instruction =
        assignment(ref_of(value + 1U), "test/2", key.zkey_digest(), base::to_string(sealed.bytes));
    instruction.mutable_assign()->mutable_statement()->set_inputs("share");
    const std::size_t from = leader.event_count();
    leader.send(std::move(instruction));
    const v1::Succeeded result = leader.wait_for(is_succeeded, from).succeeded();
    EXPECT_EQ(result.receipt(), "");
    const std::string text = nlohmann::json::parse(result.proof_json()).get<std::string>();
    lengths.insert(text.size());

    const auto plain = base::hpke_open_reply(sealed.answer_key, base::from_base64(text).value());
    const base::ByteView answer = plain.value().reveal().first(256);
    const Receipt receipt = read_receipt(base::to_string(plain.value().reveal().subspan(256)));
    EXPECT_EQ(receipt.result, nlohmann::json({{"share", base::digest_name(base::sha256(share))},
                                              {"answer", base::to_base64(answer)}}));
  }
  EXPECT_EQ(lengths.size(), 1U);  // Different lengths would reveal something about the answers.
}

TEST_F(WorkerTest, WorksWithoutAKeyForReceipts) {
  const v1::SetupSucceeded key = make_key("test/1");
  worker.reset();
  receipts.reset();
  restart_worker();
  assign(1, "test/1", key.zkey_digest(), R"({"public_inputs":["3"],"private_inputs":[]})");
  EXPECT_EQ(leader.wait_for(is_succeeded).succeeded().receipt(), "");
}

TEST_F(WorkerTest, PublishesAKeyOnceTheDatabaseIsReachable) {
  worker.reset();
  server_.reset();
  artifacts = store::make_memory_artifacts(/*failing_uploads=*/3);
  start_server();
  restart_worker();
  const v1::SetupSucceeded key = make_key("test/1");
  EXPECT_TRUE(artifacts->size_bytes(key.zkey_digest()).ok());
}

TEST_F(WorkerTest, DistinguishesFalseStatementsFromInvalidInputs) {
  const v1::SetupSucceeded key = make_key("addition");
  assign(1, "addition", key.zkey_digest(), R"({"inputs":{"a":"1","b":"2","sum":"4"}})");
  EXPECT_EQ(leader.wait_for(is_failed).failed().code(), "unsatisfied");
  const std::size_t from = leader.event_count();
  assign(2, "addition", key.zkey_digest(), R"({"inputs":{"a":"1"}})");
  EXPECT_EQ(leader.wait_for(is_failed, from).failed().code(), "invalid_input");
}

// Another worker may have the key, so the task is not lost.
TEST_F(WorkerTest, GivesATaskBackIfItCannotDecryptTheInputs) {
  const v1::SetupSucceeded key = make_key("test/1");
  v1::Instruction instruction = assignment(ref_of(1), "test/1", key.zkey_digest(), "{}");
  instruction.mutable_assign()->set_project("another");
  leader.send(std::move(instruction));
  EXPECT_EQ(leader.wait_for(is_failed).failed().code(), "internal");
}

TEST_F(WorkerTest, DecryptsNoInputsForASecondKeyOfACircuit) {
  const std::string inputs = R"({"public_inputs":["3"],"private_inputs":[]})";
  const v1::SetupSucceeded key = make_key("test/1");
  assign(1, "test/1", key.zkey_digest(), inputs);
  leader.wait_for(is_succeeded);

  const auto other = test_prover().make_key({"test", {1}}, test_prover().new_job()).value();
  std::size_t from = leader.event_count();
  restart_worker();
  assign(2, "test/1", store_file(*artifacts, other.key), inputs);
  const v1::Failed failed = leader.wait_for(is_failed, from).failed();
  EXPECT_EQ(failed.code(), "declined");
  EXPECT_NE(failed.message().find("but had " + key.zkey_digest()), std::string::npos)
      << failed.message();

  from = leader.event_count();
  assign(3, "test/1", key.zkey_digest(), inputs);
  leader.wait_for([](const auto& event) { return event.succeeded().ref().attempt() == 3; }, from);
}

TEST_F(WorkerTest, KeepsAResultUntilItIsAcknowledgedOverReconnectsAndRestarts) {
  const v1::SetupSucceeded key = make_key("test/1");
  assign(1, "test/1", key.zkey_digest(), R"({"public_inputs":["3"],"private_inputs":[]})");
  const auto first = leader.wait_for(is_succeeded).succeeded();

  std::size_t from = leader.event_count();
  leader.close();
  EXPECT_EQ(leader.wait_for(is_hello, from).hello().finished_size(), 1);
  EXPECT_EQ(leader.wait_for(is_succeeded, from).succeeded().proof_json(), first.proof_json());

  from = leader.event_count();
  EXPECT_EQ(restart_worker().finished_size(), 1);
  EXPECT_EQ(leader.wait_for(is_succeeded, from).succeeded().proof_json(), first.proof_json());

  acknowledge(1);
  EXPECT_TRUE(worker->drain(base::kTestTimeout));
  EXPECT_EQ(restart_worker().finished_size(), 0);
}

TEST_F(WorkerTest, ResultsAndHeartbeatsComeWhileTheDiskHangs) {
  const v1::SetupSucceeded key = make_key("test/1");
  const std::string inputs = R"({"public_inputs":["3"],"private_inputs":[]})";
  assign(1, "test/1", key.zkey_digest(), inputs);
  leader.wait_for(is_succeeded);  // The key is now loaded.

  StuckDisk disk;
  disk.wait_until_used();  // No acknowledgement comes, so the result goes to disk.
  const std::size_t from = leader.event_count();
  assign(2, "test/1", key.zkey_digest(), inputs);
  EXPECT_EQ(leader.wait_for(is_succeeded, from).succeeded().ref().attempt(), 2U);
  leader.wait_for(is_idle, leader.event_count());
  EXPECT_EQ(worker->state().unacknowledged, 2U);
  acknowledge(1);
  acknowledge(2);
  EXPECT_TRUE(worker->drain(base::kTestTimeout));
}

TEST_F(WorkerTest, ReportsThatADownloadHangsOnTheDisk) {
  const v1::SetupSucceeded key = make_key("test/1");
  StuckDisk disk;
  assign(1, "test/1", key.zkey_digest(), R"({"public_inputs":["3"],"private_inputs":[]})");
  leader.wait_for([](const auto& event) {
    return event.heartbeat().progress_size() == 1 && event.heartbeat().progress(0).idle_ms() > 100;
  });
  disk.release();
  const v1::Succeeded result = leader.wait_for(is_succeeded).succeeded();
  EXPECT_GT(result.key_ms(), 100);
  EXPECT_EQ(result.program_ms(), 0);  // A built-in circuit has no program.
  EXPECT_GT(result.witness_ms(), 0);
  EXPECT_GT(result.prove_ms(), 0);
  EXPECT_GT(result.verify_ms(), 0);
}

TEST_F(WorkerTest, SendsNoResultOfACancelledAttempt) {
  start_long_attempt();
  const std::size_t from = leader.event_count();
  cancel(1);
  leader.wait_for(is_idle, from);
  acknowledge(1);  // The Cancel may have come too late.
  EXPECT_TRUE(worker->drain(base::kTestTimeout));
  EXPECT_EQ(worker->state().cancelled + worker->state().succeeded, 1U);
}

TEST_F(WorkerTest, StateFollowsAttemptsResultsAndTheConnection) {
  const v1::SetupSucceeded key = make_key("addition");
  WorkerState state = worker->state();
  EXPECT_EQ(state.id.value, "worker-1");
  EXPECT_TRUE(state.welcomed);
  EXPECT_EQ(state.term, 1U);
  EXPECT_EQ(state.slots, 2U);
  EXPECT_EQ(state.keys_in_memory, 0U);

  assign(1, "addition", key.zkey_digest(), R"({"inputs":{"a":"1","b":"2","sum":"3"}})");
  leader.wait_for(is_succeeded);
  assign(2, "addition", key.zkey_digest(), R"({"inputs":{"a":"1","b":"2","sum":"4"}})");
  leader.wait_for(is_failed);
  state = worker->state();
  EXPECT_EQ(state.succeeded, 1U);
  EXPECT_EQ(state.failed, 1U);
  EXPECT_EQ(state.unacknowledged, 2U);
  EXPECT_EQ(state.keys_in_memory, 1U);
  EXPECT_EQ(state.slots_used, 0U);

  acknowledge(1);
  acknowledge(2);
  EXPECT_TRUE(worker->drain(base::kTestTimeout));
  state = worker->state();
  EXPECT_EQ(state.unacknowledged, 0U);
  EXPECT_TRUE(state.draining);

  leader.resign();
  EXPECT_TRUE(base::eventually([&] { return !worker->state().welcomed; }));
}

TEST_F(WorkerTest, AnAttemptThatIsUnderWayTakesASlotAndEndsWithTheWorker) {
  start_long_attempt();
  const WorkerState state = worker->state();
  EXPECT_EQ(state.slots_used + state.succeeded, 1U);

  // The leader will reassign the attempt. A reported failure would count against the task.
  worker.reset();
  const std::size_t from = leader.event_count();
  start_worker();
  leader.wait_for(is_idle, from);  // Any stored result is sent before this heartbeat.
  EXPECT_FALSE(leader.has(is_failed, from));
}

TEST_F(WorkerTest, KeepsAResultThatIsCancelledTooLate) {
  const v1::SetupSucceeded key = make_key("test/1");
  assign(1, "test/1", key.zkey_digest(), R"({"public_inputs":["3"],"private_inputs":[]})");
  const auto first = leader.wait_for(is_succeeded).succeeded();
  cancel(1);
  assign(2, "test/1", key.zkey_digest(), "{}");
  leader.wait_for(is_failed);  // So the worker has received the Cancel, too.
  acknowledge(2);
  const std::size_t from = leader.event_count();
  leader.close();
  EXPECT_EQ(leader.wait_for(is_succeeded, from).succeeded().proof_json(), first.proof_json());
  acknowledge(1);
  EXPECT_TRUE(worker->drain(base::kTestTimeout));
}

TEST_F(WorkerTest, FailsIfTheKeyDoesNotExist) {
  const std::string digest = "sha256:" + std::string(64, 'a');
  assign(1, "test/1", digest, R"({"public_inputs":["3"],"private_inputs":[]})");
  const v1::Failed failed = leader.wait_for(is_failed).failed();
  EXPECT_EQ(failed.code(), "internal");
  EXPECT_NE(failed.message().find(digest), std::string::npos) << failed.message();
}

TEST(FailureOf, DependsOnWhatIsWrongWithWhichFile) {
  using enum base::Reason;
  using Code = base::ErrorCode;
  using File = base::Subject;
  const auto failures = [](Code code, base::Reason reason, File file = File::none) {
    const base::Error error{code, "why", reason, file};
    return fmt::format("{}, {}", name_of(failure_of(error, statement::InputKind::signals).code),
                       name_of(failure_of(error, statement::InputKind::witness).code));
  };
  EXPECT_EQ(failures(Code::invalid_argument, wrong_input, File::inputs), "invalid_input, internal");
  EXPECT_EQ(failures(Code::conflict, mismatch, File::wtns), "internal, invalid_input");
  EXPECT_EQ(failures(Code::failed_precondition, unsatisfied, File::inputs),
            "unsatisfied, internal");
  EXPECT_EQ(failures(Code::failed_precondition, unsatisfied, File::wtns), "internal, unsatisfied");
  EXPECT_EQ(failures(Code::conflict, mismatch, File::wasm), "internal, internal");
  EXPECT_EQ(failures(Code::too_large, program_failed, File::wasm), "witness_error, witness_error");
  EXPECT_EQ(failures(Code::invalid_argument, malformed, File::zkey), "internal, internal");
  EXPECT_EQ(failures(Code::invalid_argument, upload_lost), "invalid_input, invalid_input");
  EXPECT_EQ(failures(Code::resource_exhausted, none, File::wasm), "out_of_memory, out_of_memory");
  EXPECT_EQ(failures(Code::resource_exhausted, storage_failed), "declined, declined");
  EXPECT_EQ(failures(Code::not_found, unfit_worker), "declined, declined");
  EXPECT_EQ(failures(Code::failed_precondition, none), "internal, internal");
}

}  // namespace
}  // namespace zkp::cluster::worker
