#include "prover/engine/systems.h"

#include <array>

#include "base/json/json_text.h"
#include "prover/formats/generic/zkey_protocol.h"
#include "prover/systems/fflonk/fflonk.h"
#include "prover/systems/groth16/system/groth16_system.h"
#include "prover/systems/plonk/plonk.h"

namespace zkp::prover::engine {
namespace {

template <class IsWanted>
const ProofSystem& find_system(const IsWanted& is_wanted) {
  for (const ProofSystem* system : proof_systems()) {
    if (is_wanted(*system)) return *system;
  }
  return groth16::proof_system();
}

base::Result<std::uint32_t> protocol_of(base::ByteView zkey) {
  ZKP_TRY(const auto file, formats::Container::parse(zkey, formats::kZkeyFile));
  return formats::zkey_protocol(file);
}

}  // namespace

std::span<const ProofSystem* const> proof_systems() {
  static const std::array<const ProofSystem*, 3> kAll = {
      &groth16::proof_system(), &plonk::proof_system(), &fflonk::proof_system()};
  return kAll;
}

const ProofSystem& system_of_key(base::ByteView zkey) {
  const auto protocol = protocol_of(zkey);
  return find_system([&](const ProofSystem& system) {
    return protocol.ok() && *protocol == system.zkey_protocol();
  });
}

const ProofSystem& system_of_json(std::string_view text) {
  const auto document = base::parse_json(text);
  return find_system([&](const ProofSystem& system) {
    return document.ok() && document->contains("protocol") &&
           document->at("protocol") == std::string(system.name());
  });
}

}  // namespace zkp::prover::engine
