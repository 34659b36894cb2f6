#pragma once

#include <utility>

#include "base/result.h"
#include "cluster/worker/machine/state_machine.h"
#include "zkp/v1/worker.pb.h"

// Converts between the state machine's types and the messages of api/zkp/v1/worker.proto.
namespace zkp::cluster::worker {

using machine::AttemptRef;
using machine::AttemptResult;
using machine::Success;

v1::WorkerEvent write_message(const machine::Message& message);
v1::Hello write_hello(const task::WorkerJoined& hello);

// Parses any instruction except Redirect and Refused. Fails with invalid_argument if it is invalid.
base::Result<machine::Event> read_instruction(const v1::Instruction& instruction);

// These convert a result to and from the message that the leader gets and that is kept on disk.
v1::WorkerEvent write_result(const AttemptRef& ref, const AttemptResult& result);
base::Result<std::pair<AttemptRef, AttemptResult>> read_result(v1::WorkerEvent event);

}  // namespace zkp::cluster::worker
