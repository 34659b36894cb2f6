#include <sstream>

#include "base/assert.h"
#include "base/bytes.h"
#include "cli/program/settings_file.h"

// Reads any file of settings. Each setting that comes out exists, and only a list has several values.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  CLI::App program;
  std::string text;
  std::vector<std::string> list;
  program.add_option("--text", text);
  program.add_option("--list", list);
  program.add_flag("--switch");
  std::istringstream file(zkp::base::to_string({data, size}));
  try {
    for (const CLI::ConfigItem& item : zkp::cli::settings_file_format(program)->from_config(file)) {
      ZKP_ASSERT(program.get_option_no_throw("--" + item.name) != nullptr);
      ZKP_ASSERT(item.inputs.size() == 1 || item.name == "list");
    }
  } catch (const CLI::ConfigError& error) {
    ZKP_ASSERT(std::string_view(error.what()).starts_with("--config: "));
  }
  return 0;
}
