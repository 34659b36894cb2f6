// The commands of `zkp certs`. They manage the certificates with which the programs of a cluster
// recognise each other, and the keys for private inputs.
#include <algorithm>

#include <fmt/format.h>

#include "apps/zkp/shared/commands.h"
#include "base/os/file.h"
#include "base/os/new_file.h"
#include "base/os/secret_file.h"
#include "base/os/system_random.h"
#include "cli/output/answer.h"
#include "cli/output/table.h"
#include "cluster/input_seal/input_seal.h"
#include "cluster/settings/key_file.h"
#include "io/certificates/authority.h"
#include "io/certificates/x509.h"

namespace zkp::apps {
namespace {

namespace certificates = io::certificates;
using certificates::Authority;
using certificates::Identity;
using certificates::Role;
using std::filesystem::path;

constexpr std::size_t kFingerprintBytes = 32;
constexpr int kDays = static_cast<int>(certificates::kNodeLifetime.count());  // Default validity.

// Each node has a folder inside the CA's folder: "worker-1", or "worker-any" for "worker-*".
path folder_of(const path& cluster, std::string id) {
  if (id.ends_with('*')) id.replace(id.size() - 1, 1, "any");
  return cluster / id;
}

// The certificates that a command has made or read, to be printed as {"certificates": [...]}.
struct Shown {
  cli::AnswerFormat format;
  cli::Json certificates = cli::Json::array();
};

void add_certificate(const path& file, const X509& certificate, Shown& shown) {
  const auto identity = certificates::identity_of(certificate);
  const base::Time end = certificates::validity_of(certificate).end;
  shown.certificates.push_back(
      {{"holder", identity.ok() ? to_uri(*identity) : certificates::name_of(certificate)},
       {"file", file.native()},
       {"expires_at", base::to_rfc3339(end)},
       {"expired", end < base::SystemClock().now()},
       {"sha256", certificates::fingerprint_of(certificate)}});
}

std::string describe_certificates(const cli::Json& answer, std::size_t width) {
  std::string text;
  for (const cli::Json& certificate : cli::list_at(answer, "certificates")) {
    cli::Table table;
    table.add_value("  file", cli::text_at(certificate, "file"));
    table.add_value(cli::flag_at(certificate, "expired") ? "  EXPIRED" : "  expires",
                    cli::text_at(certificate, "expires_at"));
    table.add_value("  SHA-256", cli::text_at(certificate, "sha256"));
    text += cli::printable(cli::text_at(certificate, "holder")) + "\n" + table.text(width);
  }
  return text;
}

base::Status print_shown(const Shown& shown) {
  cli::print_answer(shown.format, cli::Json{{"certificates", shown.certificates}},
                    describe_certificates);
  return {};
}

base::Status add_file(const path& file, Shown& shown) {
  ZKP_TRY(const std::string pem, base::read_file(file));
  ZKP_TRY(const auto all, certificates::in_file(file, certificates::parse_certificates(pem)));
  for (const auto& certificate : all) add_certificate(file, *certificate, shown);
  return {};
}

// Adds the certificate of a node, and for a worker also its certificate for receipts.
base::Status add_node(const path& node, Shown& shown) {
  ZKP_CHECK(add_file(node / certificates::kCertificateFile, shown));
  const path receipts = node / certificates::kReceiptCertificateFile;
  std::error_code unknown;
  return std::filesystem::exists(receipts, unknown) ? add_file(receipts, shown) : base::Status();
}

// Returns the folders of all nodes, in the order of their names.
base::Result<std::vector<path>> nodes_in(const path& cluster) {
  std::vector<path> nodes;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(cluster, error), end; !error && entry != end;
       entry.increment(error)) {
    if (std::filesystem::exists(entry->path() / certificates::kCertificateFile, error)) {
      nodes.push_back(entry->path());
    }
  }
  if (error) {
    return base::Error{base::ErrorCode::unavailable,
                       fmt::format("{}: {}", cluster.native(), error.message())};
  }
  std::ranges::sort(nodes);
  return nodes;
}

base::Status copy_secret(const path& from, const path& to) {
  ZKP_TRY(const base::SecretBytes secret, base::read_secret_file(from));
  return base::write_file(to, secret.reveal(), base::kPrivateFileMode);
}

// Writes the keys for private inputs and for receipts into a node's folder. The original keys for
// inputs are beside the CA, and are made for the first worker or gateway.
base::Status give_keys(const Authority& authority, const path& cluster, const path& node,
                       int days) {
  ZKP_TRY(const std::string pem, base::read_file(node / certificates::kCertificateFile));
  ZKP_TRY(const auto certificate, certificates::parse_certificate(pem));
  ZKP_TRY(const Identity identity, certificates::identity_of(*certificate));
  if (identity.role != Role::worker && identity.role != Role::gateway) return {};
  base::SystemRandom random;
  ZKP_TRY(const auto keys,
          cluster::InputKeys::from_file(cluster / cluster::settings::kInputsPrivateFile, random));
  if (identity.role == Role::worker) {
    ZKP_CHECK(authority.certify_receipts(identity, node,
                                         certificates::valid_for(std::chrono::days(days))));
    return copy_secret(cluster / cluster::settings::kInputsPrivateFile,
                       node / cluster::settings::kInputsPrivateFile);
  }
  ZKP_CHECK(base::read_or_make_secret_file(cluster / cluster::settings::kFingerprintFile, [&] {
    base::SecretBytes key(kFingerprintBytes);
    random.fill(key.reveal_mutable());
    return key;
  }));
  ZKP_CHECK(copy_secret(cluster / cluster::settings::kFingerprintFile,
                        node / cluster::settings::kFingerprintFile));
  return keys.seal().write_file(node / cluster::settings::kInputsPublicFile);
}

base::Status issue(const Authority& authority, const path& cluster, const Identity& identity,
                   int days, Shown& shown) {
  const path folder = folder_of(cluster, identity.id);
  ZKP_CHECK(authority.issue(identity, folder, certificates::valid_for(std::chrono::days(days))));
  ZKP_CHECK(give_keys(authority, cluster, folder, days));
  return add_node(folder, shown);
}

void add_days(CLI::App& command, int& days) {
  command.add_option("--days", days, "Days until the certificates expire")
      ->check(CLI::Range(1, 3650))
      ->capture_default_str();
}

struct AuthorityArguments {
  std::string folder;
  int coordinators = 3, workers = 2, gateways = 1;
  int days = kDays;
};

void declare_init(CLI::App& command, AuthorityArguments& arguments) {
  command.footer(
      "Makes a CA and a folder for each node: coordinator-1, worker-1, gateway-1 and so on, and\n"
      "`operator` for `zkp cluster` and `zkp worker`. Copy a node's folder to its machine, and\n"
      "start the node with --certificates FOLDER. The folders of workers and gateways also have\n"
      "their keys for private inputs, and those of workers a key for receipts. Keep all other "
      "files\n"
      "to yourself: whoever has ca.key can join the cluster in any role.");
  command.add_option("folder", arguments.folder, "Folder to create")->required();
  const CLI::Range any(0, 1000);
  command.add_option("--coordinators", arguments.coordinators, "Number of coordinators")
      ->check(any)
      ->capture_default_str();
  command.add_option("--workers", arguments.workers, "Number of workers")
      ->check(any)
      ->capture_default_str();
  command.add_option("--gateways", arguments.gateways, "Number of gateways")
      ->check(any)
      ->capture_default_str();
  add_days(command, arguments.days);
}

base::Status init_cluster(const AuthorityArguments& arguments,
                          const cli::Environment& /*environment*/) {
  const path cluster = arguments.folder;
  ZKP_TRY(const Authority authority, Authority::create(cluster));
  Shown shown;
  ZKP_CHECK(add_file(cluster / certificates::kCaFile, shown));
  for (const auto& [role, count] : {std::pair{Role::coordinator, arguments.coordinators},
                                    {Role::worker, arguments.workers},
                                    {Role::gateway, arguments.gateways}}) {
    for (int i = 1; i <= count; ++i) {
      const Identity node{.role = role, .id = fmt::format("{}-{}", name_of(role), i)};
      ZKP_CHECK(issue(authority, cluster, node, arguments.days, shown));
    }
  }
  const Identity node{.role = Role::operator_, .id = "operator"};
  ZKP_CHECK(issue(authority, cluster, node, arguments.days, shown));
  return print_shown(shown);
}

struct IssueArguments {
  std::string folder, role, id;
  int days = kDays;
};

base::Status issue_certificate(const IssueArguments& arguments,
                               const cli::Environment& /*environment*/) {
  ZKP_TRY(const Role role, certificates::parse_role(arguments.role));
  const Identity identity{.role = role, .id = arguments.id};
  ZKP_CHECK(check(identity));
  ZKP_TRY(const Authority authority, Authority::read(arguments.folder));
  Shown shown;
  ZKP_CHECK(issue(authority, arguments.folder, identity, arguments.days, shown));
  return print_shown(shown);
}

struct RenewArguments {
  std::string folder;
  std::vector<std::string> ids;
  int days = kDays;
};

base::Status renew_certificates(const RenewArguments& arguments,
                                const cli::Environment& /*environment*/) {
  const path cluster = arguments.folder;
  ZKP_TRY(const Authority authority, Authority::read(cluster));
  std::vector<path> nodes;
  for (const std::string& id : arguments.ids) nodes.push_back(folder_of(cluster, id));
  if (nodes.empty()) {
    ZKP_TRY(nodes, nodes_in(cluster));
  }
  Shown shown;
  for (const path& node : nodes) {
    ZKP_CHECK(authority.renew(node, certificates::valid_for(std::chrono::days(arguments.days))));
    ZKP_CHECK(give_keys(authority, cluster, node, arguments.days));
    ZKP_CHECK(add_node(node, shown));
  }
  return print_shown(shown);
}

struct ShowArguments {
  std::string path;
  cli::AnswerFormat format;
};

// Adds the certificates of a file, of a node, or of a whole cluster.
base::Status add_all(const path& place, Shown& shown) {
  std::error_code unknown;
  if (!std::filesystem::is_directory(place, unknown)) return add_file(place, shown);
  ZKP_CHECK(add_file(place / certificates::kCaFile, shown));
  if (std::filesystem::exists(place / certificates::kCertificateFile, unknown)) {
    return add_node(place, shown);
  }
  ZKP_TRY(const std::vector<path> nodes, nodes_in(place));
  for (const path& node : nodes) ZKP_CHECK(add_node(node, shown));
  return {};
}

base::Status show_certificates(const ShowArguments& arguments,
                               const cli::Environment& /*environment*/) {
  Shown shown{.format = arguments.format};
  ZKP_CHECK(add_all(arguments.path, shown));
  return print_shown(shown);
}

}  // namespace

void add_certs_commands(CLI::App& app, cli::Chosen& chosen) {
  CLI::App* group = cli::add_command_group(app, "certs", "The certificates of a cluster");
  cli::add_command<AuthorityArguments>(*group, chosen, "init",
                                       "Make a CA and the certificates of a cluster", declare_init,
                                       init_cluster);
  cli::add_command<IssueArguments>(
      *group, chosen, "issue", "Make the certificate of one more node or operator",
      [](CLI::App& command, IssueArguments& arguments) {
        command.add_option("folder", arguments.folder, "Folder of `zkp certs init`")->required();
        command.add_option("role", arguments.role, "coordinator, gateway, worker or operator")
            ->required();
        command
            .add_option(
                "id", arguments.id,
                "Its id, as in its setting --id; 'worker-*' for all workers whose ids begin "
                "with worker-")
            ->required();
        add_days(command, arguments.days);
      },
      issue_certificate);
  cli::add_command<RenewArguments>(
      *group, chosen, "renew", "Replace certificates by new ones for the same nodes and keys",
      [](CLI::App& command, RenewArguments& arguments) {
        command.footer(
            "Copy the new node.crt, and receipt.crt of workers, to the machine of the node, which "
            "uses\nthem without a restart. If you have changed inputs-private.pem, this also gives "
            "workers\nand gateways the new keys.");
        command.add_option("folder", arguments.folder, "Folder of `zkp certs init`")->required();
        command.add_option("id", arguments.ids, "Only these nodes (default: all in the folder)");
        add_days(command, arguments.days);
      },
      renew_certificates);
  cli::add_command<ShowArguments>(
      *group, chosen, "show", "Print who certificates are for, and when they expire",
      [](CLI::App& command, ShowArguments& arguments) {
        command.add_option("path", arguments.path, "Folder or certificate (.crt)")->required();
        cli::add_answer_format(command, arguments.format);
      },
      show_certificates);
}

}  // namespace zkp::apps
