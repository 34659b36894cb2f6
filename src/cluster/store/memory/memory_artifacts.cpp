#include "cluster/store/memory/memory_artifacts.h"

#include <algorithm>
#include <atomic>
#include <map>
#include <mutex>

#include <fmt/format.h>

#include "base/crypto/sha256.h"

namespace zkp::cluster::store {
namespace {

class MemoryArtifacts final : public ArtifactStore {
 public:
  explicit MemoryArtifacts(int failing_uploads) : failing_uploads_(failing_uploads) {}

  base::Result<std::unique_ptr<Upload>> begin() override {
    if (failing_uploads_-- > 0) {
      return base::Error{base::ErrorCode::unavailable, "the database is unreachable"};
    }
    return std::unique_ptr<Upload>(std::make_unique<MemoryUpload>(*this));
  }

  base::Status touch(const std::string& digest) override {
    const std::lock_guard lock(mutex_);
    const auto file = files_.find(digest);
    if (file == files_.end()) return not_found(digest);
    file->second.used_at = base::SystemClock().now();
    return {};
  }

  base::Result<std::size_t> remove_unused(const std::set<std::string>& used,
                                          base::Time before) override {
    const std::lock_guard lock(mutex_);
    return std::erase_if(files_, [&](const auto& file) {
      return !used.contains(file.first) && file.second.used_at < before;
    });
  }

  base::Status remove(const std::string& digest, base::Time before) override {
    const std::lock_guard lock(mutex_);
    const auto file = files_.find(digest);
    if (file != files_.end() && file->second.used_at < before) files_.erase(file);
    return {};
  }

  base::Status put_part(const task::TaskId& upload, std::size_t number,
                        base::ByteView bytes) override {
    const std::lock_guard lock(mutex_);
    parts_[upload].emplace(number, std::make_shared<const base::Bytes>(bytes.begin(), bytes.end()));
    return {};
  }

  base::Result<std::set<std::size_t>> parts_of(const task::TaskId& upload) override {
    const std::lock_guard lock(mutex_);
    std::set<std::size_t> numbers;
    if (!parts_.contains(upload)) return numbers;
    for (const auto& part : parts_.at(upload)) numbers.insert(part.first);
    return numbers;
  }

  base::Result<std::set<task::TaskId>> uploads_with_parts() override {
    const std::lock_guard lock(mutex_);
    std::set<task::TaskId> uploads;
    for (const auto& upload : parts_) uploads.insert(upload.first);
    return uploads;
  }

  base::Status remove_parts(const task::TaskId& upload) override {
    const std::lock_guard lock(mutex_);
    parts_.erase(upload);
    return {};
  }

  base::Result<std::uint64_t> size_bytes(const std::string& digest) override {
    ZKP_TRY(const auto file, find(digest));
    return file->size();
  }

  base::Result<base::Bytes> read(const std::string& digest, std::uint64_t offset,
                                 std::size_t max) override {
    ZKP_TRY(const auto file, find(digest));
    const base::ByteView rest = base::ByteView(*file).subspan(std::min(offset, file->size()));
    const base::ByteView piece = rest.first(std::min(max, rest.size()));
    return base::Bytes(piece.begin(), piece.end());
  }

 private:
  struct File {
    std::shared_ptr<const base::Bytes> bytes;
    // When the file was last stored or touched.
    base::Time used_at;
  };

  class MemoryUpload final : public Upload {
   public:
    explicit MemoryUpload(MemoryArtifacts& owner) : owner_(owner) {}
    base::Status append(base::ByteView piece) override {
      bytes_.insert(bytes_.end(), piece.begin(), piece.end());
      return {};
    }
    base::Result<std::string> finish() override {
      std::string digest = base::digest_name(base::sha256(bytes_));
      const std::lock_guard lock(owner_.mutex_);
      owner_.files_[digest] = {std::make_shared<const base::Bytes>(std::move(bytes_)),
                               base::SystemClock().now()};
      return digest;
    }

   private:
    MemoryArtifacts& owner_;
    base::Bytes bytes_;
  };

  base::Result<std::shared_ptr<const base::Bytes>> find(const std::string& digest) {
    const std::lock_guard lock(mutex_);
    const auto file = files_.find(digest);
    if (file != files_.end()) return file->second.bytes;
    const auto part = parse_part_name(digest);
    if (part && parts_.contains(part->upload) && parts_.at(part->upload).contains(part->number)) {
      return parts_.at(part->upload).at(part->number);
    }
    return not_found(digest);
  }
  static base::Error not_found(const std::string& digest) {
    return {base::ErrorCode::not_found, fmt::format("there is no artifact {}", digest)};
  }

  std::atomic<int> failing_uploads_;
  std::mutex mutex_;
  std::map<std::string, File> files_;
  std::map<task::TaskId, std::map<std::size_t, std::shared_ptr<const base::Bytes>>> parts_;
};

}  // namespace

std::unique_ptr<ArtifactStore> make_memory_artifacts(int failing_uploads) {
  return std::make_unique<MemoryArtifacts>(failing_uploads);
}

std::string store_file(ArtifactStore& artifacts, base::ByteView file) {
  const auto upload = artifacts.begin().value();
  ZKP_ASSERT(upload->append(file).ok());
  return upload->finish().value();
}

}  // namespace zkp::cluster::store
