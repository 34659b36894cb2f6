#pragma once

#include <optional>
#include <span>

#include "prover/witness/circom/inputs.h"
#include "statement/input_signal.h"

// Finds out the names of a circuit's input signals, of which the witness program has only hashes.
namespace zkp::prover::witness {

// Checks that the inputs are for a circuit with these signals, in the way of snarkjs: only the
// number of a signal's values matters, not how their lists are nested. Returns the signals; those
// without a name get it, and their dimensions, from the inputs. A bus counts as a list; of its
// fields, only the number of all values is checked.
// invalid_argument with the pointer of each name that is unknown or missing, has another number of
// values, or the same hash as a name before it. Accepts everything if `signals` is empty.
base::Result<statement::InputSignals> match_inputs(const Inputs& inputs,
                                                   statement::InputSignals signals);

// The first `count` signals of the circuit, which are the public signals of its proofs. Only the
// inputs among them are known, except for buses that are given by their fields.
// REQUIRES: match_inputs() accepts the inputs.
std::vector<std::optional<field::Fr>> known_public_signals(
    const Inputs& inputs, std::span<const statement::InputSignal> signals, std::size_t count);

// match_symbols() reads only so much of a file. The inputs are at its beginning.
inline constexpr std::size_t kMaxSymbolBytes = std::size_t{256} << 20;

// Returns the signals with the names and dimensions from circom's .sym file. invalid_argument if it
// belongs to another circuit.
base::Result<statement::InputSignals> match_symbols(std::string_view sym,
                                                    statement::InputSignals signals);

}  // namespace zkp::prover::witness
