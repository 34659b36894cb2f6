#include "ceremony/latest_key.h"

#include <fmt/format.h>

#include "base/log/log.h"
#include "base/os/file_calls.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"

namespace zkp::ceremony {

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
  ZKP_TRY(const auto file, base::MappedFile::open(good));
  base::Status copied = base::make_folder(bad.parent_path());
  if (copied.ok()) copied = copy_checked(file.bytes(), digest, bad, job);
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

base::Result<bool> has_digest(const std::filesystem::path& file, const FileDigest& digest,
                              const prover::Job& job) {
  const auto mapped = base::MappedFile::open(file);
  if (!mapped.ok() || mapped->bytes().size() != digest.size_bytes) return false;
  ZKP_TRY(const FileDigest found, digest_of(mapped->bytes(), job));
  return found == digest;
}

base::Status copy_checked(base::ByteView mapped, const std::optional<FileDigest>& digest,
                          const std::filesystem::path& to, const prover::Job& job) {
  ZKP_TRY(auto file, base::NewFile::create_unlisted(to, base::kPublicFileMode));
  ZKP_TRY(const FileDigest found,
          digest_of(mapped, job, [&](base::ByteView piece) { return file.append(piece); }));
  if (!digest || found == *digest) return file.save();
  return base::Error{base::ErrorCode::data_loss,
                     fmt::format("{} is damaged: the record gives it the SHA-256 {}",
                                 to.filename().string(), digest->sha256)};
}

}  // namespace zkp::ceremony
