#pragma once

#include <set>
#include <string>

// The network knows a proof system by its name only: "protocol" in its keys and proofs. It compares the
// name of a circuit with those of a worker (docs/decisions/0045).
namespace zkp::statement {

// Of built-in circuits, of shares, and of everything that names no proof system.
inline constexpr const char* kGroth16 = "groth16";

using ProofSystems = std::set<std::string, std::less<>>;

// What a worker knows that announces these names. One of release 2 announces none.
template <class Names>
ProofSystems announced_systems(const Names& names) {
  return names.empty() ? ProofSystems{kGroth16} : ProofSystems(names.begin(), names.end());
}

}  // namespace zkp::statement
