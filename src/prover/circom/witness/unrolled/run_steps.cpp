#include <algorithm>

#include "prover/circom/witness/machine/integers.h"
#include "prover/circom/witness/unrolled/steps.h"
#include "prover/circom/witness/unrolled/uniform_operators.h"
#include "prover/math/field/constant_time_inverse.h"
#include "prover/math/kernels/tables.h"

// Implements run() of steps.h, which executes the steps of an unrolled program.
namespace zkp::prover::circom::witness::inline ZKP_CURVE {
namespace {

using math::Fr;

constexpr unsigned kShiftMask = 63;

std::int64_t as_signed(std::uint64_t value) { return static_cast<std::int64_t>(value); }
std::uint64_t as_unsigned(std::int64_t value) { return static_cast<std::uint64_t>(value); }

// The next functions have no branches, so that the time of their steps does not show the values.
std::int64_t choose(bool condition, std::int64_t a, std::int64_t b) {
  return as_signed(math::select<1>(condition, {as_unsigned(a)}, {as_unsigned(b)})[0]);
}

// Works like from_signed().
Uint256 widened(std::int64_t value) {
  const std::uint64_t sign = math::opaque(0 - (as_unsigned(value) >> 63));
  const std::uint64_t low = Fr::kModulus[0] & sign, sum = low + as_unsigned(value);
  static_assert(Fr::kModulus[1] != 0, "the borrow must end in the second limb");
  return {sum, (Fr::kModulus[1] - std::uint64_t{sum > low}) & sign, Fr::kModulus[2] & sign,
          Fr::kModulus[3] & sign};
}

bool have_equal_limbs(const Uint256& a, const Uint256& b) {
  return math::opaque((a[0] ^ b[0]) | (a[1] ^ b[1]) | (a[2] ^ b[2]) | (a[3] ^ b[3])) == 0;
}

// Only forged steps divide negative numbers, so any result will do for those.
std::int64_t quotient_of(std::int64_t a, std::int64_t b) {
  return choose(b > 0, a, 0) / choose(b > 0, b, 1);
}

Division divide_or_zero(const Uint256& a, const Uint256& b) {
  return b == Uint256{} ? Division{} : divide(a, b);
}

std::uint64_t bits(const Uint256& value, unsigned count, unsigned shift) {
  const std::size_t limb = shift / 64;
  const unsigned offset = shift % 64;
  std::uint64_t result = value[limb] >> offset;
  if (offset != 0 && limb < 3) result |= value[limb + 1] << (64 - offset);
  return result & ((std::uint64_t{1} << (count & kShiftMask)) - 1);
}

// Multiplies and converts with a kernel, if there is one.
class FieldMultiplier {
 public:
  explicit FieldMultiplier(const math::Kernels* kernels) {
    if (const auto* table =
            kernels != nullptr ? math::kernels_for_single_scalars(*kernels) : nullptr)
      kernel_ = table->multiply;
  }

  [[gnu::always_inline]] void multiply(Uint256& out, const Uint256& a, const Uint256& b) const {
    if (kernel_ != nullptr) return call(out, a, b);
    out = inline_product(Fr{a}, Fr{b}).limb;
  }
  void to_montgomery(Uint256& out, const Uint256& a) const {
    if (kernel_ != nullptr) return call(out, Fr::kRSquared, a);
    out = Fr::from_standard(a).limb;
  }
  void to_standard(Uint256& out, const Uint256& a) const {
    static constexpr Uint256 kOne{1};
    if (kernel_ != nullptr) return call(out, a, kOne);
    out = Fr{a}.to_standard();
  }

 private:
  void call(Uint256& out, const Uint256& a, const Uint256& b) const {
    kernel_(reinterpret_cast<Fr*>(&out), reinterpret_cast<const Fr*>(&a),
            reinterpret_cast<const Fr*>(&b), 1);
  }

  decltype(math::kernels::FieldKernels<Fr>::multiply) kernel_ = nullptr;
};

}  // namespace

std::optional<Witness> run(const Steps& program, std::span<const Uint256> values, bool is_uniform,
                           const math::Kernels* kernels, base::SecretVector<Uint256>* logged) {
  Witness witness(program.witness_size + program.logged_count());
  base::SecretVector<std::int64_t> small_places(program.small_places);
  base::SecretVector<Uint256> wide_places(program.wide_places);
  std::int64_t* const small = small_places.reveal_mutable().data();
  Uint256* const wide = wide_places.reveal_mutable().data();
  Uint256* const wires = witness.reveal_mutable().data();
  std::ranges::copy(program.small_constants, small);
  std::ranges::copy(program.wide_constants, std::ranges::copy(values, wide).out);

  const auto fr = [&](std::uint32_t place) { return Fr{wide[place]}; };
  const auto is_constant = [&](std::uint32_t place) {
    return place - values.size() < program.wide_constants.size();
  };
  const auto divided = is_uniform ? uniform_divide : divide_or_zero;
  const FieldMultiplier multiplier(kernels);
  for (const Step& step : program.steps) {
    const std::uint32_t a = step.a;
    const std::uint32_t b = step.b;
    switch (static_cast<StepKind>(step.kind)) {
      case StepKind::add:
        small[step.to] = as_signed(as_unsigned(small[a]) + as_unsigned(small[b]));
        break;
      case StepKind::subtract:
        small[step.to] = as_signed(as_unsigned(small[a]) - as_unsigned(small[b]));
        break;
      case StepKind::multiply:
        small[step.to] = as_signed(as_unsigned(small[a]) * as_unsigned(small[b]));
        break;
      case StepKind::divide:
        small[step.to] = quotient_of(small[a], small[b]);
        break;
      case StepKind::remainder:
        small[step.to] = small[a] % choose(small[b] > 0, small[b], 1);
        break;
      case StepKind::bit_and:
        small[step.to] = small[a] & small[b];
        break;
      case StepKind::bit_or:
        small[step.to] = small[a] | small[b];
        break;
      case StepKind::bit_xor:
        small[step.to] = small[a] ^ small[b];
        break;
      case StepKind::shift_left:
        small[step.to] = as_signed(as_unsigned(small[a]) << (as_unsigned(small[b]) & kShiftMask));
        break;
      case StepKind::shift_right:
        small[step.to] = small[a] >> (as_unsigned(small[b]) & kShiftMask);
        break;
      case StepKind::equal:
        small[step.to] = small[a] == small[b] ? 1 : 0;
        break;
      case StepKind::less:
        small[step.to] = small[a] < small[b] ? 1 : 0;
        break;
      case StepKind::less_or_equal:
        small[step.to] = small[a] <= small[b] ? 1 : 0;
        break;
      case StepKind::select:
        small[step.to] = choose(small[step.c] != 0, small[a], small[b]);
        break;
      case StepKind::wide_add:
        wide[step.to] = (fr(a) + fr(b)).limb;
        break;
      case StepKind::wide_subtract:
        wide[step.to] = (fr(a) - fr(b)).limb;
        break;
      case StepKind::wide_multiply:
        multiplier.multiply(wide[step.to], wide[a], wide[b]);
        break;
      case StepKind::wide_invert:
        wide[step.to] = (is_uniform ? math::constant_time_inverse(fr(a)) : fr(a).inverse()).limb;
        break;
      case StepKind::wide_power:
        wide[step.to] = is_uniform && !is_constant(b) ? uniform_power(fr(a), wide[b]).limb
                                                      : fr(a).power(wide[b]).limb;
        break;
      case StepKind::wide_divide:
        wide[step.to] = divided(wide[a], wide[b]).quotient;
        break;
      case StepKind::wide_remainder:
        wide[step.to] = divided(wide[a], wide[b]).remainder;
        break;
      case StepKind::wide_and:
        wide[step.to] = bit_and(wide[a], wide[b]);
        break;
      case StepKind::wide_or:
        wide[step.to] = bit_or(wide[a], wide[b]);
        break;
      case StepKind::wide_xor:
        wide[step.to] = bit_xor(wide[a], wide[b]);
        break;
      case StepKind::wide_not:
        wide[step.to] = bit_not(wide[a]);
        break;
      case StepKind::wide_shift_left:
        wide[step.to] = shift_left(wide[a], static_cast<unsigned>(small[b]) % 256);
        break;
      case StepKind::wide_shift_right:
        wide[step.to] = shift_right(wide[a], static_cast<unsigned>(small[b]) % 256);
        break;
      case StepKind::wide_shift:
        wide[step.to] = is_uniform ? uniform_shift(wide[a], wide[b]) : shift(wide[a], wide[b]);
        break;
      case StepKind::wide_select:
        wide[step.to] = math::select(small[step.c] != 0, wide[a], wide[b]);
        break;
      case StepKind::wide_equal:
        small[step.to] = have_equal_limbs(wide[a], wide[b]) ? 1 : 0;
        break;
      case StepKind::wide_less:
        small[step.to] = less_signed(wide[a], wide[b]) ? 1 : 0;
        break;
      case StepKind::wide_bits:
        small[step.to] = as_signed(bits(wide[a], b, step.c));
        break;
      case StepKind::to_montgomery:
        multiplier.to_montgomery(wide[step.to], wide[a]);
        break;
      case StepKind::to_standard:
        multiplier.to_standard(wide[step.to], wide[a]);
        break;
      case StepKind::small_to_standard:
        wide[step.to] = widened(small[a]);
        break;
      case StepKind::small_to_montgomery:
        multiplier.to_montgomery(wide[step.to], widened(small[a]));
        break;
      case StepKind::standard_to_small:
        small[step.to] = as_signed(wide[a][0]);
        break;
      case StepKind::write_small:
        wires[step.to] = widened(small[a]);
        break;
      case StepKind::write_standard:
        wires[step.to] = wide[a];
        break;
      case StepKind::write_montgomery:
        multiplier.to_standard(wires[step.to], wide[a]);
        break;
      case StepKind::check:
        if (small[a] == 0) return std::nullopt;
        break;
    }
  }
  if (witness.size() == program.witness_size) return witness;
  if (logged != nullptr) *logged = Witness::copy_of(witness.reveal().subspan(program.witness_size));
  return Witness::copy_of(witness.reveal().first(program.witness_size));
}

void report_log(const Steps& steps, std::span<const Uint256> logged,
                const LogLines::Listener& listener) {
  LogLines lines(listener);
  std::string_view texts = steps.log_texts;
  for (std::size_t i = 0; i < logged.size(); i += 2) {
    const std::string_view text = texts.substr(0, texts.find('\0'));
    texts.remove_prefix(text.size() + 1);
    if (logged[i] == Uint256{}) continue;
    if (text.empty()) {
      lines.add_number(logged[i + 1]);
    } else {
      lines.add_text(text);
    }
  }
}

}  // namespace zkp::prover::circom::witness::inline ZKP_CURVE
