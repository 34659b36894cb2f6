#pragma once

#include <set>
#include <string>

#include "network/store/postgres/writer.h"
#include "network/store/store.h"

// Registrations, and what the circuits of projects take. store.h describes the functions.
namespace zkp::network::store::postgres {

Call register_circuit(const CircuitName& name, const Circuit& circuit, const Author& author,
                      const VersionTerms& terms);
base::Result<CircuitId> read_registered(const Rows& rows, const VersionTerms& terms);

base::Result<Inventory> inventory(Connection& connection, const ProjectId& project,
                                  const std::set<std::string>& digests);
base::Status charge_built_in(Connection& connection, const ProjectId& project,
                             const statement::Shape& shape, const BuiltInCharge& charge);

}  // namespace zkp::network::store::postgres
