#include "cluster/rpc/statement_message.h"

namespace zkp::cluster::rpc {

v1::Statement write_statement(const statement::Statement& statement) {
  v1::Statement message;
  message.set_circuit_id(statement.circuit.to_string());
  message.set_inputs(name_of(statement.inputs));
  return message;
}

base::Result<statement::Statement> read_statement(const v1::Statement& message) {
  statement::Statement statement;
  ZKP_TRY(statement.circuit, statement::CircuitId::parse(message.circuit_id()));
  ZKP_TRY(statement.inputs, statement::parse_input_kind(message.inputs()));
  return statement;
}

}  // namespace zkp::cluster::rpc
