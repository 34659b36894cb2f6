#pragma once

#include "project/toml_document.h"

// The tests of a circuit, as its file tests/NAME.toml has them (docs/guides/projects.md#tests).
namespace zkp::project {

// The values of a signal, an array or a bus.
struct TestValues {
  std::string name;
  std::string json;
};

struct CircuitTest {
  std::string name, place;
  std::string inputs;  // They are in JSON, and have the test's changes.
  std::vector<TestValues> expected = {}, forged = {};
  std::vector<std::string> chosen = {};  // The inputs that a forger may change too.
  bool fails = false;
  std::string fails_in = {};  // The component or template, or an empty text for any.
};

// Reads the files with inputs too, whose paths begin at `folder`.
base::Result<std::vector<CircuitTest>> read_tests(const TomlDocument& document,
                                                  const std::filesystem::path& folder);
// Returns no tests for an empty path.
base::Result<std::vector<CircuitTest>> read_tests(const std::filesystem::path& path);

}  // namespace zkp::project
