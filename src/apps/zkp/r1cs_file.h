#pragma once

#include <string>

#include "apps/zkp/curve_tools.h"
#include "apps/zkp/files.h"

namespace zkp::apps {

// An open constraint system, with the tools for its curve and the numbers of its header.
struct R1csFile {
  enum class Purpose : std::uint8_t { display, proofs };

  // Warns about what the file's compiler has written differently from circom. Custom gates are
  // accepted only for display. Errors name the file.
  static base::Result<R1csFile> open(const std::string& path, Purpose purpose = Purpose::proofs);

  [[nodiscard]] base::ByteView bytes() const { return file.bytes(); }

  UserFile file;
  const prover::CurveTools& tools;
  prover::formats::R1csHeader header;
};

}  // namespace zkp::apps
