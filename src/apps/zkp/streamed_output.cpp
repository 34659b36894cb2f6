#include "apps/zkp/streamed_output.h"

#include <filesystem>

namespace zkp::apps {

prover::Job watched_job(const Environment& environment, ProgressLine& progress) {
  return {.kernels = environment.kernels,
          .random = environment.random,
          .stop = environment.stop,
          .progress = progress.listener()};
}

base::Error about_inputs(std::initializer_list<NamedInput> inputs, const base::Error& error) {
  for (const auto& [subject, path] : inputs) {
    if (error.subject == subject) return about_file(path, error);
  }
  return error;
}

base::Status save_streamed(OutputFiles& out, std::initializer_list<NamedInput> inputs,
                           const Environment& environment,
                           const std::function<base::Status(const base::Append&)>& write) {
  const base::Status saved = out.save_pieces([&](std::size_t, const base::Append& append) {
    return write([&](base::ByteView piece) -> base::Status {
      if (!environment.stop.stop_requested()) return append(piece);
      return base::Error{base::ErrorCode::cancelled, "interrupted"};
    });
  });
  return saved.ok() ? saved : about_inputs(inputs, saved.error());
}

std::string with_extension(const std::string& path, std::string_view extension) {
  return std::filesystem::path(path).replace_extension(extension);
}

}  // namespace zkp::apps
