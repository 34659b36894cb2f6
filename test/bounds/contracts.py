"""What each function of the kernels needs and promises. trace.cpp passes the bounds of its types, as multiples of p.

Besides the goals here, each proof shows that no word overflows where that would matter (instructions.py).

The types bound only values. Limbs other than the top one are of four kinds:
  carried   below 2^52
  short     results of products and of negated_where(), and sums of a few carried limbs. Only these may be subtracted.
  medium    results of difference(). shifted() accepts them.
  long      results of shifted(). All functions that propagate carries accept them.
"""

from instructions import Double, Machine
from integers import Integers, NotProved, both
from tracing import Trace


class Proof(Integers):
    """`larger` is "values" or "limbs" for a negative control: these are then larger than the function allows."""

    CONTROL_EXCESS = 4

    def __init__(self, trace, larger=None):
        super().__init__()
        self.trace = trace
        self.count = len(trace.modulus)
        self.bits = trace.limb_mask.bit_length()
        self.p = self.value(trace.modulus)
        self.radix = 1 << self.bits * self.count
        self.value_excess = self.CONTROL_EXCESS if larger == "values" else 1
        self.limb_excess = 2 if larger == "limbs" else 1
        # Ranges, without their ends
        self.carried = 0, 1 << self.bits
        if trace.signed_carries:
            self.short, self.long, self.column = (-(2**58), 2**58), (-(2**62), 2**62), (-(2**57), 2**57)
        else:
            self.short, self.long, self.column = (0, 2 * trace.loan), (0, 3 * 2**62), (0, 3 * 2**57)
        self.medium = self.long[0] // 4, self.long[1] // 4

    def value(self, limbs):
        return sum(limb * (1 << self.bits * i) for i, limb in enumerate(limbs))

    def limbs(self, kind, count):
        return [self.variable(kind[0], kind[1] * self.limb_excess - 1) for _ in range(count)]

    def number(self, kind, end, count=None):
        """The limbs of any input from 0 to end - 1."""
        end *= self.value_excess
        lower = self.limbs(kind, (count or self.count) - 1)
        low, high = self.value(lower).interval()
        shift = self.bits * len(lower)
        limbs = [*lower, self.variable(-(high >> shift), end - low >> shift)]
        self.assume(self.within(self.value(limbs), 0, end))
        return limbs

    def product_below(self, a, b, end):
        """The product of two inputs, which is less than `end`."""
        product = self.multiply(self.value(a), self.value(b))
        self.assume(self.within(product, 0, end * self.value_excess))
        return product

    def digits(self, limbs):
        """The carried limbs of the value modulo the radix."""
        digits, carry = [], 0
        for limb in limbs:
            carry, digit = self.divide(limb + carry, self.bits)
            digits.append(digit)
        return digits

    def stored(self, limbs):
        """As tables of twiddle factors have them."""
        return limbs if self.trace.signed_carries else [Double(limb) for limb in limbs]

    def run(self, *inputs):
        return Machine(self, [word for words in inputs for word in words]).run(self.trace.calls)

    def require_limbs(self, limbs, kind):
        for i, limb in enumerate(limbs):
            self.require_within(f"limb {i} is in its range", limb, *kind)

    def require_number(self, limbs, kind, bound):
        self.require_limbs(limbs if kind is self.carried else limbs[:-1], kind)
        self.require_within(f"the result is below {bound} p", self.value(limbs), 0, bound * self.p)

    def require_equal(self, a, b):
        self.require("the result has the right value", self.outside(a - b, 0, 1))

    def require_congruent(self, a, b, max_multiple):
        """For results that depend on comparisons, which the coefficients do not show."""
        self.require("the result is congruent", both(*(self.outside(a - b - i * self.p, 0, 1) for i in range(max_multiple + 1))))

    def require_reduction(self, result, dividend, bound):
        self.require_multiple("the result is congruent", self.value(result) * self.radix - dividend, self.p)
        self.require_number(result, self.short, bound)

    def require_ntt_value(self, limbs, expected, bound):
        """Modulo the radix, the limbs are expected + q p for some integer q, and this is below bound * p."""
        inverse, half = pow(self.p, -1, self.radix), self.radix // 2
        q = (self.value(limbs) - expected).expanded().map(lambda coefficient: (coefficient * inverse + half) % self.radix - half)
        self.require_within(f"the result is below {bound} p", expected + q * self.p, 0, bound * self.p)
        self.require_limbs(limbs[:-1], self.ntt_product_limb)

    @property
    def ntt_product_limb(self):
        """cross() can subtract the sum of two such limbs."""
        return (-(2**57), 2**57) if self.trace.signed_carries else (0, self.trace.loan // 2)


# lanes.h


def carried(proof, bound, result_bound):
    a = proof.number(proof.long, bound * proof.p)
    result = proof.run(a)
    proof.require_number(result, proof.carried, result_bound)
    proof.require_equal(proof.value(result), proof.value(a))


def difference(proof, a_bound, b_bound, result_bound):
    a, b = proof.number(proof.short, a_bound * proof.p), proof.number(proof.short, b_bound * proof.p)
    result = proof.run(a, b)
    proof.require_number(result, proof.medium, result_bound)
    proof.require_multiple("the result is congruent", proof.value(result) - proof.value(a) + proof.value(b), proof.p)


def shifted(proof: Proof, shift: int, bound: int) -> None:
    a = proof.number(proof.medium, bound * proof.p)
    result = proof.run(a)
    proof.require_number(result, proof.long, bound << shift)
    proof.require_equal(proof.value(result), proof.value(a) * 2**shift)


def negated_where(proof, result_bound):
    sign, a = proof.variable(-1, 0), proof.number(proof.carried, proof.p)
    proof.assume(proof.less(0, proof.value(a)))  # 0 becomes p
    result = proof.run([sign], a)
    proof.require_number(result, proof.short, result_bound)
    expected = proof.choice([(proof.less(sign, 0), proof.p - proof.value(a)), (proof.less(-1, sign), proof.value(a))])
    proof.require_equal(proof.value(result), expected)


def canonical(proof, bound, result_bound, kind=None):
    a = proof.number(kind or proof.long, bound * proof.p)
    result = proof.run(a)
    proof.require_number(result, proof.carried, result_bound)
    proof.require_congruent(proof.value(a), proof.value(result), bound)


def canonical_of_carried(proof, bound, result_bound):
    canonical(proof, bound, result_bound, proof.carried)


def wide_product(proof, bound):
    """With factor_of()."""
    a, b = proof.number(proof.long, bound * proof.p), proof.number(proof.carried, bound * proof.p)
    columns = proof.run(a, b)
    digits = proof.digits(a)
    proof.require_equal(proof.value(digits), proof.value(a))
    require_columns(proof, columns, proof.value(digits) * proof.value(b))


def wide_square(proof, bound):
    a = proof.number(proof.carried, bound * proof.p)
    require_columns(proof, proof.run(a), proof.value(a) * proof.value(a))


def require_columns(proof, columns, product):
    proof.require_multiple("the columns are the product", proof.value(columns) - product, proof.radix**3)
    proof.require_limbs(columns[:-1], (0, 2**56 * proof.count // 5))


def reduced(proof, times, result_bound):
    t = proof.number(proof.column, times * proof.p**2, 2 * proof.count)
    proof.require_reduction(proof.run(t), proof.value(t), result_bound)


def product(proof, times, result_bound):
    """For all factors whose bounds have at most this product."""
    a, b = proof.limbs(proof.carried, proof.count), proof.limbs(proof.carried, proof.count)
    proof.require_reduction(proof.run(a, b), proof.product_below(a, b, times * proof.p**2), result_bound)


# fq2_lanes.h and avx512ifma/lane_fq2.h


def fq2_product(proof, times, factor_bound, c0_bound, c1_bound):
    a0, a1, b0, b1 = (proof.number(proof.carried, factor_bound * proof.p) for _ in range(4))
    a0_b0, a0_b1, a1_b0, a1_b1 = (proof.product_below(a, b, times * proof.p**2) for a in (a0, a1) for b in (b0, b1))
    result = proof.run(a0, a1, b0, b1)
    proof.require_reduction(result[: proof.count], a0_b0 - a1_b1, c0_bound)
    proof.require_reduction(result[proof.count :], a0_b1 + a1_b0, c1_bound)


def lowered(proof, bound, result_bound):
    canonical(proof, bound, result_bound)


# ntt_values.h, whose values count modulo the radix


def ntt_value(proof):
    """The limbs of an input, and its value. Any value will do."""
    limbs = proof.limbs((-(2**62), 2**62) if proof.trace.signed_carries else (0, 2**64 - 2**12), proof.count)
    return limbs, proof.digits(limbs)


def ntt_product(proof, result_bound):
    limbs, digits = ntt_value(proof)
    multiples = [proof.number(proof.carried, proof.p) for _ in digits]
    total = sum(proof.product_below([digit], multiple, proof.p << proof.bits) for digit, multiple in zip(digits, multiples, strict=True))
    result = proof.run(limbs, *map(proof.stored, multiples))
    proof.require_multiple("the result is congruent", proof.value(result) * 2**proof.bits - total, proof.p)
    proof.require_number(result, proof.ntt_product_limb, result_bound)


def ntt_short_product(proof: Proof, factor_bits: int, result_bound: int) -> None:
    limbs, digits = ntt_value(proof)
    factor = proof.variable(0, (1 << factor_bits) * proof.limb_excess**20 - 1)  # The control needs 48 bits to fail.
    result = proof.run(limbs, [factor])
    product = proof.multiply(proof.value(digits), factor)
    proof.require_multiple("the result is congruent", proof.value(result) * 2**proof.bits - product, proof.p)
    proof.require_number(result, proof.ntt_product_limb, result_bound)


def ntt_lane_product(proof, result_bound):
    limbs, digits = ntt_value(proof)
    number, quotient = proof.limbs(proof.carried, proof.count), proof.limbs(proof.carried, proof.count)
    rest = proof.value(number) * proof.radix - proof.value(quotient) * proof.p  # from 0 to p - 1
    proof.product_below(digits, [rest], proof.radix * proof.p * proof.value_excess)
    proof.multiply(proof.value(digits), proof.value(quotient))
    result = proof.run(limbs, proof.stored(number), proof.stored(quotient))
    proof.require_ntt_value(result, proof.value(digits) * proof.value(number), result_bound)


def ntt_reduced(proof, result_bound):
    limbs, digits = ntt_value(proof)
    proof.require_ntt_value(proof.run(limbs), proof.value(digits), result_bound)


def ntt_cross(proof, bound, max_growth):
    """The subtrahend is the sum of two products. A word has room for the results if it has room for the growth."""
    low, end = proof.ntt_product_limb
    word, room = ((-(2**63), 2**63), (-(2**62), 2**62)) if proof.trace.signed_carries else ((0, 2**64), (0, 2**64 - max_growth))
    a, b = proof.limbs(room, proof.count), proof.limbs((2 * low, 2 * end), proof.count)
    result = proof.run(a, b)
    sums, differences = result[: proof.count], result[proof.count :]
    proof.require_multiple("the sum is right", proof.value(sums) - proof.value(a) - proof.value(b), proof.radix)
    expected = proof.value(a) - proof.value(b) + bound * proof.p
    proof.require_multiple("the difference is right", proof.value(differences) - expected, proof.radix)
    proof.require_limbs(sums[:-1] + differences[:-1], word)


# Each proof, with what its negative control makes larger.
PROOFS = {
    function.__name__: (function, larger)
    for larger, functions in {
        "values": [carried, difference, negated_where, canonical, canonical_of_carried, reduced, product, fq2_product, lowered]
        + [shifted, ntt_product, ntt_lane_product],
        "limbs": [wide_product, wide_square, ntt_short_product, ntt_reduced, ntt_cross],
    }.items()
    for function in functions
}


def prove(trace: Trace, is_control: bool = False, proofs: dict = PROOFS, kind: type[Proof] = Proof) -> None:
    """Raises NotProved if the traced function can break its promise."""
    function, larger = proofs[trace.proof]
    proof = kind(trace, larger if is_control else None)
    try:
        function(proof, *trace.arguments)
        proof.prove()
    except NotProved as error:
        error.add_note(f"in {trace.proof}{tuple(trace.arguments)} modulo {proof.p:#x}")
        raise
