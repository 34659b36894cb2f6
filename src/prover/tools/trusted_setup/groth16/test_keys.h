#pragma once

#include <filesystem>

#include "prover/tools/trusted_setup/groth16/contribute.h"
#include "prover/tools/trusted_setup/testing.h"

// Support for tests: offsets in product.zkey, temporary files, and contributions.
namespace zkp::prover::tools::trusted_setup {

// Offsets of sections and points in product.zkey.
namespace product_zkey {
inline constexpr std::size_t kHeaderPoints = 40 + 84;  // alpha1, beta1, beta2, gamma2, delta1, ...
inline constexpr std::size_t kAlpha1 = kHeaderPoints, kBeta2 = kAlpha1 + 128,
                             kGamma2 = kBeta2 + 128, kDelta1 = kGamma2 + 128,
                             kDelta2 = kDelta1 + 64;
inline constexpr std::size_t kIc = 712, kCoefficients = 852, kA = 1132, kB1 = 1464, kB2 = 1796,
                             kC = 2448, kH = 2652, kContributions = 2920;
inline constexpr std::size_t kFirst = kContributions + 68;  // delta, s, x s, point of G2, hash ...
inline constexpr std::size_t kS = kFirst + 64, kXs = kS + 64, kProofG2 = kXs + 64,
                             kTranscript = kProofG2 + 128, kType = kTranscript + 64;
// The contributions are named "one" and "last".
inline constexpr std::size_t kName = kType + 8 + 2 - kFirst;
inline constexpr std::size_t kFirstBytes = kName + 3;
}  // namespace product_zkey

class ScratchFile {
 public:
  ScratchFile() : path_(std::filesystem::path(testing::TempDir()) / unique_name()) {}
  ~ScratchFile() { std::filesystem::remove(path_); }
  ScratchFile(const ScratchFile&) = delete;
  ScratchFile& operator=(const ScratchFile&) = delete;

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  [[nodiscard]] Bytes bytes() const {
    const auto file = base::MappedFile::open(path_);
    if (!file) return {};
    return {file->bytes().begin(), file->bytes().end()};
  }

 private:
  static std::string unique_name() {
    base::SystemRandom random;
    return "zkp_ceremony_" + std::to_string(random.next_u64());
  }
  std::filesystem::path path_;
};

// Adds a contribution to a key. Returns an empty file, and fails the test, if this is not possible.
inline Bytes contributed(const Bytes& zkey, const ContributionInfo& parameters = {}) {
  const ScratchFile out;
  base::SystemRandom random;
  math::ChaCha generator = generator_of(random, "text");
  const auto made = contribute(zkey, generator, parameters, out.path(), test_options());
  EXPECT_TRUE(made.ok()) << made.error().message;
  return out.bytes();
}

}  // namespace zkp::prover::tools::trusted_setup
