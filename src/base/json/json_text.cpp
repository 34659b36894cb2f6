#include "base/json/json_text.h"

#include <cmath>
#include <limits>
#include <vector>

#include <fmt/format.h>

#include "base/input_errors.h"
#include "base/json/syntax_error.h"

namespace zkp::base {
namespace {

using nlohmann::json;

// The subtype of a binary value that holds the text of a number with a fraction or an exponent.
constexpr std::uint8_t kFloatText = 1;

// Returns whether the double is an integer that may differ from the number in the text, like that
// of 3.0000000000000001. A double keeps 15 digits, unless it underflows.
bool may_be_rounded_to_integer(double value, std::string_view text) {
  if (value != std::trunc(value)) return false;
  text = text.substr(0, text.find_first_of("eE"));
  const std::size_t first = text.find_first_of("123456789");
  if (first == std::string_view::npos) return false;
  const std::size_t length = text.find_last_of("123456789") + 1 - first;
  return value == 0 || length > std::numeric_limits<double>::digits10;
}

// Builds the value from the parser's events.
class ValueBuilder final : public nlohmann::json_sax<json> {
 public:
  ValueBuilder(std::string_view text, JsonLimits limits) : text_(text), limits_(limits) {}

  Result<json> take() {
    if (error_) return *std::move(error_);
    return std::move(root_);
  }

  bool null() override { return add(nullptr); }
  bool boolean(bool value) override { return add(value); }
  bool number_integer(number_integer_t value) override { return add(value); }
  bool number_unsigned(number_unsigned_t value) override { return add(value); }
  bool number_float(number_float_t value, const string_t& text) override {
    if (text.find_first_of(".eE") == string_t::npos)
      return add(json::binary({text.begin(), text.end()}));
    if (!may_be_rounded_to_integer(value, text)) return add(value);
    return add(json::binary({text.begin(), text.end()}, kFloatText));
  }
  bool string(string_t& value) override { return add(std::move(value)); }
  bool binary(binary_t&) override { return false; }  // JSON text has no binary values.

  bool start_object(std::size_t) override { return open(json::object()); }
  bool end_object() override { return close(); }
  bool start_array(std::size_t) override { return open(json::array()); }
  bool end_array() override { return close(); }

  bool key(string_t& name) override {
    open_.back().member = name;
    if (!open_.back().container->contains(name)) return true;
    return refuse("this member is given twice");
  }

  bool parse_error(std::size_t read, const std::string&, const json::exception& error) override {
    error_ = json_syntax_error(text_, {read, error.id});
    return false;
  }

 private:
  // Describes an object or a list that is not closed yet. Open containers are nested, and only the
  // innermost one grows, so pointers to them stay valid.
  struct Open {
    json* container;
    std::string member;  // In an object, this is the name of the latest member.
  };

  json& place(json value) {
    if (open_.empty()) return root_ = std::move(value);
    Open& innermost = open_.back();
    if (innermost.container->is_object()) {
      return (*innermost.container)[innermost.member] = std::move(value);
    }
    innermost.container->push_back(std::move(value));
    return innermost.container->back();
  }
  bool add(json value) {
    place(std::move(value));
    return true;
  }
  bool open(json container) {
    json& placed = place(std::move(container));
    if (open_.size() == limits_.max_depth) {
      return refuse(fmt::format("want at most {} levels", limits_.max_depth));
    }
    open_.push_back({&placed, {}});
    return true;
  }
  bool close() {
    open_.pop_back();
    return true;
  }

  // Stops parsing with an error about the last value of the innermost container.
  bool refuse(const std::string& what) {
    json::json_pointer pointer;
    for (const Open& step : open_) {
      if (step.container->is_object()) {
        pointer /= step.member;
      } else {
        pointer /= step.container->size() - 1;
      }
    }
    InputErrors errors;
    errors.add(pointer.to_string(), what);
    error_ = errors.status("JSON").error();
    return false;
  }

  std::string_view text_;
  JsonLimits limits_;
  json root_;
  std::vector<Open> open_;
  std::optional<Error> error_;
};

}  // namespace

Result<json> parse_json(std::string_view text, JsonLimits limits) {
  ValueBuilder builder(text, limits);
  if (json::sax_parse(text.begin(), text.end(), &builder)) {
    ZKP_CHECK(check_nothing_follows_nul(text));
  }
  return builder.take();
}

std::optional<std::string> integer_digits(const json& value) {
  if (value.is_number_unsigned()) return std::to_string(value.get<std::uint64_t>());
  if (value.is_number_integer()) return std::to_string(value.get<std::int64_t>());
  if (!value.is_binary() || value.get_binary().has_subtype()) return std::nullopt;
  const auto& characters = value.get_binary();
  return std::string(characters.begin(), characters.end());
}

namespace {

using Out = GrowingSecret<std::uint8_t>;

void append(std::string text, Out& out) {
  out.append(as_bytes(text));
  wipe(text.data(), text.size());
}

// Serializes the value, and replaces invalid UTF-8.
std::string text_of(const json& value) {
  return value.dump(-1, ' ', false, json::error_handler_t::replace);
}

// Appends the value as JSON. The recursion is bounded, because parse_json() limits the depth.
void append_value(const json& value, Out& out) {
  if (value.is_binary()) return out.append(ByteView(value.get_binary()));
  if (!value.is_structured()) return append(text_of(value), out);
  append(value.is_object() ? "{" : "[", out);
  bool first = true;
  for (const auto& [name, member] : value.items()) {
    if (!std::exchange(first, false)) append(",", out);
    if (value.is_object()) append(text_of(name) + ':', out);
    append_value(member, out);
  }
  append(value.is_object() ? "}" : "]", out);
}

}  // namespace

SecretBytes write_json(const json& value) {
  Out out;
  append_value(value, out);
  return out.take();
}

}  // namespace zkp::base
