#pragma once

#include <string>

namespace zkp::base {

// For tests and fuzz targets: the absolute path of a file of the checkout, such as
// "api/openapi.yaml".
std::string source_path(const std::string& relative);

}  // namespace zkp::base
