#pragma once

#include <utility>

#include <nlohmann/json.hpp>

// Overwrites private inputs in memory after use, for types that do not do so themselves.
namespace zkp::base {

// Overwrites all values. REQUIRES: json is no deeper than parse_json (json_text.h) allows.
void wipe(nlohmann::json& json);

// Owns a value, and wipes it in the destructor by calling `void wipe(T&)`.
template <class T>
class Wiped {
 public:
  explicit Wiped(T value) : value_(std::move(value)) {}
  ~Wiped() { wipe(value_); }
  Wiped(Wiped&& other) noexcept : value_(std::exchange(other.value_, {})) {}
  Wiped& operator=(Wiped&&) = delete;

  const T& operator*() const { return value_; }
  operator const T&() const { return value_; }

 private:
  T value_;
};

}  // namespace zkp::base
