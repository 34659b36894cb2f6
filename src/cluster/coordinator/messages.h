#pragma once

#include "base/result.h"
#include "cluster/coordinator/scheduler/effects.h"
#include "zkp/v1/worker.pb.h"

// Converts workers' messages to scheduler events, and the scheduler's effects to instructions.
// Messages are validated here; the coordinator closes the connection after an invalid one.
namespace zkp::cluster::coordinator {

// Fails with invalid_argument if an id is malformed, or if a number or a list is too large.
base::Result<scheduler::WorkerJoined> read_hello(const v1::Hello& hello);

// Parses any event except Hello.
base::Result<scheduler::Event> read_event(const task::WorkerId& worker, v1::WorkerEvent event);

v1::AttemptRef write_ref(const task::AttemptRef& ref);
v1::Instruction write_cancel(const task::AttemptRef& ref);
v1::Instruction write_recall(const task::AttemptRef& ref);
v1::Instruction write_ack(const task::AttemptRef& ref);
v1::Instruction write_setup(const statement::CircuitId& circuit);
v1::Instruction write_cancel_setup(const statement::CircuitId& circuit);
v1::Instruction write_redirect(const std::string& leader_address);
v1::Instruction write_refused(const std::string& reason);

}  // namespace zkp::cluster::coordinator
