#include "project/circuit_tests.h"

#include <fmt/format.h>

#include "base/json/json_text.h"
#include "files/about_file.h"
#include "files/user_file.h"
#include "project/signal_pointer.h"

namespace zkp::project {
namespace {

namespace fs = std::filesystem;

bool has_table(const nlohmann::json& value) {
  return value.is_object() || (value.is_array() && std::ranges::any_of(value, has_table));
}

// TOML reads the key tree.root as a table in a table, so tables are joined into names again.
void add_signals(const nlohmann::json& values, const std::string& name,
                 std::vector<TestValues>& signals) {
  if (!has_table(values)) return signals.push_back({name, values.dump()});
  for (const auto& [key, value] : values.items()) {
    const std::string part = values.is_array() ? "[" + key + "]" : name.empty() ? key : "." + key;
    add_signals(value, name + part, signals);
  }
}

std::vector<TestValues> signals_at(const TomlTable& test, const std::string& key) {
  std::vector<TestValues> signals;
  if (test.value(key).is_object()) add_signals(test.value(key), "", signals);
  if (test.has(key) && signals.empty())
    test.fail(key, "want signals with values, such as { out = 1 }");
  return signals;
}

base::Result<nlohmann::json> read_json_file(const fs::path& path) {
  ZKP_TRY(const auto file, files::UserFile::open_json(path, base::Subject::inputs));
  ZKP_TRY_FILE(auto json, path.string(), base::parse_json(file.text()));
  return {std::move(json)};
}

nlohmann::json inputs_at(const TomlTable& table, const fs::path& folder) {
  const nlohmann::json& given = table.value("inputs");
  if (given.is_object() || given.is_null()) return given;
  if (!given.is_string())
    table.fail("inputs", "want a table of signals, or the path of a JSON file");
  auto inputs = read_json_file((folder / table.text("inputs")).lexically_normal());
  if (!inputs.ok()) table.fail("inputs", inputs.error().message);
  return inputs.ok() ? *std::move(inputs) : nlohmann::json();
}

bool has_signal(const nlohmann::json& inputs, const std::string& name) {
  constexpr std::size_t kMaxDigits = 9;  // The library throws for an index that is too large.
  for (auto rest = pointer_of_signal(name); !rest.empty(); rest.pop_back()) {
    if (rest.back().size() > kMaxDigits && rest.back()[0] <= '9') return false;
  }
  return !pointer_of_signal(name).empty() && inputs.contains(pointer_of_signal(name));
}

CircuitTest read_test(const TomlTable& table, nlohmann::json inputs, const fs::path& folder) {
  table.refuse_keys_other_than({"name", "inputs", "change", "expect", "fails", "forge", "choose"});
  if (table.has("inputs")) inputs = inputs_at(table, folder);
  if (inputs.is_null()) table.fail("inputs", "the test needs them, here or at the top of the file");
  for (const auto& [name, json] : signals_at(table, "change")) {
    if (has_signal(inputs, name)) {
      inputs[pointer_of_signal(name)] = nlohmann::json::parse(json);
    } else {
      table.fail("change", "the inputs have no " + name);
    }
  }
  const nlohmann::json& fails = table.value("fails");
  if (!fails.is_null() && !fails.is_boolean() && !fails.is_string())
    table.fail("fails", "want true, or the name of the component or template that must fail");
  CircuitTest test{.name = table.text("name", "a test without a name"),
                   .place = table.place(),
                   .inputs = base::to_string(base::write_json(inputs).reveal()),
                   .expected = signals_at(table, "expect"),
                   .forged = signals_at(table, "forge"),
                   .chosen = table.texts("choose"),
                   .fails = fails == true || fails.is_string(),
                   .fails_in = fails.is_string() ? table.text("fails") : ""};
  if (test.fails && !(test.expected.empty() && test.forged.empty()))
    table.fail("fails",
               "inputs that fail have no witness, so leave out this key, or expect and forge");
  if (!test.chosen.empty() && test.forged.empty()) table.fail("choose", "this needs the key forge");
  return test;
}

}  // namespace

base::Result<std::vector<CircuitTest>> read_tests(const TomlDocument& document,
                                                  const fs::path& folder) {
  base::Status status;
  const TomlTable top(document, status);
  top.refuse_keys_other_than({"inputs", "test"});
  const nlohmann::json inputs = inputs_at(top, folder);
  std::vector<CircuitTest> tests;
  for (const TomlTable& table : top.tables("test"))
    tests.push_back(read_test(table, inputs, folder));
  ZKP_CHECK(status);
  return tests;
}

base::Result<std::vector<CircuitTest>> read_tests(const fs::path& path) {
  if (path.empty()) return std::vector<CircuitTest>();
  ZKP_TRY(const auto document, TomlDocument::read(path));
  return read_tests(document, path.parent_path());
}

}  // namespace zkp::project
