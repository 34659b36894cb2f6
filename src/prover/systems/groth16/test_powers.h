#pragma once

#include <algorithm>
#include <span>
#include <vector>

#include "prover/circom/formats/generic/container_stream.h"
#include "prover/circom/formats/points.h"
#include "prover/circom/formats/prime.h"
#include "prover/math/msm/msm.h"
#include "prover/math/ntt/domain.h"
#include "prover/systems/groth16/setup.h"

// KnownPowers writes a .ptau from known secrets for tests and benchmarks, much faster than a
// ceremony. The file lists no contribution, so setups accept it but `powersoftau verify` does not.
namespace zkp::prover::systems::groth16 {

class KnownPowers {
 public:
  // REQUIRES: the arguments outlive this object.
  KnownPowers(const Trapdoor& trapdoor, const math::Kernels& kernels, const base::Append& out)
      : trapdoor_(trapdoor), kernels_(kernels), file_(out) {}

  // Optionally adds the Lagrange bases for phase 2. REQUIRES: power < math::Domain::kMaxLog.
  base::Status write(std::uint32_t power, bool with_lagrange_bases = true) {
    const math::G1Affine& g1 = math::g1_generator();
    const math::G2Affine& g2 = math::g2_generator();
    const std::size_t n = std::size_t{1} << power;
    std::vector<math::Fr> powers(2 * n - 1, math::Fr::one());
    for (std::size_t i = 1; i < powers.size(); ++i) powers[i] = powers[i - 1] * trapdoor_.tau;
    ZKP_CHECK(file_.begin(circom::kPtauFile, with_lagrange_bases ? 11 : 7));
    ZKP_CHECK(write_header(power));
    ZKP_CHECK(write_multiples(2, g1, powers));
    ZKP_CHECK(write_multiples(3, g2, std::span(powers).first(n)));
    ZKP_CHECK(write_multiples(4, times(trapdoor_.alpha), std::span(powers).first(n)));
    ZKP_CHECK(write_multiples(5, times(trapdoor_.beta), std::span(powers).first(n)));
    ZKP_CHECK(write_multiples(6, g2, std::span(&trapdoor_.beta, 1)));
    ZKP_CHECK(file_.write_section(7, base::Bytes(4)));
    if (!with_lagrange_bases) return {};

    // The largest basis lacks tau^(2n - 1), as in every ceremony.
    std::vector<math::Fr> bases(4 * n - 1);
    for (std::uint32_t log = 0; log <= power + 1; ++log) {
      const std::size_t size = std::size_t{1} << log;
      std::copy_n(powers.begin(), std::min(size, powers.size()), &bases[size - 1]);
      ZKP_CHECK(math::Domain(log, kernels_).inverse(std::span(bases).subspan(size - 1, size)));
    }
    ZKP_CHECK(write_multiples(12, g1, bases));
    bases.resize(2 * n - 1);
    ZKP_CHECK(write_multiples(13, g2, bases));
    ZKP_CHECK(write_multiples(14, times(trapdoor_.alpha), bases));
    return write_multiples(15, times(trapdoor_.beta), bases);
  }

 private:
  static math::G1Affine times(const math::Fr& factor) {
    return (math::G1::from_affine(math::g1_generator()) * factor).to_affine();
  }

  base::Status write_header(std::uint32_t power) {
    base::Bytes header(circom::kPrimeBytes<math::Fq> + 8);
    base::store_le<std::uint32_t>(header.data(), math::Fq::kBytes);
    std::ranges::copy(circom::bytes_of(math::Fq::kModulus), &header[4]);
    base::store_le(&header[circom::kPrimeBytes<math::Fq>], power);
    base::store_le(&header[circom::kPrimeBytes<math::Fq> + 4], power);
    return file_.write_section(1, header);
  }

  template <class Point>
  base::Status write_multiples(std::uint32_t id, const Point& base,
                               std::span<const math::Fr> factors) {
    constexpr std::size_t kAtOnce = std::size_t{1} << 19;
    ZKP_CHECK(file_.begin_section(id, factors.size() * sizeof(Point)));
    for (std::size_t first = 0; first < factors.size(); first += kAtOnce) {
      const auto chunk = factors.subspan(first, std::min(kAtOnce, factors.size() - first));
      ZKP_TRY(const auto points, math::multiply_fixed_base(base, chunk, kernels_));
      ZKP_CHECK(file_.write(circom::bytes_of(std::span(points))));
    }
    return {};
  }

  const Trapdoor& trapdoor_;
  const math::Kernels& kernels_;
  circom::ContainerStream file_;
};

}  // namespace zkp::prover::systems::groth16
