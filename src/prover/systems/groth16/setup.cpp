#include "prover/systems/groth16/setup.h"

#include <algorithm>

#include "prover/job.h"
#include "prover/math/msm/msm.h"
#include "prover/math/ntt/domain.h"
#include "prover/math/ntt/roots.h"
#include "prover/systems/groth16/key_shape.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

constexpr std::size_t kScalarsPerReport = 1 << 16;
constexpr double kG2SetupWork = 3;  // The unit is the work for a point of G1.

Fr random_nonzero(base::Random& random) {
  while (true) {
    const Fr value = Fr::random(random);
    if (!value.is_zero()) return value;
  }
}

// Multiplies the generators, and reports the progress.
class GeneratorMultiplier {
 public:
  GeneratorMultiplier(const Job& options, double total_work)
      : options_(options), meter_(options.progress, total_work) {}

  base::Result<std::vector<G1Affine>> g1(std::span<const Fr> scalars, const char* stage) {
    return multiply(math::g1_generator(), scalars, 1, stage);
  }
  base::Result<std::vector<G2Affine>> g2(std::span<const Fr> scalars, const char* stage) {
    return multiply(math::g2_generator(), scalars, kG2SetupWork, stage);
  }

 private:
  template <class Point>
  base::Result<std::vector<Point>> multiply(const Point& generator, std::span<const Fr> scalars,
                                            double work, const char* stage) {
    std::vector<Point> points;
    points.reserve(scalars.size());
    for (std::size_t done = 0; done < scalars.size();) {
      const std::size_t count = std::min(kScalarsPerReport, scalars.size() - done);
      ZKP_TRY(const std::vector<Point> chunk,
              math::multiply_fixed_base(generator, scalars.subspan(done, count), options_.kernels,
                                        options_.stop));
      points.insert(points.end(), chunk.begin(), chunk.end());
      done += count;
      meter_.add(work * static_cast<double>(count), stage);
    }
    return points;
  }

  const Job& options_;
  ProgressMeter meter_;
};

void set_constants(const Trapdoor& trapdoor, ProvingKey& key) {
  const math::G1 g1 = math::G1::from_affine(math::g1_generator());
  const math::G2 g2 = math::G2::from_affine(math::g2_generator());
  key.verifying.alpha1 = (g1 * trapdoor.alpha).to_affine();
  key.verifying.beta2 = (g2 * trapdoor.beta).to_affine();
  key.verifying.gamma2 = math::g2_generator();
  key.verifying.delta2 = (g2 * trapdoor.delta).to_affine();
  key.beta1 = (g1 * trapdoor.beta).to_affine();
  key.delta1 = (g1 * trapdoor.delta).to_affine();
}

// Computes sums[wire] += coefficient * at_row[row] for every term of the matrix.
void add_columns(const circom::SparseMatrix& matrix, std::span<const Fr> at_row,
                 std::span<Fr> sums) {
  for (std::size_t row = 0; row < matrix.row_count(); ++row) {
    for (const circom::Term& term : matrix.row(row)) {
      sums[term.wire] += term.coefficient * at_row[row];
    }
  }
}

// Returns L_{2i+1}(tau) / delta, where L_{2i+1} is a Lagrange polynomial of the domain of size 2 n:
//   L_{2i+1}(X) = L_i(X / s) * (X^n - 1) / -2, with s of order 2 n.
// At the odd points the first factor is the Lagrange polynomial of size n, and the second one is 1.
// At the even points the second factor is 0.
base::SecretVector<Fr> quotient_scalars(const math::Domain& domain, std::uint32_t domain_log2,
                                        const Trapdoor& trapdoor, const math::Kernels& kernels) {
  const Fr shift = math::root_of_order(domain_log2 + 1);
  base::SecretVector<Fr> h(domain.lagrange_at(trapdoor.tau * shift.inverse()));
  base::Secret<Fr> power(trapdoor.tau);
  for (std::uint32_t i = 0; i < domain_log2; ++i) {
    power.reveal_mutable() = power.reveal().squared();
  }
  const base::Secret<Fr> factor((power.reveal() - Fr::one()) *
                                (trapdoor.delta.doubled() * -Fr::one()).inverse());
  const std::span<Fr> values = h.reveal_mutable();
  tables_of(kernels).fr.scale(values.data(), values.data(), &factor.reveal(), values.size());
  return h;
}

}  // namespace

base::Result<ProvingKey> setup_with_trapdoor(const circom::ConstraintSystem& system,
                                             const base::Secret<Trapdoor>& trapdoor,
                                             const Job& options) {
  ZKP_TRY(ProvingKey key, key_without_points(system));
  const KeyScalars scalars =
      key_scalars(system, key.domain_log2, trapdoor.reveal(), options.kernels);
  set_constants(trapdoor.reveal(), key);

  const auto wires = static_cast<double>(key.wire_count);
  GeneratorMultiplier multiplier(
      options, (3 + kG2SetupWork) * wires + static_cast<double>(key.domain_size()));
  const std::size_t first_private = key.public_count + 1;
  const std::span<const Fr> c = scalars.c.reveal();
  ZKP_TRY(key.a, multiplier.g1(scalars.a.reveal(), "points of A"));
  ZKP_TRY(key.b1, multiplier.g1(scalars.b.reveal(), "points of B in G1"));
  ZKP_TRY(key.b2, multiplier.g2(scalars.b.reveal(), "points of B in G2"));
  ZKP_TRY(key.verifying.ic, multiplier.g1(c.first(first_private), "points of public signals"));
  ZKP_TRY(key.c, multiplier.g1(c.subspan(first_private), "points of C"));
  ZKP_TRY(key.h, multiplier.g1(scalars.h.reveal(), "points of H"));
  return key;
}

base::Secret<Trapdoor> random_trapdoor(base::Random& random) {
  base::Secret<Trapdoor> trapdoor;
  for (Fr Trapdoor::* part :
       {&Trapdoor::tau, &Trapdoor::alpha, &Trapdoor::beta, &Trapdoor::delta}) {
    trapdoor.reveal_mutable().*part = random_nonzero(random);
  }
  return trapdoor;
}

base::Result<ProvingKey> setup(const circom::ConstraintSystem& system, const Job& options) {
  return development_key(system, random_trapdoor(options.random), options);
}

base::Result<ProvingKey> development_key(const circom::ConstraintSystem& system,
                                         const base::Secret<Trapdoor>& trapdoor,
                                         const Job& options) {
  ZKP_TRY(ProvingKey key, setup_with_trapdoor(system, trapdoor, options));
  key.verifying.gamma2 = -key.verifying.gamma2;
  for (G1Affine& point : key.verifying.ic) point = -point;
  return key;
}

KeyScalars key_scalars(const circom::ConstraintSystem& system, std::uint32_t domain_log2,
                       const Trapdoor& trapdoor, const math::Kernels& kernels) {
  const math::Domain domain(domain_log2, kernels);
  const base::SecretVector<Fr> lagrange(domain.lagrange_at(trapdoor.tau));
  const std::span<const Fr> at_row = lagrange.reveal();

  KeyScalars scalars{base::SecretVector<Fr>(system.wire_count),
                     base::SecretVector<Fr>(system.wire_count),
                     base::SecretVector<Fr>(system.wire_count),
                     quotient_scalars(domain, domain_log2, trapdoor, kernels)};
  const std::span<Fr> a = scalars.a.reveal_mutable();
  const std::span<Fr> b = scalars.b.reveal_mutable();
  const std::span<Fr> c = scalars.c.reveal_mutable();
  add_columns(system.a, at_row, a);
  add_columns(system.b, at_row, b);
  add_columns(system.c, at_row, c);
  const std::size_t first_private = system.public_count() + 1;
  for (std::size_t wire = 0; wire < first_private; ++wire) {
    a[wire] += at_row[system.constraint_count() + wire];
  }
  const base::Secret<Fr> delta_inverse(trapdoor.delta.inverse());
  for (std::size_t wire = 0; wire < c.size(); ++wire) {
    c[wire] += trapdoor.beta * a[wire] + trapdoor.alpha * b[wire];
    if (wire >= first_private) c[wire] *= delta_inverse.reveal();
  }
  return scalars;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
