#pragma once

#include <cstddef>
#include <cstdint>

#include "prover/math/curves/bn254_ceremony.h"
#include "prover/math/curves/family.h"

// The constants of BN254 (Barreto, Naehrig 2005), which snarkjs calls bn128 and Ethereum alt_bn128:
//   Fr   r = 21888242871839275222246405745257275088548364400416034343698204186575808495617
//   Fq   q = 21888242871839275222246405745257275088696311157297823662689037894645226208583
//   G1   all points of y^2 = x^3 + 3 over Fq
//   G2   the subgroup of order r of y^2 = x^3 + 3 / (9 + u) over Fq2
// Large numbers are in standard form, with the least significant word first. This header has only
// data, so that files for special instruction sets can include it.
namespace zkp::prover::math::curves::bn254 {

// The name in messages, the name that snarkjs writes into JSON, and all names that it accepts, in
// capitals and without punctuation.
inline constexpr const char* kTitle = "BN254";
inline constexpr const char* kName = "bn128";
inline constexpr const char* kAcceptedNames[] = {"BN128", "BN254", "ALTBN128"};
inline constexpr const char* kHyphenatedName = "bn-128";  // `snarkjs r1cs info` prints this name.
inline constexpr bool kHasFflonk = true;

// Describes the scalar field, in which circuits compute.
struct FrParams {
  static constexpr const char* kName = "Fr";
  static constexpr std::uint64_t kModulus[] = {0x43e1f593f0000001, 0x2833e84879b97091,
                                               0xb85045b68181585d, 0x30644e72e131a029};
  // snarkjs derives its roots of unity from this number, the least that is not a square.
  static constexpr std::uint64_t kGenerator = 5;
  // 2^kTwoAdicity is the largest power of two that divides r - 1.
  static constexpr std::size_t kTwoAdicity = 28;
};

// Describes the base field, to which the coordinates of points belong.
struct FqParams {
  static constexpr const char* kName = "Fq";
  static constexpr std::uint64_t kModulus[] = {0x3c208c16d87cfd47, 0x97816a916871ca8d,
                                               0xb85045b68181585d, 0x30644e72e131a029};
};

inline constexpr Family kFamily = Family::bn;
inline constexpr Twist kTwist = Twist::d_type;
// The absolute value of the family's parameter x, which is not a coordinate.
inline constexpr std::uint64_t kParameter = 4965661367192848881;
// The curve is y^2 = x^3 + kB.
inline constexpr std::uint64_t kB = 3;
// The non-residue xi of the tower in field/extension.h is this number plus u.
inline constexpr std::uint64_t kNonResidueRealPart = 9;

// The generators come from EIP-197: (x, y), and (x0 + x1 u, y0 + y1 u).
inline constexpr std::uint64_t kG1Generator[2][4] = {{1}, {2}};
inline constexpr std::uint64_t kG2Generator[4][4] = {
    {0x46debd5cd992f6ed, 0x674322d4f75edadd, 0x426a00665e5c4479, 0x1800deef121f1e76},
    {0x97e485b7aef312c2, 0xf1aa493335a9e712, 0x7260bfb731fb5d25, 0x198e9393920d483a},
    {0x4ce6cc0166fa7daa, 0xe3d1e7690c43d37b, 0x4aab71808dcb408f, 0x12c85ea5db8c6deb},
    {0x55acdadcd122975b, 0xbc4b313370b38ef3, 0xec9e99ad690c3395, 0x090689d0585ff075}};

// The curve and the twist have r times this many points. The cofactor of G2 is 2 q - r.
inline constexpr std::uint64_t kG1Cofactor[1] = {1};
inline constexpr std::uint64_t kG2Cofactor[4] = {0x345f2299c0f9fa8d, 0x06ceecda572a2489,
                                                 0xb85045b68181585e, 0x30644e72e131a029};

// These cube roots of 1 in Fq and Fr match: (beta x, y) is lambda times the point (x, y) of G1.
inline constexpr std::uint64_t kBeta[4] = {0x5763473177fffffe, 0xd4f263f1acdb5c4f,
                                           0x59e26bcea0d48bac, 0};
inline constexpr std::uint64_t kLambda[4] = {0x8b17ea66b99c90dd, 0x5bfc41088d8daaa7,
                                             0xb3c4d79d41a91758, 0};

// The pairs (a, b) with a + b lambda = 0 mod r form a lattice with the reduced basis (kShort, -kLong)
// and (kLong + kShort, kShort). The quotients are 2^256 kShort / r and 2^256 kLong / r, rounded.
inline constexpr std::uint64_t kShort = 0x89d3256894d213e3,
                               kLong[2] = {0x8211bbeb7d4f1128, 0x6f4d8248eeb859fc};
inline constexpr std::uint64_t kShortOverR[4] = {0xd91d232ec7e0b3d7, 2};
inline constexpr std::uint64_t kLongOverR[4] = {0x7a7bd9d4391eb18d, 0x4ccef014a773d2cf, 2};

// A reduced basis of the lattice of all (a, b, c, d) with a + b lambda + (c + d lambda) q = 0
// mod r. The entry {m, n} stands for m * kParameter + n. The vectors times their weights / 2^256
// sum to (1, 0, 0, 0).
inline constexpr int kBasisOfFour[4][4][2] = {{{2, 0}, {1, 0}, {1, 1}, {-1, 0}},
                                              {{1, 0}, {-1, 0}, {-1, 0}, {-2, -1}},
                                              {{1, 1}, {-1, 0}, {1, 0}, {2, 0}},
                                              {{2, 1}, {1, 1}, {-1, 0}, {1, 0}}};
inline constexpr std::uint64_t kWeightsOfFour[4][4] = {
    {0x46f4bda995d51bb1, 0x08e5da66fc7184ae, 0x9e80318ab0d92b93},
    {0x2dff291532e42728, 0x55b4ca7ba3e5577f, 0x9e80318ab0d92b95},
    {0x071c4c43fac4db00, 0x55b4ca7ba3e55782, 0x9e80318ab0d92b95},
    {0xc170977dcef3cd3f, 0x55b4ca7ba3e5577d, 0x9e80318ab0d92b95}};

}  // namespace zkp::prover::math::curves::bn254
