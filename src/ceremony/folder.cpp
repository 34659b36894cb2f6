#include "ceremony/folder.h"

#include <cerrno>
#include <thread>

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/os/file_calls.h"
#include "base/os/secret_file.h"
#include "ceremony/invitations.h"
#include "ceremony/record/limits.h"
#include "ceremony/spare_record.h"

namespace zkp::ceremony {

base::Result<Folder> Folder::open(const std::filesystem::path& path) {
  const std::filesystem::path key_path = path / kPrivate / kSigningKeyFile;
  const std::filesystem::path spare = path / kPrivate / kSpare / kRecordFile;
  for (const std::filesystem::path& file :
       {base::status_of(spare) ? spare : path / kPublic / kRecordFile, key_path}) {
    if (base::status_of(file) || errno != ENOENT) continue;
    return base::Error{
        base::ErrorCode::not_found,
        fmt::format("{}: want the folder that `zkp ceremony init` has made, but there is no {}",
                    path.string(), file.string()),
        base::Reason::missing_file};
  }
  ZKP_TRY(const base::SecretBytes bytes, base::read_secret_file(key_path));
  base::ed25519::PrivateKey key;
  std::ranges::copy(bytes.reveal().first(std::min(bytes.size(), base::ed25519::kKeyBytes)),
                    key.reveal_mutable().begin());
  Folder folder(path, std::move(key));
  ZKP_TRY(const Lock lock, folder.lock());
  folder.mend_record(lock);
  ZKP_CHECK(folder.refresh(lock));
  if (folder.record_.entries().empty() ||
      folder.record_.beginning().public_key !=
          base::to_hex(base::ed25519::public_key_of(folder.key_))) {
    return base::Error{base::ErrorCode::data_loss,
                       fmt::format("{} has not signed the record beside it", key_path.string())};
  }
  return folder;
}

base::Result<Folder::Lock> Folder::lock(base::Duration patience) const {
  const std::filesystem::path path = private_path() / "record.lock";
  base::Descriptor file = base::open_file(path, base::Opening::append, base::kPrivateFileMode);
  if (file.get() < 0) return base::file_error(path, "open", errno);
  const auto end = std::chrono::steady_clock::now() + patience;
  while (!base::try_lock(file)) {
    if (errno != EWOULDBLOCK) return base::file_error(path, "lock", errno);
    if (std::chrono::steady_clock::now() >= end) {
      return base::Error{
          base::ErrorCode::unavailable,
          fmt::format("{}: another command, such as `zkp ceremony finish`, is changing "
                      "the ceremony",
                      path_.string())};
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
  }
  return Lock(std::move(file));
}

void Folder::mend_record(const Lock& /*lock*/) const {
  mend_record_in({public_path(), spare_path()});
}

base::Status Folder::refresh(const Lock& /*lock*/) {
  const std::filesystem::path path = public_path() / kRecordFile;
  const auto damaged = [&](std::string_view text) {
    return base::Error{base::ErrorCode::data_loss, fmt::format("{}: {}", path.string(), text)};
  };
  ZKP_TRY(const base::File file, base::File::open(path));
  if (file.size_bytes() == read_bytes_) return {};
  if (file.size_bytes() < read_bytes_) return damaged("it has become shorter");
  if (file.size_bytes() > kMaxRecordBytes) return damaged("it is too large");
  base::Bytes bytes(file.size_bytes() - read_bytes_);
  ZKP_CHECK(file.read(read_bytes_, bytes));
  const std::string_view text = without_torn_line(base::as_text(bytes));
  if (text.empty()) return {};
  // A killed process may have written a line that is not on disk yet, and it becomes a receipt now.
  if (base::file_calls().fsync(base::open_file(path, base::Opening::read).get()) != 0) {
    return base::file_error(path, "sync", errno);
  }
  auto entries = parse_entry_lines(text);
  if (!entries.ok()) return damaged(entries.error().message);
  if (const auto fault = record_.extend(*std::move(entries))) return damaged(fault->text);
  read_bytes_ += text.size();
  lacks_line_end_ = !text.ends_with('\n');
  return {};
}

base::Result<Entry> Folder::sign(const Lock& /*lock*/, const Entry::Body& body,
                                 base::Time now) const {
  ZKP_TRY(Entry entry, Entry::sign(body, &record_.entries().back(), now, key_));
  if (const auto fault = record_.find_fault(entry)) {
    return base::Error{base::ErrorCode::conflict, "the record cannot go on: " + fault->text};
  }
  return entry;
}

base::Status Folder::write(const Lock& /*lock*/, const Entry& entry) const {
  const std::filesystem::path path = public_path() / kRecordFile;
  const base::Descriptor file = base::open_file(path, base::Opening::append, base::kPublicFileMode);
  if (file.get() < 0) return base::file_error(path, "open", errno);
  if (!base::resize(file, read_bytes_)) return base::file_error(path, "shorten", errno);
  const std::string line = (lacks_line_end_ ? "\n" : "") + entry.json().dump() + "\n";
  base::Status written = base::write_all(file, base::as_bytes(line), path);
  if (written.ok() && base::file_calls().fsync(file.get()) != 0) {
    written = base::file_error(path, "sync", errno);
  }
  if (!written.ok()) {
    base::resize(file, read_bytes_);
    return written;
  }
  // If this fails, mend_record() catches up.
  const std::filesystem::path copy = spare_path() / kRecordFile;
  if (const auto spare = base::status_of(copy); spare && spare->size_bytes == read_bytes_) {
    (void)base::write_all(base::open_file(copy, base::Opening::append, base::kPublicFileMode),
                          base::as_bytes(line), copy);
  }
  return {};
}

base::Status Folder::append(const Lock& lock, const Entry::Body& body, base::Time now) {
  ZKP_TRY(const Entry entry, sign(lock, body, now));
  ZKP_CHECK(write(lock, entry));
  return refresh(lock);
}

std::string Folder::contributor_of_login(std::string_view login) const {
  base::Sha256Stream hash;
  hash.update(key_.reveal());
  hash.update(base::as_bytes(login));
  return contributor_of(base::to_hex(hash.finish()));
}

std::filesystem::path find_public_folder(const std::filesystem::path& path) {
  if (path.filename() == kRecordFile) return path.parent_path();
  return base::status_of(path / kRecordFile) ? path : path / Folder::kPublic;
}

}  // namespace zkp::ceremony
