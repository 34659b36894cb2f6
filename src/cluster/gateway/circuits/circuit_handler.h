#pragma once

#include <nlohmann/json.hpp>

#include "cluster/gateway/lookup/circuit_directory.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Serves the routes that read circuits, verification keys and Solidity verifiers. A family is a
// built-in circuit that exists in several sizes. Calls block. Thread-safe.
class CircuitHandler {
 public:
  // REQUIRES: the arguments outlive the handler.
  CircuitHandler(const CircuitDirectory& directory, store::Store& store,
                 const proofs::Checker& checker)
      : directory_(directory), store_(store), checker_(checker) {}

  using Request = io::http::Request;
  using Reply = base::Result<io::http::Response>;
  Reply list(const Request& request);
  // Returns a family or a circuit. The path parameters are `type` and, optionally, `sizes`. The
  // type can also contain the sizes or a version ("merkle_tree/3,2", "vote@2").
  Reply get(const Request& request);
  // These take the path parameters of get(). The sizes can also be in the query: ?shape=3,2.
  Reply verification_key(const Request& request);
  Reply solidity_verifier(const Request& request);
  // These find the key by the path parameter `digest`, even if its circuit has been deleted.
  Reply verification_key_of_digest(const Request& request);
  Reply solidity_verifier_of_digest(const Request& request);

 private:
  base::Result<store::Circuit> find_by_digest(const Request& request);
  // Returns the latest versions of a registered circuit, or the known sizes of a family.
  base::Result<std::vector<store::Circuit>> circuits_of(const statement::CircuitName& name);
  base::Result<nlohmann::ordered_json> family_with_circuits(const proofs::FamilyInfo& family);
  base::Result<store::Circuit> find_ready(const Request& request);
  Reply get_registered(const Request& request, const std::string& name);
  Reply exported_key_of(const store::Circuit& circuit) const;
  Reply solidity_of(const Request& request, const store::Circuit& circuit) const;

  const CircuitDirectory& directory_;
  store::Store& store_;
  const proofs::Checker& checker_;
};

}  // namespace zkp::cluster::gateway
