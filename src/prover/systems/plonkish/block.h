#pragma once

#include <algorithm>
#include <span>
#include <vector>

#include "base/secret.h"
#include "base/unaligned_span.h"
#include "prover/math/kernels/tables.h"
#include "prover/math/parallel/loops.h"

// These types evaluate formulas on long arrays of field elements. A formula is written as if for
// single elements, and the backend's kernels compute it on blocks that stay in the L1 cache.
namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {

using math::Fr;
using Elements = base::UnalignedSpan<Fr>;

// A range of consecutive array indices, with the kernels that compute on it.
struct RowRange {
  static constexpr std::size_t kMax = 64;

  const math::kernels::FieldKernels<Fr>& kernels;
  std::size_t first, count;
};

// Calls use(rows) for ranges that cover [0, count), on the threads of the calling oneTBB arena.
template <class Use>
void for_rows(std::size_t count, const math::Kernels& kernels, const Use& use) {
  math::parallel::for_chunks(count, RowRange::kMax, [&](std::size_t begin, std::size_t end) {
    use(RowRange{tables_of(kernels).fr, begin, end - begin});
  });
}

// Holds one element for each row of a range, and wipes the elements when it is destroyed.
// REQUIRES: the operands of an operator have the same RowRange, which outlives them.
class Block {
 public:
  // Row i gets array[stride * i + offset].
  Block(const RowRange& rows, Elements array, std::size_t stride = 1, std::size_t offset = 0)
      : rows_(rows) {
    for (std::size_t i = 0; i < rows.count; ++i) {
      values_[i] = array[stride * (rows.first + i) + offset];
    }
  }
  Block(const Block& other) : rows_(other.rows_) {
    std::copy_n(other.values_, rows_.count, values_);
  }
  Block& operator=(const Block&) = delete;
  ~Block() { base::wipe(values_, sizeof values_); }

  [[nodiscard]] std::span<const Fr> values() const { return {values_, rows_.count}; }
  void store(std::span<Fr> array, std::size_t stride = 1, std::size_t offset = 0) const {
    for (std::size_t i = 0; i < rows_.count; ++i)
      array[stride * (rows_.first + i) + offset] = values_[i];
  }

  friend Block operator+(const Block& a, const Block& b) {
    return a.generate([&](std::size_t i) { return a.values_[i] + b.values_[i]; });
  }
  friend Block operator+(const Block& a, const Fr& b) {
    return a.generate([&](std::size_t i) { return a.values_[i] + b; });
  }
  friend Block operator-(const Block& a, const Block& b) {
    return a.generate([&](std::size_t i) { return a.values_[i] - b.values_[i]; });
  }
  friend Block operator*(const Block& a, const Block& b) {
    Block product(a.rows_);
    a.rows_.kernels.multiply(product.values_, a.values_, b.values_, a.rows_.count);
    return product;
  }
  friend Block operator*(const Block& a, const Fr& b) { return scaled(a.rows_, a.values_, b); }

 private:
  friend class Powers;
  explicit Block(const RowRange& rows) : rows_(rows) {}

  static Block scaled(const RowRange& rows, const Fr* values, const Fr& factor) {
    Block product(rows);
    rows.kernels.scale(product.values_, values, &factor, rows.count);
    return product;
  }
  template <class Value>
  [[nodiscard]] Block generate(const Value& value) const {
    Block result(rows_);
    for (std::size_t i = 0; i < rows_.count; ++i) result.values_[i] = value(i);
    return result;
  }

  const RowRange& rows_;
  union {  // The union keeps constructors from zeroing the array.
    Fr values_[RowRange::kMax];
  };
};

// Represents the array first * ratio^i for i < count, in a fraction of the array's memory.
class Powers {
 public:
  Powers(const Fr& ratio, std::size_t count, const Fr& first = Fr::one())
      : fine_(sequence(first, ratio, RowRange::kMax)),
        coarse_(sequence(Fr::one(), ratio.power(RowRange::kMax), count / RowRange::kMax + 1)) {}

  [[nodiscard]] Fr operator[](std::size_t i) const {
    return fine_[i % RowRange::kMax] * coarse_[i / RowRange::kMax];
  }
  // REQUIRES: `rows` comes from for_rows().
  [[nodiscard]] Block operator[](const RowRange& rows) const {
    return Block::scaled(rows, fine_.data(), coarse_[rows.first / RowRange::kMax]);
  }

 private:
  static std::vector<Fr> sequence(const Fr& first, const Fr& ratio, std::size_t count) {
    std::vector<Fr> values(count, first);
    for (std::size_t i = 1; i < count; ++i) values[i] = values[i - 1] * ratio;
    return values;
  }

  std::vector<Fr> fine_, coarse_;
};

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
