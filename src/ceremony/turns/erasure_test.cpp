// A contribution leaves none of its secret scalars in the memory that it deletes. This does not
// search stacks, registers or oneTBB's storage for threads, and it does not look for the signed
// digits that a multiplication derives from a scalar.
#include <atomic>
#include <new>

#include <gtest/gtest.h>

#include "ceremony/turns/test_turns.h"
#include "prover/math/points/endomorphism.h"
#include "prover/tools/trusted_setup/groth16/contribute.h"

namespace zkp::ceremony::turns::erasure_test {

using math::Fr;

// While this object exists, it searches each block that any thread frees for the secrets.
class FreedMemory {
 public:
  // Looks for 64 bits of each scalar: in Montgomery form, as a number, and split for the
  // endomorphism.
  explicit FreedMemory(std::initializer_list<Fr> secrets) {
    words_.reserve(3 * secrets.size());  // A copy that is left in the heap would be found later.
    for (const Fr& secret : secrets) {
      const auto half = static_cast<std::uint64_t>(math::split(secret).first.magnitude);
      words_.insert(words_.end(), {secret.limb[0], secret.to_standard()[0], half});
    }
    searching = this;
  }
  ~FreedMemory() {
    searching = nullptr;
    explicit_bzero(words_.data(), words_.size() * sizeof(words_[0]));
  }

  [[nodiscard]] std::size_t secrets_found() const { return found_; }

  static void search(const void* block, std::size_t size_bytes) {
    FreedMemory* const self = searching;
    if (self == nullptr || block == nullptr) return;
    for (const std::uint64_t& word : self->words_) {
      if (memmem(block, size_bytes, &word, sizeof word) != nullptr) ++self->found_;
    }
  }

 private:
  static inline std::atomic<FreedMemory*> searching = nullptr;

  std::vector<std::uint64_t> words_;
  mutable std::atomic<std::size_t> found_ = 0;
};

// The linker sends calls of the sized operator delete here: see src/prover/tools/CMakeLists.txt.
extern "C" {
void __real__ZdlPvm(void* block, std::size_t size);
void __wrap__ZdlPvm(void* block, std::size_t size) {
  FreedMemory::search(block, size);
  __real__ZdlPvm(block, size);
}
void __real__ZdlPvmSt11align_val_t(void* block, std::size_t size, std::align_val_t alignment);
void __wrap__ZdlPvmSt11align_val_t(void* block, std::size_t size, std::align_val_t alignment) {
  FreedMemory::search(block, size);
  __real__ZdlPvmSt11align_val_t(block, size, alignment);
}
}

namespace {

math::ChaCha seeded_generator() {
  base::SeededRandom random(1);
  return generator_of(random, "text");
}

TEST(Erasure, TheSearchFindsASecretThatIsNotWiped) {
  const Fr secret = seeded_generator().draw_scalar();
  const FreedMemory freed({secret});
  {
    Bytes copy(Fr::kBytes);
    secret.to_bytes(std::span(copy).first<Fr::kBytes>());
    __asm__ volatile("" : : "r"(copy.data()) : "memory");  // The compiler must not drop the copy.
  }
  EXPECT_EQ(freed.secrets_found(), 1U);
}

// The first contribution multiplies equal points, which takes another path.
TEST(Erasure, ContributionsToPowersOfTauFreeNoSecret) {
  math::ChaCha same = seeded_generator();
  const Fr tau = same.draw_scalar(), alpha = same.draw_scalar(), beta = same.draw_scalar();
  for (const Bytes& ptau : {powers::new_ptau(2), test_file("product.ptau")}) {
    math::ChaCha generator = seeded_generator();
    const FreedMemory freed({tau, tau.squared(), alpha, alpha * tau, beta, beta * tau});
    ASSERT_TRUE(powers::written_by([&](base::NewFile& out) {
                  return powers::contribute(ptau, generator, {}, out, powers::fast_job());
                }).ok());
    EXPECT_EQ(freed.secrets_found(), 0U);
  }
}

TEST(Erasure, AContributionToAKeyFreesNoSecret) {
  const Fr delta = seeded_generator().draw_scalar();
  math::ChaCha generator = seeded_generator();
  const FreedMemory freed({delta, delta.inverse()});
  Bytes out;
  ASSERT_TRUE(
      contribute(test_file("product.zkey"), generator, {}, append_to(out), powers::fast_job())
          .ok());
  EXPECT_EQ(freed.secrets_found(), 0U);
}

TEST(Erasure, AHostedTurnFreesNoSecretInEitherPhase) {
  base::SeededRandom random(1);
  const Seed seed = seed_of(random, "text");
  math::ChaCha same(seed.reveal());
  const Fr first = same.draw_scalar(), second = same.draw_scalar(), third = same.draw_scalar();
  const Challenge key = challenge_of(key_turns(), test_file("product.zkey"));
  const Challenge ptau = challenge_of(powers_turns(), powers::new_ptau(2));
  const FreedMemory freed({first, first.inverse(), first.squared(), second, third});
  ASSERT_TRUE(respond_to(key_turns(), key, seed).ok());
  ASSERT_TRUE(respond_to(powers_turns(), ptau, seed).ok());
  EXPECT_EQ(freed.secrets_found(), 0U);
}

}  // namespace
}  // namespace zkp::ceremony::turns::erasure_test
