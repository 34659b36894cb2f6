#include "project/starter.h"

#include "base/os/file_calls.h"
#include "base/os/new_file.h"

namespace zkp::project {

base::Result<std::vector<std::filesystem::path>> write_starter(
    const std::filesystem::path& folder) {
  // The names are in the order of starter_texts(). zkp.toml is the last, and makes it a project.
  std::vector<std::filesystem::path> paths = {"circuits/factors.circom", "inputs/factors.json",
                                              "tests/factors.toml", "zkp.toml"};
  ZKP_ASSERT(paths.size() == starter_texts().size());
  for (std::size_t i = paths.size(); i-- > 0;) {
    paths[i] = (folder / paths[i]).lexically_normal();
    const auto present = base::read_file(paths[i]);
    if (!base::status_of(paths[i]) || (present.ok() && *present == starter_texts()[i])) continue;
    return base::Error{base::ErrorCode::conflict, paths[i].string() + " exists already"};
  }
  for (std::size_t i = 0; i < paths.size(); ++i) {
    std::error_code error;
    if (paths[i].has_parent_path())
      std::filesystem::create_directories(paths[i].parent_path(), error);
    if (error) return base::file_error(paths[i].parent_path(), "make the folder", error.value());
    ZKP_TRY(auto file, base::NewFile::create_unlisted(paths[i], base::kPublicFileMode));
    ZKP_CHECK(file.append(base::as_bytes(starter_texts()[i])));
    ZKP_CHECK(file.save());
  }
  return paths;
}

}  // namespace zkp::project
