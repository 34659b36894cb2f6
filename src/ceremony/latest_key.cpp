#include "ceremony/latest_key.h"

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/log/log.h"
#include "base/os/file_calls.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"

namespace zkp::ceremony {
namespace {

// Works like digest_of(). A bad sector would kill a process that maps it, and here means data_loss.
base::Result<FileDigest> read_digest(const base::File& file, const prover::Job& job,
                                     const base::Append& copy) {
  constexpr std::size_t kPieceBytes = 1 << 20;
  base::Bytes buffer(kPieceBytes);
  base::Sha256Stream hash;
  for (std::uint64_t offset = 0;;) {
    if (job.stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "interrupted"};
    const auto size = file.read(offset, buffer);
    if (!size.ok()) return base::Error{base::ErrorCode::data_loss, size.error().message};
    if (*size == 0) return FileDigest{base::to_hex(hash.finish()), offset};
    const base::ByteView piece = base::ByteView(buffer).first(*size);
    hash.update(piece);
    if (copy) ZKP_CHECK(copy(piece));
    offset += *size;
  }
}

}  // namespace

LatestKey LatestKey::of(const Folder& folder, std::size_t circuit, std::size_t further) {
  const Record& record = folder.record();
  const FileNames names(record.beginning(), circuit);
  const Record::Entries entries = record.contributions_to(circuit);
  const std::size_t count = entries.size() + further;
  LatestKey key{.published = folder.public_path() / names.after(count),
                .spare = folder.spare_path() / names.after(count),
                .digest = {},
                .obsolete = {}};
  if (further == 0) {
    key.digest =
        count == 0 ? record.circuits()[circuit].first : entries.back()->as<Contribution>()->file;
  }
  if (count > 0) key.obsolete.push_back(folder.spare_path() / names.after(count - 1));
  if (count > 2) key.obsolete.push_back(folder.public_path() / names.after(count - 2));
  return key;
}

base::Status LatestKey::mend(const prover::Job& job) const {
  if (!digest) return {};
  ZKP_TRY(const bool is_published, has_digest(published, *digest, job));
  ZKP_TRY(const bool has_spare, has_digest(spare, *digest, job));
  if (!is_published && !has_spare) {
    return base::Error{
        base::ErrorCode::data_loss,
        fmt::format("{} is missing or damaged, and so is its spare copy. Put a file with the "
                    "SHA-256 {} in its place, or restore a backup",
                    published.string(), digest->sha256)};
  }
  if (is_published && has_spare) return {};
  const std::filesystem::path &good = is_published ? published : spare,
                              &bad = is_published ? spare : published;
  if (!is_published || base::status_of(spare))
    base::log_error("{} is damaged, and is restored from {}", bad.string(), good.string());
  ZKP_TRY(const auto file, base::File::open(good));
  base::Status copied = base::make_folder(bad.parent_path());
  if (copied.ok()) copied = copy_checked(file, digest, bad, job);
  if (copied.ok() || !is_published) return copied;
  base::log_warning("The latest key has no spare copy: {}", copied.error().message);
  return {};
}

base::Result<FileDigest> LatestKey::write_spare(base::ByteView mapped,
                                                const prover::Job& job) const {
  ZKP_CHECK(base::make_folder(spare.parent_path()));
  base::remove_name(spare);
  ZKP_TRY(auto file, base::NewFile::resume(spare));
  auto written = digest_of(mapped, job, [&](base::ByteView piece) { return file.append(piece); });
  if (!written.ok()) base::remove_name(spare);
  return written;
}

base::Result<bool> has_digest(const std::filesystem::path& path, const FileDigest& digest,
                              const prover::Job& job) {
  const auto file = base::File::open(path);
  if (!file.ok() || file->size_bytes() != digest.size_bytes) return false;
  const auto found = read_digest(*file, job, {});
  if (!found.ok() && found.error().code == base::ErrorCode::cancelled) return found.error();
  return found.ok() && *found == digest;
}

base::Status copy_checked(const base::File& from, const std::optional<FileDigest>& digest,
                          const std::filesystem::path& to, const prover::Job& job) {
  ZKP_TRY(auto file, base::NewFile::create_unlisted(to, base::kPublicFileMode));
  ZKP_TRY(const FileDigest found,
          read_digest(from, job, [&](base::ByteView piece) { return file.append(piece); }));
  if (!digest || found == *digest) return file.save();
  return base::Error{base::ErrorCode::data_loss,
                     fmt::format("{} is damaged: the record gives it the SHA-256 {}",
                                 to.filename().string(), digest->sha256)};
}

}  // namespace zkp::ceremony
