#include "apps/zkp/witness_explanation.h"

#include <filesystem>

#include "apps/zkp/streamed_output.h"
#include "base/os/file.h"
#include "cli/output/report.h"
#include "cli/output/voice.h"

namespace zkp::apps {

std::string find_sym_file(const std::string& wasm) {
  const std::filesystem::path beside = with_extension(wasm, "sym");
  const auto above = (beside.parent_path() / ".." / beside.filename()).lexically_normal();
  return (!base::File::open(beside).ok() && base::File::open(above).ok() ? above : beside).string();
}

void declare_sources(CLI::App& command, SourceArguments& arguments) {
  command
      .add_option("--circom", arguments.main_file,
                  "The circuit's main source file (default: NAME.circom near the other files)")
      ->type_name("FILE");
  command
      .add_option("-l,--library", arguments.libraries,
                  "A folder with included files, as for circom")
      ->type_name("FOLDER")
      ->allow_extra_args(false);
}

base::Status check_sources(const SourceArguments& arguments) {
  if (!arguments.main_file.empty()) ZKP_CHECK(base::File::open(arguments.main_file));
#if !defined(__wasm__)
  for (const std::string& library : arguments.libraries) {
    std::error_code error;
    if (!std::filesystem::is_directory(library, error)) {
      warn({library, "there is no such folder, so -l has no effect"});
    }
  }
#endif
  return {};
}

void show_explanation(const prover::ExplanationTexts& explanation, std::FILE* stream) {
  if (has_report()) return report("explanation", explanation.json);
  if (snarkjs_voice() != nullptr) stream = stderr;
  std::fflush(stdout);
  std::fputs((explanation.text + "\n\n").c_str(), stream);
  std::fflush(stream);
}

}  // namespace zkp::apps
