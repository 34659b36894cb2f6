#pragma once

#include <cstddef>
#include <cstdint>

#include "prover/math/curves/bls12_381_ceremony.h"
#include "prover/math/curves/family.h"

// The constants of BLS12-381 (Bowe 2017), whose parameter is x = -0xd201000000010000:
//   Fr   r = x^4 - x^2 + 1, which has 255 bits
//   Fq   q = (x - 1)^2 r / 3 + x, which has 381 bits
//   G1   the subgroup of order r of y^2 = x^3 + 4 over Fq
//   G2   the subgroup of order r of y^2 = x^3 + 4 (1 + u) over Fq2
// bn254.h explains the names and their form.
namespace zkp::prover::math::curves::bls12_381 {

inline constexpr const char* kTitle = "BLS12-381";
inline constexpr const char* kName = "bls12381";
inline constexpr const char* kAcceptedNames[] = {"BLS12381"};
inline constexpr const char* kHyphenatedName = "bls12-381";
// snarkjs defines FFLONK with roots of unity of BN254.
inline constexpr bool kHasFflonk = false;

struct FrParams {
  static constexpr const char* kName = "Fr";
  static constexpr std::uint64_t kModulus[] = {0xffffffff00000001, 0x53bda402fffe5bfe,
                                               0x3339d80809a1d805, 0x73eda753299d7d48};
  static constexpr std::uint64_t kGenerator = 5;
  static constexpr std::size_t kTwoAdicity = 32;
};

struct FqParams {
  static constexpr const char* kName = "Fq";
  static constexpr std::uint64_t kModulus[] = {0xb9feffffffffaaab, 0x1eabfffeb153ffff,
                                               0x6730d2a0f6b0f624, 0x64774b84f38512bf,
                                               0x4b1ba7b6434bacd7, 0x1a0111ea397fe69a};
};

inline constexpr Family kFamily = Family::bls12;
inline constexpr Twist kTwist = Twist::m_type;
inline constexpr std::uint64_t kParameter = 0xd201000000010000;
inline constexpr std::uint64_t kB = 4;
inline constexpr std::uint64_t kNonResidueRealPart = 1;

// The generators are those of Zcash and of EIP-2537.
inline constexpr std::uint64_t kG1Generator[2][6] = {
    {0xfb3af00adb22c6bb, 0x6c55e83ff97a1aef, 0xa14e3a3f171bac58, 0xc3688c4f9774b905,
     0x2695638c4fa9ac0f, 0x17f1d3a73197d794},
    {0x0caa232946c5e7e1, 0xd03cc744a2888ae4, 0x00db18cb2c04b3ed, 0xfcf5e095d5d00af6,
     0xa09e30ed741d8ae4, 0x08b3f481e3aaa0f1}};
inline constexpr std::uint64_t kG2Generator[4][6] = {
    {0xd48056c8c121bdb8, 0x0bac0326a805bbef, 0xb4510b647ae3d177, 0xc6e47ad4fa403b02,
     0x260805272dc51051, 0x024aa2b2f08f0a91},
    {0xe5ac7d055d042b7e, 0x334cf11213945d57, 0xb5da61bbdc7f5049, 0x596bd0d09920b61a,
     0x7dacd3a088274f65, 0x13e02b6052719f60},
    {0xe193548608b82801, 0x923ac9cc3baca289, 0x6d429a695160d12c, 0xadfd9baa8cbdd3a7,
     0x8cc9cdc6da2e351a, 0x0ce5d527727d6e11},
    {0xaaa9075ff05f79be, 0x3f370d275cec1da1, 0x267492ab572e99ab, 0xcb3e287e85a763af,
     0x32acd2b02bc28b99, 0x0606c4a02ea734cc}};

// The cofactor of G1 is (x - 1)^2 / 3, whose least prime factor is 3. That of G2 has the least
// prime factor 13.
inline constexpr std::uint64_t kG1Cofactor[2] = {0x8c00aaab0000aaab, 0x396c8c005555e156};
inline constexpr std::uint64_t kG2Cofactor[8] = {
    0xcf1c38e31c7238e5, 0x1616ec6e786f0c70, 0x21537e293a6691ae, 0xa628f1cb4d9e82ef,
    0xa68a205b2e5a7ddf, 0xcd91de4547085aba, 0x091d50792876a202, 0x05d543a95414e7f1};

// lambda is -x^2 mod r.
inline constexpr std::uint64_t kBeta[6] = {0x2e01fffffffefffe, 0xde17d813620a0002,
                                           0xddb3a93be6f89688, 0xba69c6076a0f77ea,
                                           0x5f19672fdf76ce51, 0};
inline constexpr std::uint64_t kLambda[4] = {0xfffffffe00000001, 0xa7780001fffcb7fc,
                                             0x3339d80809a1d804, 0x73eda753299d7d48};

// kLong is x^2 - 1.
inline constexpr std::uint64_t kShort = 1, kLong[2] = {0x00000000ffffffff, 0xac45a4010001a402};
inline constexpr std::uint64_t kShortOverR[4] = {2};
inline constexpr std::uint64_t kLongOverR[4] = {0x63f6e522f6cfee2e, 0x7c6becf1e01faadd, 1};

// These vectors follow from q = x mod r.
inline constexpr int kBasisOfFour[4][4][2] = {{{1, 0}, {0, 0}, {0, 1}, {0, 0}},
                                              {{0, 0}, {0, 1}, {-1, 0}, {0, 0}},
                                              {{0, 0}, {-1, 0}, {0, 0}, {0, -1}},
                                              {{0, 1}, {0, 1}, {0, 0}, {1, 0}}};
inline constexpr std::uint64_t kWeightsOfFour[4][4] = {
    {0x92078a5e8573b29d, 0x33cfcc0d3e76ec28, 0x381204ca56cd56b5, 1},
    {0x63f6e522f6cfee2e, 0x7c6becf1e01faadd, 1},
    {0xcfbe4f7bd0027db3, 1},
    {2}};

}  // namespace zkp::prover::math::curves::bls12_381
