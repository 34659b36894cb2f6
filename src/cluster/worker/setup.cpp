#include "cluster/worker/setup.h"

#include "base/pause.h"
#include "cluster/worker/failure.h"
#include "cluster/worker/fetching.h"

namespace zkp::cluster::worker {
namespace {

constexpr std::chrono::milliseconds kPublishRetryDelay{200}, kStorageRetryDelay{3000};

// Uploads a file. Retries while the leader, its database or its object storage is unreachable.
base::Result<std::string> publish(rpc::CoordinatorLink& link, base::ByteView file,
                                  const std::stop_token& stop) {
  while (true) {
    auto digest = link.publish(file, stop);
    if (digest.ok() || digest.error().code != base::ErrorCode::unavailable) return digest;
    base::pause(should_decline(digest.error()) ? kStorageRetryDelay : kPublishRetryDelay, stop);
    if (stop.stop_requested()) return digest;
  }
}

}  // namespace

base::Result<machine::KeyDigests> run_setup(const Workbench& bench,
                                            const statement::CircuitId& circuit,
                                            const std::stop_token& stop) {
  if (circuit.shape() == nullptr) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "only a built-in circuit gets its key from a worker"};
  }
  const proofs::Prover& prover = bench.ports.prover;
  ProgressWatch::Work work(bench.watch, std::nullopt);
  const KeyPreparer::Computation computation(bench.circuits.preparer(),
                                             prover.setup_memory_bytes(*circuit.shape()));
  bench.circuits.trim_memory();
  return catch_bad_alloc([&]() -> base::Result<machine::KeyDigests> {
    ZKP_TRY(const proofs::NewKey key, prover.make_key(*circuit.shape(), bench.new_job(stop)));
    machine::KeyDigests digests{.secrets = base::to_string(key.secrets.reveal())};
    ZKP_TRY(digests.r1cs,
            work.await("", [&] { return publish(bench.link, key.constraints, stop); }));
    ZKP_TRY(digests.zkey, work.await("", [&] { return publish(bench.link, key.key, stop); }));
    return digests;
  });
}

}  // namespace zkp::cluster::worker
