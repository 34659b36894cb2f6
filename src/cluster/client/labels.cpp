#include "cluster/client/labels.h"

#include <fmt/format.h>

#include "base/text/strings.h"
#include "cluster/client/api_client.h"

namespace zkp::cluster::client {

void declare_labels(CLI::App& command, std::vector<std::string>& arguments,
                    const std::string& description) {
  command.add_option("--label", arguments, description + ". It can be repeated")
      ->type_name("KEY=VALUE")
      ->allow_extra_args(false);
}

base::Result<Labels> parse_labels(const std::vector<std::string>& arguments) {
  const auto refusal = [](const std::string& text) {
    return base::Error{base::ErrorCode::invalid_argument, "--label: " + text,
                       base::Reason::wrong_arguments};
  };
  Labels labels;
  for (const std::string& argument : arguments) {
    if (!base::is_utf8(argument)) return refusal("want a text in UTF-8");
    const std::size_t equals = argument.find('=');
    if (equals == std::string::npos) {
      return refusal(fmt::format("want KEY=VALUE, got '{}'", argument));
    }
    const std::string key = argument.substr(0, equals);
    if (!labels.emplace(key, argument.substr(equals + 1)).second) {
      return refusal(fmt::format("a task has one value for each key, but '{}' is repeated", key));
    }
  }
  return labels;
}

std::string label_query(const Labels& labels) {
  std::string query;
  for (const auto& [key, value] : labels) {
    query += "&label=" + encode_path(fmt::format("{}={}", key, value));
  }
  return query;
}

}  // namespace zkp::cluster::client
