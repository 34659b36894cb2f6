#include "apps/zkp/client/network_names.h"

#include <algorithm>
#include <cctype>
#include <string_view>

#include "cluster/client/api_client.h"

namespace zkp::apps {
namespace {

// Reads the options of the API from these words and from the environment.
std::optional<cluster::client::ApiOptions> api_options_in(std::vector<std::string> words) {
  cluster::client::ApiOptions options;
  CLI::App app;
  app.allow_extras();
  cluster::client::declare_api(app, options);
  std::ranges::reverse(words);  // CLI11 takes the last word first.
  try {
    app.parse(std::move(words));
  } catch (const CLI::ParseError&) {
    return {};
  }
  return options;
}

// Returns whether a shell can insert the name unquoted. A hostile network could inject a command.
bool is_harmless(const cli::Candidate& candidate) {
  return std::ranges::all_of(candidate.text, [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 ||
           std::string_view("_-.@/,").contains(c);
  });
}

}  // namespace

std::vector<cli::Candidate> names_in_network(const std::string& type,
                                             std::vector<std::string> words) {
  const bool circuits = type == kCircuitType;
  if (!circuits && type != kTaskType) return {};
  const auto options = api_options_in(std::move(words));
  if (!options) return {};
  const auto api = cluster::client::ApiClient::open(*options);
  if (!api.ok()) return {};
  const char* const target = circuits ? "/api/v1/circuits?limit=200" : "/api/v1/proof?limit=20";
  const auto answer = api->call_once({.target = target, .timeout_s = 2});
  if (!answer.ok()) return {};
  std::vector<cli::Candidate> names;
  for (const cli::Json& circuit : cli::list_at(*answer, "circuits")) {
    names.push_back({cli::text_at(circuit, "circuit_type"), cli::text_at(circuit, "statement")});
  }
  for (const cli::Json& task : cli::list_at(*answer, "tasks")) {
    names.push_back({cli::text_at(task, "task_id"),
                     cli::text_at(task, "circuit") + ", " + cli::text_at(task, "status")});
  }
  std::erase_if(names, [](const cli::Candidate& name) { return !is_harmless(name); });
  return names;
}

}  // namespace zkp::apps
