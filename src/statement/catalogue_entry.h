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
  std::string_view statement;  // A sentence for people that says what a proof shows.
  // The signals' names, in order. "x[]" stands for as many signals as the shape's first size says.
  std::span<const std::string_view> public_signals;
  // The inputs, which a request can give by name. If it gives a public and a private list instead,
  // each list's values are assigned to its fields in this order. A list field takes all the rest.
  std::span<const InputField> fields;
  std::string_view example_shape;  // Clients see the constraint count of this shape.
};

}  // namespace zkp::statement
