#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/input_errors.h"
#include "base/secret.h"
#include "cluster/catalogue/inputs.h"

namespace zkp::cluster::catalogue::inline ZKP_CURVE {

namespace math = prover::math;

// Reads the inputs of a request by the names of their fields, in named or positional form. It
// collects errors instead of stopping at the first, so that a client gets all of them at once. A
// wrong value is read as zero. Errors contain the positions of values, but not the values. The
// reader is not thread-safe. REQUIRES: `entry` and `inputs` outlive the reader.
class InputReader {
 public:
  // Says whether the caller needs the values, or only the shape, which saves expensive work.
  // A request is checked when its shape is read, and its values are read only after that.
  enum class Purpose : std::uint8_t { shape, values };

  InputReader(const CatalogueEntry& entry, const Inputs& inputs, Purpose purpose);

  [[nodiscard]] Purpose purpose() const { return purpose_; }
  [[nodiscard]] bool has(std::string_view name) const;

  // Reads a field element, as field_element_of_text() does.
  math::Fr element(std::string_view name);
  std::optional<math::Fr> optional_element(std::string_view name);
  // Reads a number below 2^64.
  std::uint64_t integer(std::string_view name);
  // Reads a list of at most `max` field elements, which is empty if the input is missing.
  base::SecretVector<math::Fr> elements(std::string_view name, std::size_t max);

  void add_error(std::string_view name, std::string detail);
  [[nodiscard]] base::Status status() const;

 private:
  // The values of a field, and their position in the request.
  struct Given {
    const InputField* field;
    std::string pointer;  // The JSON pointer to the value, or to the list with the values.
    std::optional<std::size_t> first;  // The index of the first value in that list.
    std::span<const std::string> values;
    bool present = false;
  };

  void match_named(std::span<const NamedInput> inputs);
  void match_positional(bool is_private, std::span<const std::string> values);
  Given& given(std::string_view name);
  // Lists the names of the private or the public fields, or of all fields (nullopt).
  [[nodiscard]] std::string names_of(std::optional<bool> is_private) const;
  math::Fr element_at(const Given& given, std::size_t index);
  // Returns the field's only value, or else null. Records an error if the field is missing.
  const std::string* single(const Given& given);

  const CatalogueEntry& entry_;
  Purpose purpose_;
  std::vector<Given> given_;
  base::InputErrors errors_;
};

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
