#include "cluster/consensus/raft/data_folder.h"

#include <algorithm>
#include <system_error>
#include <vector>

#include <fmt/format.h>

#include "base/os/file.h"
#include "base/os/format_version.h"
#include "base/os/new_file.h"

namespace zkp::cluster::consensus::raft {
namespace {

namespace fs = std::filesystem;
using base::Error;
using base::ErrorCode;

constexpr std::string_view kOwner = "owner", kBootstrapping = "bootstrapping", kJoining = "joining";
constexpr std::size_t kMetadataBytes = 32;  // The size of a file with C-Raft's term and vote.
constexpr std::uint64_t kFolderFormat = 2;

bool is_metadata(std::string_view name) { return name == "metadata1" || name == "metadata2"; }

// Segments of the log are named "FIRST-LAST" or "open-N".
bool is_log_or_snapshot(std::string_view name) {
  if (name.starts_with("open-") || name.starts_with("snapshot-")) return true;
  return name.contains('-') && name.find_first_not_of("0123456789-") == std::string_view::npos;
}

bool is_open_segment(const fs::path& path) { return path.filename().native().starts_with("open-"); }

// C-Raft deletes metadata files of the wrong size. Without metadata it would start in term 0.
bool is_complete_metadata(const fs::path& path) {
  std::error_code error;
  return fs::file_size(path, error) == kMetadataBytes;
}

struct RaftFiles {
  std::vector<fs::path> metadata, log;  // `log` includes snapshots.
};

base::Result<RaftFiles> raft_files(const fs::path& folder) {
  RaftFiles files;
  std::error_code error;
  for (fs::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    const std::string name = entry->path().filename().native();
    if (is_metadata(name)) files.metadata.push_back(entry->path());
    if (is_log_or_snapshot(name)) files.log.push_back(entry->path());
  }
  if (error) {
    return Error{ErrorCode::unavailable,
                 fmt::format("{}: cannot list: {}", folder.native(), error.message())};
  }
  return files;
}

}  // namespace

std::string recovery_instructions(const fs::path& folder, const std::string& node_id) {
  return fmt::format(
      "To heal: stop this coordinator, empty {}, start it again without bootstrap members, and on "
      "the leader run `zkp cluster remove {}` and then `zkp cluster add`",
      folder.native(), node_id);
}

base::Result<DataFolder> DataFolder::open(fs::path path, const Owner& owner) {
  ZKP_TRY(base::FolderLock lock, base::FolderLock::take(path));
  ZKP_CHECK(base::check_or_write_folder_format(path, "raft", kFolderFormat));
  ZKP_CHECK(base::remove_unfinished_files(path));
  DataFolder folder(std::move(path), std::move(lock));
  ZKP_CHECK(folder.claim(owner));
  ZKP_CHECK(folder.inspect_files(owner));
  return folder;
}

base::Status DataFolder::claim(const Owner& owner) {
  const std::string wanted = owner.cluster_id + " " + owner.node_id + "\n";
  const fs::path path = path_ / kOwner;
  const auto found = base::read_file(path);
  if (!found.ok() && found.error().code != ErrorCode::not_found) return found.error();
  if (found.ok() && *found == wanted) return {};
  if (found.ok() && !found->empty()) {
    return Error{
        ErrorCode::failed_precondition,
        fmt::format("Raft's data folder {}: expected the files of (cluster, coordinator) '{}', "
                    "found those of '{}'",
                    path_.native(), wanted.substr(0, wanted.size() - 1),
                    found->substr(0, found->find('\n')))};
  }
  ZKP_TRY(const RaftFiles files, raft_files(path_));
  if (!files.log.empty() || !files.metadata.empty()) {
    return Error{ErrorCode::data_loss,
                 fmt::format("{} is missing or empty, but the folder has a log. {}", path.native(),
                             recovery_instructions(path_, owner.node_id))};
  }
  return base::write_file(path, base::as_bytes(wanted), base::kPrivateFileMode);
}

base::Status DataFolder::inspect_files(const Owner& owner) {
  ZKP_TRY(RaftFiles files, raft_files(path_));
  std::error_code error;
  joining_ = fs::exists(path_ / kJoining, error);
  // C-Raft creates empty segments at its start, but writes its metadata only with the first term.
  const bool was_waiting = joining_ && std::ranges::none_of(files.metadata, is_complete_metadata) &&
                           std::ranges::all_of(files.log, is_open_segment);
  const bool was_bootstrapping = fs::exists(path_ / kBootstrapping, error);
  if (was_waiting || was_bootstrapping) {
    for (const fs::path& path : files.log) fs::remove(path, error);
    for (const fs::path& path : files.metadata) fs::remove(path, error);
    if (was_bootstrapping) ZKP_CHECK(end_bootstrap());
    ZKP_TRY(files, raft_files(path_));
  }
  new_ = files.log.empty() && files.metadata.empty();
  if (!new_ && std::ranges::none_of(files.metadata, is_complete_metadata)) {
    return Error{ErrorCode::data_loss,
                 fmt::format("{}/metadata1 and metadata2 are missing or truncated. {}",
                             path_.native(), recovery_instructions(path_, owner.node_id))};
  }
  return new_ ? set_joining(false) : base::Status();
}

base::Status DataFolder::set_joining(bool joining) {
  if (joining == joining_) return {};
  ZKP_CHECK(joining ? base::write_file(path_ / kJoining, {}) : base::remove_file(path_ / kJoining));
  joining_ = joining;
  return {};
}

base::Status DataFolder::begin_bootstrap() { return base::write_file(path_ / kBootstrapping, {}); }

base::Status DataFolder::end_bootstrap() { return base::remove_file(path_ / kBootstrapping); }

}  // namespace zkp::cluster::consensus::raft
