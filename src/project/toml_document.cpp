#include "project/toml_document.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/os/file.h"
#include "base/similar_name.h"
#include "files/about_file.h"
#include "files/text_encoding.h"

namespace zkp::project {

base::Result<TomlDocument> TomlDocument::read(const std::filesystem::path& path) {
  ZKP_TRY(const std::string stored, base::read_file(path, kMaxBytes));
  ZKP_TRY_FILE(const auto text, path.string(), files::to_utf8(base::as_bytes(stored)));
  return parse(base::as_text(text.reveal()), path.string());
}

std::string TomlDocument::place_of(nlohmann::json::json_pointer pointer) const {
  for (; !pointer.empty(); pointer.pop_back()) {
    if (const auto found = lines.find(pointer.to_string()); found != lines.end())
      return fmt::format("{}:{}", name, found->second);
  }
  return name;
}

std::vector<std::string> TomlTable::keys() const {
  std::vector<std::string> names;
  if (!document_.root.contains(pointer_) || !document_.root[pointer_].is_object()) return names;
  for (const auto& member : document_.root[pointer_].items()) names.push_back(member.key());
  return names;
}

void TomlTable::refuse_keys_other_than(const std::vector<std::string>& known) const {
  for (const std::string& key : keys()) {
    if (std::ranges::count(known, key) > 0) continue;
    const std::string similar = base::similar_name(key, known);
    fail(key,
         similar.empty()
             ? fmt::format("there is no such key here. The keys are {}", fmt::join(known, ", "))
             : fmt::format("there is no such key here. Did you mean {}?", similar));
  }
}

const nlohmann::json& TomlTable::value(const std::string& key) const {
  static const nlohmann::json kMissing;
  const bool has_key = document_.root.contains(pointer_) && document_.root[pointer_].contains(key);
  return has_key ? document_.root[pointer_][key] : kMissing;
}

std::string TomlTable::text(const std::string& key, std::string usual) const {
  const nlohmann::json& found = value(key);
  if (found.is_string() && !found.get<std::string>().empty()) return found.get<std::string>();
  if (!found.is_null()) fail(key, "want a text in quotes, which is not empty");
  return usual;
}

std::vector<std::string> TomlTable::texts(const std::string& key) const {
  const nlohmann::json& found = value(key);
  if (!found.is_object() && std::ranges::all_of(found, &nlohmann::json::is_string))
    return {found.begin(), found.end()};
  fail(key, R"(want a list of texts, such as ["a", "b"])");
  return {};
}

TomlTable TomlTable::table(const std::string& key) const {
  if (has(key) && !value(key).is_object()) fail(key, "want a table");
  return {document_, status_, pointer_ / key};
}

std::vector<TomlTable> TomlTable::tables(const std::string& key) const {
  const nlohmann::json& found = value(key);
  std::vector<TomlTable> list;
  if (has(key) && !(found.is_array() && std::ranges::all_of(found, &nlohmann::json::is_object))) {
    fail(key, fmt::format("want tables that each begin with [[{}]]", key));
    return list;
  }
  for (std::size_t i = 0; i < found.size(); ++i)
    list.push_back({document_, status_, pointer_ / key / i});
  return list;
}

void TomlTable::fail(const std::string& key, std::string_view problem) const {
  if (!status_.ok()) return;
  status_ = base::Error{base::ErrorCode::invalid_argument,
                        fmt::format("{}: {}: {}", document_.place_of(pointer_ / key), key, problem),
                        base::Reason::malformed};
}

}  // namespace zkp::project
