#pragma once

#include <map>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

#include "base/result.h"

// Reads the option --label, which gives labels to tasks or finds tasks by them.
namespace zkp::cluster::client {

using Labels = std::map<std::string, std::string>;

// Declares --label KEY=VALUE, which can be repeated.
void declare_labels(CLI::App& command, std::vector<std::string>& arguments,
                    const std::string& description);

// Splits each argument at its first '='. Fails with invalid_argument if there is none, if a key is
// repeated, or if the text is not UTF-8. The gateway checks the characters and the lengths.
base::Result<Labels> parse_labels(const std::vector<std::string>& arguments);

// Returns "&label=KEY=VALUE" for each label, encoded for the query of a URL.
std::string label_query(const Labels& labels);

}  // namespace zkp::cluster::client
