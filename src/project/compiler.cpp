#include "project/compiler.h"

#include <charconv>
#include <ranges>

#include <fmt/format.h>

#include "base/os/file_calls.h"
#include "base/os/new_file.h"
#include "base/os/process.h"
#include "project/child_process.h"

namespace zkp::project {
namespace {

namespace fs = std::filesystem;

std::optional<fs::path> find_in_path(const std::string& name) {
  const std::string folders = base::environment_variable("PATH");
  const char separator = folders.contains(';') ? ';' : ':';  // The first is that of Windows.
  std::error_code missing;
  for (const auto folder : folders | std::views::split(separator)) {
    if (folder.empty()) continue;
    const fs::path program = fs::path(std::string(folder.begin(), folder.end())) /
                             (separator == ';' ? name + ".exe" : name);
    if (fs::is_regular_file(program, missing)) return program;
  }
  return std::nullopt;
}

base::Result<fs::path> find_program(const fs::path& root) {
  if (const std::string named = base::environment_variable("ZKP_CIRCOM"); !named.empty()) {
    const auto found = fs::path(named).has_parent_path() ? named : find_in_path(named);
    if (found && base::status_of(*found)) return *found;
    return base::Error{base::ErrorCode::not_found, "ZKP_CIRCOM: there is no program " + named};
  }
  for (const fs::path& packages : package_folders(root)) {
    if (base::status_of(packages / "circom2" / "cli.js")) return packages / "circom2" / "cli.js";
  }
  for (const char* name : {"circom", "circom2"}) {
    if (const auto found = find_in_path(name)) return *found;
  }
  return base::Error{base::ErrorCode::not_found,
                     "there is no compiler. Run `npm install --save-dev circom2`, or put circom "
                     "into the PATH"};
}

// circom writes escape sequences for colours even into files.
std::string without_colours(std::string_view text) {
  std::string plain;
  for (std::size_t at = 0; (at = text.find("\x1b[")) != std::string_view::npos;) {
    plain += text.substr(0, at);
    text.remove_prefix(std::min(text.find('m', at), text.size() - 1) + 1);
  }
  return plain += text;
}

struct Printed {
  int status;
  std::string output, errors;
};

base::Result<Printed> run_in(const fs::path& folder, std::vector<std::string> words,
                             const fs::path& scratch, const std::stop_token& stop) {
  const ChildProcess child{std::move(words), folder, scratch / "output", scratch / "errors"};
  ZKP_TRY(const int status, run_child(child, stop));
  if (stop.stop_requested()) return base::Error{base::ErrorCode::cancelled, "interrupted"};
  ZKP_TRY(const std::string output, base::read_file(child.output));
  ZKP_TRY(const std::string errors, base::read_file(child.errors));
  return Printed{status, without_colours(output), without_colours(errors)};
}

base::Result<std::string> ask_for_version(std::vector<std::string> words, const fs::path& root,
                                          BuildFolder& folder, const std::stop_token& stop) {
  constexpr std::string_view kBefore = "circom compiler ";
  constexpr std::array kOldest = {2, 0, 9};  // Earlier versions lack some of our options.
  const std::string program = words.back();
  words.emplace_back("--version");
  ZKP_TRY(const fs::path scratch, folder.scratch_folder());
  ZKP_TRY(const Printed printed, run_in(root, std::move(words), scratch, stop));
  const std::size_t at = printed.output.find(kBefore);
  std::string version = at == std::string::npos ? "" : printed.output.substr(at + kBefore.size());
  version.resize(std::min(version.find_first_of(" \r\n"), version.size()));
  std::vector<int> numbers;
  for (const auto part : version | std::views::split('.'))
    std::from_chars(std::to_address(part.begin()), std::to_address(part.end()),
                    numbers.emplace_back());
  if (!std::ranges::lexicographical_compare(numbers, kOldest)) return version;
  return base::Error{
      base::ErrorCode::failed_precondition,
      version.empty()
          ? fmt::format("{} is no circom 2: with --version, it has ended with the status {}",
                        program, printed.status)
          : fmt::format("{} is circom {}, want 2.0.9 or later", program, version)};
}

// The npm package can open only files below its working folder.
fs::path folder_above_all(const CircuitSources& sources, fs::path top) {
  const auto include = [&](const fs::path& path) {
    const fs::path parent = path.parent_path();
    while (top.has_relative_path() &&
           std::mismatch(top.begin(), top.end(), parent.begin(), parent.end()).first != top.end())
      top = top.parent_path();
  };
  for (const CircuitSources::Source& source : sources.files) include(source.real);
  std::ranges::for_each(sources.libraries, include);
  return top;
}

}  // namespace

base::Result<Compiler> Compiler::find(const fs::path& root, BuildFolder& folder,
                                      const std::stop_token& stop) {
  ZKP_TRY(const fs::path program, find_program(root));
  std::error_code error;
  const fs::path real = fs::canonical(program, error), package = real.parent_path() / "circom.wasm";
  if (!base::status_of(package)) {
    // It may be a script that chooses another compiler each time, so it is always asked.
    const std::vector command = {fs::absolute(program, error).string()};
    ZKP_TRY(std::string digest, folder.digest_of(real));
    ZKP_TRY(std::string version, ask_for_version(command, root, folder, stop));
    return Compiler{command, CircuitSources::Links::followed, std::move(digest),
                    std::move(version)};
  }
  const auto node = find_in_path("node");
  if (!node)
    return base::Error{base::ErrorCode::not_found,
                       "the npm package circom2 needs node in the PATH"};
  const std::vector command = {fs::absolute(*node, error).string(), real.string()};
  ZKP_TRY(const std::string digest, folder.digest_of(package));
  ZKP_TRY(std::string version, folder.run({"version of circom", digest, {}}, [&] {
    return ask_for_version(command, root, folder, stop);
  }));
  return Compiler{command, CircuitSources::Links::ignored, digest, std::move(version)};
}

base::Result<Compiler::Outcome> Compiler::compile(const ProjectCircuit& circuit,
                                                  const CircuitSources& sources,
                                                  BuildFolder& folder,
                                                  const std::stop_token& stop) const {
  ZKP_TRY(const fs::path scratch, folder.scratch_folder());
  std::error_code error;
  fs::path main = sources.files[0].real;
  if (!circuit.main_component.empty()) {
    const fs::path place = fs::canonical(circuit.built.folder, error);
    const std::string text =
        fmt::format("pragma circom 2.0.0;\n\ninclude \"{}\";\n\n{}\n",
                    main.lexically_proximate(place).generic_string(), circuit.main_component);
    main = place / circuit.built.main.filename();
    ZKP_CHECK(base::write_file(main, base::as_bytes(text)));
  }
  std::vector<std::string> words = command;
  words.insert(words.end(), {main.string(), "--r1cs", "--sym", "--wasm", "-o", scratch.string()});
  words.insert(words.end(), circuit.options.begin(), circuit.options.end());
  for (const fs::path& library : sources.libraries)
    words.insert(words.end(), {"-l", library.string()});
  ZKP_TRY(Printed printed,
          run_in(folder_above_all(sources, scratch), std::move(words), scratch, stop));
  if (printed.status != 0) {
    if (printed.errors.empty())
      printed.errors = fmt::format("circom has ended with the status {}", printed.status);
    return Outcome{false, std::move(printed.errors)};
  }
  const std::string stem = main.stem().string();
  for (const auto& [made, result] :
       {std::pair(scratch / (stem + ".r1cs"), circuit.built.r1cs),
        {scratch / (stem + ".sym"), circuit.built.sym},
        {scratch / (stem + "_js") / (stem + ".wasm"), circuit.built.wasm}}) {
    fs::rename(made, result, error);
    if (error) return base::file_error(result, "create", error.value());
  }
  return Outcome{true, std::move(printed.errors)};
}

}  // namespace zkp::project
