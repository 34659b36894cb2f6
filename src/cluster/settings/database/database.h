#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>

#include <CLI/CLI.hpp>

#include "cluster/store/artifact_store.h"
#include "cluster/store/store.h"

// Declares the settings for the cluster's PostgreSQL database, and connects to it.
namespace zkp::cluster::settings {

// Removes a byte order mark and trailing line breaks. A connection string often comes from a file,
// such as a Kubernetes Secret, to which an editor has added them.
std::string trim_connection(std::string connection);

void add_database_setting(CLI::App& app, std::string& connection);
void add_unverified_database_switch(CLI::App& app, bool& allows_unverified);

// Fails with invalid_argument if the connection could be intercepted, because libpq would not
// verify a host on another machine. With `allows_unverified`, it only logs a warning.
base::Status check_database(const std::string& connection, bool allows_unverified);

// Repeats a step of a program's start every second while the database is unreachable. Returns other
// errors immediately, and `cancelled` after a stop request.
base::Status wait_for_database(const std::stop_token& stop,
                               const std::function<base::Status()>& step);
// Works like wait_for_database(), for a step that returns a value.
template <class Step>
auto from_database(const std::stop_token& stop, const Step& step) -> decltype(step()) {
  std::optional<decltype(step())> result;
  ZKP_CHECK(wait_for_database(stop, [&]() -> base::Status {
    if (result.emplace(step()).ok()) return {};
    return result->error();
  }));
  return *std::move(result);
}

base::Result<std::unique_ptr<store::Store>> open_database(const std::string& connection,
                                                          const std::stop_token& stop);

}  // namespace zkp::cluster::settings
