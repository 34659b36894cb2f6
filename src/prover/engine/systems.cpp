#include "prover/engine/systems.h"

#include <array>

#include "base/json/json_text.h"
#include "prover/formats/container.h"
#include "prover/systems/groth16/system/groth16_system.h"

namespace zkp::prover::engine {
namespace {

template <class IsWanted>
const ProofSystem& find_system(const IsWanted& is_wanted) {
  const std::array systems = {&groth16::proof_system()};
  for (const ProofSystem* system : systems) {
    if (is_wanted(*system)) return *system;
  }
  return groth16::proof_system();
}

base::Result<std::uint32_t> protocol_of(base::ByteView zkey) {
  constexpr std::uint32_t kProtocolSection = 1;
  ZKP_TRY(const auto file, formats::Container::parse(zkey, formats::kZkeyFile));
  ZKP_TRY(const base::ByteView section, file.section(kProtocolSection, sizeof(std::uint32_t)));
  return base::load_le<std::uint32_t>(section.data());
}

}  // namespace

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
