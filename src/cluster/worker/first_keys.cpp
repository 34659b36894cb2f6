#include "cluster/worker/first_keys.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/os/file.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"

namespace zkp::cluster::worker {

std::filesystem::path FirstKeys::file_of(const statement::Shape& circuit) const {
  std::string name = circuit.id();  // An example is merkle_tree/3,2.
  std::ranges::replace(name, '/', ':');
  return folder_ / name;
}

base::Result<bool> FirstKeys::forget(const statement::Shape& circuit) {
  std::error_code error;
  const bool had_key = std::filesystem::remove(file_of(circuit), error);
  if (!error) return had_key;
  return base::Error{
      base::ErrorCode::failed_precondition,
      fmt::format("{}: cannot remove: {}", file_of(circuit).string(), error.message())};
}

base::Status FirstKeys::check(const statement::Shape& circuit, const std::string& key_digest) {
  const std::filesystem::path file = file_of(circuit);
  const std::lock_guard lock(mutex_);
  const auto first = base::read_file(file);
  if (!first.ok()) {
    if (first.error().code != base::ErrorCode::not_found) return first.error();
    ZKP_CHECK(base::make_folder(folder_));
    return base::write_file(file, base::as_bytes(key_digest));
  }
  if (*first == key_digest) return {};
  return base::Error{
      base::ErrorCode::conflict,
      fmt::format("{} has the key {}, but had {} before, so this worker does not decrypt inputs "
                  "for it. If an operator has replaced the key or the database, run `zkp worker "
                  "forget-key {}` on this machine",
                  circuit.id(), key_digest, *first, circuit.id())};
}

}  // namespace zkp::cluster::worker
