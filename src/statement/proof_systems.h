#pragma once

#include <set>
#include <string>

// The network knows a proof system only by its name, which is "protocol" in keys and proofs. It
// compares a circuit's proof system with those that a worker supports (docs/decisions/0045).
namespace zkp::statement {

// Built-in circuits, secret shares, and everything that names no proof system use Groth16.
inline constexpr const char* kGroth16 = "groth16";

using ProofSystems = std::set<std::string, std::less<>>;

// Returns the systems of a worker that announces `names`. Workers of release 2 announce none.
template <class Names>
ProofSystems announced_systems(const Names& names) {
  return names.empty() ? ProofSystems{kGroth16} : ProofSystems(names.begin(), names.end());
}

}  // namespace zkp::statement
