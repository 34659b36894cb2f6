#include "cluster/worker/messages.h"

#include <algorithm>
#include <chrono>
#include <limits>

#include "cluster/protocol_version/protocol_version.h"
#include "cluster/rpc/stages_message.h"

namespace zkp::cluster::worker {
namespace {

using base::Error;
using base::ErrorCode;
using statement::CircuitId;

v1::AttemptRef write_ref(const AttemptRef& ref) {
  v1::AttemptRef message;
  message.set_task_id(ref.task.to_string());
  message.set_attempt(ref.attempt.value);
  message.set_traceparent(ref.trace.to_string());
  return message;
}

base::Result<AttemptRef> read_ref(const v1::AttemptRef& ref) {
  ZKP_TRY(const task::TaskId task, task::TaskId::parse(ref.task_id()));
  return AttemptRef{
      task, {ref.attempt()}, base::Trace::parse(ref.traceparent()).value_or(base::Trace())};
}

std::uint32_t write_ms(base::Duration time) {
  return static_cast<std::uint32_t>(
      std::min<std::int64_t>(time.count(), std::numeric_limits<std::uint32_t>::max()));
}

struct WriteMessage {
  v1::WorkerEvent operator()(const task::Heartbeat& message) const {
    v1::WorkerEvent event;
    v1::Heartbeat& heartbeat = *event.mutable_heartbeat();
    for (const task::Progress& progress : message.progress) {
      v1::Heartbeat::Progress& written = *heartbeat.add_progress();
      *written.mutable_ref() = write_ref(progress.ref);
      written.set_fraction(progress.fraction);
      const auto idle = message.idle.find(progress.ref);
      if (idle != message.idle.end()) written.set_idle_ms(write_ms(idle->second));
    }
    heartbeat.set_setup_idle_ms(write_ms(message.setup_idle));
    heartbeat.set_disk_delay_ms(write_ms(message.disk_delay));
    for (const CircuitId& circuit : message.setups) heartbeat.add_setups(circuit.to_string());
    return event;
  }
  v1::WorkerEvent operator()(const task::WorkerDraining& /*message*/) const {
    v1::WorkerEvent event;
    event.mutable_draining();
    return event;
  }
  v1::WorkerEvent operator()(const task::AttemptStarted& message) const {
    v1::WorkerEvent event;
    *event.mutable_started()->mutable_ref() = write_ref(message.ref);
    return event;
  }
  v1::WorkerEvent operator()(const task::AttemptReturned& message) const {
    v1::WorkerEvent event;
    *event.mutable_returned()->mutable_ref() = write_ref(message.ref);
    return event;
  }
  v1::WorkerEvent operator()(const task::AttemptSucceeded& message) const {
    return write_result(message.ref, Success{message.proof, message.stages});
  }
  v1::WorkerEvent operator()(const task::AttemptFailed& message) const {
    return write_result(message.ref, message.failure);
  }
  v1::WorkerEvent operator()(const task::SetupSucceeded& message) const {
    v1::WorkerEvent event;
    event.mutable_setup_succeeded()->set_circuit_id(message.circuit.to_string());
    event.mutable_setup_succeeded()->set_r1cs_digest(message.r1cs_digest);
    event.mutable_setup_succeeded()->set_zkey_digest(message.zkey_digest);
    event.mutable_setup_succeeded()->set_secrets(message.secrets);
    return event;
  }
  v1::WorkerEvent operator()(const task::SetupFailed& message) const {
    v1::WorkerEvent event;
    event.mutable_setup_failed()->set_circuit_id(message.circuit.to_string());
    event.mutable_setup_failed()->set_message(message.message);
    return event;
  }
};

}  // namespace

v1::WorkerEvent write_message(const machine::Message& message) {
  return std::visit(WriteMessage{}, message);
}

v1::Hello write_hello(const task::WorkerJoined& hello) {
  v1::Hello message;
  message.set_protocol(protocol_version());
  message.set_worker_id(hello.worker.value);
  message.set_version(hello.version);
  message.set_kernels(hello.kernels);
  message.set_slots(static_cast<std::uint32_t>(hello.slots));
  message.set_memory_bytes(hello.memory_bytes);
  message.set_draining(hello.draining);
  for (const std::string& system : hello.proof_systems) message.add_proof_systems(system);
  for (const std::string& digest : hello.loaded_keys) message.add_loaded_keys(digest);
  for (const AttemptRef& ref : hello.running) *message.add_running() = write_ref(ref);
  for (const AttemptRef& ref : hello.queued) *message.add_queued() = write_ref(ref);
  for (const AttemptRef& ref : hello.finished) *message.add_finished() = write_ref(ref);
  for (const auto& circuit : hello.setups_running) message.add_setups_running(circuit.to_string());
  return message;
}

base::Result<machine::Event> read_instruction(const v1::Instruction& instruction) {
  using Event = machine::Event;
  switch (instruction.instruction_case()) {
    case v1::Instruction::kWelcome:
      return Event(
          machine::Welcomed{{instruction.welcome().term()},
                            std::chrono::milliseconds(instruction.welcome().heartbeat_ms())});
    case v1::Instruction::kAssign: {
      ZKP_TRY(const AttemptRef ref, read_ref(instruction.assign().ref()));
      return Event(machine::Assigned{ref});
    }
    case v1::Instruction::kCancel: {
      ZKP_TRY(const AttemptRef ref, read_ref(instruction.cancel().ref()));
      return Event(machine::Cancelled{ref});
    }
    case v1::Instruction::kRecall: {
      ZKP_TRY(const AttemptRef ref, read_ref(instruction.recall().ref()));
      return Event(machine::Recalled{ref});
    }
    case v1::Instruction::kAck: {
      ZKP_TRY(const AttemptRef ref, read_ref(instruction.ack().ref()));
      return Event(machine::Acknowledged{ref});
    }
    case v1::Instruction::kDrain:
      return Event(machine::DrainOrdered{});
    case v1::Instruction::kSetup: {
      ZKP_TRY(auto circuit, CircuitId::parse(instruction.setup().circuit_id()));
      return Event(machine::SetupRequested{std::move(circuit)});
    }
    case v1::Instruction::kCancelSetup: {
      ZKP_TRY(auto circuit, CircuitId::parse(instruction.cancel_setup().circuit_id()));
      return Event(machine::SetupCancelled{std::move(circuit)});
    }
    default:
      return Error{ErrorCode::invalid_argument, "this worker does not know the instruction"};
  }
}

v1::WorkerEvent write_result(const AttemptRef& ref, const AttemptResult& result) {
  v1::WorkerEvent event;
  if (const auto* success = std::get_if<Success>(&result)) {
    v1::Succeeded& succeeded = *event.mutable_succeeded();
    *succeeded.mutable_ref() = write_ref(ref);
    succeeded.set_proof_json(success->proof.proof_json);
    succeeded.set_public_signals_json(success->proof.public_signals_json);
    succeeded.set_receipt(success->proof.receipt);
    if (success->stages) rpc::write_stages(*success->stages, succeeded);
  } else {
    const auto& failure = std::get<task::Failure>(result);
    *event.mutable_failed()->mutable_ref() = write_ref(ref);
    event.mutable_failed()->set_code(task::name_of(failure.code));
    event.mutable_failed()->set_message(failure.message);
  }
  return event;
}

base::Result<std::pair<AttemptRef, AttemptResult>> read_result(v1::WorkerEvent event) {
  if (event.has_succeeded()) {
    v1::Succeeded& succeeded = *event.mutable_succeeded();
    ZKP_TRY(const AttemptRef ref, read_ref(succeeded.ref()));
    task::JsonProof proof{std::move(*succeeded.mutable_proof_json()),
                          std::move(*succeeded.mutable_public_signals_json()),
                          std::move(*succeeded.mutable_receipt())};
    return std::pair(ref, AttemptResult(Success{std::move(proof), rpc::read_stages(succeeded)}));
  }
  if (event.has_failed()) {
    v1::Failed& failed = *event.mutable_failed();
    ZKP_TRY(const AttemptRef ref, read_ref(failed.ref()));
    ZKP_TRY(const task::FailureCode code, task::parse_failure_code(failed.code()));
    return std::pair(ref, AttemptResult(task::Failure{code, std::move(*failed.mutable_message())}));
  }
  return Error{ErrorCode::data_loss, "it holds no result"};
}

}  // namespace zkp::cluster::worker
