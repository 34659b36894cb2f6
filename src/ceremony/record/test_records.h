#pragma once

#include <fmt/format.h>

#include "ceremony/record/record.h"

// Support for tests: a coordinator that signs whatever it is given.
namespace zkp::ceremony {

inline constexpr base::Time kTestTime{std::chrono::seconds(1'800'000'000)};

inline std::string digits_of(std::size_t number, std::size_t count) {
  return fmt::format("{:0{}x}", number, count);
}

// The contributor and the hash follow from `person`.
inline Contribution contribution_by(std::size_t person, std::size_t position) {
  return {.circuit = "vote",
          .position = position,
          .name = fmt::format("Zoë {}", person),
          .contributor = digits_of(person, 32),
          .hash = digits_of(person, 128),
          .delta_g2 = "01"};
}

struct Signer {
  Signer& add(const Entry::Body& body, base::Time time = kTestTime) {
    const Entry* const last = entries.empty() ? nullptr : &entries.back();
    entries.push_back(Entry::sign(body, last, time, key).value());
    return *this;
  }

  base::ed25519::PrivateKey key = {};
  std::vector<Entry> entries = {};
};

}  // namespace zkp::ceremony
