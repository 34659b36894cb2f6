// The command `zkp proof submit`.
#include <fmt/format.h>

#include "apps/zkp/client/network_names.h"
#include "apps/zkp/client/task_result.h"
#include "apps/zkp/shared/calldata.h"
#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/key_warnings.h"
#include "apps/zkp/shared/timing.h"
#include "apps/zkp/shared/witness_files.h"
#include "cluster/client/private_proving/prove_privately.h"
#include "cluster/client/task_request.h"
#include "cluster/client/uploads.h"
#include "cluster/client/views/views.h"

namespace zkp::apps {
namespace {

struct SubmitOptions {
  cluster::client::ApiOptions api;
  std::string circuit, inputs_file, witness_file, operators_file, idempotency_key;
  std::vector<std::string> public_inputs, labels;
  std::optional<int> priority, deadline_s, max_attempts;
  bool wait = false, reduce_inputs = false;
  Timing timing = Timing::uniform;
  const CLI::Option* timing_option = nullptr;
  ResultOptions result;
};

base::Result<std::string> request_body(const SubmitOptions& options,
                                       const cluster::client::ApiClient& api,
                                       const std::stop_token& stop) {
  cluster::client::TaskRequest request{.circuit_type = options.circuit,
                                       .public_inputs = options.public_inputs,
                                       .priority = options.priority,
                                       .deadline_s = options.deadline_s,
                                       .max_attempts = options.max_attempts};
  ZKP_TRY(request.labels, cluster::client::parse_labels(options.labels));
  request.needs_uniform_timing = cli::demands_uniform(*options.timing_option);
  request.reduces_inputs = options.reduce_inputs;
  request.is_registered = [&]() -> base::Result<bool> {
    const auto circuit =
        api.call({.target = cluster::client::circuit_path(options.circuit), .stop = stop});
    if (circuit.ok()) return circuit->contains("program_digest");
    // A built-in circuit is not found until the network has had a task with that shape.
    if (circuit.error().code == base::ErrorCode::not_found) return false;
    return circuit.error();
  };
  if (!options.inputs_file.empty()) {
    ZKP_TRY(const auto file, UserFile::open(options.inputs_file, Kind::json));
    request.inputs_json = std::string(file.text());
  }
  auto body = cluster::client::write_task_request(request);
  if (body.ok() || body.error().code != base::ErrorCode::invalid_argument) return body;
  return about_file(options.inputs_file, body.error());
}

// Lets three operators prove together, so that none learns the inputs (docs/PRIVATE_PROVING.md).
base::Status submit_privately(const SubmitOptions& options, const cli::Environment& environment) {
  const std::string& folder = options.result.folder;
  ZKP_TRY(const cluster::client::Operators operators,
          cluster::client::read_operators(options.operators_file, options.circuit));
  const std::string& key_path = operators.circuit.verification_key;
  ZKP_TRY(const auto key, UserFile::open(key_path, Kind::json));
  ZKP_CHECK(
      cluster::client::private_proving_of(prover::engine::system_of_json(key.text()), key_path));
  warn_if_unsafe(key_path, {.verification_key_json = key.text()});
  const WitnessFiles files{.wasm = operators.circuit.wasm,
                           .input = options.inputs_file,
                           .reduce_inputs = options.reduce_inputs};
  ZKP_TRY(auto read, read_witness_files(files));
  ZKP_CHECK(make_uniform_or_warn(*read.program, read.wasm.bytes(), files.wasm, options.timing,
                                 environment.stop));
  ZKP_TRY(const auto witness, calculate_witness(read, files, environment, options.timing));
  read.program = {};
  read.inputs.clear();
  ZKP_TRY(const cluster::client::PrivateProof proved,
          cluster::client::prove_privately(operators, witness,
                                           {.random = environment.random,
                                            .timeout_s = options.result.timeout_s,
                                            .stop = environment.stop}));
  const cli::Json result{{"proof", cli::Json::parse(proved.proof.proof_json)},
                         {"public_signals", cli::Json::parse(proved.proof.public_signals_json)}};
  std::vector<ReceiptFile> receipts;
  for (std::size_t i = 0; i < proved.receipts.size(); ++i) {
    const std::string& name = operators.operators[i].name;
    const base::Result<std::string>& receipt = proved.receipts[i];
    if (!receipt.ok()) {  // The proof is valid even without a receipt.
      fmt::print(stderr, "zkp: there is no receipt of operator {}: {}\n", name,
                 receipt.error().message);
    } else {
      receipts.push_back(
          {cluster::client::receipt_file_of(name), *receipt, base::kPrivateFileMode});
    }
  }
  if (!folder.empty()) ZKP_CHECK(save_proof(result, key.text(), receipts, folder));
  if (options.result.calldata) {
    ZKP_TRY(const std::string calldata, calldata_of(result));
    fmt::print("{}\n", calldata);
    return {};
  }
  cli::print_answer({.json = true}, result, nullptr);  // There is no task to describe.
  return {};
}

bool is_about(std::string_view member, const base::Error& error) {
  return !error.details.empty() && error.details.front().pointer.starts_with(member);
}

base::Error with_advice(base::Error refusal, const SubmitOptions& options) {
  if (refusal.code != base::ErrorCode::invalid_argument || is_about("/labels", refusal))
    return refusal;
  if (options.inputs_file.empty() && options.witness_file.empty()) {
    refusal.message += fmt::format(
        ". `zkp circuit show {}` lists the inputs, for --inputs FILE.json", options.circuit);
  }
  return refusal;
}

base::Status submit(const SubmitOptions& options, const cli::Environment& environment) {
  ZKP_CHECK(
      check_proof_folder(options.result.folder, {options.inputs_file, options.operators_file}));
  if (!options.operators_file.empty()) return submit_privately(options, environment);
  ZKP_TRY(const cluster::client::ApiClient api, cluster::client::ApiClient::open(options.api));
  ZKP_TRY(std::string body, request_body(options, api, environment.stop));
  cluster::client::ApiClient::Request request{.idempotency_key = options.idempotency_key,
                                              .stop = environment.stop};
  std::optional<UserFile> witness;
  std::optional<cli::ProgressLine> line;
  if (options.witness_file.empty()) {
    request.body = std::move(body);
  } else {
    ZKP_TRY(witness, UserFile::open(options.witness_file, Kind::wtns));
    request.parts = {{"task", "application/json", body},
                     {"witness", "application/octet-stream", witness->text()}};
    request.progress = line.emplace(options.witness_file).fractions("sent");
  }
  auto answer = cluster::client::submit_with_uploads(api, std::move(request), environment.random);
  line.reset();
  if (!answer.ok()) return with_advice(std::move(answer).error(), options);
  const cli::Json& task = *answer;
  const bool waits = options.wait || options.result.calldata || !options.result.folder.empty();
  for (const cli::Json& warning : cli::list_at(task, "warnings")) {
    // take_result() warns of the key.
    if (waits && cli::text_at(warning, "pointer") == "/circuit_type") continue;
    cli::warn({cli::text_at(warning, "pointer"), cli::text_at(warning, "detail")});
  }
  const std::string id = cli::text_at(task, "task_id");
  if (waits) return take_result(api, id, options.result, environment);
  cli::print_answer(options.result.format, task, cluster::client::describe_task);
  if (!options.result.format.json) {
    fmt::print(stderr, "`zkp proof wait {}` waits for the proof.\n", id);
  }
  return {};
}

void declare_submit(CLI::App& command, SubmitOptions& options) {
  command.add_option("circuit", options.circuit, "Name of the circuit, see `zkp circuit list`")
      ->type_name(kCircuitType)
      ->required();
  CLI::Option* inputs = command.add_option(
      "--inputs", options.inputs_file,
      "JSON file with the inputs, or - for standard input. An object with named inputs, like "
      "circom's input.json, or for built-in circuits with public_inputs and private_inputs");
  CLI::Option* publics = command
                             .add_option("--public", options.public_inputs,
                                         "Public inputs of a built-in circuit, in order")
                             ->type_name("VALUE");
  command
      .add_option("--witness", options.witness_file,
                  "Witness (.wtns) instead of inputs; only for registered circuits")
      ->excludes(inputs)
      ->excludes(publics);
  cluster::client::declare_labels(command, options.labels,
                                  "A label to find the task by. It is not encrypted");
  command
      .add_option(
          "--private", options.operators_file,
          "Prove with the three operators of this file (operators.json). None of them learns "
          "the inputs")
      ->needs(inputs)
      ->excludes("--label");
  command.add_option("--priority", options.priority, "Priority of the task, 0 to 9 (default 5)");
  command.add_option("--deadline", options.deadline_s, "Seconds until an unfinished task fails");
  command.add_option("--max-attempts", options.max_attempts,
                     "Attempts until the task fails, 1 to 10 (default 3)");
  command.add_option("--idempotency-key", options.idempotency_key,
                     "A repeated request with the same key and inputs returns the same task");
  options.timing_option = cli::add_timing_option(
      command, options.timing,
      "uniform: refuse a circuit with the timing fastest. With --private, this is "
      "the timing of the witness (default: uniform)");
  add_reduce_inputs_option(command, options.reduce_inputs);
  command.add_flag("--wait", options.wait, "Wait for the result, and print it");
  declare_result(command, options.result);
  cluster::client::declare_api(command, options.api);
}

}  // namespace

void add_submit_command(CLI::App& proof, cli::Chosen& chosen) {
  cli::add_command<SubmitOptions>(proof, chosen, "submit",
                                  "Submit a task, for which a network makes a proof",
                                  declare_submit, submit);
}

}  // namespace zkp::apps
