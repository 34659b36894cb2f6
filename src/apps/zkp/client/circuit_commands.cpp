// The commands of `zkp circuit`, which call the HTTP API.
#include <algorithm>
#include <climits>
#include <map>

#include <fmt/format.h>

#include "apps/zkp/client/network_names.h"
#include "apps/zkp/client/task_result.h"
#include "apps/zkp/project/circuit_names.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/curve_tools.h"
#include "apps/zkp/shared/key_warnings.h"
#include "apps/zkp/shared/references.h"
#include "apps/zkp/shared/timing.h"
#include "apps/zkp/shared/witness_files.h"
#include "base/os/resources.h"
#include "cli/output/voice.h"
#include "cluster/client/uploads.h"
#include "cluster/client/views/views.h"
#include "statement/proof_systems.h"
#include "statement/references.h"
#include "statement/statement.h"
#include "statement/timing.h"

namespace zkp::apps {
namespace {

struct CircuitOptions {
  cluster::client::ApiOptions api;
  std::string name;
  std::string r1cs, wasm, zkey, sym, ptau, input;
  std::vector<std::string> references;
  bool remove_references = false;
  Timing timing = Timing::uniform;
  const CLI::Option* timing_option = nullptr;  // The timing is sent only if the user has named one.
  bool allow_insecure_setup = false, restore_label = false, reduce_inputs = false;
  int timeout_s = 600;
  bool force = false, undo = false;
  cli::PageOptions page;
  cli::AnswerFormat format;
};

base::Status list_circuits(const CircuitOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  ZKP_TRY(const cli::Json answer,
          api.call({.target = "/api/v1/circuits?" + cluster::client::page_query(options.page),
                    .stop = environment.stop}));
  cli::print_page(options.format, answer, cluster::client::describe_circuits);
  return {};
}

base::Status show_circuit(const CircuitOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  ZKP_TRY(const cli::Json answer, api.call({.target = cluster::client::circuit_path(options.name),
                                            .stop = environment.stop}));
  cli::print_answer(options.format, answer, cluster::client::describe_circuit);
  return {};
}

void declare_server(CLI::App& command, CircuitOptions& options) {
  cli::add_answer_format(command, options.format);
  cluster::client::declare_api(command, options.api);
}

void declare_name(CLI::App& command, CircuitOptions& options, const char* description) {
  command.add_option("name", options.name, description)
      ->type_name(kCircuitType)
      ->check(cli::refuse_empty)
      ->required();
}

// The files to upload, by the names of their parts in the request.
using Uploads = std::map<std::string, UserFile>;

base::Result<Uploads> open_uploads(const CircuitOptions& options) {
  Uploads uploads;
  for (const auto& [name, path, kind] : {std::tuple{"wasm", options.wasm, Kind::wasm},
                                         {"zkey", options.zkey, Kind::zkey},
                                         {"r1cs", options.r1cs, Kind::r1cs},
                                         {"sym", options.sym, Kind::sym},
                                         {"input", options.input, Kind::json}}) {
    const bool is_needed =
        kind == Kind::wasm || kind == Kind::zkey || (kind == Kind::r1cs && !options.ptau.empty());
    if (path.empty() && !is_needed) continue;
    ZKP_TRY(UserFile file, UserFile::open(path, kind));
    uploads.emplace(name, std::move(file));
  }
  return uploads;
}

// Opens the references and calculates their witnesses, because a gateway runs no witness program.
base::Result<std::vector<UserFile>> open_references(const CircuitOptions& options,
                                                    const Uploads& uploads,
                                                    const cli::Environment& environment) {
  namespace engine = prover::engine;
  std::vector<UserFile> references;
  if (options.references.empty()) return references;
  if (*options.timing_option)
    ZKP_CHECK(statement::timing_of_preparation(options.timing, options.references.size()));
  if (options.references.size() > statement::kMaxReferences) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("--reference: want at most {} references, got {}",
                                   statement::kMaxReferences, options.references.size())};
  }
  const std::string_view system = engine::system_of_key(uploads.at("zkey").bytes()).name();
  if (system != statement::kGroth16) {
    return base::Error{
        base::ErrorCode::invalid_argument,
        fmt::format("--reference: only Groth16 keys can be prepared, and {} is for {}",
                    options.zkey, system)};
  }
  ZKP_TRY_FILE(const auto program, options.wasm, engine::read_program(uploads.at("wasm").bytes()));
  ReferenceReader reader(program->curve(), program.get(), environment, options.reduce_inputs);
  if (uploads.contains("r1cs")) {
    ZKP_CHECK(reader.check_with(uploads.at("r1cs").bytes(), options.r1cs,
                                base::usable_resources().memory_bytes));
  }
  for (const std::string& path : options.references) {
    ZKP_TRY(UserFile file, advise_on_wrong_kind(UserFile::open(path, Kind::json),
                                                "A network takes only inputs as references"));
    ZKP_CHECK(reader.calculate(file, path));
    references.push_back(std::move(file));
  }
  return references;
}

base::Result<cli::Json> send_files(const cluster::client::ApiClient& api,
                                   const CircuitOptions& options, const Uploads& uploads,
                                   std::span<const UserFile> references, bool has_unsafe_powers,
                                   const cli::Environment& environment) {
  cluster::client::ApiClient::Request request{
      .method = "PUT",
      .target = "/api/v1/circuits/" + cluster::client::encode_path(options.name),
      .timeout_s = options.timeout_s,
      .stop = environment.stop};
  char separator = '?';
  for (const auto& [name, is_set] :
       {std::pair{"allow_insecure_setup", options.allow_insecure_setup},
        {"unsafe_powers", has_unsafe_powers},
        {"restore_label", options.restore_label},
        {"reduce_inputs", options.reduce_inputs}}) {
    if (is_set) request.target += fmt::format("{}{}=true", std::exchange(separator, '&'), name);
  }
  if (*options.timing_option)
    request.parts.push_back({"timing", "text/plain", name_of(options.timing)});
  if (options.remove_references)
    request.parts.push_back({"remove_references", "text/plain", "true"});
  // The references come first, so that one above the limit is refused before the key is sent.
  for (const UserFile& file : references) {
    request.parts.push_back({"reference", "application/octet-stream", file.text()});
  }
  for (const auto& [name, file] : uploads) {
    request.parts.push_back({name, "application/octet-stream", file.text()});
    // Allow 1 s per 2 MiB, which is ten times what an idle network needs to check the file.
    const auto check_s = static_cast<int>(file.text().size() >> 21);
    request.timeout_s += std::min(check_s, INT_MAX - std::max(request.timeout_s, 0));
  }
  request.can_repeat = true;  // The same files give the same version.
  cli::ProgressLine line(options.name);
  request.progress = [&](double sent) {
    line.show(sent, sent < 1 ? "sent" : "sent; the network checks the files");
  };
  auto answer = cluster::client::send_with_uploads(
      api, request, [&](const io::HttpRequest& sent) { return api.call(sent); });
  if (answer.ok()) return answer;
  // The network knows a file only as a part of the request, such as "/zkey".
  base::Error error = std::move(answer).error();
  const auto& details = error.details;
  if (details.size() == 1 && details[0].pointer == fmt::format("/{}", name_of(error.subject)))
    error.message = details[0].detail;
  return about_inputs<cli::Json>({{base::Subject::zkey, options.zkey},
                                  {base::Subject::wasm, options.wasm},
                                  {base::Subject::r1cs, options.r1cs},
                                  {base::Subject::sym, options.sym}},
                                 std::move(error));
}

// Verifies the ceremony before the upload. The network cannot do this, because it does not know
// which powers of tau the user trusts. Returns whether the powers are unsafe.
base::Result<bool> check_ceremony(const CircuitOptions& options, const Uploads& uploads,
                                  const cli::Environment& environment) {
  const UserFile &r1cs = uploads.at("r1cs"), &zkey = uploads.at("zkey");
  ZKP_TRY(const auto ptau, UserFile::open(options.ptau, Kind::ptau));
  // The other files are read on the key's curve, which a damaged key does not tell.
  ZKP_CHECK(
      about_file(options.zkey,
                 prover::engine::system_of_key(zkey.bytes()).verification_key_json(zkey.bytes())));
  const auto flaws =
      prover::engine::find_flaws(tools::for_verdict({.zkey = zkey.bytes(), .ptau = ptau.bytes()}));
  const tools::KeySetup& setup = setup_of_key(zkey.bytes());
  cli::ProgressLine progress("verify");
  const auto contributions = setup.verify_origin(r1cs.bytes(), ptau.bytes(), zkey.bytes(),
                                                 watched_job(environment, progress));
  progress.end();
  if (flaws.ok()) warn_of(options.zkey, *flaws);
  const base::Status checked = !contributions.ok() ? contributions.error()
                               : !flaws.ok()       ? flaws.error()
                                                   : base::Status();
  ZKP_CHECK(about_file(options.zkey, about_inputs({{base::Subject::r1cs, options.r1cs},
                                                   {base::Subject::ptau, options.ptau}},
                                                  checked)));
  if (setup.ceremony() == nullptr) {  // The network checks that the key fits its tau and circuit.
    fmt::print(stderr, "{}: made from these powers of tau\n", options.zkey);
  } else {
    fmt::print(stderr,
               "{}: {} of this circuit and these powers of tau, {} contributions. The powers "
               "themselves were not verified\n",
               options.zkey, flaws->empty() ? "valid key" : "unsafe key", *contributions);
  }
  return std::ranges::count(*flaws, std::optional(prover::systems::Phase::powers_of_tau),
                            &prover::systems::Flaw::repaired_in) > 0;
}

// Says what the times of the circuit's proofs reveal. A gateway runs no witness program, so that is
// examined here. The answer decides, because a version that exists keeps its timing.
base::Status warn_of_timing(const CircuitOptions& options, const Uploads& uploads,
                            const cli::Json& answer, const cli::Environment& environment) {
  for (const cli::Json& warning : cli::list_at(answer, "warnings")) {
    if (cli::text_at(warning, "pointer") == "/timing")
      cli::warn({options.name, cli::text_at(warning, "detail")});
  }
  ZKP_TRY(const Timing timing, statement::timing_named(cli::text_at(answer, "timing")));
  ZKP_TRY_FILE(const auto program, options.wasm, read_program(uploads.at("wasm")));
  return make_uniform_or_warn(*program, uploads.at("wasm").bytes(), options.wasm, timing,
                              environment.stop);
}

// Without --wasm, the files are those of the project's circuit with this name.
base::Status complete_files(CircuitOptions& options, const cli::Environment& environment) {
  const auto missing = [](const char* text) {
    return base::Error{base::ErrorCode::invalid_argument, text, base::Reason::wrong_arguments};
  };
  if (options.wasm.empty()) {
    ZKP_TRY(const auto manifest, project::Manifest::find());
    if (!manifest) return missing("--wasm and --zkey are required outside of a project");
    ZKP_TRY(const project::ProjectCircuit* circuit, manifest->circuit_named(options.name));
    ZKP_CHECK(build_alone(*manifest, *circuit,
                          options.zkey.empty() ? Needed::key : Needed::constraints, environment));
    if (!options.zkey.empty()) ZKP_CHECK(refuse_by_lock(*circuit, options.zkey, environment));
    const project::BuiltFiles& built = circuit->built;
    for (const auto& [option, path] : {std::pair(&options.wasm, built.wasm),
                                       {&options.zkey, circuit->key()},
                                       {&options.r1cs, built.r1cs},
                                       {&options.sym, built.sym}}) {
      if (option->empty()) *option = path.string();
    }
  }
  if (options.zkey.empty()) return missing("--zkey is required");
  return options.ptau.empty() || !options.r1cs.empty() ? base::Status()
                                                       : missing("--ptau requires --r1cs");
}

// Uploads the files. With an example input, also waits for the trial proof.
base::Status add(CircuitOptions options, const cli::Environment& environment) {
  ZKP_CHECK(complete_files(options, environment));
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  ZKP_TRY(const Uploads uploads, open_uploads(options));
  if (!options.input.empty()) {
    const prover::engine::Curve& curve = prover::engine::curve_of_file(uploads.at("zkey").bytes());
    ZKP_CHECK(read_input_file(curve, uploads.at("input"), options.input, options.reduce_inputs));
  }
  ZKP_TRY(const auto references, open_references(options, uploads, environment));
  ZKP_TRY(const bool has_unsafe_powers, options.ptau.empty()
                                            ? base::Result<bool>(false)
                                            : check_ceremony(options, uploads, environment));
  ZKP_TRY(const cli::Json answer,
          send_files(api, options, uploads, references, has_unsafe_powers, environment));
  cli::print_answer(options.format, answer, cluster::client::describe_circuit);
  ZKP_CHECK(warn_of_timing(options, uploads, answer, environment));
  const std::string circuit = cli::text_at(answer, "circuit");
  if (cli::text_at(answer, "status") == "rejected") {
    return base::Error{base::ErrorCode::failed_precondition, circuit + " was rejected"};
  }
  const std::string trial = cli::text_at(answer, "trial_task");
  if (trial.empty()) return {};

  ZKP_TRY(const cli::Json task,
          wait_with_progress(api, trial, options.timeout_s, environment.stop));
  if (cli::text_at(task, "status") == "completed") {
    fmt::print(stderr, "{} is available\n", circuit);
    if (!cli::flag_at(answer, "current") && cli::text_at(answer, "setup") != "insecure") {
      fmt::print(stderr,
                 "{} still refers to another version; change this with `zkp circuit use {}`\n",
                 options.name, circuit);
    }
    return {};
  }
  return base::Error{
      base::ErrorCode::failed_precondition,
      fmt::format("{} is not available. Its trial proof: {}", circuit, why_failed(task).message)};
}

// Changes the version that the name refers to. `vote@2` makes `vote` refer to version 2.
base::Status use(const CircuitOptions& options, const cli::Environment& environment) {
  const auto circuit = statement::CircuitReference::parse(statement::kDefaultProject, options.name);
  if (!circuit.ok() || !circuit->version) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("want NAME@VERSION, such as vote@2, got {}", options.name)};
  }
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  const cli::Json body{{"version", *circuit->version}, {"force", options.force}};
  ZKP_TRY(const cli::Json answer,
          api.call({.method = "PUT",
                    .target = fmt::format("/api/v1/circuits/{}/current",
                                          cluster::client::encode_path(circuit->name.name)),
                    .body = body.dump(),
                    .can_repeat = true,
                    .stop = environment.stop}));
  cli::print_answer(options.format, answer, cluster::client::describe_circuit);
  return {};
}

base::Status delete_circuit(const CircuitOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  ZKP_TRY(const cli::Json answer,
          api.call({.method = "DELETE",
                    .target = "/api/v1/circuits/" + cluster::client::encode_path(options.name),
                    .stop = environment.stop,
                    .needs_answer = true}));
  cli::print_answer(options.format, answer, cluster::client::describe_deletion);
  return {};
}

base::Status revoke_circuit(const CircuitOptions& options, const cli::Environment& environment) {
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  ZKP_TRY(const cli::Json answer,
          api.call({.method = options.undo ? "DELETE" : "PUT",
                    .target = "/api/v1/circuits/" + cluster::client::encode_path(options.name) +
                              "/revocation",
                    .timeout_s = options.timeout_s,
                    .stop = environment.stop,
                    .needs_answer = true}));
  cli::print_answer(options.format, answer, cluster::client::describe_revocation);
  return {};
}

void declare_add(CLI::App& command, CircuitOptions& options) {
  declare_name(command, options,
               "The circuit's name: a letter, then letters, digits, '_', '-' or '.'");
  command.add_option(
      "--r1cs", options.r1cs,
      "Constraint system (.r1cs). The network compares the key with it, but the linear constraints "
      "of a Groth16 key only on the trial's witness. --ptau checks them all");
  command.add_option("--wasm", options.wasm,
                     "Witness program (.wasm). Without it, all files are those of the project's "
                     "circuit with this name");
  command.add_option("--zkey", options.zkey, "Proving key (.zkey) for Groth16, PLONK or FFLONK");
  auto* ptau = command.add_option(
      "--ptau", options.ptau,
      "Powers of tau (.ptau). Verifies the key's ceremony before the upload, like "
      "`zkp zkey verify`. Needs --r1cs");
  command.add_option(
      "--sym", options.sym,
      "Symbols (.sym) with the names of the inputs and the public signals. Without it, the "
      "inputs' names come from --inputs or from the first task");
  command.add_option("--inputs", options.input,
                     "Example input (JSON) for a trial proof; the circuit is available after it");
  auto* reference =
      command
          .add_option("--reference", options.references,
                      "Made-up or public inputs (JSON), which are stored unencrypted: proofs pay "
                      "only for what differs. Can be repeated. Replaces earlier references")
          ->allow_extra_args(false);
  command
      .add_flag("--remove-references", options.remove_references,
                "Remove the references of the version that has these files")
      ->excludes(reference);
  // ZKP_TIMING may be meant for another program, and must not weaken a circuit for all its users.
  options.timing_option =
      cli::add_timing_option(command, options.timing,
                             "uniform (default), or fastest, with which the time of a proof can "
                             "reveal private inputs. --reference implies fastest")
          ->envname("");
  command
      .add_flag("--allow-insecure-setup", options.allow_insecure_setup,
                "For tests, accept a key with which anyone can forge proofs")
      ->envname("ZKP_ALLOW_INSECURE_SETUP");
  command
      .add_flag("--restore-label", options.restore_label,
                "Undo what other registrations have wrongly reported about this key. Needs --ptau "
                "and the role admin")
      ->needs(ptau);
  add_reduce_inputs_option(command, options.reduce_inputs);
  command
      .add_option("--timeout", options.timeout_s,
                  "Maximum time for the upload and for the trial proof, in seconds each")
      ->capture_default_str();
  declare_server(command, options);
}

}  // namespace

void add_circuit_commands(CLI::App& app, cli::Chosen& chosen) {
  CLI::App* group = cli::add_command_group(app, "circuit", "The circuits of a network, over HTTP");
  cli::add_command<CircuitOptions>(
      *group, chosen, "list", "List the circuits",
      [](CLI::App& command, CircuitOptions& options) {
        cli::declare_page(command, options.page);
        declare_server(command, options);
      },
      list_circuits);
  cli::add_command<CircuitOptions>(
      *group, chosen, "show", "Show a circuit: its inputs, sizes and digests",
      [](CLI::App& command, CircuitOptions& options) {
        declare_name(command, options, "The circuit's name, such as vote or vote@2");
        declare_server(command, options);
      },
      show_circuit);
  cli::add_command<CircuitOptions>(
      *group, chosen, "add", "Register a circom circuit, or a new version of it", declare_add, add);
  cli::add_command<CircuitOptions>(
      *group, chosen, "use", "Change the version that a circuit's name refers to",
      [](CLI::App& command, CircuitOptions& options) {
        declare_name(command, options, "Name and version, such as vote@2");
        command.add_flag("--force", options.force,
                         "Allow a version that moves public signals, or whose key is worse because "
                         "somebody can forge proofs with it");
        declare_server(command, options);
      },
      use);
  cli::add_command<CircuitOptions>(
      *group, chosen, "delete", "Delete a version of a circuit, or all; their proofs still verify",
      [](CLI::App& command, CircuitOptions& options) {
        declare_name(command, options, "vote@2 for one version, vote for all versions");
        cli::add_answer_format(command, options.format);
        cluster::client::declare_api(command, options.api);
      },
      delete_circuit);
  cli::add_command<CircuitOptions>(
      *group, chosen, "revoke", "Stop proving and verifying with the key of a version",
      [](CLI::App& command, CircuitOptions& options) {
        declare_name(command, options,
                     "Such as vote@2, or a key's digest. All versions with its key are revoked");
        command.add_flag("--undo", options.undo, "Undo a revocation; needs the role admin");
        cli::add_answer_format(command, options.format);
        cluster::client::declare_api(command, options.api);
      },
      revoke_circuit);
}

}  // namespace zkp::apps
