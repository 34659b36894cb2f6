#include "cluster/proofs/proving/circom_prover.h"

#include <algorithm>
#include <chrono>

#include <fmt/format.h>

#include "base/log/log.h"
#include "cluster/catalogue/catalogue.h"
#include "cluster/catalogue/inputs_json.h"
#include "cluster/proofs/proving/trial_check.h"
#include "cluster/proofs/proving/unrolled_programs.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/engine/all_curves.h"
#include "prover/engine/prepared.h"
#include "prover/math/parallel/threads.h"
#include "prover/systems/groth16/setup.h"
#include "prover/tools/trusted_setup/groth16/circuit_hash.h"

namespace zkp::cluster::proofs {
namespace {

namespace circom = prover::circom;
namespace engine = prover::engine;
namespace systems = prover::systems;

using base::Error;
using base::ErrorCode;
using base::Result;
using circom::Witness;
using statement::Shape;

// A setup's memory, measured with Poseidon: the constraint system, the key and the files of both.
constexpr std::uint64_t kSetupBytesPerWire = 2000;
// The time for the witnesses of all references of a key. Other keys wait for their preparation
// meanwhile, and a witness cannot pause for proofs.
constexpr std::chrono::milliseconds kMaxReferencesTime = std::chrono::seconds(60);

// Gets a file from `get_file`. REQUIRES: T is the type that load() makes for this kind.
template <class T>
Result<std::shared_ptr<const T>> get(const GetFile& get_file, FileKind kind,
                                     const std::stop_token& stop) {
  ZKP_TRY(LoadedFileRef file, get_file(kind, stop));
  return std::static_pointer_cast<const T>(std::move(file));
}

Result<Witness> solve(const Shape& shape, base::ByteView inputs_json) {
  ZKP_TRY(const auto inputs, catalogue::parse_inputs(inputs_json));
  return catalogue::solve(shape, inputs);
}

// A proof contains the values of the key's public wires. With too many of them, it would show
// private values.
base::Status check_public_count(const systems::LoadedKey& key, const Shape& shape) {
  ZKP_CHECK(catalogue::check_shape(shape));
  const std::size_t count = catalogue::public_signal_count(shape);
  if (key.public_count() == count) return {};
  return Error{ErrorCode::internal,
               fmt::format("the key is of another circuit: it has {} public signals, {} has {}",
                           key.public_count(), shape.id(), count)};
}

base::Status check_trial(const systems::LoadedKey& key, base::ByteView r1cs,
                         const Witness& witness) {
  return engine::implementation_for<TrialCheck>(engine::curve_of_file(key.file()))
      .check(r1cs, witness);
}

std::uint64_t witness_bytes_of(const systems::LoadedKey& key) {
  return std::uint64_t{key.wire_count()} * sizeof(prover::math::Uint256);
}

// Estimates the tables with which a key verifies its proofs. They are most of a small key's memory.
std::uint64_t verifier_bytes_of(const systems::LoadedKey& key) {
  constexpr std::uint64_t kPairingBytes = 64 << 10, kTableBytes = 6 << 10, kMaxTables = 64;
  return kPairingBytes + kTableBytes * std::min<std::uint64_t>(key.public_count(), kMaxTables);
}

// Estimates the memory for reading inputs. A value takes three times its size while its list grows.
std::uint64_t memory_to_read(std::string_view json) {
  constexpr std::uint64_t kPerByte = 4, kPerValue = 3 * sizeof(prover::math::Uint256),
                          kPerName = 512;
  const auto count = [&](char c) {
    return static_cast<std::uint64_t>(std::ranges::count(json, c));
  };
  return kPerByte * json.size() + kPerValue * count(',') + kPerName * count(':');
}

// The message of the error is not used, because it can quote the inputs.
const char* why_reference_failed(const Error& error) {
  if (error.code == ErrorCode::invalid_argument) return "it does not fit the circuit's inputs";
  if (error.code == ErrorCode::failed_precondition) return "it does not satisfy the circuit";
  return "the witness program has failed, or has exceeded its memory";
}

// Returns null unless the task has a program that fits its key.
std::unique_ptr<const engine::WitnessProgram> read_for_ranges(
    const systems::LoadedKey& key, const CacheTask& task,
    const engine::WitnessProgram::Options& options) {
  if (!task.program) return nullptr;
  auto program = engine::read_program(*task.program, options);
  if (!program.ok() || !engine::check_one_circuit(key, **program).ok()) return nullptr;
  return *std::move(program);
}

// Estimates the memory that a program takes while it is unrolled, apart from the result.
std::uint64_t unrolling_bytes_of(const engine::WitnessProgram& program) {
  const auto& unrolled = engine::implementation_for<UnrolledPrograms>(program.curve());
  return program.memory_bytes() + 2 * unrolled.running_bytes(program);
}

}  // namespace

struct CircomProver::Key final : LoadedFile {
  Key(base::MappedFile zkey, std::unique_ptr<const systems::LoadedKey> new_key)
      : file(std::move(zkey)), key(std::move(new_key)) {}

  [[nodiscard]] std::uint64_t memory_bytes() const override {
    return key->memory_bytes() + verifier_bytes_of(*key);
  }
  [[nodiscard]] bool can_have_cache() const override {
    return engine::system_of_key(file.bytes()).name() == statement::kGroth16;
  }
  [[nodiscard]] bool has_refuted_cache() const override {
    return key->cache_state() == systems::CacheState::refuted;
  }

  base::MappedFile file;
  std::unique_ptr<const systems::LoadedKey> key;
};

struct CircomProver::Program final : LoadedFile {
  explicit Program(std::unique_ptr<const engine::WitnessProgram> given_program)
      : program(std::move(given_program)),
        unrolled(engine::implementation_for<UnrolledPrograms>(program->curve())) {}

  [[nodiscard]] std::uint64_t memory_bytes() const override { return program->memory_bytes(); }
  [[nodiscard]] ProgramMode program_mode() const override { return unrolled.mode(*program); }
  [[nodiscard]] std::uint64_t running_bytes() const override {
    return unrolled.running_bytes(*program);
  }

  std::unique_ptr<const engine::WitnessProgram> program;
  const UnrolledPrograms& unrolled;
};

statement::ProofSystems CircomProver::proof_systems() const {
  statement::ProofSystems names;
  for (const engine::Curve* curve : engine::curves()) {
    for (const systems::ProofSystem* system : curve->proof_systems()) {
      if (system->is_available()) names.insert(engine::network_name(*curve, *system));
    }
  }
  return names;
}

// The network has checked the key, but a worker does not rely on that for private inputs:
// load_key() refuses a key whose proofs would not hide them.
Result<LoadedFileRef> CircomProver::load(FileKind kind, base::MappedFile file) const {
  if (kind == FileKind::key) {
    ZKP_TRY(auto key, engine::load_key(file.bytes()));
    return LoadedFileRef(std::make_shared<Key>(std::move(file), std::move(key)));
  }
  const circom::Limits& limits = options_.witness_limits;
  ZKP_TRY(auto program, engine::read_program(
                            file.bytes(), {.limits = limits,
                                           .max_unrolling_bytes = options_.max_unrolling_bytes}));
  return LoadedFileRef(std::make_shared<Program>(std::move(program)));
}

base::Status CircomProver::unroll(const LoadedFile& program, std::uint64_t memory_bytes,
                                  const std::stop_token& stop) const {
  const auto& loaded = dynamic_cast<const Program&>(program);
  return loaded.unrolled.unroll(
      *loaded.program, std::min(memory_bytes, options_.max_unrolling_bytes.value_or(memory_bytes)),
      stop);
}

base::Status CircomProver::make_uniform(const LoadedFile& program,
                                        const std::stop_token& stop) const {
  return dynamic_cast<const Program&>(program).program->make_uniform(stop);
}

base::Bytes CircomProver::export_unrolled(const LoadedFile& program) const {
  const auto& loaded = dynamic_cast<const Program&>(program);
  return loaded.unrolled.export_file(*loaded.program);
}

base::Status CircomProver::use_unrolled(const LoadedFile& program, base::ByteView file) const {
  const auto& loaded = dynamic_cast<const Program&>(program);
  return loaded.unrolled.use_file(*loaded.program, file);
}

Result<statement::JsonProof> CircomProver::prove(const ProofTask& task, const GetFile& get_file,
                                                 const prover::Job& job) const {
  ZKP_CHECK(job.enter(prover::Stage::key));
  ZKP_TRY(const auto file, get<Key>(get_file, FileKind::key, job.stop));
  const Shape* shape = task.statement.circuit.shape();
  const bool has_witness = task.statement.inputs == statement::InputKind::witness;
  if (shape != nullptr) ZKP_CHECK(check_public_count(*file->key, *shape));
  if (shape == nullptr && !has_witness) return prove_registered(*file->key, task, get_file, job);

  const auto find_witness = [&]() -> Result<Witness> {
    ZKP_TRY(const auto opened, task.open_inputs());
    ZKP_CHECK(job.enter(prover::Stage::witness));
    return has_witness ? engine::read_witness(*file->key, opened.reveal())
                       : about(base::Subject::inputs, solve(*shape, opened.reveal()));
  };
  ZKP_TRY(const Witness witness, find_witness());
  auto proof = engine::prove(*file->key, witness, job);
  if (proof.ok() && task.constraints)
    ZKP_CHECK(check_trial(*file->key, *task.constraints, witness));
  return proof;
}

Result<statement::JsonProof> CircomProver::prove_registered(const systems::LoadedKey& key,
                                                            const ProofTask& task,
                                                            const GetFile& get_file,
                                                            const prover::Job& job) const {
  ZKP_CHECK(job.enter(prover::Stage::program));
  ZKP_TRY(const auto file, get<Program>(get_file, FileKind::program, job.stop));
  const auto read_inputs = [&]() -> Result<circom::Inputs> {
    ZKP_TRY(const auto opened, task.open_inputs());
    ZKP_CHECK(job.enter(prover::Stage::witness));
    return about(base::Subject::inputs, file->program->curve().read_inputs(
                                            base::as_text(opened.reveal()), {.is_accepted = true}));
  };
  ZKP_TRY(const circom::Inputs inputs, read_inputs());

  const bool was_refuted = file->program_mode() == ProgramMode::refuted;
  auto proof = engine::full_prove(key, *file->program, inputs, job);
  if (!was_refuted && file->program_mode() == ProgramMode::refuted) {
    base::log_warning(
        "The unrolled witness program of {} gave another witness than the interpreter, which no "
        "task got. It is dropped, and the program is interpreted",
        task.statement.circuit.to_string());
  }
  if (proof.ok() && task.constraints) {
    ZKP_TRY(const Witness witness,
            engine::calculate_witness(*file->program, inputs, job.unwatched()));
    ZKP_CHECK(check_trial(key, *task.constraints, witness));
  }
  return proof;
}

Result<base::SecretBytes> CircomProver::prove_share(
    const std::function<Result<base::SecretBytes>()>& open_share, const GetFile& get_file,
    const prover::Job& job) const {
  ZKP_CHECK(job.enter(prover::Stage::key));
  ZKP_TRY(const auto file, get<Key>(get_file, FileKind::key, job.stop));
  ZKP_TRY(const auto opened, open_share());
  ZKP_CHECK(job.enter(prover::Stage::witness));
  return engine::prove_share(*file->key, opened.reveal(), job);
}

Result<NewKey> CircomProver::make_key(const Shape& shape, const prover::Job& job) const {
  ZKP_TRY(const std::size_t wires, catalogue::wire_count(shape));
  if (wires * kSetupBytesPerWire > options_.memory_bytes) {
    return Error{ErrorCode::resource_exhausted,
                 fmt::format("making the key needs about {} MiB of memory, and the worker has {}",
                             wires * kSetupBytesPerWire >> 20, options_.memory_bytes >> 20)};
  }
  return prover::math::parallel::run_on(job.threads, [&]() -> Result<NewKey> {
    ZKP_TRY(const auto system, catalogue::build(shape));
    const auto trapdoor = systems::groth16::random_trapdoor(job.random);
    ZKP_TRY(auto key, systems::groth16::development_key(system, trapdoor, job));
    const base::ByteView secrets(reinterpret_cast<const std::uint8_t*>(&trapdoor.reveal()),
                                 sizeof(systems::groth16::Trapdoor));
    return NewKey{.constraints = circom::write_r1cs(system),
                  .key = prover::tools::trusted_setup::write_development_key(std::move(key)),
                  .secrets = base::SecretBytes::copy_of(secrets)};
  });
}

std::uint64_t CircomProver::setup_memory_bytes(const Shape& shape) const {
  const auto wires = catalogue::wire_count(shape);
  const std::uint64_t bytes = wires.ok() ? *wires * kSetupBytesPerWire : 0;
  return bytes <= options_.memory_bytes ? bytes : 0;
}

// The running program may take half of the memory, the witnesses a quarter, and the program's code
// with the inputs of one reference the rest. The program is read anew, so that it shares nothing
// with the one that calculates the witnesses of tasks.
Result<std::vector<Witness>> CircomProver::calculate_references(const systems::LoadedKey& key,
                                                                const CacheTask& task,
                                                                const prover::Job& job) const {
  using Clock = std::chrono::steady_clock;
  const References& references = *task.references;
  const std::uint64_t quarter = task.memory_bytes / 4;
  circom::Limits limits = options_.witness_limits;
  limits.memory_bytes = std::min(limits.memory_bytes, 2 * quarter);
  ZKP_TRY(const auto program, engine::read_program(references.program, {.limits = limits}));
  ZKP_CHECK(engine::check_one_circuit(key, *program));
  if (program->memory_bytes() > quarter) {
    return Error{ErrorCode::resource_exhausted,
                 fmt::format("the code of the witness program takes {} bytes, want at most {}",
                             program->memory_bytes(), quarter)};
  }
  const std::uint64_t max_input_bytes = quarter - program->memory_bytes();
  const std::chrono::milliseconds max_time = std::min(limits.time, kMaxReferencesTime);
  Clock::duration time_left = max_time;
  const auto calculate = [&](std::string_view json) -> Result<Witness> {
    if (time_left <= Clock::duration::zero()) return Error{ErrorCode::deadline_exceeded, "late"};
    ZKP_TRY(const circom::Inputs inputs, program->curve().read_inputs(json, {.is_accepted = true}));
    prover::Job timed = job.unwatched();
    timed.timing = task.timing;
    timed.witness_time = std::chrono::ceil<std::chrono::milliseconds>(time_left);
    return engine::calculate_witness(*program, inputs, timed);
  };

  std::vector<Witness> witnesses;
  for (std::size_t i = 0; i < references.inputs.size(); ++i) {
    if (witnesses.size() >= quarter / witness_bytes_of(key)) {
      references.on_unusable(i, "its witness does not fit into the memory for the preparation");
      continue;
    }
    if (memory_to_read(references.inputs[i]) > max_input_bytes) {
      references.on_unusable(i, "its inputs do not fit into the memory for the preparation");
      continue;
    }
    ZKP_CHECK(job.enter(
        prover::Stage::witness));  // The caller may pause here, which does not count as time.
    const Clock::time_point start = Clock::now();
    Result<Witness> calculated = calculate(references.inputs[i]);
    time_left -= Clock::now() - start;
    if (job.stop.stop_requested()) return Error{ErrorCode::cancelled, "cancelled"};
    if (calculated.ok()) {
      witnesses.push_back(*std::move(calculated));
    } else if (calculated.error().code == ErrorCode::deadline_exceeded) {
      // A cache of the earlier references would depend on how busy the machine was.
      return Error{ErrorCode::deadline_exceeded,
                   fmt::format("their witnesses take more than {} ms together", max_time.count())};
    } else {
      references.on_unusable(i, why_reference_failed(calculated.error()));
    }
  }
  if (witnesses.empty()) return Error{ErrorCode::failed_precondition, "none of them can be used"};
  return witnesses;
}

Result<base::SharedBytes> CircomProver::make_cache(const CacheTask& task,
                                                   const prover::Job& job) const {
  engine::Preparation preparation{
      .constraints = task.constraints, .memory_bytes = task.memory_bytes, .timing = task.timing};
  base::Bytes built_in_r1cs;
  if (task.built_in) {
    ZKP_TRY(const auto system, catalogue::build(*task.built_in));
    built_in_r1cs = circom::write_r1cs(system);
    preparation.constraints = built_in_r1cs;
    preparation.memory_bytes -= std::min<std::uint64_t>(task.memory_bytes, built_in_r1cs.size());
  }
  const prover::math::parallel::UncountedScope aside;
  const systems::LoadedKey& key = *dynamic_cast<const Key&>(task.key).key;
  std::vector<Witness> references;
  if (task.references) {
    ZKP_TRY(references, calculate_references(key, task, job));
    preparation.references = references;
    preparation.memory_bytes -=
        std::min(preparation.memory_bytes, references.size() * witness_bytes_of(key));
  }
  // A program that would take more than half of the memory is left out.
  const auto program =
      read_for_ranges(key, task,
                      {.limits = options_.witness_limits,
                       .max_unrolling_bytes = options_.witness_limits.memory_bytes});
  const std::uint64_t program_bytes = program ? unrolling_bytes_of(*program) : 0;
  if (program_bytes <= preparation.memory_bytes / 2) {
    preparation.program = program.get();
    preparation.memory_bytes -= program_bytes;
  }
  ZKP_TRY(auto cache, engine::prepare(key, preparation, job));
  return std::move(cache.file);
}

base::Status CircomProver::use_cache(const LoadedFile& key, const base::SharedBytes& cache) const {
  constexpr unsigned kThreads = 1;
  ZKP_TRY(const engine::Cache checked, engine::Cache::read(cache, kThreads));
  return checked.use_for(*dynamic_cast<const Key&>(key).key, kThreads);
}

}  // namespace zkp::cluster::proofs
