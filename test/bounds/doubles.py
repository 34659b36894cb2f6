"""A model of the intrinsics that signed_limbs.h uses, in which every operation on doubles rounds as IEEE 754 says.

The model knows nothing about the algorithm. An operation is exact if its result is a multiple of 2^k and at most 2^(53 + k). Any
other operation gets a new variable for its error. A proof succeeds only if all these errors cancel in the result.
"""

import operator
import struct
from collections.abc import Callable
from dataclasses import dataclass
from fractions import Fraction
from functools import reduce
from math import ceil, floor

from instructions import FRACTION_BITS, INSTRUCTIONS, WORD, Machine, Mask
from integers import NotProved, Polynomial, polynomial

Number = int | Fraction


def power_below(number: Number) -> Fraction:
    """The greatest power of two that is at most `number`, whose denominator is a power of two."""
    return Fraction(1 << number.numerator.bit_length() - 1, number.denominator)


@dataclass
class Real:
    """The value of a double, written in two ways. Both are in terms of the inputs, and of one variable for each rounding."""

    by_results: Polynomial  # That variable is the integer to which it has rounded. This form shows divisibility.
    by_errors: Polynomial  # That variable is its error. This form shows that a remainder is small.

    @staticmethod
    def of(value: Polynomial | Number) -> Real:
        return Real(polynomial(value), polynomial(value))

    def __add__(self, other: Real) -> Real:
        return Real(self.by_results + other.by_results, self.by_errors + other.by_errors)

    def __sub__(self, other: Real) -> Real:
        return Real(self.by_results - other.by_results, self.by_errors - other.by_errors)

    def __mul__(self, other: Real) -> Real:
        return Real(self.by_results * other.by_results, self.by_errors * other.by_errors)

    def interval(self) -> tuple[Number, Number]:
        lows, highs = zip(self.by_results.interval(), self.by_errors.interval(), strict=True)
        return max(lows), min(highs)

    def unit(self) -> Fraction:
        """A power of two that divides the value."""
        return min((Fraction(c.numerator & -c.numerator, c.denominator) for c in self.by_results.terms.values()), default=Fraction(1))

    def integer(self) -> Polynomial:
        if self.unit() < 1:
            raise NotProved("a double is an integer")
        return self.by_results.map(int)


Vector = Real | Polynomial | int


def possible_bits(word: Polynomial) -> int:
    """The bits that can be 1. Raises NotProved unless each of them is a constant or one variable."""
    mask = reduce(operator.or_, word.terms.values(), 0)
    if mask != sum(word.terms.values()) or mask < 0 or any((each.low, each.high) != (0, 1) for term in word.terms for each in term):
        raise NotProved("no two terms of a word have a bit in common")
    return mask


def masked(word: Polynomial, mask: int) -> Polynomial:
    possible_bits(word)
    return word.map(lambda coefficient: coefficient & mask)


class DoublesMachine(Machine):
    """Words that are shifted or masked must be sums of single bits."""

    def real(self, vector: Vector) -> Real:
        if isinstance(vector, Real):
            return vector
        if isinstance(vector, int):
            return Real.of(Fraction(*struct.unpack("<d", struct.pack("<Q", vector))))
        return Real.of(self.double(vector))

    def bits(self, vector: Vector) -> Polynomial:
        return self.bits_of(vector.integer()) if isinstance(vector, Real) else polynomial(vector)

    def near(self, exact: Real, unit: Number, min_error: Number, max_error: Number) -> Real:
        """Any multiple of `unit` that differs from `exact` by such an error."""
        low, high = exact.interval()
        result = self.integers.variable(ceil((low + min_error) / Fraction(unit)), floor((high + max_error) / Fraction(unit)))
        return Real(result * unit, exact.by_errors + self.integers.variable(min_error, max_error))

    def rounded(self, exact: Real) -> Real:
        low, high = exact.interval()
        least, greatest, unit = max(low, -high, 0), max(-low, high), exact.unit()
        if self.rounding != "ne" or unit < 2**-1000 or greatest > 2**1000:
            raise NotProved("doubles round to the nearest, and neither underflow nor overflow")
        if greatest <= unit * 2 ** (FRACTION_BITS + 1):
            return exact
        error = power_below(greatest) / 2 ** (FRACTION_BITS + 1)
        return self.near(exact, max(unit, power_below(least) / 2**FRACTION_BITS if least else 0), -error, error)

    def floor(self, vector: Vector) -> Real:
        exact = self.real(vector)
        return self.near(exact, 1, min(exact.unit() - 1, 0), 0)

    def either_bit(self, a: Vector, b: Vector) -> Polynomial:
        if isinstance(a, Mask):
            return self.bitwise_or(a, b)
        if possible_bits(self.bits(a)) & possible_bits(self.bits(b)):
            raise NotProved("the operands of OR have no bit in common")
        return self.bits(a) + self.bits(b)

    def instruction(self, name: str) -> Callable:
        return CHANGED[name] if name in CHANGED else INSTRUCTIONS[name]


CHANGED: dict[str, Callable] = {
    "output": lambda m, a: m.outputs.append(a),
    "_mm256_add_pd": lambda m, a, b: m.rounded(m.real(a) + m.real(b)),
    "_mm256_sub_pd": lambda m, a, b: m.rounded(m.real(a) - m.real(b)),
    "_mm256_mul_pd": lambda m, a, b: m.rounded(m.real(a) * m.real(b)),
    "_mm256_fmadd_pd": lambda m, a, b, c: m.rounded(m.real(a) * m.real(b) + m.real(c)),
    "_mm256_floor_pd": DoublesMachine.floor,
    "_mm256_castpd_si256": DoublesMachine.bits,
    "_mm256_or_si256": DoublesMachine.either_bit,
    "_mm256_and_si256": lambda m, a, mask: masked(a, mask),
    "_mm256_slli_epi64": lambda m, a, bits: masked(a * (1 << bits), WORD - 1),
    "_mm256_srli_epi64": lambda m, a, bits: masked(a, WORD - (1 << bits)).map(lambda coefficient: coefficient >> bits),
}
