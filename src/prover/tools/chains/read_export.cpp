#include <fmt/format.h>

#include "base/hex.h"
#include "base/json/json_text.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/systems.h"
#include "prover/tools/chains/decoder.h"

namespace zkp::prover::tools::chains {
namespace {

base::Bytes bytes_of_part(base::ByteView file, const std::string& name) {
  const auto json = base::parse_json(base::as_text(file));
  const nlohmann::json::json_pointer place("/" + name + "/bytes");
  if (!json.ok() || !json->contains(place) || !json->at(place).is_string())
    return {file.begin(), file.end()};
  const auto bytes = base::from_hex(json->at(place).get<std::string>());
  return bytes.ok() ? *bytes : base::Bytes(1);
}

}  // namespace

base::Result<std::string> read_export(const Target& target, base::Subject part, base::ByteView file,
                                      std::string_view key_json) {
  const auto [name, description] =
      part == base::Subject::verification_key ? std::pair("verification_key", "a verification key")
      : part == base::Subject::proof          ? std::pair("proof", "a proof")
                                              : std::pair("public_signals", "public signals");
  const base::Bytes bytes = bytes_of_part(file, name);
  for (const Decoder* decoder : engine::implementations<Decoder>()) {
    if (!key_json.empty() && &decoder->curve() != &engine::curve_of_json(key_json)) continue;
    const auto& encoding = decoder->curve().title() == "BN254" ? target.bn254 : target.bls12_381;
    if (!encoding) continue;
    if (auto json = decoder->decode(part, bytes, *encoding)) return *std::move(json);
  }
  return fault_in(part, base::Reason::wrong_file,
                  fmt::format("want {} as `zkp export --for {}` writes it. Check the order of the "
                              "files, and the target's options",
                              description, target.name));
}

}  // namespace zkp::prover::tools::chains
