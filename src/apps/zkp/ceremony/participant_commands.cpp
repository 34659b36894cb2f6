// The commands of `zkp ceremony` that need only its address or its public files: contribute, status
// and verify.
#include <deque>
#include <iostream>

#include <fmt/format.h>

#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/audit_output.h"
#include "apps/zkp/shared/ceremony.h"
#include "apps/zkp/shared/commands.h"
#include "base/hex.h"
#include "base/os/file_calls.h"
#include "base/os/secret_file.h"
#include "ceremony/contributor/contributor.h"
#include "ceremony/folder.h"
#include "ceremony/invitations.h"
#include "ceremony/record/limits.h"
#include "ceremony/server/messages.h"
#include "ceremony/server/server.h"
#include "ceremony/verify.h"
#include "cli/output/answer.h"
#include "cli/output/table.h"
#include "cli/output_files/kept_contributions.h"
#include "files/text_encoding.h"

namespace zkp::apps {
namespace participant {
namespace {

// The address of a ceremony, or its folder.
struct CeremonyPlace {
  std::string text;
  std::vector<std::string> headers;

  void declare_headers(CLI::App& command) {
    command
        .add_option("--header", headers,
                    "\"Name: value\" for each request, such as the login of a proxy")
        ->allow_extra_args(false)
        ->envname("ZKP_CEREMONY_HEADER");
  }
  void declare(CLI::App& command) {
    command.add_option("ceremony", text, "Its address, or its folder")
        ->required()
        ->check(cli::refuse_empty);
    declare_headers(command);
  }
  // `remote` receives what the result needs.
  base::Result<ceremony::OpenPublicFile> open(
      std::optional<ceremony::contributor::RemoteCeremony>& remote, const prover::Job& job) const {
    if (!ceremony::contributor::CeremonyLink::is_link(text))
      return ceremony::refusing_pointers(ceremony::files_in(ceremony::find_public_folder(text)));
    ZKP_TRY(const auto link, ceremony::contributor::CeremonyLink::parse(text));
    ZKP_TRY(remote, ceremony::contributor::RemoteCeremony::open(link.url, headers));
    return ceremony::refusing_pointers(remote->files(job));
  }
};

// Keeps the files open that a user has brought.
class OwnFiles {
 public:
  base::Result<std::vector<prover::tools::audit::AuditedFile>> open(
      const std::vector<std::string>& paths, Kind kind) {
    std::vector<prover::tools::audit::AuditedFile> files;
    for (const std::string& path : paths) {
      ZKP_TRY(auto file, UserFile::open(path, kind));
      files.push_back({path, opened_.emplace_back(std::move(file)).bytes()});
    }
    return files;
  }

 private:
  std::deque<UserFile> opened_;
};

// The argument is a file, or the hash of a contribution.
base::Result<ceremony::Evidence::NamedReceipt> read_receipt(const std::string& argument) {
  if (auto hash = ceremony::TurnReceipt::parse(argument); hash.ok() && !base::status_of(argument)) {
    return ceremony::Evidence::NamedReceipt{"the hash that you gave", *std::move(hash)};
  }
  ZKP_TRY(auto file, UserFile::open_packed(argument, Kind::json));
  // People sign their attestations, which then look like certificates.
  if (!file.text().starts_with("-----BEGIN PGP SIGNED MESSAGE-----"))
    ZKP_CHECK(file.unpack_as(argument, Kind::json));
  ZKP_TRY(auto receipt, about_file(argument, ceremony::TurnReceipt::parse(file.text())));
  return ceremony::Evidence::NamedReceipt{argument, std::move(receipt)};
}

void declare_circuits(CLI::App& command, std::vector<std::string>& circuits) {
  command.add_option("--r1cs", circuits,
                     "Circuits that you have compiled, or their names in your project. The "
                     "ceremony must be for them");
}

base::Status resolve_circuits(std::vector<std::string>& circuits,
                              const cli::Environment& environment) {
  for (std::string& circuit : circuits)
    ZKP_CHECK(resolve_name(circuit, &project::BuiltFiles::r1cs, environment));
  return {};
}

struct EvidenceArguments {
  CeremonyPlace place;
  std::vector<std::string> receipts, circuits, keys;
  std::string ptau, beacon;
  bool trusts_powers = false, is_strict = false;
};

base::Result<prover::tools::audit::Report> verify(EvidenceArguments arguments,
                                                  const cli::Environment& environment) {
  ZKP_CHECK(resolve_circuits(arguments.circuits, environment));
  OwnFiles own;
  ceremony::Evidence evidence{.trusts_powers = arguments.trusts_powers};
  for (const std::string& argument : arguments.receipts) {
    ZKP_TRY(auto receipt, read_receipt(argument));
    evidence.receipts.push_back(std::move(receipt));
  }
  ZKP_TRY(evidence.circuits, own.open(arguments.circuits, Kind::r1cs));
  ZKP_TRY(evidence.keys, own.open(arguments.keys, Kind::zkey));
  if (!arguments.ptau.empty()) {
    ZKP_TRY(const auto files, own.open({arguments.ptau}, Kind::ptau));
    evidence.ptau = files[0];
  }
  if (!arguments.beacon.empty()) {
    ZKP_TRY(evidence.beacon, parse_beacon_value(arguments.beacon));
  }
  cli::ProgressLine progress("verify");
  const prover::Job job = watched_job(environment, progress);
  std::optional<ceremony::contributor::RemoteCeremony> remote;
  ZKP_TRY(const auto files, arguments.place.open(remote, job));
  return ceremony::verify(ceremony::Question::is_safe, files, evidence, job);
}

struct ContributeArguments {
  CeremonyPlace place;
  std::string name, entropy, receipt;
  std::vector<std::string> circuits;
  bool verifies = false, allows_http = false;
};

// Makes the checks that come before the queue, and returns whether all circuits are the user's own.
base::Result<bool> check_ceremony(const ceremony::contributor::RemoteCeremony& remote,
                                  const ceremony::contributor::CeremonyStatus& status,
                                  const ContributeArguments& arguments, const prover::Job& job) {
  OwnFiles own;
  ZKP_TRY(const auto circuits, own.open(arguments.circuits, Kind::r1cs));
  prover::tools::audit::Report report;
  ZKP_TRY(const auto known, ceremony::find_circuits(status.beginning(), circuits, job, report));
  if (arguments.verifies && report.findings.empty()) {
    ZKP_TRY(report,
            ceremony::verify(
                ceremony::Question::is_consistent, remote.files(job),
                {.receipts = {{"the coordinator's answer", {.entries = {status.first}}}}}, job));
  }
  for (const auto& finding : report.findings) {
    if (finding.severity != prover::tools::audit::Severity::error) continue;
    return base::Error{base::ErrorCode::failed_precondition,
                       fmt::format("nothing was contributed: {}: {}", finding.file, finding.text)};
  }
  return known.size() == status.beginning().circuits.size();
}

void print_outcome(const ceremony::TurnReceipt& receipt, const std::string& path,
                   bool knows_circuits) {
  for (const ceremony::Entry& entry : receipt.entries) {
    const auto* const contribution = entry.as<ceremony::Contribution>();
    // What is printed serves as a receipt, so it must not vouch for a hash of the coordinator.
    if (contribution != nullptr && std::ranges::count(receipt.recalled, contribution->hash) == 0)
      fmt::print("{}\n", hash_text(describe(*contribution) + ":",
                                   base::from_hex(contribution->hash).value()));
  }
  const bool is_for_keys =
      receipt.entries[0].as<ceremony::Beginning>()->phase == ceremony::Phase::key;
  fmt::print(
      "Your secrets are erased. Keep {0}, and publish it if you like.\n"
      "Not checked: {2}that your contribution stays in the result. After the end, this checks it:\n"
      "  zkp ceremony verify {1} --receipt {0}{3}\n",
      cli::printable(path), receipt.url,
      !is_for_keys     ? "the earlier contributions, and "
      : knows_circuits ? "that you were given the keys of your circuits, and "
                       : "which circuits the keys are for, and ",
      is_for_keys ? " --r1cs YOUR_CIRCUITS --ptau YOUR_POWERS" : "");
}

base::Result<std::string> read_or_make_token(const std::filesystem::path& path,
                                             base::Random& random) {
  ZKP_TRY(const base::SecretBytes token, base::read_or_make_secret_file(path, [&] {
            return base::SecretBytes::copy_of(base::as_bytes(base::random_id(random)));
          }));
  if (ceremony::is_token(base::as_text(token.reveal()))) return base::to_string(token.reveal());
  return base::Error{
      base::ErrorCode::conflict,
      path.string() + " exists, and has no token. Choose another file with --receipt"};
}

// A coordinator that knows the beacon could choose a last contribution to fit it.
void warn_if_late(const ceremony::contributor::CeremonyStatus& status) {
  if (!status.announcement) return;
  const auto& ends = status.announcement->as<ceremony::Announcement>()->ends;
  if (!ends || base::SystemClock().now() < *ends) return;
  cli::warn({"the ceremony",
             fmt::format("by this machine's clock, it has ended at {}, so its beacon may be known",
                         base::to_rfc3339(*ends))});
}

// Reads only one line, because a person may paste it. UTF-16 comes from a file, and is read whole.
base::Result<std::string> read_link() {
  std::string line;
  std::getline(std::cin, line);
  if (files::is_encoded_text(base::as_bytes(line)) && line.contains('\0')) {
    line += '\n';
    line.append(std::istreambuf_iterator<char>(std::cin), {});
    if (line.size() % 2 != 0) line.pop_back();  // The file had no line break.
  }
  ZKP_TRY_FILE(const auto text, "standard input", files::to_utf8(base::as_bytes(line)));
  return base::to_string(text.reveal());
}

base::Status contribute(ContributeArguments arguments, const cli::Environment& environment) {
  ZKP_CHECK(resolve_circuits(arguments.circuits, environment));
  std::string text = arguments.place.text;
  if (text == "-") {
    ZKP_TRY(text, read_link());
  }
  ZKP_TRY(const auto link, ceremony::contributor::CeremonyLink::parse(text));
  const std::string name = ceremony::without_direction_marks(arguments.name);
  ZKP_CHECK(ceremony::check_contributor_name(name));
  ZKP_TRY(auto remote,
          ceremony::contributor::RemoteCeremony::open(link.url, arguments.place.headers));
  if (!remote.server().https && !remote.server().is_this_machine && !arguments.allows_http) {
    return base::Error{base::ErrorCode::failed_precondition,
                       "without TLS, others could take your invitation. Ask for a link with "
                       "https://, or give --allow-http"};
  }
  auto answer = remote.call({.target = "/api/status", .stop = environment.stop});
  for (ceremony::contributor::Patience patience(std::chrono::seconds(5));
       !answer.ok() && ceremony::contributor::may_pass(answer.error());) {
    ZKP_CHECK(patience.pause(answer.error(), environment.stop));
    answer = remote.call({.target = "/api/status", .stop = environment.stop});
  }
  if (!answer.ok() && answer.error().code == base::ErrorCode::not_found) {
    return base::Error{base::ErrorCode::not_found,
                       "no coordinator of a ceremony runs at " + link.url};
  }
  ZKP_CHECK(answer);
  ZKP_TRY(const auto status, ceremony::contributor::CeremonyStatus::from_json(*answer));
  remote.expect_coordinator();
  if (link.token.empty() && status.needs_invitation) {
    return base::Error{
        base::ErrorCode::permission_denied,
        "this ceremony needs an invitation, which follows the # of a link. Put the link in quotes"};
  }

  cli::ProgressLine progress("contribute");
  const prover::Job job = watched_job(environment, progress);
  const auto say = [&](const std::string& line) {
    progress.end();
    fmt::print(stderr, "{}\n", line);
  };
  say(fmt::format("The ceremony \"{}\" has the identifier {:.16}. Its beacon is {}.",
                  status.beginning().title, status.first.hash,
                  status.announcement ? status.announcement->as<ceremony::Announcement>()->beacon
                                      : "not announced yet"));
  warn_if_late(status);
  ZKP_TRY(const bool knows_circuits, check_ceremony(remote, status, arguments, job));
  const std::string id =
      link.token.empty() ? status.first.hash : ceremony::contributor_of(link.token);
  const std::string path =
      arguments.receipt.empty() ? fmt::format("receipt-{:.8}.json", id) : arguments.receipt;
  const cli::ReplacementLock lock(path, /*patience=*/{});
  if (lock.is_busy()) {
    return base::Error{
        base::ErrorCode::conflict,
        path + ": another command writes this receipt. End it, or choose another --receipt"};
  }
  // In an open ceremony, a token of our own says who we are. A later run needs it to go on.
  const std::filesystem::path token_path = path + ".token";
  const bool has_own_token = link.token.empty() && status.is_open;
  const bool is_first_run = !base::status_of(token_path);
  std::string token = link.token;
  if (has_own_token) {
    ZKP_TRY(token, read_or_make_token(token_path, environment.random));
  }
  const auto receipt = ceremony::contributor::contribute(
      remote, status, {token, name, arguments.entropy, path, say, !arguments.receipt.empty()}, job);
  const bool is_refused = !receipt.ok() && receipt.error().code == base::ErrorCode::conflict;
  const bool can_go_on = !receipt.ok() && base::status_of(path) && !(is_first_run && is_refused);
  if (has_own_token && !can_go_on) base::remove_name(token_path);
  ZKP_CHECK(receipt);
  progress.end();
  print_outcome(*receipt, path, knows_circuits);
  return {};
}

struct StatusArguments {
  CeremonyPlace place;
  cli::AnswerFormat format;
};

std::string status_text(const cli::Json& status, std::size_t width) {
  using cli::member_at;
  using cli::text_at;
  const auto count = [](const cli::Json& object, const char* name) {
    return cli::number_at(object, name) ? cli::count_text(*cli::number_at(object, name)) : "";
  };
  const cli::Json &beginning = member_at(status, "beginning"),
                  &announcement = member_at(status, "announcement");
  cli::Table facts, circuits({"CIRCUIT", "CONTRIBUTIONS"});
  facts.add_value("title", text_at(beginning, "title"));
  facts.add_value("identifier", text_at(status, "id"));
  facts.add_value("phase", count(beginning, "phase") + ", on " + text_at(beginning, "curve"));
  facts.add_value("state", text_at(status, "state"));
  facts.add_value("beacon",
                  announcement.is_null() ? "not announced" : text_at(announcement, "beacon"));
  if (announcement.contains("ends"))
    facts.add_value("ends", cli::time_text(text_at(announcement, "ends")) + " UTC");
  facts.add_value("value", text_at(member_at(status, "ending"), "beacon"));
  facts.add_value("contributors", count(status, "contributors"));
  facts.add_value("in the queue", count(status, "waiting"));
  if (status.contains("is_served"))
    facts.add_value("server", cli::flag_at(status, "is_served") ? "running" : "not running");
  const cli::Json& invitations = member_at(status, "invitations");
  if (!invitations.is_null())
    facts.add_value("invitations",
                    count(invitations, "used") + " of " + count(invitations, "count") + " used");
  facts.add_value("not yet", cli::joined(cli::list_at(invitations, "unused_names")));
  for (const cli::Json& circuit : cli::list_at(status, "circuits")) {
    circuits.add({text_at(circuit, "name"), count(circuit, "contributions")});
    facts.add_value("turn with " + text_at(circuit, "name"), text_at(circuit, "turn"));
  }
  return facts.text(width) + "\n" + circuits.text(width);
}

// Adds what only the organiser can know.
base::Status add_private_status(const ceremony::Record& record,
                                const std::filesystem::path& private_folder, cli::Json& status) {
  const auto queue = ceremony::server::queue_of_server(private_folder);
  status["is_served"] = queue.has_value();
  if (queue) status["waiting"] = queue->size();
  for (const auto& [contributor, circuit, name] : queue.value_or(ceremony::server::SavedQueue())) {
    if (circuit && *circuit < record.circuits().size())
      status["circuits"][*circuit]["turn"] = contributor;
  }
  ZKP_TRY(const ceremony::Invitations invitations, ceremony::read_invitations(private_folder));
  std::size_t used = 0;
  std::vector<std::string> unused_names;
  for (const auto& [contributor, name] : invitations) {
    const bool is_used = record.contributions_of(contributor).size() == record.circuits().size();
    used += is_used ? 1 : 0;
    if (!is_used && !name.empty()) unused_names.push_back(name);
  }
  std::ranges::sort(unused_names);
  status["invitations"] = {
      {"count", invitations.size()}, {"used", used}, {"unused_names", unused_names}};
  return {};
}

base::Status print_status(const StatusArguments& arguments, const cli::Environment& environment) {
  const prover::Job job{environment.kernels, environment.random, environment.stop};
  std::optional<ceremony::contributor::RemoteCeremony> remote;
  ZKP_TRY(const auto files, arguments.place.open(remote, job));
  ZKP_TRY(const ceremony::Record record, ceremony::read_record(files));
  cli::Json status = ceremony::server::status_json(record, base::SystemClock().now());
  const std::filesystem::path path = arguments.place.text;
  if (remote) {
    const auto live = remote->call({.target = "/api/status", .stop = environment.stop});
    for (const char* name : {"waiting", "state"}) {
      if (live.ok() && live->contains(name)) status[name] = live->at(name);
    }
  } else if (base::status_of(path / ceremony::Folder::kPrivate /
                             ceremony::Folder::kSigningKeyFile)) {
    ZKP_CHECK(add_private_status(record, path / ceremony::Folder::kPrivate, status));
  }
  cli::print_answer(arguments.format, status, status_text);
  return {};
}

void add_commands(CLI::App& ceremony, cli::Chosen& chosen) {
  cli::add_command<StatusArguments>(
      ceremony, chosen, "status", "Show the contributions, the queue and the beacon",
      [](CLI::App& command, StatusArguments& arguments) {
        arguments.place.declare(command);
        cli::add_answer_format(command, arguments.format);
      },
      print_status);
  cli::add_command<ContributeArguments>(
      ceremony, chosen, "contribute",
      "Wait for your turn, contribute to each circuit, and keep a receipt",
      [](CLI::App& command, ContributeArguments& arguments) {
        command
            .add_option("link", arguments.place.text,
                        "Your invitation, or the address of an open ceremony; - for standard input")
            ->required();
        command.add_option("-n,--name", arguments.name, "Your name; published");
        declare_entropy(command, arguments.entropy);
        command.add_option("--receipt", arguments.receipt,
                           "File to write; by default receipt-ID.json");
        declare_circuits(command, arguments.circuits);
        command.add_flag("--verify", arguments.verifies,
                         "First download and verify the whole ceremony");
        command.add_flag("--allow-http", arguments.allows_http,
                         "Send the invitation to another machine without TLS");
        arguments.place.declare_headers(command);
      },
      contribute);
  cli::add_command<EvidenceArguments>(
      ceremony, chosen, "verify",
      "Verify a ceremony without trusting its coordinator; exit status 0 if its results are safe, "
      "1 "
      "if it has faults or that is not established, and 2 if it cannot be read",
      [](CLI::App& command, EvidenceArguments& arguments) {
        arguments.place.declare(command);
        command.add_option(
            "--receipt", arguments.receipts,
            "Receipts or hashes of contributors whom you trust, and earlier copies of the record");
        declare_circuits(command, arguments.circuits);
        command.add_option("--zkey", arguments.keys,
                           "Keys that you have downloaded for another program to contribute to");
        command.add_option(
            "--ptau", arguments.ptau,
            "Your copy of the powers of tau. Needed unless they are a public file that zkp knows");
        command.add_option("--beacon", arguments.beacon,
                           "The announced value in hexadecimal, as you have looked it up");
        command.add_flag("--trust-ptau", arguments.trusts_powers,
                         "Do not verify the powers of tau that phase 2 starts from");
        command.add_flag("--strict", arguments.is_strict,
                         "Also fail because of a warning, such as an unannounced beacon");
        cli::add_report_option(command);
      },
      [&chosen](const EvidenceArguments& arguments, const cli::Environment& environment) {
        return give_verdict(verify(arguments, environment), arguments.is_strict, chosen);
      });
}

}  // namespace
}  // namespace participant

void add_participant_commands(CLI::App& ceremony, cli::Chosen& chosen) {
  participant::add_commands(ceremony, chosen);
}

}  // namespace zkp::apps
