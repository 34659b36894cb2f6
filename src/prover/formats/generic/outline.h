#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"

namespace zkp::prover::formats {

// The sections of a container (container.h), also of one that is damaged.
struct Outline {
  struct Section {
    std::uint32_t id;
    std::uint64_t offset;  // of its id
    std::uint64_t size_bytes;
    std::string fault;  // empty if there is none
  };

  std::string magic;
  std::uint32_t version = 0;
  std::string protocol;           // of a key: groth16, plonk or fflonk
  std::vector<Section> sections;  // by id
  std::string fault;              // the first of the file; empty if there is none
};

// invalid_argument if the file has no header, or more sections than any format has.
base::Result<Outline> outline_of(base::ByteView file);

}  // namespace zkp::prover::formats
