// This program computes in the fields and groups for noble.test.mjs, with the backend that
// ZKP_KERNELS names. Each line of the input is an operation and its arguments, and gets one line
// with the result. Values are sequences of decimal numbers, and a list begins with its length.
// `zkp-calculator backends` prints the name of each backend, and whether this CPU runs it.
#include <cstdlib>
#include <functional>
#include <iostream>
#include <map>
#include <tuple>

#include "prover/math/field/square_root.h"
#include "prover/math/msm/msm.h"
#include "prover/math/msm/scale.h"
#include "prover/math/pairing/final_exponentiation.h"
#include "prover/math/pairing/miller_loop.h"
#include "prover/math/pairing/pairing.h"
#include "prover/math/pairing/subgroup.h"
#include "prover/math/points/affine_adder.h"

namespace zkp::prover::math {
namespace {

template <class T>
using List = std::vector<T>;

const Kernels& kernels() {
  static const Kernels* const chosen = choose_kernels().value();
  return *chosen;
}

// Calls visit(element) for each element of a prime field in `value`.
template <class T, class Visit>
void for_elements(T& value, const Visit& visit) {
  const auto each = [&](auto&... parts) { (for_elements(parts, visit), ...); };
  if constexpr (requires { value.limb; }) {
    visit(value);
  } else if constexpr (requires { value.c2; }) {
    each(value.c0, value.c1, value.c2);
  } else if constexpr (requires { value.c1; }) {
    each(value.c0, value.c1);
  } else if constexpr (requires { value.g1; }) {
    each(value.g1, value.g2);
  } else {
    each(value.x, value.y);
  }
}

template <class T>
T read() {
  T value{};
  if constexpr (requires { value.resize(0); }) {
    std::size_t size = 0;
    std::cin >> size;
    while (value.size() < size) value.push_back(read<typename T::value_type>());
  } else {
    for_elements(value, []<class Field>(Field& element) {
      std::string digits;
      std::cin >> digits;
      element = Field::from_decimal(digits).value();
    });
  }
  return value;
}

template <class T>
void print(const T& value) {
  if constexpr (std::is_same_v<T, bool>) {
    std::cout << value << ' ';
  } else if constexpr (requires { value.size(); }) {
    print(Fr::from_u64(value.size()));
    for (const auto& each : value) print(each);
  } else {
    for_elements(value, []<class Field>(const Field& element) {
      // to_decimal() would hide that an element is not fully reduced.
      const bool is_reduced = less_than(element.limb, Field::kModulus);
      std::cout << (is_reduced ? element.to_decimal() : "unreduced") << ' ';
    });
  }
}

class Calculator {
 public:
  Calculator() {
    add_prime_field<Fr>("Fr");
    add_prime_field<Fq>("Fq");
    add_tower();
    add_group<G1Params>("G1");
    add_group<G2Params>("G2");
    add_pairings();
  }

  void run() const {
    for (std::string name; std::cin >> name; std::cout << '\n') operations_.at(name)();
  }

 private:
  template <class Function>
  void add(const std::string& name, Function function) {
    [&]<class Result, class... Arguments>(std::function<Result(Arguments...)> typed) {
      operations_[name] = [typed] { print(std::apply(typed, std::tuple{read<Arguments>()...})); };
    }(std::function(function));
  }

  template <class F>
  void add_field(const std::string& name) {
    add(name + ".add", [](F a, F b) { return a + b; });
    add(name + ".sub", [](F a, F b) { return a - b; });
    add(name + ".mul", [](F a, F b) { return a * b; });
    add(name + ".sqr", [](F a) { return a.squared(); });
    add(name + ".inv", [](F a) { return a.inverse(); });
  }

  template <class F>
  void add_prime_field(const std::string& name) {
    add_field<F>(name);
    const auto& table = kernels_for<F>(kernels());
    for (const auto& [operation, kernel] : {std::pair{".add_all", table.add},
                                            {".sub_all", table.subtract},
                                            {".mul_all", table.multiply}}) {
      add(name + operation, [kernel](List<F> a, List<F> b) {
        kernel(a.data(), a.data(), b.data(), a.size());
        return a;
      });
    }
    add(name + ".sqr_all", [&table](List<F> a) {
      table.square(a.data(), a.data(), a.size());
      return a;
    });
  }

  void add_tower() {
    add_field<Fq2>("Fq2");
    add("Fq2.is_square", [](Fq2 a) {
      const auto root = square_root(a);
      return root && root->squared() == a;
    });
    add("Fq6.mul", [](Fq6 a, Fq6 b) { return a * b; });
    add("Fq12.mul", [](Fq12 a, Fq12 b) { return a * b; });
    add("Fq12.sqr", [](Fq12 a) { return squared(a); });
    add("Fq12.inv", [](Fq12 a) { return inverse(a); });
    add("Fq12.frobenius", [](Fq12 a) { return frobenius(a); });
  }

  template <class Params>
  void add_group(const std::string& name) {
    using P = AffinePoint<Params>;
    using J = JacobianPoint<Params>;
    // Doubling first gives Jacobian coordinates with z != 1.
    add(name + ".double", [](P a) { return J::from_affine(a).doubled().to_affine(); });
    add(name + ".twice_plus",
        [](P a, P b) { return (J::from_affine(a).doubled() + b).to_affine(); });
    add(name + ".twice_sum", [](P a, P b) {
      return (J::from_affine(a).doubled() + J::from_affine(b).doubled()).to_affine();
    });
    add(name + ".times", [](P a, Fr k) { return (J::from_affine(a) * k).to_affine(); });
    add(name + ".is_on_curve", [](P a) { return a.is_on_curve(); });
    add(name + ".is_in_subgroup", [](P a) { return is_in_subgroup(a); });
    add(name + ".all_in_subgroup", [](List<P> points) {
      base::SeededRandom random(1);
      return all_in_subgroup<Params>(points, random, kernels());
    });
    add(name + ".add_all", [](List<P> a, List<P> b) {
      AffineAdder<Params> adder(kernels());
      for (std::size_t i = 0; i < a.size(); ++i) adder.add(&a[i], a[i], b[i]);
      adder.flush();
      return a;
    });
    add(name + ".times_all", [](List<P> points, List<Fr> k) {
      ZKP_ASSERT(scale_each(points, [&](std::size_t i) { return k[i]; }, {kernels()}).ok());
      return points;
    });
    add(name + ".multiples",
        [](P a, List<Fr> k) { return multiply_fixed_base(a, k, kernels()).value(); });
    add(name + ".msm", [](List<P> points, List<Fr> k) {
      List<Uint256> scalars;
      for (const Fr& scalar : k) scalars.push_back(scalar.to_standard());
      return msm(points, scalars, kernels()).value().to_affine();
    });
  }

  void add_pairings() {
    add("pairing", [](List<PointPair> pairs) { return pairing_product(pairs); });
    add("pairing_is_one",
        [](List<PointPair> pairs) { return pairing_product(pairs) == Fq12::one(); });
    add("pairing_of_many", [](List<PointPair> pairs) {
      return final_exponentiation(miller_loop_of_many(pairs, kernels()).value);
    });
    add("pairing_prepared", [](G1Affine a, G2Affine b) {
      const PrecomputedG2 lines = precompute(b);
      const PrecomputedPair pair[] = {{G1::from_affine(a), &lines}};
      return final_exponentiation(miller_loop({}, pair).value);
    });
    add("pairs_in_subgroup",
        [](List<PointPair> pairs) { return miller_loop_of_many(pairs, kernels()).g2_in_subgroup; });
  }

  std::map<std::string, std::function<void()>> operations_;
};

}  // namespace
}  // namespace zkp::prover::math

int main(int argument_count, char** /*arguments*/) {
  if (argument_count == 1) {
    zkp::prover::math::Calculator().run();
    return EXIT_SUCCESS;
  }
  for (const auto& [kernels, runs] : zkp::prover::math::all_kernels()) {
    std::cout << kernels->name << ' ' << runs << '\n';
  }
}
