#include "apps/zkp/powersoftau/powersoftau_run.h"

#include <algorithm>

#include "base/os/resources.h"
#include "base/size.h"
#include "cli/output_files/kept_contributions.h"

namespace zkp::apps {

using tools::trusted_setup::MemoryPlan;

void PowersLimits::declare(CLI::App& command) {
  constexpr std::uint64_t kMaxMb = std::uint64_t{1} << 30;
  command
      .add_option("--memory-mb", memory_mb,
                  "Memory that it may take, in MiB (default: half of the machine's, at most 4096)")
      ->check(CLI::Range(MemoryPlan::kMinBytes >> 20, kMaxMb));
  command.add_option("--threads", threads, "Threads (default: all cores)")
      ->check(CLI::Range(1, 1024));
}

MemoryPlan PowersLimits::plan() const {
  constexpr std::uint64_t kMaxByDefault = std::uint64_t{4096} << 20;
  const base::Resources& machine = base::usable_resources();
  const std::uint64_t usual =
      std::clamp(machine.memory_bytes / 2, MemoryPlan::kMinBytes, kMaxByDefault);
  return {memory_mb == 0 ? usual : memory_mb << 20,
          threads == 0 ? machine.cores : std::min(threads, machine.cores)};
}

base::Result<PtauOutput> PtauOutput::open(const std::string& path,
                                          const std::vector<std::string>& inputs,
                                          const PowersRun& run, const std::string& continued) {
  namespace fs = std::filesystem;
  const cli::Output wanted{.path = path, .kind = Kind::ptau, .continued = continued};
  ZKP_TRY(auto checked, cli::OutputFiles::open({wanted}, inputs, run.job.stop));
  PtauOutput output(std::move(checked));
  std::error_code missing;
  if (output.messages() != stdout || fs::is_other(path, missing)) return output;
  fs::path file = path;
  while (fs::is_symlink(file, missing)) file = file.parent_path() / fs::read_symlink(file, missing);
  output.file_ = file;
  return output;
}

std::filesystem::path PtauOutput::temporary_folder() {
  std::error_code unusable;
  const std::filesystem::path folder = std::filesystem::temp_directory_path(unusable);
  return unusable ? "/tmp" : folder;
}

PtauOutput::Record PtauOutput::save(const std::function<Record(base::NewFile&)>& write) {
  ZKP_TRY(auto ptau, file_ ? base::NewFile::create_unlisted(*file_, base::kPublicFileMode)
                           : base::NewFile::create_unnamed(temporary_folder()));
  ZKP_TRY(auto record, write(ptau));
  if (file_) {
    const cli::ReplacementLock lock(*file_);
    ZKP_CHECK(cli::keep_contributions(*file_, [&] { return ptau.map(); }, continued()));
    ZKP_CHECK(ptau.save());
    return record;
  }
  ZKP_TRY(const base::MappedFile mapped, ptau.map());
  ZKP_CHECK(stream(ptau.size_bytes(), [&](std::uint64_t offset, std::span<std::uint8_t> piece) {
    std::ranges::copy(mapped.bytes().subspan(base::to_size(offset), piece.size()), piece.begin());
    base::MappedFile::evict(mapped.bytes());
    return base::Status();
  }));
  return record;
}

base::Status PtauOutput::stream(std::uint64_t size_bytes, const Read& read) {
  return checked_.save_pieces([&](std::size_t, const base::Append& append) -> base::Status {
    base::Bytes piece(std::size_t{1} << 20);
    for (std::uint64_t offset = 0; offset < size_bytes; offset += piece.size()) {
      piece.resize(base::to_size(std::min<std::uint64_t>(piece.size(), size_bytes - offset)));
      ZKP_CHECK(read(offset, piece));
      ZKP_CHECK(append(piece));
    }
    return {};
  });
}

}  // namespace zkp::apps
