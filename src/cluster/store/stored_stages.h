#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cluster/task/stages.h"

// The column `stages` of an attempt, which is a JSON object with times in microseconds.
namespace zkp::cluster::store {

std::optional<std::string> write_stages(const std::optional<task::Stages>& stages);
// Returns nullopt unless the text is a JSON object. Members that a later version adds are ignored.
std::optional<task::Stages> parse_stages(std::string_view text);

}  // namespace zkp::cluster::store
