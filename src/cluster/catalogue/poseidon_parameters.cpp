#include "cluster/catalogue/poseidon_parameters.h"

#include <utility>

namespace zkp::cluster::catalogue::inline ZKP_CURVE {
namespace {

namespace math = prover::math;

static_assert(Fr::kBits == 254, "the S-box and the numbers of rounds are chosen for BN254");

// The Grain LFSR of the paper's appendix F, with an 80-bit state. Bits are generated in pairs: the
// second one is used if the first one is 1.
class Grain {
 public:
  Grain(std::size_t width, std::size_t partial_rounds) {
    push(1, 2);  // The field is a prime field.
    push(0, 4);  // The S-box is a power, x^5.
    push(Fr::kBits, 12);
    push(width, 12);
    push(kPoseidonFullRounds, 10);
    push(partial_rounds, 10);
    push((1U << 30) - 1, 30);
    for (int i = 0; i < 160; ++i) step();
  }

  // Returns the next Fr::kBits bits as a number, most significant bit first.
  math::Uint256 next_number() {
    math::Uint256 number{};
    for (std::size_t i = Fr::kBits; i-- > 0;) {
      if (next_bit()) number[i / 64] |= std::uint64_t{1} << (i % 64);
    }
    return number;
  }

 private:
  void push(std::uint64_t value, std::size_t bits) {
    for (std::size_t i = bits; i-- > 0;) shift_in((value >> i) & 1);
  }
  // Bit 79 of the state is the oldest, so bit b of the paper's sequence is bit 79 - b.
  void shift_in(std::uint64_t bit) { state_ = (state_ << 1 | bit) & kMask; }
  std::uint64_t step() {
    const math::Wide sum =
        state_ >> 79 ^ state_ >> 66 ^ state_ >> 56 ^ state_ >> 41 ^ state_ >> 28 ^ state_ >> 17;
    const std::uint64_t bit = static_cast<std::uint64_t>(sum) & 1;
    shift_in(bit);
    return bit;
  }
  bool next_bit() {
    while (step() == 0) step();
    return step() == 1;
  }

  static constexpr math::Wide kMask = (math::Wide{1} << 80) - 1;
  math::Wide state_ = 0;
};

Vector round_constants(Grain& grain, std::size_t width) {
  Vector constants(width);
  for (Fr& constant : constants) {
    math::Uint256 number = grain.next_number();
    while (!math::less_than(number, Fr::kModulus)) number = grain.next_number();
    constant = Fr::from_standard(number);
  }
  return constants;
}

// Returns a Cauchy matrix, whose entry (i, j) is 1 / (x_i + y_j). Numbers that are not less than
// the modulus are reduced here, whereas round_constants() rejects them.
Matrix cauchy_matrix(Grain& grain, std::size_t width) {
  Vector seeds(2 * width);
  for (Fr& seed : seeds) {
    seed = Fr::from_standard(math::reduce_once(grain.next_number(), Fr::kModulus));
  }
  Matrix matrix(width);
  for (std::size_t i = 0; i < width; ++i) {
    for (std::size_t j = 0; j < width; ++j) matrix.at(i, j) = seeds[i] + seeds[width + j];
  }
  Vector scratch(matrix.entries.size());
  math::invert_batch(std::span(matrix.entries), std::span(scratch));
  return matrix;
}

PoseidonParameters make_parameters(std::size_t input_count) {
  const std::size_t width = input_count + 1;
  const std::size_t partial_rounds = kPoseidonPartialRounds[input_count - 1];
  Grain grain(width, partial_rounds);
  std::vector<Vector> constants;
  for (std::size_t i = 0; i < kPoseidonFullRounds + partial_rounds; ++i) {
    constants.push_back(round_constants(grain, width));
  }
  return {.width = width,
          .partial_rounds = partial_rounds,
          .constants = std::move(constants),
          .matrix = cauchy_matrix(grain, width)};
}

template <std::size_t input_count>
const PoseidonParameters& cached_parameters() {
  static const PoseidonParameters parameters = make_parameters(input_count);
  return parameters;
}

}  // namespace

Fr dot(std::span<const Fr> a, std::span<const Fr> b) {
  ZKP_ASSERT(a.size() == b.size());
  Fr sum;
  for (std::size_t i = 0; i < a.size(); ++i) sum += a[i] * b[i];
  return sum;
}

Matrix inverse(Matrix a) {
  const std::size_t n = a.size;
  Matrix result(n);
  for (std::size_t i = 0; i < n; ++i) result.at(i, i) = Fr::one();
  for (std::size_t column = 0; column < n; ++column) {
    std::size_t pivot = column;
    while (pivot < n && a.at(pivot, column).is_zero()) ++pivot;
    ZKP_ASSERT(pivot < n);
    for (std::size_t j = 0; j < n && pivot != column; ++j) {
      std::swap(a.at(pivot, j), a.at(column, j));
      std::swap(result.at(pivot, j), result.at(column, j));
    }
    const Fr scale = a.at(column, column).inverse();
    for (std::size_t j = 0; j < n; ++j) {
      a.at(column, j) *= scale;
      result.at(column, j) *= scale;
    }
    for (std::size_t i = 0; i < n; ++i) {
      if (i == column) continue;
      const Fr factor = a.at(i, column);
      for (std::size_t j = 0; j < n; ++j) {
        a.at(i, j) -= factor * a.at(column, j);
        result.at(i, j) -= factor * result.at(column, j);
      }
    }
  }
  return result;
}

const PoseidonParameters& poseidon_parameters(std::size_t input_count) {
  ZKP_ASSERT(input_count >= 1 && input_count <= kMaxPoseidonInputs);
  static constexpr auto kCached = []<std::size_t... i>(std::index_sequence<i...>) {
    return std::array{&cached_parameters<i + 1>...};
  }(std::make_index_sequence<kMaxPoseidonInputs>());
  return kCached[input_count - 1]();
}

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
