#include <algorithm>
#include <array>
#include <memory>
#include <ostream>

#include "base/log/log.h"
#include "cluster/coordinator/coordinator.h"
#include "cluster/protocol_version/protocol_version.h"
#include "cluster/simulation/simulated_loop.h"
#include "cluster/simulation/simulated_raft.h"
#include "cluster/simulation/simulated_store.h"
#include "cluster/simulation/squares.h"
#include "cluster/store/memory/memory_artifacts.h"
#include "cluster/store/memory/memory_store.h"

// Fuzzes a coordinator with any messages of workers and administrators, in virtual time. It checks
// that each administrator's request gets one answer, and that only valid proofs complete tasks.
//
// The input is a list of steps. Each consists of a letter, the size of a message, and the message:
//   a b c    this worker sends a WorkerEvent. If it is not connected, it connects first
//   A B C    this worker disconnects
//   t        as many seconds pass as the message has bytes
//   + - l    AddCoordinator, RemoveCoordinator, TransferLeadership
//   w r      DrainWorker, ReleaseWorker
namespace zkp::cluster::simulation::peers_fuzz {
namespace {

constexpr std::size_t kMaxSeconds = 30;  // The longest time that one step `t` lets pass.

struct Connected final : rpc::Session {
  void send(v1::Instruction /*instruction*/) override {}
  void close() override { closed = true; }
  [[nodiscard]] std::string peer() const override { return "a worker"; }
  bool closed = false;
};

template <class Message>
std::optional<Message> parse(base::ByteView bytes) {
  Message message;
  if (!message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) return std::nullopt;
  return message;
}

// A cluster with one coordinator and two tasks. The files of their circuit are uploaded.
class Network {
 public:
  Network() {
    for (const char* id :
         {"00000000-0000-7000-8000-000000000001", "00000000-0000-7000-8000-000000000002"}) {
      store::Submission submission;
      submission.id = task::TaskId::parse(id).value();
      submission.project = statement::kDefaultProject;
      submission.statement.circuit = statement::Shape{"square", {}};
      submission.expected = {"[49]"};
      submission.now = time_.now();
      ZKP_ASSERT(store_->tasks().submit(submission, 10).ok());
    }
    store_file(*artifacts_, kSquareConstraints);
    store_file(*artifacts_, kSquareKey);
    schedule_.run_for(2s);  // The coordinator becomes the leader meanwhile.
  }

  void take(char step, base::ByteView message) {
    if (step >= 'a' && step <= 'c') {
      send(workers_[static_cast<std::size_t>(step - 'a')], message);
    } else if (step >= 'A' && step <= 'C') {
      disconnect(workers_[static_cast<std::size_t>(step - 'A')]);
    } else if (step == 't') {
      schedule_.run_for(std::min(message.size(), kMaxSeconds) * 1s);
    } else {
      request(step, message);
    }
    schedule_.run_for(20ms);
  }

  void check_tasks() const {
    const auto verifier = checker_.verifier("").value();
    const std::vector<task::Task> tasks = store_->tasks().list({}).value();
    for (const task::Task& listed : tasks) {
      const task::Task found = store_->tasks().find(listed.id).value();
      if (found.status != task::Status::completed) continue;
      ZKP_ASSERT(verifier->verify(*found.proof).ok());
      ZKP_ASSERT(found.proof->public_signals_json == "[49]");
    }
  }

 private:
  void send(std::shared_ptr<Connected>& worker, base::ByteView message) {
    auto event = parse<v1::WorkerEvent>(message);
    if (!event) return;
    if (event->has_hello()) {  // The seeds outlast a change of the protocol's number.
      if (event->hello().protocol() == 0) event->mutable_hello()->set_protocol(protocol_version());
      event->mutable_hello()->add_proof_systems(statement::kGroth16);
    }
    if (worker && worker->closed) disconnect(worker);
    if (!worker) worker = std::make_shared<Connected>();
    coordinator_->sessions().on_event(worker, *std::move(event));
  }
  void disconnect(std::shared_ptr<Connected>& worker) {
    if (worker) coordinator_->sessions().on_closed(worker);
    worker.reset();
  }

  void request(char step, base::ByteView message) {
    int answers = 0;
    const auto done = [&answers](const base::Status& /*status*/) { ++answers; };
    rpc::AdministrationHandler& administration = coordinator_->administration();
    if (const auto added = parse<v1::CoordinatorAddress>(message); added && step == '+') {
      administration.add_coordinator(*added, done);
    } else if (const auto named = parse<v1::DrainWorkerRequest>(message); !named) {
      return;
    } else if (step == '-') {
      administration.remove_coordinator(named->id(), done);
    } else if (step == 'l') {
      administration.transfer_leadership(named->id(), done);
    } else if (step == 'w') {
      administration.drain_worker(named->id(), done);
    } else if (step == 'r') {
      administration.release_worker(named->id(), done);
    } else {
      return;
    }
    schedule_.run_for(1s);
    ZKP_ASSERT(answers == 1);
    (void)administration.describe();
  }

  Schedule schedule_{1};
  const Faults faults_{};
  MachineClock time_{schedule_};
  base::SeededRandom random_{1};
  const SquareChecker checker_;
  const std::unique_ptr<store::Store> store_ = store::make_memory_store(
      {.clock = &time_, .notifications = store::Notifier::Delivery::at_once});
  const std::unique_ptr<store::ArtifactStore> artifacts_ = store::make_memory_artifacts();
  SimulatedRaft raft_{schedule_, {"coordinator-1"}};
  const std::unique_ptr<consensus::Consensus> consensus_ = raft_.join("coordinator-1");
  const std::unique_ptr<coordinator::Coordinator> coordinator_ =
      coordinator::Coordinator::start({},
                                      {.store = *store_,
                                       .artifacts = *artifacts_,
                                       .consensus = *consensus_,
                                       .checker = checker_,
                                       .random = random_,
                                       .system_clock = &time_},
                                      std::make_unique<SimulatedLoop>(schedule_, faults_))
          .value();
  std::array<std::shared_ptr<Connected>, 3> workers_;
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static std::ostream nowhere(nullptr);
  [[maybe_unused]] static const bool quiet = (base::log_to_stream(nowhere), true);

  Network network;
  base::ByteView input(data, size);
  while (input.size() >= 2) {
    const std::size_t length = std::min<std::size_t>(input[1], input.size() - 2);
    network.take(static_cast<char>(input[0]), input.subspan(2, length));
    input = input.subspan(2 + length);
  }
  network.check_tasks();
  return 0;
}

}  // namespace zkp::cluster::simulation::peers_fuzz
