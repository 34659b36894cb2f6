// zkp-worker computes the proofs that the leader of the coordinators assigns to it.
#include <atomic>
#include <filesystem>

#include <fmt/ranges.h>

#include "base/log/log.h"
#include "base/os/proof_memory.h"
#include "base/os/system_random.h"
#include "base/version/version.h"
#include "cli/program/machine.h"
#include "cli/program/program.h"
#include "cli/program/timing_setting.h"
#include "cluster/proofs/proving/circom_prover.h"
#include "cluster/protocol_version/protocol_version.h"
#include "cluster/rpc/channel.h"
#include "cluster/settings/certificate_settings.h"
#include "cluster/settings/key_file.h"
#include "cluster/settings/storage/storage_settings.h"
#include "cluster/settings/witness_settings.h"
#include "cluster/worker/sandbox/sandbox.h"
#include "cluster/worker/status_pages.h"
#include "cluster/worker/worker.h"
#include "io/s3/endpoint.h"
#include "prover/engine/prepared.h"
#include "prover/math/kernels/kernels.h"
#include "prover/math/parallel/threads.h"

namespace zkp::apps {
namespace {

struct WorkerSettings {
  std::string id = cli::host_name();
  std::vector<std::string> coordinators{"127.0.0.1:9090"};
  std::string http_listen = "127.0.0.1:8100";
  std::string data_dir = "/var/lib/zkp/worker";
  cluster::settings::KeySetting inputs_private_keys{
      .name = "inputs-private-keys", .default_file = cluster::settings::kInputsPrivateFile};
  std::string inputs_key;
  unsigned slots = cli::core_count();
  unsigned threads = cli::core_count();
  std::uint64_t memory_mib = cli::usable_memory_bytes() >> 20;
  std::uint64_t key_memory_mib = cli::usable_memory_bytes() >> 22;
  const CLI::Option* key_memory_option = nullptr;
  std::uint64_t key_disk_mib = 20 << 10;
  unsigned prepare_after = prover::engine::kProofsBeforePreparing;
  statement::Timing timing = statement::Timing::uniform;
  cluster::settings::WitnessSettings witness;
  unsigned drain_grace_s = 60;
  cluster::settings::CertificateSettings certificates;
  cluster::settings::StorageSettings storage;
  bool no_sandbox = false;
  cli::LogSettings log;
};

void declare(CLI::App& app, WorkerSettings& settings) {
  cli::add_protocol_to_version(app, cluster::protocol_version());
  cli::add_setting(app, "id", settings.id, "Name of this worker, unique in the cluster");
  cli::add_setting(app, "coordinators", settings.coordinators,
                   "HOST:PORT of each coordinator (--worker-listen), separated by commas")
      ->delimiter(',');
  cli::add_setting(app, "http-listen", settings.http_listen,
                   "HOST:PORT for /health, /ready and /metrics");
  cli::add_setting(
      app, "data-dir", settings.data_dir,
      "Folder for cached keys and for results that the leader has not acknowledged yet");
  cluster::settings::add_key_setting(
      app, settings.inputs_private_keys,
      "PEM file with the X25519 private keys that decrypt private inputs, mode 0600, "
      "the same for all workers; one key, or two while it is being replaced");
  cluster::settings::add_shared_key_setting(
      app, settings.inputs_key, "Decrypts the inputs from gateways that have no other key");
  cli::add_setting(app, "slots", settings.slots, "Number of concurrent proofs")
      ->check(CLI::Range(1, 256));
  cli::add_setting(app, "threads", settings.threads, "Maximum number of threads per proof")
      ->check(CLI::Range(1, 1024));
  cli::add_setting(
      app, "memory-mib", settings.memory_mib,
      "Memory for proofs and all caches in MiB; proofs that need more go to other workers");
  settings.key_memory_option =
      cli::add_setting(app, "key-memory-mib", settings.key_memory_mib,
                       "Part of --memory-mib for cached keys, by default a "
                       "quarter; at most half of --key-disk-mib is used");
  cli::add_setting(app, "key-disk-mib", settings.key_disk_mib,
                   "Disk space for all files in MiB; less is used if the disk has less");
  cli::add_prepare_setting(app, settings.prepare_after);
  cli::add_timing_setting(app, settings.timing);
  cluster::settings::add_witness_settings(app, settings.witness);
  cli::add_setting(app, "drain-grace-s", settings.drain_grace_s,
                   "After a stop signal: seconds to finish the current tasks");
  cluster::settings::add_certificate_settings(app, settings.certificates);
  cluster::settings::add_endpoint_settings(app, settings.storage);
  cli::add_switch(
      app, "no-sandbox", settings.no_sandbox,
      "Do not restrict this process to its folder and to the ports of --coordinators and --s3-url");
  cli::add_log_settings(app, settings.log);
}

std::uint64_t key_memory_mib(const WorkerSettings& settings) {
  const bool is_set = settings.key_memory_option->count() > 0;
  return is_set ? settings.key_memory_mib : settings.memory_mib / 4;
}

// Returns everything that the sandbox must allow this process.
cluster::worker::Needs needs_of(const WorkerSettings& settings) {
  cluster::worker::Needs needs{
      .folder = settings.data_dir, .peers = settings.coordinators, .listen = settings.http_listen};
  for (const std::string& read :
       {settings.certificates.folder, settings.inputs_private_keys.file, settings.inputs_key}) {
    if (!read.empty()) needs.readable.emplace_back(read);
  }
  const auto storage = io::s3::Address::parse(settings.storage.url);
  if (storage.ok()) needs.peers.push_back(storage->host_and_port());
  return needs;
}

using Storage = std::shared_ptr<io::s3::Endpoint>;

base::Status prepare(const WorkerSettings& settings, Storage& storage) {
  ZKP_CHECK(cli::start_logging(settings.log, settings.id));
  ZKP_CHECK(cluster::settings::check_exposure("http-listen", settings.http_listen,
                                              settings.certificates));
  ZKP_CHECK(cluster::settings::check_coordinators(settings.coordinators, settings.certificates));
  ZKP_TRY(storage,
          cluster::settings::open_endpoint(settings.storage, settings.certificates.insecure));
  if (settings.no_sandbox) return {};
  return cluster::worker::enter_sandbox(needs_of(settings));
}

// Returns a channel factory that warns if the sandbox forbids an address. This can happen, because
// the leader need not be in --coordinators.
cluster::rpc::ChannelFactory open_channels(const WorkerSettings& settings,
                                           const cluster::rpc::Certificates& certificates) {
  return [&settings, open = cluster::rpc::open_channels(certificates)](const std::string& address) {
    if (!settings.no_sandbox && !cluster::worker::allows(needs_of(settings), address)) {
      base::log_warning(
          "The sandbox forbids connections to {}. Add this coordinator to --coordinators", address);
    }
    return open(address);
  };
}

// Returns null if the worker has no key for receipts.
base::Result<std::unique_ptr<cluster::ReceiptSigner>> open_receipts(
    const WorkerSettings& settings) {
  std::unique_ptr<cluster::ReceiptSigner> none;
  if (settings.certificates.folder.empty()) {
    base::log_info("Signs no receipts, because --certificates is not set");
    return none;
  }
  auto signer = cluster::ReceiptSigner::open(settings.certificates.folder, settings.id);
  if (signer.ok() || signer.error().code != base::ErrorCode::not_found) return signer;
  base::log_warning("Signs no receipts: {}. `zkp certs renew` makes the key",
                    signer.error().message);
  return none;
}

base::Result<cluster::InputKeys> read_input_keys(const WorkerSettings& settings) {
  ZKP_TRY(const auto shared, cluster::settings::read_shared_key(settings.inputs_key));
  const auto file =
      cluster::settings::file_of(settings.inputs_private_keys, settings.certificates.folder);
  if (file.ok()) {
    ZKP_TRY(auto keys, cluster::InputKeys::read_file(*file));
    if (shared) keys.add(shared->input_keys());
    return keys;
  }
  if (!shared) return file.error();
  return shared->input_keys();
}

base::Status run(const WorkerSettings& settings, const Storage& storage,
                 cli::ReadyNotification& ready, cli::SignalStop& signals) {
  ZKP_TRY(const auto certificates,
          cluster::settings::open_certificates(settings.certificates.folder,
                                               io::certificates::Role::worker, settings.id));
  ZKP_TRY(const auto* kernels, prover::math::choose_kernels());
  base::SystemRandom random;
  ZKP_TRY(const auto inputs, read_input_keys(settings));
  ZKP_TRY(const auto receipts, open_receipts(settings));
  prover::math::parallel::limit_total_threads(cli::core_count());
  const cluster::proofs::CircomProver prover(
      {.kernels = *kernels,
       .random = random,
       .witness_limits = {.time = std::chrono::seconds(settings.witness.time_s),
                          .memory_bytes = settings.witness.memory_bytes(settings.memory_mib << 20,
                                                                        settings.slots)},
       .max_unrolling_bytes = settings.witness.unrolling_bytes(settings.memory_mib << 20),
       .memory_bytes = settings.memory_mib << 20});
  ZKP_TRY(const auto worker,
          cluster::worker::Worker::start(
              {.id = {settings.id},
               .version = base::version(),
               .slots = settings.slots,
               .threads = settings.threads,
               .cores = cli::core_count(),
               .data_dir = settings.data_dir,
               .memory_bytes = settings.memory_mib << 20,
               .key_memory_bytes = key_memory_mib(settings) << 20,
               .key_disk_bytes = settings.key_disk_mib << 20,
               .prepare_after_proofs = settings.prepare_after,
               .timing = settings.timing,
               .coordinators = {.coordinators = settings.coordinators,
                                .make_channel = open_channels(settings, certificates),
                                .make_file_channel = cluster::rpc::open_file_channels(certificates),
                                .storage = storage,
                                .preconnect_within =
                                    cluster::rpc::CoordinatorLink::Options::kPreconnectWithin},
               .on_drain = [&signals] { signals.request_stop(); }},
              {.prover = prover, .inputs = inputs, .random = random, .receipts = receipts.get()}));
  ZKP_TRY(
      const auto status_server,
      cluster::status::StatusServer::start(
          {.listen = settings.http_listen},
          cluster::worker::status_pages(
              *worker,
              {.version = base::version(),
               .data_folder = settings.data_dir,
               .certificates = cluster::settings::certificate_files(settings.certificates.folder)}),
          random));
  base::log_info(
      "Ready: {} slots, {} threads, kernels {}, HTTP {}; decrypts inputs with the keys {}",
      settings.slots, settings.threads, kernels->name, status_server->address(),
      fmt::join(inputs.key_ids(), ", "));
  // The keys for inputs are read only at the start, so their files may be replaced.
  cluster::worker::Needs lasting{.folder = settings.data_dir};
  if (!settings.certificates.folder.empty()) lasting.readable = {settings.certificates.folder};
  std::atomic<bool> has_lost_file = false;
  const std::jthread watch = cluster::worker::watch_sandbox(lasting, [&](const std::filesystem::
                                                                             path& file) {
    has_lost_file = true;
    base::log_warning(
        "{} was replaced or removed, and the sandbox allows only the old one. This worker ends, "
        "so that it can be started again",
        file.string());
    signals.request_stop();
  });
  cli::serve_until(signals.token(), std::move(ready));
  base::log_info("Draining: accepts no new tasks, current ones have {} s to finish",
                 settings.drain_grace_s);
  if (worker->drain(std::chrono::seconds(settings.drain_grace_s))) {
    base::log_info("Drained: all work is done, and this worker ends");
  } else {
    base::log_warning("the time is over; unfinished tasks go to other workers");
  }
  // Some supervisors restart only a process that has failed.
  if (has_lost_file)
    return base::Error{base::ErrorCode::unavailable, "this worker needs a restart"};
  return {};
}

}  // namespace
}  // namespace zkp::apps

int main(int argc, char** argv) {
  zkp::apps::WorkerSettings settings;
  zkp::cli::ReadyNotification ready;  // The constructor opens a socket, which the sandbox bans.
  zkp::apps::Storage storage;         // The constructor loads libcurl, which the sandbox bans too.
  return zkp::cli::run_service(
      argc, argv, "zkp-worker", "Computes proofs for the leading coordinator",
      [&](CLI::App& app) { zkp::apps::declare(app, settings); },
      [&](zkp::cli::SignalStop& signals) {
        return zkp::apps::run(settings, storage, ready, signals);
      },
      [&] {
        zkp::base::keep_memory_for_proofs();
        return zkp::apps::prepare(settings, storage);
      });
}
