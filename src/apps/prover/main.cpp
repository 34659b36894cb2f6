// The program `prover`, which has the arguments, files and exit status of rapidsnark's `prover`.
#include <cstdlib>
#include <future>

#include <fmt/format.h>

#include "base/os/process.h"
#include "base/os/proof_memory.h"
#include "bindings/host_boundary.h"
#include "bindings/rapidsnark/compact_proof.h"
#include "cli/output_files/output_files.h"
#include "files/about_file.h"
#include "files/user_file.h"
#include "prover/engine/one_shot/one_shot_key.h"
#include "statement/proof_systems.h"

namespace zkp::apps {
namespace {

using files::Kind;

struct ProverPaths {
  std::string zkey, witness, proof, public_signals;
};

base::Status prove(const ProverPaths& arguments) {
  // Check the options first, so that their errors are not blamed on a file.
  ZKP_TRY(auto job, bindings::default_job());
  ZKP_TRY(auto out, cli::OutputFiles::open(
                        {{arguments.proof, Kind::json}, {arguments.public_signals, Kind::json}},
                        {arguments.zkey, arguments.witness}, {}));
  ZKP_TRY(const auto zkey, files::UserFile::open(arguments.zkey, Kind::zkey));
  auto found = std::async([&] { return prover::engine::find_flaws({.zkey = zkey.bytes()}); });
  ZKP_TRY(const auto wtns, files::UserFile::open(arguments.witness, Kind::wtns));
  ZKP_TRY(const auto cache, prover::engine::UserCache::open());
  prover::engine::OneShotKey one_shot(arguments.zkey, job.timing, job.threads, cache);
  ZKP_TRY_FILE(const auto key, arguments.zkey, one_shot.load(zkey.bytes(), statement::kGroth16));
  ZKP_TRY_FILE(const auto flaws, arguments.zkey, found.get());
  for (const prover::systems::Flaw& flaw : prover::systems::public_flaws(flaws)) {
    fmt::print(stderr, "Warning: {}: {}\n", arguments.zkey, flaw.text);
  }
  if (const base::Status fits = one_shot.refuse_if_stale(zkey.bytes(), job); !fits.ok())
    return files::about_file(arguments.zkey, fits.error());
  job.ranges = one_shot.find_ranges(*key, job);
  ZKP_TRY_FILE(const auto proof, arguments.witness,
               bindings::compact_proof(*key, wtns.bytes(), job));
  if (const auto warning = one_shot.keep_plan(*key)) fmt::print(stderr, "Warning: {}\n", *warning);
  if (const auto reason = one_shot.beside().why_unused(*key)) {
    fmt::print(stderr, "Warning: {}. It is ignored; `zkp zkey prepare` makes a new one\n",
               files::about_file(one_shot.beside().path(), *reason).message);
  }
  return out.save({base::as_bytes(proof.proof_json), base::as_bytes(proof.public_signals_json)});
}

}  // namespace
}  // namespace zkp::apps

int main(int argc, char** argv) {
  zkp::base::prepare_standard_streams();
  if (argc != 5) {
    std::fputs("Usage: prover CIRCUIT.zkey WITNESS.wtns PROOF.json PUBLIC.json\n", stderr);
    return EXIT_FAILURE;
  }
  zkp::base::forbid_core_dumps_by_default();
  zkp::base::keep_memory_for_one_proof();
  const zkp::base::Status status = zkp::bindings::without_exceptions(
      [&] { return zkp::apps::prove({argv[1], argv[2], argv[3], argv[4]}); });
  if (status.ok()) return EXIT_SUCCESS;
  fmt::print(stderr, "Error: {}\n", zkp::bindings::text_of(status.error()));
  return EXIT_FAILURE;
}
