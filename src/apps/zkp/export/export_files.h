#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "prover/tools/chains/export.h"

namespace zkp::apps {

// The input of `zkp export`, and the files that each part has come from.
struct ExportFiles {
  prover::tools::chains::Documents documents;
  std::string key_path, proof_path, signals_path;
};

// Reads files in any order, and tells them apart by their content. A key is a .zkey or a
// verification key. A proof and its signals are two files, or one (see find_proof()). Fails with
// the reason `wrong_arguments` if a part is there twice, or only one of a proof and its signals.
// Fails like require_safe_key() for an unsafe key. REQUIRES: `paths` is not empty.
base::Result<ExportFiles> read_export_files(const std::vector<std::string>& paths,
                                            bool allows_insecure);

}  // namespace zkp::apps
