#include "prover/proving/circom_prover.h"

#include <atomic>
#include <optional>

#include <fmt/format.h>

#include "base/log/log.h"
#include "base/os/folder.h"
#include "prover/circuit/catalogue/catalogue.h"
#include "prover/circuit/catalogue/inputs_json.h"
#include "prover/formats/points.h"
#include "prover/formats/r1cs.h"
#include "prover/formats/wtns.h"
#include "prover/parallel/threads.h"
#include "prover/systems/groth16/ceremony/new_key.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/private_proving/encoding.h"
#include "prover/systems/groth16/prove.h"
#include "prover/systems/groth16/setup.h"
#include "prover/systems/groth16/verify.h"
#include "prover/witness/saved/steps_file.h"

namespace zkp::prover {
namespace {

using base::Error;
using base::ErrorCode;
using base::Result;
using circuit::Witness;
using statement::InputKind;
using statement::Shape;
using statement::Statement;

// Disk space for unrolled programs: about 100 bytes for each wire of a circuit.
constexpr std::uint64_t kMostProgramBytes = std::uint64_t{2} << 30;

// A file that load() made of the kind that T stands for.
template <class T>
Result<std::shared_ptr<const T>> get(const GetFile& get_file, FileKind kind,
                                     const std::stop_token& stop) {
  ZKP_TRY(LoadedFileRef file, get_file(kind, stop));
  return std::static_pointer_cast<const T>(std::move(file));
}

Result<Witness> solve(const Shape& shape, base::ByteView inputs_json) {
  ZKP_TRY(const auto inputs, circuit::parse_inputs(inputs_json));
  return circuit::solve(shape, inputs);
}

// A proof contains the values of the key's public wires. With too many of them, it would show private
// values.
base::Status check_public_count(const groth16::ProvingKeyView& proving, const Shape& shape) {
  ZKP_CHECK(circuit::check_shape(shape));
  const std::size_t count = circuit::public_signal_count(shape);
  if (proving.public_count == count) return {};
  return Error{ErrorCode::internal,
               fmt::format("the key is of another circuit: it has {} public signals, {} has {}",
                           proving.public_count, shape.id(), count)};
}

}  // namespace

struct CircomProver::Key final : LoadedFile {
  Key(base::MappedFile zkey, groth16::ProvingKeyView view)
      : file(std::move(zkey)), proving(std::move(view)), verifying(proving.verifying) {}

  [[nodiscard]] std::uint64_t memory_bytes() const override {
    const std::size_t copied = proving.sorted_terms ? proving.terms.bytes().size() : 0;
    return file.bytes().size() + copied + sizeof(*this);
  }

  base::MappedFile file;
  groth16::ProvingKeyView proving;
  groth16::PreparedVerifyingKey verifying;
};

struct CircomProver::Program final : LoadedFile {
  Program(witness::Program its_program, const base::Sha256Digest& its_digest)
      : program(std::move(its_program)), digest(its_digest) {}

  [[nodiscard]] std::uint64_t memory_bytes() const override { return program.memory_bytes(); }

  witness::Program program;
  base::Sha256Digest digest;                                        // of the .wasm
  mutable std::atomic<bool> is_unrolled = false, is_saved = false;  // or will be
};

CircomProver::CircomProver(const Options& options) : options_(options) {
  if (options_.programs_folder.empty()) return;
  if (const base::Status made = base::make_folder(options_.programs_folder); !made.ok()) {
    base::log_warning("Unrolled programs cannot be kept: {}", made.error().message);
  }
}

// Others have checked the key, but a worker does not trust them with private inputs: view_zkey()
// refuses a key whose proofs would not hide them. The subgroup of the points in section B2 needs no
// check, because each proof is verified.
Result<LoadedFileRef> CircomProver::load(FileKind kind, base::MappedFile file) const {
  if (kind == FileKind::key) {
    ZKP_TRY(auto key, groth16::view_zkey(file.bytes(), formats::PointChecks::curve));
    return LoadedFileRef(std::make_shared<Key>(std::move(file), std::move(key)));
  }
  auto program = witness::Program::read(file.bytes(), options_.witness_limits);
  if (program.ok()) {
    const auto loaded = std::make_shared<Program>(*std::move(program), base::sha256(file.bytes()));
    if (options_.programs_folder.empty()) return LoadedFileRef(loaded);
    if (const auto steps = witness::load_steps(options_.programs_folder, loaded->digest)) {
      loaded->program.use(*steps);
      loaded->is_unrolled = loaded->is_saved = true;
    }
    return LoadedFileRef(loaded);
  }
  Error error = std::move(program).error();
  if (error.code != ErrorCode::resource_exhausted) error.code = ErrorCode::failed_precondition;
  return error;
}

void CircomProver::improve(const std::shared_ptr<const Program>& program,
                           const witness::Inputs& inputs) const {
  if (!program->is_unrolled.exchange(true)) {
    background_.add([waiting = std::weak_ptr(program),
                     signals = witness::signals_of(inputs)](const std::stop_token& stop) {
      const auto program = waiting.lock();
      if (!program) return;  // the cache has dropped it meanwhile
      const base::Status unrolled = program->program.unroll(signals, {.stop = stop});
      if (!unrolled.ok()) {
        base::log_info("A witness program remains interpreted: {}", unrolled.error().message);
      }
    });
    return;
  }
  const witness::Program::Unrolled current = program->program.unrolled();
  if (options_.programs_folder.empty() || current.trust != witness::Program::Trust::confirmed ||
      program->is_saved.exchange(true)) {
    return;
  }
  background_.add([this, program, steps = current.steps](const std::stop_token&) {
    const base::Status saved =
        witness::save_steps(options_.programs_folder, program->digest, *steps);
    if (!saved.ok())
      base::log_warning("An unrolled program is not kept: {}", saved.error().message);
    witness::trim_steps(options_.programs_folder, kMostProgramBytes);
  });
}

Result<statement::Proof> CircomProver::prove(const ProofTask& task, const GetFile& get_file,
                                             const ProveOptions& options) const {
  const auto enter = [&](Stage stage) {
    if (options.progress) options.progress(stage, 0);
  };
  enter(Stage::key);
  ZKP_TRY(const auto key, get<Key>(get_file, FileKind::key, options.stop));
  const groth16::ProvingKeyView& proving = key->proving;
  if (const Shape* shape = task.statement.circuit.shape()) {
    ZKP_CHECK(check_public_count(proving, *shape));
  }

  std::shared_ptr<const Program> program;  // of a registered circuit
  const auto find_witness = [&]() -> Result<Witness> {
    if (task.statement.inputs == InputKind::witness) {
      ZKP_TRY(const auto opened, task.open_inputs());
      enter(Stage::witness);
      return formats::read_wtns(opened.reveal());
    }
    if (const Shape* shape = task.statement.circuit.shape()) {
      ZKP_TRY(const auto opened, task.open_inputs());
      enter(Stage::witness);
      return solve(*shape, opened.reveal());
    }
    enter(Stage::program);
    ZKP_TRY(program, get<Program>(get_file, FileKind::program, options.stop));
    ZKP_TRY(const auto opened, task.open_inputs());
    enter(Stage::witness);
    // Checked before memory is allocated for so many values.
    if (const std::uint32_t wires = program->program.witness_size(); wires != proving.wire_count) {
      return Error{
          ErrorCode::internal,
          fmt::format("the witness program is of another circuit: it has {} wires, the key "
                      "has {}",
                      wires, proving.wire_count)};
    }
    ZKP_TRY(const auto inputs, witness::read_inputs_json(base::as_text(opened.reveal())));
    ZKP_TRY(auto values,
            witness::calculate(program->program, inputs,
                               {.limits = options_.witness_limits, .stop = options.stop}));
    improve(program, inputs);
    return values;
  };
  ZKP_TRY(const Witness witness, find_witness());

  enter(Stage::proof);
  const bool is_clients = task.statement.inputs == InputKind::witness;
  if (witness.size() != proving.wire_count) {
    return Error{is_clients ? ErrorCode::invalid_argument : ErrorCode::internal,
                 fmt::format("the witness has {} values, the circuit {} wires", witness.size(),
                             proving.wire_count)};
  }
  const auto report = [&](double fraction, const char*) {
    if (options.progress) options.progress(Stage::proof, fraction);
  };
  return parallel::run_on(options.threads, [&]() -> Result<statement::Proof> {
    ZKP_TRY(const auto proof, groth16::prove(proving, witness,
                                             {.kernels = options_.kernels,
                                              .random = options_.random,
                                              .stop = options.stop,
                                              .progress = report}));
    ZKP_TRY(const auto signals, groth16::public_signals_of(proving, witness));
    if (groth16::verify(key->verifying, signals, proof).valid) {
      return statement::Proof{.proof_json = groth16::write_proof_json(proof),
                              .public_signals_json = groth16::write_public_json(signals)};
    }
    if (is_clients) {
      return Error{ErrorCode::failed_precondition, "the witness does not satisfy the circuit"};
    }
    // In case the unrolled program is wrong, the next attempt uses the interpreter.
    if (program) program->program.refute();
    return Error{ErrorCode::internal,
                 "the proof does not verify: the key, the constraint system and the witness "
                 "program are not of one circuit"};
  });
}

Result<base::SecretBytes> CircomProver::prove_share(
    const std::function<Result<base::SecretBytes>()>& open_share, const GetFile& get_file,
    const ProveOptions& options) const {
  const auto enter = [&](Stage stage, double fraction) {
    if (options.progress) options.progress(stage, fraction);
  };
  enter(Stage::key, 0);
  ZKP_TRY(const auto key, get<Key>(get_file, FileKind::key, options.stop));
  ZKP_TRY(const auto opened, open_share());
  enter(Stage::witness, 0);
  ZKP_TRY(const private_proving::Share share, private_proving::read_share(opened.reveal()));
  enter(Stage::proof, 0);
  return parallel::run_on(options.threads, [&]() -> Result<base::SecretBytes> {
    ZKP_TRY(const private_proving::Answer answer,
            groth16::prove_share(key->proving, share,
                                 {.kernels = options_.kernels,
                                  .random = options_.random,
                                  .stop = options.stop,
                                  .progress = [&](double fraction, const char*) {
                                    enter(Stage::proof, fraction);
                                  }}));
    return private_proving::write_answer(answer);
  });
}

Result<NewKey> CircomProver::make_key(const Shape& shape, const ProveOptions& options) const {
  return parallel::run_on(options.threads, [&]() -> Result<NewKey> {
    ZKP_TRY(const auto system, circuit::build(shape));
    ZKP_TRY(auto key, groth16::setup(system, {.kernels = options_.kernels,
                                              .random = options_.random,
                                              .stop = options.stop}));
    key.contributions = groth16::initial_contributions(key);
    return NewKey{.constraints = formats::write_r1cs(system), .key = groth16::write_zkey(key)};
  });
}

}  // namespace zkp::prover
