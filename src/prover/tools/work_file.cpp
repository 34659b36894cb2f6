#include "prover/tools/work_file.h"

#include <cerrno>

#include "base/hex.h"
#include "base/os/file_calls.h"
#include "base/os/new_file.h"
#include "base/os/system_random.h"

namespace zkp::prover::tools::trusted_setup {

base::Result<WorkFile> WorkFile::open(const std::filesystem::path& path) {
  base::Descriptor file = base::open_file(path, base::Opening::update, base::kPublicFileMode);
  if (file.get() < 0) return base::file_error(path, "create", errno);
  // Only another process's lock counts. Other errors are ignored, as some file systems lack locks.
  const bool is_locked = !base::try_lock(file) && errno == EWOULDBLOCK;
  // The previous process may have renamed the file to its final name in the meantime.
  const auto opened = base::status_of(file.get()), named = base::status_of(path);
  if (is_locked || !opened || !named || !opened->is_same_file(*named)) {
    return base::Error{base::ErrorCode::conflict,
                       path.string() + ": another process is working on this file"};
  }
  return WorkFile(std::move(file), path);
}

base::Result<WorkFile> WorkFile::open_unnamed(const std::filesystem::path& folder) {
  base::SystemRandom random;
  ZKP_TRY(WorkFile file, open(folder / base::random_id(random)));
  base::remove_name(file.path_);
  return file;
}

base::Status WorkFile::resize(std::uint64_t size_bytes) {
  if (base::resize(file_, size_bytes)) return {};
  return base::file_error(path_, "write", errno);
}

base::Status WorkFile::read(std::uint64_t offset, std::span<std::uint8_t> out) const {
  for (std::size_t done = 0; done < out.size();) {
    const ssize_t got = base::file_calls().pread(file_.get(), &out[done], out.size() - done,
                                                 static_cast<std::int64_t>(offset + done));
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) return base::file_error(path_, "read", got < 0 ? errno : ENODATA);
    done += static_cast<std::size_t>(got);
  }
  return {};
}

base::Status WorkFile::write(std::uint64_t offset, base::ByteView bytes) {
  if (!base::seek(file_, offset)) {
    return base::file_error(path_, "write", errno);
  }
  return base::write_all(file_, bytes, path_);
}

base::Status WorkFile::save_as(const std::filesystem::path& path) {
  if (base::file_calls().fsync(file_.get()) != 0) return base::file_error(path_, "sync", errno);
  if (base::file_calls().rename(path_.string().c_str(), path.string().c_str()) != 0) {
    return base::file_error(path, "create", errno);
  }
  path_ = path;
  return base::sync_folder("." / path.parent_path());
}

}  // namespace zkp::prover::tools::trusted_setup
