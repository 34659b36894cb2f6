// Implements `zkp cluster` and `zkp worker`, which query the coordinators and change the cluster.
#include <fmt/format.h>

#include "apps/zkp-network/commands.h"
#include "cli/command/network_commands.h"
#include "cli/output/answer.h"
#include "cli/program/program.h"
#include "cluster/client/views/views.h"
#include "cluster/gateway/cluster/cluster_handler.h"
#include "cluster/gateway/lookup/remote_cluster.h"
#include "cluster/rpc/administration_client.h"
#include "cluster/rpc/channel.h"
#include "cluster/settings/certificate_settings.h"
#include "cluster/settings/members.h"

namespace zkp::apps {
namespace {

using cluster::rpc::AdministrationClient;

struct ClusterOptions {
  std::vector<std::string> coordinators{"127.0.0.1:9090"};
  cluster::settings::CertificateSettings certificates;
  std::string name;
  cli::AnswerFormat format;
};

base::Result<AdministrationClient> connect(const ClusterOptions& options) {
  ZKP_CHECK(cli::start_logging({}, "zkp"));
  ZKP_CHECK(cluster::settings::check_coordinators(options.coordinators, options.certificates));
  ZKP_TRY(const auto certificates,
          cluster::settings::open_certificates(options.certificates.folder,
                                               io::certificates::Role::operator_));
  return AdministrationClient({.coordinators = options.coordinators,
                               .make_channel = cluster::rpc::open_channels(certificates)});
}

void declare_coordinators(CLI::App& command, ClusterOptions& options) {
  cli::add_setting(command, "coordinators", options.coordinators,
                   "HOST:PORT of each coordinator, for workers")
      ->delimiter(',');
  cluster::settings::add_certificate_settings(command, options.certificates);
}

void declare_query(CLI::App& command, ClusterOptions& options) {
  declare_coordinators(command, options);
  cli::add_answer_format(command, options.format);
}

// Returns what each coordinator reports about itself.
cli::Json nodes_json(const std::vector<base::Result<v1::ClusterDescription>>& descriptions,
                     const std::vector<std::string>& addresses) {
  cli::Json nodes = cli::Json::array();
  for (std::size_t i = 0; i < descriptions.size(); ++i) {
    const auto& one = descriptions[i];
    if (one.ok()) {
      nodes.push_back({{"id", one->coordinator_id()},
                       {"role", one->role()},
                       {"term", one->term()},
                       {"problem", one->problem()}});
    } else {
      nodes.push_back(
          {{"id", addresses[i]}, {"role", "unreachable"}, {"problem", one.error().message}});
    }
  }
  return nodes;
}

base::Status show_status(const ClusterOptions& options, const cli::Environment& /*environment*/) {
  ZKP_TRY(const AdministrationClient client, connect(options));
  const auto descriptions = client.describe_each();
  const v1::ClusterDescription* leader = cluster::rpc::leaders_description(descriptions);
  cli::Json answer{{"leader_id", leader == nullptr ? "" : leader->coordinator_id()},
                   {"coordinators", nodes_json(descriptions, options.coordinators)},
                   {"members", cli::Json::array()}};
  if (leader != nullptr) {
    for (const auto& member : leader->coordinators()) {
      answer["members"].push_back({{"id", member.id()},
                                   {"raft_address", member.raft_address()},
                                   {"worker_address", member.worker_address()},
                                   {"http_address", member.http_address()},
                                   {"voter", member.voter()}});
    }
  }
  cli::print_answer(options.format, answer, cluster::client::describe_cluster);
  if (leader != nullptr) return {};
  return base::Error{base::ErrorCode::unavailable, "no coordinator that was asked leads"};
}

base::Status add_coordinator(const ClusterOptions& options,
                             const cli::Environment& /*environment*/) {
  ZKP_TRY(const auto member, cluster::settings::parse_member(options.name));
  v1::CoordinatorAddress coordinator;
  coordinator.set_id(member.id);
  coordinator.set_raft_address(member.raft_address);
  coordinator.set_worker_address(member.worker_address);
  coordinator.set_http_address(member.http_address);
  coordinator.set_voter(true);
  ZKP_TRY(const AdministrationClient client, connect(options));
  ZKP_CHECK(client.add_coordinator(coordinator));
  fmt::print("{} is a member, and votes\n", member.id);
  return {};
}

base::Status remove_coordinator(const ClusterOptions& options,
                                const cli::Environment& /*environment*/) {
  ZKP_TRY(const AdministrationClient client, connect(options));
  ZKP_CHECK(client.remove_coordinator(options.name));
  fmt::print("{} is no member\n", options.name);
  return {};
}

base::Status transfer(const ClusterOptions& options, const cli::Environment& /*environment*/) {
  ZKP_TRY(const AdministrationClient client, connect(options));
  ZKP_CHECK(client.transfer_leadership(options.name));
  fmt::print("leadership is handed over{}\n", options.name.empty() ? "" : " to " + options.name);
  return {};
}

base::Status list_workers(const ClusterOptions& options, const cli::Environment& /*environment*/) {
  ZKP_TRY(const AdministrationClient client, connect(options));
  auto description = client.describe();
  if (!description.ok()) {
    base::Error error = std::move(description).error();
    error.message += ". `zkp top` shows the workers of `zkp dev`";
    return error;
  }
  const auto cluster = cluster::gateway::merge_descriptions({std::move(description)});
  const cli::Json answer{{"workers", cluster::gateway::workers_json(cluster)}};
  cli::print_answer(options.format, answer, cluster::client::describe_workers);
  return {};
}

base::Status drain_worker(const ClusterOptions& options, const cli::Environment& /*environment*/) {
  ZKP_TRY(const AdministrationClient client, connect(options));
  ZKP_CHECK(client.drain_worker(options.name));
  fmt::print("{} takes no more, finishes what it has, and ends\n", options.name);
  return {};
}

base::Status release_worker(const ClusterOptions& options,
                            const cli::Environment& /*environment*/) {
  ZKP_TRY(const AdministrationClient client, connect(options));
  ZKP_CHECK(client.release_worker(options.name));
  fmt::print("{} is not in quarantine, and gets work\n", options.name);
  return {};
}

auto declare_name(const char* description) {
  return [description](CLI::App& command, ClusterOptions& options) {
    command.add_option("name", options.name, description)->required();
    declare_coordinators(command, options);
  };
}

}  // namespace

void add_cluster_commands(CLI::App& app, cli::Chosen& chosen) {
  CLI::App* cluster =
      cli::add_command_group(app, cli::kClusterCommand.name, cli::kClusterCommand.description);
  cli::add_command<ClusterOptions>(*cluster, chosen, "status",
                                   "Show the coordinators, and which one leads", declare_query,
                                   show_status);
  cli::add_command<ClusterOptions>(
      *cluster, chosen, "add", "Add a waiting coordinator to the cluster",
      declare_name("ID=RAFT/WORKER/HTTP, with three HOST:PORT"), add_coordinator);
  cli::add_command<ClusterOptions>(*cluster, chosen, "remove", "Remove a coordinator",
                                   declare_name("Its id"), remove_coordinator);
  cli::add_command<ClusterOptions>(
      *cluster, chosen, "transfer", "Hand leadership to another coordinator",
      [](CLI::App& command, ClusterOptions& options) {
        command.add_option("name", options.name, "Its id; else to whichever is fit");
        declare_coordinators(command, options);
      },
      transfer);

  CLI::App* worker =
      cli::add_command_group(app, cli::kWorkerCommand.name, cli::kWorkerCommand.description);
  cli::add_command<ClusterOptions>(*worker, chosen, "list", "List the workers", declare_query,
                                   list_workers);
  cli::add_command<ClusterOptions>(*worker, chosen, "drain",
                                   "Have a worker finish its tasks, and end",
                                   declare_name("Its id"), drain_worker);
  cli::add_command<ClusterOptions>(*worker, chosen, "release",
                                   "End a worker's quarantine, and forget its faults",
                                   declare_name("Its id"), release_worker);
}

}  // namespace zkp::apps
