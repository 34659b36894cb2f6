"""What the intrinsics do to one lane. We wrote this model; an intrinsic that it does not know fails the proof.

A word is a polynomial whose value is congruent to the lane modulo 2^64. Sums may wrap around. An instruction for which the upper
bits matter, such as a shift to the right, adds the goal that the polynomial is the lane's value itself.
"""

import struct
from collections.abc import Callable
from dataclasses import dataclass

import gappa
from integers import NotProved, Polynomial, polynomial

WORD = 1 << 64
FRACTION_BITS = 52  # of a double, and of a factor of IFMA


@dataclass
class Mask:
    is_set: str
    is_clear: str


@dataclass
class Double:
    """A double whose value is an integer."""

    value: Polynomial


@dataclass
class High(Double):
    """a * b + addend, rounded: `error` more than that."""

    factors: tuple
    addend: int
    error: Polynomial


@dataclass
class Rest:
    """minuend - high"""

    minuend: int
    high: High


@dataclass
class Quarters:
    """A vector of WebAssembly as four integers, each modulo 2^32. Both of its lanes have the same word."""

    parts: list[Polynomial]


def constant(value):
    low, high = value.interval()
    return low if low == high else None


class Machine:
    def __init__(self, integers, inputs):
        self.integers = integers
        self.inputs = iter(inputs)
        self.outputs = []
        self.rounding = "ne"
        self.highs = {}

    def run(self, calls):
        results = []

        def argument(given):
            if isinstance(given, list):
                return [argument(each) for each in given]
            return results[int(given)] if isinstance(given, str) else given

        for name, *arguments in calls:
            results.append(self.instruction(name)(self, *map(argument, arguments)))
        assert next(self.inputs, None) is None, "the trace has fewer inputs than the proof"
        return self.outputs

    def instruction(self, name: str) -> Callable:
        return INSTRUCTIONS[name]

    # The forms of a vector

    def word(self, vector):
        """Of the polynomials that differ by multiples of 2^64, the one whose lower bound is nearest to 0."""
        value = self.bits_of(vector.value) if isinstance(vector, Double) else polynomial(vector)
        return value - (value.interval()[0] + WORD // 2) // WORD * WORD

    def unsigned(self, vector):
        value = self.word(vector)
        self.integers.require_within("a word is neither negative nor too large", value, 0, WORD)
        return value

    def signed(self, vector):
        value = self.word(vector)
        self.integers.require_within("a signed word does not overflow", value, -WORD // 2, WORD // 2)
        return value

    def bits_of(self, value):
        """From 2^e to 2^(e + 1), the bits of a double grow by 1 with each unit in its last place."""
        is_negative = value.interval()[0] < 0
        magnitude = value * -1 if is_negative else value
        low, high = magnitude.interval()
        exponent = low.bit_length() - 1
        unit = 1 << max(exponent - FRACTION_BITS, 0)
        if exponent < FRACTION_BITS or high > 2 << exponent or any(each % unit for each in magnitude.terms.values()):
            raise NotProved("the bits of a double are a linear function of its value")
        return magnitude.map(lambda each: each // unit) + ((is_negative << 11) + 1022 + exponent << FRACTION_BITS)

    def double(self, vector):
        if isinstance(vector, Double):
            return vector.value
        bits = self.word(vector)
        if constant(bits) is not None:
            (number,) = struct.unpack("<d", struct.pack("<Q", constant(bits) % WORD))
            assert number.is_integer(), number
            return polynomial(int(number))
        if {bound >> FRACTION_BITS for bound in bits.interval()} != {1023 + FRACTION_BITS}:
            raise NotProved("a word that becomes a double has the exponent 52")
        return bits - (1022 + FRACTION_BITS << FRACTION_BITS)

    def quarters(self, vector):
        if isinstance(vector, Quarters):
            return vector.parts
        words = vector if isinstance(vector, list) else [vector, vector]
        return [polynomial(word >> shift & 0xFFFFFFFF) for word in words for shift in (0, 32)]

    # Integers

    def add(self, a, b):
        return self.word(a) + self.word(b)

    def subtract(self, a, b):
        return self.word(a) - self.word(b)

    def shift_left(self, a, bits):
        return self.word(a) * (1 << bits)

    def shift_right(self, a, bits):
        return self.integers.divide(self.unsigned(a), bits)[0]

    def shift_right_signed(self, a, bits):
        return self.integers.divide(self.signed(a), bits)[0]

    def shift_right_any(self, a, bits):
        """An unsigned shift of a word that may be negative."""
        return self.shift_right_signed(a, bits) + self.select(self.is_negative(a), 1, 0) * (WORD >> bits)

    def lower_bits(self, value, mask):
        assert mask & mask + 1 == 0, f"{mask:#x} is not a mask of lower bits"
        return self.integers.divide(value, mask.bit_length())[1]

    def bitwise_and(self, a, b):
        if isinstance(a, Mask):
            return self.select(a, b, 0)
        if isinstance(a, Quarters):
            return Quarters([self.lower_bits(x, constant(y)) for x, y in zip(a.parts, self.quarters(b), strict=True)])
        return self.lower_bits(self.word(a), b)

    def bitwise_or(self, a, b):
        # This is the empty mask `secret`. A full one takes the branch whose trace assumes nothing.
        if isinstance(a, Mask) and b == 0:
            return a
        low, high = self.word(a).interval()
        if low < 0 or b % (1 << high.bit_length()):
            raise NotProved("the operands of OR have no bit in common")
        return self.add(a, b)

    def is_negative(self, a, zero=0):
        assert zero == 0
        value = self.signed(a)
        return Mask(self.integers.less(value, 0), self.integers.less(-1, value))

    def select(self, mask, where_set, elsewhere):
        return self.integers.choice([(mask.is_set, self.word(where_set)), (mask.is_clear, self.word(elsewhere))])

    def load(self, words):
        return words[0] if all(word is words[0] for word in words) else words

    def look_up(self, low, index, high):
        entries = [entry for half in (low, high) for entry in (half if isinstance(half, list) else [half] * 8)]
        index = self.word(index).map(lambda coefficient: coefficient % len(entries))
        first, last = index.interval()
        cases = [(self.integers.equal(index, i), self.word(entries[i % len(entries)])) for i in range(first, last + 1)]
        return self.integers.choice(cases)

    def product_halves(self, a, b):
        factors = (self.integers.divide(self.word(factor), FRACTION_BITS)[1] for factor in (a, b))
        return self.integers.divide(self.integers.multiply(*factors), FRACTION_BITS)

    # Integers of 32 bits

    def shuffle_quarters(self, a, b, *places):
        def quarter(vector, place):
            if isinstance(vector, Quarters):
                return vector.parts[place]
            assert place % 2 == 0, "the model has only the lower half of a word"
            return self.word(vector)

        return Quarters([quarter((a, b)[place // 4], place % 4) for place in places])

    def add_quarters(self, a, b):
        return Quarters([x + y for x, y in zip(self.quarters(a), self.quarters(b), strict=True)])

    def multiply_quarters(self, a, b, first):
        factors = []
        for vector in (a, b):
            factor, of_other_lane = self.quarters(vector)[first : first + 2]
            assert factor.key() == of_other_lane.key(), "the lanes get different factors"
            self.integers.require_within("a factor has 32 bits", factor, 0, 1 << 32)
            factors.append(factor)
        return self.integers.multiply(*factors)

    # Doubles: only the steps that halves.gappa has

    def set_rounding(self, control):
        self.rounding = ["ne", "dn", "up", "zr"][control >> 13 & 3]

    def subtract_doubles(self, a, b):
        if isinstance(b, High):
            minuend = constant(self.double(a))
            gappa.prove(self.rounding, b.addend, minuend)
            return Rest(minuend, b)
        value, unit = self.double(a), constant(self.double(b))
        low, high = value.interval()
        if unit != gappa.UNIT or low < unit or high > 2 * unit:
            raise NotProved("a subtraction of doubles is exact")
        return Double(value - unit)

    def multiply_add(self, a, b, c):
        a, b = self.double(a), self.double(b)
        for factor in (a, b):
            self.integers.require_within("a factor is a limb", factor, 0, gappa.UNIT)
        factors = a.key(), b.key()
        if isinstance(c, Rest):
            assert c.high.factors == factors
            return Double(c.minuend - c.high.addend - c.high.error)
        addend = constant(self.double(c))
        if (factors, addend) not in self.highs:
            exact = self.integers.multiply(a, b) + addend
            (low, high), (least, greatest) = exact.interval(), gappa.ERRORS[self.rounding]
            value = self.integers.variable(-(-(low + least) // gappa.UNIT), (high + greatest) // gappa.UNIT) * gappa.UNIT
            self.highs[factors, addend] = High(value, factors, addend, self.integers.defined(value - exact, least, greatest))
        return self.highs[factors, addend]


INSTRUCTIONS = {
    name: instruction
    for names, instruction in {
        "input": lambda m: next(m.inputs),
        "output": lambda m, a: m.outputs.append(m.word(a)),
        "assume_clear": lambda m, mask: m.integers.assume(mask.is_clear),
        "_mm_getcsr": lambda m: None,
        "_mm_setcsr": Machine.set_rounding,
        "_mm256_setzero_si256 _mm512_setzero_si512": lambda m: 0,
        "_mm256_set1_epi64x _mm256_set1_pd _mm512_set1_epi64 wasm_i64x2_splat wasm_u64x2_splat": lambda m, a: a,
        "_mm256_castpd_si256 _mm256_castsi256_pd": lambda m, a: a,
        "_mm256_load_si256 _mm512_load_si512 wasm_v128_load": Machine.load,
        "_mm256_add_epi64 _mm512_add_epi64 wasm_i64x2_add": Machine.add,
        "_mm256_sub_epi64 _mm512_sub_epi64 wasm_i64x2_sub": Machine.subtract,
        "_mm256_slli_epi64 _mm512_slli_epi64 wasm_i64x2_shl": Machine.shift_left,
        "_mm256_srli_epi64 wasm_u64x2_shr": Machine.shift_right,
        "_mm512_srli_epi64": Machine.shift_right_any,
        "_mm512_srai_epi64": Machine.shift_right_signed,
        "_mm256_and_si256 _mm512_and_si512 wasm_v128_and": Machine.bitwise_and,
        "_mm256_or_si256 wasm_v128_or": Machine.bitwise_or,
        "_mm512_movepi64_mask wasm_i64x2_lt": Machine.is_negative,
        "_mm256_cmpgt_epi64": lambda m, zero, a: m.is_negative(a, zero),
        "_mm256_blendv_epi8": lambda m, elsewhere, where_set, mask: m.select(mask, where_set, elsewhere),
        "_mm512_mask_mov_epi64": lambda m, elsewhere, mask, where_set: m.select(mask, where_set, elsewhere),
        "wasm_v128_bitselect": lambda m, where_set, elsewhere, mask: m.select(mask, where_set, elsewhere),
        "_mm512_permutex2var_epi64": Machine.look_up,
        "_mm512_madd52hi_epu64": lambda m, total, a, b: m.add(total, m.product_halves(a, b)[0]),
        "_mm512_madd52lo_epu64": lambda m, total, a, b: m.add(total, m.product_halves(a, b)[1]),
        "wasm_i32x4_shuffle": Machine.shuffle_quarters,
        "wasm_i32x4_add": Machine.add_quarters,
        "wasm_i64x2_extmul_low_i32x4_u": lambda m, a, b: m.multiply_quarters(a, b, 0),
        "wasm_i64x2_extmul_high_i32x4_u": lambda m, a, b: m.multiply_quarters(a, b, 2),
        "_mm256_sub_pd wasm_f64x2_sub": Machine.subtract_doubles,
        "_mm256_fmadd_pd wasm_f64x2_relaxed_madd": Machine.multiply_add,
    }.items()
    for name in names.split()
}
