#pragma once

#include <functional>
#include <string>

#include <gtest/gtest.h>

#include "base/bytes.h"
#include "base/os/file.h"
#include "base/test_source_path.h"

// Support for tests: access to test/data, and functions that damage files.
namespace zkp::prover::circom {

inline base::Bytes test_file(const std::string& name) {
  auto file = base::MappedFile::open(base::source_path("test/data/" + name));
  if (!file) {
    ADD_FAILURE() << file.error().message;
    return {};
  }
  return {file->bytes().begin(), file->bytes().end()};
}
inline std::string test_text(const std::string& name) { return base::to_string(test_file(name)); }

// Calls `check` with every proper prefix of the file.
inline void for_each_truncation(const base::Bytes& file,
                                const std::function<void(base::ByteView)>& check) {
  for (std::size_t size = 0; size < file.size(); ++size) {
    // A separate copy lets AddressSanitizer detect reads past the end.
    const base::Bytes cut(file.begin(), file.begin() + static_cast<std::ptrdiff_t>(size));
    check(cut);
  }
}

// Calls `check` with each variant of the file in which one byte differs: lowest bit, highest bit,
// or all bits.
inline void for_each_flip(const base::Bytes& file,
                          const std::function<void(base::ByteView)>& check) {
  constexpr std::uint8_t kMasks[] = {0x01, 0x80, 0xff};
  base::Bytes changed = file;
  for (std::size_t i = 0; i < file.size(); ++i) {
    for (const std::uint8_t mask : kMasks) {
      changed[i] = file[i] ^ mask;
      check(changed);
    }
    changed[i] = file[i];
  }
}

}  // namespace zkp::prover::circom
