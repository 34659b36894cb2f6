#include "base/os/system_random.h"
#include "cluster/catalogue/inputs_json.h"
#include "cluster/coordinator/result_checks.h"
#include "cluster/coordinator/test_cluster.h"
#include "cluster/protocol_version/protocol_version.h"
#include "cluster/store/testing/faulty_store.h"
#include "prover/circom/formats/points.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/systems/groth16/at_once.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/setup.h"

namespace zkp::cluster::coordinator {
namespace {

// Implements the test fixture that test_cluster.h declares.

namespace circom = prover::circom;
namespace groth16 = prover::systems::groth16;
using task::TaskId;

constexpr char kCircuit[] = "test/1";

template <class T>
T ok(base::Result<T> result) {
  EXPECT_TRUE(result.ok()) << result.error().message;
  return std::move(result).value();
}

}  // namespace

const TestKey& TestKey::get() {
  static const TestKey made = [] {
    base::SystemRandom random;
    const auto system = ok(catalogue::build(ok(statement::Shape::parse(kCircuit))));
    const auto trapdoor = groth16::random_trapdoor(random);
    const auto key = ok(groth16::development_key(
        system, trapdoor, {.kernels = prover::math::portable_kernels(), .random = random}));
    return TestKey{circom::write_r1cs(system),
                   groth16::write_zkey(key),
                   {reinterpret_cast<const char*>(&trapdoor.reveal()), sizeof(groth16::Trapdoor)}};
  }();
  return made;
}

task::JsonProof prove(const catalogue::Inputs& inputs) {
  base::SystemRandom random;
  const auto key = ok(groth16::read_zkey(TestKey::get().zkey, circom::PointChecks::none));
  const auto witness = ok(catalogue::solve(ok(statement::Shape::parse(kCircuit)), inputs));
  const auto proof = ok(groth16::prove_at_once(
      key, witness, {.kernels = prover::math::portable_kernels(), .random = random}));
  return {groth16::write_proof_json(proof),
          groth16::write_public_json(ok(groth16::public_signals_of(key, witness)))};
}

catalogue::Inputs inputs_of(const std::string& number) { return {.public_inputs = {number}}; }

void TestWorker::send(v1::Instruction instruction) {
  const std::lock_guard lock(mutex_);
  instructions_.push_back(std::move(instruction));
  changed_.notify_all();
}

void TestWorker::close() {
  const std::lock_guard lock(mutex_);
  closed_ = true;
  changed_.notify_all();
}

v1::Instruction TestWorker::next(v1::Instruction::InstructionCase kind) {
  std::unique_lock lock(mutex_);
  while (true) {
    if (!changed_.wait_for(lock, base::kTestTimeout, [&] { return !instructions_.empty(); })) {
      ADD_FAILURE() << "no instruction of kind " << kind << " came";
      return {};
    }
    v1::Instruction instruction = std::move(instructions_.front());
    instructions_.pop_front();
    if (instruction.instruction_case() == kind) return instruction;
  }
}

void TestWorker::wait_until_closed() {
  std::unique_lock lock(mutex_);
  EXPECT_TRUE(changed_.wait_for(lock, base::kTestTimeout, [&] { return closed_; }));
}

CoordinatorTest::CoordinatorTest()
    : store_(store::make_memory_store()),
      artifacts_(store::make_memory_artifacts()),
      subscription_(store_->subscribe([this](const store::Notification&) {
        const std::lock_guard lock(mutex_);
        store_changed_.notify_all();
      })) {
  connection_.set(store::random_faults(
      {.not_sent = 0.02, .answer_lost = 0.05, .delayed = 0.02, .spared = {"claim"}}, 1));
}

std::unique_ptr<Coordinator> CoordinatorTest::start_on(store::Store& store,
                                                       consensus::Consensus& consensus,
                                                       const CoordinatorOptions& options) {
  return ok(Coordinator::start(options, {store, *artifacts_, consensus, checker_, random_}));
}

std::unique_ptr<Coordinator> CoordinatorTest::lead(std::uint64_t term, CoordinatorOptions options) {
  auto& consensus = consensus_.emplace_back(consensus::Solo::Options{
      .node_id = "coordinator-1", .address = "127.0.0.1:9090", .term = term});
  auto coordinator = start_on(connection_, consensus, options);
  wait_until_leading(*coordinator);
  return coordinator;
}

// The first poll of the store is part of taking over.
void CoordinatorTest::wait_until_leading(Coordinator& coordinator) {
  ASSERT_TRUE(base::eventually([&] { return coordinator.cluster().scheduler.poll_cycles > 0; }));
}

void CoordinatorTest::publish_key() {
  const std::string r1cs = upload(TestKey::get().r1cs), zkey = upload(TestKey::get().zkey);
  EXPECT_TRUE(store_->take_leadership({1}).ok());
  const auto record =
      ok(check_setup(kCircuit, {r1cs, zkey, TestKey::get().secrets}, checker_, *artifacts_));
  EXPECT_TRUE(store_->circuits().publish_circuit({1}, record).ok());
}

statement::ExpectedSignals CoordinatorTest::expected_of(const std::string& number) {
  return ok(checker_.expected_signals({kCircuit},
                                      catalogue::write_inputs(inputs_of(number)).reveal(), {}));
}

TaskId CoordinatorTest::submit(const std::string& number) {
  store::Submission submission;
  submission.now = clock_.now();
  submission.id = TaskId::make(submission.now, random_);
  submission.project = statement::kDefaultProject;
  submission.statement.circuit = kCircuit;
  submission.trace = base::Trace::make(random_);
  submission.sealed_inputs = base::to_bytes("the encrypted inputs");
  submission.expected = expected_of(number);
  return ok(store_->tasks().submit(submission, 1000)).task.id;
}

TaskId CoordinatorTest::submit(const statement::Statement& statement, const char* expected_json) {
  const store::Submission submission{.id = TaskId::make(clock_.now(), random_),
                                     .project = statement::kDefaultProject,
                                     .statement = statement,
                                     .expected = {expected_json},
                                     .now = clock_.now()};
  return ok(store_->tasks().submit(submission, 100)).task.id;
}

task::Task CoordinatorTest::find(const TaskId& id) { return ok(store_->tasks().find(id)); }

task::Task CoordinatorTest::wait_for(const TaskId& id, task::Status status) {
  task::Task task;
  EXPECT_TRUE(base::eventually([&] { return (task = find(id)).status == status; }))
      << "the task is " << name_of(task.status) << ", not " << name_of(status);
  return task;
}

v1::Hello CoordinatorTest::hello(const std::string& worker, std::uint32_t slots) {
  v1::Hello hello;
  hello.set_protocol(protocol_version());
  hello.set_worker_id(worker);
  hello.set_slots(slots);
  hello.add_proof_systems("groth16");
  hello.set_memory_bytes(std::uint64_t{1} << 40);
  return hello;
}

CoordinatorTest::WorkerPtr CoordinatorTest::send_hello(Coordinator& coordinator,
                                                       const v1::Hello& hello) {
  auto worker = std::make_shared<TestWorker>();
  v1::WorkerEvent event;
  *event.mutable_hello() = hello;
  send_event(coordinator, worker, std::move(event));
  return worker;
}

CoordinatorTest::WorkerPtr CoordinatorTest::join(Coordinator& coordinator, const v1::Hello& hello) {
  WorkerPtr worker = send_hello(coordinator, hello);
  worker->next(v1::Instruction::kWelcome);
  return worker;
}

void CoordinatorTest::send_event(Coordinator& coordinator, const WorkerPtr& worker,
                                 v1::WorkerEvent event) {
  coordinator.sessions().on_event(worker, std::move(event));
}

void CoordinatorTest::start(Coordinator& coordinator, const WorkerPtr& worker,
                            const v1::AttemptRef& ref) {
  v1::WorkerEvent event;
  *event.mutable_started()->mutable_ref() = ref;
  send_event(coordinator, worker, std::move(event));
}

void CoordinatorTest::succeed(Coordinator& coordinator, const WorkerPtr& worker,
                              const v1::AttemptRef& ref, const task::JsonProof& proof) {
  v1::WorkerEvent event;
  v1::Succeeded& succeeded = *event.mutable_succeeded();
  *succeeded.mutable_ref() = ref;
  succeeded.set_proof_json(proof.proof_json);
  succeeded.set_public_signals_json(proof.public_signals_json);
  succeeded.set_receipt(proof.receipt);
  send_event(coordinator, worker, std::move(event));
}

v1::AttemptRef CoordinatorTest::next_assignment(const WorkerPtr& worker) {
  return worker->next(v1::Instruction::kAssign).assign().ref();
}

}  // namespace zkp::cluster::coordinator
