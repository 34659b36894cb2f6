#include "prover/engine/systems.h"

#include <algorithm>

#include "base/json/json_text.h"
#include "prover/circom/formats/generic/container.h"
#include "prover/circom/formats/generic/json_kind.h"
#include "prover/math/field/prime_name.h"

namespace zkp::prover::engine {
namespace {

bool has_public_flaw(std::span<const systems::Flaw> flaws) {
  return std::ranges::any_of(flaws, &systems::Flaw::is_public);
}

template <class Item, class IsWanted>
const Item& find_or_first(std::span<const Item* const> items, const IsWanted& is_wanted) {
  const auto found = std::ranges::find_if(items, is_wanted);
  return found != items.end() ? **found : *items.front();
}

template <class IsWanted>
const Curve* find_curve(const IsWanted& is_wanted) {
  const auto found = std::ranges::find_if(curves(), is_wanted);
  return found != curves().end() ? *found : nullptr;
}

// Returns the first prime in the header of a file, or nothing if the file has none. A file that is
// cut off keeps its curve, so that it gets the error, and not the other files of its circuit.
base::ByteView prime_of(base::ByteView bytes) {
  for (const auto& kind :
       {circom::kZkeyFile, circom::kWtnsFile, circom::kR1csFile, circom::kPtauFile}) {
    if (!base::as_text(bytes).starts_with(kind.magic)) continue;
    const base::ByteView header = circom::section_so_far(bytes, kind.magic == "zkey" ? 2 : 1);
    if (header.size() < 4) return {};
    const std::size_t size = base::load_le<std::uint32_t>(header.data());
    return header.subspan(4, std::min(size, header.size() - 4));
  }
  return {};
}

base::Result<std::uint32_t> protocol_of(base::ByteView zkey) {
  ZKP_TRY(const auto file, circom::Container::parse(zkey, circom::kZkeyFile));
  return circom::zkey_protocol(file);
}

std::string text_member(const base::Result<nlohmann::json>& document, const char* name) {
  const bool is_text = document.ok() && document->contains(name) && document->at(name).is_string();
  return is_text ? document->at(name).get<std::string>() : "";
}

const Curve& curve_of_document(const base::Result<nlohmann::json>& document) {
  const bool goes_by_size = document.ok() && !document->contains("curve");
  const Curve* const curve = goes_by_size ? curve_named(circom::curve_by_size(*document))
                                          : curve_named(text_member(document, "curve"));
  return curve != nullptr ? *curve : default_curve();
}

std::string protocol_of_document(const base::Result<nlohmann::json>& document) {
  const std::string_view shown = document.ok() ? circom::json_facts_of(*document).protocol : "";
  return shown.empty() ? text_member(document, "protocol") : std::string(shown);
}

}  // namespace

const Curve* curve_named(std::string_view name) {
  return find_curve([name](const Curve* curve) { return curve->has_name(name); });
}

const Curve* find_curve_of_file(base::ByteView file) {
  const base::ByteView prime = prime_of(file);
  return find_curve([&](const Curve* curve) {
    return prime.empty() ? curve->has_arkworks_key(file) : curve->has_prime(prime);
  });
}

const Curve& curve_of_file(base::ByteView file) {
  const Curve* const curve = find_curve_of_file(file);
  return curve != nullptr ? *curve : default_curve();
}

const Curve& curve_of_json(std::string_view text) {
  // A verification key can have megabytes, so it is parsed only if there are several curves.
  return curves().size() == 1 ? default_curve() : curve_of_document(base::parse_json(text));
}

const systems::ProofSystem& system_named(const Curve& curve, std::string_view name) {
  return find_or_first(curve.proof_systems(), [name](const systems::ProofSystem* system) {
    return system->name() == name;
  });
}

const systems::ProofSystem& system_of_key(base::ByteView zkey) {
  const auto protocol = protocol_of(zkey);
  return find_or_first(curve_of_file(zkey).proof_systems(),
                       [&](const systems::ProofSystem* system) {
                         return protocol.ok() && *protocol == system->zkey_protocol();
                       });
}

const systems::ProofSystem& system_of_json(std::string_view text) {
  const auto document = base::parse_json(text);
  return system_named(curve_of_document(document), protocol_of_document(document));
}

std::string network_name(const Curve& curve, const systems::ProofSystem& system) {
  std::string name(system.name());
  if (&curve != &default_curve()) name.append("/").append(curve.hyphenated_name());
  return name;
}

base::Result<std::unique_ptr<const WitnessProgram>> read_program(
    base::ByteView wasm, const WitnessProgram::Options& options) {
  // A program tells its prime only when it runs, so each curve tries to read it.
  auto program = default_curve().read_program(wasm, options);
  for (const Curve* curve : curves().subspan(1)) {
    if (program.ok() || program.error().reason != base::Reason::unsupported_curve) break;
    program = curve->read_program(wasm, options);
  }
  return program;
}

base::Status check_curve(const WitnessProgram& program, const Curve& wanted) {
  if (&program.curve() == &wanted) return {};
  return fault_in(base::Subject::wasm, base::Reason::unsupported_curve,
                  math::mixed_curves_message(program.curve().title(), wanted.title()));
}

base::Result<systems::Flaws> find_flaws(const systems::KeyEvidence& evidence) {
  if (!evidence.zkey.empty()) return system_of_key(evidence.zkey).find_flaws(evidence);
  const auto key = base::parse_json(evidence.verification_key_json);
  const Curve& curve = key.ok() ? curve_of_document(key) : curve_of_file(evidence.ptau);
  const std::string system =
      evidence.system.empty() ? protocol_of_document(key) : std::string(evidence.system);
  ZKP_TRY(systems::Flaws flaws, system_named(curve, system).find_flaws(evidence));
  if (key.ok() && key->contains(kForgeableMark) && !has_public_flaw(flaws)) {
    flaws.push_back({systems::Flaw::Kind::marked,
                     "this key was exported from a .zkey with which anyone can forge proofs. `zkp "
                     "audit` of that file says why"});
  }
  return flaws;
}

std::string marked_verification_key(std::string json,
                                    std::span<const systems::Flaw> flaws_of_zkey) {
  if (!has_public_flaw(flaws_of_zkey)) return json;
  const auto shown = find_flaws({.verification_key_json = json});
  if (shown.ok() && has_public_flaw(*shown)) return json;
  auto key = nlohmann::ordered_json::parse(json, nullptr, false);
  key[kForgeableMark] = true;
  return key.dump(1);
}

}  // namespace zkp::prover::engine
