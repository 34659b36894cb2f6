#pragma once

#include <filesystem>
#include <optional>

#include "project/toml_document.h"
#include "prover/tools/solidity/contract.h"

// What a zkp.toml says (docs/guides/projects.md). All paths here begin at the working folder.
namespace zkp::project {

inline constexpr const char* kManifestFile = "zkp.toml";

// The files that a build makes for one circuit.
struct BuiltFiles {
  BuiltFiles() = default;
  BuiltFiles(const std::filesystem::path& output, const std::string& circuit);

  std::filesystem::path folder, main, r1cs, sym, wasm, development_key, verification_key, contract,
      types;
};

struct ProjectCircuit {
  [[nodiscard]] const std::filesystem::path& key() const {
    return own_key.empty() ? built.development_key : own_key;
  }
  // Returns the file that circom is given.
  [[nodiscard]] const std::filesystem::path& main_file() const {
    return main_component.empty() ? source : built.main;
  }
  // Returns the same circuit with all its signals, whose files are in a folder of their own.
  [[nodiscard]] ProjectCircuit without_optimization() const;

  std::string name;
  std::filesystem::path source;
  std::string main_component;  // The statement that declares it, unless the source has that.
  std::vector<std::filesystem::path> libraries;    // The folders for includes, in their order.
  std::vector<std::string> options;                // The options of circom that change its results.
  std::filesystem::path tests, own_key, accepted;  // These are empty if the circuit has none.
  prover::tools::solidity::ContractOptions contract;
  BuiltFiles built;
};

struct Manifest {
  // Reads the zkp.toml of the working folder, or of the nearest folder above it that has one.
  static base::Result<std::optional<Manifest>> find();
  static base::Result<Manifest> from(const TomlDocument& document,
                                     const std::filesystem::path& root);

  // Fails with not_found, and lists the circuits.
  [[nodiscard]] base::Result<const ProjectCircuit*> circuit_named(const std::string& name) const;

  std::filesystem::path root, output;
  std::vector<ProjectCircuit> circuits;  // They are sorted by name.
};

// A name is a letter, and then up to 47 letters, digits, '_' or '-'. So it is no option and no path.
bool is_circuit_name(std::string_view name);

// Returns the folders node_modules in `root` and above it, nearest first, where Node finds packages.
std::vector<std::filesystem::path> package_folders(const std::filesystem::path& root);

}  // namespace zkp::project
