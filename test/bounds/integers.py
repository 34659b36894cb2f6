"""Polynomials over integer variables, and proofs about them.

Z3 gets linear inequalities over the rationals, in which each product of two variables is one more variable. What holds for all
rational solutions holds for the integers. Congruences need no solver: they are read from the coefficients.
"""

from dataclasses import dataclass, field
from functools import cache
from itertools import count
from math import prod

import z3


class NotProved(Exception):
    pass


@dataclass(eq=False)
class Variable:
    low: int
    high: int
    definition: Polynomial | None  # in variables that have none
    number: int = field(default_factory=count().__next__)


class Polynomial:
    """`terms` has the coefficient of each monomial, which is a sorted tuple of variables."""

    def __init__(self, terms):
        self.terms = {monomial: coefficient for monomial, coefficient in terms.items() if coefficient}

    def __add__(self, other):
        terms = dict(self.terms)
        for monomial, coefficient in polynomial(other).terms.items():
            terms[monomial] = terms.get(monomial, 0) + coefficient
        return Polynomial(terms)

    def __mul__(self, other):
        terms = {}
        for right, b in polynomial(other).terms.items():
            for left, a in self.terms.items():
                monomial = tuple(sorted(left + right, key=lambda variable: variable.number)) if right else left
                terms[monomial] = terms.get(monomial, 0) + a * b
        return Polynomial(terms)

    __radd__, __rmul__ = __add__, __mul__

    def __sub__(self, other):
        return self + other * -1

    def __rsub__(self, other):
        return self * -1 + other

    def map(self, change):
        return Polynomial({monomial: change(coefficient) for monomial, coefficient in self.terms.items()})

    def key(self):
        return frozenset(self.terms.items())

    def interval(self):
        """Bounds that follow from those of the single variables."""
        low = high = 0
        for monomial, coefficient in self.terms.items():
            corners = [coefficient]
            for variable in monomial:
                corners = [corner * bound for corner in corners for bound in (variable.low, variable.high)]
            low, high = low + min(corners), high + max(corners)
        return low, high

    def expanded(self):
        """The same value, without variables that have a definition."""
        total = polynomial(0)
        for monomial, coefficient in self.terms.items():
            total += prod(variable.definition or Polynomial({(variable,): 1}) for variable in monomial) * polynomial(coefficient)
        return total

    def is_multiple_of(self, modulus):
        return all(coefficient % modulus == 0 for coefficient in self.expanded().terms.values())


def polynomial(value):
    return value if isinstance(value, Polynomial) else Polynomial({(): value})


def both(*conditions):
    return f"(and {' '.join(conditions)})"


def either(*conditions):
    return f"(or {' '.join(conditions)})"


class Integers:
    """The facts and goals of one proof. Conditions are texts in SMT-LIB, which Z3 reads much faster than it builds terms."""

    def __init__(self):
        self.names = {}  # of the monomials
        self.facts = []
        self.goals = []
        self.divisions = {}
        self.dividends = {}

    def text(self, value):
        terms = [(f"(- {-c})" if c < 0 else str(c), monomial) for monomial, c in polynomial(value).terms.items()]
        return f"(+ 0 {' '.join(f'(* {c} {self.name(monomial)})' if monomial else c for c, monomial in terms)})"

    def name(self, monomial):
        if monomial not in self.names:
            self.names[monomial] = f"x{len(self.names)}"
            value = Polynomial({monomial: 1})
            low, high = value.interval()
            self.assume(self.within(value, low, high + 1))
            if len(monomial) > 1 and any(variable.definition for variable in monomial):
                self.assume(self.equal(value, value.expanded()))
        return self.names[monomial]

    # For integers, a < b is a + 1 <= b. Over the rationals, that says more.
    def less(self, a, b):
        return f"(<= {self.text(polynomial(a) + 1)} {self.text(b)})"

    def equal(self, a, b):
        return f"(= {self.text(a)} {self.text(b)})"

    def within(self, value, low, end):
        return both(self.less(low - 1, value), self.less(value, end))

    def outside(self, value, low, end):
        return either(self.less(value, low), self.less(end - 1, value))

    def assume(self, condition):
        self.facts.append(condition)

    def variable(self, low, high, definition=None):
        return polynomial(low) if low == high else Polynomial({(Variable(low, high, definition),): 1})

    def defined(self, value, low, high):
        """A variable for `value`. REQUIRES: low <= value <= high."""
        result = self.variable(low, high, value.expanded())
        self.assume(self.equal(result, value))
        return result

    def multiply(self, a, b):
        """a * b. Z3 learns the bounds of its monomials, even if they cancel later."""
        product = a * b
        for monomial in product.terms:
            if monomial:
                self.name(monomial)
        return product

    def choice(self, cases):
        """A variable that has the value of one of the pairs (condition, value). REQUIRES: one of the conditions holds."""
        lows, highs = zip(*(value.interval() for _, value in cases), strict=True)
        result = self.variable(min(lows), max(highs))
        self.assume(either(*(both(condition, self.equal(result, value)) for condition, value in cases)))
        return result

    def divide(self, value, bits):
        """The quotient and the remainder of value / 2^bits, as `divmod` gives them."""
        key = value.key(), bits
        if key not in self.divisions:
            self.divisions[key] = self.new_division(value, bits)
        return self.divisions[key]

    def new_division(self, value, bits):
        divisor = 1 << bits
        low, high = value.interval()
        first, last = low >> bits, high >> bits
        if first == last:
            return polynomial(first), value - first * divisor
        if value.is_multiple_of(divisor):
            quotient = self.variable(first, last, value.expanded().map(lambda coefficient: coefficient >> bits))
            self.assume(self.equal(quotient * divisor, value))
            return quotient, polynomial(0)
        if value.key() in self.dividends:  # two divisions are one by the product of their divisors
            dividend, earlier_bits = self.dividends[value.key()]
            quotient = self.divide(dividend, earlier_bits + bits)[0]
        else:
            quotient = self.variable(first, last)
            self.dividends[quotient.key()] = value, bits
            if (first, last) == (-1, 0):  # Z3 needs to know that a borrow is an integer
                self.assume(either(self.equal(quotient, -1), self.equal(quotient, 0)))
        return quotient, self.defined(value - quotient * divisor, 0, divisor - 1)

    def require(self, what, violation):
        """Adds the goal that the condition `violation` is impossible."""
        self.goals.append((what, violation))

    def require_within(self, what, value, low, end):
        least, greatest = value.interval()
        if least < low or greatest >= end:
            self.require(what, self.outside(value, low, end))

    def require_multiple(self, what, value, modulus):
        if not value.is_multiple_of(modulus):
            raise NotProved(what)

    def prove(self):
        script = [f"(declare-const {name} Real)" for name in self.names.values()]
        script += [f"(assert {fact})" for fact in self.facts]
        script += [f"(declare-const violated{i} Bool) (assert (=> violated{i} {condition}))" for i, (_, condition) in enumerate(self.goals)]
        solve("\n".join(script), tuple(what for what, _ in self.goals))


@cache  # backends share much of their code
def solve(script, goals):
    context = z3.Context()  # In a shared context, the time of a proof would depend on the proofs before it.
    solver = z3.SolverFor("QF_LRA", context)
    solver.from_string(script)
    assert solver.check() == z3.sat, "the premises contradict each other"
    for i, what in enumerate(goals):
        outcome = solver.check(z3.Bool(f"violated{i}", context))
        assert outcome != z3.unknown, solver.reason_unknown()
        if outcome == z3.sat:
            raise NotProved(what)
