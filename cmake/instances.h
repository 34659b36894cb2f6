// Part of each precompiled header. The compiler instantiates these templates once, there, and not
// again for each file. Nobody calls the function, so no program contains it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/bytes.h"
#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/os/file.h"
#include "base/result.h"
#include "base/secret.h"
#include "base/time.h"
#include "prover/job.h"
#include "prover/systems/flaws.h"
#include "statement/statement.h"

namespace zkp::precompiled {

inline void instantiate() {
  const auto use = [](auto json) {
    json = decltype(json)::parse(std::string(), nullptr, false);
    json = decltype(json)::parse(std::string_view(), nullptr, false);
    json[""].push_back({{json.dump(), json == json.at("")}, {json.value("", ""), 0, 0UL, 0.0}});
    json = {json.contains(""), json.find("")->template get<std::string>(),
            json.items().begin().key()};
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
    first = view.subspan(1).first(1).back();
    first = std::nullopt;
    base::Result<T> result = std::move(value);
    return result;
  };
  (void)collect(std::uint8_t());
  (void)collect(std::uint32_t());
  (void)collect(std::uint64_t());
  (void)collect(std::string());
  (void)collect(std::string_view());
  (void)collect(base::ByteView());
  (void)collect(base::Bytes());
  (void)collect(base::Time() + std::chrono::minutes(1) + std::chrono::seconds(1));
  (void)collect(std::vector<std::uint32_t>());
  (void)collect(std::map<std::string, std::string>{{"", ""}});
  (void)collect(std::set<std::string>{""});
  (void)collect(statement::CircuitId(statement::Shape()));
  (void)base::SecretBytes(1).reveal();
  (void)base::SecretVector<std::array<std::uint64_t, 4>>(1).reveal();

  // fmt checks a format with code that it generates for each list of types.
  const auto format = [](auto... values) {
    (void)(fmt::format("{}", values) + ...);
    const auto with_each = [=](auto first) { return (fmt::format("{}{}", first, values) + ...); };
    (void)(with_each(std::string()) + with_each(std::string_view()) + with_each(0UL));
  };
  format(std::string(), std::string_view(), "", 0, 0U, 0L, 0UL, 0.0);
}

}  // namespace zkp::precompiled
