#include "prover/systems/plonkish/key.h"

#include <algorithm>
#include <atomic>
#include <bit>

#include <fmt/format.h>

#include "prover/circom/formats/generic/container.h"
#include "prover/circom/formats/points.h"
#include "prover/circom/formats/prime.h"

namespace zkp::prover::systems::plonkish::inline ZKP_CURVE {
namespace {

constexpr std::size_t kNumbersAt = circom::kZkeyPrimesBytes;
constexpr std::size_t kCosetsAt = kNumbersAt + sizeof(HeaderNumbers);
constexpr std::size_t kMembersAt = kCosetsAt + 2 * sizeof(Fr);

bool is_reduced(const Fr& value) { return math::less_than(value.limb, Fr::kModulus); }

template <class IsRight>
bool holds_for_all(std::size_t count, const IsRight& predicate) {
  constexpr std::size_t kChunk = 1 << 14;
  std::atomic<bool> all = true;
  math::parallel::for_chunks(count, kChunk, [&](std::size_t begin, std::size_t end) {
    for (std::size_t i = begin; i < end; ++i) {
      if (!predicate(i)) all = false;
    }
  });
  return all;
}

bool are_reduced(Elements values) {
  return holds_for_all(values.size(), [&](std::size_t i) { return is_reduced(values[i]); });
}

std::size_t header_bytes(const Dialect& dialect) {
  std::size_t bytes = kMembersAt;
  for (const KeyMember& member : dialect.key_members) {
    if (member.kind == KeyMember::Kind::commitment) bytes += sizeof(G1Affine);
    if (member.kind == KeyMember::Kind::tau) bytes += sizeof(G2Affine);
    if (member.kind == KeyMember::Kind::root) bytes += sizeof(Fr);
  }
  return bytes;
}

base::Status parse_members(base::ByteView bytes, const Dialect& dialect, Key& key) {
  constexpr auto kChecks = circom::PointChecks::subgroup;
  VerifierKey& verifying = key.verifying;
  for (const auto& [name, kind, root] : dialect.key_members) {
    if (kind == KeyMember::Kind::commitment) {
      ZKP_TRY(const auto point, circom::take_point<G1Affine>(key.file, bytes, kChecks, name));
      verifying.commitments.push_back(point);
    } else if (kind == KeyMember::Kind::tau) {
      ZKP_TRY(verifying.tau, circom::take_point<G2Affine>(key.file, bytes, kChecks, name));
      if (verifying.tau.is_infinity()) return key.file.error("X_2 is the point at infinity");
    } else if (kind == KeyMember::Kind::root) {
      if (circom::load_limbs(bytes.data()) != root(verifying.table).limb) {
        return key.file.error(fmt::format("{} is not the usual root of unity", name));
      }
      bytes = bytes.subspan(sizeof(Fr));
    }
  }
  return {};
}

base::Result<HeaderNumbers> parse_header(const Dialect& dialect, Key& key) {
  ZKP_CHECK(dialect.check_curve(base::Subject::zkey));
  const circom::Container& file = key.file;
  ZKP_TRY(const base::ByteView header,
          circom::header_section<math::Fq>(file, kHeaderSection, header_bytes(dialect)));
  ZKP_CHECK(circom::check_prime<Fr>(file, header.subspan(circom::kPrimeBytes<math::Fq>)));
  const auto numbers = base::load_le<HeaderNumbers>(&header[kNumbersAt]);
  if (!std::has_single_bit(numbers.rows)) {
    return file.error(fmt::format("header has {} rows, want a power of two", numbers.rows));
  }
  key.verifying.table = {.domain_log2 = static_cast<std::uint32_t>(std::countr_zero(numbers.rows)),
                         .public_count = numbers.public_count,
                         .k1 = {circom::load_limbs(&header[kCosetsAt])},
                         .k2 = {circom::load_limbs(&header[kCosetsAt + sizeof(Fr)])}};
  if (!is_reduced(key.table().k1) || !is_reduced(key.table().k2)) {
    return file.error("header has a number that is not below the prime");
  }
  if (const std::string fault = key.table().find_fault(); !fault.empty()) {
    return file.error("header " + fault);
  }
  const std::uint64_t min_gates = std::uint64_t{numbers.addition_count} + numbers.public_count;
  if (numbers.gate_count < min_gates || numbers.gate_count + dialect.blinding_rows > numbers.rows) {
    return file.error(fmt::format("header has {} gates, want {} to {}", numbers.gate_count,
                                  min_gates, numbers.rows - dialect.blinding_rows));
  }
  if (min_gates >= numbers.all_wires) {
    return file.error(
        fmt::format("header has {} wires, want more than its {} additions and {} public signals",
                    numbers.all_wires, numbers.addition_count, numbers.public_count));
  }
  key.wire_count = numbers.all_wires - numbers.addition_count;
  ZKP_CHECK(parse_members(header.subspan(kMembersAt), dialect, key));
  return numbers;
}

template <class T>
base::Result<base::UnalignedSpan<T>> list_of(const circom::Container& file, std::uint32_t section,
                                             std::uint64_t count) {
  ZKP_TRY(const base::ByteView bytes, file.section(section, count * sizeof(T)));
  return base::UnalignedSpan<T>::from_bytes(bytes);
}

base::Status find_fixed(const Dialect& dialect, Key& key) {
  const std::size_t n = key.table().size(), each = (1 + kExtension) * n;
  std::size_t index = 0;  // The polynomial's position within its section.
  for (const auto& [polynomial, section] : dialect.places) {
    const std::size_t count = dialect.polynomials_in(section);
    ZKP_TRY(const Elements all,
            list_of<Fr>(key.file, section, std::uint64_t{count} * (1 + kExtension) * n));
    key.fixed[polynomial] = {all.subspan(index * each, n),
                             all.subspan(index * each + n, kExtension * n)};
    index = (index + 1) % count;
  }
  return {};
}

base::Status check_wires(const Key& key) {
  const bool additions_fit = holds_for_all(key.additions.size(), [&](std::size_t i) {
    const Addition addition = key.additions[i];
    return std::ranges::max(addition.wires) < key.wire_count + i &&
           std::ranges::all_of(addition.factors, is_reduced);
  });
  if (!additions_fit) {
    return key.file.error("an addition has a later wire, or a number that is not below the prime");
  }
  const std::size_t all_wires = key.wire_count + key.additions.size();
  for (const auto& column : key.wires) {
    if (!holds_for_all(column.size(), [&](std::size_t i) { return column[i] < all_wires; })) {
      return key.file.error(fmt::format("a gate has a wire that is not below {}", all_wires));
    }
  }
  // The first gates must hold the public wires, or a proof would publish a private signal.
  if (!holds_for_all(key.table().public_count,
                     [&](std::size_t i) { return key.wires[0][i] == i + 1; })) {
    return key.file.error("the first gates are not those of the public signals");
  }
  return {};
}

}  // namespace

// Skips the Lagrange polynomials, which proofs do not need and which can be most of the file.
base::Result<Key> Key::parse(base::ByteView zkey, const Dialect& dialect) {
  ZKP_TRY(circom::Container container, circom::Container::parse(zkey, circom::kZkeyFile));
  ZKP_CHECK(circom::check_zkey_protocol(container, dialect.zkey_protocol));
  Key key{.file = std::move(container)};
  ZKP_TRY(const HeaderNumbers numbers, parse_header(dialect, key));
  ZKP_TRY(key.additions, list_of<Addition>(key.file, kAdditionsSection, numbers.addition_count));
  for (std::uint32_t i = 0; i < kColumns; ++i) {
    ZKP_TRY(key.wires[i],
            list_of<std::uint32_t>(key.file, kFirstWiresSection + i, numbers.gate_count));
  }
  ZKP_CHECK(find_fixed(dialect, key));
  ZKP_TRY(key.powers,
          list_of<G1Affine>(key.file, dialect.powers_section, dialect.power_count(numbers.rows)));
  return key;
}

base::Result<VerifierKey> Key::read_excerpt(base::ByteView zkey, const Dialect& dialect) {
  ZKP_TRY(circom::Container container, circom::Container::parse(zkey, circom::kZkeyFile));
  ZKP_CHECK(circom::check_zkey_protocol(container, dialect.zkey_protocol));
  Key key{.file = std::move(container)};
  ZKP_CHECK(parse_header(dialect, key));
  return std::move(key.verifying);
}

base::Status Key::check_elements(const Dialect& dialect,
                                 const std::function<void(base::ByteView)>& evict) const {
  ZKP_CHECK(check_wires(*this));
  for (const FixedPolynomial& polynomial : fixed) {
    if (!are_reduced(polynomial.coefficients) || !are_reduced(polynomial.values)) {
      return file.error("a polynomial has a number that is not below the prime");
    }
    if (evict) evict(polynomial.values.bytes());
  }
  ZKP_CHECK(circom::check_points(file, powers, circom::kChecksOfLoadedKeys, "powers of tau"));
  if (reveals_witness(dialect)) {
    return file.error(
        "tau is a root of unity, so proofs would not hide the witness. Make the key from powers of "
        "tau that have a contribution");
  }
  return {};
}

bool Key::reveals_witness(const Dialect& dialect) const {
  if (!cancels_blinding(powers, table(), dialect)) return false;
  const bool has_private_wires = gate_count() == 0 || wires[1][0] != 0 || wires[2][0] != 0;
  return has_private_wires || !shows_only_public_signal(verifying);
}

// Blinding leaves a polynomial unchanged on the circuit's rows, so it hides nothing there.
bool cancels_blinding(base::UnalignedSpan<G1Affine> powers, const GateTable& table,
                      const Dialect& dialect) {
  return std::ranges::any_of(dialect.blinded_at, [&](std::size_t exponent) {
    const std::size_t index = exponent * table.size();
    return index < powers.size() && powers[index] == powers[0];
  });
}

std::uint64_t Key::used_bytes() const {
  return additions.bytes().size() + kColumns * wires[0].bytes().size() +
         kFixedCount * (1 + kExtension) * table().size() * sizeof(Fr) + powers.bytes().size();
}

FixedCoefficients Key::coefficients() const {
  FixedCoefficients all;
  std::ranges::transform(fixed, all.begin(), &FixedPolynomial::coefficients);
  return all;
}

}  // namespace zkp::prover::systems::plonkish::inline ZKP_CURVE
