#include "ceremony/public_files.h"

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/os/resources.h"
#include "ceremony/record/limits.h"
#include "files/kind.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/systems.h"
#include "statement/proof_systems.h"

namespace zkp::ceremony {

std::string FileNames::after(std::size_t contributions) const {
  return fmt::format("{}_{:04}{}", stem, contributions, extension);
}

OpenPublicFile files_in(const std::filesystem::path& public_folder) {
  return [public_folder](const std::string& name,
                         std::uint64_t max_bytes) -> base::Result<base::MappedFile> {
    ZKP_TRY(base::MappedFile file, base::MappedFile::open(public_folder / name));
    if (file.bytes().size() <= max_bytes) return file;
    return base::Error{base::ErrorCode::too_large,
                       fmt::format("{} has more than {} bytes", name, max_bytes)};
  };
}

OpenPublicFile refusing_pointers(OpenPublicFile open) {
  return [open = std::move(open)](const std::string& name,
                                  std::uint64_t max_bytes) -> base::Result<base::MappedFile> {
    auto file = open(name, max_bytes);
    if (!file.ok() || files::kind_of(file->bytes()) != files::Kind::lfs_pointer) return file;
    return base::Error{base::ErrorCode::unavailable,
                       name + " is a Git LFS pointer: fetch the file itself with `git lfs pull`",
                       base::Reason::wrong_file};
  };
}

base::Result<std::vector<Entry>> read_entries(const OpenPublicFile& open) {
  ZKP_TRY(const base::MappedFile file, open(kRecordFile, kMaxRecordBytes));
  auto entries = parse_entry_lines(without_torn_line(base::as_text(file.bytes())));
  if (entries.ok() && !entries->empty()) return entries;
  base::Error error = entries.ok()
                          ? base::Error{base::ErrorCode::invalid_argument, "it has no entry"}
                          : entries.error();
  error.message = fmt::format("{}: {}", kRecordFile, error.message);
  return error;
}

base::Result<Record> read_record(const OpenPublicFile& open) {
  ZKP_TRY(std::vector<Entry> entries, read_entries(open));
  Record record;
  if (const auto fault = record.extend(std::move(entries))) {
    return base::Error{base::ErrorCode::data_loss, fmt::format("{}: {}", kRecordFile, fault->text)};
  }
  return record;
}

base::Result<FileDigest> digest_of(base::ByteView mapped, const prover::Job& job,
                                   const base::Append& copy) {
  base::Sha256Stream hash;
  for (base::ByteView rest = mapped; !rest.empty();) {
    if (job.stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "interrupted"};
    const base::ByteView piece = rest.first(std::min(rest.size(), kPieces.max_bytes));
    hash.update(piece);
    if (copy) ZKP_CHECK(copy(piece));
    base::MappedFile::evict(piece);
    rest = rest.subspan(piece.size());
  }
  return FileDigest{base::to_hex(hash.finish()), mapped.size()};
}

base::Result<const turns::Hosting*> hosting_of(const Beginning& beginning) {
  if (const prover::engine::Curve* curve = prover::engine::curve_named(beginning.curve)) {
    return &prover::engine::implementation_for<turns::Hosting>(*curve);
  }
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format("the ceremony is on the curve {}, which this program does not know",
                  beginning.curve),
      base::Reason::unsupported_curve};
}

const prover::tools::CurveTools& tools_of(const turns::Hosting& hosting) {
  return prover::engine::implementation_for<prover::tools::CurveTools>(hosting.curve());
}

base::Status write_first_key(const prover::tools::CurveTools& tools,
                             prover::tools::SetupFiles files, const base::Append& out,
                             const prover::Job& job) {
  files.evict = base::MappedFile::evict;
  const std::uint64_t memory_bytes =
      std::clamp(base::usable_resources().memory_bytes / 2, prover::tools::kMinSetupMemoryBytes,
                 prover::tools::kUsualSetupMemoryBytes);
  ZKP_CHECK(tools.key_setup(prover::engine::system_named(tools.curve(), statement::kGroth16))
                .write_key(files, memory_bytes, out, job));
  return {};
}

}  // namespace zkp::ceremony
