#include "files/kind.h"

#include <bit>

#include <gtest/gtest.h>

#include "base/random.h"

// test/interop/verdicts/wrong_files.mjs gives a file of each kind to each command.
namespace zkp::files {
namespace {

TEST(ForeignKind, ClaimsNothingAboutRandomBytes) {
  base::SeededRandom random(1);
  for (std::size_t size = 200; size < 7000; size += 4) {
    base::Bytes bytes(size);
    random.fill(bytes);
    bytes[0] = static_cast<std::uint8_t>("{[<"[size % 3]);
    const Kind kind = kind_of(bytes);
    EXPECT_TRUE(describe(kind).contains("unknown")) << size << describe(kind);
    EXPECT_EQ(kind_of(base::Bytes(size)), Kind::unknown) << size;
  }
}

base::Bytes words_of(const std::vector<std::uint64_t>& words) {
  const auto* const bytes = reinterpret_cast<const std::uint8_t*>(words.data());
  return {bytes, bytes + words.size() * sizeof words[0]};
}

TEST(ForeignKind, FindsTheMatrixOfAKeyAfterEmptyRowsAndWithAnyCoefficients) {
  constexpr std::uint64_t kRows = 2000, kEmptyRows = 1000;
  std::vector<std::uint64_t> words(1 + kEmptyRows);
  words[0] = kRows;
  for (std::uint64_t row = kEmptyRows; row < kRows; ++row)
    words.insert(words.end(), {1, 0, 1, 0, 0, row});
  EXPECT_EQ(kind_of(words_of(words)), Kind::arkworks_proving_key);
}

TEST(ForeignKind, KnowsGnarksPowersByTheirSize) {
  base::Bytes file(265 + 192 * 16);
  base::SeededRandom(1).fill(file);
  base::store_le(&file[288], std::byteswap(std::uint64_t{16}));
  EXPECT_EQ(kind_of(file), Kind::gnark_powers);
  file.resize(file.size() / 2);
  EXPECT_EQ(kind_of(file), Kind::unknown);
}

TEST(ForeignKind, DoesNotTakeSmallNumbersForAKey) {
  std::vector<std::uint64_t> words = {4, 0, 0, 0, 1, 0, 0, 0};
  for (std::uint64_t number = 3; number < 20; ++number)
    words.insert(words.end(), {number, 0, 0, 0});
  EXPECT_EQ(kind_of(words_of(words)), Kind::unknown);
}

TEST(ForeignKind, TellsTextFromSignaturesAndFromBinaryData) {
  using namespace std::string_view_literals;
  EXPECT_EQ(kind_of(base::as_bytes("zkey not found")), Kind::unknown);
  EXPECT_EQ(kind_of(base::as_bytes("[]\0\0\0\0"sv)), Kind::json);
  EXPECT_EQ(kind_of(base::as_bytes("[\0\0\0\0\0\0\0"sv)), Kind::unknown);
  EXPECT_FALSE(expect_kind(base::as_bytes("\xb2\0\0\0"sv), Kind::json).ok());
  EXPECT_TRUE(expect_kind(base::as_bytes("// a comment\n{}"), Kind::json).ok());
  EXPECT_TRUE(expect_kind(base::as_bytes("# Our CA\n-----BEGIN "), Kind::pem).ok());
}

}  // namespace
}  // namespace zkp::files
