#pragma once

#include "ceremony/folder.h"

namespace zkp::ceremony {

// Makes `target` a ceremony's folder with everything that `folder` has at one moment, even while
// that is served. It copies only what an earlier backup in `target` lacks, and that one stays whole
// until the new one is. Fails with conflict if `target` has anything else, and with data_loss if a
// file is not what the record says.
base::Status back_up(Folder& folder, const std::filesystem::path& target, const prover::Job& job);

}  // namespace zkp::ceremony
