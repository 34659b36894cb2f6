#include "apps/zkp/shared/curve_tools.h"

#include <fmt/format.h>

#include "cli/output/table.h"
#include "prover/engine/all_curves.h"
#include "prover/math/field/prime_name.h"
#include "statement/proof_systems.h"

namespace zkp::apps {

const tools::CurveTools& tools_of(const prover::engine::Curve& curve) {
  return prover::engine::implementation_for<tools::CurveTools>(curve);
}

const tools::CurveTools& tools_of_file(base::ByteView file) {
  return tools_of(prover::engine::curve_of_file(file));
}

base::Result<const tools::CurveTools*> tools_of_curve_named(const std::string& name) {
  if (const prover::engine::Curve* curve = prover::engine::curve_named(name))
    return &tools_of(*curve);
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format("{}, not \"{}\"", prover::math::kSupportedCurves, cli::printable(name))}
      .with(base::Reason::unsupported_curve);
}

const tools::trusted_setup::PowersOfTau& powers_of(base::ByteView ptau) {
  return tools_of_file(ptau).powers_of_tau();
}

const tools::KeySetup& setup_of_key(base::ByteView zkey) {
  return tools_of_file(zkey).key_setup(prover::engine::system_of_key(zkey));
}

const tools::KeyCeremony& ceremony_of(const tools::CurveTools& tools, base::ByteView zkey) {
  const auto ceremony_for = [&](std::string_view system) {
    return tools.key_setup(prover::engine::system_named(tools.curve(), system)).ceremony();
  };
  const tools::KeyCeremony* const own = ceremony_for(prover::engine::system_of_key(zkey).name());
  return own != nullptr ? *own : *ceremony_for(statement::kGroth16);
}

base::Result<CeremonyKey> CeremonyKey::open(const std::string& path) {
  ZKP_TRY(UserFile file, UserFile::open(path, Kind::zkey));
  const tools::KeyCeremony& ceremony = ceremony_of(file.bytes());
  ZKP_CHECK(about_file(path, ceremony.check_layout(file.bytes())));
  return CeremonyKey{std::move(file), ceremony};
}

base::Result<R1csFile> R1csFile::open(const std::string& path, Purpose purpose) {
  using Labels = tools::R1csInfo::Labels;
  ZKP_TRY(UserFile file, UserFile::open(path, Kind::r1cs));
  const tools::CurveTools& tools = tools_of_file(file.bytes());
  ZKP_TRY_FILE(const auto info, path,
               tools.read_r1cs_info(file.bytes(), purpose == Purpose::proofs));
  if (info.labels != Labels::usual) {
    cli::warn(
        {path, info.labels == Labels::four_bytes_each
                   ? "its labels have 4 bytes, as circom 2.0.0 wrote them. They are ignored, and "
                     "proofs do not need them"
                   : "it has no labels (section 3), like files of the compiler noname. Proofs do "
                     "not need them"});
  }
  return R1csFile{std::move(file), tools, info};
}

}  // namespace zkp::apps
