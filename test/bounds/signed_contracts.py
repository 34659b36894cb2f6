"""What the functions of signed_limbs.h, signed_products.h and signed_slopes.h need and promise. Bounds are in percent of p.

Each result has the form that the next step takes as its input:
  digits    limbs from 0 to 2^d - 1 of a reduced coordinate, where d is 51 for five limbs and 48 for eight
  balanced  limbs within ±(2^(d - 1) + 16), and a top limb within the bound
  lowered   limbs from 0 to 2^d - 1 of a value that is at most a little above p. A running sum has such coordinates
"""

from contracts import Proof
from doubles import DoublesMachine, Real
from integers import NotProved, Polynomial, polynomial
from tracing import Trace

Limbs = list[Real]


def digit_bits(count: int) -> int:
    return {5: 51, 8: 48}[count]


def value(limbs: Limbs) -> Polynomial:
    return polynomial(sum(limb.integer() * (1 << digit_bits(len(limbs)) * i) for i, limb in enumerate(limbs)))


def slices(bits: list[Polynomial], size: int) -> list[Polynomial]:
    return [polynomial(sum(bit * (1 << i) for i, bit in enumerate(bits[at : at + size]))) for at in range(0, len(bits), size)]


class SignedProof(Proof):
    def __init__(self, trace: Trace, larger: str | None = None) -> None:
        super().__init__(trace, larger)
        self.digit_bits, self.word_bits = digit_bits(self.count), -(-self.p.bit_length() // 64) * 64
        self.value_excess = 1 << 55 - self.digit_bits if larger else 1  # A double has room for 2^53.
        self.top = self.p >> self.digit_bits * (self.count - 1)
        self.divisor = 1 << self.digit_bits * self.count  # Products divide by this number.
        self.excess = (1 << self.word_bits) // self.divisor

    def ranges(self, form: str | int) -> list[tuple[int, int]]:
        """`form` is "digits", "lowered", or the bound of balanced limbs."""
        if isinstance(form, str):
            return [(0, 2**self.digit_bits - 1)] * (self.count - 1) + [(0, self.top if form == "digits" else self.top + (self.top >> 30))]
        lower, top = 2 ** (self.digit_bits - 1) + 16, self.top * form // 100
        return [(-lower, lower)] * (self.count - 1) + [(-top, top)]

    def element(self, form: str | int) -> Limbs:
        *lower, (low, high) = self.ranges(form)
        return [Real.of(self.variable(*each)) for each in (*lower, (low * self.value_excess, high * self.value_excess))]

    def run(self, *inputs: list) -> list:
        return DoublesMachine(self, [word for words in inputs for word in words]).run(self.trace.calls)

    def results(self, *inputs: list) -> list[Limbs]:
        outputs = self.run(*inputs)
        return [outputs[at : at + self.count] for at in range(0, len(outputs), self.count)]

    def require_element(self, limbs: Limbs, form: str | int, expected: Polynomial, factor: int = 1) -> None:
        """The limbs have this form, and their value times `factor` is congruent to `expected`."""
        self.require_multiple("the result is congruent", value(limbs) * factor - expected, self.p)
        for i, (limb, (low, high)) in enumerate(zip(limbs, self.ranges(form), strict=True)):
            least, greatest = limb.interval()
            if least < low or greatest > high:
                raise NotProved(f"limb {i} is in its range")


def signed_from_words(proof: SignedProof) -> None:
    bits = [proof.variable(0, 1) for _ in range(proof.word_bits)]
    (number,) = slices(bits, proof.word_bits)
    proof.assume(proof.less(number, proof.p * proof.value_excess))
    (digits,) = proof.results(slices(bits, 64))
    proof.require_equal(value(digits), number)
    for digit, (low, high) in zip(digits, proof.ranges("digits"), strict=True):
        proof.require_within("a digit is in its range", digit.integer(), low, high + 1)


def signed_to_words(proof: SignedProof) -> None:
    """For any digits of a value below 2 p, the words are right, and they are less than p unless the branch to canonical() is taken."""
    bits = [proof.variable(0, 1) for _ in range(proof.p.bit_length() + 1)]
    words = proof.run([Real.of(digit * proof.value_excess) for digit in slices(bits, proof.digit_bits)])
    for word, expected in zip(words, slices(bits, 64), strict=True):
        proof.require_multiple("a word has its bits", word - expected, 2**proof.word_bits)
    proof.require_within("the result is below p", slices(bits, proof.word_bits)[0], 0, proof.p)


def signed_rare_words(proof: SignedProof) -> None:
    """That branch converts the words to limbs of 52 bits and back. contracts.py proves canonical() between the two."""
    bits = [proof.variable(0, 1) for _ in range(proof.word_bits)]
    results = proof.run([word * proof.value_excess for word in slices(bits, 64)])
    for result, expected in zip(results, slices(bits, proof.bits) + slices(bits, 64), strict=True):
        proof.require_multiple("a limb or word has its bits", result - expected, 2**proof.word_bits)


def signed_product(proof: SignedProof, a_bound: int, b_bound: int, result_bound: int) -> None:
    a, b = proof.element(a_bound), proof.element(b_bound)
    proof.require_element(proof.run(a, b), result_bound, value(a) * value(b), proof.divisor)


def signed_square(proof: SignedProof, bound: int, result_bound: int) -> None:
    a = proof.element(bound)
    proof.require_element(proof.run(a), result_bound, value(a) * value(a), proof.divisor)


def signed_sum(proof: SignedProof, bound: int, result_bound: int, *factors: int) -> None:
    inputs = [proof.element(bound) for _ in range(4)]
    a, b, c, d = map(value, inputs)
    terms = (term * ((factor + 2**63) % 2**64 - 2**63) for term, factor in zip((a * b, c * d, a * a, c * c), factors, strict=True))
    proof.require_element(proof.run(*inputs), result_bound, polynomial(sum(terms)), proof.divisor)


def signed_multiple(proof: SignedProof, times: int, bound: int, result_bound: int) -> None:
    a = proof.element(bound)
    proof.require_element(proof.run(a), result_bound, value(a) * times)


def signed_lowered(proof: SignedProof, bound: int) -> None:
    a = proof.element(bound)
    proof.require_element(proof.run(a), "lowered", value(a))


def signed_chord(proof: SignedProof, opposite: int, run_bound: int, rise_bound: int) -> None:
    x_a, x_b, y_a, y_b = map(proof.element, ["lowered", "digits"] * 2)
    run, rise = proof.results(x_a, x_b, y_a, y_b)
    proof.require_element(run, run_bound, value(x_b) - value(x_a))
    proof.require_element(rise, rise_bound, value(y_b) * (-1) ** opposite - value(y_a))


def signed_tangent(proof: SignedProof, run_bound: int, x_bound: int) -> None:
    x, y = proof.element("digits"), proof.element("digits")
    run, tangent_x = proof.results(x, y)
    proof.require_element(run, run_bound, value(y) * 2 * proof.excess)
    proof.require_element(tangent_x, x_bound, value(x))


def signed_x(proof: SignedProof, square_bound: int, to_sum_bound: int) -> None:
    x_a, x_b, square = proof.element("lowered"), proof.element("digits"), proof.element(square_bound)
    x, to_sum = proof.results(x_a, x_b, square)
    proof.require_element(x, "lowered", value(square) * proof.excess - value(x_a) - value(x_b))
    proof.require_element(to_sum, to_sum_bound, value(x_a) - value(x))


def signed_y(proof: SignedProof, negate: int, product_bound: int) -> None:
    y_a, product = proof.element("lowered"), proof.element(product_bound)
    proof.require_element(proof.run(y_a, product), "lowered", (value(product) - value(y_a)) * (-1) ** negate)


SIGNED_PROOFS = {
    function.__name__: (function, "values")
    for function in [signed_from_words, signed_to_words, signed_rare_words, signed_product, signed_square, signed_sum]
    + [signed_multiple, signed_lowered, signed_chord, signed_tangent, signed_x, signed_y]
}
