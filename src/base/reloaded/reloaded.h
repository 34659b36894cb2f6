#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "base/log/log.h"
#include "base/os/file.h"
#include "base/result.h"

namespace zkp::base {

// Holds a value that is read from files, and is read again whenever they have changed. This lets a
// process use a new certificate without a restart. This class is thread-safe.
template <class T>
class Reloaded {
 public:
  using Read = std::function<Result<T>()>;

  // Reads the first value. `read` is called by one thread at a time.
  static Result<std::unique_ptr<Reloaded>> open(std::vector<std::filesystem::path> files,
                                                Read read) {
    std::string stamp = stamp_of(files);  // This comes first, so that no change is missed.
    ZKP_TRY(T first, read());
    return std::unique_ptr<Reloaded>(
        new Reloaded(std::move(files), std::move(read), std::move(stamp), std::move(first)));
  }

  // Returns the value. If changed files cannot be read, logs that once and keeps the old value.
  std::shared_ptr<const T> current() {
    const std::lock_guard lock(mutex_);
    std::string stamp = stamp_of(files_);
    if (stamp == stamp_) return value_;
    stamp_ = std::move(stamp);
    Result<T> changed = read_();
    if (changed.ok()) {
      value_ = std::make_shared<const T>(std::move(changed).value());
      log_info("Using the new content of {}", files_.front().string());
    } else {
      log_warning("Files have changed, but the previous content stays in use: {}",
                  changed.error().message);
    }
    return value_;
  }

 private:
  Reloaded(std::vector<std::filesystem::path> files, Read read, std::string stamp, T first)
      : files_(std::move(files)),
        read_(std::move(read)),
        stamp_(std::move(stamp)),
        value_(std::make_shared<const T>(std::move(first))) {}

  const std::vector<std::filesystem::path> files_;
  const Read read_;
  std::mutex mutex_;
  std::string stamp_;  // The stamp identifies the files that were read last, even if that failed.
  std::shared_ptr<const T> value_;
};

}  // namespace zkp::base
