#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace zkp::statement {

// Identifies a built-in circuit by its family and its sizes, such as the numbers of public and
// private leaves of a tree. All projects use the same built-in circuits.
struct Shape {
  std::string circuit_type;  // The family's name.
  std::vector<std::uint32_t> sizes;

  // Returns a text such as "merkle_tree/3,2", or "addition" for a family with only one circuit.
  [[nodiscard]] std::string id() const;
  // Fails with invalid_argument unless id() could return the text. The circuit need not exist.
  static base::Result<Shape> parse(std::string_view id);
  friend auto operator<=>(const Shape&, const Shape&) = default;
};

}  // namespace zkp::statement
