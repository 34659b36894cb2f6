#include "cli/program/settings_file.h"

#include <algorithm>
#include <iterator>
#include <map>

#include <fmt/format.h>

#include "base/text/strings.h"
#include "files/text_encoding.h"

namespace zkp::cli {
namespace {

constexpr std::string_view kNameCharacters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";

// CLI11 takes the errors of a reader only as exceptions.
[[noreturn]] void refuse(std::size_t line, std::string_view cause) {
  throw CLI::ConfigError(fmt::format("--config: line {}: {}", line, cause));
}

base::SecretBytes text_of(std::istream& file) {
  constexpr std::streamsize kMaxBytes = 1 << 20;
  std::string bytes(kMaxBytes + 1, '\0');
  file.read(bytes.data(), kMaxBytes + 1);
  if (file.bad()) throw CLI::ConfigError("--config: cannot read the file");
  if (file.gcount() > kMaxBytes) throw CLI::ConfigError("--config: want at most 1 MiB");
  bytes.resize(static_cast<std::size_t>(file.gcount()));
  auto text = files::to_utf8(base::as_bytes(bytes));
  if (!text.ok()) throw CLI::ConfigError("--config: " + text.error().message);
  return *std::move(text);
}

// Returns the length of the quoted text at the start, with both quotes, or 0 if there is none.
std::size_t quoted_length(std::string_view text) {
  const bool is_quoted = text.starts_with('"') || text.starts_with('\'');
  return is_quoted ? text.find(text.front(), 1) + 1 : 0;  // Without an end, npos + 1 gives 0.
}

std::string without_quotes(std::string_view text) {
  const bool is_quoted = !text.empty() && quoted_length(text) == text.size();
  return std::string(is_quoted ? text.substr(1, text.size() - 2) : text);
}

// Returns what follows the equals sign, without a comment and the spaces around it.
std::string_view value_in(std::string_view rest) {
  const std::size_t from = std::min(rest.find_first_not_of(" \t"), rest.size());
  const std::size_t quoted = quoted_length(rest.substr(from));
  const std::size_t plain = quoted == 0 ? 0 : from + quoted;
  return base::trimmed(rest.substr(0, std::min(rest.find(" #", plain), rest.find("\t#", plain))));
}

// Commas or spaces separate the items of a list, which may be in brackets as in TOML.
std::vector<std::string> items_of(std::string list) {
  if (list.starts_with('[') && list.ends_with(']')) list = list.substr(1, list.size() - 2);
  std::ranges::replace(list, ',', ' ');
  std::vector<std::string> items;
  for (const std::string_view item : base::split(list, ' ')) {
    if (!base::trimmed(item).empty()) items.push_back(without_quotes(base::trimmed(item)));
  }
  return items;
}

class SettingsFile final : public CLI::Config {
 public:
  explicit SettingsFile(const CLI::App& program) : program_(program) {}

  std::string to_config(const CLI::App*, bool, bool, std::string) const override { return {}; }

  std::vector<CLI::ConfigItem> from_config(std::istream& file) const override {
    const base::SecretBytes text = text_of(file);
    std::map<std::string, std::vector<std::string>> values;
    std::size_t number = 0;
    for (std::string_view line : base::split(base::as_text(text.reveal()), '\n')) {
      ++number;
      line = base::trimmed(line);
      if (line.contains('\r')) refuse(number, "want lines that end in LF or CRLF, got CR alone");
      if (line.empty() || line.starts_with('#') || line.starts_with(';')) continue;
      const CLI::Option& option = option_of(line, number);
      const std::size_t equals = line.find('=');
      const std::string value =
          equals == line.npos ? "true" : without_quotes(value_in(line.substr(equals + 1)));
      // CLI11 would take an empty number for 0, and an empty switch for true.
      if (value.empty() && !option.get_type_name().starts_with("TEXT"))
        refuse(number, "want a value for " + option.get_single_name());
      std::vector<std::string>& items = values[option.get_single_name()];
      if (option.get_items_expected_max() > 1 && !value.empty()) {
        std::ranges::move(items_of(value), std::back_inserter(items));
      } else if (items.empty()) {
        items = {value};
      } else {
        refuse(number, option.get_single_name() + " is set on an earlier line too");
      }
    }
    std::vector<CLI::ConfigItem> settings;
    for (auto& [name, items] : values) {
      if (!items.empty()) settings.push_back({{}, name, std::move(items)});
    }
    return settings;
  }

 private:
  // A setting goes by the name of its option or of its variable. Only a switch needs no value.
  [[nodiscard]] const CLI::Option& option_of(std::string_view line, std::size_t number) const {
    const std::string name(base::trimmed(line.substr(0, line.find('='))));
    const CLI::Option* option = nullptr;
    const bool is_name = !name.empty() && name.find_first_not_of(kNameCharacters) == name.npos;
    if (is_name) option = program_.get_option_no_throw("--" + name);
    if (is_name && option == nullptr) option = program_.get_option_no_throw(name);
    if (option != nullptr && (line.contains('=') || option->get_expected_min() == 0))
      return *option;
    refuse(number,
           is_name && line.contains('=') ? "there is no setting " + name : "want `name = value`");
  }

  const CLI::App& program_;
};

}  // namespace

std::shared_ptr<CLI::Config> settings_file_format(const CLI::App& program) {
  return std::make_shared<SettingsFile>(program);
}

}  // namespace zkp::cli
