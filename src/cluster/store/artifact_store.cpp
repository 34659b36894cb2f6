#include "cluster/store/artifact_store.h"

#include <charconv>

#include <fmt/format.h>

namespace zkp::cluster::store {

base::Result<std::unique_ptr<ArtifactStore::Upload>> ArtifactStore::begin_if_lost(
    const std::string& /*digest*/) {
  return std::unique_ptr<Upload>();
}

base::Result<std::size_t> ArtifactStore::remove_lost_parts(
    const task::TaskId& /*upload*/, std::optional<std::size_t> /*unreadable*/) {
  return std::size_t{0};
}

base::Result<std::optional<ArtifactStore::Link>> ArtifactStore::link(const std::string& /*name*/,
                                                                     const std::string& /*url*/) {
  return std::optional<Link>();
}

base::Status ArtifactStore::report(const Problem& /*problem*/) { return {}; }

base::Result<std::vector<ArtifactStore::Problem>> ArtifactStore::problems() {
  return std::vector<Problem>();
}

std::string part_name(const task::TaskId& upload, std::size_t number) {
  return fmt::format("part:{}:{}", upload.to_string(), number);
}

std::optional<PartId> parse_part_name(std::string_view name) {
  const std::size_t first = name.find(':'), last = name.rfind(':');
  if (first == last) return std::nullopt;
  const auto upload = task::TaskId::parse(name.substr(first + 1, last - first - 1));
  if (!upload.ok()) return std::nullopt;
  PartId part{.upload = *upload};
  std::from_chars(name.data() + last + 1, name.data() + name.size(), part.number);
  if (part_name(part.upload, part.number) != name) return std::nullopt;
  return part;
}

base::Result<base::Bytes> read_artifact(ArtifactStore& artifacts, const std::string& name) {
  constexpr std::size_t kPieceBytes = 1 << 20;
  ZKP_TRY(const std::uint64_t size, artifacts.size_bytes(name));
  base::Bytes file;
  file.reserve(size);
  while (file.size() < size) {
    ZKP_TRY(const base::Bytes piece, artifacts.read(name, file.size(), kPieceBytes));
    if (piece.empty()) {
      return base::Error{base::ErrorCode::data_loss, "the file is shorter than its size"};
    }
    file.insert(file.end(), piece.begin(), piece.end());
  }
  return file;
}

}  // namespace zkp::cluster::store
