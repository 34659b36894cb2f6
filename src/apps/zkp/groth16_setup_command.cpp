// zkp groth16 setup. Arguments are in the order of snarkjs.
#include <algorithm>

#include <fmt/format.h>

#include "apps/zkp/ceremony_report.h"
#include "apps/zkp/commands.h"
#include "apps/zkp/key_warnings.h"
#include "apps/zkp/r1cs_file.h"
#include "apps/zkp/streamed_output.h"
#include "base/os/resources.h"
#include "cli/output/voice.h"
#include "prover/formats/ptau_layout.h"
#include "prover/formats/r1cs.h"
#include "prover/formats/r1cs_layout.h"
#include "prover/parallel/threads.h"
#include "prover/systems/groth16/ceremony/first_key.h"
#include "prover/systems/groth16/ceremony/new_key.h"
#include "prover/systems/groth16/setup.h"

namespace zkp::apps {
namespace {

namespace groth16 = prover::groth16;
namespace formats = prover::formats;

struct SetupArguments {
  std::string r1cs = "circuit.r1cs", ptau = "powersoftau.ptau", zkey;
  std::uint64_t memory_mb = 0;

  [[nodiscard]] std::uint64_t memory_bytes() const {
    if (memory_mb != 0) return memory_mb << 20;
    return std::clamp(base::usable_resources().memory_bytes / 2,
                      groth16::SetupPieces::kMinMemoryBytes,
                      groth16::SetupPieces::kUsualMemoryBytes);
  }
};

// Whether the last of two arguments is a development key to write, and not the powers of tau. What
// is named like powers is never written, even if it is missing or something else.
bool names_new_key(const std::string& path) {
  const Kind named = kind_by_name(path);
  if (named == Kind::ptau || path == "-") return false;
  if (named == Kind::zkey || path == "/dev/stdout") return true;
  std::error_code missing;
  if (std::filesystem::is_fifo(path, missing)) return false;
  const auto found = files::kind_of_file(path);
  return !found.ok() || *found == Kind::zkey || *found == Kind::empty || *found == Kind::unknown;
}

std::string sizes_text(const std::string& zkey, const formats::R1csLayout& r1cs) {
  return fmt::format("{}: {} constraints, {} wires, {} public signals", zkey, r1cs.constraint_count,
                     r1cs.wire_count, r1cs.public_count());
}

base::Status set_up_for_development(const std::string& r1cs_path, const std::string& zkey,
                                    const Environment& environment) {
  ZKP_TRY(auto out, OutputFiles::open({{zkey, Kind::zkey}}, {r1cs_path}, environment.stop));
  ZKP_TRY(const auto r1cs, open_r1cs(r1cs_path));
  ZKP_TRY_FILE(const auto layout, r1cs_path, formats::R1csLayout::parse(r1cs.bytes()));
  ZKP_TRY_FILE(const auto system, r1cs_path, formats::read_r1cs(r1cs.bytes()));
  ProgressLine progress("setup");
  ZKP_TRY(const auto key, groth16::setup(system, watched_job(environment, progress)));
  ZKP_CHECK(out.save({groth16::write_zkey(key)}));
  progress.end();
  say(out.messages(), {sizes_text(zkey, layout)});
  say_warning("zkp: ",
              "this is a development key: whoever made it could forge proofs. For production, pass "
              "the .ptau file of a ceremony",
              base::Reason::unsafe_key);
  return {};
}

// Scripts look for these lines to choose or prepare another file.
void say_why_powers_do_not_suit(const formats::R1csLayout& r1cs, base::ByteView ptau,
                                std::FILE* stream) {
  const auto powers = formats::PtauLayout::parse_powers(ptau);
  const auto domain_log = groth16::domain_log_of(r1cs.constraint_count, r1cs.public_count());
  if (!powers.ok() || !domain_log.ok()) return;
  if (*domain_log > powers->power) {
    say_as_snarkjs(stream,
                   {fmt::format("circuit too big for this power of tau ceremony. {}*2 > 2**{}",
                                r1cs.constraint_count, powers->power)},
                   EntryLevel::error);
  } else if (!powers->file.has(12)) {
    say_as_snarkjs(stream, {"Powers of tau is not prepared."}, EntryLevel::error);
  }
}

base::Status setup(const SetupArguments& arguments, const Environment& environment) {
  if (arguments.zkey.empty() && names_new_key(arguments.ptau)) {
    return set_up_for_development(arguments.r1cs, arguments.ptau, environment);
  }
  const std::string zkey = arguments.zkey.empty() ? "circuit_0000.zkey" : arguments.zkey;
  ZKP_TRY(auto out, OutputFiles::open({{zkey, Kind::zkey}}, {arguments.r1cs}, environment.stop));
  ZKP_TRY(const auto r1cs, open_r1cs(arguments.r1cs));
  ZKP_TRY_FILE(const auto layout, arguments.r1cs, formats::R1csLayout::parse(r1cs.bytes()));
  ZKP_TRY(const auto ptau, UserFile::open(arguments.ptau, Kind::ptau));
  ProgressLine progress("setup");
  prover::ceremony::TranscriptHash circuit_hash{};
  const groth16::SetupFiles files = {r1cs.bytes(), ptau.bytes(), base::MappedFile::forget};
  const auto pieces = groth16::SetupPieces::within(arguments.memory_bytes());
  const auto write = [&](const base::Append& append) -> base::Status {
    ZKP_TRY(circuit_hash,
            write_first_key(files, pieces, append, watched_job(environment, progress)));
    return {};
  };
  // Each thread takes memory.
  const base::Status saved =
      prover::parallel::run_on(static_cast<unsigned>(pieces.tasks.count), [&] {
        return save_streamed(
            out, {{base::Subject::r1cs, arguments.r1cs}, {base::Subject::ptau, arguments.ptau}},
            environment, write);
      });
  progress.end();
  if (!saved.ok()) say_why_powers_do_not_suit(layout, ptau.bytes(), out.messages());
  ZKP_CHECK(saved);
  base::MappedFile::forget(ptau.bytes());
  warn_of(arguments.ptau, flaws_of(arguments.ptau, {.ptau = ptau.bytes()}));
  say_warning("zkp: ",
              "this key has no contributions yet, so anyone can forge proofs with it. Add one with "
              "`zkp zkey contribute` before you use it",
              base::Reason::unsafe_key);
  report_hash("circuit", circuit_hash);
  say_as_zkp(out.messages(), {sizes_text(zkey, layout), hash_text("Circuit Hash: ", circuit_hash)});
  say_as_snarkjs(out.messages(), setup_entries(circuit_hash));
  return {};
}

}  // namespace

void add_groth16_setup_command(CLI::App& groth16, Chosen& chosen) {
  add_command<SetupArguments>(
      groth16, chosen, "setup",
      "Make the first proving key of a ceremony, as snarkjs does.\n"
      "`zkp groth16 setup CIRCUIT.r1cs KEY.zkey` makes a development key.",
      [](CLI::App& command, SetupArguments& arguments) {
        add_file_argument(command, "r1cs", arguments.r1cs, "Constraint system (.r1cs)");
        add_file_argument(command, "ptau", arguments.ptau, "Powers of tau, prepared (.ptau)");
        add_file_argument(command, "zkey", arguments.zkey,
                          "Key to write (default: circuit_0000.zkey)");
        command
            .add_option("--memory-mb", arguments.memory_mb,
                        "Memory that a setup from powers of tau may take, in MiB (default: half of "
                        "the machine's, at most 1024)")
            ->check(
                CLI::Range(groth16::SetupPieces::kMinMemoryBytes >> 20, std::uint64_t{1} << 24));
      },
      setup);
}

}  // namespace zkp::apps
