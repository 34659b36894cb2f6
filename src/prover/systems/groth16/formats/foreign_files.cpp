#include "prover/systems/groth16/formats/foreign_files.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/json/json_text.h"
#include "prover/systems/groth16/formats/arkworks_key.h"
#include "prover/systems/groth16/formats/json.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using base::ByteView;
using base::Subject;
using Program = PointEncoding::Program;

constexpr std::uint64_t kNoCount = std::uint64_t{1} << 40;

// Returns the count at this place of a file, or kNoCount if it is larger or lies outside.
std::uint64_t count_at(ByteView file, std::uint64_t at, Program program) {
  const std::size_t size = program == Program::gnark ? 4 : 8;
  if (at + size > file.size()) return kNoCount;
  std::uint64_t count = 0;
  for (std::size_t i = 0; i < size; ++i) {
    const std::size_t byte = program == Program::gnark ? i : size - 1 - i;
    count = count << 8 | file[static_cast<std::size_t>(at) + byte];
  }
  return std::min(count, kNoCount);
}

circom::Container errors_about(Subject subject) {
  return circom::Container::without_sections({"", 0, subject});
}

base::Error has_commitments(Subject subject) {
  return fault_in(subject, base::Reason::wrong_file,
                  "it has gnark's commitments, which its range checks, lookups and emulated fields "
                  "use. They change Groth16's equation, so only gnark's own verifiers accept it");
}

base::Result<std::string> proof_of(ByteView bytes, PointEncoding encoding) {
  const circom::Container file = errors_about(Subject::proof);
  Proof proof;
  ZKP_TRY(proof.a, take_encoded_point<G1Affine>(file, bytes, encoding, "A"));
  ZKP_TRY(proof.b, take_encoded_point<G2Affine>(file, bytes, encoding, "B"));
  ZKP_TRY(proof.c, take_encoded_point<G1Affine>(file, bytes, encoding, "C"));
  return write_proof_json(proof);
}

// The selector names a key. We cannot check that, so the file is not verified as it is.
std::optional<ForeignFile> find_proof_after_selector(ByteView file, PointEncoding encoding) {
  constexpr std::size_t kSelectorBytes = 4;
  if (file.size() != kSelectorBytes + 4 * encoding.g1_bytes() ||
      !proof_of(file.subspan(kSelectorBytes), encoding).ok())
    return std::nullopt;
  return ForeignFile{
      Subject::proof, "a proof after a selector",
      fault_in(Subject::proof, base::Reason::wrong_file,
               "the proof follows a selector of four bytes, as those of SP1 and RISC "
               "Zero do: remove these bytes")};
}

std::optional<ForeignFile> find_proof(ByteView file, bool is_compressed) {
  const PointEncoding arkworks{Program::arkworks, is_compressed},
      gnark{Program::gnark, is_compressed};
  const std::size_t g1 = gnark.g1_bytes();
  if (file.size() == 4 * g1) {
    auto json = proof_of(file, arkworks);
    if (!json.ok()) {
      if (auto other = proof_of(file, gnark); other.ok())
        return ForeignFile{Subject::proof, "a proof of gnark", std::move(other)};
    }
    return ForeignFile{Subject::proof, "a proof of arkworks", std::move(json)};
  }
  const std::uint64_t commitments = count_at(file, 4 * g1, Program::gnark);
  if (file.size() != (5 + commitments) * g1 + 4) return find_proof_after_selector(file, gnark);
  return ForeignFile{Subject::proof, "a proof of gnark",
                     commitments == 0 ? proof_of(file, gnark) : has_commitments(Subject::proof)};
}

base::Result<std::string> key_of_arkworks(ByteView bytes, PointEncoding encoding) {
  ZKP_TRY(const VerifyingKey key,
          take_arkworks_verifying_key(errors_about(Subject::verification_key), bytes, encoding));
  if (key.ic.empty()) return key_was_changed();
  return write_verification_key_json(key);
}

base::Result<std::string> key_of_gnark(ByteView bytes, std::size_t count, PointEncoding encoding) {
  const circom::Container file = errors_about(Subject::verification_key);
  VerifyingKey key;
  ZKP_TRY(key.alpha1, take_encoded_point<G1Affine>(file, bytes, encoding, "alpha1"));
  ZKP_CHECK(take_encoded_point<G1Affine>(file, bytes, encoding, "beta1"));
  ZKP_TRY(key.beta2, take_encoded_point<G2Affine>(file, bytes, encoding, "beta2"));
  ZKP_TRY(key.gamma2, take_encoded_point<G2Affine>(file, bytes, encoding, "gamma2"));
  ZKP_CHECK(take_encoded_point<G1Affine>(file, bytes, encoding, "delta1"));
  ZKP_TRY(key.delta2, take_encoded_point<G2Affine>(file, bytes, encoding, "delta2"));
  ZKP_TRY(key.ic, decode_points<G1Affine>(file, bytes.subspan(4, count * encoding.g1_bytes()),
                                          encoding, circom::PointChecks::subgroup, "IC"));
  return write_verification_key_json(key);
}

// After the key, a PreparedVerifyingKey has an element of Fq12, and the line functions of two points.
// Each list of those has three elements of Fq2 for each line, and ends with a flag.
bool is_rest_of_prepared_key(ByteView file, std::uint64_t at) {
  at += 12 * math::Fq::kBytes;
  for (int list = 0; list < 2; ++list)
    at += 8 + count_at(file, at, Program::arkworks) * 6 * math::Fq::kBytes + 1;
  return at == file.size();
}

std::optional<ForeignFile> find_verification_key(ByteView file, bool is_compressed) {
  constexpr Subject kKey = Subject::verification_key;
  const PointEncoding arkworks{Program::arkworks, is_compressed},
      gnark{Program::gnark, is_compressed};
  const std::size_t g1 = gnark.g1_bytes();
  if (const std::uint64_t count = count_at(file, 7 * g1, Program::arkworks); count > 0) {
    const std::uint64_t end = (7 + count) * g1 + 8;
    if (file.size() == end)
      return ForeignFile{kKey, "a verification key of arkworks", key_of_arkworks(file, arkworks)};
    // arkworks verifies with the prepared values, which need not be those of the key before them.
    if (is_rest_of_prepared_key(file, end)) {
      return ForeignFile{
          kKey, "a prepared verification key of arkworks",
          fault_in(kKey, base::Reason::wrong_file,
                   fmt::format("this is a PreparedVerifyingKey of arkworks: give its "
                               "member vk, which is its first {} bytes",
                               end))};
    }
  }
  const std::uint64_t count = count_at(file, 9 * g1, Program::gnark), end = (9 + count) * g1 + 4;
  if (count == 0 || end > file.size()) return std::nullopt;
  const std::uint64_t commitments = count_at(file, end, Program::gnark), rest = file.size() - end;
  const char* const name = "a verification key of gnark";
  if (commitments > 0 && commitments < count) return ForeignFile{kKey, name, has_commitments(kKey)};
  // The empty list of commitments is missing before gnark 0.9. Up to 0.10 two points of G2 follow
  // it, and since then another empty list.
  const bool has_lists = rest == 8 && count_at(file, end + 4, Program::gnark) == 0;
  if (rest != 0 && (commitments != 0 || (!has_lists && rest != 4 + 4 * g1))) return std::nullopt;
  return ForeignFile{kKey, name, key_of_gnark(file, static_cast<std::size_t>(count), gnark)};
}

// The reader of JSON checks the numbers against the prime of the key's curve.
std::string signals_of(ByteView numbers, Program program) {
  auto list = nlohmann::json::array();
  for (; !numbers.empty(); numbers = numbers.subspan(Fr::kBytes)) {
    auto bytes = base::load_le<std::array<std::uint8_t, Fr::kBytes>>(numbers.data());
    if (program == Program::gnark) std::ranges::reverse(bytes);
    list.push_back(circom::decimal_of(base::load_le<math::Uint256>(bytes.data())));
  }
  return list.dump();
}

std::optional<ForeignFile> find_signals(ByteView file) {
  constexpr Subject kSignals = Subject::public_signals;
  if (file.size() == 8 + count_at(file, 0, Program::arkworks) * Fr::kBytes) {
    return ForeignFile{kSignals, "public inputs of arkworks",
                       signals_of(file.subspan(8), Program::arkworks)};
  }
  const std::uint64_t count = count_at(file, 8, Program::gnark),
                      secrets = count_at(file, 4, Program::gnark);
  if (file.size() != 12 + count * Fr::kBytes ||
      count_at(file, 0, Program::gnark) + secrets != count)
    return std::nullopt;
  if (secrets == 0)
    return ForeignFile{kSignals, "a witness of gnark",
                       signals_of(file.subspan(12), Program::gnark)};
  return ForeignFile{kSignals, "a witness of gnark",
                     fault_in(kSignals, base::Reason::wrong_file,
                              "this witness of gnark has secret values, so do not pass it on: "
                              "write the result of its method Public() instead")};
}

// Such a key cannot prove as it is, but it begins with its verification key.
std::optional<ForeignFile> find_key_without_matrices(ByteView file) {
  if (!is_arkworks_key_of_this_curve(file)) return std::nullopt;
  const auto stored = open_arkworks_key(file);
  if (stored.ok() || stored.error().reason != base::Reason::wrong_file) return std::nullopt;
  const auto key = read_head_of_arkworks_key(file);
  return ForeignFile{
      Subject::verification_key, "a proving key of arkworks",
      key.ok() ? base::Result<std::string>(write_verification_key_json(*key)) : key.error()};
}

// These files do not name their curve, and other curves have points of the same size.
ForeignFile with_other_curves(ForeignFile file) {
  if (file.json.ok() || file.json.error().reason != base::Reason::malformed) return file;
  base::Error error = file.json.error();
  error.message += ". The file is damaged, or for a curve that is not supported, such as BLS12-377";
  file.json = std::move(error);
  return file;
}

std::optional<ForeignFile> find_binary(ByteView file) {
  if (auto signals = find_signals(file)) return signals;
  for (const auto find : {find_verification_key, find_proof}) {
    for (const bool is_compressed : {true, false}) {
      if (auto found = find(file, is_compressed)) return with_other_curves(*std::move(found));
    }
  }
  return find_key_without_matrices(file);
}

// Programs such as xxd and od put spaces and line breaks between the digits.
std::optional<base::Bytes> bytes_of_hexadecimal(std::string_view spaced) {
  constexpr std::string_view kSpace = " \t\r\n";
  spaced.remove_prefix(std::min(spaced.find_first_not_of(kSpace), spaced.size()));
  if (spaced.starts_with("0x")) spaced.remove_prefix(2);
  if (spaced.find_first_not_of("0123456789abcdefABCDEF \t\r\n") != std::string_view::npos)
    return std::nullopt;
  std::string text(spaced);
  std::erase_if(text, [](char c) { return c <= ' '; });
  if (text.empty() || text.size() % 2 != 0) return std::nullopt;
  const auto digit = [&](std::size_t i) { return (text[i] & 0xf) + (text[i] > '9' ? 9 : 0); };
  base::Bytes bytes(text.size() / 2);
  for (std::size_t i = 0; i < bytes.size(); ++i)
    bytes[i] = static_cast<std::uint8_t>(16 * digit(2 * i) + digit(2 * i + 1));
  return bytes;
}

// --- gnark's JSON, as json.Marshal() writes its structs ------------------------------------------

const nlohmann::json& member(const nlohmann::json& object, const char* name) {
  static const nlohmann::json kMissing;
  return object.contains(name) ? object[name] : kMissing;
}

nlohmann::json point_of(const nlohmann::json& point) {
  const auto &x = member(point, "X"), &y = member(point, "Y");
  if (!x.is_object()) {
    const bool is_infinity = x == 0 && y == 0;
    return is_infinity ? nlohmann::json::array({"0", "1", "0"})
                       : nlohmann::json::array({x, y, "1"});
  }
  const auto parts = [](const nlohmann::json& coordinate) {
    return nlohmann::json::array({member(coordinate, "A0"), member(coordinate, "A1")});
  };
  return nlohmann::json::array({parts(x), parts(y), nlohmann::json::array({"1", "0"})});
}

// A file with further members could be read as another key or proof by other programs.
std::optional<std::string> find_other_member(const nlohmann::json& document) {
  static constexpr auto kMembers = std::to_array<std::string_view>(
      {"Ar", "Bs", "Krs", "Commitment", "Commitments", "CommitmentPok", "G1", "G2", "CommitmentKey",
       "CommitmentKeys", "CommitmentInfo", "PublicAndCommitmentCommitted"});
  for (const auto& item : document.items()) {
    if (std::ranges::count(kMembers, item.key()) == 0) return item.key();
  }
  return std::nullopt;
}

// Up to gnark 0.8, a proof has a single commitment, which is infinity if it is not used.
bool uses_commitments(const nlohmann::json& document) {
  const auto& x = member(member(document, "Commitment"), "X");
  return (!x.is_null() && x != 0 && x != "0") || !member(document, "Commitments").empty() ||
         !member(document, "PublicAndCommitmentCommitted").empty() ||
         !member(member(document, "CommitmentInfo"), "Committed").empty();
}

// Returns nothing unless the document is a proof or a key of gnark, and none of snarkjs.
std::optional<nlohmann::json> convert_from_gnark(const nlohmann::json& document) {
  const auto &g1 = member(document, "G1"), &g2 = member(document, "G2");
  const bool is_proof = document.contains("Krs");
  if (!is_proof && !member(g1, "K").is_array()) return std::nullopt;
  if (document.contains("pi_a") || document.contains("IC")) return std::nullopt;
  nlohmann::json json = {{"protocol", "groth16"}};
  if (is_proof) {
    json["pi_a"] = point_of(member(document, "Ar"));
    json["pi_b"] = point_of(member(document, "Bs"));
    json["pi_c"] = point_of(member(document, "Krs"));
  } else {
    json["vk_alpha_1"] = point_of(member(g1, "Alpha"));
    json["vk_beta_2"] = point_of(member(g2, "Beta"));
    json["vk_gamma_2"] = point_of(member(g2, "Gamma"));
    json["vk_delta_2"] = point_of(member(g2, "Delta"));
    json["IC"] = nlohmann::json::array();
    for (const nlohmann::json& point : g1["K"]) json["IC"].push_back(point_of(point));
    json["nPublic"] = std::max<std::size_t>(json["IC"].size(), 1) - 1;
  }
  return json;
}

std::optional<ForeignFile> find_json_of_gnark(std::string_view text) {
  if (!text.contains("\"Krs\"") && !text.contains("\"Gamma\"")) return std::nullopt;
  auto document = base::parse_json(text);
  if (!document.ok()) return std::nullopt;
  // A proof may come in one object with its signals. Such a file serves as both.
  const bool is_inside = member(*document, "proof").contains("Krs");
  nlohmann::json& own = is_inside ? (*document)["proof"] : *document;
  auto converted = convert_from_gnark(own);
  if (!converted) return std::nullopt;
  const bool is_proof = own.contains("Krs");
  const Subject subject = is_proof ? Subject::proof : Subject::verification_key;
  ForeignFile found{is_inside ? Subject::none : subject,
                    is_proof ? "a proof of gnark" : "a verification key of gnark",
                    has_commitments(subject)};
  if (const auto other = find_other_member(own)) {
    const auto is_plain = [](char c) { return c >= ' ' && c <= '~'; };
    const bool is_shown = other->size() <= 60 && std::ranges::all_of(*other, is_plain);
    found.json =
        fault_in(subject, base::Reason::wrong_file,
                 fmt::format("this is {} with a member that gnark does not write{}: remove it",
                             found.description, is_shown ? ", \"" + *other + '"' : ""));
  } else if (!uses_commitments(own)) {
    own = *std::move(converted);
    found.json = base::to_string(base::write_json(*document).reveal());
  }
  return found;
}

// --- zkVerify's JSON, which has each point of arkworks in hexadecimal -----------------------------

bool append_points(const nlohmann::json& points, base::Bytes& out) {
  for (const nlohmann::json& point : points) {
    const auto bytes =
        point.is_string() ? bytes_of_hexadecimal(point.get<std::string>()) : std::nullopt;
    if (!bytes) return false;
    out.insert(out.end(), bytes->begin(), bytes->end());
  }
  return !points.empty();
}

std::optional<ForeignFile> find_json_of_zkverify(std::string_view text) {
  if (!text.contains(R"("curve")") || text.contains(R"("pi_a")") || text.contains(R"("IC")") ||
      text.contains(R"("target")"))
    return std::nullopt;
  const auto document = base::parse_json(text);
  if (!document.ok()) return std::nullopt;
  const auto members = [](const nlohmann::json& object, std::initializer_list<const char*> names) {
    auto list = nlohmann::json::array();
    for (const char* name : names) list.push_back(member(object, name));
    return list;
  };
  base::Bytes bytes;
  if (append_points(members(member(*document, "proof"), {"a", "b", "c"}), bytes))
    return find_binary(bytes);
  const bool has_capitals = document->contains("gammaAbcG1");
  const nlohmann::json& ic = member(*document, has_capitals ? "gammaAbcG1" : "gamma_abc_g1");
  const auto head = has_capitals
                        ? members(*document, {"alphaG1", "betaG2", "gammaG2", "deltaG2"})
                        : members(*document, {"alpha_g1", "beta_g2", "gamma_g2", "delta_g2"});
  bytes.clear();
  if (!ic.is_array() || !append_points(head, bytes)) return std::nullopt;
  bytes.resize(bytes.size() + sizeof(std::uint64_t));
  base::store_le<std::uint64_t>(&bytes[bytes.size() - sizeof(std::uint64_t)], ic.size());
  return append_points(ic, bytes) ? find_binary(bytes) : std::nullopt;
}

}  // namespace

std::optional<ForeignFile> read_foreign_file(ByteView file) {
  if (const auto bytes = bytes_of_hexadecimal(base::as_text(file))) return find_binary(*bytes);
  if (auto found = find_json_of_gnark(base::as_text(file))) return found;
  if (auto found = find_json_of_zkverify(base::as_text(file))) return found;
  return find_binary(file);
}

std::optional<std::string> read_bare_signals(ByteView file) {
  const auto bytes = bytes_of_hexadecimal(base::as_text(file));
  const auto is_text = [](std::uint8_t c) {
    return (c >= ' ' && c <= '~') || (c >= '\t' && c <= '\r');
  };
  if (!bytes && std::ranges::all_of(file, is_text)) return std::nullopt;
  const ByteView numbers = bytes ? ByteView(*bytes) : file;
  if (numbers.size() % Fr::kBytes != 0) return std::nullopt;
  for (std::size_t at = 0; at < numbers.size(); at += Fr::kBytes) {
    if (!math::less_than(base::load_le<math::Uint256>(&numbers[at]), Fr::kModulus))
      return std::nullopt;
  }
  return signals_of(numbers, Program::arkworks);
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
