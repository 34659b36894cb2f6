#include "apps/zkp/shared/files.h"

#include <filesystem>

namespace zkp::apps {

prover::Job watched_job(const cli::Environment& environment, cli::ProgressLine& progress) {
  return {.kernels = environment.kernels,
          .random = environment.random,
          .stop = environment.stop,
          .progress = progress.listener()};
}

std::string with_extension(const std::string& path, std::string_view extension) {
  return std::filesystem::path(path).replace_extension(extension).string();
}

base::Append until_stopped(const base::Append& append, const std::stop_token& stop) {
  return [&append, stop](base::ByteView piece) -> base::Status {
    if (!stop.stop_requested()) return append(piece);
    return base::Error{base::ErrorCode::cancelled, "interrupted"};
  };
}

}  // namespace zkp::apps
