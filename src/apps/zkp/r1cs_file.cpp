#include "apps/zkp/r1cs_file.h"

#include "cli/command/command.h"

namespace zkp::apps {

base::Result<R1csFile> R1csFile::open(const std::string& path, Purpose purpose) {
  using Labels = prover::R1csInfo::Labels;
  ZKP_TRY(UserFile file, UserFile::open(path, Kind::r1cs));
  const prover::CurveTools& tools = tools_of_file(file.bytes());
  ZKP_TRY_FILE(const auto info, path,
               tools.read_r1cs_info(file.bytes(), purpose == Purpose::proofs));
  if (info.labels != Labels::usual) {
    warn({path, info.labels == Labels::four_bytes_each
                    ? "its labels have 4 bytes, as circom 2.0.0 wrote them. They are ignored, and "
                      "proofs do not need them"
                    : "it has no labels (section 3), like files of the compiler noname. Proofs do "
                      "not need them"});
  }
  return R1csFile{std::move(file), tools, info};
}

}  // namespace zkp::apps
