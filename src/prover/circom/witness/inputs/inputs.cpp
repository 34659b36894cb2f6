#include "prover/circom/witness/inputs/inputs.h"

#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/input_errors.h"
#include "base/json/syntax_error.h"
#include "prover/math/field/integer.h"

namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

using base::Error;
using math::Fr;
using math::Uint256;
using nlohmann::json;

constexpr std::size_t kMaxDepth = 32;  // Real circuits nest lists and buses far less deeply.
// The limit for all names together. A short text can reach it, as fields repeat their bus's name.
constexpr std::size_t kMaxBytesOfNames = std::size_t{16} << 20;

constexpr const char* kReducedWarning =
    "the value is outside the field, and was reduced modulo its prime";
constexpr const char* kRoundedWarning =
    "the number may have lost digits, because JavaScript rounds from 2^53 on: write it in quotes";
constexpr const char* kOutsideFieldError =
    "want a magnitude below the prime r, because this value would become another number. To take "
    "it modulo r, set ZKP_REDUCE_INPUTS=true or the option --reduce-inputs (reduceInputs, "
    "reduce_inputs)";
constexpr const char* kInexactFloatError =
    "want an integer, got a floating-point number that would be rounded: write an integer's "
    "digits, in quotes";
constexpr const char* kMixedListError = "want a list of values or a list of buses, got both";

// Returns the digits of a JSON number, without its exponent and the zeros at both ends.
std::string significant_digits(std::string_view number) {
  std::string digits(number.substr(0, number.find_first_of("eE")));
  std::erase_if(digits, [](char c) { return c < '0' || c > '9'; });
  digits.erase(digits.find_last_not_of('0') + 1);
  return digits.erase(0, digits.find_first_not_of('0'));
}

// Converts `value`, which is the double nearest to `text`. The two have about the same size, so
// they are equal if they have the same digits.
base::Result<math::Integer> integer_of_float(double value, std::string_view text) {
  ZKP_TRY(const math::Integer integer, math::integer_of_double(value));
  if (significant_digits(text) != significant_digits(fmt::format("{:.0f}", value))) {
    return Error{base::ErrorCode::invalid_argument, kInexactFloatError};
  }
  return integer;
}

// Infers the dimensions of an input from the lengths of its lists.
class DimensionFinder {
 public:
  // `depth` is the number of lists that are open around the value.
  void add_value(std::size_t depth) { set(value_depth_, depth); }
  void add_list(std::size_t depth, std::size_t length) {
    if (lengths_.size() <= depth) lengths_.resize(depth + 1);
    set(lengths_[depth], length);
  }
  // Returns the dimensions of an input with this number of values, and resets the finder.
  std::vector<std::uint32_t> take(std::size_t value_count) {
    const DimensionFinder done = std::exchange(*this, {});
    std::vector<std::uint32_t> dimensions;
    for (const auto& length : done.lengths_) {
      dimensions.push_back(static_cast<std::uint32_t>(length.value_or(0)));
    }
    const bool is_array = done.is_regular_ && done.value_depth_.value_or(0) == dimensions.size();
    return is_array ? dimensions : std::vector{static_cast<std::uint32_t>(value_count)};
  }

 private:
  void set(std::optional<std::size_t>& known, std::size_t value) {
    if (!known) known = value;
    is_regular_ &= *known == value;
  }

  std::vector<std::optional<std::size_t>> lengths_;  // The length of the lists at each depth.
  std::optional<std::size_t> value_depth_;
  bool is_regular_ = true;
};

// Handles the JSON parser's events. Each member of an object is assumed to be an input. If its
// value turns out to contain an object, it is a bus, and the members of that object are inputs.
class InputEvents final : public nlohmann::json_sax<json> {
 public:
  InputEvents(std::string_view text, const InputOptions& options)
      : text_(text), options_(options) {}

  base::Result<Inputs> take() {
    ZKP_CHECK(base::as_wrong_input(syntax_error_ ? *syntax_error_ : errors_.status()));
    if (options_.warnings != nullptr) *options_.warnings = std::move(warnings_);
    return std::move(inputs_);
  }

  bool null() override {
    return add(Error{base::ErrorCode::invalid_argument, "want an integer, got null"});
  }
  bool boolean(bool value) override { return number_unsigned(value ? 1 : 0); }
  bool number_unsigned(number_unsigned_t value) override {
    return add_unquoted(math::Integer{.magnitude = {value}, .residue = {value}});
  }
  bool number_integer(number_integer_t value) override {
    return add_unquoted(math::integer_of_text(fmt::format_int(value).c_str()));
  }
  // The parser also calls this for integers above 64 bits. `text` has the original digits.
  bool number_float(number_float_t value, const string_t& text) override {
    if (text.find_first_not_of("-0123456789") == string_t::npos) {
      return add_unquoted(math::integer_of_text(text));
    }
    return add_unquoted(options_.is_accepted ? math::integer_of_double(value)
                                             : integer_of_float(value, text));
  }
  bool string(string_t& value) override { return add(math::integer_of_text(value)); }
  bool binary(binary_t& /*value*/) override { return false; }  // JSON text has no binary values.

  bool start_object(std::size_t /*size*/) override {
    if (values_.size() > 0) return stop(kMixedListError);
    name_.reset();
    return open({.is_list = false});
  }
  bool key(string_t& key) override {
    path_.back().key = key;
    name_ = qualified_name();
    dimensions_ = {};
    input_depth_ = path_.size();
    name_bytes_ += name_->size();
    if (name_bytes_ > kMaxBytesOfNames) {
      return stop(fmt::format("want at most {} bytes of names", kMaxBytesOfNames));
    }
    return names_.insert(*name_).second || stop("it is given twice");
  }
  bool end_object() override {
    path_.pop_back();
    return path_.empty() || value_done();
  }
  bool start_array(std::size_t /*size*/) override {
    return path_.empty() ? stop("want an object, got a list") : open({.is_list = true});
  }
  bool end_array() override {
    const std::size_t length = path_.back().index;
    path_.pop_back();
    if (name_) dimensions_.add_list(path_.size() - input_depth_, length);
    return value_done();
  }

  bool parse_error(std::size_t read, const std::string& /*token*/,
                   const json::exception& error) override {
    syntax_error_ = base::json_syntax_error(text_, {read, error.id});
    return false;
  }

 private:
  // An open list or object, and the current position in it.
  struct Level {
    bool is_list;
    std::size_t index = 0;
    std::string key = {};
  };

  bool open(Level level) {
    if (path_.size() > kMaxDepth) {
      return stop(fmt::format("want at most {} nested lists and buses", kMaxDepth));
    }
    path_.push_back(std::move(level));
    return true;
  }

  bool add_unquoted(const base::Result<math::Integer>& value) {
    if (value.ok() && !math::less_than(value->magnitude, {math::kMinUnsafeInteger})) {
      warn(kRoundedWarning);
    }
    return add(value);
  }
  bool add(const base::Result<math::Integer>& value) {
    if (path_.empty()) return stop("want an object, got a single value");
    if (!name_) return stop(kMixedListError);
    if (value.ok()) {
      if (!math::less_than(value->magnitude, math::resized<math::Fq::kWords>(Fr::kModulus))) {
        reduce_or_refuse();
      }
      values_.append({&value->residue, 1});
    } else {
      add_error(value.error().message);
    }
    dimensions_.add_value(path_.size() - input_depth_);
    return value_done();
  }
  void reduce_or_refuse() {
    if (options_.reduce || options_.is_accepted) return warn(kReducedWarning);
    add_error(kOutsideFieldError);
  }
  // Advances past a complete value, which is a member or an element of the innermost list.
  bool value_done() {
    if (path_.back().is_list) {
      ++path_.back().index;
    } else if (name_) {
      auto dimensions = dimensions_.take(values_.size());
      inputs_.push_back({*std::exchange(name_, {}), values_.take(), std::move(dimensions)});
    }
    return true;
  }

  // These return the current position as circom names it ("tiles[0].size") and as a JSON pointer.
  [[nodiscard]] std::string qualified_name() const {
    std::string name;
    for (const Level& level : path_) {
      name += level.is_list ? fmt::format("[{}]", level.index) : '.' + level.key;
    }
    return name.substr(1);
  }
  [[nodiscard]] std::string pointer() const {
    std::string to;
    for (const Level& level : path_) {
      to = level.is_list ? base::pointer_to(to, level.index) : base::pointer_to(to, level.key);
    }
    return to;
  }

  void warn(const char* what) {
    if (warnings_.size() < base::InputErrors::kMaxDetails) warnings_.push_back({pointer(), what});
  }
  void add_error(std::string what) {
    const bool is_shown = errors_.count() < base::InputErrors::kMaxDetails;
    errors_.add(is_shown ? pointer() : "", std::move(what));
  }
  // Records an error after which parsing cannot continue.
  bool stop(std::string what) {
    add_error(std::move(what));
    return false;
  }

  std::string_view text_;
  InputOptions options_;
  std::vector<Level> path_;
  Inputs inputs_;
  std::set<std::string> names_;  // The names of all inputs and buses so far.
  std::size_t name_bytes_ = 0;

  // The input that is being read. `name_` is unset between the buses of a list.
  std::optional<std::string> name_;
  std::size_t input_depth_ = 0;
  base::GrowingSecret<Uint256> values_;
  DimensionFinder dimensions_;

  std::optional<Error> syntax_error_;
  base::InputErrors errors_;
  std::vector<base::ErrorDetail> warnings_;
};

}  // namespace

base::Result<Inputs> read_inputs_json(std::string_view text, const InputOptions& options) {
  InputEvents reader(text, options);
  if (json::sax_parse(text.begin(), text.end(), &reader)) {
    ZKP_CHECK(base::as_wrong_input(base::check_nothing_follows_nul(text)));
  }
  return reader.take();
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
