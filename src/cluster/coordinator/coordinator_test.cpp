#include "cluster/coordinator/coordinator.h"

#include "cluster/coordinator/messages.h"
#include "cluster/coordinator/result_checks.h"
#include "cluster/coordinator/test_cluster.h"
#include "prover/circom/formats/generic/r1cs_header.h"
#include "prover/circom/formats/points.h"
#include "prover/systems/groth16/formats/zkey.h"

// Tests the coordinator with a memory store, real keys and proofs, and fake workers.
namespace zkp::cluster::coordinator {
namespace {

using task::FailureCode;
using task::Status;

TEST_F(CoordinatorTest, CarriesATaskToItsProofWithoutWaitingForAnyTimer) {
  publish_key();
  CoordinatorOptions options;
  options.scheduler.poll = std::chrono::hours(1);
  const auto coordinator = lead(2, options);
  const WorkerPtr worker = join(*coordinator, hello("worker-1"));
  const auto id = submit("7");
  const v1::Assign assign = worker->next(v1::Instruction::kAssign).assign();
  EXPECT_EQ(assign.ref().task_id(), id.to_string());
  EXPECT_EQ(assign.statement().circuit_id(), "test/1");
  EXPECT_EQ(assign.inputs(), base::to_string(*store_->tasks().sealed_inputs(id)));
  EXPECT_EQ(assign.project(), find(id).project.value);
  start(*coordinator, worker, assign.ref());
  EXPECT_EQ(wait_for(id, Status::running).worker.value, "worker-1");

  const task::JsonProof proof = prove(inputs_of("7"));
  succeed(*coordinator, worker, assign.ref(), proof);
  EXPECT_EQ(worker->next(v1::Instruction::kAck).ack().ref().task_id(), id.to_string());
  const task::Task task = find(id);
  EXPECT_EQ(task.status, Status::completed);
  EXPECT_EQ(task.proof->proof_json, proof.proof_json);
  EXPECT_EQ(task.key_digest, assign.zkey_digest());

  const KnownCluster cluster = coordinator->cluster();
  EXPECT_EQ(cluster.raft.term, 2U);
  EXPECT_EQ(cluster.worker_counts.total, 1U);
  EXPECT_EQ(cluster.worker_counts.active, 1U);
  EXPECT_EQ(cluster.capacity.total, 1U);
  EXPECT_EQ(cluster.capacity.available, 1U);
  EXPECT_EQ(cluster.scheduler.tasks_assigned, 1U);
}

TEST_F(CoordinatorTest, RefusesASecondProcessWithTheSameId) {
  CoordinatorOptions options;
  options.scheduler.heartbeat = std::chrono::hours(1);
  const auto coordinator = lead(1, options);
  v1::Hello first = hello("worker-1"), second = first;
  first.set_process_id("first");
  second.set_process_id("second");
  const WorkerPtr there = join(*coordinator, first);
  const WorkerPtr refused = send_hello(*coordinator, second);
  EXPECT_EQ(refused->next(v1::Instruction::kRefused).refused().reason(),
            "two processes call themselves worker-1: one at test is connected, and one at test is "
            "refused; each needs an id of its own");
  refused->wait_until_closed();

  const WorkerPtr again = join(*coordinator, first);
  there->wait_until_closed();
}

TEST_F(CoordinatorTest, AWorkerOfAnotherProtocolIsRefused) {
  const auto coordinator = lead(1);
  v1::Hello said = hello("worker-1");
  for (const auto& [protocol, reason] : {std::pair{99U, "Upgrade the coordinator"},
                                         {2U, "Upgrade the worker"},
                                         {0U, "Upgrade the worker"}}) {
    said.set_protocol(protocol);
    const WorkerPtr refused = send_hello(*coordinator, said);
    EXPECT_THAT(refused->next(v1::Instruction::kRefused).refused().reason(),
                testing::EndsWith(reason));
    refused->wait_until_closed();
  }
}

TEST_F(CoordinatorTest, ANewProcessReplacesASilentOne) {
  CoordinatorOptions options;
  options.scheduler.heartbeat = std::chrono::milliseconds(20);
  options.scheduler.heartbeats_missed = 100'000;
  const auto coordinator = lead(1, options);
  v1::Hello first = hello("worker-1"), second = first;
  first.set_process_id("first");
  second.set_process_id("second");
  const WorkerPtr silent = join(*coordinator, first);
  ASSERT_TRUE(base::eventually([&] { return coordinator->cluster().worker_counts.suspect > 0; }));
  join(*coordinator, second);
  silent->wait_until_closed();
}

TEST_F(CoordinatorTest, RejectsAProofOfOtherInputs) {
  publish_key();
  const auto coordinator = lead();
  const WorkerPtr liar = join(*coordinator, hello("liar"));
  const auto id = submit("7");
  const v1::AttemptRef ref = next_assignment(liar);
  succeed(*coordinator, liar, ref, prove(inputs_of("8")));
  liar->next(v1::Instruction::kAck);
  EXPECT_EQ(coordinator->cluster().worker_counts.quarantined, 1U);
  const task::Task task = wait_for(id, Status::pending);
  EXPECT_EQ(task.failures, 1);

  const WorkerPtr honest = join(*coordinator, hello("honest"));
  const v1::AttemptRef again = next_assignment(honest);
  EXPECT_EQ(again.attempt(), ref.attempt() + 1);
  succeed(*coordinator, honest, again, prove(inputs_of("7")));
  honest->next(v1::Instruction::kAck);
  EXPECT_EQ(find(id).status, Status::completed);
}

// The circuit's witness program may have changed the inputs, so the worker is not to blame.
TEST_F(CoordinatorTest, AProofOfOtherPublicInputsFailsTheTaskOfARegisteredCircuit) {
  publish_key();
  const auto circuit =
      store_->circuits().register_circuit({statement::kDefaultProject, "mine"},
                                          store_->circuits().find_circuit({"test/1"}).value(), {});
  const auto id = submit({circuit.value().id}, R"(["8"])");
  const auto coordinator = lead();
  const WorkerPtr worker = join(*coordinator, hello("worker-1"));
  succeed(*coordinator, worker, next_assignment(worker), prove(inputs_of("7")));
  worker->next(v1::Instruction::kAck);
  EXPECT_EQ(wait_for(id, Status::failed).failure->code, FailureCode::internal);
  EXPECT_EQ(coordinator->cluster().worker_counts.quarantined, 0U);
}

TEST_F(CoordinatorTest, AnAssignmentHasWhatAWorkerNeedsToPrepareTheKey) {
  publish_key();
  store::Circuit files = store_->circuits().find_circuit({"test/1"}).value();
  files.memory_bytes = 12'345;
  const statement::CircuitName name{statement::kDefaultProject, "mine"};
  submit({store_->circuits().register_circuit(name, files, {})->id}, "[]");
  ASSERT_TRUE(store_->circuits().set_references({{name, 1}, "sha256:references"}, {}).ok());
  const auto coordinator = lead();
  const v1::Assign assign =
      join(*coordinator, hello("worker-1"))->next(v1::Instruction::kAssign).assign();
  EXPECT_EQ(assign.r1cs_digest(), files.circuit_digest);
  EXPECT_EQ(assign.references_digest(), "sha256:references");
  EXPECT_EQ(assign.memory_bytes(), files.memory_bytes);
}

TEST_F(CoordinatorTest, RejectsMalformedProofs) {
  publish_key();
  task::JsonProof forged = prove(inputs_of("7"));
  forged.proof_json.replace(forged.proof_json.find("\"1\""), 3, "\"2\"");
  for (const task::JsonProof& proof : {task::JsonProof{}, task::JsonProof{"{}", "[]"}, forged,
                                       task::JsonProof{prove(inputs_of("7")).proof_json, "[]"},
                                       task::JsonProof{std::string(1 << 20, ' '), "[]"}}) {
    const auto coordinator = lead(consensus_.size() + 2);
    const WorkerPtr worker = join(*coordinator, hello("worker-1"));
    const auto id = submit("7");
    succeed(*coordinator, worker, next_assignment(worker), proof);
    worker->next(v1::Instruction::kAck);
    EXPECT_EQ(coordinator->cluster().worker_counts.quarantined, 1U);
    EXPECT_NE(find(id).status, Status::completed);
    EXPECT_TRUE(store_->tasks().cancel(id, clock_.now()).ok());
  }
}

TEST_F(CoordinatorTest, AnAnswerToAShareCompletesItsTaskIfItHasTheRightForm) {
  publish_key();
  const auto coordinator = lead();
  const auto submit_share = [&] { return submit({"test/1", statement::InputKind::share}, "[]"); };
  const WorkerPtr worker = join(*coordinator, hello("worker-1"));
  const task::JsonProof answer{R"("AAAA")", "[]"};
  const auto id = submit_share();
  succeed(*coordinator, worker, next_assignment(worker), answer);
  worker->next(v1::Instruction::kAck);
  EXPECT_EQ(wait_for(id, Status::completed).proof, answer);

  submit_share();
  succeed(*coordinator, worker, next_assignment(worker), prove(inputs_of("7")));
  worker->next(v1::Instruction::kAck);
  EXPECT_EQ(coordinator->cluster().worker_counts.quarantined, 1U);
}

TEST_F(CoordinatorTest, StoresOnlyWellFormedReceipts) {
  publish_key();
  task::JsonProof proof = prove(inputs_of("7"));
  const std::string large(8192 + 2 * (proof.proof_json.size() + proof.public_signals_json.size()),
                          'A');
  for (const std::string& receipt : {std::string("e30.e30"), std::string("<b>.e30.c2ln"),
                                     "e30." + large + ".c2ln", std::string("e30.e30.c2ln")}) {
    const bool is_good = receipt == "e30.e30.c2ln";
    const auto coordinator = lead(consensus_.size() + 2);
    const WorkerPtr worker = join(*coordinator, hello("worker-1"));
    const auto id = submit("7");
    proof.receipt = receipt;
    succeed(*coordinator, worker, next_assignment(worker), proof);
    worker->next(v1::Instruction::kAck);
    EXPECT_EQ(coordinator->cluster().worker_counts.quarantined, is_good ? 0U : 1U) << receipt;
    const task::Task task = find(id);
    ASSERT_EQ(task.proof.has_value(), is_good);
    if (is_good) {
      EXPECT_EQ(task.proof->receipt, receipt);
    } else {
      EXPECT_TRUE(store_->tasks().cancel(id, clock_.now()).ok());
    }
  }
}

TEST_F(CoordinatorTest, ALostWorkersTaskIsTakenOverByAnother) {
  publish_key();
  CoordinatorOptions options;
  options.scheduler.heartbeat = std::chrono::milliseconds(700);
  const auto coordinator = lead(1, options);
  const WorkerPtr lost = join(*coordinator, hello("lost"));
  const auto id = submit();
  start(*coordinator, lost, next_assignment(lost));
  wait_for(id, Status::running);
  lost->wait_until_closed();
  const task::Task waiting = wait_for(id, Status::pending);
  EXPECT_EQ(waiting.failures, 0);
  EXPECT_EQ(coordinator->cluster().worker_counts.dead, 1U);

  const WorkerPtr other = join(*coordinator, hello("other"));
  EXPECT_EQ(next_assignment(other).attempt(), 2U);
}

TEST_F(CoordinatorTest, CancelReachesTheWorkerAtOnce) {
  publish_key();
  CoordinatorOptions options;
  options.scheduler.poll = std::chrono::hours(1);  // Only a notification can then be in time.
  const auto coordinator = lead(1, options);
  const WorkerPtr worker = join(*coordinator, hello("worker-1"));
  const auto id = submit();
  start(*coordinator, worker, next_assignment(worker));
  wait_for(id, Status::running);
  ASSERT_TRUE(store_->tasks().cancel(id, clock_.now()).ok());
  const v1::Instruction cancel = worker->next(v1::Instruction::kCancel);
  EXPECT_EQ(cancel.cancel().ref().task_id(), id.to_string());
}

TEST_F(CoordinatorTest, AFailureOfTheInputsEndsTheTask) {
  publish_key();
  const auto coordinator = lead();
  const WorkerPtr worker = join(*coordinator, hello("worker-1"));
  const auto id = submit();
  v1::WorkerEvent event;
  *event.mutable_failed()->mutable_ref() = next_assignment(worker);
  event.mutable_failed()->set_code("unsatisfied");
  event.mutable_failed()->set_message("the statement is false");
  send_event(*coordinator, worker, event);
  worker->next(v1::Instruction::kAck);
  const task::Task task = find(id);
  EXPECT_EQ(task.status, Status::failed);
  EXPECT_EQ(task.failure->code, FailureCode::unsatisfied);
  EXPECT_EQ(task.failure->message, "the statement is false");
}

TEST_F(CoordinatorTest, AWorkerMakesTheKeyThatATaskWaitsFor) {
  const auto coordinator = lead();
  const WorkerPtr worker = join(*coordinator, hello("worker-1"));
  const auto id = submit();
  EXPECT_EQ(worker->next(v1::Instruction::kSetup).setup().circuit_id(), "test/1");
  v1::WorkerEvent event;
  v1::SetupSucceeded& made = *event.mutable_setup_succeeded();
  made.set_circuit_id("test/1");
  made.set_r1cs_digest(upload(TestKey::get().r1cs));
  made.set_zkey_digest(upload(TestKey::get().zkey));
  made.set_secrets(TestKey::get().secrets);
  send_event(*coordinator, worker, event);
  const v1::Assign assign = worker->next(v1::Instruction::kAssign).assign();
  EXPECT_EQ(assign.zkey_digest(), made.zkey_digest());
  EXPECT_EQ(assign.ref().task_id(), id.to_string());
  const auto circuit = store_->circuits().find_circuit({"test/1"});
  ASSERT_TRUE(circuit.ok());
  EXPECT_EQ(circuit->setup_kind, store::SetupKind::development);
  EXPECT_GT(circuit->memory_bytes, 0U);
}

TEST_F(CoordinatorTest, TheTaskFailsAfterThreeInvalidKeys) {
  const auto coordinator = lead();
  const std::vector<WorkerPtr> workers = {join(*coordinator, hello("worker-1")),
                                          join(*coordinator, hello("worker-2")),
                                          join(*coordinator, hello("worker-3"))};
  const auto id = submit();
  v1::WorkerEvent event;
  v1::SetupSucceeded& made = *event.mutable_setup_succeeded();
  made.set_circuit_id("test/1");
  made.set_r1cs_digest(upload(TestKey::get().r1cs));
  made.set_secrets(TestKey::get().secrets);
  base::Bytes damaged = TestKey::get().zkey;
  damaged.back() ^= 1;
  const std::vector<std::string> keys = {upload(damaged), upload({1, 2, 3}), "sha256:none"};
  for (std::size_t i = 0; i < workers.size(); ++i) {
    workers[i]->next(v1::Instruction::kSetup);
    made.set_zkey_digest(keys[i]);
    send_event(*coordinator, workers[i], event);
  }
  const task::Task task = wait_for(id, Status::failed);
  EXPECT_NE(task.failure->message.find("no key for test/1 could be made"), std::string::npos)
      << task.failure->message;
}

TEST_F(CoordinatorTest, AWorkersKeyMustPassTheChecksOfARegisteredCircuit) {
  namespace circom = prover::circom;
  namespace groth16 = prover::systems::groth16;
  const std::string r1cs = upload(TestKey::get().r1cs);
  const std::size_t size = TestKey::get().zkey.size();
  base::Bytes longer = TestKey::get().zkey;
  longer.push_back(0);
  const auto refused = check_setup("test/1", {r1cs, upload(longer), ""}, checker_, *artifacts_);
  ASSERT_FALSE(refused.ok());
  EXPECT_EQ(refused.error().message, fmt::format("the key has {} bytes, want {}", size + 1, size));
  std::string secrets = TestKey::get().secrets;
  const auto problem = [&](const auto& change) -> std::string {
    auto key = groth16::read_zkey(TestKey::get().zkey, circom::PointChecks::none).value();
    change(key);
    const auto checked = check_setup("test/1", {r1cs, upload(groth16::write_zkey(key)), secrets},
                                     checker_, *artifacts_);
    return checked.ok() ? "none" : checked.error().message;
  };
  EXPECT_EQ(problem([](auto&) {}), "none");
  EXPECT_EQ(problem([](auto& key) { key.delta1 = {}; }), "zkey: delta1 is the point at infinity");
  EXPECT_EQ(problem([](auto& key) { key.b1.assign(key.b1.size(), {}); }),
            "zkey: B1 and B2 are different multiples of the generators");
  EXPECT_EQ(problem([](auto& key) { key.h[0] = {key.h[0].y, key.h[0].x}; }),
            "zkey: H[0] is not on its curve");
  EXPECT_EQ(problem([](auto& key) { key.terms[0].wire ^= 1; }),
            "zkey: its matrices are not those of the constraint system. " +
                std::string(circom::kOtherCompilation));

  // These points are in their groups, but no proof with them would verify.
  using Key = groth16::ProvingKey;
  for (const auto& [list, name] : {std::pair(&Key::a, "A"), {&Key::c, "C"}, {&Key::h, "H"}}) {
    EXPECT_EQ(problem([list](Key& key) { (key.*list).back() = key.delta1; }),
              fmt::format("zkey: the points of {} are not those of its setup", name));
  }
  EXPECT_EQ(problem([](Key& key) { key.verifying.ic.back() = key.delta1; }),
            "zkey: its verification key is not that of its setup");
  for (const std::string& wrong :
       {std::string(128, '\0'), std::string(128, '\xff'), std::string("x")}) {
    secrets = wrong;
    EXPECT_EQ(problem([](Key&) {}), "zkey: the secrets of its setup are missing or invalid");
  }
}

TEST_F(CoordinatorTest, ANewLeaderAdoptsWhatTheWorkersStillHave) {
  publish_key();
  auto first = lead(1);
  const WorkerPtr before = join(*first, hello("worker-1", 2));
  const auto running = submit("7");
  const v1::AttemptRef kept = next_assignment(before);
  const auto forgotten = submit("8");
  const v1::AttemptRef dropped = next_assignment(before);
  start(*first, before, kept);
  start(*first, before, dropped);
  wait_for(running, Status::running);
  wait_for(forgotten, Status::running);
  first->stop();
  before->wait_until_closed();

  const auto second = lead(2);
  v1::Hello again = hello("worker-1", 2);
  *again.add_running() = kept;
  const WorkerPtr after = join(*second, again);
  const v1::AttemptRef redone = next_assignment(after);
  EXPECT_EQ(redone.task_id(), forgotten.to_string());
  EXPECT_EQ(redone.attempt(), 2U);
  succeed(*second, after, kept, prove(inputs_of("7")));
  after->next(v1::Instruction::kAck);
  EXPECT_EQ(find(running).status, Status::completed);
  EXPECT_EQ(find(running).attempt.value, 1U);
}

TEST_F(CoordinatorTest, AnOlderLeaderChangesNothing) {
  publish_key();
  const auto older = lead(1);
  const WorkerPtr worker = join(*older, hello("worker-1", 2));
  const auto id = submit("7");
  const v1::AttemptRef ref = next_assignment(worker);
  start(*older, worker, ref);
  wait_for(id, Status::running);

  const auto newer = lead(2);
  const std::string sealed = base::to_string(*store_->tasks().sealed_inputs(id));
  succeed(*older, worker, ref, prove(inputs_of("7")));
  worker->next(v1::Instruction::kRedirect);  // The store refuses it, so it steps down.
  worker->wait_until_closed();
  EXPECT_EQ(find(id).status, Status::running);
  EXPECT_EQ(base::to_string(*store_->tasks().sealed_inputs(id)), sealed);

  v1::Hello again = hello("worker-1", 2);
  *again.add_finished() = ref;
  const WorkerPtr there = join(*newer, again);
  succeed(*newer, there, ref, prove(inputs_of("7")));
  there->next(v1::Instruction::kAck);
  EXPECT_EQ(find(id).status, Status::completed);

  const WorkerPtr late = send_hello(*older, again);
  late->next(v1::Instruction::kRedirect);
  late->wait_until_closed();
}

TEST_F(CoordinatorTest, AWorkerIsKnownByItsLatestConnection) {
  publish_key();
  const auto coordinator = lead();
  const WorkerPtr old = join(*coordinator, hello("worker-1"));
  const WorkerPtr current = join(*coordinator, hello("worker-1"));
  old->wait_until_closed();
  coordinator->sessions().on_closed(old);
  submit();
  next_assignment(current);
  EXPECT_EQ(coordinator->cluster().worker_counts.total, 1U);
}

TEST_F(CoordinatorTest, AMalformedMessageClosesTheConnection) {
  const auto coordinator = lead();
  for (const auto& [id, slots] : {std::pair("", 1U), std::pair("worker 1", 1U),
                                  std::pair("worker-1", 0U), std::pair("worker-1", 5000U)}) {
    send_hello(*coordinator, hello(id, slots))->wait_until_closed();
  }
  const WorkerPtr worker = join(*coordinator, hello("worker-1"));
  v1::WorkerEvent event;
  event.mutable_started()->mutable_ref()->set_task_id("not an id");
  send_event(*coordinator, worker, event);
  worker->wait_until_closed();
}

TEST(Messages, AWorkersTextIsCutBetweenCharacters) {
  v1::WorkerEvent event;
  event.mutable_failed()->mutable_ref()->set_task_id("01932c07-21e8-7cc3-98c4-dc0c0c07398f");
  event.mutable_failed()->mutable_ref()->set_attempt(1);
  event.mutable_failed()->set_message(std::string(499, 'a') + "\u00e9" + "b");
  const auto read = read_event({"worker-1"}, event);
  ASSERT_TRUE(read.ok());
  const auto& failed = std::get<scheduler::AttemptFailed>(*read);
  EXPECT_EQ(failed.failure.message, std::string(499, 'a'));
  EXPECT_EQ(failed.failure.code, FailureCode::internal) << "an unknown code is our own affair";
}

}  // namespace
}  // namespace zkp::cluster::coordinator
