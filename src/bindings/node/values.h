// Converts values between JavaScript and C++. Only the thread of `env` may call these functions.
#pragma once

#include <algorithm>
#include <array>
#include <cstring>
#include <memory>
#include <node_api.h>
#include <span>
#include <stop_token>
#include <string>
#include <string_view>
#include <variant>
#include <vector>
#include <zkp.h>

#include "base/secret.h"

namespace zkp::bindings::node {

// A buffer that JavaScript cannot change, move or free. It may hold secrets, so it is wiped.
class Bytes {
 public:
  // Leaves the memory uninitialized, so this is fast for any size.
  explicit Bytes(std::size_t size) : data_(new char[size + 1]), size_(size) {}
  explicit Bytes(std::string_view text) : Bytes(text.size()) { std::ranges::copy(text, data()); }
  Bytes(const Bytes&) = delete;
  Bytes& operator=(const Bytes&) = delete;
  ~Bytes() { base::wipe(data(), size_); }

  // The buffer has one extra byte for the terminating zero that Node-API writes.
  char* data() const { return data_.get(); }
  std::size_t size() const { return size_; }

 private:
  std::unique_ptr<char[]> data_;
  std::size_t size_;
};

// The object behind a JavaScript handle, or monostate once it is freed. Running calls co-own it.
using Resource = std::variant<std::monostate, std::shared_ptr<Bytes>, std::shared_ptr<zkp_key>,
                              std::shared_ptr<zkp_program>, std::shared_ptr<zkp_verifier>,
                              std::shared_ptr<std::stop_source>>;

struct ProofTexts {
  std::string proof;
  std::string public_signals;
};

// `reason` and `subject` are the names that zkp_error_reason() and zkp_error_subject() return.
struct CallFailure {
  std::string message;
  std::string_view reason = {};
  std::string_view subject = {};
};

using Outcome = std::variant<bool, double, Resource, ProofTexts, CallFailure>;

// Returns a boolean, a number, a handle, {proof, publicSignals} or an Error, or null if `env` is
// ending.
napi_value to_javascript(napi_env env, Outcome outcome);

// Reads the arguments of one call. If an argument has the wrong type, its accessor throws a
// TypeError in JavaScript and returns an empty value, and ok() becomes false.
class CallArguments {
 public:
  CallArguments(napi_env env, napi_callback_info info);

  napi_env env() const { return env_; }
  bool ok() const { return ok_; }
  void refuse(const char* message);  // Throws a TypeError in JavaScript, and makes ok() false.

  bool is_true(std::size_t index) const;
  bool is_text(std::size_t index) const;
  std::shared_ptr<Bytes> text(std::size_t index);
  std::string path(std::size_t index);
  // Returns "uniform" if the argument is `undefined`.
  std::string timing(std::size_t index) {
    return has_type(index, napi_undefined) ? "uniform" : path(index);
  }
  std::size_t size(std::size_t index);
  napi_value function(std::size_t index);
  // Returns the bytes of a Uint8Array, which stay valid only until JavaScript runs again.
  std::span<char> array(std::size_t index);
  Resource* handle(std::size_t index) { return handle_in(values_[index]); }

  template <typename T>
  std::shared_ptr<T> resource(std::size_t index) {
    return resource_in<T>(values_[index]);
  }

  template <typename T>
  std::vector<std::shared_ptr<T>> resources(std::size_t index) {
    std::vector<std::shared_ptr<T>> found;
    for (napi_value element : elements(index)) found.push_back(resource_in<T>(element));
    return found;
  }

  // Works like resource(), but returns null if the argument is `undefined`.
  template <typename T>
  std::shared_ptr<T> optional_resource(std::size_t index) {
    return has_type(index, napi_undefined) ? nullptr : resource<T>(index);
  }

 private:
  bool has_type(std::size_t index, napi_valuetype wanted) const;
  std::vector<napi_value> elements(std::size_t index);
  Resource* handle_in(napi_value value);

  template <typename T>
  std::shared_ptr<T> resource_in(napi_value value) {
    if (const auto* found = std::get_if<std::shared_ptr<T>>(handle_in(value))) return *found;
    refuse("the handle is freed, or of another kind");
    return nullptr;
  }

  napi_env env_;
  std::array<napi_value, 9> values_ = {};
  bool ok_ = true;
};

}  // namespace zkp::bindings::node
