#include "prover/witness/saved/steps_file.h"

#include <algorithm>

#include "base/hex.h"
#include "base/os/file.h"
#include "base/os/new_file.h"
#include "prover/witness/unrolled/stored_steps.h"

namespace zkp::prover::witness::inline ZKP_CURVE {
namespace {

using base::Bytes;
using base::ByteView;

constexpr std::string_view kSuffix = ".steps";

std::filesystem::path path_of(const std::filesystem::path& folder,
                              const base::Sha256Digest& program) {
  return folder / (base::to_hex(program) + std::string(kSuffix));
}

}  // namespace

base::Status save_steps(const std::filesystem::path& folder, const base::Sha256Digest& program,
                        const Steps& steps) {
  base::ArrayWriter arrays;
  write_steps(steps, arrays);
  Bytes content = std::move(arrays).to_bytes();
  const base::Sha256Digest checksum = base::sha256(content);
  content.insert(content.end(), checksum.begin(), checksum.end());
  return base::write_file(path_of(folder, program), content, base::kPrivateFileMode);
}

void trim_steps(const std::filesystem::path& folder, std::uint64_t max_bytes) {
  struct File {
    std::filesystem::file_time_type used;
    std::uint64_t bytes;
    std::filesystem::path path;
  };
  std::error_code error;
  std::vector<File> files;
  std::uint64_t sum = 0;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    if (entry.path().extension() != kSuffix) continue;
    const std::uint64_t bytes = entry.file_size(error);
    if (error) continue;
    files.push_back({entry.last_write_time(error), bytes, entry.path()});
    sum += bytes;
  }
  std::ranges::sort(files, {}, &File::used);
  for (auto file = files.begin(); sum > max_bytes && file != files.end(); ++file) {
    std::filesystem::remove(file->path, error);
    sum -= file->bytes;
  }
}

base::Result<std::shared_ptr<const Steps>> load_steps(const std::filesystem::path& folder,
                                                      const base::Sha256Digest& program) {
  const std::filesystem::path path = path_of(folder, program);
  ZKP_TRY(const auto file, base::MappedFile::open(path));
  const base::Error damaged{base::ErrorCode::data_loss, path.native() + ": it is damaged"};
  const ByteView bytes = file.bytes();
  if (bytes.size() < sizeof(base::Sha256Digest)) return damaged;
  const ByteView content = bytes.first(bytes.size() - sizeof(base::Sha256Digest));
  if (!std::ranges::equal(base::sha256(content), bytes.subspan(content.size()))) return damaged;
  base::ArrayReader arrays(content);
  auto steps = read_steps(arrays);
  if (!steps || !arrays.is_complete()) return damaged;
  base::touch(path);  // trim_steps() evicts files in the order of this time.
  return steps;
}

}  // namespace zkp::prover::witness::inline ZKP_CURVE
