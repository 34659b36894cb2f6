#include "cluster/gateway/tasks/proof_request.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/hex.h"
#include "base/json/json_text.h"
#include "base/json/wiped.h"
#include "cluster/gateway/requests/body_reader.h"
#include "cluster/gateway/requests/witness_size.h"
#include "cluster/gateway/tasks/task_json.h"

namespace zkp::cluster::gateway {
namespace {

using base::Error;
using base::ErrorCode;
using nlohmann::json;
using statement::InputKind;
using store::Circuit;

constexpr std::int64_t kMaxDeadlineSeconds = std::int64_t{30} * 24 * 3600;

task::Options read_options(BodyReader& reader, const json& body) {
  using task::Options;
  Options options;
  const auto found = body.find("options");
  if (found == body.end()) return options;
  const std::string place = "/options";
  if (!reader.is_object(*found, place, {"priority", "deadline_s", "max_attempts"})) return options;
  const auto priority =
      reader.number(*found, place, "priority", Options::kMinPriority, Options::kMaxPriority);
  const auto attempts = reader.number(*found, place, "max_attempts", 1, Options::kMaxAttempts);
  const auto deadline = reader.number(*found, place, "deadline_s", 1, kMaxDeadlineSeconds);
  if (priority) options.priority = static_cast<int>(*priority);
  if (attempts) options.max_attempts = static_cast<int>(*attempts);
  if (deadline) options.deadline = std::chrono::seconds(*deadline);
  return options;
}

// A task can require the timing of its circuit, but cannot choose it.
bool read_timing(BodyReader& reader, const json& body) {
  const auto found = body.find("timing");
  if (found == body.end()) return false;
  if (*found != "uniform") reader.refuse("/timing", R"(want "uniform", or no timing)");
  return true;
}

base::Status check_timing(bool needs_uniform, const Circuit& circuit) {
  const bool is_built_in = circuit.id.registered() == nullptr;
  if (!needs_uniform || (!is_built_in && plan_work(circuit.timing).is_uniform)) return {};
  const std::string cause =
      is_built_in
          ? "built-in circuits do not have it"
          : fmt::format(R"({} has the timing "{}". Register its files again with "uniform")",
                        circuit.id.id_in_project(), name_of(circuit.timing));
  return in_member("/timing", {ErrorCode::conflict, "the task needs uniform timing, but " + cause});
}

// A key's digest is allowed here. find_for_tasks() checks its circuit after the lookup.
base::Status check_may_name(const Caller& caller, const std::string& name) {
  if (name.starts_with("sha256:") || caller.may_use(name.substr(0, name.find_first_of("/@"))))
    return {};
  return Error{ErrorCode::permission_denied, "this token is for other circuits"};
}

// Reads a request without its inputs.
base::Result<RequestValues> read_head(const json& body, const Caller& caller,
                                      std::initializer_list<std::string_view> members) {
  RequestValues head;
  BodyReader reader;
  if (reader.is_object(body, "", members)) {
    head.circuit_type = reader.name(body, "circuit_type");
    head.options = read_options(reader, body);
    head.options.labels = reader.labels(body);
    head.needs_uniform_timing = read_timing(reader, body);
    head.reduces_inputs = reader.flag(body, "reduce_inputs");
  }
  ZKP_CHECK(std::move(reader).status());
  ZKP_CHECK(check_may_name(caller, head.circuit_type));
  if (caller.is_visitor() && body.contains("options")) {
    return Error{ErrorCode::permission_denied, "options need an API key, not a token"};
  }
  // An application trusts the labels of its tasks, and anybody can become a visitor.
  if (caller.is_visitor() && !head.options.labels.empty()) {
    return Error{ErrorCode::permission_denied, "labels need an API key, not a token"};
  }
  return head;
}

base::Result<RequestValues> read_head_of_inputs(const json& body, const Caller& caller) {
  return read_head(body, caller,
                   {"circuit_type", "public_inputs", "private_inputs", "inputs", "options",
                    "labels", "timing", "reduce_inputs"});
}

bool is_family(const proofs::Checker& checker, std::string_view name) {
  return std::ranges::any_of(checker.families(), [&](const proofs::FamilyInfo& family) {
    return family.entry.name == name;
  });
}

base::Result<Circuit> find_registered(const std::string& name, const KnownCircuits& circuits) {
  auto found = circuits.find_registered(name);
  if (found.ok() || found.error().code != ErrorCode::not_found) return found;
  return in_member("/circuit_type", std::move(found).error());
}

// Reads the member `inputs`: the values of the circuit's input signals, like circom's input.json.
base::Result<ProofRequest> read_signals(const json& body, const Circuit& circuit,
                                        const RequestValues& head, const proofs::Checker& checker) {
  const auto inputs = body.find("inputs");
  if (inputs == body.end() || body.contains("public_inputs") || body.contains("private_inputs")) {
    return Error{ErrorCode::invalid_argument,
                 "want inputs, an object of the circuit's input signals, and no other form",
                 {{"/inputs", "want an object of the circuit's input signals"}}};
  }
  const base::SecretBytes signals = base::write_json(*inputs);
  auto checked = checker.check_inputs(signals.reveal(), circuit.inputs, circuit.proof_system,
                                      {.reduces = head.reduces_inputs, .pads = true});
  if (!checked.ok()) return in_member("/inputs", std::move(checked).error());
  ZKP_TRY(ProofRequest request,
          make_request(circuit, InputKind::signals, std::move(checked->padded), checker));
  request.values.inputs = checked->digest;
  for (auto& [pointer, detail] : checked->warnings) {
    request.warnings.push_back({"/inputs" + pointer, std::move(detail)});
  }
  if (checked->signals != circuit.inputs) {
    request.named_inputs = std::move(checked->signals);
    for (statement::InputSignal& signal : request.named_inputs) signal.dimensions.reset();
  }
  return request;
}

}  // namespace

base::Result<Circuit> find_for_tasks(const CircuitDirectory& directory, const Caller& caller,
                                     const std::string& name) {
  ZKP_TRY(Circuit circuit, directory.find_registered(caller.project, name, caller.circuits));
  if (!caller.may_use(circuit.id.name().name)) {
    return Error{ErrorCode::not_found, fmt::format("there is no key {}", name)};
  }
  ZKP_CHECK(check_takes_tasks(circuit));
  return circuit;
}

KnownCircuits known_circuits(const proofs::Checker& checker, const CircuitDirectory& directory,
                             const Caller& caller) {
  return {checker, std::bind_front(find_for_tasks, std::cref(directory), std::cref(caller)),
          caller};
}

base::Result<ProofRequest> make_request(const Circuit& circuit, InputKind kind,
                                        base::SecretBytes inputs, const proofs::Checker& checker) {
  const statement::Statement statement{circuit.id, kind};
  ZKP_TRY(auto expected, checker.expected_signals(statement, inputs.reveal(), key_of(circuit)));
  return ProofRequest{.statement = statement,
                      .key_digest = circuit.key_digest,
                      .program_digest = circuit.program_digest,
                      .inputs = std::move(inputs),
                      .expected = std::move(expected),
                      .warnings = warnings_about(circuit)};
}

base::Result<ProofRequest> parse_proof_request(std::string_view text,
                                               const KnownCircuits& circuits) {
  ZKP_TRY(json parsed, base::parse_json(text));
  const base::Wiped wiped(std::move(parsed));
  return read_proof_request(*wiped, circuits);
}

base::Result<ProofRequest> read_proof_request(const json& body, const KnownCircuits& circuits) {
  ZKP_TRY(const RequestValues head, read_head_of_inputs(body, circuits.caller));
  const auto read = [&]() -> base::Result<ProofRequest> {
    if (is_family(circuits.checker, head.circuit_type)) {
      ZKP_TRY(auto found, circuits.checker.read_request(head.circuit_type, body));
      const Circuit circuit{.id = std::move(found.circuit)};
      ZKP_CHECK(check_timing(head.needs_uniform_timing, circuit));
      ZKP_TRY(auto request,
              make_request(circuit, InputKind::signals, std::move(found.inputs), circuits.checker));
      request.values.inputs = found.digest;
      return request;
    }
    ZKP_TRY(const Circuit circuit, find_registered(head.circuit_type, circuits));
    ZKP_CHECK(check_timing(head.needs_uniform_timing, circuit));
    return read_signals(body, circuit, head, circuits.checker);
  };
  ZKP_TRY(ProofRequest request, read());
  request.options = head.options;
  request.values = {head.circuit_type, head.options, request.values.inputs};
  return request;
}

std::string RequestValues::fingerprint(const Fingerprints& fingerprints) const {
  std::string text = fmt::format("values {} {} {} {} {}", base::to_hex(inputs), options.priority,
                                 options.max_attempts,
                                 options.deadline ? options.deadline->count() : 0, circuit_type);
  if (!options.labels.empty())
    text = fmt::format("labels\n{}\n\n{}", task::labels_to_text(options.labels), text);
  return fingerprints.compute(base::as_bytes(text));
}

base::Result<std::string> fingerprint_of_values(const json& body, const task::Task& earlier,
                                                const KnownCircuits& circuits,
                                                const Fingerprints& fingerprints) {
  const auto read = [&]() -> base::Result<RequestValues> {
    ZKP_TRY(RequestValues values, read_head_of_inputs(body, circuits.caller));
    if (is_family(circuits.checker, values.circuit_type)) {
      ZKP_TRY(const auto found, circuits.checker.read_request(values.circuit_type, body));
      values.inputs = found.digest;
      return values;
    }
    // The name may mean a later version by now, which can have other inputs.
    ZKP_TRY(const Circuit circuit,
            circuits.find_registered(earlier.statement.circuit.id_in_project()));
    ZKP_TRY(const ProofRequest request, read_signals(body, circuit, values, circuits.checker));
    values.inputs = request.values.inputs;
    return values;
  };
  const auto values = read();
  if (values.ok()) return values->fingerprint(fingerprints);
  const ErrorCode code = values.error().code;
  if (code == ErrorCode::unavailable || code == ErrorCode::too_large) return values.error();
  return std::string();
}

std::vector<base::ErrorDetail> warnings_about(const Circuit& circuit) {
  if (circuit.id.registered() == nullptr || label_of(circuit) != statement::SetupKind::insecure) {
    return {};
  }
  return {{"/circuit_type", kInsecureKeyWarning}};
}

std::vector<base::ErrorDetail> repeat_warnings(const json& body, const KnownCircuits& circuits) {
  if (!body.contains("circuit_type") || !body["circuit_type"].is_string()) return {};
  if (is_family(circuits.checker, body["circuit_type"].get_ref<const std::string&>())) return {};
  auto request = read_proof_request(body, circuits);
  return request.ok() ? std::move(request->warnings) : std::vector<base::ErrorDetail>();
}

base::Result<Circuit> find_for_witness(const std::string& name, InputKind kind,
                                       const KnownCircuits& circuits) {
  ZKP_CHECK(check_may_name(circuits.caller, name));
  if (is_family(circuits.checker, name.substr(0, name.find('/')))) {
    auto shape = statement::Shape::parse(name);
    base::Status status = shape.ok() ? circuits.checker.check_shape(*shape) : shape.error();
    if (!status.ok()) return in_member("/circuit_type", std::move(status).error());
    return built_in_circuit(*shape, circuits.checker);
  }
  ZKP_TRY(Circuit circuit, find_registered(name, circuits));
  const std::string_view protocol = statement::protocol_of(circuit.proof_system);
  if (kind != InputKind::share || protocol == statement::kGroth16) return circuit;
  return in_member("/share",
                   {ErrorCode::invalid_argument,
                    fmt::format("private proving needs a key for groth16, but that of {} is for {}",
                                circuit.id.id_in_project(), protocol)});
}

base::Result<RequestValues> parse_witness_values(std::string_view text, const Caller& caller) {
  ZKP_TRY(const json body, base::parse_json(text));
  return read_head(body, caller, {"circuit_type", "options", "labels", "timing", "reduce_inputs"});
}

base::Result<WitnessTask> parse_witness_task(std::string_view text, InputKind kind,
                                             const KnownCircuits& circuits) {
  ZKP_TRY(const RequestValues head, parse_witness_values(text, circuits.caller));
  ZKP_TRY(Circuit circuit, find_for_witness(head.circuit_type, kind, circuits));
  ZKP_CHECK(check_timing(head.needs_uniform_timing, circuit));
  return WitnessTask{std::move(circuit), kind, head.options};
}

base::Result<ProofRequest> request_with_witness(const WitnessTask& task, base::SecretBytes witness,
                                                const proofs::Checker& checker) {
  const base::Status fits = check_witness_size(task.circuit, name_of(task.kind), witness.size());
  auto request =
      fits.ok() ? make_request(task.circuit, task.kind, std::move(witness), checker) : fits.error();
  if (!request.ok())
    return in_member(std::string("/") + name_of(task.kind), std::move(request).error());
  request->options = task.options;
  return request;
}

ProofRequest request_with_upload(const WitnessTask& task, store::Upload upload) {
  ProofRequest request{.statement = {task.circuit.id, task.kind},
                       .expected = upload.expected,
                       .options = task.options};
  request.upload = std::move(upload);
  return request;
}

Error upload_of_other_circuit(const statement::CircuitId& actual, const std::string& wanted) {
  return {ErrorCode::conflict, fmt::format("the upload is for the circuit {}, not for {}",
                                           actual.id_in_project(), wanted)};
}

base::Result<UploadTask> read_upload_task(const json& body, const Caller& caller) {
  ZKP_TRY(RequestValues head,
          read_head(body, caller,
                    {"circuit_type", "upload_id", "options", "labels", "timing", "reduce_inputs"}));
  const json& text = body.at("upload_id");
  const auto id = task::TaskId::parse(text.is_string() ? text.get<std::string>() : "");
  if (!id.ok())
    return in_member("/upload_id", {ErrorCode::invalid_argument, "want the id of an upload"});
  return UploadTask{*id, std::move(head.circuit_type), head.options, head.needs_uniform_timing};
}

base::Result<ProofRequest> request_with_upload(const UploadTask& task, store::Upload upload,
                                               const KnownCircuits& circuits) {
  const auto kind = statement::parse_input_kind(upload.kind);
  if (!kind.ok() || !upload.circuit) {
    return in_member("/upload_id",
                     {ErrorCode::invalid_argument,
                      "want the upload of a witness or a share, got a " + upload.kind});
  }
  ZKP_TRY(Circuit circuit, find_for_witness(task.circuit_type, *kind, circuits));
  if (circuit.id != *upload.circuit)
    return upload_of_other_circuit(*upload.circuit, circuit.id.id_in_project());
  ZKP_CHECK(check_timing(task.needs_uniform_timing, circuit));
  return request_with_upload(WitnessTask{std::move(circuit), *kind, task.options},
                             std::move(upload));
}

}  // namespace zkp::cluster::gateway
