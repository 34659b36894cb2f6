#pragma once

#include <filesystem>

#include "base/os/descriptor.h"
#include "ceremony/public_files.h"

namespace zkp::ceremony {

// The folder of a ceremony, which is its only state:
//   public/    the record, the keys and the pages. Any web server can publish it.
//   private/   the key that signs entries, the hashes of invitations, the queue, and in spare/ a
//              second copy of the record and of each latest key.
//
// Several commands may use a folder at the same time. Each reads and changes the record only under
// a Lock. A contribution counts once its entry is in the record, so its file is saved before that.
// This class is not thread-safe, apart from its const functions that do not read the record.
class Folder {
 public:
  static constexpr const char* kPublic = "public";
  static constexpr const char* kPrivate = "private";
  static constexpr const char* kSpare = "spare";
  static constexpr const char* kSigningKeyFile = "signing-key";

  class Lock {
    friend class Folder;
    explicit Lock(base::Descriptor file) : file_(std::move(file)) {}
    base::Descriptor file_;
  };

  // Reads the record. Fails with not_found if this is no ceremony, and data_loss if it is damaged.
  static base::Result<Folder> open(const std::filesystem::path& path);

  [[nodiscard]] std::filesystem::path public_path() const { return path_ / kPublic; }
  [[nodiscard]] std::filesystem::path private_path() const { return path_ / kPrivate; }
  [[nodiscard]] std::filesystem::path spare_path() const { return private_path() / kSpare; }
  [[nodiscard]] const Record& record() const { return record_; }

  // Returns the size of the record's file, as far as it has been read and is on disk.
  [[nodiscard]] std::uint64_t record_bytes() const { return read_bytes_; }

  // Fails with unavailable if another command keeps the lock for longer than `patience`.
  [[nodiscard]] base::Result<Lock> lock(base::Duration patience = std::chrono::seconds(10)) const;
  // Calls mend_record_in(). refresh() reports the damage that remains.
  void mend_record(const Lock& lock) const;
  // Reads the entries that were written since the last call.
  base::Status refresh(const Lock& lock);

  // Makes the next entry. Fails with conflict if the record cannot take it.
  // REQUIRES: refresh() has succeeded under this lock.
  [[nodiscard]] base::Result<Entry> sign(const Lock& lock, const Entry::Body& body,
                                         base::Time now) const;
  // Puts the result of sign() on disk, from where refresh() reads it.
  base::Status write(const Lock& lock, const Entry& entry) const;
  // Calls sign(), write() and refresh().
  base::Status append(const Lock& lock, const Entry::Body& body, base::Time now);

  // Returns a name for a login that nobody else can calculate.
  [[nodiscard]] std::string contributor_of_login(std::string_view login) const;

 private:
  Folder(std::filesystem::path path, base::ed25519::PrivateKey key)
      : path_(std::move(path)), key_(std::move(key)) {}

  std::filesystem::path path_;
  base::ed25519::PrivateKey key_;
  Record record_;
  std::uint64_t read_bytes_ = 0;  // Only an incomplete line can follow these bytes of the record.
  bool lacks_line_end_ = false;
};

// Returns the public part of a ceremony's folder, or the path itself if it is such a part.
std::filesystem::path find_public_folder(const std::filesystem::path& path);

}  // namespace zkp::ceremony
