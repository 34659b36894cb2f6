#include "cluster/coordinator/messages.h"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "cluster/rpc/stages_message.h"

namespace zkp::cluster::coordinator {
namespace {

using base::Result;
using statement::CircuitId;
using task::WorkerId;

constexpr std::size_t kMaxNameBytes = 128;
constexpr std::uint32_t kMaxSlots = 1024;
constexpr int kMaxListed = 4096, kMaxProofSystems = 64;
constexpr std::size_t kMaxMessageBytes = 500;  // A worker's error message is cut to this size.

base::Error invalid_message(std::string_view what) {
  return {base::ErrorCode::invalid_argument, fmt::format("a worker's message: {}", what)};
}

bool is_name(std::string_view text) {
  return !text.empty() && text.size() <= kMaxNameBytes &&
         std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; });
}

// Truncates the text to at most `max` bytes, without splitting a UTF-8 character.
std::string truncate_utf8(std::string text, std::size_t max) {
  if (text.size() <= max) return text;
  while (max > 0 && (static_cast<unsigned char>(text[max]) & 0xc0) == 0x80) --max;
  text.resize(max);
  return text;
}

Result<task::AttemptRef> read_ref(const v1::AttemptRef& ref) {
  ZKP_TRY(const task::TaskId task, task::TaskId::parse(ref.task_id()));
  if (ref.attempt() == 0) return invalid_message("attempts are counted from 1");
  return task::AttemptRef{
      task, {ref.attempt()}, base::Trace::parse(ref.traceparent()).value_or(base::Trace())};
}

template <class Field>
Result<std::vector<task::AttemptRef>> read_refs(const Field& field) {
  if (field.size() > kMaxListed) return invalid_message("it lists too many attempts");
  std::vector<task::AttemptRef> refs;
  for (const v1::AttemptRef& ref : field) {
    ZKP_TRY(refs.emplace_back(), read_ref(ref));
  }
  return refs;
}

template <class Field>
Result<std::vector<CircuitId>> read_circuits(const Field& field) {
  if (field.size() > kMaxListed) return invalid_message("it lists too many circuits");
  std::vector<CircuitId> circuits;
  for (const std::string& circuit : field) {
    ZKP_TRY(circuits.emplace_back(), CircuitId::parse(circuit));
  }
  return circuits;
}

Result<scheduler::Event> read_heartbeat(const WorkerId& worker, const v1::Heartbeat& heartbeat) {
  if (heartbeat.progress_size() > kMaxListed) return invalid_message("it lists too many attempts");
  scheduler::Heartbeat event{.worker = worker,
                             .setup_idle = base::Duration(heartbeat.setup_idle_ms()),
                             .disk_delay = base::Duration(heartbeat.disk_delay_ms()),
                             .keys_in_memory = heartbeat.keys_in_memory()};
  for (const v1::Heartbeat::Progress& progress : heartbeat.progress()) {
    ZKP_TRY(const auto ref, read_ref(progress.ref()));
    event.progress.push_back({ref, progress.fraction()});
    if (progress.idle_ms() > 0) event.idle[ref] = base::Duration(progress.idle_ms());
  }
  ZKP_TRY(event.setups, read_circuits(heartbeat.setups()));
  return scheduler::Event(std::move(event));
}

Result<scheduler::Event> read_failed(const WorkerId& worker, v1::Failed& failed) {
  ZKP_TRY(const auto ref, read_ref(failed.ref()));
  const auto code = task::parse_failure_code(failed.code());
  return scheduler::Event(scheduler::AttemptFailed{
      worker,
      ref,
      {code.ok() ? *code : task::FailureCode::internal,
       truncate_utf8(std::move(*failed.mutable_message()), kMaxMessageBytes)}});
}

}  // namespace

Result<scheduler::WorkerJoined> read_hello(const v1::Hello& hello) {
  if (!is_name(hello.worker_id()))
    return invalid_message("its id must be 1 to 128 printable characters");
  if (hello.slots() == 0 || hello.slots() > kMaxSlots)
    return invalid_message("it must have 1 to 1024 slots");
  if (hello.loaded_keys_size() > kMaxListed) return invalid_message("it lists too many keys");
  if (hello.proof_systems_size() > kMaxProofSystems ||
      !std::ranges::all_of(hello.proof_systems(), is_name)) {
    return invalid_message("want the names of at most 64 proof systems");
  }
  scheduler::WorkerJoined event{
      .worker = {hello.worker_id()},
      .version = truncate_utf8(hello.version(), kMaxNameBytes),
      .kernels = truncate_utf8(hello.kernels(), kMaxNameBytes),
      .slots = hello.slots(),
      .memory_bytes = hello.memory_bytes(),
      .proof_systems = {hello.proof_systems().begin(), hello.proof_systems().end()},
      .draining = hello.draining(),
      .process_id = truncate_utf8(hello.process_id(), kMaxNameBytes)};
  for (const std::string& digest : hello.loaded_keys()) {
    if (!is_name(digest)) return invalid_message("that is no key's digest");
    event.loaded_keys.push_back(digest);
  }
  ZKP_TRY(event.running, read_refs(hello.running()));
  ZKP_TRY(event.queued, read_refs(hello.queued()));
  ZKP_TRY(event.finished, read_refs(hello.finished()));
  ZKP_TRY(event.setups_running, read_circuits(hello.setups_running()));
  return event;
}

Result<scheduler::Event> read_event(const WorkerId& worker, v1::WorkerEvent event) {
  switch (event.event_case()) {
    case v1::WorkerEvent::kHeartbeat:
      return read_heartbeat(worker, event.heartbeat());
    case v1::WorkerEvent::kStarted: {
      ZKP_TRY(const auto ref, read_ref(event.started().ref()));
      return scheduler::Event(scheduler::AttemptStarted{worker, ref});
    }
    case v1::WorkerEvent::kReturned: {
      ZKP_TRY(const auto ref, read_ref(event.returned().ref()));
      return scheduler::Event(scheduler::AttemptReturned{worker, ref});
    }
    case v1::WorkerEvent::kSucceeded: {
      v1::Succeeded& succeeded = *event.mutable_succeeded();
      ZKP_TRY(const auto ref, read_ref(succeeded.ref()));
      return scheduler::Event(
          scheduler::AttemptSucceeded{worker,
                                      ref,
                                      {std::move(*succeeded.mutable_proof_json()),
                                       std::move(*succeeded.mutable_public_signals_json()),
                                       std::move(*succeeded.mutable_receipt())},
                                      rpc::read_stages(succeeded)});
    }
    case v1::WorkerEvent::kFailed:
      return read_failed(worker, *event.mutable_failed());
    case v1::WorkerEvent::kDraining:
      return scheduler::Event(scheduler::WorkerDraining{worker});
    case v1::WorkerEvent::kSetupSucceeded: {
      const v1::SetupSucceeded& setup = event.setup_succeeded();
      ZKP_TRY(CircuitId circuit, CircuitId::parse(setup.circuit_id()));
      if (!is_name(setup.r1cs_digest()) || !is_name(setup.zkey_digest())) {
        return invalid_message("a set-up needs two digests");
      }
      return scheduler::Event(scheduler::SetupSucceeded{
          worker, std::move(circuit), setup.r1cs_digest(), setup.zkey_digest(), setup.secrets()});
    }
    case v1::WorkerEvent::kSetupFailed: {
      ZKP_TRY(CircuitId circuit, CircuitId::parse(event.setup_failed().circuit_id()));
      return scheduler::Event(
          scheduler::SetupFailed{worker, std::move(circuit),
                                 truncate_utf8(event.setup_failed().message(), kMaxMessageBytes)});
    }
    default:
      return invalid_message("unknown, or a second Hello");
  }
}

v1::AttemptRef write_ref(const task::AttemptRef& ref) {
  v1::AttemptRef message;
  message.set_task_id(ref.task.to_string());
  message.set_attempt(ref.attempt.value);
  message.set_traceparent(ref.trace.to_string());
  return message;
}

v1::Instruction write_cancel(const task::AttemptRef& ref) {
  v1::Instruction instruction;
  *instruction.mutable_cancel()->mutable_ref() = write_ref(ref);
  return instruction;
}

v1::Instruction write_recall(const task::AttemptRef& ref) {
  v1::Instruction instruction;
  *instruction.mutable_recall()->mutable_ref() = write_ref(ref);
  return instruction;
}

v1::Instruction write_ack(const task::AttemptRef& ref) {
  v1::Instruction instruction;
  *instruction.mutable_ack()->mutable_ref() = write_ref(ref);
  return instruction;
}

v1::Instruction write_setup(const CircuitId& circuit) {
  v1::Instruction instruction;
  instruction.mutable_setup()->set_circuit_id(circuit.to_string());
  return instruction;
}

v1::Instruction write_cancel_setup(const CircuitId& circuit) {
  v1::Instruction instruction;
  instruction.mutable_cancel_setup()->set_circuit_id(circuit.to_string());
  return instruction;
}

v1::Instruction write_redirect(const std::string& leader_address) {
  v1::Instruction instruction;
  instruction.mutable_redirect()->set_leader_address(leader_address);
  return instruction;
}

v1::Instruction write_refused(const std::string& reason) {
  v1::Instruction instruction;
  instruction.mutable_refused()->set_reason(reason);
  return instruction;
}

}  // namespace zkp::cluster::coordinator
