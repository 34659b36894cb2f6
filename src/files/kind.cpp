#include "files/kind.h"

#include <algorithm>
#include <array>
#include <bit>

#include <fmt/format.h>

#include "files/text_encoding.h"

namespace zkp::files {
namespace {

using namespace std::string_view_literals;
using base::ByteView;
using base::Subject;

struct Signature {
  std::string_view bytes;
  Kind kind;
};

constexpr auto kSignatures = std::to_array<Signature>({
    {"ptau", Kind::ptau},
    {"zkey", Kind::zkey},
    {"r1cs", Kind::r1cs},
    {"wtns.graph.", Kind::witness_graph},
    {"wtns.cvm.", Kind::unsupported_graph},
    {"CWGR", Kind::unsupported_graph},
    {"wtns", Kind::wtns},
    {"zkpcache", Kind::cache},
    {"\0asm"sv, Kind::wasm},
    {"\x1f\x8b", Kind::gzip},
    {"\x28\xb5\x2f\xfd", Kind::zstd},
    {"\x50\x2a\x4d\x18", Kind::zstd},  // pzstd begins with this skippable frame.
    {"\xfd\x37zXZ", Kind::xz},
    {"BZh", Kind::bzip2},
    {"PK\x03\x04", Kind::zip},
    {"7z\xbc\xaf", Kind::seven_zip},
    {"version https://git-lfs", Kind::lfs_pointer},
    {"\177ELF", Kind::executable},
    {"\xcf\xfa\xed\xfe", Kind::executable},  // macOS uses Mach-O.
    {"-----BEGIN ", Kind::pem},
    {"zky", Kind::zkey_chunk},  // The letter of the section follows.
    // The magic bytes of ptau, zkey, r1cs, wtns and wasm in base64.
    {"cHRhd", Kind::base64},
    {"emtle", Kind::base64},
    {"cjFjc", Kind::base64},
    {"d3Ruc", Kind::base64},
    {"AGFzb", Kind::base64},
});

// An archive begins with the name of its first member, which can look like any signature.
bool is_tar(std::string_view head) {
  constexpr std::size_t kMagicAt = 257;
  const std::string_view magic = head.substr(std::min(kMagicAt, head.size()), 8);
  return magic.starts_with("ustar\0"sv) || magic == "ustar  \0"sv;
}

// Text may have a stray control character, and may be padded with NULs, as rapidsnark writes it.
bool is_text(std::string_view head) {
  const std::string_view text = head.substr(0, head.find('\0'));
  const auto is_control = [](unsigned char c) {
    return c != 0 && (c < '\t' || (c > '\r' && c < ' '));
  };
  const auto is_ascii = [](unsigned char c) { return c <= '~'; };
  if (std::ranges::count_if(head, is_control) > 1 + std::ssize(head) / 64) return false;
  return text.size() == head.size() ||
         (text.size() > 1 && std::ranges::all_of(text.substr(0, 32), is_ascii));
}

// A sentence can begin with the letters of a signature, as in "zkey not found".
bool is_only_a_word(std::string_view head, Kind kind) {
  const bool has_letters = kind == Kind::ptau || kind == Kind::zkey || kind == Kind::r1cs ||
                           kind == Kind::wtns || kind == Kind::zkey_chunk;
  return has_letters && head.size() >= 8 && !head.contains('\0') && is_text(head);
}

Kind kind_of_text(std::string_view head) {
  head.remove_prefix(std::min(head.find_first_not_of(" \t\r\n"), head.size()));
  const auto has = [&](std::string_view word) { return head.contains(word); };
  if (head.starts_with('{') || head.starts_with('[')) return Kind::json;
  if (head.starts_with('<') && !head.starts_with("<<")) return Kind::web_page;
  if (has("pragma solidity")) return Kind::solidity;
  if (has("pragma circom") || has("component main") || (has("template ") && has("signal "))) {
    return Kind::circom_source;
  }
  if (has("module.exports") || has("export default") || has("= require(")) return Kind::javascript;
  // A line of a .sym file looks like "1,1,0,main.out".
  const std::size_t name = head.find_first_not_of("0123456789,-");
  if (name != 0 && name != std::string_view::npos && head.substr(name).starts_with("main.")) {
    return Kind::sym;
  }
  return Kind::unknown;
}

// Holds what errors say about a kind of file. The advice is shown when a file of this kind is given
// where another kind is expected.
struct Facts {
  Kind kind;
  std::string_view description;
  Subject subject = Subject::none;
  std::string_view advice = "check the names and the order of the files";
};

constexpr std::string_view kUseJson =
    "`zkp groth16 verify` reads the proofs and signals of arkworks and gnark as they write them, "
    "and with --for the files of `zkp export`. All else needs snarkjs' JSON";
constexpr std::string_view kConvertKey =
    "`zkp zkey export verificationkey` converts it to JSON, unless it is damaged or of bellman";
constexpr std::string_view kUseGnark =
    "gnark's circuits are proved only with this project's module for Go";

constexpr auto kFacts = std::to_array<Facts>({
    {Kind::unknown, "a file of an unknown kind"},
    {Kind::empty, "an empty file", Subject::none, "make or download it again"},
    {Kind::ptau, "a powers of tau file (.ptau)", Subject::ptau},
    {Kind::zkey, "a proving key (.zkey)", Subject::zkey},
    {Kind::r1cs, "a constraint system (.r1cs)", Subject::r1cs},
    {Kind::wtns, "a witness (.wtns)", Subject::wtns},
    {Kind::wasm, "a witness program (.wasm)", Subject::wasm},
    {Kind::json, "JSON"},
    {Kind::sym, "a symbol file (.sym)", Subject::sym},
    {Kind::circom_source, "circom source code", Subject::none,
     "compile it with `circom FILE --r1cs --wasm --sym`"},
    {Kind::solidity, "a Solidity contract"},
    {Kind::cache, "the cache of a prepared key (.prepared)", Subject::cache},
    {Kind::gzip, "a file compressed with gzip"},
    {Kind::zstd, "a file compressed with zstd"},
    {Kind::xz, "a file compressed with xz"},
    {Kind::bzip2, "a file compressed with bzip2"},
    {Kind::encoded_text, "Unicode text"},
    {Kind::zip, "a zip archive", Subject::none, "extract the file with `unzip`"},
    {Kind::tar, "a tar archive", Subject::none, "extract the file with `tar -xf`"},
    {Kind::seven_zip, "a 7z archive", Subject::none, "extract the file with `7z x`"},
    {Kind::lfs_pointer, "a Git LFS pointer", Subject::none,
     "fetch the file itself with `git lfs pull`"},
    {Kind::web_page, "a web page (HTML or XML)", Subject::none,
     "the download has failed, or its link leads to a page about the file"},
    {Kind::javascript, "JavaScript", Subject::none, "use the .wasm or JSON file itself"},
    {Kind::executable, "a native program", Subject::none,
     "use the .wasm that `circom --wasm` makes"},
    {Kind::pem, "a certificate or private key (PEM)"},
    {Kind::base64, "a file encoded in base64", Subject::none, "decode it with `base64 -d`"},
    {Kind::witness_graph, "a witness graph of circom-witnesscalc", Subject::wasm},
    {Kind::unsupported_graph,
     "bytecode of circom-witnesscalc, or a graph of circom-witness-rs after 0.3", Subject::none,
     "use the .wasm that `circom --wasm` makes, or a graph of circom-witnesscalc's build-circuit"},
    {Kind::arkworks_verification_key,
     "a binary verification key of arkworks, as `zkp export` writes it too", Subject::none,
     kConvertKey},
    {Kind::arkworks_proving_key, "a proving key of arkworks, such as an .arkzkey", Subject::zkey},
    {Kind::gnark_verification_key, "a binary verification key of gnark or bellman", Subject::none,
     kConvertKey},
    {Kind::gnark_proving_key, "a proving key of gnark", Subject::none, kUseGnark},
    {Kind::gnark_plonk_key, "a PLONK key of gnark", Subject::none, "only gnark reads it"},
    {Kind::gnark_proof, "a binary proof of gnark", Subject::none,
     "`zkp groth16 verify` reads it, unless it is of PLONK"},
    {Kind::gnark_constraints, "a constraint system of gnark", Subject::none, kUseGnark},
    {Kind::gnark_witness, "a witness of gnark", Subject::none, kUseGnark},
    {Kind::gnark_powers, "powers of tau of gnark's mpcsetup (.ph1)", Subject::none,
     "only gnark reads them, and a setup here needs a .ptau"},
    {Kind::bellman_parameters, "Bellman parameters (.mpcparams)", Subject::mpcparams,
     "`zkp zkey import bellman` adds their contributions to a .zkey"},
    {Kind::circom_data, "the data of circom's C++ witness program (.dat)", Subject::none,
     "use the .wasm that `circom --wasm` makes, or the .wtns that this program writes"},
    {Kind::rust_witness_graph, "a witness graph of circom-witness-rs", Subject::wasm},
    {Kind::curve_points,
     "unknown binary data that looks like points, as in a proof of arkworks or a file of `zkp "
     "export`",
     Subject::none, kUseJson},
    {Kind::zkey_chunk, "one chunk of a key that was split (.zkeyb to .zkeyk)", Subject::none,
     "use the whole .zkey, as snarkjs itself writes it"},
});
static_assert(kFacts.size() == static_cast<std::size_t>(Kind::zkey_chunk) + 1);

const Facts& facts_of(Kind kind) {
  const auto found = std::ranges::find(kFacts, kind, &Facts::kind);
  ZKP_ASSERT(found != kFacts.end());
  return *found;
}

// A point of G1 has one of these sizes: BN254 or BLS12-381, compressed or not. In G2 it has twice that.
constexpr std::uint64_t kG1Sizes[] = {32, 64, 48, 96};
constexpr std::uint64_t kScalarBytes = 32;
constexpr std::uint64_t kMaxPublic = 1 << 16, kMaxWires = 1 << 28;
// No count is this large, and sums of its multiples do not overflow.
constexpr std::uint64_t kNoCount = std::uint64_t{1} << 40;

// Reads an unsigned integer. It is kNoCount if it is larger, or lies outside the file.
std::uint64_t count_at(ByteView file, std::uint64_t at, std::size_t size, std::endian order) {
  if (at + size > file.size()) return kNoCount;
  std::uint64_t value = 0;
  for (std::size_t i = 0; i < size; ++i) {
    value = value << 8 |
            file[static_cast<std::size_t>(at) + (order == std::endian::big ? i : size - 1 - i)];
  }
  return std::min(value, kNoCount);
}
std::uint64_t little_64(ByteView file, std::uint64_t at) {
  return count_at(file, at, 8, std::endian::little);
}
std::uint64_t big_64(ByteView file, std::uint64_t at) {
  return count_at(file, at, 8, std::endian::big);
}
std::uint64_t big_32(ByteView file, std::uint64_t at) {
  return count_at(file, at, 4, std::endian::big);
}

bool is_count(std::uint64_t count, std::uint64_t max) { return count > 0 && count <= max; }

// Returns whether 32 bytes could be part of a random number: few of them equal their neighbours.
bool looks_random(ByteView file, std::uint64_t at) {
  if (at + kScalarBytes > file.size()) return false;
  const ByteView bytes = file.subspan(static_cast<std::size_t>(at), kScalarBytes);
  int repeats = 0;
  for (std::size_t i = 1; i < bytes.size(); ++i) repeats += bytes[i] == bytes[i - 1] ? 1 : 0;
  return repeats < 8;
}

// A key has alpha, three points of G2, and the list IC. In a proving key, two points of G1 and a
// list with a point for each wire follow.
Kind arkworks_kind(ByteView file, std::uint64_t g1) {
  const std::uint64_t count = little_64(file, 7 * g1), end = 7 * g1 + 8 + count * g1;
  if (!is_count(count, kMaxPublic) || !looks_random(file, 6 * g1)) return Kind::unknown;
  if (end == file.size()) return Kind::arkworks_verification_key;
  return is_count(little_64(file, end + 2 * g1), kMaxWires) ? Kind::arkworks_proving_key
                                                            : Kind::unknown;
}

// TACEO's keys begin with the matrix A, a list of rows. A row is a list of coefficients and wires.
// B follows with as many rows. This reads the first pairs, after the empty rows of linear constraints.
bool begins_with_matrix(ByteView file) {
  constexpr std::uint64_t kPairBytes = kScalarBytes + 8, kEnoughPairs = 100,
                          kMaxEmptyBytes = 8 << 20;
  const std::uint64_t row_count = little_64(file, 0);
  if (!is_count(row_count, kMaxWires) || file.size() < 512) return false;
  std::uint64_t at = 8, pairs = 0;
  for (std::uint64_t row = 0; row < row_count; ++row) {
    std::uint64_t left = little_64(file, at);
    if (left > kMaxWires || at > kMaxEmptyBytes) return false;
    for (at += 8; left > 0; --left, at += kPairBytes) {
      if (little_64(file, at + kScalarBytes) > kMaxWires) return false;
      const ByteView coefficient = file.subspan(static_cast<std::size_t>(at), kScalarBytes);
      if (std::ranges::count(coefficient, 0) == kScalarBytes) return false;
      if (++pairs == kEnoughPairs) return true;
    }
  }
  return pairs > 0 && little_64(file, at) == row_count;
}

// Both programs begin with three points of each group, and the list IC. gnark goes on with a few
// commitments, and bellman with a list of 2^k - 1 points.
Kind gnark_or_bellman_kind(ByteView file, std::uint64_t g1) {
  const std::uint64_t count = big_32(file, 9 * g1), end = 9 * g1 + 4 + count * g1;
  if (!is_count(count, kMaxPublic) || !looks_random(file, 8 * g1)) return Kind::unknown;
  const std::uint64_t next = big_32(file, end);
  if (end == file.size() || next == 0 || (next <= count && big_32(file, end + 4) <= count)) {
    return Kind::gnark_verification_key;
  }
  return next < kMaxWires && std::has_single_bit(next + 1) ? Kind::bellman_parameters
                                                           : Kind::unknown;
}

// Groth16 has A, B, C, a list of commitments and their proof. PLONK has eight points, a list of
// values, a point and a value, and a list of commitments.
bool is_gnark_proof(ByteView file, std::uint64_t g1) {
  const std::uint64_t last_list = 9 * g1 + 4 + (big_32(file, 8 * g1) + 1) * kScalarBytes;
  return looks_random(file, 0) && (file.size() == 5 * g1 + 4 + big_32(file, 4 * g1) * g1 ||
                                   file.size() == last_list + 4 + big_32(file, last_list) * g1);
}

// gnark's other keys begin with the size n of a domain, 1 / n, and its generator. A dump of
// memory has a mark before these, and a PLONK key since version 0.15 a version.
Kind gnark_kind_with_domain(ByteView file) {
  const bool has_version = big_64(file, 0) == 0 && is_count(big_64(file, 8), 16);
  const std::uint64_t at = has_version ? 16 : little_64(file, 0) == 0xdeadbeef ? 8 : 0;
  const std::uint64_t size = big_64(file, at), next = at + 8 + 2 * kScalarBytes;
  if (size > kMaxWires || !std::has_single_bit(size) || big_64(file, at + 8) != kNoCount ||
      file.size() < 512)
    return Kind::unknown;
  // PLONK has the number of public signals and a small coset shift next. Groth16 has the inverse
  // of the generator, and then that shift.
  const auto has_shift = [&](std::uint64_t place) {
    return big_64(file, place) == 0 && is_count(big_64(file, place + 24), 64);
  };
  if (big_64(file, next) <= size && has_shift(next + 8)) return Kind::gnark_plonk_key;
  return has_shift(next + kScalarBytes) ? Kind::gnark_proving_key : Kind::unknown;
}

// Since 0.11, the file begins with its size and gnark's version. Before, it was one map of CBOR.
bool is_gnark_constraints(ByteView file) {
  const bool has_version =
      little_64(file, 8) <= 1 && little_64(file, 16) < 100 && little_64(file, 24) < 100;
  if (file.size() > 32 && little_64(file, 0) == file.size() - 32 && has_version) return true;
  return file[0] >> 5 == 5 && base::as_text(file).substr(1).starts_with("dLogs");
}

// Three proofs of knowledge precede the size n of the domain, and n points in G2 and 4 n in G1. Before
// version 0.12, they were longer, and the list of 2 n - 1 powers of tau followed them.
bool is_gnark_powers(ByteView file, std::uint64_t g1) {
  constexpr std::uint64_t kMaxRestBytes = 1024;
  const std::uint64_t size = big_64(file, 9 * g1), older_size = (big_32(file, 12 * g1) + 1) / 2;
  return std::ranges::any_of(std::array{size, older_size}, [&](std::uint64_t n) {
    return n > 1 && n <= kMaxWires && std::has_single_bit(n) &&
           file.size() - 6 * n * g1 < kMaxRestBytes;
  });
}

// The numbers of public, secret and all values precede the values.
bool is_gnark_witness(ByteView file) {
  const std::uint64_t count = big_32(file, 8);
  return count > 0 && big_32(file, 0) + big_32(file, 4) == count &&
         file.size() == 12 + count * kScalarBytes;
}

// The file begins with a hash table of at least 256 entries. Each is empty, or has the hash of an
// input's name, its first signal and its size.
bool is_circom_data(ByteView file) {
  constexpr std::uint64_t kEntryBytes = 24, kEntries = 256;
  bool has_input = false;
  for (std::uint64_t at = 0; at < kEntries * kEntryBytes; at += kEntryBytes) {
    const std::uint64_t hash = little_64(file, at), signal = little_64(file, at + 8),
                        size = little_64(file, at + 16);
    if (hash + signal + size == 0) continue;
    if (hash != kNoCount || !is_count(signal, kMaxWires) || size > kMaxWires) return false;
    has_input = true;
  }
  return has_input;
}

// Reads an integer that has seven bits in each byte, and moves `at` behind it.
std::uint64_t take_varint(ByteView file, std::uint64_t& at) {
  std::uint64_t value = 0;
  for (unsigned shift = 0; shift < 35 && at < file.size(); shift += 7) {
    const std::uint64_t byte = file[static_cast<std::size_t>(at++)];
    value |= (byte & 0x7f) << shift;
    if (byte < 0x80) return value;
  }
  return kNoCount;
}

// circom-witness-rs writes a list of nodes, of which the first is the constant 1. Inputs follow.
bool is_rust_witness_graph(ByteView file) {
  constexpr std::uint64_t kInput = 0, kConstant = 2;
  std::uint64_t at = 0;
  if (!is_count(take_varint(file, at), kMaxWires) || take_varint(file, at) != kConstant ||
      take_varint(file, at) != kScalarBytes || take_varint(file, at) != 1)
    return false;
  for (std::uint64_t i = 1; i < kScalarBytes; ++i) {
    if (take_varint(file, at) != 0) return false;
  }
  return take_varint(file, at) == kInput && is_count(take_varint(file, at), kMaxWires);
}

// A key for another chain can have a count of four bytes before the list IC.
bool is_counted_key(ByteView file, std::uint64_t g1, std::endian order) {
  const std::uint64_t count = count_at(file, 7 * g1, 4, order);
  return count > 0 && file.size() == (7 + count) * g1 + 4 && looks_random(file, 6 * g1);
}

// Returns whether the file has the size of a proof or a key without any count, and each coordinate
// has a most significant byte that its prime allows, apart from the flags of a compressed point.
bool is_curve_points(ByteView file, std::size_t g1, std::endian order) {
  const bool is_bn254 = g1 % 48 != 0, is_compressed = g1 < 64;
  const std::size_t each = is_bn254 ? 32 : 48, count = file.size() / g1;
  if (file.size() % g1 != 0 || (count != 4 && count < 8) || count > kMaxPublic) return false;
  const unsigned mask = !is_bn254 ? 0x1f : 0x3f, max = is_bn254 ? 0x30 : 0x1a;
  std::size_t flagged = 0, seen = 0;
  for (std::size_t at = 0; at < std::min(file.size(), kHeadBytes); at += each) {
    // A test key can have the generator of BN254 as alpha, and the point at infinity in IC.
    const bool may_be_small = count != 4 && (at < g1 || at >= 7 * g1);
    if (may_be_small && big_64(file, at + 8) == 0) continue;
    const unsigned top = file[order == std::endian::big ? at : at + each - 1];
    if ((top & mask) > max || (top & 0x40) != 0 || !looks_random(file, at)) return false;
    flagged += top > mask ? 1 : 0;
    ++seen;
  }
  return is_compressed ? flagged < seen : 2 * flagged < seen;
}

// REQUIRES: the file is not empty.
bool is_arkworks_proving_key(ByteView file) {
  if (is_gnark_constraints(file) || is_circom_data(file)) return false;
  if (std::ranges::any_of(kG1Sizes, [&](std::uint64_t g1) {
        return arkworks_kind(file, g1) == Kind::arkworks_proving_key;
      }))
    return true;
  const bool is_list_of_signals = file.size() == 8 + little_64(file, 0) * kScalarBytes;
  return !is_list_of_signals && begins_with_matrix(file);
}

// Recognises the binary files of gnark, arkworks, bellman and circom, which have no signature, by
// the counts that they must contain. It reads only a few pages. Other files are Kind::unknown.
Kind foreign_kind_of(ByteView file) {
  if (file.empty()) return Kind::unknown;
  if (is_gnark_constraints(file)) return Kind::gnark_constraints;
  if (is_gnark_witness(file)) return Kind::gnark_witness;
  if (is_gnark_powers(file, 32) || is_gnark_powers(file, 48)) return Kind::gnark_powers;
  if (is_circom_data(file)) return Kind::circom_data;
  if (is_rust_witness_graph(file)) return Kind::rust_witness_graph;
  if (const Kind kind = gnark_kind_with_domain(file); kind != Kind::unknown) return kind;
  for (const std::uint64_t g1 : kG1Sizes) {
    if (is_gnark_proof(file, g1)) return Kind::gnark_proof;
    for (const Kind kind : {arkworks_kind(file, g1), gnark_or_bellman_kind(file, g1)}) {
      if (kind != Kind::unknown) return kind;
    }
  }
  for (const std::uint64_t g1 : kG1Sizes) {
    for (const std::endian order : {std::endian::big, std::endian::little}) {
      if (is_counted_key(file, g1, order) ||
          is_curve_points(file, static_cast<std::size_t>(g1), order))
        return Kind::curve_points;
    }
  }
  return Kind::unknown;
}

}  // namespace

bool may_begin_arkworks_key(ByteView head) {
  return is_count(little_64(head, 0), kMaxWires) ||
         std::ranges::any_of(kG1Sizes, [&](std::uint64_t g1) {
           return is_count(little_64(head, 7 * g1), kMaxPublic) && looks_random(head, 6 * g1);
         });
}

Kind kind_of(base::ByteView file) {
  const std::string_view head = base::as_text(file).substr(0, kHeadBytes);
  if (head.empty()) return Kind::empty;
  if (is_tar(head)) return Kind::tar;
  const auto signature = std::ranges::find_if(kSignatures, [&](const Signature& known) {
    return head.starts_with(known.bytes) && !is_only_a_word(head, known.kind);
  });
  const bool has_signature = signature != kSignatures.end();
  // A key of arkworks begins with arbitrary bytes, which can be those of a short signature.
  if ((!has_signature || signature->bytes.size() < 4) && is_arkworks_proving_key(file))
    return Kind::arkworks_proving_key;
  if (has_signature) return signature->kind;
  if (is_encoded_text(file)) return Kind::encoded_text;
  return is_text(head) ? kind_of_text(head) : foreign_kind_of(file);
}

std::string_view describe(Kind kind) { return facts_of(kind).description; }

Subject subject_of(Kind kind) { return facts_of(kind).subject; }

base::Error wrong_kind(Kind found, Kind wanted) {
  return {
      base::ErrorCode::invalid_argument,
      fmt::format("want {}, got {}: {}", describe(wanted), describe(found), facts_of(found).advice),
      base::Reason::wrong_file, subject_of(wanted)};
}

bool serves_as(Kind found, Kind wanted) {
  const bool is_graph = found == Kind::witness_graph || found == Kind::rust_witness_graph;
  return found == wanted || (is_graph && wanted == Kind::wasm) ||
         (found == Kind::arkworks_proving_key && wanted == Kind::zkey);
}

base::Status expect_kind(base::ByteView file, Kind wanted) {
  const Kind found = kind_of(file);
  const bool has_no_symbols = found == Kind::empty && wanted == Kind::sym;
  if (serves_as(found, wanted) || has_no_symbols) return {};
  if (found != Kind::unknown) return wrong_kind(found, wanted);
  if (wanted == Kind::cache || wanted == Kind::bellman_parameters) return {};
  const bool wants_text = wanted == Kind::json || wanted == Kind::sym || wanted == Kind::solidity ||
                          wanted == Kind::pem;
  if (!wants_text) return wrong_kind(found, wanted);
  if (is_text(base::as_text(file).substr(0, kHeadBytes))) return {};
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format("want {}, got binary data of an unknown kind: if it is text, save it as UTF-8",
                  describe(wanted)),
      base::Reason::wrong_file, subject_of(wanted)};
}

}  // namespace zkp::files
