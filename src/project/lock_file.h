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

struct LockFile {
  std::map<std::string, LockedCircuit> circuits;
  // A key of Groth16 hides a part of its constraints. So this has the digest of the constraints of each
  // setup that the project has seen, by a digest that all keys of that setup share. It only grows.
  // The word "assumed" comes before a digest that nothing has confirmed.
  std::map<std::string, std::string> setups = {};

  friend bool operator==(const LockFile&, const LockFile&) = default;
};

inline constexpr const char* kLockFileName = "zkp.lock";

base::Result<LockFile> read_lock(const TomlDocument& document);
std::string write_lock(const LockFile& lock);

// These return a line for each difference: in what a circuit is made from, and in what comes of it.
std::vector<std::string> compare_recipes(const LockedCircuit& locked, const LockedCircuit& now);
std::vector<std::string> compare_results(const LockedCircuit& locked, const LockedCircuit& now);

}  // namespace zkp::project
