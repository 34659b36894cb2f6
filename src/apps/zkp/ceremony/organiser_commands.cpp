// The commands of `zkp ceremony` that work on its folder: init, announce, serve, invite, backup and
// finish.
#include <deque>

#include <fmt/format.h>

#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/audit_output.h"
#include "apps/zkp/shared/ceremony.h"
#include "apps/zkp/shared/circuit_check.h"
#include "apps/zkp/shared/circuit_size.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/curve_tools.h"
#include "apps/zkp/shared/key_warnings.h"
#include "apps/zkp/shared/witness_files.h"
#include "base/text/host.h"
#include "ceremony/backup.h"
#include "ceremony/beacon.h"
#include "ceremony/contributor/remote.h"
#include "ceremony/create.h"
#include "ceremony/finish.h"
#include "ceremony/invitations.h"
#include "ceremony/record/limits.h"
#include "ceremony/server/pages.h"
#include "ceremony/server/server.h"
#include "cli/output/answer.h"
#include "cli/output/table.h"
#include "cli/program/program.h"
#include "files/text_encoding.h"
#include "io/curl/url.h"

namespace zkp::apps {
namespace organiser {
namespace {

constexpr const char* kUsualAddress = "127.0.0.1:8090";

base::Error wrong_arguments(const std::string& text) {
  return {base::ErrorCode::invalid_argument, text, base::Reason::wrong_arguments};
}

// Returns the path as one word of a command that the user can copy into a shell.
std::string shell_word(const std::string& path) {
  const std::string text = cli::printable(path);
  if (text.find_first_of(" !\"#$&'()*;<>?[\\]`{|}~") == std::string::npos) return text;
  std::string word = "'";
  for (const char letter : text) word += letter == '\'' ? R"('\'')" : std::string(1, letter);
  return word + "'";
}

void declare_folder(CLI::App& command, std::string& folder) {
  command.add_option("folder", folder, "The ceremony's folder")
      ->required()
      ->check(cli::refuse_empty);
}

void declare_leniency(CLI::App& command, bool& trusts_powers, bool& allows_insecure) {
  command.add_flag("--trust-ptau", trusts_powers,
                   "Do not verify the powers of tau, which takes long for a large file");
  add_insecure_setup_option(command, allows_insecure);
}

struct InitArguments {
  std::string folder, ptau, accepted, title, description, curve = "bn128";
  std::vector<std::string> circuits, keys;
  unsigned power = 0;
  bool trusts_powers = false, allows_insecure = false;
};

// An argument is a path, or NAME=PATH. Without a name, the circuit is called like its file.
std::pair<std::string, std::string> name_and_path(const std::string& argument) {
  const std::size_t equals = argument.find('=');
  if (std::error_code missing;
      equals != std::string::npos && !std::filesystem::exists(argument, missing)) {
    return {argument.substr(0, equals), argument.substr(equals + 1)};
  }
  const std::string name = std::filesystem::path(argument).filename();
  return {name.substr(0, name.rfind(".r1cs")), argument};
}

struct CeremonyCircuit {
  std::string name;
  FilesToCheck files;
  R1csFile r1cs;
  std::optional<UserFile> wasm = {};
  bool is_of_project = false;
};

// The record cannot be corrected, so a program is left out if it may be of other constraints.
std::optional<UserFile> open_program_of(const std::string& path, const R1csFile& r1cs) {
  const std::string found = find_wasm_file(path);
  auto wasm = UserFile::open(found, Kind::wasm);
  const auto program = wasm.ok() ? read_program(*wasm) : wasm.error();
  if (program.ok() && (*program)->wire_count() == r1cs.header.wire_count &&
      &(*program)->curve() == &r1cs.tools.curve() && !is_clearly_older(found, path))
    return *std::move(wasm);
  if (!found.empty())
    cli::warn({found,
               "it is not published, because it is not from the run of circom that wrote " + path});
  return std::nullopt;
}

base::Result<CeremonyCircuit> open_circuit(const std::string& argument,
                                           const InitArguments& arguments,
                                           const cli::Environment& environment) {
  const auto [name, path] = name_and_path(argument);
  FilesToCheck files{.r1cs = path, .accepted = arguments.accepted};
  ZKP_TRY(const auto built, build_if_named(path, Needed::constraints, environment));
  if (built) files.r1cs = built->built.r1cs.string();
  if (built && files.accepted.empty()) files.accepted = built->accepted.string();
  ZKP_TRY(auto r1cs, R1csFile::open(files.r1cs));
  auto wasm = open_program_of(files.r1cs, r1cs);
  return CeremonyCircuit{name, std::move(files), std::move(r1cs), std::move(wasm),
                         built.has_value()};
}

base::Status create_ceremony(const ceremony::CeremonyPlan& plan,
                             const std::deque<CeremonyCircuit>& circuits,
                             const InitArguments& arguments, const cli::Environment& environment) {
  ZKP_CHECK(ceremony::check_plan(plan, arguments.folder));
  cli::ProgressLine progress("init");
  const prover::Job job = watched_job(environment, progress);
  ZKP_TRY(auto report, ceremony::audit_plan(plan, arguments.trusts_powers, job));
  for (const CeremonyCircuit& circuit : circuits)
    ZKP_CHECK(audit_circuit(circuit.files, circuit.r1cs.bytes(), job, report));
  progress.end();
  for (const auto& finding : report.findings) {
    if (finding.severity == tools::audit::Severity::error && !arguments.allows_insecure) {
      return base::Error{base::ErrorCode::failed_precondition, finding.file + ": " + finding.text,
                         base::Reason::unsafe_key};
    }
    cli::warn({finding.file, finding.text});
  }
  ZKP_CHECK(ceremony::create(plan, arguments.folder, base::SystemClock().now(), job));
  ZKP_CHECK(ceremony::server::write_record_page(std::filesystem::path(arguments.folder) /
                                                ceremony::Folder::kPublic));
  progress.end();
  if (plan.ptau) {
    fmt::print(
        "{} is {}.\n", cli::printable(plan.ptau->name),
        report.public_powers.empty()
            ? "none of the public files that zkp knows, so contributors must trust its makers"
            : report.public_powers);
  }
  for (const CeremonyCircuit& circuit : circuits) {
    const auto first_key = std::filesystem::path(arguments.folder) / ceremony::Folder::kPublic /
                           (circuit.name + "_0000.zkey");
    if (circuit.is_of_project) ZKP_CHECK(note_setup(first_key, circuit.r1cs.bytes(), environment));
    if (circuit.wasm)
      fmt::print("{0}: its witness program is published as {0}.wasm.\n", circuit.name);
    for (const std::string& advice : advice_on_size(circuit.r1cs))
      fmt::print("{}: {}\n", circuit.name, advice);
  }
  fmt::print(
      "The ceremony is in {0}. Next:\n"
      "  zkp ceremony announce {0} --ends 3h\n"
      "  zkp ceremony serve {0}\n"
      "  zkp ceremony invite {0} --count 10\n",
      shell_word(arguments.folder));
  return {};
}

base::Status init(const InitArguments& arguments, const cli::Environment& environment) {
  std::string title = arguments.title;
  if (title.empty())
    title = (std::filesystem::absolute(arguments.folder) / "")
                .lexically_normal()
                .parent_path()
                .filename();
  if (arguments.power != 0) {
    ZKP_TRY(const auto* tools, tools_of_curve_named(arguments.curve));
    return create_ceremony({.title = title,
                            .description = arguments.description,
                            .curve = tools->curve(),
                            .power = arguments.power},
                           {}, arguments, environment);
  }
  if (arguments.ptau.empty() || arguments.circuits.empty()) {
    return wrong_arguments(
        "want a folder, and then --ptau and at least one .r1cs. For phase 1, want a folder and "
        "--power");
  }
  ZKP_TRY(const auto ptau, UserFile::open(arguments.ptau, Kind::ptau));
  ceremony::CeremonyPlan plan{.title = title,
                              .description = arguments.description,
                              .curve = tools_of_file(ptau.bytes()).curve(),
                              .ptau = {{arguments.ptau, ptau.bytes()}},
                              .allows_insecure = arguments.allows_insecure};
  std::deque<UserFile> keys;
  for (const std::string& path : arguments.keys) {
    ZKP_TRY(auto key, UserFile::open(path, Kind::zkey));
    plan.keys.push_back({path, keys.emplace_back(std::move(key)).bytes()});
  }
  std::deque<CeremonyCircuit> circuits;
  for (const std::string& argument : arguments.circuits) {
    ZKP_TRY(auto opened, open_circuit(argument, arguments, environment));
    const auto& [name, files, r1cs, wasm, is_of_project] = circuits.emplace_back(std::move(opened));
    plan.circuits.push_back(
        {name, {files.r1cs, r1cs.bytes()}, wasm ? wasm->bytes() : base::ByteView()});
  }
  base::Status created = create_ceremony(plan, circuits, arguments, environment);
  if (created.ok() || created.error().reason != base::Reason::unprepared_powers) return created;
  return base::Error{
      created.error().code,
      arguments.ptau + ": the powers are not prepared. Run `zkp powersoftau prepare phase2` first",
      base::Reason::unprepared_powers};
}

struct AnnounceArguments {
  std::string folder, ends, beacon;
};

base::Status announce(const AnnounceArguments& arguments, const cli::Environment&) {
  const bool has_end = !arguments.ends.empty() && arguments.ends != "never";
  if (!has_end && arguments.beacon.empty()) {
    return wrong_arguments(
        "want --ends, after which a round of drand is the beacon, or --beacon with the name of "
        "another value");
  }
  const base::Time now = base::SystemClock().now();
  ceremony::Announcement announcement{.beacon = arguments.beacon};
  if (has_end) {
    ZKP_TRY(announcement.ends, about_file("--ends", ceremony::parse_end(arguments.ends, now)));
  }
  if (arguments.beacon.empty()) {
    ZKP_CHECK(ceremony::require_drand());
    announcement = ceremony::Announcement::of_drand(*announcement.ends);
  }
  ZKP_CHECK(ceremony::check_text(announcement.beacon, ceremony::kMaxTitleBytes, "--beacon"));
  if (announcement.beacon.size() >= 32 && parse_beacon_value(announcement.beacon).ok()) {
    return wrong_arguments(
        "--beacon: want the name of a value that nobody knows yet, and not a value");
  }
  ZKP_TRY(auto folder, ceremony::Folder::open(arguments.folder));
  ZKP_TRY(const auto lock, folder.lock());
  ZKP_CHECK(folder.refresh(lock));
  if (folder.record().ending() != nullptr)
    return base::Error{base::ErrorCode::conflict, "the ceremony is finished"};
  if (const auto* earlier = folder.record().announcement();
      earlier != nullptr && arguments.ends.empty()) {
    announcement.ends = earlier->as<ceremony::Announcement>()->ends;
    if (announcement.ends && *announcement.ends <= now)
      return wrong_arguments(
          "the announced end has passed, so a new beacon needs a new end: give --ends");
  }
  ZKP_CHECK(folder.append(lock, announcement, now));
  fmt::print("The beacon will be {}.\n", announcement.beacon);
  if (announcement.ends)
    fmt::print("Contributions end at {} UTC.\n",
               cli::time_text(base::to_rfc3339(*announcement.ends)));
  fmt::print("Each circuit needs a contribution after this announcement.\n");
  return {};
}

struct ServeArguments {
  std::string folder;
  ceremony::server::ServerOptions server{.listen = kUsualAddress};
  unsigned silence_s = 60, turn_s = 0;
  bool allows_http = false;
  cli::LogSettings log;
};

void declare_serve(CLI::App& command, ServeArguments& arguments) {
  ceremony::server::ServerOptions& server = arguments.server;
  declare_folder(command, arguments.folder);
  command.add_option("--listen", server.listen, "HOST:PORT; port 0 selects a free one")
      ->capture_default_str();
  command.add_option("--public-url", server.public_url,
                     "The address under which contributors reach this server");
  auto* const certificate =
      command.add_option("--tls-certificate", server.tls_certificate,
                         "Serve HTTPS with this certificate and its chain (PEM)");
  auto* const key =
      command.add_option("--tls-key", server.tls_key, "The certificate's private key (PEM)");
  certificate->needs(key->needs(certificate));
  command.add_flag("--allow-http", arguments.allows_http,
                   "Let other machines connect without TLS, because a proxy in front has it");
  auto* const open =
      command.add_flag("--open", server.is_open, "Let anybody contribute, without an invitation");
  command
      .add_option("--login-header", server.login_header,
                  "Let users contribute whom a proxy names in this header, and publish those names")
      ->excludes(open);
  command.add_option("--max-waiting", server.max_waiting, "Contributors in the queue")
      ->capture_default_str()
      ->check(CLI::Range(1, 10'000));
  command
      .add_option("--max-per-address", server.max_per_address,
                  "With --open: contributors from one address in an hour")
      ->capture_default_str()
      ->check(CLI::Range(1, 1000));
  command
      .add_option(
          "--turn-s", arguments.turn_s,
          "Seconds for a turn while others wait; by default, that follows from the key's size")
      ->check(CLI::Range(1, 1 << 20));
  command
      .add_option("--silence-s", arguments.silence_s,
                  "Seconds without a request after which a contributor counts as gone")
      ->capture_default_str()
      ->check(CLI::Range(1, 3600));
  cli::add_log_settings(command, arguments.log);
}

base::Status serve(const ServeArguments& arguments, const cli::Environment& environment) {
  ceremony::server::ServerOptions options = arguments.server;
  options.silence = std::chrono::seconds(arguments.silence_s);
  if (arguments.turn_s != 0) options.turn_time = std::chrono::seconds(arguments.turn_s);
  if (!cli::is_loopback(options.listen) && options.tls_certificate.empty() &&
      !arguments.allows_http) {
    return wrong_arguments(fmt::format(
        "--listen {}: without TLS, anybody on the network could change the page and steal secrets. "
        "Give --tls-certificate "
        "and --tls-key, or --allow-http if only a proxy with TLS can reach this address",
        options.listen));
  }
  cli::begin_service(/*core_dumps=*/false);
  ZKP_CHECK(cli::start_logging(arguments.log, "ceremony"));
  ZKP_TRY(auto folder, ceremony::Folder::open(arguments.folder));
  const ceremony::Record& record = folder.record();
  const bool is_open = record.is_open(base::SystemClock().now());
  if (is_open && record.announcement() == nullptr) {
    cli::warn({arguments.folder,
               "no beacon is announced. Run `zkp ceremony announce` before the last contribution"});
  }
  if (is_open && !ceremony::server::has_page_module(record.beginning().curve)) {
    cli::warn({"this build of zkp",
               "it has no WebAssembly, so contributors need `zkp` or snarkjs. Use a package, "
               "or run docs/site/add-prover in the sources"});
  }
  const prover::Job job{environment.kernels, environment.random, environment.stop};
  ZKP_TRY(const auto server,
          ceremony::server::CeremonyServer::start(std::move(folder), options, job));
  fmt::print("zkp ceremony: the record is at {}\n", server->url());
  if (!is_open) {
    fmt::print("zkp ceremony: it accepts no more contributions\n");
  } else if (options.is_open || !options.login_header.empty()) {
    fmt::print("zkp ceremony: contributors go to {}contribute\n", server->url());
  } else {
    fmt::print("zkp ceremony: contributors need links: zkp ceremony invite {}\n",
               shell_word(arguments.folder));
  }
  std::fflush(stdout);
  cli::serve_until(environment.stop);
  return {};
}

struct InviteArguments {
  std::string folder, public_url, names_file;
  std::vector<std::string> names;
  std::size_t count = 1;
};

base::Result<std::vector<std::string>> names_of(const InviteArguments& arguments) {
  std::vector<std::string> names;
  std::ranges::transform(arguments.names, std::back_inserter(names),
                         ceremony::without_direction_marks);
  if (!names.empty()) return names;
  if (arguments.names_file.empty()) return std::vector<std::string>(arguments.count);
  ZKP_TRY(const auto file, UserFile::open_packed(arguments.names_file, Kind::json));
  ZKP_TRY_FILE(const auto text, arguments.names_file, files::to_utf8(file.bytes()));
  return about_file(arguments.names_file, ceremony::parse_names(base::as_text(text.reveal())));
}

base::Status invite(const InviteArguments& arguments, const cli::Environment& environment) {
  ZKP_TRY(const auto folder, ceremony::Folder::open(arguments.folder));
  if (folder.record().ending() != nullptr)
    return base::Error{base::ErrorCode::conflict, "the ceremony is finished"};
  std::string url =
      arguments.public_url.empty() ? ceremony::server::last_url_of(folder) : arguments.public_url;
  if (url.empty()) url = fmt::format("http://{}", kUsualAddress);
  ZKP_TRY(const auto link,
          about_file("--public-url", ceremony::contributor::CeremonyLink::parse(url)));
  ZKP_TRY(const auto names, names_of(arguments));
  ZKP_TRY(const auto lock, folder.lock());
  ZKP_TRY(const auto tokens,
          ceremony::add_invitations(folder.private_path(), names, environment.random));
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    fmt::print("{}/contribute#{}{}{}\n", link.url, tokens[i], names[i].empty() ? "" : "\t",
               names[i]);
  }
  const auto address = io::curl::Url::parse(link.url);
  if (arguments.public_url.empty() && address.ok() &&
      (base::is_loopback_host(address->host) || address->host == "0.0.0.0" ||
       address->host == "[::]")) {
    cli::warn({link.url,
               "only this machine can open these links. Give `serve` or `invite` a --public-url"});
  }
  return {};
}

struct BackupArguments {
  std::string folder, target;
};

base::Status back_up(const BackupArguments& arguments, const cli::Environment& environment) {
  ZKP_TRY(auto folder, ceremony::Folder::open(arguments.folder));
  ZKP_CHECK(ceremony::back_up(folder, arguments.target,
                              {environment.kernels, environment.random, environment.stop}));
  ZKP_CHECK(ceremony::server::write_record_page(std::filesystem::path(arguments.target) /
                                                ceremony::Folder::kPublic));
  fmt::print(
      "{} has the ceremony up to entry {}. Keep it private, because it has the signing key.\n",
      cli::printable(arguments.target), folder.record().entries().size());
  return {};
}

struct FinishArguments {
  std::string folder, beacon;
  ceremony::FinishOptions options;
};

base::Status finish(const FinishArguments& arguments, const cli::Environment& environment) {
  ceremony::FinishOptions options = arguments.options;
  if (arguments.beacon.contains(' ')) {
    return wrong_arguments("--beacon: want the value in hexadecimal, and not its name");
  }
  ZKP_TRY(options.beacon, parse_beacon_value(arguments.beacon));
  ZKP_TRY(auto folder, ceremony::Folder::open(arguments.folder));
  cli::ProgressLine progress("finish");
  ZKP_TRY(const auto finished, ceremony::finish(folder, options, base::SystemClock().now(),
                                                watched_job(environment, progress)));
  progress.end();
  print_audit(finished.report);
  std::fflush(stdout);
  if (!finished.has_ended) {
    return base::Error{base::ErrorCode::failed_precondition,
                       "the audit has found errors, so the ceremony was not finished",
                       base::Reason::unsafe_key};
  }
  ZKP_CHECK(ceremony::server::write_record_page(folder.public_path()));
  const bool is_safe = finished.report.count(tools::audit::Severity::error) == 0;
  fmt::print("\nThe ceremony is finished{}. Publish {}, which has:\n",
             is_safe ? "" : ", for tests only", cli::printable(folder.public_path().string()));
  for (const auto& [name, digest] : folder.record().ending()->as<ceremony::Ending>()->files)
    fmt::print("  {}\n", name);
  fmt::print("  {}, the record for people to read\n", ceremony::kSummaryFile);
  return {};
}

void add_commands(CLI::App& ceremony, cli::Chosen& chosen) {
  cli::add_command<InitArguments>(
      ceremony, chosen, "init",
      "Make the folder of a ceremony for some circuits, or for powers of tau",
      [](CLI::App& command, InitArguments& arguments) {
        declare_folder(command, arguments.folder);
        auto* const circuits =
            command.add_option("circuits", arguments.circuits,
                               "Circuits of a project, or FILE.r1cs, or NAME=FILE.r1cs. A .wasm "
                               "beside the file or in NAME_js is published too");
        auto* const ptau =
            command.add_option("--ptau", arguments.ptau, "Powers of tau, prepared (.ptau)");
        auto* const power =
            command
                .add_option("--power", arguments.power,
                            "Hold phase 1 instead, for circuits of up to 2^POWER constraints")
                ->check(CLI::Range(1U, tools::trusted_setup::kMaxPower))
                ->excludes(circuits, ptau);
        command
            .add_option("--zkey", arguments.keys,
                        "Take over a running ceremony from the latest keys of its circuits")
            ->excludes(power);
        command.add_option("--curve", arguments.curve, "For phase 1: bn128 or bls12381")
            ->capture_default_str()
            ->needs(power);
        command.add_option("--title", arguments.title,
                           "Shown to contributors; by default, the folder's name");
        command.add_option("--description", arguments.description,
                           "Published: where the sources are, and how to compile them");
        add_accepted_option(command, arguments.accepted);
        declare_leniency(command, arguments.trusts_powers, arguments.allows_insecure);
      },
      init);
  cli::add_command<AnnounceArguments>(
      ceremony, chosen, "announce",
      "Announce the end, and the future public value that will be the beacon",
      [](CLI::App& command, AnnounceArguments& arguments) {
        declare_folder(command, arguments.folder);
        command.add_option("--ends", arguments.ends,
                           "When contributions end: a time such as 2027-01-31T18:00Z, a span such "
                           "as 3h, or never");
        command.add_option(
            "--beacon", arguments.beacon,
            "Names the value in words; by default, it is drand's round after the end");
      },
      announce);
  cli::add_command<ServeArguments>(
      ceremony, chosen, "serve",
      "Run the coordinator, with the page for contributors and the public record", declare_serve,
      serve);
  cli::add_command<InviteArguments>(
      ceremony, chosen, "invite",
      "Print links, each of which allows one contribution to each circuit",
      [](CLI::App& command, InviteArguments& arguments) {
        declare_folder(command, arguments.folder);
        auto* const count = command.add_option("--count", arguments.count, "Number of links")
                                ->capture_default_str()
                                ->check(CLI::Range(std::size_t{1}, ceremony::kMaxInvitations));
        auto* const name =
            command
                .add_option("--name", arguments.names,
                            "Make a link that contributes under this name; can be repeated")
                ->allow_extra_args(false)
                ->check(cli::refuse_empty)
                ->excludes(count);
        command
            .add_option(
                "--names", arguments.names_file,
                "Do the same for each line of this file, such as a CSV file with one column")
            ->check(cli::refuse_empty)
            ->excludes(count, name);
        command.add_option("--public-url", arguments.public_url,
                           "The start of the links; by default, that of the last `serve`");
      },
      invite);
  cli::add_command<BackupArguments>(
      ceremony, chosen, "backup", "Copy a ceremony, also while it is served, or update such a copy",
      [](CLI::App& command, BackupArguments& arguments) {
        declare_folder(command, arguments.folder);
        command.add_option("target", arguments.target, "A new folder, or an earlier backup")
            ->required()
            ->check(cli::refuse_empty);
      },
      back_up);
  cli::add_command<FinishArguments>(
      ceremony, chosen, "finish", "Apply the beacon, write the keys and contracts, and audit them",
      [](CLI::App& command, FinishArguments& arguments) {
        declare_folder(command, arguments.folder);
        command.add_option("--beacon", arguments.beacon,
                           "The announced value in hexadecimal; for drand, the round's signature");
        command.add_flag("--unannounced", arguments.options.allows_unannounced,
                         "Accept a beacon that was not announced before the last contribution");
        command.add_flag("--any-length", arguments.options.allows_any_length,
                         "Accept a beacon that was announced as a hash, but has no usual length");
        command.add_flag("--replace", arguments.options.replaces,
                         "Correct the beacon of a finished ceremony");
        declare_leniency(command, arguments.options.trusts_powers,
                         arguments.options.allows_insecure);
      },
      finish);
}

}  // namespace
}  // namespace organiser

void add_organiser_commands(CLI::App& ceremony, cli::Chosen& chosen) {
  organiser::add_commands(ceremony, chosen);
}

}  // namespace zkp::apps
