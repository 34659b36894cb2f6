#include "cluster/catalogue/inputs_json.h"

#include "base/input_errors.h"
#include "base/json/json_text.h"

namespace zkp::cluster::catalogue::inline ZKP_CURVE {
namespace {

using base::pointer_to;
using nlohmann::json;

constexpr const char* kPublic = "public_inputs";
constexpr const char* kPrivate = "private_inputs";
constexpr const char* kNamed = "inputs";

class ElementReader {
 public:
  std::string element(const json& value, const std::string& place) {
    if (value.is_string()) return value.get<std::string>();
    if (auto digits = base::integer_digits(value); digits && digits->front() != '-') {
      return *std::move(digits);
    }
    if (value.is_number_float() || (value.is_binary() && !base::integer_digits(value))) {
      add_error(place, "want a whole number without fraction or exponent, or a text");
    } else if (value.is_number() || value.is_binary()) {
      add_error(place, "want a number that is not negative, or a text");
    } else {
      add_error(place, std::string("want a text or a whole number, got ") + value.type_name());
    }
    return {};
  }

  std::vector<std::string> list(const json& value, const std::string& place) {
    std::vector<std::string> elements;
    elements.reserve(value.size());  // A growing vector would leave copies of short texts behind.
    for (std::size_t i = 0; i < value.size(); ++i) {
      elements.push_back(element(value[i], pointer_to(place, i)));
    }
    return elements;
  }

  // Reads public_inputs or private_inputs. Empty if the member is missing.
  std::vector<std::string> optional_list(const json& body, const char* name) {
    const auto found = body.find(name);
    if (found == body.end()) return {};
    if (found->is_array()) return list(*found, pointer_to("", name));
    add_error(pointer_to("", name), std::string("want a list, got ") + found->type_name());
    return {};
  }

  std::vector<NamedInput> named(const json& inputs, const std::string& place) {
    std::vector<NamedInput> fields;
    if (!inputs.is_object()) {
      add_error(place, std::string("want an object, got ") + inputs.type_name());
      return fields;
    }
    for (const auto& [name, value] : inputs.items()) {
      if (value.is_array()) {
        fields.push_back({name, list(value, pointer_to(place, name)), true});
      } else {
        fields.push_back({name, {element(value, pointer_to(place, name))}, false});
      }
    }
    return fields;
  }

  void add_error(std::string place, std::string what) {
    errors_.add(std::move(place), std::move(what));
  }

  base::Status status() && { return base::as_wrong_input(errors_.status()); }

 private:
  base::InputErrors errors_;
};

json as_json(const NamedInput& input) {
  if (input.is_list) return input.values;
  ZKP_ASSERT(input.values.size() == 1);
  return input.values[0];
}

}  // namespace

base::Result<Inputs> read_inputs(const json& body) {
  ElementReader reader;
  Inputs inputs;
  inputs.named = body.contains(kNamed);
  const bool positional = body.contains(kPublic) || body.contains(kPrivate);
  if (!body.is_object()) {
    reader.add_error("", std::string("want an object, got ") + body.type_name());
  } else if (inputs.named == positional) {
    reader.add_error("", "want either public_inputs and private_inputs, or inputs");
  } else if (inputs.named) {
    inputs.inputs = reader.named(body[kNamed], pointer_to("", kNamed));
  } else {
    inputs.public_inputs = reader.optional_list(body, kPublic);
    inputs.private_inputs = reader.optional_list(body, kPrivate);
  }
  base::Status status = std::move(reader).status();
  if (!status.ok()) wipe(inputs);
  ZKP_CHECK(std::move(status));
  return inputs;
}

base::SecretBytes write_inputs(const Inputs& inputs) {
  json body = json::object();
  if (inputs.named) {
    body[kNamed] = json::object();
    for (const NamedInput& input : inputs.inputs) body[kNamed][input.name] = as_json(input);
  } else {
    body[kPublic] = inputs.public_inputs;
    body[kPrivate] = inputs.private_inputs;
  }
  return base::write_json(*base::Wiped(std::move(body)));
}

base::Result<base::Wiped<Inputs>> parse_inputs(base::ByteView bytes) {
  ZKP_TRY(json body, base::parse_json(base::as_text(bytes)));
  ZKP_TRY(Inputs inputs, read_inputs(*base::Wiped(std::move(body))));
  return base::Wiped(std::move(inputs));
}

void wipe(Inputs& inputs) {
  const auto wipe_all = [](std::vector<std::string>& texts) {
    for (std::string& text : texts) base::wipe(text.data(), text.size());
  };
  wipe_all(inputs.public_inputs);
  wipe_all(inputs.private_inputs);
  for (NamedInput& input : inputs.inputs) wipe_all(input.values);
}

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
