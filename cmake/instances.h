// Part of each precompiled header. The compiler instantiates these templates once, there, and not
// again for each file. Nobody calls the function, so no program contains it.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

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

  const auto collect = []<class T>(T value) {
    std::vector<T> values(1), copies(values);
    values.push_back(value);
    values.push_back(T());
    values.resize(2);
    copies = std::move(values);
    const std::span<const T> view = copies;
    std::optional<T> first = view[0];
    first = std::nullopt;
    base::Result<T> result = std::move(value);
    return result;
  };
  (void)collect(std::uint8_t());
  (void)collect(std::uint32_t());
  (void)collect(std::uint64_t());
  (void)collect(std::string());
  (void)collect(std::string_view());
}

}  // namespace zkp::precompiled
