#include "apps/zkp/r1cs_file.h"

#include "cli/command/command.h"
#include "prover/formats/r1cs_layout.h"

namespace zkp::apps {

base::Result<UserFile> open_r1cs(const std::string& path) {
  ZKP_TRY(UserFile file, UserFile::open(path, Kind::r1cs));
  const auto layout = prover::formats::R1csLayout::parse_with_custom_gates(file.bytes());
  if (layout.ok() && layout->labels.empty()) {
    warn({path, layout->file.has(prover::formats::r1cs_section::kLabels)
                    ? "its labels have 4 bytes, as circom 2.0.0 wrote them. They are ignored, and "
                      "proofs do not need them"
                    : "it has no labels (section 3), like files of the compiler noname. Proofs do "
                      "not need them"});
  }
  return file;
}

}  // namespace zkp::apps
