#include "bindings/node/values.h"

#include <cstdint>
#include <tuple>
#include <utility>

#include "base/os/exit.h"

namespace zkp::bindings::node {
namespace {

struct Handle {
  explicit Handle(Resource held) : resource(std::move(held)) {}

  Resource resource;
  // The resource is freed before exit(), because that stops a program's background thread.
  base::BeforeExit before_exit{[this] { resource = {}; }};
};

// Marks our handles. It contains an address, to distinguish two copies of the addon in one process.
const napi_type_tag kHandleTag = {0x7a6b'702e'6e6f'6465,
                                  reinterpret_cast<std::uintptr_t>(&kHandleTag)};

napi_value make_text(napi_env env, std::string_view text) {
  napi_value value = nullptr;
  napi_create_string_utf8(env, text.data(), text.size(), &value);
  return value;
}

napi_value make_value(napi_env env, bool truth) {
  napi_value value = nullptr;
  napi_get_boolean(env, truth, &value);
  return value;
}

napi_value make_value(napi_env env, double number) {
  napi_value value = nullptr;
  napi_create_double(env, number, &value);
  return value;
}

napi_value make_value(napi_env env, Resource resource) {
  auto handle = std::make_unique<Handle>(std::move(resource));
  const auto finalize = [](napi_env, void* data, void*) { delete static_cast<Handle*>(data); };
  napi_value object = nullptr;
  if (napi_create_object(env, &object) != napi_ok ||
      napi_type_tag_object(env, object, &kHandleTag) != napi_ok ||
      napi_wrap(env, object, handle.get(), finalize, nullptr, nullptr) != napi_ok) {
    return nullptr;
  }
  std::ignore = handle.release();
  return object;
}

napi_value make_value(napi_env env, const ProofTexts& proof) {
  napi_value object = nullptr;
  napi_create_object(env, &object);
  napi_set_named_property(env, object, "proof", make_text(env, proof.proof));
  napi_set_named_property(env, object, "publicSignals", make_text(env, proof.public_signals));
  return object;
}

napi_value make_value(napi_env env, const CallFailure& failure) {
  napi_value error = nullptr;
  napi_create_error(env, nullptr, make_text(env, failure.message), &error);
  for (const auto& [name, text] :
       {std::pair("reason", failure.reason), std::pair("subject", failure.subject)}) {
    if (!text.empty()) napi_set_named_property(env, error, name, make_text(env, std::string(text)));
  }
  return error;
}

}  // namespace

napi_value to_javascript(napi_env env, Outcome outcome) {
  return std::visit([env](auto& value) { return make_value(env, std::move(value)); }, outcome);
}

CallArguments::CallArguments(napi_env env, napi_callback_info info) : env_(env) {
  std::size_t count = values_.size();
  napi_get_cb_info(env, info, &count, values_.data(), nullptr, nullptr);
}

void CallArguments::refuse(const char* message) {
  if (std::exchange(ok_, false)) napi_throw_type_error(env_, nullptr, message);
}

bool CallArguments::has_type(std::size_t index, napi_valuetype wanted) const {
  napi_valuetype type = napi_undefined;
  return napi_typeof(env_, values_[index], &type) == napi_ok && type == wanted;
}

bool CallArguments::is_true(std::size_t index) const {
  bool value = false;
  return napi_get_value_bool(env_, values_[index], &value) == napi_ok && value;
}

bool CallArguments::is_text(std::size_t index) const { return has_type(index, napi_string); }

std::shared_ptr<Bytes> CallArguments::text(std::size_t index) {
  std::size_t length = 0;
  if (napi_get_value_string_utf8(env_, values_[index], nullptr, 0, &length) != napi_ok) {
    refuse("want a string");
    return nullptr;
  }
  auto bytes = std::make_shared<Bytes>(length);
  napi_get_value_string_utf8(env_, values_[index], bytes->data(), length + 1, &length);
  return bytes;
}

std::string CallArguments::path(std::size_t index) {
  const auto bytes = text(index);
  if (!bytes) return {};
  std::string name(bytes->data(), bytes->size());
  if (name.contains('\0')) refuse("a path cannot contain a zero byte");
  return name;
}

std::size_t CallArguments::size(std::size_t index) {
  std::int64_t number = 0;
  if (napi_get_value_int64(env_, values_[index], &number) != napi_ok || number < 0) {
    refuse("want a size");
    return 0;
  }
  return static_cast<std::size_t>(number);
}

napi_value CallArguments::function(std::size_t index) {
  if (!has_type(index, napi_function)) refuse("want a function");
  return values_[index];
}

std::span<char> CallArguments::array(std::size_t index) {
  napi_typedarray_type type = napi_int8_array;
  std::size_t length = 0;
  void* data = nullptr;
  napi_get_typedarray_info(env_, values_[index], &type, &length, &data, nullptr, nullptr);
  if (type != napi_uint8_array) {
    refuse("want a Uint8Array");
    return {};
  }
  return {static_cast<char*>(data), length};
}

std::vector<napi_value> CallArguments::elements(std::size_t index) {
  std::uint32_t length = 0;
  if (napi_get_array_length(env_, values_[index], &length) != napi_ok) refuse("want an array");
  std::vector<napi_value> found(length);
  for (std::uint32_t i = 0; i < length; ++i) napi_get_element(env_, values_[index], i, &found[i]);
  return found;
}

Resource* CallArguments::handle_in(napi_value value) {
  napi_valuetype type = napi_undefined;
  bool is_handle = false;
  void* data = nullptr;
  if (napi_typeof(env_, value, &type) != napi_ok || type != napi_object ||
      napi_check_object_type_tag(env_, value, &kHandleTag, &is_handle) != napi_ok || !is_handle ||
      napi_unwrap(env_, value, &data) != napi_ok) {
    refuse("want a handle");
    return nullptr;
  }
  return &static_cast<Handle*>(data)->resource;
}

}  // namespace zkp::bindings::node
