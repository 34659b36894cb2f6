#pragma once

#include <optional>
#include <span>

#include "base/result.h"
#include "prover/circom/witness.h"
#include "statement/input_signal.h"

// Recovers the names of a circuit's input signals, of which the witness program stores only hashes.
namespace zkp::prover::circom::witness {

// Validates the inputs against a circuit's signals. As in snarkjs, only the number of values
// matters, not how their lists are nested. A bus counts as one list, so only the total size of its
// fields is checked. Returns the signals; unnamed ones take their name and dimensions from the
// inputs. Accepts any inputs if `signals` is empty.
// Fails with invalid_argument and a JSON pointer for each name that is unknown or missing, has the
// wrong number of values, or has the same hash as an earlier name.
base::Result<statement::InputSignals> match_inputs(const Inputs& inputs,
                                                   statement::InputSignals signals);

// Returns the values of the circuit's `count` public signals, as far as the inputs determine them.
// Outputs have no value in the result, and neither have buses that are given field by field.
// REQUIRES: match_inputs() accepts the inputs.
std::vector<std::optional<math::Uint256>> known_public_signals(
    const Inputs& inputs, std::span<const statement::InputSignal> signals, std::size_t count);

// match_symbols() reads at most this many bytes of a file. The inputs are near its beginning.
inline constexpr std::size_t kMaxSymbolFileBytes = std::size_t{256} << 20;

// Returns the signals with the names and dimensions from circom's .sym file. Fails with
// invalid_argument if the file belongs to another circuit.
base::Result<statement::InputSignals> match_symbols(std::string_view sym,
                                                    statement::InputSignals signals);

}  // namespace zkp::prover::circom::witness
