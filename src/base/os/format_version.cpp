#include "base/os/format_version.h"

#include <charconv>

#include <fmt/format.h>

#include "base/os/file.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"

namespace zkp::base {

Error unknown_format(std::string_view what, std::uint64_t found, std::uint64_t newest) {
  return {ErrorCode::failed_precondition,
          fmt::format("{} has format {}, and this program knows formats up to {}. Use a newer "
                      "program",
                      what, found, newest)};
}

Status check_or_write_folder_format(const std::filesystem::path& folder, std::string_view contents,
                                    std::uint64_t newest) {
  ZKP_CHECK(make_folder(folder));
  const std::filesystem::path file = folder / fmt::format("{}.format", contents);
  const auto text = read_file(file);
  if (!text.ok()) {
    if (text.error().code != ErrorCode::not_found) return text.error();
    return write_file(file, as_bytes(fmt::format("{}\n", newest)));
  }
  std::uint64_t found = 0;
  const char* const end = text->data() + (text->find_last_not_of("\r\n") + 1);
  if (std::from_chars(text->data(), end, found).ptr != end || found == 0) {
    return Error{ErrorCode::failed_precondition,
                 fmt::format("{}: want the number of a format, such as {}", file.string(), newest)};
  }
  if (found <= newest) return {};
  return unknown_format(fmt::format("the {} folder {}", contents, folder.string()), found, newest);
}

}  // namespace zkp::base
