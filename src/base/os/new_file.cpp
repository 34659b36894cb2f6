#include "base/os/new_file.h"

#include <array>
#include <cerrno>

#include <fmt/format.h>

#include "base/hex.h"
#include "base/os/file_calls.h"
#include "base/os/system_random.h"

namespace zkp::base {
namespace {

std::filesystem::path folder_of(const std::filesystem::path& path) {
  return path.has_parent_path() ? path.parent_path() : std::filesystem::path(".");
}

// The name is random, so that several processes can write the same file. It is in the same folder,
// because a rename does not cross file systems.
std::filesystem::path temporary_name_for(std::filesystem::path path) {
  std::array<std::uint8_t, 8> random{};
  SystemRandom().fill(random);
  // The name must stay within 255 bytes, and macOS wants whole characters.
  std::string name = path.filename().string();
  std::size_t size = std::min<std::size_t>(name.size(), 200);
  while (size > 0 && size < name.size() && (name[size] & 0xc0) == 0x80) --size;
  name.resize(size);
  return path.replace_filename(fmt::format("{}.{}{}", name, to_hex(random), kUnfinishedSuffix));
}

}  // namespace

Status write_all(const Descriptor& file, ByteView bytes, const std::filesystem::path& path) {
  while (!bytes.empty()) {
    const ssize_t written = file_calls().write(file.get(), bytes.data(), bytes.size());
    if (written >= 0) {
      bytes = bytes.subspan(static_cast<std::size_t>(written));
    } else if (errno == EAGAIN) {  // An inherited pipe can have O_NONBLOCK.
      await_writable(file);
    } else if (errno != EINTR) {
      return file_error(path, "write", errno);
    }
  }
  return {};
}

Status write_file(const std::filesystem::path& path, ByteView bytes, unsigned mode) {
  ZKP_TRY(NewFile file, NewFile::create(path, mode));
  ZKP_CHECK(file.append(bytes));
  return file.save();
}

Status remove_file(const std::filesystem::path& path) {
  if (!remove_name(path)) return file_error(path, "remove", errno);
  return sync_folder(folder_of(path));
}

Status remove_unfinished_files(const std::filesystem::path& folder) {
  std::error_code error;
  std::filesystem::directory_iterator file(folder, error), end;
  for (; !error && file != end; file.increment(error)) {
    if (file->path().extension() == kUnfinishedSuffix) ZKP_CHECK(remove_file(file->path()));
  }
  if (error) return file_error(folder, "list", error.default_error_condition().value());
  return {};
}

Result<NewFile> NewFile::create(const std::filesystem::path& path, unsigned mode) {
  std::filesystem::path temporary = temporary_name_for(path);
  Descriptor file = open_file(temporary, Opening::create, mode);
  if (file.get() < 0) return file_error(path, "create", errno);
  return NewFile(std::move(file), path, std::move(temporary));
}

Result<NewFile> NewFile::create_unlisted(const std::filesystem::path& path, unsigned mode) {
  Descriptor file = create_nameless_file(folder_of(path), mode);
  if (file.get() < 0) return create(path, mode);
  return NewFile(std::move(file), path, {});
}

Result<NewFile> NewFile::resume(const std::filesystem::path& part) {
  Descriptor file = open_file(part, Opening::append, kPublicFileMode);
  const std::optional<FileStatus> status = file.get() < 0 ? std::nullopt : status_of(file.get());
  if (!status) return file_error(part, "open", errno);
  NewFile resumed(std::move(file), part, part);
  resumed.size_bytes_ = status->size_bytes;
  resumed.keeps_unsaved_file_ = true;
  return resumed;
}

Result<NewFile> NewFile::create_unnamed(const std::filesystem::path& folder) {
  ZKP_TRY(NewFile file, create(folder / "upload", kPrivateFileMode));
  remove_name(std::exchange(file.temporary_, {}));
  return file;
}

NewFile::~NewFile() {
  const bool is_moved_from = file_.get() < 0;
  if (!is_moved_from && !temporary_.empty() && !keeps_unsaved_file_) remove_name(temporary_);
}

Status NewFile::append(ByteView bytes) {
  ZKP_CHECK(write_all(file_, bytes, path_));
  size_bytes_ += bytes.size();
  return {};
}

Result<MappedFile> NewFile::map() const { return MappedFile::map(file_, size_bytes_, path_); }

// name_file() cannot replace a file, so a nameless file gets a temporary name before the rename.
Status NewFile::ensure_temporary_name() {
  if (!temporary_.empty()) return {};
  std::filesystem::path name = temporary_name_for(path_);
  if (!name_file(file_, name)) return file_error(path_, "create", errno);
  temporary_ = std::move(name);
  return {};
}

Status NewFile::rename_to(const std::filesystem::path& path) {
  if (file_calls().rename(temporary_.string().c_str(), path.string().c_str()) != 0) {
    return file_error(path, "create", errno);
  }
  temporary_.clear();
  return {};
}

Status NewFile::save_together(std::span<NewFile* const> files) {
  for (const NewFile* file : files) {
    if (file_calls().fsync(file->file_.get()) != 0) return file_error(file->path_, "sync", errno);
  }
  for (NewFile* file : files) ZKP_CHECK(file->ensure_temporary_name());
  for (NewFile* file : files) ZKP_CHECK(file->rename_to(file->path_));
  for (const NewFile* file : files) ZKP_CHECK(sync_folder(folder_of(file->path_)));
  return {};
}

Status NewFile::save_as(const std::filesystem::path& path, Existing existing) {
  if (file_calls().fsync(file_.get()) != 0) return file_error(path, "sync", errno);
  ZKP_CHECK(ensure_temporary_name());
  if (existing == Existing::replace) {
    ZKP_CHECK(rename_to(path));
  } else if (file_calls().link(temporary_.string().c_str(), path.string().c_str()) != 0 &&
             errno != EEXIST) {
    return file_error(path, "create", errno);
  }
  return sync_folder(folder_of(path));
}

}  // namespace zkp::base
