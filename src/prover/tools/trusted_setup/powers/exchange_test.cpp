#include "prover/tools/trusted_setup/powers/exchange.h"

#include "prover/math/msm/msm.h"
#include "prover/tools/trusted_setup/powers/test_ceremonies.h"

namespace zkp::prover::tools::trusted_setup::powers::exchange_test {
namespace {

template <class Params>
void expect_round_trip(const math::AffinePoint<Params>& generator) {
  base::SeededRandom random(1);
  std::vector<math::Fr> factors(20);
  for (math::Fr& factor : factors) factor = math::Fr::random(random);
  const auto points = math::multiply_fixed_base(generator, factors, fast_job().kernels).value();
  for (const Form form : {Form::compressed, Form::uncompressed}) {
    const Bytes bytes = encode<Params>(points, form);
    EXPECT_EQ(bytes.size(), points.size() * encoded_bytes<Params>(form));
    EXPECT_TRUE(
        decode<Params>(bytes, form, {base::Subject::response, "list"}, fast_job()).value() ==
        points);
  }
}

TEST(Exchange, DecodesWhatItEncodes) {
  expect_round_trip(math::g1_generator());
  expect_round_trip(math::g2_generator());
}

TEST(Exchange, NamesTheWrongPoint) {
  const auto error_with = [](Form form, std::uint8_t first_byte, std::uint8_t last_byte) {
    Bytes bytes = encode(std::span(&math::g1_generator(), 1), form);
    bytes.resize(2 * bytes.size());
    bytes[bytes.size() / 2] = first_byte;
    bytes.back() = last_byte;
    return decode<math::G1Params>(bytes, form, {base::Subject::response, "list", 10}, fast_job())
        .error()
        .message;
  };
  for (const Form form : {Form::compressed, Form::uncompressed}) {
    EXPECT_EQ(error_with(form, 0x40, 0), "response: list[11] is infinity");
    EXPECT_EQ(error_with(form, 0x3f, 0), "response: list[11] has a coordinate not below the prime");
    EXPECT_EQ(error_with(form, 0, 4), "response: list[11] is not on its curve");
  }
  EXPECT_EQ(error_with(Form::uncompressed, 0, 0), "response: list[11] is infinity");
}

TEST(Exchange, TellsThePowerFromTheSize) {
  EXPECT_EQ(Challenge::parse(Bytes(384 * 8 + 128))->power, 3U);
  for (const std::size_t size : {0U, 384U + 128, 384U * 8 + 127, 384U * 6 + 128}) {
    EXPECT_TRUE(Challenge::parse(Bytes(size))
                    .error()
                    .message.ends_with("than BN254, or of an unknown kind"))
        << size;
  }
  EXPECT_EQ(
      ResponseFile::parse(Bytes(192 * 8 + 864), 2, fast_job()).error().message,
      "response: file has 2400 bytes, want 1632 for the power 2: that is a response of power 3");
}

}  // namespace
}  // namespace zkp::prover::tools::trusted_setup::powers::exchange_test
