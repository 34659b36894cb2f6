// zkp-coordinator is a node of the Raft cluster. The leader assigns tasks to workers.
#include <algorithm>
#include <future>
#include <memory>

#include <fmt/format.h>

#include "base/log/log.h"
#include "base/os/system_random.h"
#include "base/version/version.h"
#include "cli/program/program.h"
#include "cluster/consensus/raft/raft.h"
#include "cluster/coordinator/coordinator.h"
#include "cluster/coordinator/status_pages.h"
#include "cluster/proofs/checking/circom_checker.h"
#include "cluster/protocol_version/protocol_version.h"
#include "cluster/rpc/coordinator_server.h"
#include "cluster/settings/certificate_settings.h"
#include "cluster/settings/database/database.h"
#include "cluster/settings/key_file.h"
#include "cluster/settings/members.h"
#include "cluster/settings/storage/storage_settings.h"
#include "cluster/store/postgres/postgres_artifacts.h"
#include "cluster/tracing/task_tracer.h"
#include "prover/math/kernels/kernels.h"

namespace zkp::apps {
namespace {

using std::chrono::milliseconds;

struct CoordinatorSettings {
  std::string id;
  std::vector<std::string> cluster, peers;
  std::string address;
  std::string raft_listen, worker_listen, http_listen;
  std::string data_dir = "/var/lib/zkp/coordinator";
  std::string database;
  bool allows_unverified_database = false;
  cluster::settings::StorageSettings storage;
  std::string inputs_key;
  unsigned election_ms = 500, raft_heartbeat_ms = 100, connect_retry_ms = 250;
  unsigned heartbeat_ms = 2000, heartbeats_missed = 3, poll_ms = 2000;
  unsigned retention_days = 30;
  std::size_t max_workers = 1024;
  cluster::settings::CertificateSettings certificates;
  cli::LogSettings log;
};

void declare(CLI::App& app, CoordinatorSettings& settings) {
  cli::add_protocol_to_version(app, cluster::protocol_version());
  cli::add_setting(app, "id", settings.id, "Name of this coordinator, such as coordinator-1")
      ->required();
  cli::add_setting(
      app, "cluster", settings.cluster,
      "The initial coordinators of a new cluster, the same for each of them: "
      "ID=RAFT/WORKER/HTTP with three HOST:PORT, separated by commas. Without it, this "
      "coordinator waits for `zkp cluster add`")
      ->delimiter(',');
  cli::add_setting(
      app, "peers", settings.peers,
      "Addresses at which coordinators are reached instead of those in the Raft log, in the "
      "format of --cluster. It makes nobody a member, and is not stored")
      ->delimiter(',');
  cli::add_setting(app, "address", settings.address,
                   "Addresses of this coordinator as RAFT/WORKER/HTTP (default: from --cluster)");
  cli::add_setting(app, "raft-listen", settings.raft_listen,
                   "HOST:PORT to listen on for coordinators (default: RAFT in --address)");
  cli::add_setting(
      app, "worker-listen", settings.worker_listen,
      "HOST:PORT to listen on for workers, gateways and operators (default: WORKER in --address)");
  cli::add_setting(
      app, "http-listen", settings.http_listen,
      "HOST:PORT to listen on for /health, /ready and /metrics (default: HTTP in --address)");
  cli::add_setting(app, "data-dir", settings.data_dir,
                   "Folder of the Raft log; never copy it or restore it from a backup");
  cluster::settings::add_database_setting(app, settings.database);
  cluster::settings::add_unverified_database_switch(app, settings.allows_unverified_database);
  cluster::settings::add_bucket_settings(app, settings.storage);
  cluster::settings::add_shared_key_setting(app, settings.inputs_key,
                                            "Not read: coordinators decrypt nothing");
  const CLI::Range any_ms(10, 600'000);
  cli::add_setting(
      app, "election-ms", settings.election_ms,
      "Election timeout in ms: a follower starts an election after 1 to 2 times this time "
      "without a heartbeat")
      ->check(any_ms);
  cli::add_setting(app, "raft-heartbeat-ms", settings.raft_heartbeat_ms,
                   "Interval of Raft heartbeats in ms")
      ->check(any_ms);
  cli::add_setting(app, "connect-retry-ms", settings.connect_retry_ms,
                   "Interval of connection attempts to other coordinators in ms")
      ->check(any_ms);
  cli::add_setting(app, "heartbeat-ms", settings.heartbeat_ms,
                   "Interval of worker heartbeats in ms")
      ->check(any_ms);
  cli::add_setting(app, "heartbeats-missed", settings.heartbeats_missed,
                   "Number of missed heartbeats after which a worker's lease expires")
      ->check(CLI::Range(1, 100));
  cli::add_setting(app, "poll-ms", settings.poll_ms, "Interval of database polls in ms")
      ->check(any_ms);
  cli::add_retention_setting(app, settings.retention_days);
  cli::add_setting(app, "max-workers", settings.max_workers, "Maximum number of connected workers")
      ->check(CLI::Range(1, 100'000));
  cluster::settings::add_certificate_settings(app, settings.certificates);
  cli::add_log_settings(app, settings.log);
}

// Returns this coordinator's id and addresses, from --address or from its entry in `members`.
base::Result<cluster::consensus::Member> find_own_member(
    const CoordinatorSettings& settings, const std::vector<cluster::consensus::Member>& members) {
  if (!settings.address.empty())
    return cluster::settings::parse_member(settings.id + "=" + settings.address);
  const auto found = std::ranges::find(members, settings.id, &cluster::consensus::Member::id);
  if (found != members.end()) return *found;
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format("--id {}: not found in --cluster, and --address is not set", settings.id)};
}

struct Addresses {
  cluster::consensus::Member self;
  std::vector<cluster::consensus::Member> first_members, peers;
  std::string raft_listen, worker_listen, http_listen;
};

base::Result<Addresses> read_addresses(const CoordinatorSettings& settings) {
  Addresses addresses;
  for (const std::string& text : settings.cluster) {
    ZKP_TRY(addresses.first_members.emplace_back(), cluster::settings::parse_member(text));
  }
  for (const std::string& text : settings.peers) {
    ZKP_TRY(addresses.peers.emplace_back(), cluster::settings::parse_member(text));
  }
  ZKP_TRY(addresses.self, find_own_member(settings, addresses.first_members));
  const auto either = [](const std::string& first, const std::string& second) {
    return first.empty() ? second : first;
  };
  addresses.raft_listen = either(settings.raft_listen, addresses.self.raft_address);
  addresses.worker_listen = either(settings.worker_listen, addresses.self.worker_address);
  addresses.http_listen = either(settings.http_listen, addresses.self.http_address);
  ZKP_CHECK(cluster::settings::check_exposure("raft-listen", addresses.raft_listen,
                                              settings.certificates));
  ZKP_CHECK(cluster::settings::check_exposure("worker-listen", addresses.worker_listen,
                                              settings.certificates));
  ZKP_CHECK(cluster::settings::check_exposure("http-listen", addresses.http_listen,
                                              settings.certificates));
  return addresses;
}

cluster::coordinator::CoordinatorOptions coordinator_options(
    const CoordinatorSettings& settings, const cluster::consensus::Member& self,
    bool store_has_had_leader, const cluster::rpc::Certificates& certificates,
    cli::SignalStop& signals, std::string& failure) {
  return {.scheduler = {.heartbeat = milliseconds(settings.heartbeat_ms),
                        .heartbeats_missed = static_cast<int>(settings.heartbeats_missed),
                        .poll = milliseconds(settings.poll_ms),
                        .retention = std::chrono::days(settings.retention_days),
                        .max_workers = settings.max_workers},
          .watch = {.election_grace = milliseconds(std::max(5'000U, 10 * settings.election_ms)),
                    .own_addresses = fmt::format("{}/{}/{}", self.raft_address, self.worker_address,
                                                 self.http_address),
                    .store_has_had_leader = store_has_had_leader,
                    .ask_coordinators =
                        cluster::coordinator::LeadershipWatch::ask_by_grpc(certificates)},
          .on_failure = [&](const std::string& why) {
            failure = why;
            signals.request_stop();
          }};
}

// If this coordinator is the leader, lets another one take over now, without an election timeout.
// Gives up after `limit`, because there is no answer if all coordinators stop at the same time.
void hand_over_leadership(cluster::consensus::Consensus& consensus, milliseconds limit) {
  const auto answered = std::make_shared<std::promise<void>>();
  consensus.transfer("", [answered](const base::Status& status) {
    if (status.ok()) base::log_info("Another coordinator has taken over");
    answered->set_value();
  });
  answered->get_future().wait_for(limit);
}

base::Status run(const CoordinatorSettings& settings, cli::SignalStop& signals) {
  ZKP_CHECK(cli::start_logging(settings.log, settings.id));
  ZKP_TRY(const Addresses addresses, read_addresses(settings));
  ZKP_CHECK(cluster::settings::check_database(
      settings.database, settings.allows_unverified_database || settings.certificates.insecure));
  if (!settings.inputs_key.empty()) {
    base::log_warning(
        "Coordinators do not need --inputs-key. Workers do, if they have no other key");
  }
  ZKP_TRY(const auto certificates,
          cluster::settings::open_certificates(settings.certificates.folder,
                                               io::certificates::Role::coordinator, settings.id));
  ZKP_TRY(const auto* kernels, prover::math::choose_kernels());
  base::SystemRandom random;
  const cluster::proofs::CircomChecker checker({.kernels = *kernels, .random = random});
  ZKP_TRY(const auto bucket,
          cluster::settings::open_bucket(settings.storage, settings.certificates.insecure));
  ZKP_TRY(const auto store, cluster::settings::open_database(settings.database, signals.token()));
  ZKP_TRY(const auto artifacts, cluster::settings::from_database(signals.token(), [&] {
            return cluster::store::open_postgres_artifacts(
                {.connection = settings.database},
                {.bucket = bucket, .program = settings.id, .is_coordinator = true});
          }));
  ZKP_TRY(const auto last_term,
          cluster::settings::from_database(signals.token(), [&] { return store->last_term(); }));
  // Raft and the server both record rejected connections here, and the server tells the gateways.
  const auto rejections = std::make_shared<io::certificates::RejectionLog>();
  cluster::consensus::Raft raft(
      {.self = addresses.self,
       .data_dir = settings.data_dir,
       .listen_address = addresses.raft_listen,
       .bootstrap_members = addresses.first_members,
       .peers = addresses.peers,
       .min_term = last_term.value,
       .election = milliseconds(settings.election_ms),
       .heartbeat = milliseconds(settings.raft_heartbeat_ms),
       .connect_retry = milliseconds(settings.connect_retry_ms),
       .connect = milliseconds(std::max(1'000U, 2 * settings.election_ms)),
       .certificates = certificates,
       .rejections = rejections});
  std::string failure;
  auto options = coordinator_options(settings, addresses.self, last_term.value > 0, certificates,
                                     signals, failure);
  options.leader_listener = cluster::tracing::start_tracing(
      {.version = base::version(), .instance = settings.id}, store->tasks(), random);
  ZKP_TRY(const auto coordinator,
          cluster::coordinator::Coordinator::start(options, {.store = *store,
                                                             .artifacts = *artifacts,
                                                             .consensus = raft,
                                                             .checker = checker,
                                                             .random = random}));
  ZKP_TRY(const auto server,
          cluster::rpc::CoordinatorServer::start(
              {.listen = addresses.worker_listen,
               .certificates = certificates,
               .version = base::version(),
               .rejections = rejections},
              {coordinator->sessions(), coordinator->administration(), *artifacts}));
  ZKP_TRY(
      const auto status_server,
      cluster::status::StatusServer::start(
          {.listen = addresses.http_listen},
          cluster::coordinator::status_pages(
              *coordinator, *store,
              {.version = base::version(),
               .data_folder = settings.data_dir,
               .certificates = cluster::settings::certificate_files(settings.certificates.folder)}),
          random));
  base::log_info("Ready: Raft {}, workers {}, HTTP {}", addresses.raft_listen,
                 addresses.worker_listen, status_server->address());
  cli::serve_until(signals.token());

  if (failure.empty()) hand_over_leadership(raft, 2 * milliseconds(settings.election_ms));
  server->stop();
  coordinator->stop();
  if (!failure.empty()) return base::Error{base::ErrorCode::internal, failure};
  return {};
}

}  // namespace
}  // namespace zkp::apps

int main(int argc, char** argv) {
  zkp::apps::CoordinatorSettings settings;
  return zkp::cli::run_service(
      argc, argv, "zkp-coordinator",
      "A node of the Raft cluster; the leader assigns tasks to workers",
      [&](CLI::App& app) { zkp::apps::declare(app, settings); },
      [&](zkp::cli::SignalStop& signals) { return zkp::apps::run(settings, signals); });
}
