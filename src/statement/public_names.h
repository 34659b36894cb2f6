#pragma once

#include <span>
#include <string>
#include <vector>

#include "statement/input_signal.h"

// A verifier gets public signals as a list of numbers, so its callers depend on their order.
namespace zkp::statement {

// The name of each public signal in the order of a proof, such as "root" or "path[2]". The list is
// empty if the names are unknown.
using PublicNames = std::vector<std::string>;

// These convert to and from the JSON that stores keep. Other text gives invalid_argument.
std::string write_public_names(const PublicNames& names);
base::Result<PublicNames> parse_public_names(std::string_view json);

// Returns a text such as "root, path[0] to path[19], fee".
std::string list_public_names(std::span<const std::string> names);

// Says which of the earlier signals have another place or are gone, as in "fee moves from place 5
// to 4". Places count from 0. The text is empty if all are where they were.
std::string describe_moves(std::span<const std::string> before, std::span<const std::string> after);
// Does the same for the public inputs alone, which a witness program shows without any names.
std::string describe_moves(const InputSignals& before, std::size_t count_before,
                           const InputSignals& after, std::size_t count_after);

}  // namespace zkp::statement
