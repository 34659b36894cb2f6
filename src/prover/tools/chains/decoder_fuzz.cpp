#include "prover/tools/chains/decoder.h"

// Reads any bytes as each part of an export, for targets with all kinds of encodings.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp::prover::tools::chains;
  using enum zkp::base::Subject;
  for (const char* name : {"solana,counts", "sui", "algorand", "zkverify,little-endian-counts"}) {
    for (const auto part : {verification_key, proof, public_signals})
      static_cast<void>(read_export(target_named(name).value(), part, {data, size}, ""));
  }
  return 0;
}
