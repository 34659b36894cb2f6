#pragma once

#include "apps/zkp/shared/curve_tools.h"
#include "apps/zkp/shared/witness_sources.h"
#include "project/manifest.h"

// The work of a build after circom's. A step returns the warning that each later build repeats, or an
// empty text. REQUIRES: the circuit is compiled.
namespace zkp::apps {

// Says where the explanations of failures find the circuit's source files.
SourceArguments sources_of(const project::ProjectCircuit& circuit);

void say_about(const project::ProjectCircuit& circuit, const std::string& text);

// Returns the inputs of a few tests that expect a witness, as JSON.
std::vector<std::string> example_inputs_of(const project::ProjectCircuit& circuit);

// Removes what was made from earlier constraints, so that nobody uses it after a build that fails.
base::Result<std::string> remove_derived_files(const project::ProjectCircuit& circuit);

// Prints what the checker of circuits finds, and fails if it proves a fault. A thorough check fails for a warning too.
base::Result<std::string> check_built_circuit(const project::ProjectCircuit& circuit,
                                              std::span<const std::string> examples,
                                              bool is_thorough,
                                              const cli::Environment& environment);

base::Result<std::string> write_key_for_development(const project::ProjectCircuit& circuit,
                                                    const cli::Environment& environment);

// Writes the verification key and the contract. A named key with flaws gets no contract, unless that is allowed.
base::Result<std::string> write_verifier_files(const project::ProjectCircuit& circuit,
                                               std::span<const std::string> public_signals,
                                               bool allows_insecure);
base::Result<std::string> write_types(const project::ProjectCircuit& circuit,
                                      std::span<const std::string> public_signals);

}  // namespace zkp::apps
