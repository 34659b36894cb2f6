#pragma once

#include <string>

namespace zkp::apps {

// Returns the folder that `zkp dev` uses unless --data-dir names another one.
std::string default_data_dir();

}  // namespace zkp::apps
