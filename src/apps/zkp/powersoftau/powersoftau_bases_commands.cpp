// The commands `zkp powersoftau prepare phase2` and `convert`, which add Lagrange bases to a .ptau.
#include <fmt/format.h>

#include "apps/zkp/powersoftau/powersoftau_run.h"
#include "apps/zkp/shared/key_warnings.h"
#include "cli/output_files/kept_contributions.h"

namespace zkp::apps {
namespace {

using tools::trusted_setup::BasesWriter;
using tools::trusted_setup::WorkFile;

struct BasesArguments {
  std::string in, out;
};

// Returns the fraction of the work that an earlier run had finished.
base::Result<double> write_bases_to_file(const BasesWriter& writer,
                                         const std::filesystem::path& path,
                                         const std::string& input,
                                         const base::Descriptor& continued) {
  constexpr std::size_t kMaxNameBytes = 230;
  const std::string name = path.filename().string().substr(0, kMaxNameBytes);
  const std::filesystem::path part_path = path.parent_path() / (name + ".unfinished");
  const std::filesystem::path notes_path = path.parent_path() / (name + ".unfinished.notes");
  for (const std::filesystem::path& used : {part_path, notes_path}) {
    if (std::error_code missing; std::filesystem::equivalent(used, input, missing)) {
      return base::Error{base::ErrorCode::conflict,
                         fmt::format("{} is needed for the unfinished output. Choose another name",
                                     used.string())};
    }
  }
  ZKP_TRY(auto part, WorkFile::open(part_path));
  ZKP_TRY(auto notes, WorkFile::open(notes_path));
  const auto found = writer.run(part, notes);
  if (!found.ok()) {
    base::Error error = found.error();
    const bool is_cancelled = error.code == base::ErrorCode::cancelled;
    error.message = fmt::format("{}. The same command continues from {}",
                                is_cancelled ? "interrupted" : error.message, part_path.string());
    return error;
  }
  const cli::ReplacementLock lock(path);
  ZKP_CHECK(
      cli::keep_contributions(path, [&] { return base::MappedFile::open(part_path); }, continued));
  ZKP_CHECK(part.save_as(path));
  ZKP_CHECK(base::remove_file(notes_path));
  return found;
}

base::Result<double> write_bases_to_stream(const BasesWriter& writer, PtauOutput& out) {
  ZKP_TRY(auto part, WorkFile::open_unnamed(PtauOutput::temporary_folder()));
  ZKP_TRY(auto notes, WorkFile::open_unnamed(PtauOutput::temporary_folder()));
  ZKP_TRY(const double found, writer.run(part, notes));
  ZKP_CHECK(out.stream(writer.size_bytes(),
                       [&](auto offset, auto piece) { return part.read(offset, piece); }));
  return found;
}

template <BasesWriter::Bases kBases>
base::Status add_bases(const BasesArguments& arguments, const PowersRun& run) {
  // The new file may replace the old file, because it keeps all its content.
  ZKP_TRY(auto out, PtauOutput::open(arguments.out, {}, run, arguments.in));
  ZKP_TRY(const auto ptau, UserFile::open(arguments.in, Kind::ptau));
  const auto& powers = powers_of(ptau.bytes());
  ZKP_TRY(const auto writer, about_content(arguments.in, powers.plan_bases(ptau.bytes(), kBases,
                                                                           run.job, run.pieces)));
  ZKP_TRY(const double found,
          out.file() ? write_bases_to_file(*writer, *out.file(), arguments.in, out.continued())
                     : write_bases_to_stream(*writer, out));
  run.progress.end();
  if (found > 0) {
    cli::say(out.messages(),
             {fmt::format("Continued an earlier run, which had done {:.1f} % of the work",
                          100 * found)});
  }
  warn_of(arguments.out, flaws_of(arguments.in, {.ptau = ptau.bytes()}));
  const auto header = powers.read_header(ptau.bytes(), /*needs_bases=*/false);
  if (header.ok() && header->power < header->ceremony_power) {
    cli::warn(
        {arguments.out, "it does not say that its input was truncated, so `verify` refuses it"});
  }
  return {};
}

}  // namespace

void add_powers_bases_commands(CLI::App& powersoftau, cli::Chosen& chosen) {
  using Bases = BasesWriter::Bases;
  const auto declare = [](CLI::App& command, BasesArguments& arguments) {
    command.add_option("in", arguments.in, "Powers of tau (.ptau)")->required();
    command.add_option("out", arguments.out, "Prepared powers of tau to write (.ptau)")->required();
  };
  add_powers_command<BasesArguments>(
      *cli::add_command_group(powersoftau, "prepare",
                              "Finish a ceremony, so that setups can use its powers of tau"),
      chosen, "phase2",
      "Add the Lagrange bases, which setups need; continues after an interruption", declare,
      add_bases<Bases::all>);
  add_powers_command<BasesArguments>(
      powersoftau, chosen, "convert",
      "Add the Lagrange basis that files prepared by early versions of snarkjs lack", declare,
      add_bases<Bases::largest>);
}

}  // namespace zkp::apps
