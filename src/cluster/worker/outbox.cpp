#include "cluster/worker/outbox.h"

#include <fmt/format.h>

#include "base/log/log.h"
#include "base/os/file.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"

namespace zkp::cluster::worker {
namespace {

constexpr std::string_view kSuffix = ".result";

base::Result<std::pair<AttemptRef, AttemptResult>> read_result(const std::filesystem::path& file) {
  ZKP_TRY(const std::string bytes, base::read_file(file));
  v1::WorkerEvent event;
  if (!event.ParseFromString(bytes)) {
    return base::Error{base::ErrorCode::data_loss, "expected a WorkerEvent"};
  }
  return worker::read_result(std::move(event));
}

}  // namespace

base::Result<Outbox> Outbox::open(const std::filesystem::path& folder) {
  ZKP_CHECK(base::make_folder(folder));
  ZKP_CHECK(base::remove_unfinished_files(folder));
  return Outbox(folder);
}

std::map<AttemptRef, AttemptResult> Outbox::read() const {
  std::map<AttemptRef, AttemptResult> results;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder_, error)) {
    if (entry.path().extension() != kSuffix) continue;
    auto result = read_result(entry.path());
    if (result.ok()) {
      results.insert(*std::move(result));
    } else {
      base::log_warning("{} is not sent, and stays: {}", entry.path().string(),
                        result.error().message);
    }
  }
  return results;
}

base::Status Outbox::write(const AttemptRef& ref, const AttemptResult& result) const {
  const std::string bytes = write_result(ref, result).SerializeAsString();
  return base::write_file(file_of(ref), base::as_bytes(bytes));
}

void Outbox::remove(const AttemptRef& ref) const {
  std::error_code error;
  std::filesystem::remove(file_of(ref), error);
}

void Outbox::probe() const {
  const std::filesystem::path file = folder_ / "probe";
  if (!base::write_file(file, base::as_bytes(kSuffix)).ok()) return;
  std::error_code error;
  std::filesystem::remove(file, error);
}

std::filesystem::path Outbox::file_of(const AttemptRef& ref) const {
  return folder_ / fmt::format("{}-{}{}", ref.task.to_string(), ref.attempt.value, kSuffix);
}

}  // namespace zkp::cluster::worker
