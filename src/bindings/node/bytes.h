#pragma once

#include <algorithm>
#include <cstring>
#include <memory>
#include <string_view>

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

}  // namespace zkp::bindings::node
