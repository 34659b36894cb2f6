// Part of each precompiled header. The compiler instantiates these templates once, there, and not
// again for each file. Nobody calls the function, so no program contains it.
#pragma once

#include <nlohmann/json.hpp>

#include "base/bytes.h"
#include "base/result.h"

namespace zkp::precompiled {

inline void instantiate() {
  const auto use = [](auto json) {
    json = decltype(json)::parse(std::string(), nullptr, false);
    json = decltype(json)::parse(std::string_view(), nullptr, false);
    json[""].push_back({{json.dump(), json == json.at("")}, {json.value("", ""), 0, 0UL, 0.0}});
  };
  use(nlohmann::json());
  use(nlohmann::ordered_json());
}

}  // namespace zkp::precompiled
