#pragma once

#include <array>
#include <memory>
#include <span>
#include <vector>

#include "base/bytes.h"
#include "prover/curve/point.h"

struct evp_md_ctx_st;  // of OpenSSL

namespace zkp::prover::ceremony {

// A BLAKE2b-512 digest.
using TranscriptHash = std::array<std::uint8_t, 64>;

// Incremental BLAKE2b-512 hash with the encoding of snarkjs:
//   - Points are uncompressed, in standard form and big-endian. The u part of an Fq2 comes first.
//     Infinity is all zeros.
//   - The length of a list comes before its points, as a big-endian u32.
class Transcript {
 public:
  Transcript();
  // The copy continues from the current state of `other`.
  Transcript(const Transcript& other);
  Transcript& operator=(const Transcript&) = delete;
  ~Transcript() = default;

  void add(base::ByteView bytes);
  void add_u32(std::uint32_t value);
  template <class Params>
  void add_points(std::span<const curve::AffinePoint<Params>> points);
  template <class Params>
  void add_point(const curve::AffinePoint<Params>& point) {
    add_points(std::span(&point, 1));
  }
  template <class Params>
  void add_list(const std::vector<curve::AffinePoint<Params>>& points) {
    add_u32(static_cast<std::uint32_t>(points.size()));
    add_points(std::span(points));
  }
  // Returns the hash. Must be the last call.
  TranscriptHash finish();

 private:
  std::unique_ptr<evp_md_ctx_st, void (*)(evp_md_ctx_st*)> context_;
};

// Appends a point in the encoding above.
template <class Params>
void append_uncompressed(base::Bytes& out, const curve::AffinePoint<Params>& point);

// Reads a coordinate of an uncompressed point. False if a number is not below the prime.
bool read_coordinate(const std::uint8_t* bytes, curve::Fq& value);
bool read_coordinate(const std::uint8_t* bytes, curve::Fq2& value);

}  // namespace zkp::prover::ceremony
