// zkp-api-gateway serves the HTTP API and the dashboard of a cluster. It keeps no state of its own.
#include <cstring>

#include <systemd/sd-daemon.h>

#include "base/log/log.h"
#include "base/os/file.h"
#include "base/os/system_random.h"
#include "base/version/version.h"
#include "cli/program/machine.h"
#include "cli/program/program.h"
#include "cluster/format_1/conversion.h"
#include "cluster/gateway/gateway.h"
#include "cluster/gateway/lookup/remote_cluster.h"
#include "cluster/proofs/checking/circom_checker.h"
#include "cluster/protocol_version/protocol_version.h"
#include "cluster/rpc/channel.h"
#include "cluster/settings/certificate_settings.h"
#include "cluster/settings/database/database.h"
#include "cluster/settings/key_file.h"
#include "cluster/settings/storage/storage_settings.h"
#include "cluster/status/process_metrics.h"
#include "cluster/store/network_clock.h"
#include "cluster/store/postgres/postgres_artifacts.h"
#include "cluster/store/postgres/unconverted.h"
#include "files/user_file.h"
#include "io/http/server.h"
#include "prover/math/kernels/kernels.h"

namespace zkp::apps {
namespace {

struct GatewaySettings {
  std::string listen = "127.0.0.1:8080";
  std::vector<std::string> coordinators{"127.0.0.1:9090"};
  std::string database;
  bool allows_unverified_database = false, allows_plaintext = false;
  cluster::settings::StorageSettings storage;
  cluster::settings::KeySetting inputs_public_key{
      .name = "inputs-public-key", .default_file = cluster::settings::kInputsPublicFile};
  cluster::settings::KeySetting fingerprint_key{
      .name = "fingerprint-key", .default_file = cluster::settings::kFingerprintFile};
  std::string inputs_key;
  std::size_t max_pending = 10'000;
  std::uint64_t max_body_kib = 5 << 10;
  unsigned idle_timeout_s = 620;
  unsigned idle_grace_ms = 4000;
  std::uint64_t max_witness_mib = 513;
  std::uint64_t max_circuit_mib = 16 << 10;
  std::uint64_t max_project_mib = 256 << 10;
  std::uint64_t max_project_versions = 20'000;
  std::uint64_t max_memory_mib = 0;
  std::string upload_dir = "/tmp";
  std::string trusted_powers;
  std::string certificates;
  std::string tls_certificate, tls_key;
  cli::ApiSettings api;
  bool open_metrics = false;
  std::string pools;
  std::vector<std::string> webhook_destinations;
  cli::LogSettings log;
};

void declare(CLI::App& app, GatewaySettings& settings) {
  cli::add_protocol_to_version(app, cluster::protocol_version());
  cli::add_setting(app, "listen", settings.listen,
                   "HOST:PORT for the HTTP API; ignored if systemd passes a socket");
  cli::add_setting(app, "coordinators", settings.coordinators,
                   "HOST:PORT of each coordinator (--worker-listen), separated by commas")
      ->delimiter(',');
  cluster::settings::add_database_setting(app, settings.database);
  cluster::settings::add_unverified_database_switch(app, settings.allows_unverified_database);
  cluster::settings::add_bucket_settings(app, settings.storage);
  cluster::settings::add_key_setting(
      app, settings.inputs_public_key,
      "PEM file with the X25519 public key that encrypts private inputs; the workers "
      "have the private key");
  cluster::settings::add_key_setting(
      app, settings.fingerprint_key,
      "File with 32 random bytes, mode 0600, the same for all gateways: the key of the "
      "hashes that compare requests with the same Idempotency-Key, and of the signatures "
      "of sessions, tokens and webhooks. Whoever has it can use the API like any key, so replace "
      "it "
      "if somebody else may have it");
  cluster::settings::add_shared_key_setting(
      app, settings.inputs_key,
      "Opens its stored inputs, and replaces the two other keys if they are not set");
  cli::add_setting(
      app, "max-pending", settings.max_pending,
      "Maximum number of waiting tasks; further ones get status 429, unless their project "
      "has less than a tenth of this");
  cli::add_setting(app, "max-body-kib", settings.max_body_kib,
                   "Maximum size of a request's body in KiB; larger ones get status 413")
      ->check(CLI::Range(1, 1 << 20));
  cli::add_setting(app, "max-witness-mib", settings.max_witness_mib,
                   "Maximum size of a witness (.wtns) or a share in MiB. Each wire has 32 bytes")
      ->check(CLI::Range(1, 4096));
  cli::add_setting(app, "max-circuit-mib", settings.max_circuit_mib,
                   "Maximum total size of a registered circuit's files in MiB")
      ->check(CLI::Range(1, 1 << 20));
  cli::add_setting(
      app, "max-project-mib", settings.max_project_mib,
      "Maximum total size of the files of a project's circuits in MiB. Its uploads may "
      "have as much again, and so may the keys of the built-in circuits that it asks for")
      ->check(CLI::Range(1, 1 << 30));
  cli::add_setting(app, "max-project-versions", settings.max_project_versions,
                   "Maximum number of versions of all circuits of a project")
      ->check(CLI::Range(1, 1 << 30));
  cli::add_setting(
      app, "max-memory-mib", settings.max_memory_mib,
      "Maximum memory for all requests in MiB, estimated as 64 times the size of their JSON; "
      "further requests get status 503. 0: 384, or more if --max-body-kib needs it")
      ->check(CLI::Range(0, 1 << 20));
  cli::add_setting(app, "upload-dir", settings.upload_dir,
                   "Folder for uploaded circuit files during their check")
      ->check(CLI::ExistingDirectory);
  cli::add_setting(
      app, "trusted-powers", settings.trusted_powers,
      "Powers of tau (.ptau) from a ceremony that you trust. Registered keys that were made "
      "from them are labelled `verified`")
      ->check(CLI::ExistingFile);
  cli::add_setting(
      app, "idle-grace-ms", settings.idle_grace_ms,
      "After a stop signal: how long idle connections stay open for requests that are already "
      "on their way, in ms")
      ->check(CLI::Range(0, 600'000));
  cli::add_setting(
      app, "idle-timeout-s", settings.idle_timeout_s,
      "How long a connection stays open between two requests, in s. It must be longer than "
      "that of a load balancer")
      ->check(CLI::Range(1, 86'400));
  cluster::settings::add_certificates_setting(app, settings.certificates);
  cluster::settings::add_plaintext_switch(app, settings.allows_plaintext);
  cli::add_setting(
      app, "tls-certificate", settings.tls_certificate,
      "Certificate for HTTPS with its chain, as a PEM file. Changed files are used without a "
      "restart. Without it, clients must use HTTP, or a proxy in front of this gateway");
  cli::add_setting(app, "tls-key", settings.tls_key, "Key of --tls-certificate, as a PEM file");
  cli::add_api_settings(app, settings.api);
  cli::add_switch(
      app, "open-metrics", settings.open_metrics,
      "Serve /metrics without an API key. It covers all projects, so keep clients from it");
  cli::add_setting(app, "pools", settings.pools,
                   "Pools of workers and the --memory-mib of each, such as small=4096,large=32768. "
                   "/metrics then has the work that waits for each pool, for autoscalers");
  cli::add_setting(
      app, "webhook-destinations", settings.webhook_destinations,
      "URLs that projects' webhooks may go to, with the paths below them, separated by commas, "
      "such as https://shop.example/hooks. Without it, there are no webhooks")
      ->delimiter(',');
  cli::add_log_settings(app, settings.log);
}

// Returns the socket that systemd passed, if any. Fails if other machines could reach the API
// without TLS, unless the settings allow that.
base::Result<std::optional<int>> find_socket(const GatewaySettings& settings) {
  const int count = sd_listen_fds(/*unset_environment=*/0);
  if (count < 0 || count > 1) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("LISTEN_FDS: want 1 socket, got {}",
                                   count < 0 ? std::strerror(-count) : std::to_string(count))};
  }
  const auto socket = count == 1 ? std::optional(SD_LISTEN_FDS_START) : std::nullopt;
  std::string address = settings.listen;
  if (socket) {
    ZKP_TRY(address, io::http::address_of(*socket));
  }
  if (settings.tls_certificate.empty()) {
    ZKP_CHECK(cli::check_api_exposure(address, settings.api));
  }
  return socket;
}

base::Result<std::optional<io::http::CertificateFiles>> https_files(
    const GatewaySettings& settings) {
  std::optional<io::http::CertificateFiles> files;
  if (settings.tls_certificate.empty() != settings.tls_key.empty()) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "HTTPS needs both --tls-certificate and --tls-key"};
  }
  if (!settings.tls_key.empty()) {
    files = {.certificate = settings.tls_certificate, .key = settings.tls_key};
  }
  return files;
}

base::Result<cluster::InputSeal> read_seal(const GatewaySettings& settings,
                                           const std::optional<cluster::SharedKey>& shared) {
  const auto file = cluster::settings::file_of(settings.inputs_public_key, settings.certificates);
  if (file.ok()) return cluster::InputSeal::read_file(*file);
  if (!shared) return file.error();
  base::log_warning(
      "Inputs are encrypted with --inputs-key, so all workers need it. Whoever has it can also use "
      "the API. With --certificates, gateways and workers have keys of their own");
  return shared->input_keys().seal();
}

base::Result<cluster::gateway::Fingerprints> read_fingerprints(
    const GatewaySettings& settings, const std::optional<cluster::SharedKey>& shared) {
  const auto file = cluster::settings::file_of(settings.fingerprint_key, settings.certificates);
  if (file.ok()) return cluster::gateway::Fingerprints::read_file(*file);
  if (!shared) return file.error();
  return cluster::gateway::Fingerprints(shared->fingerprint_key());
}

base::Status run(const GatewaySettings& settings, cli::SignalStop& signals) {
  ZKP_TRY(const auto pools, cluster::gateway::Pools::parse(settings.pools));
  ZKP_TRY(const auto destinations,
          cluster::gateway::WebhookDestinations::parse(settings.webhook_destinations));
  ZKP_TRY(const auto socket, find_socket(settings));
  ZKP_CHECK(cli::start_logging(settings.log, "zkp-api-gateway"));
  const bool insecure = settings.api.insecure;
  ZKP_CHECK(cluster::settings::check_database(settings.database,
                                              settings.allows_unverified_database || insecure));
  ZKP_CHECK(cluster::settings::check_coordinators(
      settings.coordinators, {settings.certificates, settings.allows_plaintext, insecure}));
  ZKP_TRY(const auto certificates, cluster::settings::open_certificates(
                                       settings.certificates, io::certificates::Role::gateway));
  ZKP_TRY(const auto https, https_files(settings));
  ZKP_TRY(const auto* kernels, prover::math::choose_kernels());
  base::SystemRandom random;
  ZKP_TRY(auto shared, cluster::settings::read_shared_key(settings.inputs_key));
  ZKP_TRY(const auto seal, read_seal(settings, shared));
  ZKP_TRY(auto fingerprints, read_fingerprints(settings, shared));
  ZKP_TRY(const auto bucket, cluster::settings::open_bucket(settings.storage, insecure));
  ZKP_TRY(const auto store, cluster::settings::open_database(settings.database, signals.token()));
  ZKP_TRY(const auto artifacts, cluster::settings::from_database(signals.token(), [&] {
            return cluster::store::open_postgres_artifacts(
                {.connection = settings.database},
                {.bucket = bucket, .program = "the gateway on " + cli::host_name()});
          }));
  ZKP_TRY(const auto clock, cluster::settings::from_database(signals.token(), [&] {
            return cluster::store::FollowedClock::start(store->clock());
          }));
  std::optional<files::UserFile> powers;
  if (!settings.trusted_powers.empty()) {
    ZKP_TRY(powers, files::UserFile::open(settings.trusted_powers, files::Kind::ptau));
  }
  const cluster::proofs::CircomChecker checker(
      {.kernels = *kernels,
       .random = random,
       .trusted_powers = powers ? powers->bytes() : base::ByteView()});
  ZKP_CHECK(cluster::settings::wait_for_database(signals.token(), [&]() -> base::Status {
    ZKP_TRY(auto unconverted,
            cluster::store::open_postgres_unconverted({.connection = settings.database}));
    return cluster::format_1::finish_conversion(
        {*store, std::move(unconverted), *artifacts, checker, shared, seal, random},
        signals.token());
  }));
  fingerprints.set_format_1_key(std::move(shared));
  const cluster::gateway::RemoteCluster cluster(
      {.coordinators = settings.coordinators,
       .make_channel = cluster::rpc::open_channels(certificates)},
      certificates, artifacts.get());
  cluster::status::Process process{
      .version = base::version(),
      .data_folder = settings.upload_dir,
      .certificates = cluster::settings::certificate_files(settings.certificates)};
  if (https) process.certificates.push_back(https->certificate);
  ZKP_TRY(const auto gateway, cluster::gateway::Gateway::start(
                                  {.listen = settings.listen,
                                   .listen_socket = socket,
                                   .certificate = https,
                                   .idle_timeout = std::chrono::seconds(settings.idle_timeout_s),
                                   .idle_grace = std::chrono::milliseconds(settings.idle_grace_ms),
                                   .public_urls = settings.api.public_urls,
                                   .cors_origins = settings.api.cors_origins,
                                   .version = base::version(),
                                   .max_pending = settings.max_pending,
                                   .max_body_bytes = settings.max_body_kib << 10,
                                   .max_witness_bytes = settings.max_witness_mib << 20,
                                   .max_memory_bytes = settings.max_memory_mib << 20,
                                   .max_circuit_bytes = settings.max_circuit_mib << 20,
                                   .max_project_bytes = settings.max_project_mib << 20,
                                   .max_project_versions = settings.max_project_versions,
                                   .upload_folder = settings.upload_dir,
                                   .access = {.needs_api_keys = !settings.api.is_without_keys(),
                                              .open_metrics = settings.open_metrics},
                                   .is_open = settings.api.is_without_keys(),
                                   .pools = pools,
                                   .webhooks = {destinations},
                                   .more_metrics = [&] { return process_metrics(process); }},
                                  {.store = *store,
                                   .artifacts = *artifacts,
                                   .seal = seal,
                                   .fingerprints = fingerprints,
                                   .cluster = cluster,
                                   .checker = checker,
                                   .clock = *clock,
                                   .random = random}));
  base::log_info("API and dashboard: {}://{}/; inputs are encrypted with the key {}",
                 https ? "https" : "http", gateway->address(), seal.key_id());
  cli::serve_until(signals.token());
  gateway->stop();
  return {};
}

}  // namespace
}  // namespace zkp::apps

int main(int argc, char** argv) {
  zkp::apps::GatewaySettings settings;
  return zkp::cli::run_service(
      argc, argv, "zkp-api-gateway", "Serves the HTTP API and the dashboard of a cluster",
      [&](CLI::App& app) { zkp::apps::declare(app, settings); },
      [&](zkp::cli::SignalStop& signals) { return zkp::apps::run(settings, signals); });
}
