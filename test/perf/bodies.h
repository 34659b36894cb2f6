#pragma once

#include <cstdint>
#include <string>

#include "base/result.h"

namespace zkp::test::perf {

// The options that choose which requests the load generator sends.
struct BodyOptions {
  std::string circuit = "test";  // The name is "test" or "merkle_proof".
  unsigned depth = 20;           // A merkle_proof's path has this depth, from 1 to 63.
  std::string file;              // If given, this file's content is the body of every request.
};

// Makes the bodies of POST /api/v1/proof. They all use a circuit of the same size, and each has
// different values unless it comes from a file.
class Bodies {
 public:
  static base::Result<Bodies> open(const BodyOptions& options);
  [[nodiscard]] std::string make(std::uint64_t number) const;

 private:
  explicit Bodies(const BodyOptions& options) : options_(options) {}
  BodyOptions options_;
  std::string content_;
};

}  // namespace zkp::test::perf
