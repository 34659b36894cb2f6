#include "apps/zkp/project/named_key.h"

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "prover/circom/formats/generic/container.h"
#include "prover/engine/stale_key.h"
#include "statement/proof_systems.h"

namespace zkp::apps {
namespace {

using prover::circom::section_so_far;

// In a key of Groth16, the section of the contributions begins with the circuit's hash and their count.
constexpr std::uint32_t kSectionOfIc = 3, kSectionOfContributions = 10, kSectionOfConstraints = 2;
constexpr std::size_t kCircuitHashBytes = 64, kCountBytes = 4;

std::string digest_of_constraints(base::ByteView r1cs) {
  return base::digest_name(base::sha256(section_so_far(r1cs, kSectionOfConstraints)));
}

base::Status check_key_fits(base::ByteView zkey, base::ByteView r1cs,
                            const cli::Environment& environment) {
  return prover::engine::system_of_key(zkey).check_made_for(
      r1cs, zkey, {environment.kernels, environment.random, environment.stop});
}

}  // namespace

// No contribution changes the points IC or the circuit's hash, and a compact key has them too. Other
// programs leave the hash empty.
base::Result<SetupOfKey> SetupOfKey::of(const std::filesystem::path& zkey, base::ByteView r1cs) {
  ZKP_TRY(const auto file, UserFile::open(zkey, Kind::zkey));
  const base::ByteView key = file.bytes(), history = section_so_far(key, kSectionOfContributions);
  base::Sha256Stream hash;
  hash.update(section_so_far(key, kSectionOfIc));
  hash.update(history.first(std::min(history.size(), kCircuitHashBytes)));
  return SetupOfKey{base::digest_name(hash.finish()), digest_of_constraints(r1cs)};
}

base::Result<std::string> check_named_key(const project::ProjectCircuit& circuit,
                                          const cli::Environment& environment) {
  const std::string path = circuit.own_key.string();
  ZKP_TRY(const auto zkey, UserFile::open(path, Kind::zkey));
  ZKP_TRY(const auto r1cs, R1csFile::open(circuit.built.r1cs.string()));
  const base::Status fits = check_key_fits(zkey.bytes(), r1cs.bytes(), environment);
  if (!fits.ok())
    return fits.error().reason == base::Reason::mismatch ? stale_key_of(circuit)
                                                         : about_file(path, fits.error());
  if (prover::engine::system_of_key(zkey.bytes()).name() != statement::kGroth16 ||
      !has_contributions(path))
    return std::string();
  ZKP_TRY(const auto digests, SetupOfKey::of(path, r1cs.bytes()));
  return digests.setup + digests.constraints;
}

std::string guess_constraints(const project::ProjectCircuit& circuit, const SetupOfKey& now,
                              const cli::Environment& environment) {
  const auto path = prover::engine::find_r1cs_of(circuit.own_key);
  const auto r1cs = R1csFile::open(path.value_or(circuit.built.r1cs).string());
  const auto zkey = UserFile::open(circuit.own_key, Kind::zkey);
  if (!r1cs.ok() || !zkey.ok() || !check_key_fits(zkey->bytes(), r1cs->bytes(), environment).ok())
    return "assumed " + now.constraints;
  const auto record = base::read_file(circuit.own_key.parent_path() / "record.jsonl");
  const auto is_in_record = [&](base::ByteView file) {
    return record.ok() && record->contains(base::to_hex(base::sha256(file)));
  };
  return (is_in_record(r1cs->bytes()) && is_in_record(zkey->bytes()) ? "" : "assumed ") +
         digest_of_constraints(r1cs->bytes());
}

base::Error stale_key_of(const project::ProjectCircuit& circuit) {
  return {base::ErrorCode::conflict,
          fmt::format("{} is stale: it was made for other constraints than {} has now. Undo the "
                      "change, or remove `key` from zkp.toml until there is a new ceremony",
                      circuit.own_key.string(), circuit.name),
          base::Reason::mismatch, base::Subject::zkey};
}

bool has_contributions(const std::filesystem::path& zkey) {
  const auto file = UserFile::open(zkey, Kind::zkey);
  return file.ok() && section_so_far(file->bytes(), kSectionOfContributions).size() >
                          kCircuitHashBytes + kCountBytes;
}

}  // namespace zkp::apps
