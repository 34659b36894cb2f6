#pragma once

#include <filesystem>

namespace zkp::ceremony {

struct RecordFolders {
  std::filesystem::path published, spare;
};

// Makes the record and its spare copy equal again, and logs any damage. The spare restores a record
// that is damaged or missing, or that has lost its end while the keys of that end are still there.
// Otherwise the record wins, and a spare with other entries is kept under another name.
// REQUIRES: the ceremony's folder is locked.
void mend_record_in(const RecordFolders& folders);

}  // namespace zkp::ceremony
