// zkp file info
#include <fmt/format.h>

#include "apps/zkp/commands.h"
#include "apps/zkp/files.h"
#include "cli/output/table.h"
#include "cli/output/voice.h"
#include "prover/formats/outline.h"

namespace zkp::apps {
namespace {

struct FileInfoArguments {
  std::string path;
};

base::Status print_file_info(const FileInfoArguments& arguments, const Environment&) {
  const std::string& path = arguments.path;
  ZKP_TRY(const Kind kind, files::kind_of_file(path));
  if (kind != Kind::zkey && kind != Kind::r1cs && kind != Kind::ptau && kind != Kind::wtns) {
    return about_file(
        path, {base::ErrorCode::invalid_argument,
               fmt::format("want a .zkey, .r1cs, .ptau or .wtns, got {}", files::describe(kind))});
  }
  ZKP_TRY(const auto file, UserFile::open(path, kind));
  ZKP_TRY_FILE(const auto outline, path, prover::formats::outline_of(file.bytes()));
  fmt::print(
      "File info for    {}\n\n"
      "File size:       {} bytes\n"
      "File type:       {}\n"
      "Version:         {}\n",
      printable(path), file.bytes().size(), outline.magic, outline.version);
  if (snarkjs_voice() != nullptr) {
    fmt::print("Bin version:     {}\n", outline.version);
  } else if (!outline.protocol.empty()) {
    fmt::print("Protocol:        {}\n", outline.protocol);
  }
  fmt::print("\n");
  for (const auto& section : outline.sections) {
    fmt::print("section {:>5} {:2} size: {}\toffset: {:#x}\n", fmt::format("#{}", section.id),
               section.fault.empty() ? "" : "!!", section.size_bytes, section.offset);
  }
  if (outline.fault.empty()) return {};
  return about_file(path, {base::ErrorCode::invalid_argument, outline.fault});
}

}  // namespace

void add_file_commands(CLI::App& app, Chosen& chosen) {
  add_command<FileInfoArguments>(
      *add_command_group(app, "file", "Any .zkey, .r1cs, .ptau or .wtns"), chosen, "info",
      "List the sections of a file; exit status 0 if it has each of them once and completely",
      [](CLI::App& command, FileInfoArguments& arguments) {
        command.add_option("file", arguments.path, "The file")->required();
      },
      print_file_info);
}

}  // namespace zkp::apps
