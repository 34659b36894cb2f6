// The command `zkp file info`, which lists the sections of a file.
#include <fmt/format.h>

#include "apps/zkp/shared/commands.h"
#include "apps/zkp/shared/files.h"
#include "cli/output/table.h"
#include "prover/circom/formats/generic/outline.h"

namespace zkp::apps {
namespace {

struct FileInfoArguments {
  std::string path;
};

void report_outline(const prover::circom::Outline& outline, std::size_t size_bytes) {
  auto sections = nlohmann::ordered_json::array();
  for (const auto& section : outline.sections) {
    sections.push_back(
        {{"id", section.id}, {"size_bytes", section.size_bytes}, {"offset", section.offset}});
  }
  cli::report("type", outline.magic);
  cli::report("version", outline.version);
  if (!outline.protocol.empty()) cli::report("protocol", outline.protocol);
  cli::report("size_bytes", size_bytes);
  cli::report("sections", std::move(sections));
}

void print_outline(const std::string& path, const prover::circom::Outline& outline,
                   std::size_t size_bytes) {
  fmt::print(
      "File info for    {}\n\n"
      "File size:       {} bytes\n"
      "File type:       {}\n"
      "Version:         {}\n",
      cli::printable(path), size_bytes, outline.magic, outline.version);
  if (cli::snarkjs_voice() != nullptr) {
    fmt::print("Bin version:     {}\n", outline.version);
  } else if (!outline.protocol.empty()) {
    fmt::print("Protocol:        {}\n", outline.protocol);
  }
  fmt::print("\n");
  for (const auto& section : outline.sections) {
    fmt::print("section {:>5} {:2} size: {}\toffset: {:#x}\n", fmt::format("#{}", section.id),
               section.fault.empty() ? "" : "!!", section.size_bytes, section.offset);
  }
}

base::Status print_file_info(const FileInfoArguments& arguments, const cli::Environment&) {
  const std::string& path = arguments.path;
  ZKP_TRY(const Kind kind, files::kind_of_file(path));
  if (kind != Kind::zkey && kind != Kind::r1cs && kind != Kind::ptau && kind != Kind::wtns) {
    return about_file(path, base::Error{base::ErrorCode::invalid_argument,
                                        fmt::format("want a .zkey, .r1cs, .ptau or .wtns, got {}",
                                                    files::describe(kind))}
                                .with(base::Reason::wrong_file));
  }
  ZKP_TRY(const auto file, UserFile::open(path, kind));
  ZKP_TRY_FILE(const auto outline, path, prover::circom::outline_of(file.bytes()));
  if (cli::has_report()) {
    report_outline(outline, file.bytes().size());
  } else {
    print_outline(path, outline, file.bytes().size());
  }
  if (outline.fault.empty()) return {};
  return about_file(path, base::Error{base::ErrorCode::invalid_argument, outline.fault}.with(
                              base::Reason::damaged_file, subject_of(kind)));
}

}  // namespace

void add_file_commands(CLI::App& app, cli::Chosen& chosen) {
  cli::add_command<FileInfoArguments>(
      *cli::add_command_group(app, "file", "Inspect any .zkey, .r1cs, .ptau or .wtns"), chosen,
      "info",
      "List the sections of a file; exit status 0 if it has each of them once and completely",
      [](CLI::App& command, FileInfoArguments& arguments) {
        command.add_option("file", arguments.path, "The file")->required();
      },
      print_file_info);
}

}  // namespace zkp::apps
