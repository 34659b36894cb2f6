#pragma once

#include "cli/command/command.h"
#include "project/manifest.h"

// Lets a command take the name of a project's circuit in place of a path. A file of that name comes first.
namespace zkp::apps {

// A circuit with a fault has constraints, but no key.
enum class Needed : std::uint8_t { constraints, key };

// Builds what has changed of one circuit. Other builds can run again afterwards.
base::Status build_alone(const project::Manifest& manifest, const project::ProjectCircuit& circuit,
                         Needed needed, const cli::Environment& environment);

// Builds what has changed, and returns the circuit. Returns nothing if the argument is no name, or if
// there is no project. Fails with not_found if the project has no such circuit.
base::Result<std::optional<project::ProjectCircuit>> build_if_named(
    const std::string& argument, Needed needed, const cli::Environment& environment);

// Replaces a name by the path of the circuit's file. For the development key, that is the key in use.
base::Status resolve_name(std::string& argument, std::filesystem::path project::BuiltFiles::* file,
                          const cli::Environment& environment);

// Notes in the project's lock file that a key of Groth16 was made for these constraints.
base::Status note_setup(const std::filesystem::path& zkey, base::ByteView r1cs,
                        const cli::Environment& environment);

// Fails if the project's lock file knows that this key was made for other constraints than the circuit's.
base::Status refuse_by_lock(const project::ProjectCircuit& circuit,
                            const std::filesystem::path& zkey, const cli::Environment& environment);

// Fails with not_found if there is no project.
base::Result<project::Manifest> find_project();

}  // namespace zkp::apps
