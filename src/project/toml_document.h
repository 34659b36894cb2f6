#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "base/result.h"

namespace zkp::project {

// A TOML file as JSON, with the line of each value. Errors begin with the file's name and a line.
struct TomlDocument {
  static constexpr std::size_t kMaxBytes = 16 << 20;

  // The file may be in UTF-16 or have a byte order mark. Fractions and dates are refused.
  static base::Result<TomlDocument> read(const std::filesystem::path& path);
  static base::Result<TomlDocument> parse(std::string_view text, std::string name);

  // Returns a text such as "zkp.toml:12", for the value or else the nearest one around it.
  [[nodiscard]] std::string place_of(nlohmann::json::json_pointer pointer) const;

  std::string name;
  nlohmann::json root = {};
  std::map<std::string, std::uint32_t> lines =
      {};  // By JSON pointer. Elements of lists of numbers have none.
};

// Reads the keys of one table, and keeps the first error. A wrong value reads like a missing one.
class TomlTable {
 public:
  // REQUIRES: both arguments outlive this table and all that come from it.
  TomlTable(const TomlDocument& document, base::Status& status)
      : TomlTable(document, status, nlohmann::json::json_pointer()) {}

  [[nodiscard]] std::vector<std::string> keys() const;
  void refuse_keys_other_than(const std::vector<std::string>& known) const;

  // Returns null if the key is missing.
  [[nodiscard]] const nlohmann::json& value(const std::string& key) const;
  [[nodiscard]] bool has(const std::string& key) const { return !value(key).is_null(); }
  [[nodiscard]] std::string text(const std::string& key, std::string usual = {}) const;
  // A single text counts as a list.
  [[nodiscard]] std::vector<std::string> texts(const std::string& key) const;
  [[nodiscard]] TomlTable table(const std::string& key) const;
  [[nodiscard]] std::vector<TomlTable> tables(const std::string& key) const;

  [[nodiscard]] std::string place() const { return document_.place_of(pointer_); }
  void fail(const std::string& key, std::string_view problem) const;

 private:
  TomlTable(const TomlDocument& document, base::Status& status,
            nlohmann::json::json_pointer pointer)
      : document_(document), status_(status), pointer_(std::move(pointer)) {}

  const TomlDocument& document_;
  base::Status& status_;
  nlohmann::json::json_pointer pointer_;
};

}  // namespace zkp::project
