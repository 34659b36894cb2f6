#pragma once

#include <span>
#include <string_view>

namespace zkp::statement {

// Describes an input to clients, in GET /api/v1/circuits/{name}.
struct InputField {
  std::string_view name;
  bool is_private;
  bool is_list;
  bool optional;  // If omitted, it is computed from the others, or is an empty list.
  std::string_view description;
};

// Describes a family of built-in circuits, such as merkle_tree.
struct CatalogueEntry {
  std::string_view name;
  std::string_view statement;
  // The signals' names, in order. "x[]" stands for as many signals as the shape's first size says.
  std::span<const std::string_view> public_signals;
  // The inputs of the named form. In the positional form, the values of each list are assigned to
  // the public or private fields in this order, and a list field takes all remaining values.
  std::span<const InputField> fields;
  std::string_view example_shape;  // Clients see the constraint count of this shape.
};

}  // namespace zkp::statement
