#include "cluster/proofs/proving/circom_prover.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <thread>

#include <gtest/gtest.h>
#include <tbb/global_control.h>

#include "base/os/system_random.h"
#include "base/os/test_files.h"
#include "cluster/catalogue/catalogue.h"
#include "prover/circom/formats/generic/r1cs_header.h"
#include "prover/circom/formats/points.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/circom/formats/wtns.h"
#include "prover/circom/witness/inputs/test_module.h"
#include "prover/engine/prepared.h"
#include "prover/math/parallel/threads.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/setup.h"
#include "prover/systems/groth16/verify.h"

namespace zkp::cluster::proofs {
namespace {

namespace circom = prover::circom;
namespace groth16 = prover::systems::groth16;

using base::ErrorCode;
using circom::witness::TestModule;
using statement::InputKind;
using statement::Statement;
using statement::Timing;

std::string fault_of(const base::Result<statement::JsonProof>& proof) {
  if (proof.ok()) return "none";
  return std::string(name_of(proof.error().reason)) + " " + name_of(proof.error().subject);
}

class CircomProverTest : public testing::Test {
 protected:
  CircomProverTest() {
    job_.on_stage = [&](prover::Stage stage) {
      if (stages_.empty() || stages_.back() != stage) stages_.push_back(stage);
    };
    const NewKey made = prover_.make_key({"addition", {}}, job_).value();
    zkey_ = made.key;
    load(FileKind::key, made.key);
  }

  void load(FileKind kind, base::ByteView file) {
    files_[kind] = prover_.load(kind, base::mapped_file(file)).value();
  }
  void load_key_of(const circom::ConstraintSystem& system) {
    const auto key =
        groth16::setup(system, {.kernels = prover::math::portable_kernels(), .random = random_});
    load(FileKind::key, groth16::write_zkey(key.value()));
  }

  base::Result<statement::JsonProof> prove(const Statement& statement, base::ByteView inputs) {
    return prover_.prove(
        {statement, [&] { return base::Result(base::SecretBytes::copy_of(inputs)); }},
        [&](FileKind kind, const std::stop_token&) -> base::Result<LoadedFileRef> {
          const auto found = files_.find(kind);
          if (found != files_.end()) return found->second;
          return base::Error{ErrorCode::not_found, "no such file"};
        },
        job_);
  }
  base::Result<statement::JsonProof> prove(const Statement& statement, const char* inputs) {
    return prove(statement, base::as_bytes(inputs));
  }

  base::SystemRandom random_;
  CircomProver prover_{{.kernels = prover::math::portable_kernels(), .random = random_}};
  prover::Job job_ = prover_.new_job();
  base::Bytes zkey_;
  std::map<FileKind, LoadedFileRef> files_;
  std::vector<prover::Stage> stages_;
};

TEST_F(CircomProverTest, ProvesFromSignalsAndFromAWitness) {
  const auto key = groth16::read_zkey_verifying_key(zkey_).value();
  const auto expect_valid = [&](const base::Result<statement::JsonProof>& made) {
    ASSERT_TRUE(made.ok()) << made.error().message;
    const auto proof = groth16::read_proof_json(made->proof_json).value();
    const auto signals = groth16::read_public_json(made->public_signals_json).value();
    EXPECT_TRUE(groth16::verify(key, signals, proof).valid);
  };
  expect_valid(prove({"addition", InputKind::signals}, R"({"inputs": {"a": "3", "b": "4"}})"));
  EXPECT_EQ(stages_,
            (std::vector{prover::Stage::key, prover::Stage::witness, prover::Stage::proof}));

  const auto witness = catalogue::solve({"addition", {}}, {.private_inputs = {"3", "4"}}).value();
  expect_valid(prove({"addition", InputKind::witness}, circom::write_wtns(witness).reveal()));
}

TEST_F(CircomProverTest, BlindsEachProofAnew) {
  const auto proof = [&] {
    return prove({"addition", InputKind::signals}, R"({"inputs": {"a": "3", "b": "4"}})").value();
  };
  EXPECT_NE(proof().proof_json, proof().proof_json);
}

TEST_F(CircomProverTest, TellsWrongInputsFromFalseStatements) {
  const Statement signals{"addition", InputKind::signals}, values{"addition", InputKind::witness};
  EXPECT_THAT(fault_of(prove(signals, R"({"inputs": {"a": "3"}})")), testing::EndsWith(" inputs"));
  EXPECT_THAT(fault_of(prove(signals, "{")), testing::EndsWith(" inputs"));
  EXPECT_EQ(fault_of(prove(signals, R"({"inputs": {"a": "3", "b": "4", "sum": "8"}})")),
            "unsatisfied inputs");
  EXPECT_THAT(fault_of(prove(values, "wtns")), testing::EndsWith(" wtns"));
  EXPECT_EQ(fault_of(prove(values, circom::write_wtns(circom::Witness(3)).reveal())),
            "mismatch wtns");
  EXPECT_EQ(fault_of(prove(values, circom::write_wtns(circom::Witness(4)).reveal())),
            "malformed wtns");
  auto witness = catalogue::solve({"addition", {}}, {.private_inputs = {"3", "4"}}).value();
  witness.reveal_mutable()[1] = {9, 0, 0, 0};
  EXPECT_EQ(fault_of(prove(values, circom::write_wtns(witness).reveal())), "unsatisfied wtns");
}

// The program's witness would take 1 GiB.
TEST_F(CircomProverTest, AProgramOfAnotherCircuitIsNotRun) {
  TestModule module;
  module.function("getWitnessSize").code = {TestModule::kConst, 0x80, 0x80, 0x80, 0x10};  // 2^25
  load(FileKind::program, module.assemble());
  const auto refused = prove({"default:vote@1", InputKind::signals}, "{}");
  ASSERT_FALSE(refused.ok());
  EXPECT_EQ(fault_of(refused), "mismatch wasm");
  EXPECT_EQ(refused.error().message,
            "the witness program is of another circuit: it has 33554432 wires, the key has 4 "
            "(Invalid witness length. Circuit: 4, witness: 33554432). " +
                std::string(circom::kOtherCompilation));
  EXPECT_EQ(stages_,
            (std::vector{prover::Stage::key, prover::Stage::program, prover::Stage::witness}));
}

// The key belongs to the addition, but has the private input a as a second public signal.
TEST_F(CircomProverTest, RefusesAKeyWhoseProofsWouldContainTheInputs) {
  auto system = catalogue::build({"addition", {}}).value();
  ++system.public_input_count;
  --system.private_input_count;
  load_key_of(system);
  const auto refused =
      prove({"addition", InputKind::signals}, R"({"inputs": {"a": "3", "b": "4"}})");
  ASSERT_FALSE(refused.ok());
  EXPECT_EQ(refused.error().message,
            "the key is of another circuit: it has 2 public signals, addition has 1");
}

// The network has checked the key, but a worker does not rely on that for private inputs.
TEST_F(CircomProverTest, RefusesAKeyWhoseProofsWouldNotHideTheInputs) {
  auto key = groth16::read_zkey(zkey_, circom::PointChecks::none).value();
  key.delta1 = {};
  const auto refused = prover_.load(FileKind::key, base::mapped_file(groth16::write_zkey(key)));
  ASSERT_FALSE(refused.ok());
  EXPECT_EQ(refused.error().message, "zkey: delta1 is the point at infinity");
}

class CircomProverCacheTest : public CircomProverTest {
 protected:
  CircomProverCacheTest() { load(FileKind::key, prover_.make_key(shape_, job_).value().key); }
  const LoadedFile& key() { return *files_.at(FileKind::key); }
  bool proves() {
    return prove({shape_, InputKind::signals}, R"({"inputs": {"preimage": ["1", "2", "3"]}})").ok();
  }

  static constexpr std::uint64_t kMemory = 1 << 28;
  // Half of this circuit's domain is empty, so a cache gains from the constraints.
  const statement::Shape shape_{"poseidon_preimage", {3}};
};

TEST_F(CircomProverCacheTest, ABuiltInCircuitGetsTheCacheOfItsConstraints) {
  const base::Bytes r1cs = circom::write_r1cs(catalogue::build(shape_).value());
  const auto cache =
      prover_.make_cache({key(), shape_, {}, kMemory, {}, Timing::fastest}, job_).value();
  EXPECT_TRUE(std::ranges::equal(
      cache.bytes,
      prover_.make_cache({key(), {}, r1cs, kMemory, {}, Timing::fastest}, job_).value().bytes));
  EXPECT_FALSE(std::ranges::equal(
      cache.bytes,
      prover_.make_cache({key(), {}, {}, kMemory, {}, Timing::fastest}, job_).value().bytes));

  const std::uint64_t plain_bytes = key().memory_bytes();
  ASSERT_TRUE(prover_.use_cache(key(), cache).ok());
  EXPECT_EQ(key().memory_bytes(), plain_bytes + cache.bytes.size());
  job_.timing = Timing::fastest;
  EXPECT_TRUE(proves());
  EXPECT_FALSE(key().has_refuted_cache());

  const auto other = prover_.load(FileKind::key, base::mapped_file(zkey_)).value();
  EXPECT_EQ(prover_.use_cache(*other, cache).error().code, ErrorCode::data_loss);
}

TEST_F(CircomProverCacheTest, AProofRefutesACacheOfForgedConstraints) {
  auto system = catalogue::build(shape_).value();
  std::size_t row = system.constraint_count() / 2;
  while (system.a.row(row).empty() || system.c.row(row).empty()) ++row;
  auto& forged = system.c.terms[system.c.row_start[row]].coefficient;
  forged = forged + forged;
  const base::Bytes r1cs = circom::write_r1cs(system);
  const auto cache =
      prover_.make_cache({key(), {}, r1cs, kMemory, {}, Timing::fastest}, job_).value();
  ASSERT_TRUE(prover_.use_cache(key(), cache).ok());
  job_.timing = Timing::fastest;
  EXPECT_TRUE(proves());
  EXPECT_TRUE(key().has_refuted_cache());
}

class CircomProverReferenceTest : public CircomProverTest {
 protected:
  CircomProverReferenceTest() {
    const auto system = circom::read_r1cs(circom::witness::test_file("weigh.r1cs")).value();
    load_key_of(system);
    load(FileKind::program, wasm_);
  }
  base::Result<base::SharedBytes> make_cache(std::vector<std::string_view> inputs,
                                             std::uint64_t memory_bytes = 1 << 28) {
    const auto note = [&](std::size_t index, std::string_view why) { unusable_[index] = why; };
    return prover_.make_cache({.key = *files_.at(FileKind::key),
                               .memory_bytes = memory_bytes,
                               .references = References{wasm_, std::move(inputs), note},
                               .timing = Timing::fastest},
                              job_);
  }

  base::Result<base::SharedBytes> make_cache_within(std::chrono::milliseconds time,
                                                    std::vector<std::string_view> inputs) {
    const CircomProver hurried{{.kernels = prover::math::portable_kernels(),
                                .random = random_,
                                .witness_limits = {.time = time}}};
    const auto note = [&](std::size_t index, std::string_view why) { unusable_[index] = why; };
    prover::Job job = hurried.new_job();
    job.on_stage = job_.on_stage;
    return hurried.make_cache({.key = *files_.at(FileKind::key),
                               .memory_bytes = 1 << 28,
                               .references = References{wasm_, std::move(inputs), note},
                               .timing = Timing::fastest},
                              job);
  }

  // The first value is the text "MARKER" in little-endian bytes.
  static constexpr const char* kMarked = R"({"a": ["0x52454b52414d", 2, 3, 4, 5, 6], "b": 7})";
  static constexpr const char* kUnsatisfied = R"({"a": [1, 2, 3, 4, 5, 6], "b": 98765})";
  const base::Bytes wasm_ = circom::witness::test_file("weigh.wasm");
  std::map<std::size_t, std::string> unusable_;
};

class CircomProverUnrollingTest : public CircomProverReferenceTest {
 protected:
  const LoadedFile& program() { return *files_.at(FileKind::program); }
  base::Result<statement::JsonProof> prove_marked() {
    return prove({"default:vote@1", InputKind::signals}, kMarked);
  }
  void unroll_and_prove() {
    ASSERT_TRUE(prover_.unroll(program(), 1 << 28, {}).ok());
    ASSERT_TRUE(prove_marked().ok());
    ASSERT_EQ(program().program_mode(), ProgramMode::unrolled);
  }
};

TEST_F(CircomProverUnrollingTest, AUniformCacheIgnoresAnUnusableProgram) {
  CacheTask task{.key = *files_.at(FileKind::key),
                 .memory_bytes = 1 << 28,
                 .program = base::as_bytes("no program")};
  const auto without = prover_.make_cache(task, job_).value();
  task.program = wasm_;
  const auto cache = prover_.make_cache(task, job_).value();
  EXPECT_FALSE(std::ranges::equal(cache.bytes, without.bytes));
  EXPECT_EQ(prover::engine::Cache::read(cache)->timing(), Timing::uniform);
  ASSERT_TRUE(prover_.use_cache(task.key, cache).ok());
  EXPECT_TRUE(prove_marked().ok());
  EXPECT_FALSE(task.key.has_refuted_cache());
}

TEST_F(CircomProverUnrollingTest, AnExportedProgramComesBackWithItsRanges) {
  EXPECT_EQ(prover_.unroll(program(), 100, {}).error().code, ErrorCode::too_large);
  const std::uint64_t interpreted_bytes = program().memory_bytes();
  unroll_and_prove();
  EXPECT_GT(program().memory_bytes(), interpreted_bytes);
  const std::uint64_t unrolled_bytes = program().memory_bytes();  // The ranges are a part of it.
  const base::Bytes file = prover_.export_unrolled(program());

  load(FileKind::program, wasm_);
  EXPECT_EQ(prover_.use_unrolled(program(), wasm_).error().code, ErrorCode::data_loss);
  for (const std::size_t at : {std::size_t{0}, file.size() / 2, file.size() - 1}) {
    base::Bytes damaged = file;
    damaged[at] ^= 1;
    EXPECT_EQ(prover_.use_unrolled(program(), damaged).error().code, ErrorCode::data_loss) << at;
  }
  EXPECT_FALSE(prover_.use_unrolled(program(), base::ByteView(file).first(10)).ok());
  ASSERT_TRUE(prover_.use_unrolled(program(), file).ok());
  EXPECT_EQ(program().memory_bytes(), unrolled_bytes);
  EXPECT_TRUE(prove_marked().ok());
  EXPECT_EQ(program().program_mode(), ProgramMode::unrolled);
}

// Projects with the same .wasm share the loaded program.
TEST_F(CircomProverUnrollingTest, AKeyThatDoesNotFitLeavesTheProgramUnrolled) {
  unroll_and_prove();
  auto system = circom::read_r1cs(circom::witness::test_file("weigh.r1cs")).value();
  for (auto& term : system.c.terms) term.coefficient = term.coefficient + term.coefficient;
  load_key_of(system);
  const auto refused = prove_marked();
  ASSERT_FALSE(refused.ok());
  EXPECT_EQ(fault_of(refused), "unsatisfied wtns");
  EXPECT_EQ(program().program_mode(), ProgramMode::unrolled);
}

TEST_F(CircomProverReferenceTest, TheCacheHasTheUsableReferences) {
  const auto cache = make_cache({kUnsatisfied, kMarked, R"({"b": 7})", "{"}).value();
  EXPECT_EQ(unusable_,
            (std::map<std::size_t, std::string>{{0, "it does not satisfy the circuit"},
                                                {2, "it does not fit the circuit's inputs"},
                                                {3, "it does not fit the circuit's inputs"}}));
  EXPECT_NE(base::as_text(cache.bytes).find("MARKER"), std::string::npos);
  ASSERT_TRUE(prover_.use_cache(*files_.at(FileKind::key), cache).ok());
  job_.timing = Timing::fastest;
  for (const char* inputs : {kMarked, R"({"a": [9, 8, 7, 6, 5, 4], "b": 3})"}) {
    EXPECT_TRUE(prove({"default:vote@1", InputKind::signals}, inputs).ok());
  }
  EXPECT_FALSE(files_.at(FileKind::key)->has_refuted_cache());
}

TEST_F(CircomProverReferenceTest, AllShareOneTimeLimitAndGiveNoCacheBeyondIt) {
  std::vector<std::string_view> inputs(20'000, kUnsatisfied);
  inputs.front() = kMarked;
  const auto cache = make_cache_within(std::chrono::milliseconds(20), inputs);
  ASSERT_FALSE(cache.ok());
  EXPECT_EQ(cache.error().code, ErrorCode::deadline_exceeded);
  EXPECT_LT(unusable_.size(), inputs.size() - 1);
}

TEST_F(CircomProverReferenceTest, APauseBeforeEachDoesNotCountAsTime) {
  constexpr std::chrono::milliseconds kLimit(1000);
  int pauses = 0;
  job_.on_stage = [&](prover::Stage stage) {
    if (stage == prover::Stage::witness && ++pauses == 2) std::this_thread::sleep_for(kLimit);
  };
  EXPECT_TRUE(make_cache_within(kLimit, {kMarked, kMarked, kMarked}).ok());
  EXPECT_EQ(pauses, 3);
}

TEST_F(CircomProverReferenceTest, TheCodeAndTheInputsCountTowardsTheMemory) {
  // Reading a text takes four times its size, so this one would just fit without the code.
  constexpr std::size_t kQuarter = 1 << 20;
  const std::string large = kMarked + std::string(kQuarter / 4 - 1000, ' ');
  ASSERT_TRUE(make_cache({large, kMarked}, 4 * kQuarter).ok());
  EXPECT_EQ(unusable_[0], "its inputs do not fit into the memory for the preparation");
}

TEST_F(CircomProverReferenceTest, MakesNoCacheIfNoneIsUsable) {
  EXPECT_EQ(make_cache({kUnsatisfied}).error().code, ErrorCode::failed_precondition);
}

TEST_F(CircomProverReferenceTest, TheProgramAndTheWitnessesCountTowardsTheMemory) {
  EXPECT_FALSE(make_cache({kMarked}, 1 << 16).ok());  // The program has at least 64 KiB.

  constexpr std::uint64_t kMemory = 1 << 22;
  const auto wires = circom::read_r1cs(circom::witness::test_file("weigh.r1cs")).value().wire_count;
  const std::size_t fitting = kMemory / 4 / 32 / wires;
  ASSERT_TRUE(make_cache(std::vector<std::string_view>(fitting + 1, kMarked), kMemory).ok());
  ASSERT_EQ(unusable_.size(), 1U);
  EXPECT_EQ(unusable_[fitting], "its witness does not fit into the memory for the preparation");
}

TEST_F(CircomProverCacheTest, APausedPreparationLeavesAllThreadsToAProof) {
  prover::math::parallel::limit_total_threads(4);
  std::vector<std::size_t> allowed;
  job_.progress = [&](double, const char*) {
    const std::jthread proof([&] {
      allowed.push_back(prover::math::parallel::run_on(4, [] {
        return tbb::global_control::active_value(tbb::global_control::max_allowed_parallelism);
      }));
    });
  };
  ASSERT_TRUE(prover_.make_cache({key(), shape_, {}, kMemory, {}, Timing::fastest}, job_).ok());
  ASSERT_GT(allowed.size(), 2U);
  EXPECT_EQ(std::ranges::min(allowed), 4U);
}

}  // namespace
}  // namespace zkp::cluster::proofs
