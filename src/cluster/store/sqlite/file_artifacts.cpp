#include "cluster/store/sqlite/file_artifacts.h"

#include <algorithm>
#include <mutex>
#include <vector>

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/os/file.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"

namespace zkp::cluster::store {
namespace {

using base::ErrorCode;
using std::filesystem::path;

constexpr std::string_view kPrefix = "sha256:";

bool is_digest(std::string_view name) {
  const auto is_digit = [](char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'); };
  return name.size() == kPrefix.size() + 64 && name.starts_with(kPrefix) &&
         std::ranges::all_of(name.substr(kPrefix.size()), is_digit);
}

base::Error failed(const path& file, const std::error_code& error) {
  return {ErrorCode::unavailable, fmt::format("{}: {}", file.native(), error.message())};
}

class FileUpload final : public ArtifactStore::Upload {
 public:
  FileUpload(const path& folder, base::NewFile file) : folder_(folder), file_(std::move(file)) {}

  base::Status append(base::ByteView piece) override {
    digest_.update(piece);
    return file_.append(piece);
  }

  // An existing file of this name has the same content, so it can be replaced.
  base::Result<std::string> finish() override {
    std::string digest = base::digest_name(digest_.finish());
    ZKP_CHECK(file_.save_as(folder_ / digest.substr(kPrefix.size())));
    return digest;
  }

 private:
  const path folder_;
  base::NewFile file_;
  base::Sha256Stream digest_;
};

// The time of a file's last modification says when it was last stored or touched. Parts have their
// part_name() as the file's name.
class FileArtifacts final : public ArtifactStore {
 public:
  explicit FileArtifacts(path folder) : folder_(std::move(folder)) {}

  base::Result<std::unique_ptr<Upload>> begin() override {
    ZKP_TRY(base::NewFile file, base::NewFile::create(folder_ / "upload"));
    return std::unique_ptr<Upload>(std::make_unique<FileUpload>(folder_, std::move(file)));
  }

  base::Status touch(const std::string& digest) override {
    if (!is_digest(digest)) return not_found(digest);
    const std::lock_guard lock(removal_);
    const path file = path_of(digest);
    std::error_code error;
    std::filesystem::last_write_time(file, std::filesystem::file_time_type::clock::now(), error);
    if (error == std::errc::no_such_file_or_directory) return not_found(digest);
    return error ? failed(file, error) : base::Status();
  }

  base::Result<std::size_t> remove_unused(const std::set<std::string>& used,
                                          base::Time before) override {
    ZKP_TRY(const std::vector<std::string> names, file_names());
    std::size_t count = 0;
    for (const std::string& name : names) {
      const std::string digest = std::string(kPrefix) + name;
      if (used.contains(digest)) continue;
      ZKP_TRY(const bool is_removed, remove_if_old(digest, before));
      if (is_removed) ++count;
    }
    return count;
  }

  base::Status remove(const std::string& digest, base::Time before) override {
    ZKP_CHECK(remove_if_old(digest, before));
    return {};
  }

  base::Status put_part(const task::TaskId& upload, std::size_t number,
                        base::ByteView bytes) override {
    const path place = folder_ / part_name(upload, number);
    ZKP_TRY(base::NewFile file, base::NewFile::create(place));
    ZKP_CHECK(file.append(bytes));
    return file.save(base::NewFile::Existing::keep);
  }

  base::Result<std::set<std::size_t>> parts_of(const task::TaskId& upload) override {
    ZKP_TRY(const std::vector<std::string> names, file_names());
    std::set<std::size_t> numbers;
    for (const std::string& name : names) {
      const auto part = parse_part_name(name);
      if (part && part->upload == upload) numbers.insert(part->number);
    }
    return numbers;
  }

  base::Result<std::set<task::TaskId>> uploads_with_parts() override {
    ZKP_TRY(const std::vector<std::string> names, file_names());
    std::set<task::TaskId> uploads;
    for (const std::string& name : names) {
      if (const auto part = parse_part_name(name)) uploads.insert(part->upload);
    }
    return uploads;
  }

  base::Status remove_parts(const task::TaskId& upload) override {
    const std::lock_guard lock(removal_);
    ZKP_TRY(const std::set<std::size_t> numbers, parts_of(upload));
    for (const std::size_t number : numbers) {
      ZKP_CHECK(base::remove_file(folder_ / part_name(upload, number)));
    }
    return {};
  }

  base::Result<std::uint64_t> size_bytes(const std::string& digest) override {
    ZKP_TRY(const base::File file, open(digest));
    return file.size_bytes();
  }

  base::Result<base::Bytes> read(const std::string& digest, std::uint64_t offset,
                                 std::size_t max) override {
    ZKP_TRY(const base::File file, open(digest));
    const std::uint64_t rest = file.size_bytes() - std::min(offset, file.size_bytes());
    base::Bytes piece(std::min<std::uint64_t>(max, rest));
    ZKP_TRY(const std::size_t size, file.read(offset, piece));
    if (size == piece.size()) return piece;
    return base::Error{ErrorCode::data_loss, digest + ": the file became shorter"};
  }

 private:
  [[nodiscard]] base::Result<std::vector<std::string>> file_names() const {
    std::vector<std::string> names;
    std::error_code error;
    std::filesystem::directory_iterator file(folder_, error), end;
    for (; !error && file != end; file.increment(error)) names.push_back(file->path().filename());
    if (error) return failed(folder_, error);
    return names;
  }
  base::Result<bool> remove_if_old(const std::string& digest, base::Time before) {
    if (!is_digest(digest)) return false;
    const std::lock_guard lock(removal_);
    std::error_code error;
    const auto used_at = std::filesystem::last_write_time(path_of(digest), error);
    if (error == std::errc::no_such_file_or_directory) return false;
    if (error) return failed(path_of(digest), error);
    if (used_at >= std::filesystem::file_time_type::clock::from_sys(before)) return false;
    ZKP_CHECK(base::remove_file(path_of(digest)));
    return true;
  }
  [[nodiscard]] base::Result<base::File> open(const std::string& name) const {
    if (!is_digest(name) && !parse_part_name(name)) return not_found(name);
    auto file = base::File::open(is_digest(name) ? path_of(name) : folder_ / name);
    if (!file.ok() && file.error().code == ErrorCode::not_found) return not_found(name);
    return file;
  }
  [[nodiscard]] path path_of(const std::string& digest) const {
    return folder_ / digest.substr(kPrefix.size());
  }
  static base::Error not_found(const std::string& digest) {
    return {ErrorCode::not_found, fmt::format("there is no artifact {}", digest)};
  }

  const path folder_;
  std::mutex removal_;  // The mutex keeps a file from being removed while it is touched.
};

}  // namespace

base::Result<std::unique_ptr<ArtifactStore>> open_file_artifacts(const path& folder) {
  ZKP_CHECK(base::make_folder(folder));
  ZKP_CHECK(base::remove_unfinished_files(folder));
  return std::unique_ptr<ArtifactStore>(std::make_unique<FileArtifacts>(folder));
}

}  // namespace zkp::cluster::store
