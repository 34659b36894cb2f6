#pragma once

#include <string>

namespace zkp::apps {

// The folder of `zkp dev`, unless --data-dir names another one.
std::string default_data_dir();

}  // namespace zkp::apps
