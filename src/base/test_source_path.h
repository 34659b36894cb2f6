#pragma once

#include <string>

namespace zkp::base {

// Gives tests and fuzz targets the absolute path of a repository file, such as "api/openapi.yaml".
std::string source_path(const std::string& relative);

}  // namespace zkp::base
