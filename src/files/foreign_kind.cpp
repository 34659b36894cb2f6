#include "files/foreign_kind.h"

#include <algorithm>
#include <bit>

namespace zkp::files {
namespace {

using base::ByteView;

// A point of G1 has one of these sizes: BN254 or BLS12-381, compressed or not. In G2 it has twice that.
constexpr std::uint64_t kG1Sizes[] = {32, 64, 48, 96};
constexpr std::uint64_t kScalarBytes = 32;
constexpr std::uint64_t kMaxPublic = 1 << 16, kMaxWires = 1 << 28;
// No count is this large, and sums of its multiples do not overflow.
constexpr std::uint64_t kNoCount = std::uint64_t{1} << 40;

// Reads an unsigned integer. It is kNoCount if it is larger, or lies outside the file.
std::uint64_t count_at(ByteView file, std::uint64_t at, std::size_t size, std::endian order) {
  if (at + size > file.size()) return kNoCount;
  std::uint64_t value = 0;
  for (std::size_t i = 0; i < size; ++i) {
    value = value << 8 |
            file[static_cast<std::size_t>(at) + (order == std::endian::big ? i : size - 1 - i)];
  }
  return std::min(value, kNoCount);
}
std::uint64_t little_64(ByteView file, std::uint64_t at) {
  return count_at(file, at, 8, std::endian::little);
}
std::uint64_t big_64(ByteView file, std::uint64_t at) {
  return count_at(file, at, 8, std::endian::big);
}
std::uint64_t big_32(ByteView file, std::uint64_t at) {
  return count_at(file, at, 4, std::endian::big);
}

bool is_count(std::uint64_t count, std::uint64_t max) { return count > 0 && count <= max; }

// Returns whether 32 bytes could be part of a random number: few of them equal their neighbours.
bool looks_random(ByteView file, std::uint64_t at) {
  if (at + kScalarBytes > file.size()) return false;
  const ByteView bytes = file.subspan(static_cast<std::size_t>(at), kScalarBytes);
  int repeats = 0;
  for (std::size_t i = 1; i < bytes.size(); ++i) repeats += bytes[i] == bytes[i - 1] ? 1 : 0;
  return repeats < 8;
}

// A key has alpha, three points of G2, and the list IC. In a proving key, two points of G1 and a
// list with a point for each wire follow.
Kind arkworks_kind(ByteView file, std::uint64_t g1) {
  const std::uint64_t count = little_64(file, 7 * g1), end = 7 * g1 + 8 + count * g1;
  if (!is_count(count, kMaxPublic) || !looks_random(file, 6 * g1)) return Kind::unknown;
  if (end == file.size()) return Kind::arkworks_verification_key;
  return is_count(little_64(file, end + 2 * g1), kMaxWires) ? Kind::arkworks_proving_key
                                                            : Kind::unknown;
}

// TACEO's keys begin with the matrix A, a list of rows. A row is a list of coefficients and wires.
// B follows with as many rows. This reads the first pairs, after the empty rows of linear constraints.
bool begins_with_matrix(ByteView file) {
  constexpr std::uint64_t kPairBytes = kScalarBytes + 8, kEnoughPairs = 100,
                          kMaxEmptyBytes = 8 << 20;
  const std::uint64_t row_count = little_64(file, 0);
  if (!is_count(row_count, kMaxWires) || file.size() < 512) return false;
  std::uint64_t at = 8, pairs = 0;
  for (std::uint64_t row = 0; row < row_count; ++row) {
    std::uint64_t left = little_64(file, at);
    if (left > kMaxWires || at > kMaxEmptyBytes) return false;
    for (at += 8; left > 0; --left, at += kPairBytes) {
      if (little_64(file, at + kScalarBytes) > kMaxWires) return false;
      const ByteView coefficient = file.subspan(static_cast<std::size_t>(at), kScalarBytes);
      if (std::ranges::count(coefficient, 0) == kScalarBytes) return false;
      if (++pairs == kEnoughPairs) return true;
    }
  }
  return pairs > 0 && little_64(file, at) == row_count;
}

// Both programs begin with three points of each group, and the list IC. gnark goes on with a few
// commitments, and bellman with a list of 2^k - 1 points.
Kind gnark_or_bellman_kind(ByteView file, std::uint64_t g1) {
  const std::uint64_t count = big_32(file, 9 * g1), end = 9 * g1 + 4 + count * g1;
  if (!is_count(count, kMaxPublic) || !looks_random(file, 8 * g1)) return Kind::unknown;
  const std::uint64_t next = big_32(file, end);
  if (end == file.size() || next == 0 || (next <= count && big_32(file, end + 4) <= count)) {
    return Kind::gnark_verification_key;
  }
  return next < kMaxWires && std::has_single_bit(next + 1) ? Kind::bellman_parameters
                                                           : Kind::unknown;
}

// Groth16 has A, B, C, a list of commitments and their proof. PLONK has eight points, a list of
// values, a point and a value, and a list of commitments.
bool is_gnark_proof(ByteView file, std::uint64_t g1) {
  const std::uint64_t last_list = 9 * g1 + 4 + (big_32(file, 8 * g1) + 1) * kScalarBytes;
  return looks_random(file, 0) && (file.size() == 5 * g1 + 4 + big_32(file, 4 * g1) * g1 ||
                                   file.size() == last_list + 4 + big_32(file, last_list) * g1);
}

// gnark's other keys begin with the size n of a domain, 1 / n, and its generator. A dump of
// memory has a mark before these, and a PLONK key since version 0.15 a version.
Kind gnark_kind_with_domain(ByteView file) {
  const bool has_version = big_64(file, 0) == 0 && is_count(big_64(file, 8), 16);
  const std::uint64_t at = has_version ? 16 : little_64(file, 0) == 0xdeadbeef ? 8 : 0;
  const std::uint64_t size = big_64(file, at), next = at + 8 + 2 * kScalarBytes;
  if (size > kMaxWires || !std::has_single_bit(size) || big_64(file, at + 8) != kNoCount ||
      file.size() < 512)
    return Kind::unknown;
  // PLONK has the number of public signals and a small coset shift next. Groth16 has the inverse
  // of the generator, and then that shift.
  const auto has_shift = [&](std::uint64_t place) {
    return big_64(file, place) == 0 && is_count(big_64(file, place + 24), 64);
  };
  if (big_64(file, next) <= size && has_shift(next + 8)) return Kind::gnark_plonk_key;
  return has_shift(next + kScalarBytes) ? Kind::gnark_proving_key : Kind::unknown;
}

// Since 0.11, the file begins with its size and gnark's version. Before, it was one map of CBOR.
bool is_gnark_constraints(ByteView file) {
  const bool has_version =
      little_64(file, 8) <= 1 && little_64(file, 16) < 100 && little_64(file, 24) < 100;
  if (file.size() > 32 && little_64(file, 0) == file.size() - 32 && has_version) return true;
  return file[0] >> 5 == 5 && base::as_text(file).substr(1).starts_with("dLogs");
}

// The numbers of public, secret and all values precede the values.
bool is_gnark_witness(ByteView file) {
  const std::uint64_t count = big_32(file, 8);
  return count > 0 && big_32(file, 0) + big_32(file, 4) == count &&
         file.size() == 12 + count * kScalarBytes;
}

// The file begins with a hash table of at least 256 entries. Each is empty, or has the hash of an
// input's name, its first signal and its size.
bool is_circom_data(ByteView file) {
  constexpr std::uint64_t kEntryBytes = 24, kEntries = 256;
  bool has_input = false;
  for (std::uint64_t at = 0; at < kEntries * kEntryBytes; at += kEntryBytes) {
    const std::uint64_t hash = little_64(file, at), signal = little_64(file, at + 8),
                        size = little_64(file, at + 16);
    if (hash + signal + size == 0) continue;
    if (hash != kNoCount || !is_count(signal, kMaxWires) || size > kMaxWires) return false;
    has_input = true;
  }
  return has_input;
}

// Reads an integer that has seven bits in each byte, and moves `at` behind it.
std::uint64_t take_varint(ByteView file, std::uint64_t& at) {
  std::uint64_t value = 0;
  for (unsigned shift = 0; shift < 35 && at < file.size(); shift += 7) {
    const std::uint64_t byte = file[static_cast<std::size_t>(at++)];
    value |= (byte & 0x7f) << shift;
    if (byte < 0x80) return value;
  }
  return kNoCount;
}

// circom-witness-rs writes a list of nodes, of which the first is the constant 1. Inputs follow.
bool is_rust_witness_graph(ByteView file) {
  constexpr std::uint64_t kInput = 0, kConstant = 2;
  std::uint64_t at = 0;
  if (!is_count(take_varint(file, at), kMaxWires) || take_varint(file, at) != kConstant ||
      take_varint(file, at) != kScalarBytes || take_varint(file, at) != 1)
    return false;
  for (std::uint64_t i = 1; i < kScalarBytes; ++i) {
    if (take_varint(file, at) != 0) return false;
  }
  return take_varint(file, at) == kInput && is_count(take_varint(file, at), kMaxWires);
}

// A key for another chain can have a count of four bytes before the list IC.
bool is_counted_key(ByteView file, std::uint64_t g1, std::endian order) {
  const std::uint64_t count = count_at(file, 7 * g1, 4, order);
  return count > 0 && file.size() == (7 + count) * g1 + 4 && looks_random(file, 6 * g1);
}

// Returns whether the file has the size of a proof or a key without any count, and each coordinate
// has a most significant byte that its prime allows, apart from the flags of a compressed point.
bool is_curve_points(ByteView file, std::size_t g1, std::endian order) {
  const bool is_bn254 = g1 % 48 != 0, is_compressed = g1 < 64;
  const std::size_t each = is_bn254 ? 32 : 48, count = file.size() / g1;
  if (file.size() % g1 != 0 || (count != 4 && count < 8) || count > kMaxPublic) return false;
  const unsigned mask = !is_bn254 ? 0x1f : 0x3f, max = is_bn254 ? 0x30 : 0x1a;
  std::size_t flagged = 0, seen = 0;
  for (std::size_t at = 0; at < std::min(file.size(), kHeadBytes); at += each) {
    // A test key can have the generator of BN254 as alpha, and the point at infinity in IC.
    const bool may_be_small = count != 4 && (at < g1 || at >= 7 * g1);
    if (may_be_small && big_64(file, at + 8) == 0) continue;
    const unsigned top = file[order == std::endian::big ? at : at + each - 1];
    if ((top & mask) > max || (top & 0x40) != 0 || !looks_random(file, at)) return false;
    flagged += top > mask ? 1 : 0;
    ++seen;
  }
  return is_compressed ? flagged < seen : 2 * flagged < seen;
}

}  // namespace

bool is_arkworks_proving_key(ByteView file) {
  if (is_gnark_constraints(file) || is_circom_data(file)) return false;
  if (std::ranges::any_of(kG1Sizes, [&](std::uint64_t g1) {
        return arkworks_kind(file, g1) == Kind::arkworks_proving_key;
      }))
    return true;
  const bool is_list_of_signals = file.size() == 8 + little_64(file, 0) * kScalarBytes;
  return !is_list_of_signals && begins_with_matrix(file);
}

bool may_begin_arkworks_key(ByteView head) {
  return is_count(little_64(head, 0), kMaxWires) ||
         std::ranges::any_of(kG1Sizes, [&](std::uint64_t g1) {
           return is_count(little_64(head, 7 * g1), kMaxPublic) && looks_random(head, 6 * g1);
         });
}

Kind foreign_kind_of(ByteView file) {
  if (file.empty()) return Kind::unknown;
  if (is_gnark_constraints(file)) return Kind::gnark_constraints;
  if (is_gnark_witness(file)) return Kind::gnark_witness;
  if (is_circom_data(file)) return Kind::circom_data;
  if (is_rust_witness_graph(file)) return Kind::rust_witness_graph;
  if (const Kind kind = gnark_kind_with_domain(file); kind != Kind::unknown) return kind;
  for (const std::uint64_t g1 : kG1Sizes) {
    if (is_gnark_proof(file, g1)) return Kind::gnark_proof;
    for (const Kind kind : {arkworks_kind(file, g1), gnark_or_bellman_kind(file, g1)}) {
      if (kind != Kind::unknown) return kind;
    }
  }
  for (const std::uint64_t g1 : kG1Sizes) {
    for (const std::endian order : {std::endian::big, std::endian::little}) {
      if (is_counted_key(file, g1, order) ||
          is_curve_points(file, static_cast<std::size_t>(g1), order))
        return Kind::curve_points;
    }
  }
  return Kind::unknown;
}

}  // namespace zkp::files
