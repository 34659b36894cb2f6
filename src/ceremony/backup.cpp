#include "ceremony/backup.h"

#include <fmt/format.h>

#include "base/os/file_calls.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"
#include "base/os/secret_file.h"
#include "ceremony/invitations.h"
#include "ceremony/latest_key.h"
#include "ceremony/record/limits.h"
#include "ceremony/starting_files.h"

namespace zkp::ceremony {
namespace {

namespace fs = std::filesystem;

// An open file keeps its content after the coordinator has removed its name.
struct FileToCopy {
  std::string name;
  std::optional<FileDigest> digest;
  std::vector<base::File> copies = {};
};

struct Snapshot {
  std::string record = {};
  std::vector<FileToCopy> files = {};

  void hold(std::initializer_list<fs::path> copies, const std::optional<FileDigest>& digest) {
    FileToCopy& held = files.emplace_back(FileToCopy{copies.begin()->filename(), digest});
    for (const fs::path& path : copies) {
      if (auto file = base::File::open(path); file.ok()) held.copies.push_back(*std::move(file));
    }
  }
};

base::Result<Snapshot> snapshot_of(Folder& folder) {
  ZKP_TRY(const Folder::Lock lock, folder.lock());
  ZKP_CHECK(folder.refresh(lock));
  const fs::path from = folder.public_path();
  const Record& record = folder.record();
  Snapshot snapshot;
  ZKP_TRY(snapshot.record, base::read_file(from / kRecordFile, kMaxRecordBytes));
  snapshot.record.resize(folder.record_bytes());
  for (std::size_t i = 0; i < record.circuits().size(); ++i) {
    const LatestKey key = LatestKey::of(folder, i);
    snapshot.hold({key.published, key.spare}, key.digest);
  }
  if (record.ending() == nullptr) return snapshot;
  for (const auto& [name, digest] : record.ending()->as<Ending>()->files)
    snapshot.hold({from / name}, digest);
  snapshot.hold({from / kSummaryFile}, std::nullopt);
  return snapshot;
}

base::Status check_target(const Folder& folder, const Snapshot& snapshot, const fs::path& target) {
  const auto taken = [&](std::string_view text) {
    return base::Error{base::ErrorCode::conflict,
                       fmt::format("{} {}. Choose another folder", target.string(), text)};
  };
  std::error_code error;
  if (fs::equivalent(target / Folder::kPublic, folder.public_path(), error))
    return taken("is the ceremony itself");
  const auto record = base::read_file(target / Folder::kPublic / kRecordFile, kMaxRecordBytes);
  if (record.ok()) {
    if (snapshot.record.starts_with(*record)) return {};
    return taken("has entries that the ceremony lacks, or is another ceremony");
  }
  // A first backup that was interrupted has no record yet.
  const auto own_key = base::read_secret_file(folder.private_path() / Folder::kSigningKeyFile);
  const fs::path key_path = target / Folder::kPrivate / Folder::kSigningKeyFile;
  const auto key = base::read_secret_file(key_path);
  const bool is_begun =
      base::status_of(key_path)
          ? key.ok() && own_key.ok() && std::ranges::equal(key->reveal(), own_key->reveal())
          : base::status_of(target / Folder::kPrivate / "lock").has_value();
  return !fs::exists(target, error) || fs::is_empty(target, error) || is_begun
             ? base::Status()
             : taken("is not empty, and is no backup of this ceremony");
}

base::Status copy_private_file(const fs::path& path, const fs::path& to) {
  if (!base::status_of(path)) return {};
  ZKP_TRY(const auto file, base::MappedFile::open(path));
  return base::write_file(to / path.filename(), file.bytes(), base::kPrivateFileMode);
}

base::Status copy_file(const FileToCopy& file, const fs::path& to, const prover::Job& job) {
  if (file.digest) {
    ZKP_TRY(const bool is_there, has_digest(to / file.name, *file.digest, job));
    if (is_there) return {};
  }
  base::Status copied = base::Error{base::ErrorCode::data_loss, file.name + " is missing"};
  for (const base::File& copy : file.copies) {
    copied = copy_checked(copy, file.digest, to / file.name, job);
    if (copied.ok() || copied.error().code != base::ErrorCode::data_loss) break;
  }
  return copied;
}

// These can be had again, so damage to one of them must not keep anything else from its backup.
base::Status copy_replaceable_files(const Folder& folder, const fs::path& target,
                                    const prover::Job& job) {
  base::Status status;
  for (const auto& [name, digest] : starting_files(folder.record().beginning())) {
    const fs::path path = folder.public_path() / name;
    Snapshot one;
    one.hold({path}, digest);
    const base::Status copied = copy_file(one.files[0], target / Folder::kPublic, job);
    if (!copied.ok() && copied.error().code != base::ErrorCode::data_loss) return copied.error();
    if (!copied.ok()) status = damaged_starting_file(path);
  }
  ZKP_CHECK(read_invitations(folder.private_path()));
  ZKP_CHECK(copy_private_file(folder.private_path() / kInvitationsFile, target / Folder::kPrivate));
  return status;
}

void remove_earlier_keys(const Record& record, const fs::path& folder) {
  for (std::size_t i = 0; i < record.circuits().size(); ++i) {
    const FileNames names(record.beginning(), i);
    for (std::size_t count = 1; count < record.contributions_to(i).size(); ++count)
      base::remove_name(folder / names.after(count));
  }
}

}  // namespace

base::Status back_up(Folder& folder, const fs::path& target, const prover::Job& job) {
  ZKP_TRY(const Snapshot snapshot, snapshot_of(folder));
  ZKP_CHECK(check_target(folder, snapshot, target));
  ZKP_TRY(const auto lock, base::FolderLock::take(target / Folder::kPrivate));
  ZKP_CHECK(base::write_file(target / Folder::kPrivate / ".gitignore", base::as_bytes("*\n")));
  ZKP_CHECK(copy_private_file(folder.private_path() / Folder::kSigningKeyFile,
                              target / Folder::kPrivate));
  const fs::path to = target / Folder::kPublic;
  std::error_code error;
  fs::create_directory(to, error);
  if (error) return base::file_error(to, "make the folder", error.value());
  for (const FileToCopy& file : snapshot.files) ZKP_CHECK(copy_file(file, to, job));
  ZKP_CHECK(base::write_file(to / kRecordFile, base::as_bytes(snapshot.record)));
  remove_earlier_keys(folder.record(), to);
  ZKP_CHECK(base::sync_folder(target));
  return copy_replaceable_files(folder, target, job);
}

}  // namespace zkp::ceremony
