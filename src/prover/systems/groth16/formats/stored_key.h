#pragma once

#include <functional>
#include <memory>
#include <optional>

#include "prover/systems/groth16/formats/foreign_points.h"
#include "prover/systems/groth16/memory.h"

// A proving key in one of the files that provers accept: a .zkey, a compact key, or a key of
// arkworks with its matrices. A malformed file gives invalid_argument.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// The parts of a key, as views into its file. They can be read piece by piece.
class StoredKey {
 public:
  using VisitTerm = std::function<void(const KeyTerm& term)>;
  // Gets a part of the file that has been read, and may end the reading with an error.
  using AfterPiece = std::function<base::Status(base::ByteView list, base::ByteView piece)>;
  static constexpr std::size_t kPieceBytes = 2 << 20;

  virtual ~StoredKey() = default;

  // Reads the header. Each point is checked by itself, and may be infinity.
  [[nodiscard]] virtual base::Result<ProvingKeyHeader> read_header() const = 0;
  // Checks and visits each entry of A and B. Row i is constraint i, and the rows that bind the
  // public signals follow.
  virtual base::Status for_each_term(const VisitTerm& visit, const AfterPiece& after) const = 0;
  // Returns the key for proving. `checks` is as in view_zkey().
  [[nodiscard]] virtual base::Result<ProvingKeyView> view(
      std::optional<circom::PointChecks> checks) const = 0;

  // Reads the header, and checks what zero knowledge depends on: the prover adds random multiples
  // of delta1 to A and of delta2 to B, which makes both uniformly random. C then follows from A, B
  // and the public signals, because the prover verifies its own proof.
  [[nodiscard]] base::Result<ProvingKeyHeader> read_finite_header() const;
  // Checks with pairings that beta and delta have the same value in G1 and G2.
  [[nodiscard]] base::Status check_multiples(const ProvingKeyHeader& header) const;
  // Calls the two functions above.
  [[nodiscard]] base::Result<ProvingKeyHeader> read_checked_header() const;

  template <class Point>
  [[nodiscard]] std::size_t point_bytes() const {
    return encoding ? encoding->bytes_of<Point>() : sizeof(Point);
  }
  // Reads a list, or a part of it that starts at `first_index`, like circom::read_points().
  template <class Point>
  [[nodiscard]] base::Result<std::vector<Point>> read_points(base::ByteView bytes,
                                                             circom::PointChecks checks,
                                                             std::string_view name,
                                                             std::size_t first_index = 0) const {
    return encoding ? decode_points<Point>(file, bytes, *encoding, checks, name, first_index)
                    : circom::read_points<Point>(file, bytes, checks, name, first_index);
  }

  circom::Container file = circom::Container::without_sections(circom::kZkeyFile);
  KeySizes sizes{};
  // A compact key has no B1, and its A and B2 lack the points at infinity of private wires.
  base::ByteView a, b1, b2, c, h;
  std::optional<PointEncoding> encoding;  // A .zkey has none, and has the points of our memory.
  base::ByteView contributions;           // The record of the ceremony, section 10 of a .zkey.
  // Such a key can have generators of its own, and does not say whether it had a ceremony.
  bool is_from_arkworks = false;
};

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
