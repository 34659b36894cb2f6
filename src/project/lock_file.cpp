#include "project/lock_file.h"

#include <fmt/format.h>

namespace zkp::project {
namespace {

constexpr int kLockFormat = 1;

using Digests = std::map<std::string, std::string>;

// TOML has the texts and lists of JSON.
std::string as_toml(const nlohmann::json& value) {
  return value.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

Digests read_digests(const TomlTable& table) {
  Digests digests;
  for (const std::string& name : table.keys()) digests[name] = table.text(name);
  return digests;
}

std::string write_digests(const std::string& table, const Digests& digests) {
  std::string text = "\n[" + table + "]\n";
  for (const auto& [name, digest] : digests) text += as_toml(name) + " = " + as_toml(digest) + "\n";
  return text;
}

void compare_digests(const Digests& locked, const Digests& now, std::string_view article,
                     std::vector<std::string>& lines) {
  for (const auto& [name, digest] : now) {
    const auto old = locked.find(name);
    if (old == locked.end() || old->second != digest)
      lines.push_back(
          fmt::format("{}{} {}", article, name, old == locked.end() ? "is new" : "has changed"));
  }
  for (const auto& [name, digest] : locked) {
    if (!now.contains(name)) lines.push_back(fmt::format("{}{} is no longer used", article, name));
  }
}

}  // namespace

base::Result<LockFile> read_lock(const TomlDocument& document) {
  base::Status status;
  const TomlTable top(document, status);
  if (top.value("format") != kLockFormat)
    top.fail("format",
             fmt::format("want {}. A later version of zkp may have written the file", kLockFormat));
  LockFile lock{.circuits = {}, .setups = read_digests(top.table("setups"))};
  const TomlTable tables = top.table("circuits");
  for (const std::string& name : tables.keys()) {
    const TomlTable table = tables.table(name);
    lock.circuits[name] = {.compiler = table.text("compiler"),
                           .options = table.text("options"),
                           .main_component = table.text("main"),
                           .sources = read_digests(table.table("sources")),
                           .results = read_digests(table.table("results")),
                           .public_signals = table.texts("public_signals")};
  }
  ZKP_CHECK(status);
  return lock;
}

std::string write_lock(const LockFile& lock) {
  std::string text = fmt::format(
      "# `zkp build` writes this file. Commit it, and run `zkp build --locked` in CI.\nformat = "
      "{}\n",
      kLockFormat);
  for (const auto& [name, circuit] : lock.circuits) {
    text += fmt::format("\n[circuits.{}]\ncompiler = {}\noptions = {}\n", name,
                        as_toml(circuit.compiler), as_toml(circuit.options));
    if (!circuit.main_component.empty()) text += "main = " + as_toml(circuit.main_component) + "\n";
    text += "public_signals = [\n";
    for (const std::string& signal : circuit.public_signals) text += "  " + as_toml(signal) + ",\n";
    text += "]\n";
    for (const auto& [part, digests] :
         {std::pair("sources", &circuit.sources), {"results", &circuit.results}}) {
      text += write_digests(fmt::format("circuits.{}.{}", name, part), *digests);
    }
  }
  return lock.setups.empty() ? text : text + write_digests("setups", lock.setups);
}

std::vector<std::string> compare_recipes(const LockedCircuit& locked, const LockedCircuit& now) {
  std::vector<std::string> lines;
  for (const auto& [what, member] : {std::pair("the version of circom", &LockedCircuit::compiler),
                                     {"the list of options", &LockedCircuit::options},
                                     {"the main component", &LockedCircuit::main_component}}) {
    if (locked.*member != now.*member)
      lines.push_back(fmt::format("{} is '{}', and was '{}'", what, now.*member, locked.*member));
  }
  compare_digests(locked.sources, now.sources, "", lines);
  return lines;
}

std::vector<std::string> compare_results(const LockedCircuit& locked, const LockedCircuit& now) {
  std::vector<std::string> lines;
  compare_digests(locked.results, now.results, "the ", lines);
  if (locked.public_signals != now.public_signals)
    lines.emplace_back("the public signals have changed");
  return lines;
}

}  // namespace zkp::project
