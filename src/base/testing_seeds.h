#pragma once

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <vector>

#include <gtest/gtest.h>

#include "base/test_source_path.h"

namespace zkp::base {

// Calls a fuzz target with each file in a folder of the repository. A target aborts if it finds a
// fault, so the file's name is printed first.
inline void run_seeds(const char* folder, int (*target)(const std::uint8_t*, std::size_t)) {
  ASSERT_FALSE(std::filesystem::is_empty(source_path(folder))) << folder << " needs a seed";
  for (const auto& seed : std::filesystem::directory_iterator(source_path(folder))) {
    // The buffer has no spare bytes, so AddressSanitizer sees each read behind its end.
    std::vector<char> bytes(seed.file_size());
    ASSERT_TRUE(std::ifstream(seed.path(), std::ios::binary).read(bytes.data(), std::ssize(bytes)));
    std::cout << "Seed " << folder << '/' << seed.path().filename().string() << std::endl;
    target(reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size());
  }
}

}  // namespace zkp::base
