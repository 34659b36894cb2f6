#pragma once

#include <filesystem>
#include <string>

#include "base/os/folder.h"
#include "base/result.h"

namespace zkp::cluster::consensus::raft {

// The folder with a coordinator's Raft files. Besides C-Raft's own files, it contains these:
//   lock           is locked while a process uses the folder.
//   owner          names the cluster and the node. With a wrong folder, a node could vote twice.
//   bootstrapping  exists while the first files are written. The node has not voted before that is
//                  complete, so the files of an interrupted bootstrap can be deleted.
//   joining        exists from a start without a log until the node has caught up with a leader.
class DataFolder {
 public:
  struct Owner {
    std::string cluster_id, node_id;
  };

  // Creates the folder if necessary, and locks it. Returns `data_loss` if files are missing without
  // which C-Raft would treat an existing node as a new one.
  static base::Result<DataFolder> open(std::filesystem::path path, const Owner& owner);

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  // Returns whether the folder had no files of C-Raft when it was opened.
  [[nodiscard]] bool is_new() const { return new_; }
  // Call these before and after writing a new node's first files. open() deletes incomplete ones.
  base::Status begin_bootstrap();
  base::Status end_bootstrap();
  [[nodiscard]] bool is_joining() const { return joining_; }
  // Creates or removes the file `joining`. Does nothing if is_joining() already has this value.
  base::Status set_joining(bool joining);

 private:
  DataFolder(std::filesystem::path path, base::FolderLock lock)
      : path_(std::move(path)), lock_(std::move(lock)) {}
  base::Status claim(const Owner& owner);
  base::Status inspect_files(const Owner& owner);

  std::filesystem::path path_;
  base::FolderLock lock_;
  bool new_ = true;
  bool joining_ = false;
};

// Returns instructions for the operator of a node whose folder is lost or damaged.
std::string recovery_instructions(const std::filesystem::path& folder, const std::string& node_id);

}  // namespace zkp::cluster::consensus::raft
