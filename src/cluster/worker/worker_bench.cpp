#include <chrono>
#include <thread>

#include <benchmark/benchmark.h>

#include "base/os/system_random.h"
#include "cluster/store/memory/memory_artifacts.h"
#include "cluster/worker/test_leader.h"
#include "cluster/worker/worker.h"

// Measures how fast a worker frees a slot after a Cancel, over gRPC's in-process channel.
namespace zkp::cluster::worker {
namespace {

using Clock = std::chrono::steady_clock;

// A worker with one slot and a key of merkle_tree/<leaves>,0.
class Bench {
 public:
  explicit Bench(int leaves) : circuit_("merkle_tree/" + std::to_string(leaves) + ",0") {
    server_ = std::move(rpc::CoordinatorServer::start({}, {.sessions = leader_,
                                                           .administration = administration_,
                                                           .artifacts = *artifacts_}))
                  .value();
    worker_ =
        std::move(Worker::start(options(),
                                {.prover = prover_, .inputs = test_inputs(), .random = random_}))
            .value();
    leader_.find([](const auto& event) { return event.has_hello(); });
    v1::Instruction setup;
    setup.mutable_setup()->set_circuit_id(circuit_);
    leader_.send(std::move(setup));
    const auto success =
        leader_.find([](const auto& event) { return event.has_setup_succeeded(); });
    if (success) zkey_ = success->setup_succeeded().zkey_digest();
    inputs_ = "\"1\"";
    for (int i = 1; i < leaves; ++i) inputs_ += ",\"1\"";
    inputs_ = R"({"public_inputs":[)" + inputs_ + R"(],"private_inputs":[]})";
  }
  [[nodiscard]] bool has_key() const { return !zkey_.empty(); }

  void assign(std::uint64_t attempt) {
    leader_.send(assignment(ref_of(attempt), circuit_, zkey_, inputs_));
  }
  void cancel(std::uint64_t attempt) {
    v1::Instruction instruction;
    *instruction.mutable_cancel()->mutable_ref() = ref_of(attempt);
    leader_.send(std::move(instruction));
  }
  // Returns false if the attempt does not start within base::kTestTimeout.
  bool wait_until_started(std::uint64_t attempt) {
    return leader_
        .find([attempt](const auto& event) {
          return event.has_started() && event.started().ref().attempt() == attempt;
        })
        .has_value();
  }

 private:
  WorkerOptions options() {
    return {.id = {"worker-1"},
            .version = "bench",
            .slots = 1,
            .threads = 1,
            .data_dir = folder_.path(),
            .memory_bytes = std::uint64_t{1} << 34,
            .key_memory_bytes = std::uint64_t{1} << 32,
            .key_disk_bytes = std::uint64_t{1} << 32,
            .coordinators = {.coordinators = {"in-process"},
                             .make_channel = [this](const std::string&) {
                               return server_->in_process_channel();
                             }}};
  }

  const std::string circuit_;
  std::string zkey_, inputs_;
  base::TemporaryFolder folder_;
  base::SystemRandom random_;
  const proofs::CircomProver prover_{
      {.kernels = **prover::math::choose_kernels(prover::math::detect_cpu(), ""),
       .random = random_}};
  TestLeader leader_;
  NoAdministration administration_;
  std::unique_ptr<store::ArtifactStore> artifacts_ = store::make_memory_artifacts();
  std::unique_ptr<rpc::CoordinatorServer> server_;
  std::unique_ptr<Worker> worker_;
};

// Measures the time from a Cancel until the slot has started its next attempt. Each iteration
// cancels 23 ms later than the one before. The argument is the number of leaves of the tree. The
// counters are in seconds:
//   loading   the first iteration, which cancels while the key is being loaded
//   worst     the slowest of the other iterations
//   worst_at  the time from the start of that attempt until it was cancelled
void bench_cancel_frees_the_slot(benchmark::State& state) {
  Bench bench(static_cast<int>(state.range(0)));
  if (!bench.has_key()) {
    state.SkipWithError("the key was not made");
    return;
  }
  std::uint64_t attempt = 1;
  std::chrono::milliseconds delay{0};
  double loading = 0, worst = 0, worst_at = 0;
  bench.assign(attempt);
  for (auto _ : state) {
    if (!bench.wait_until_started(attempt)) {
      state.SkipWithError("the slot was not free within 30 s");
      return;
    }
    bench.assign(attempt + 1);
    std::this_thread::sleep_for(delay);  // The delay chooses the moment of the Cancel.
    const Clock::time_point asked = Clock::now();
    bench.cancel(attempt);
    bench.wait_until_started(++attempt);
    const double seconds = std::chrono::duration<double>(Clock::now() - asked).count();
    state.SetIterationTime(seconds);
    if (attempt == 2) {
      loading = seconds;
    } else if (seconds > worst) {
      worst = seconds;
      worst_at = std::chrono::duration<double>(delay).count();
    }
    delay += std::chrono::milliseconds{23};
  }
  bench.cancel(attempt);
  state.counters["loading"] = loading;
  state.counters["worst"] = worst;
  state.counters["worst_at"] = worst_at;
}
BENCHMARK(bench_cancel_frees_the_slot)
    ->Arg(256)
    ->Arg(1024)
    ->Unit(benchmark::kMillisecond)
    ->Iterations(60)
    ->UseManualTime();

}  // namespace
}  // namespace zkp::cluster::worker

BENCHMARK_MAIN();
