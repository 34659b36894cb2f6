#include "prover/math/msm/chain_adder.h"

namespace zkp::prover::math::inline ZKP_CURVE {

template <class Params>
void ChainAdder<Params>::flush() {
  bool continues = false;
  for (std::size_t round = 0; count_ > 0; ++round) {
    take_addends(round);
    std::size_t kept = count_;
    while (kept > 0 && lengths_[kept - 1] == round + 1) --kept;
    const Additions<Affine> batch{round == 0 ? firsts_.data() : sums_.data(), addends_.data(),
                                  sums_.data(), negate_.data(), count_};
    continues = adder_.accumulate(batch, {continues, kept});
    if (!continues) adder_.add(batch);
    std::fill_n(negate_.begin(), count_, 0);
    count_ = kept;
  }
}

template <class Params>
void ChainAdder<Params>::take_addends(std::size_t round) {
  constexpr std::size_t kAhead = 24;
  const Affine* const points = points_.data();
  for (std::size_t i = 0, count = count_; i < count; ++i) {
    if (i + kAhead < count) __builtin_prefetch(entries_[i + kAhead] + round);
    const Entry entry = entries_[i][round];
    addends_[i] = points + (entry & ~kNegative);
    negate_[i] |= static_cast<std::uint8_t>((entry >> 31) * kNegateB);
  }
}

template class ChainAdder<G1Params>;
template class ChainAdder<G2Params>;

}  // namespace zkp::prover::math::inline ZKP_CURVE
