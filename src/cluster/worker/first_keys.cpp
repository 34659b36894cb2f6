#include "cluster/worker/first_keys.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/os/file.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"

namespace zkp::cluster::worker {

base::Status FirstKeys::check(const statement::Shape& circuit, const std::string& key_digest) {
  std::string name = circuit.id();  // An example is merkle_tree/3,2.
  std::ranges::replace(name, '/', ':');
  const std::filesystem::path file = folder_ / name;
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
                  "for it. If the cluster has a new database, remove first-keys in its folder",
                  circuit.id(), key_digest, *first)};
}

}  // namespace zkp::cluster::worker
