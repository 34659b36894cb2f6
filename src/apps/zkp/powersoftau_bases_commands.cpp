// zkp powersoftau prepare phase2 | convert
#include <fmt/format.h>

#include "apps/zkp/key_warnings.h"
#include "apps/zkp/powersoftau_run.h"
#include "cli/output/voice.h"
#include "prover/ceremony/powers/lagrange_writer.h"

namespace zkp::apps {
namespace {

namespace powers = prover::ceremony::powers;

struct PreparePowersArguments {
  std::string in, out;
};

// Returns the fraction of the work that was found finished.
base::Result<double> prepare_into_file(const powers::LagrangeWriter& writer,
                                       const std::filesystem::path& path,
                                       const std::string& input) {
  constexpr std::size_t kMaxNameBytes = 230;
  const std::string name = path.filename().native().substr(0, kMaxNameBytes);
  const std::filesystem::path part_path = path.parent_path() / (name + ".unfinished");
  const std::filesystem::path notes_path = path.parent_path() / (name + ".unfinished.notes");
  for (const std::filesystem::path& used : {part_path, notes_path}) {
    if (std::error_code missing; std::filesystem::equivalent(used, input, missing)) {
      return base::Error{base::ErrorCode::conflict,
                         fmt::format("{} is needed for the unfinished output. Choose another name",
                                     used.native())};
    }
  }
  ZKP_TRY(auto part, powers::WorkFile::open(part_path));
  ZKP_TRY(auto notes, powers::WorkFile::open(notes_path));
  const auto found = writer.run(part, notes);
  if (!found.ok()) {
    base::Error error = found.error();
    const bool is_cancelled = error.code == base::ErrorCode::cancelled;
    error.message = fmt::format("{}. The same command continues from {}",
                                is_cancelled ? "interrupted" : error.message, part_path.native());
    return error;
  }
  ZKP_CHECK(part.save_as(path));
  ZKP_CHECK(base::remove_file(notes_path));
  return found;
}

base::Result<double> prepare_into_stream(const powers::LagrangeWriter& writer, PtauOutput& out) {
  ZKP_TRY(auto part, powers::WorkFile::open_unnamed(PtauOutput::temporary_folder()));
  ZKP_TRY(auto notes, powers::WorkFile::open_unnamed(PtauOutput::temporary_folder()));
  ZKP_TRY(const double found, writer.run(part, notes));
  ZKP_CHECK(out.stream(writer.size_bytes(),
                       [&](auto offset, auto piece) { return part.read(offset, piece); }));
  return found;
}

template <powers::LagrangeWriter::Bases kBases>
base::Status prepare_powers(const PreparePowersArguments& arguments, const PowersRun& run) {
  // The new file may replace the old one: it has all its content.
  ZKP_TRY(auto out, PtauOutput::open(arguments.out, {}, run));
  ZKP_TRY(const auto ptau, UserFile::open(arguments.in, Kind::ptau));
  const auto writer = powers::LagrangeWriter::plan(ptau.bytes(), kBases, run.job, run.pieces);
  if (!writer.ok()) return about_input(arguments.in, writer.error());
  ZKP_TRY(const double found, out.file() ? prepare_into_file(*writer, *out.file(), arguments.in)
                                         : prepare_into_stream(*writer, out));
  run.progress.end();
  if (found > 0) {
    say(out.messages(),
        {fmt::format("Continued an earlier run, which had done {:.1f} % of the work",
                     100 * found)});
  }
  warn_of(arguments.out, flaws_of(arguments.in, {.ptau = ptau.bytes()}));
  if (writer->input().power < writer->input().ceremony_power) {
    warn({arguments.out, "it does not say that its input was truncated, so `verify` refuses it"});
  }
  return {};
}

}  // namespace

void add_powers_bases_commands(CLI::App& powersoftau, Chosen& chosen) {
  using Bases = powers::LagrangeWriter::Bases;
  const auto declare = [](CLI::App& command, PreparePowersArguments& arguments) {
    command.add_option("in", arguments.in, "Powers of tau (.ptau)")->required();
    command.add_option("out", arguments.out, "Prepared powers of tau to write (.ptau)")->required();
  };
  add_powers_command<PreparePowersArguments>(
      *add_command_group(powersoftau, "prepare", "Finish a ceremony"), chosen, "phase2",
      "Add the Lagrange bases, which setups need; continues after an interruption", declare,
      prepare_powers<Bases::all>);
  add_powers_command<PreparePowersArguments>(
      powersoftau, chosen, "convert",
      "Add the Lagrange basis that files prepared by early versions of snarkjs lack", declare,
      prepare_powers<Bases::largest>);
}

}  // namespace zkp::apps
