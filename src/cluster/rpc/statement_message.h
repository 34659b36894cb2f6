#pragma once

#include "statement/statement.h"
#include "zkp/v1/worker.pb.h"

// Converts statements to and from protobuf. A malformed message gives `invalid_argument`.
namespace zkp::cluster::rpc {

v1::Statement write_statement(const statement::Statement& statement);
base::Result<statement::Statement> read_statement(const v1::Statement& message);

}  // namespace zkp::cluster::rpc
