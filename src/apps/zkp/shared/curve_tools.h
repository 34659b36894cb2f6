#pragma once

#include "apps/zkp/shared/files.h"
#include "prover/engine/systems.h"
#include "prover/tools/curve_tools.h"

// Finds the setup and ceremony code for a file's curve and proof system. A file that matches none
// gets the first implementation, whose reader then says what is wrong with the file.
namespace zkp::apps {

namespace tools = prover::tools;

const tools::CurveTools& tools_of(const prover::engine::Curve& curve);
// Returns the tools for the curve of a .zkey, .ptau, .r1cs or .wtns.
const tools::CurveTools& tools_of_file(base::ByteView file);
// Fails with invalid_argument unless this is a name that snarkjs accepts for one of our curves.
base::Result<const tools::CurveTools*> tools_of_curve_named(const std::string& name);

const tools::trusted_setup::PowersOfTau& powers_of(base::ByteView ptau);
const tools::KeySetup& setup_of_key(base::ByteView zkey);
// Returns the phase 2 operations of the key's proof system. If that system has no phase 2, this
// returns Groth16's, which reject the key with an error that names both systems.
const tools::KeyCeremony& ceremony_of(const tools::CurveTools& tools, base::ByteView zkey = {});
inline const tools::KeyCeremony& ceremony_of(base::ByteView zkey) {
  return ceremony_of(tools_of_file(zkey), zkey);
}

// An open .zkey of a proof system that has a phase 2.
struct CeremonyKey {
  // Checks the layout of the key. Errors name the file.
  static base::Result<CeremonyKey> open(const std::string& path);

  [[nodiscard]] base::ByteView bytes() const { return file.bytes(); }

  UserFile file;
  const tools::KeyCeremony& ceremony;
};

// An open constraint system, with the tools for its curve and the numbers of its header.
struct R1csFile {
  enum class Purpose : std::uint8_t { display, proofs };

  // Warns about what the file's compiler has written differently from circom. Custom gates are
  // accepted only for display. Errors name the file.
  static base::Result<R1csFile> open(const std::string& path, Purpose purpose = Purpose::proofs);

  [[nodiscard]] base::ByteView bytes() const { return file.bytes(); }

  UserFile file;
  const tools::CurveTools& tools;
  tools::R1csInfo header;
};

}  // namespace zkp::apps
