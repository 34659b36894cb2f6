#include "prover/math/kernels/testing_kernels.h"
#include "prover/math/msm/msm.h"

// This fuzz target checks each backend's MSM against the known discrete logarithm of the result. A
// term takes 33 bytes of input: one selects a small multiple of the generator or its negative, and
// 32 are the scalar.
namespace zkp::prover::math::msm_fuzz {
namespace {

constexpr std::size_t kMultiples = 64;
constexpr std::size_t kMaxTerms = 200;

const std::vector<G1Affine>& multiples() {
  static const std::vector<G1Affine> kTable = [] {
    std::vector<G1> points = {G1::infinity()};
    while (points.size() < kMultiples) points.push_back(points.back() + g1_generator());
    return to_affine_batch<G1Params>(points);
  }();
  return kTable;
}

// Reduces the number modulo r. Six subtractions suffice if 2^256 < 6 r, as on BN254.
Uint256 scalar_of(std::span<const std::uint8_t> bytes) {
  Uint256 value{};
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    value[i / 8] |= std::uint64_t{bytes[i]} << (8 * (i % 8));
  }
  for (int i = 0; i < 6; ++i) value = reduce_once(value, Fr::kModulus);
  return value;
}

void check(std::span<const std::uint8_t> data) {
  std::vector<G1Affine> points;
  std::vector<Uint256> scalars;
  Fr logarithm = Fr::zero();  // The result must be this multiple of the generator.
  while (!data.empty() && points.size() < kMaxTerms) {
    const std::size_t multiple = data[0] % kMultiples;
    const bool negative = data[0] >= 128;
    data = data.subspan(1);
    const std::size_t size = std::min<std::size_t>(data.size(), 32);
    const Uint256 scalar = scalar_of(data.first(size));
    data = data.subspan(size);
    points.push_back(negative ? -multiples()[multiple] : multiples()[multiple]);
    scalars.push_back(scalar);
    const Fr term = Fr::from_u64(multiple) * Fr::from_standard(scalar);
    logarithm += negative ? -term : term;
  }
  const G1 want = G1::from_affine(g1_generator()) * logarithm;
  static const std::vector<const Kernels*> kTested = kernels::tested_kernels();
  std::stop_source stop;
  stop.request_stop();
  for (const Kernels* kernels : kTested) {
    const kernels::FloatingPointSettings unusual(static_cast<unsigned>(points.size()));
    ZKP_ASSERT(msm(points, scalars, *kernels).value() == want);
    ZKP_ASSERT(msm(points, scalars, *kernels, {.digits = {.eisenstein_windows = 32}}).value() ==
               want);
    ZKP_ASSERT(points.empty() || !msm(points, scalars, *kernels, {.stop = stop.get_token()}).ok());
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  check({data, size});
  return 0;
}

}  // namespace zkp::prover::math::msm_fuzz
