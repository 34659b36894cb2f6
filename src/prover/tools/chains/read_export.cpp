#include <fmt/format.h>

#include "base/hex.h"
#include "base/json/json_text.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/systems.h"
#include "prover/tools/chains/decoder.h"

namespace zkp::prover::tools::chains {
namespace {

// Returns the member of export_for()'s JSON that has this part, or null for another file.
nlohmann::json find_part(base::ByteView file, const char* name) {
  const auto json = base::parse_json(base::as_text(file));
  const bool has_part = json.ok() && json->contains(name) && json->at(name).contains("bytes");
  return has_part && json->at(name)["bytes"].is_string() ? json->at(name) : nlohmann::json();
}

// A script may go on to read the pieces, so they must say what the verified bytes say.
bool has_same_pieces(const nlohmann::json& part, base::Subject subject, const std::string& json,
                     const Encoder& encoder, Encoding encoding) {
  nlohmann::json want{{"bytes", part["bytes"]}};
  const auto add = [&](const char* name, const base::Bytes& bytes) {
    want[name] = base::to_hex(bytes);
  };
  const auto add_list = [&](const char* name, const std::vector<base::Bytes>& list) {
    want[name] = nlohmann::json::array();
    for (const base::Bytes& bytes : list) want[name].push_back(base::to_hex(bytes));
  };
  if (subject == base::Subject::verification_key) {
    const auto key = encoder.encode_key(json, encoding);
    if (!key.ok()) return false;
    add("alpha", key->alpha);
    add("beta", key->beta);
    add("gamma", key->gamma);
    add("delta", key->delta);
    add_list("ic", key->ic);
  } else if (subject == base::Subject::proof) {
    const auto proof = encoder.encode_proof(json, encoding);
    if (!proof.ok()) return false;
    add("a", proof->a);
    add("b", proof->b);
    add("c", proof->c);
  } else if (const auto signals = encoder.encode_signals(json, encoding); signals.ok()) {
    add_list("values", *signals);
  }
  return want == part;
}

}  // namespace

base::Result<std::string> read_export(const Target& target, base::Subject part, base::ByteView file,
                                      std::string_view key_json) {
  const auto [name, description] =
      part == base::Subject::verification_key ? std::pair("verification_key", "a verification key")
      : part == base::Subject::proof          ? std::pair("proof", "a proof")
                                              : std::pair("public_signals", "public signals");
  const nlohmann::json pieces = find_part(file, name);
  const auto bytes = pieces.is_null() ? base::Result(base::Bytes(file.begin(), file.end()))
                                      : base::from_hex(pieces["bytes"].get<std::string>());
  for (const Decoder* decoder : engine::implementations<Decoder>()) {
    if (!key_json.empty() && &decoder->curve() != &engine::curve_of_json(key_json)) continue;
    const auto& encoding = decoder->curve().title() == "BN254" ? target.bn254 : target.bls12_381;
    auto json = encoding && bytes.ok() ? decoder->decode(part, *bytes, *encoding) : std::nullopt;
    if (!json) continue;
    if (pieces.is_null() ||
        has_same_pieces(pieces, part, *json, encoder_for(decoder->curve()), *encoding))
      return *std::move(json);
    return fault_in(part, base::Reason::mismatch,
                    fmt::format("the pieces of {} differ from its bytes", name));
  }
  return fault_in(part, base::Reason::wrong_file,
                  fmt::format("want {} as `zkp export --for {}` writes it. Check the order of the "
                              "files, and the target's options",
                              description, target.name));
}

}  // namespace zkp::prover::tools::chains
