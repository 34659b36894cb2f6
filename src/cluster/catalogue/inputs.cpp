#include "cluster/catalogue/inputs.h"

#include <charconv>

#include "base/crypto/sha256.h"
#include "prover/math/field/integer.h"

namespace zkp::cluster::catalogue::inline ZKP_CURVE {
namespace {

namespace math = prover::math;

constexpr std::size_t kHashBytes = 31;  // With 31 bytes, every hash is less than r.

math::Fr hash_of(std::string_view text) {
  const base::Sha256Digest digest = base::sha256(base::as_bytes(text));
  math::Uint256 number{};
  for (std::size_t i = 0; i < kHashBytes; ++i) {
    const std::size_t place = kHashBytes - 1 - i;  // Place 0 is the least significant byte.
    number[place / 8] |= std::uint64_t{digest[i]} << (8 * (place % 8));
  }
  return math::Fr::from_standard(number);
}

bool resembles_number(std::string_view text) {
  if (math::integer_of_text(text).ok()) return true;
  constexpr std::size_t kNone = std::string_view::npos;
  if (text.find_first_of("0123456789") == kNone) return false;
  const bool has_groups = text.find_first_of(" ,_'") != kNone;
  if (has_groups && text.find_first_not_of("0123456789 ,_'.") == kNone) return true;
  double value = 0;
  const char* const end = text.data() + text.size();
  return std::from_chars(text.data(), end, value).ptr == end;
}

}  // namespace

std::optional<math::Uint256> number_of_text(std::string_view text) {
  const std::uint64_t radix = text.starts_with("0x") ? 16 : 10;
  if (radix == 16) text.remove_prefix(2);
  const auto integer = math::integer_of_digits(text, radix);
  return integer ? std::optional<math::Uint256>(integer->magnitude) : std::nullopt;
}

base::Result<math::Fr> field_element_of_text(std::string_view text, bool is_accepted) {
  const std::optional<math::Uint256> number = number_of_text(text);
  if (!number && !is_accepted && resembles_number(text)) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "want decimal digits, or 0x and hexadecimal digits. A number in another "
                       "spelling would be taken for a text, and hashed"};
  }
  if (!number) return hash_of(text);
  if (!math::less_than(*number, math::Fr::kModulus)) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "want a number below the modulus of BN254's scalar field"};
  }
  return math::Fr::from_standard(*number);
}

}  // namespace zkp::cluster::catalogue::inline ZKP_CURVE
