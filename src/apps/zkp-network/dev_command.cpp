// Implements `zkp dev`, which runs a gateway, a coordinator and a worker in one process.
#include <filesystem>

#include <fmt/format.h>

#include "apps/zkp-network/commands.h"
#include "base/time.h"
#include "base/version/version.h"
#include "cli/command/network_commands.h"
#include "cli/program/machine.h"
#include "cli/program/program.h"
#include "cli/program/timing_setting.h"
#include "cluster/consensus/solo/solo.h"
#include "cluster/coordinator/coordinator.h"
#include "cluster/coordinator/status_pages.h"
#include "cluster/format_1/conversion.h"
#include "cluster/gateway/gateway.h"
#include "cluster/gateway/lookup/remote_cluster.h"
#include "cluster/proofs/checking/circom_checker.h"
#include "cluster/proofs/proving/circom_prover.h"
#include "cluster/rpc/coordinator_server.h"
#include "cluster/settings/key_file.h"
#include "cluster/settings/witness_settings.h"
#include "cluster/store/network_clock.h"
#include "cluster/store/sqlite/file_artifacts.h"
#include "cluster/store/sqlite/sqlite_store.h"
#include "cluster/store/sqlite/unconverted.h"
#include "cluster/tracing/task_tracer.h"
#include "cluster/worker/status_pages.h"
#include "cluster/worker/worker.h"
#include "io/certificates/authority.h"
#include "prover/engine/prepared.h"
#include "prover/math/parallel/threads.h"

namespace zkp::apps {

namespace {

constexpr const char* kCoordinatorId = "coordinator-1";
constexpr const char* kInProcess = "in-process";

struct DevOptions {
  std::string data_dir = cli::default_data_dir();
  std::string listen = "127.0.0.1:8080";
  unsigned slots = cli::core_count();
  std::size_t max_pending = 10'000;
  unsigned retention_days = 30;
  unsigned prepare_after = prover::engine::kProofsBeforePreparing;
  statement::Timing timing = statement::Timing::uniform;
  cluster::settings::WitnessSettings witness;
  cli::ApiSettings api;
  bool requires_api_keys = false;
  std::vector<std::string> webhook_destinations;
  bool core_dumps = false;
  cli::LogSettings log;
};

cluster::worker::WorkerOptions worker_options(const DevOptions& options,
                                              cluster::rpc::CoordinatorServer& server) {
  const std::uint64_t memory = cli::usable_memory_bytes();
  return {.id = {kDevWorkerId},
          .version = base::version(),
          .slots = options.slots,
          .threads = cli::core_count(),
          .cores = cli::core_count(),
          .data_dir = std::filesystem::path(options.data_dir) / kDevWorkerId,
          .memory_bytes = memory,
          .key_memory_bytes = memory / 4,
          .key_disk_bytes = std::uint64_t{20} << 30,
          .prepare_after_proofs = options.prepare_after,
          .timing = options.timing,
          .coordinators = {.coordinators = {kInProcess}, .make_channel = [&](const std::string&) {
                             return server.in_process_channel();
                           }}};
}

// Opens the worker's key for signing receipts. The first start creates the key and a CA that
// certifies it. The certificate is valid for as long as the CA.
base::Result<std::unique_ptr<cluster::ReceiptSigner>> open_receipts(
    const std::filesystem::path& folder) {
  using namespace io::certificates;
  std::error_code unknown;
  if (!std::filesystem::exists(folder / kCaFile, unknown)) {
    // An interrupted start may have left a CA key without its certificate.
    std::filesystem::remove(folder / kCaKeyFile, unknown);
    ZKP_CHECK(Authority::create(folder));
  }
  if (!std::filesystem::exists(folder / kReceiptCertificateFile, unknown)) {
    ZKP_TRY(const Authority authority, Authority::read(folder));
    ZKP_CHECK(authority.certify_receipts({.role = Role::worker, .id = kDevWorkerId}, folder,
                                         valid_for(kCaLifetime)));
  }
  return cluster::ReceiptSigner::open(folder, kDevWorkerId);
}

base::Result<std::optional<cluster::SharedKey>> find_shared_key(
    const std::filesystem::path& folder) {
  const std::filesystem::path file = folder / cluster::settings::kSharedKeyFile;
  std::error_code unknown;
  return cluster::settings::read_shared_key(std::filesystem::exists(file, unknown) ? file.string()
                                                                                   : "");
}

// Queries the coordinator directly, because in-process calls leak memory in gRPC 1.51.
class InProcessCluster final : public cluster::gateway::ClusterView {
 public:
  explicit InProcessCluster(cluster::rpc::AdministrationHandler& coordinator)
      : coordinator_(coordinator) {}
  [[nodiscard]] cluster::gateway::ClusterState cluster() const override {
    return cluster::gateway::merge_descriptions({coordinator_.describe()});
  }

 private:
  cluster::rpc::AdministrationHandler& coordinator_;
};

base::Status run_dev(const DevOptions& options, const cli::Environment& environment) {
  cli::begin_service(options.core_dumps);
  ZKP_CHECK(cli::check_api_exposure(options.listen, options.api));
  if (options.requires_api_keys && options.api.is_without_keys()) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "--require-api-keys contradicts --no-api-keys and --insecure"};
  }
  ZKP_TRY(const auto destinations,
          cluster::gateway::WebhookDestinations::parse(options.webhook_destinations));
  ZKP_CHECK(cli::start_logging(options.log, "dev"));
  // On a loopback address and without a public URL, only this machine can use the API.
  const bool is_private = cli::is_loopback(options.listen) && options.api.public_urls.empty();
  const bool needs_keys =
      options.requires_api_keys || (!is_private && !options.api.is_without_keys());
  const std::filesystem::path folder = options.data_dir;
  base::Random& random = environment.random;
  const cluster::proofs::CircomChecker checker({.kernels = environment.kernels, .random = random});
  prover::math::parallel::limit_total_threads(cli::core_count());
  const cluster::proofs::CircomProver prover(
      {.kernels = environment.kernels,
       .random = random,
       .witness_limits = {.time = std::chrono::seconds(options.witness.time_s),
                          .memory_bytes = options.witness.memory_bytes(cli::usable_memory_bytes(),
                                                                       options.slots)},
       .max_unrolling_bytes = options.witness.unrolling_bytes(cli::usable_memory_bytes()),
       .memory_bytes = cli::usable_memory_bytes()});

  ZKP_TRY(const auto store, cluster::store::open_sqlite_store(folder));
  ZKP_TRY(const auto artifacts,
          cluster::store::open_file_artifacts(folder / cluster::store::kArtifactsFolder));
  ZKP_TRY(const auto clock, cluster::store::FollowedClock::start(store->clock()));
  ZKP_TRY(const auto keys,
          cluster::InputKeys::from_file(folder / cluster::settings::kInputsPrivateFile, random));
  const cluster::InputSeal seal = keys.seal();
  ZKP_TRY(const auto receipts, open_receipts(folder));
  ZKP_TRY(auto fingerprints, cluster::gateway::Fingerprints::from_file(
                                 folder / cluster::settings::kFingerprintFile, random));
  ZKP_TRY(auto shared, find_shared_key(folder));
  ZKP_TRY(auto unconverted, cluster::store::open_sqlite_unconverted(folder));
  ZKP_CHECK(cluster::format_1::finish_conversion(
      {*store, std::move(unconverted), *artifacts, checker, shared, seal, random},
      environment.stop));
  fingerprints.set_format_1_key(std::move(shared));
  ZKP_TRY(const auto last_term, store->last_term());
  cluster::consensus::Solo consensus(
      {.node_id = kCoordinatorId, .address = kInProcess, .term = last_term.next().value});

  ZKP_TRY(const auto coordinator,
          cluster::coordinator::Coordinator::start(
              {.scheduler = {.retention = std::chrono::days(options.retention_days)},
               .leader_listener = cluster::tracing::start_tracing(
                   {.version = base::version(), .instance = "dev"}, store->tasks(), random)},
              {.store = *store,
               .artifacts = *artifacts,
               .consensus = consensus,
               .checker = checker,
               .random = random}));
  ZKP_TRY(const auto server,
          cluster::rpc::CoordinatorServer::start(
              {}, {coordinator->sessions(), coordinator->administration(), *artifacts}));
  // Up to data format 4, the unrolled programs were outside the worker's folder and its limit.
  std::error_code absent;
  std::filesystem::rename(folder / "programs", folder / kDevWorkerId / "programs", absent);
  ZKP_TRY(auto worker,
          cluster::worker::Worker::start(
              worker_options(options, *server),
              {.prover = prover, .inputs = keys, .random = random, .receipts = receipts.get()}));
  const InProcessCluster cluster(coordinator->administration());
  const auto all_metrics = [&] {
    cluster::status::Metrics metrics = cluster::status::process_metrics(
        {.version = base::version(), .data_folder = folder, .certificates = {}});
    metrics.add(cluster::coordinator::metrics_of(coordinator->cluster()).families());
    metrics.add(cluster::worker::metrics_of(worker->state()).families());
    return metrics;
  };
  ZKP_TRY(const auto gateway,
          cluster::gateway::Gateway::start({.listen = options.listen,
                                            .public_urls = options.api.public_urls,
                                            .cors_origins = options.api.cors_origins,
                                            .version = base::version(),
                                            .max_pending = options.max_pending,
                                            .upload_folder = folder,
                                            .access = {.needs_api_keys = needs_keys},
                                            .is_open = !is_private && !needs_keys,
                                            .webhooks = {destinations},
                                            .more_metrics = all_metrics},
                                           {.store = *store,
                                            .artifacts = *artifacts,
                                            .seal = seal,
                                            .fingerprints = fingerprints,
                                            .cluster = cluster,
                                            .checker = checker,
                                            .clock = *clock,
                                            .random = random}));

  fmt::print("zkp dev: API and dashboard at http://{}/\n", gateway->address());
  fmt::print("zkp dev: data in {}, {} slots, kernels {}; stop with Ctrl-C\n", folder.string(),
             options.slots, environment.kernels.name);
  if (needs_keys) {
    fmt::print("zkp dev: clients need an API key: zkp keys create --role admin --data-dir {}\n",
               folder.string());
  } else if (!options.api.cors_origins.empty()) {
    fmt::print(
        "zkp dev: pages of other websites need a token, from the dashboard's page Access or from "
        "POST /api/v1/tokens\n");
  }
  std::fflush(stdout);
  cli::serve_until(environment.stop);

  gateway->stop();
  (void)worker->drain(std::chrono::seconds(0));  // Otherwise, the worker would count as lost.
  worker.reset();
  server->stop();
  coordinator->stop();
  return {};
}

}  // namespace

void add_dev_command(CLI::App& app, cli::Chosen& chosen) {
  cli::add_command<DevOptions>(
      app, chosen, cli::kDevCommand.name, cli::kDevCommand.description,
      [](CLI::App& command, DevOptions& options) {
        cli::add_setting(command, "data-dir", options.data_dir, "Folder for all data");
        cli::add_setting(command, "listen", options.listen,
                         "HOST:PORT for the HTTP API; port 0 selects a free one");
        cli::add_setting(command, "slots", options.slots, "Number of concurrent proofs")
            ->check(CLI::Range(1, 256));
        cli::add_setting(command, "max-pending", options.max_pending,
                         "Maximum number of waiting tasks; further ones get status 429");
        cli::add_retention_setting(command, options.retention_days);
        cli::add_prepare_setting(command, options.prepare_after);
        cli::add_timing_setting(command, options.timing);
        cluster::settings::add_witness_settings(command, options.witness);
        cli::add_switch(
            command, "require-api-keys", options.requires_api_keys,
            "Require API keys from `zkp keys create`, even if only this machine can reach "
            "the API. With --public-url or a public --listen, they are required anyway");
        cli::add_api_settings(command, options.api);
        cli::add_setting(
            command, "webhook-destinations", options.webhook_destinations,
            "URLs that projects' webhooks may go to, with the paths below them, separated "
            "by commas, "
            "such as https://shop.example/hooks. Without it, there are no webhooks")
            ->delimiter(',');
        cli::add_core_dumps_switch(command, options.core_dumps);
        cli::add_log_settings(command, options.log);
      },
      run_dev);
}

}  // namespace zkp::apps
