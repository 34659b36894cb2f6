#pragma once

#include "project/toml_document.h"

namespace zkp::project {

// What zkp.lock says about one circuit. It is the same on every machine, so it has no development key.
struct LockedCircuit {
  std::string compiler, options, main_component;
  std::map<std::string, std::string> sources;  // The digests, by paths from the project's folder.
  std::map<std::string, std::string> results =
      {};  // The digests of r1cs, sym, wasm, and a named key.
  std::vector<std::string> public_signals = {};

  friend bool operator==(const LockedCircuit&, const LockedCircuit&) = default;
};

using LockedCircuits = std::map<std::string, LockedCircuit>;

inline constexpr const char* kLockFileName = "zkp.lock";

base::Result<LockedCircuits> read_lock(const TomlDocument& document);
std::string write_lock(const LockedCircuits& circuits);

// These return a line for each difference: in what a circuit is made from, and in what comes of it.
std::vector<std::string> compare_recipes(const LockedCircuit& locked, const LockedCircuit& now);
std::vector<std::string> compare_results(const LockedCircuit& locked, const LockedCircuit& now);

}  // namespace zkp::project
