#include "prover/witness/saved/steps_file.h"

#include <algorithm>
#include <cstring>

#include "base/hex.h"
#include "base/os/file.h"
#include "base/os/new_file.h"

namespace zkp::prover::witness {
namespace {

using base::Bytes;
using base::ByteView;

// Change it whenever the meaning or the layout of a step changes, and with each corrected error in
// this folder.
constexpr std::uint64_t kVersion = 1;
constexpr std::string_view kSuffix = ".steps";

std::filesystem::path path_of(const std::filesystem::path& folder,
                              const base::Sha256Digest& program) {
  return folder / (base::to_hex(program) + std::string(kSuffix));
}

template <class T>
void append(Bytes& out, std::span<const T> values) {
  const std::uint64_t count = values.size();
  const auto* count_bytes = reinterpret_cast<const std::uint8_t*>(&count);
  const auto* bytes = reinterpret_cast<const std::uint8_t*>(values.data());
  out.insert(out.end(), count_bytes, count_bytes + sizeof(count));
  out.insert(out.end(), bytes, bytes + values.size_bytes());
}

class Reader {
 public:
  explicit Reader(ByteView bytes) : rest_(bytes) {}

  template <class T>
  std::vector<T> read() {
    std::uint64_t count = 0;
    if (rest_.size() < sizeof(count)) return fail<T>();
    std::memcpy(&count, rest_.data(), sizeof(count));
    rest_ = rest_.subspan(sizeof(count));
    if (count > rest_.size() / sizeof(T)) return fail<T>();
    std::vector<T> values(count);
    if (count != 0) std::memcpy(values.data(), rest_.data(), count * sizeof(T));
    rest_ = rest_.subspan(count * sizeof(T));
    return values;
  }
  [[nodiscard]] bool is_complete() const { return !failed_ && rest_.empty(); }

 private:
  template <class T>
  std::vector<T> fail() {
    failed_ = true;
    return {};
  }

  ByteView rest_;
  bool failed_ = false;
};

}  // namespace

base::Status save_steps(const std::filesystem::path& folder, const base::Sha256Digest& program,
                        const Steps& steps) {
  Bytes content;
  append(content, std::span<const std::uint64_t>(
                      {kVersion, steps.witness_size, steps.small_places, steps.wide_places}));
  append(content, std::span(steps.inputs));
  append(content, std::span(steps.small_constants));
  append(content, std::span(steps.wide_constants));
  append(content, std::span(steps.steps));
  const base::Sha256Digest checksum = base::sha256(content);
  content.insert(content.end(), checksum.begin(), checksum.end());
  return base::write_file(path_of(folder, program), content, base::kPrivateFileMode);
}

void trim_steps(const std::filesystem::path& folder, std::uint64_t most_bytes) {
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
  for (auto file = files.begin(); sum > most_bytes && file != files.end(); ++file) {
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
  Reader reader(content);
  const auto sizes = reader.read<std::uint64_t>();
  if (sizes.size() != 4 || sizes[0] != kVersion) return damaged;
  auto steps = std::make_shared<Steps>();
  steps->witness_size = static_cast<std::uint32_t>(sizes[1]);
  steps->small_places = static_cast<std::uint32_t>(sizes[2]);
  steps->wide_places = static_cast<std::uint32_t>(sizes[3]);
  steps->inputs = reader.read<Signal>();
  steps->small_constants = reader.read<std::int64_t>();
  steps->wide_constants = reader.read<Limbs>();
  steps->steps = reader.read<Step>();
  if (!reader.is_complete() || !steps->is_valid()) return damaged;
  base::touch(path);  // the time decides what trim_steps() removes first
  return std::shared_ptr<const Steps>(std::move(steps));
}

}  // namespace zkp::prover::witness
