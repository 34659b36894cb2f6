#include "prover/tools/trusted_setup/powers/lagrange_writer.h"

#include "prover/math/msm/msm.h"
#include "prover/math/ntt/roots.h"
#include "prover/tools/trusted_setup/powers/test_ceremonies.h"

namespace zkp::prover::tools::trusted_setup::powers::lagrange_writer_test {
namespace {

using math::Fr;

TEST(LagrangeWriter, MakesTheFileOfSnarkjs) {
  const Bytes ready = test_file("product.ptau");
  EXPECT_EQ(Workplace().add_bases(ready).value(), ready);
  EXPECT_EQ(Workplace().add_bases(ready, kTinyPieces).value(), ready);
}

TEST(LagrangeWriter, IsValidAlsoWhenTruncated) {
  const Bytes ready = Workplace().add_bases(with_beacon(new_ptau(4)).value()).value();
  EXPECT_EQ(verdict_on(ready, {.max_bytes = 1000}), "valid");
  const auto layout = circom::PtauLayout::parse_with_bases(ready).value();
  Bytes smaller;
  ASSERT_TRUE(truncate(ready, layout, 2, append_to(smaller), fast_job(), kTinyPieces).ok());
  EXPECT_EQ(verdict_on(smaller), "valid");
  EXPECT_EQ(with_beacon(smaller).error().message,
            "ptau: it was truncated from 2^4 to 2^2 powers, so nobody can contribute to it");
}

TEST(LagrangeWriter, ConvertsAnOldFile) {
  const Bytes ready = test_file("product.ptau");
  const std::size_t begin = offset_of(ready, 12), end = offset_of(ready, 13) - 12;
  const std::size_t old_size = (end - begin - sizeof(G1Affine)) / 2;
  Bytes old = ready;
  old.erase(old.begin() + std::ptrdiff_t(begin + old_size), old.begin() + std::ptrdiff_t(end));
  put(old, begin - 8, std::uint64_t{old_size});
  EXPECT_TRUE(verdict_on(old).ends_with("run `zkp powersoftau convert`")) << verdict_on(old);
  EXPECT_EQ(Workplace().add_bases(old, {}, fast_job(), LagrangeWriter::Bases::largest).value(),
            ready);
}

// Each run is stopped a little further than the one before it.
TEST(LagrangeWriter, ContinuesAfterEachInterruption) {
  const Bytes ptau = with_beacon(new_ptau(3)).value();
  Workplace place;
  for (int tenths = 1; tenths < 10; ++tenths) {
    std::stop_source source;
    Job job = fast_job();
    job.stop = source.get_token();
    job.progress = [&](double fraction, std::string_view stage) {
      if (!stage.ends_with("of the input") && fraction > tenths / 10.0) source.request_stop();
    };
    const Pieces pieces = tenths % 2 == 0 ? Pieces() : kTinyPieces;
    ASSERT_EQ(place.add_bases(ptau, pieces, job).error().code, base::ErrorCode::cancelled);
  }
  EXPECT_EQ(place.add_bases(ptau, kTinyPieces).value(), Workplace().add_bases(ptau).value());
  EXPECT_GT(place.found, 0.85);
  EXPECT_LT(place.found, 1);
}

TEST(LagrangeWriter, TrustsNoDamagedPiece) {
  const Bytes ptau = with_beacon(new_ptau(2)).value();
  Workplace place;
  const Bytes want = place.add_bases(ptau).value();
  EXPECT_EQ(place.found, 0);
  EXPECT_EQ(place.add_bases(ptau).value(), want);
  EXPECT_DOUBLE_EQ(place.found, 1);
  base::SeededRandom random(1);
  for (int round = 0; round < 20; ++round) {
    const Bytes damage(1 + random.next_u64() % 40, 0xa5);
    ASSERT_TRUE(place.out.write(want.size() - 1 - random.next_u64() % 3000, damage).ok());
    ASSERT_TRUE(place.notes.write(random.next_u64() % 1200, damage).ok());
    if (round == 10) ASSERT_TRUE(place.out.resize(want.size() / 2).ok());
    ASSERT_EQ(place.add_bases(ptau).value(), want) << round;
  }
}

TEST(LagrangeWriter, TakesNoPieceOfAnotherInput) {
  const Bytes first = with_beacon(new_ptau(2)).value();
  Bytes second = first;
  put(second, offset_of(second, 5) + 3 * sizeof(G1Affine), math::g1_generator());
  Workplace place;
  for (const Bytes& ptau : {first, second, new_ptau(3), new_ptau(1)}) {
    EXPECT_EQ(place.add_bases(ptau).value(), Workplace().add_bases(ptau).value());
    EXPECT_EQ(place.found, 0);
  }
}

TEST(LagrangeWriter, ReportsAFullDisk) {
  Workplace place;
  const Bytes ptau = new_ptau(1);
  const base::InjectedFault full(base::file_faults()[0]);
  EXPECT_EQ(place.add_bases(ptau).error().code, base::ErrorCode::resource_exhausted);
}

// The largest domain of the power 28 has this form.
TEST(BasisMaker, InterpolatesOnTwoCosets) {
  const std::vector<Coset> cosets = {{3, Fr::one()}, {3, cosets_of_domain(29)[1].shift}};
  std::vector<Fr> domain, exponents, want;
  const Fr tau = Fr::from_u64(12345);
  for (std::size_t i = 0; i < 16; ++i) {
    domain.push_back(cosets[i / 8].shift * math::root_of_order(3).power(i));
    exponents.push_back(tau.power(i));
  }
  for (const Fr& x : domain) {
    Fr& value = want.emplace_back(Fr::one());
    for (const Fr& other : domain) {
      if (other != x) value *= (tau - other) * (x - other).inverse();
    }
  }
  const auto in_g1 = [](const std::vector<Fr>& factors) {
    const auto points =
        math::multiply_fixed_base(math::g1_generator(), factors, fast_job().kernels).value();
    const base::ByteView bytes = circom::bytes_of<G1Affine>(points);
    return Bytes(bytes.begin(), bytes.end());
  };
  Bytes points = in_g1(exponents);
  const Basis basis = {0, 16, cosets, points.size(), "tauG1"};
  Workplace place;
  ASSERT_TRUE(place.out.write(0, points).ok() && place.out.resize(2 * points.size()).ok());
  ASSERT_TRUE(place.notes.resize(basis.seals_bytes() + basis.scratch_bytes(64)).ok());
  BasisMaker maker({place.out, place.notes, basis.seals_bytes(), {}}, 1, fast_job(), kTinyPieces);
  ASSERT_TRUE(maker.make<math::G1Params>(basis).ok());
  ASSERT_TRUE(place.out.read(basis.offset, points).ok());
  EXPECT_EQ(points, in_g1(want));
}

TEST(WorkFile, HasOneUser) {
  const base::TemporaryFolder folder;
  const auto first = WorkFile::open(folder.path() / "part");
  ASSERT_TRUE(first.ok());
  EXPECT_EQ(WorkFile::open(folder.path() / "part").error().code, base::ErrorCode::conflict);
}

}  // namespace
}  // namespace zkp::prover::tools::trusted_setup::powers::lagrange_writer_test
