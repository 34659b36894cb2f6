#include "prover/engine/prepared.h"

#include <fstream>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/test_files.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/circom/formats/test_files.h"
#include "prover/circom/witness/inputs/test_module.h"
#include "prover/engine/cache_beside_key.h"
#include "prover/engine/circom_program.h"
#include "prover/engine/this_curve.h"
#include "prover/systems/groth16/formats/zkey.h"

namespace zkp::prover::engine {
namespace {

using base::Bytes;
using base::ErrorCode;
using circom::test_file;
using Trust = circom::witness::Program::Trust;

// These offsets are documented in docs/PREPARED_KEYS.md.
constexpr std::size_t kVersionAt = 8, kChecksumAt = 16, kCheckedAt = 32;

base::Result<Cache> read(const Bytes& file) {
  const auto kept = std::make_shared<Bytes>(file);
  return Cache::read({*kept, kept});
}

// Corrects the checksum, as somebody would who forges a cache.
Bytes with_right_checksum(Bytes file) {
  base::store_le(&file[kChecksumAt], circom::digest_of(base::ByteView(file).subspan(kCheckedAt)));
  return file;
}

Bytes claiming_key(Bytes cache, const Bytes& zkey) {
  base::store_le(&cache[kCheckedAt], circom::digest_of(zkey));
  return with_right_checksum(std::move(cache));
}

// Returns the first bytes that are this number, in standard or in Montgomery form.
std::span<std::uint8_t> find_value(Bytes& file, std::uint64_t value) {
  for (const std::uint64_t limb : {value, math::Fr::from_u64(value).limb[0]}) {
    const auto found = std::ranges::search(file, std::bit_cast<std::array<std::uint8_t, 8>>(limb));
    if (!found.empty()) return found;
  }
  return {};
}

class PreparedKeys : public testing::Test {
 protected:
  Bytes cache_of(Preparation preparation, Timing timing = Timing::fastest) {
    preparation.timing = timing;
    const auto made = prepare(*load_key(zkey_).value(), preparation, job_).value().file;
    return {made.bytes.begin(), made.bytes.end()};
  }
  static CircomProgram program() {
    return CircomProgram::read(this_curve(), test_file("product.wasm"), {}).value();
  }
  static circom::Witness witness_of(std::string_view inputs) {
    return program().calculate(*circom::witness::read_inputs_json(inputs), {}).value();
  }
  base::Result<statement::JsonProof> prove_with(const CircomProgram& given_program) {
    return full_prove(*key_, given_program,
                      *circom::witness::read_inputs_json(R"({"x": 6, "y": 7})"), job_);
  }
  void expect_right_proof(const CircomProgram& given_program) {
    const auto proof = prove_with(given_program);
    ASSERT_TRUE(proof.ok()) << proof.error().message;
    EXPECT_EQ(proof->public_signals_json, right_signals_);
  }

  base::SeededRandom random_{1};
  Job job_{.kernels = **math::choose_kernels(), .random = random_, .timing = Timing::fastest};
  const Bytes zkey_ = test_file("product.zkey"), r1cs_ = test_file("product.r1cs");
  std::unique_ptr<const systems::LoadedKey> key_ = load_key(zkey_).value();
  const std::string right_signals_ = prove_with(program()).value().public_signals_json;
};

TEST_F(PreparedKeys, ACacheHasTheKeysPointsAndTheUnrolledProgram) {
  const CircomProgram unrolled = program(), fresh = program();
  const Bytes file = cache_of({.constraints = r1cs_, .program = &unrolled});
  const std::uint64_t memory = key_->memory_bytes();
  const Cache cache = read(file).value();
  EXPECT_EQ(key_->cache_state(), systems::CacheState::none);
  ASSERT_TRUE(cache.use_for(*key_).ok());
  ASSERT_TRUE(cache.use_for(fresh));
  expect_right_proof(fresh);
  EXPECT_EQ(key_->cache_state(), systems::CacheState::in_use);
  EXPECT_EQ(key_->memory_bytes(), memory + file.size());
  EXPECT_EQ(fresh.code().unrolled().trust, Trust::foreign);
  EXPECT_EQ(*fresh.ranges(), *unrolled.ranges());
}

TEST_F(PreparedKeys, ACacheKeepsItsTiming) {
  for (const Timing timing : {Timing::fastest, Timing::uniform}) {
    const Bytes file = cache_of({.constraints = r1cs_}, timing);
    EXPECT_EQ(file[kVersionAt], 3);
    EXPECT_EQ(read(file)->timing(), timing);
    ASSERT_TRUE(read(file)->use_for(*key_).ok());
    job_.timing = timing;
    const CircomProgram fresh = program();
    expect_right_proof(fresh);
    EXPECT_EQ(key_->cache_state(), systems::CacheState::in_use);
    // A uniform proof unrolls the program first, and never compares it with the interpreter.
    EXPECT_EQ(fresh.ranges() != nullptr, timing == Timing::uniform);
    EXPECT_EQ(fresh.code().unrolled().trust, Trust::untested);
  }
}

TEST_F(PreparedKeys, ACacheIsOnlyForItsOwnFiles) {
  const CircomProgram unrolled = program();
  const Cache cache = read(cache_of({.program = &unrolled})).value();
  const Bytes earlier = test_file("product_0000.zkey");
  const auto other = load_key(earlier).value();
  EXPECT_EQ(cache.use_for(*other).error().message, "it is of another key");
  EXPECT_EQ(other->cache_state(), systems::CacheState::none);

  Bytes wasm = test_file("product.wasm");
  wasm.insert(wasm.end(), {0, 2, 1, 'x'});  // The bytes are a custom section.
  EXPECT_FALSE(cache.use_for(CircomProgram::read(this_curve(), wasm, {}).value()));
  EXPECT_FALSE(read(cache_of({}))->use_for(program()));
}

TEST_F(PreparedKeys, AnyDamageIsNoticed) {
  const Bytes file = cache_of({.constraints = r1cs_});
  for (std::size_t i = 0; i < file.size(); i += i < 200 ? 1 : 997) {
    Bytes changed = file;
    changed[i] ^= 0x10;
    EXPECT_EQ(read(changed).error().code, ErrorCode::data_loss) << i;
    changed = file;
    changed.resize(i);
    EXPECT_EQ(read(changed).error().code, ErrorCode::data_loss) << i;
  }
  Bytes later = file;
  later[kVersionAt] = 4;
  EXPECT_EQ(read(later).error().message, "it has the version 4, want 3");
  EXPECT_EQ(read(zkey_).error().message, "it is not the cache of a prepared key");
}

TEST_F(PreparedKeys, ForgedPointsAreRefutedAndTheProofIsRight) {
  Bytes file = cache_of({.constraints = r1cs_});
  std::rotate(file.end() - 4096, file.end() - 4096 + 64, file.end() - 512);
  ASSERT_TRUE(read(with_right_checksum(file))->use_for(*key_).ok());
  expect_right_proof(program());
  EXPECT_EQ(key_->cache_state(), systems::CacheState::refuted);
  EXPECT_LT(key_->memory_bytes(), zkey_.size() + file.size());
}

// A cache with wrong points shows whether a proof has used it.
TEST_F(PreparedKeys, AFastestCacheServesOnlyThoseWhoAsk) {
  for (const Timing of_cache : {Timing::fastest, Timing::uniform}) {
    for (const bool asks : {false, true}) {
      Bytes file = cache_of({.constraints = r1cs_}, of_cache);
      std::rotate(file.end() - 4096, file.end() - 4096 + 64, file.end() - 512);
      ASSERT_TRUE(read(with_right_checksum(file))->use_for(*key_).ok());
      job_.timing = asks ? Timing::fastest : Job{job_.kernels, random_}.timing;
      expect_right_proof(program());
      EXPECT_EQ(key_->cache_state() == systems::CacheState::refuted,
                asks || of_cache == Timing::uniform);
    }
  }
}

TEST_F(PreparedKeys, AForgedReferenceIsRefutedAndTheProofIsRight) {
  const circom::Witness reference = witness_of(R"({"x": 6, "y": 1234567891})");
  Bytes file = cache_of({.constraints = r1cs_, .references = {&reference, 1}});
  ASSERT_TRUE(read(file)->use_for(*key_).ok());
  expect_right_proof(program());
  EXPECT_EQ(key_->cache_state(), systems::CacheState::in_use);

  find_value(file, 1234567891).front() ^= 1;
  ASSERT_TRUE(read(with_right_checksum(file))->use_for(*key_).ok());
  expect_right_proof(program());
  EXPECT_EQ(key_->cache_state(), systems::CacheState::refuted);
}

// The key has proved the secret before, and the program was unrolled after it has seen it.
TEST_F(PreparedKeys, ACacheRevealsItsReferenceAndNoProvedWitness) {
  constexpr std::uint64_t kSecret = 7777777777777777;
  const circom::Witness reference = witness_of(R"({"x": 6, "y": 1234567891})");
  const CircomProgram used = program(), fresh = program();
  const auto inputs =
      circom::witness::read_inputs_json(R"({"x": "7777777777777777", "y": 7})").value();
  ASSERT_TRUE(full_prove(*key_, used, inputs, job_).ok());
  const Preparation of_used{.constraints = r1cs_,
                            .program = &used,
                            .references = {&reference, 1},
                            .timing = Timing::fastest};
  const base::SharedBytes made = prepare(*key_, of_used, job_).value().file;
  Bytes file(made.bytes.begin(), made.bytes.end());
  EXPECT_FALSE(find_value(file, 1234567891).empty());
  EXPECT_TRUE(find_value(file, kSecret).empty());
  EXPECT_EQ(file, cache_of({r1cs_, &fresh, {&reference, 1}}));
}

TEST_F(PreparedKeys, AReferenceMustFitTheKey) {
  circom::Witness reference(key_->wire_count() + 1);
  const auto error = [&] {
    return prepare(*key_, {.references = {&reference, 1}, .timing = Timing::fastest}, job_).error();
  };
  EXPECT_EQ(error().code, ErrorCode::conflict);
  reference = witness_of(R"({"x": 6, "y": 7})");
  reference.reveal_mutable()[2] = math::Fr::kModulus;
  EXPECT_EQ(error().code, ErrorCode::invalid_argument);
  EXPECT_EQ(error().subject, base::Subject::wtns);
  reference.reveal_mutable()[2] = {};
  EXPECT_EQ(
      prepare(*key_,
              {.references = {&reference, 1}, .memory_bytes = 100, .timing = Timing::fastest}, job_)
          .error()
          .code,
      ErrorCode::resource_exhausted);
}

TEST_F(PreparedKeys, AWrongWitnessRefutesNothing) {
  ASSERT_TRUE(read(cache_of({.constraints = r1cs_}))->use_for(*key_).ok());
  auto witness =
      program().calculate(*circom::witness::read_inputs_json(R"({"x": 6, "y": 7})"), {}).value();
  witness.reveal_mutable()[1][0] ^= 1;
  EXPECT_EQ(prove(*key_, witness, job_).error().code, ErrorCode::failed_precondition);
  EXPECT_EQ(key_->cache_state(), systems::CacheState::in_use);
}

TEST_F(PreparedKeys, WrongStepsAreRefutedAndTheProofIsRight) {
  const CircomProgram wrong = program(), fresh = program();
  cache_of({.program = &wrong});
  auto steps = std::make_shared<circom::witness::Steps>(*wrong.code().unrolled().steps);
  std::erase_if(steps->steps, [](const circom::witness::Step& step) {
    return step.kind == static_cast<unsigned>(circom::witness::StepKind::wide_multiply);
  });
  wrong.code().use(steps);
  ASSERT_TRUE(read(cache_of({.program = &wrong}))->use_for(fresh));
  expect_right_proof(fresh);
  EXPECT_EQ(fresh.code().unrolled().trust, Trust::refuted);
}

// The forged steps give a valid witness, but its public signal is x * x.
TEST_F(PreparedKeys, StepsForOtherInputsAreRefutedAndNeverGiveAWitness) {
  const CircomProgram forged = program(), fresh = program();
  cache_of({.program = &forged});
  auto steps = std::make_shared<circom::witness::Steps>(*forged.code().unrolled().steps);
  constexpr auto kCopy = static_cast<unsigned>(circom::witness::StepKind::wide_or);
  steps->steps.insert(steps->steps.begin(), {.kind = kCopy, .to = 1, .a = 0, .b = 0});
  const auto inputs = circom::witness::read_inputs_json(R"({"x": 6, "y": 7})").value();
  forged.code().use(steps, Trust::confirmed);
  ASSERT_NE(prove_with(forged).value().public_signals_json, right_signals_);

  ASSERT_TRUE(read(cache_of({.program = &forged}))->use_for(fresh));
  EXPECT_TRUE(std::ranges::equal(calculate_witness(fresh, inputs, job_)->reveal(),
                                 calculate_witness(program(), inputs, job_)->reveal()));
  expect_right_proof(fresh);
  EXPECT_EQ(fresh.code().unrolled().trust, Trust::refuted);
}

TEST_F(PreparedKeys, AProcessChecksAKeyUnlessTheCacheBesideItIsItsOwn) {
  const base::TemporaryFolder folder;
  const auto why_unused = [&](const Bytes& zkey, const Bytes& cache) -> std::string {
    const std::string path = (folder.path() / "key.zkey").string();
    if (!cache.empty()) ZKP_ASSERT(base::write_file(cache_path_of(path), cache).ok());
    const base::MappedFile file = base::mapped_file(zkey);
    CacheBesideKey beside(path, job_.timing, 1);
    const auto key = beside.load_key(file.bytes(), {});
    if (!key.ok()) return key.error().message;
    EXPECT_TRUE(prove(**key, witness_of(R"({"x": 6, "y": 7})"), job_).ok());
    if (const auto reason = beside.why_unused(**key)) return reason->message;
    return (*key)->cache_state() == systems::CacheState::in_use ? "used" : "none";
  };
  Bytes cache = cache_of({.constraints = r1cs_});
  EXPECT_EQ(why_unused(zkey_, {}), "none");
  EXPECT_EQ(why_unused(zkey_, cache), "used");
  EXPECT_EQ(why_unused(test_file("product_0000.zkey"), cache), "it is of another key");
  Bytes damaged = zkey_;
  const auto b1 = systems::groth16::view_zkey(damaged, std::nullopt)->b1.bytes();
  damaged[static_cast<std::size_t>(b1.data() - damaged.data())] ^= 1;
  EXPECT_THAT(why_unused(damaged, cache), testing::HasSubstr("B1[0] is not on its curve"));
  EXPECT_EQ(why_unused(damaged, claiming_key(cache, damaged)), "used");  // No proof reads B1.
  job_.timing = Timing::uniform;
  EXPECT_THAT(why_unused(zkey_, cache), testing::HasSubstr(R"(ask for the timing "fastest")"));
  EXPECT_EQ(why_unused(zkey_, cache_of({}, Timing::uniform)), "used");
  cache.back() ^= 1;
  EXPECT_EQ(why_unused(zkey_, cache), "it is damaged or incomplete");
}

TEST_F(PreparedKeys, WrongPointsThatWereNotCheckedGiveNoProof) {
  const auto view = systems::groth16::view_zkey(zkey_, std::nullopt).value();
  const circom::Witness witness = witness_of(R"({"x": 6, "y": 7})");
  for (const base::ByteView list :
       {view.a.bytes(), view.b2.bytes(), view.c.bytes(), view.h.bytes()}) {
    for (const int byte : {0x01, 0xff}) {  // The points are off the curve, or not even reduced.
      Bytes damaged = zkey_;
      std::fill_n(damaged.begin() + (list.data() - zkey_.data()), list.size(), byte);
      const auto key = load_key(damaged, 1, {}, PointCheck::skipped).value();
      const auto proof = prove(*key, witness, job_);
      ASSERT_FALSE(proof.ok());
      EXPECT_EQ(proof.error().code, ErrorCode::data_loss);
    }
  }
}

TEST_F(PreparedKeys, FilesOfAnotherCircuitAreRefused) {
  auto system = circom::read_r1cs(r1cs_).value();
  system.a.terms[0].coefficient += math::Fr::one();
  const Bytes other = circom::write_r1cs(system);
  const base::Error error = prepare(*key_, {.constraints = other}, job_).error();
  EXPECT_EQ(error.code, ErrorCode::conflict);
  EXPECT_TRUE(error.message.starts_with("the constraint system is of another circuit"));
  const auto without_memory = prepare(*key_, {.constraints = other, .memory_bytes = 1}, job_);
  ASSERT_FALSE(without_memory.ok());
  EXPECT_EQ(without_memory.error().code, ErrorCode::conflict);
  EXPECT_EQ(prepare(*key_, {.constraints = zkey_}, job_).error().code, ErrorCode::invalid_argument);
  const CircomProgram weigh =
      CircomProgram::read(this_curve(), circom::witness::test_file("weigh.wasm"), {}).value();
  EXPECT_EQ(prepare(*key_, {.program = &weigh}, job_).error().code, ErrorCode::conflict);
}

TEST_F(PreparedKeys, WithoutMemoryTheCacheChangesNothing) {
  const CircomProgram unrolled = program();
  const Bytes file = cache_of({.constraints = r1cs_, .program = &unrolled, .memory_bytes = 0});
  EXPECT_LT(file.size(), 1024U);
  ASSERT_TRUE(read(file)->use_for(*key_).ok());
  expect_right_proof(program());
}

TEST_F(PreparedKeys, APreparationSaysIfTheConstraintsDoNotFit) {
  const auto needed_mib = [&](std::uint64_t memory_bytes) {
    return prepare(*key_, {.constraints = r1cs_, .memory_bytes = memory_bytes}, job_)->needed_mib;
  };
  EXPECT_EQ(needed_mib(3 * r1cs_.size() - 1), 1U);
  EXPECT_EQ(needed_mib(3 * r1cs_.size()), 0U);
}

TEST_F(PreparedKeys, APreparationReportsProgressAndStops) {
  std::vector<double> fractions;
  job_.progress = [&](double fraction, const char*) { fractions.push_back(fraction); };
  cache_of({});
  EXPECT_TRUE(std::ranges::is_sorted(fractions));
  EXPECT_GT(fractions.size(), 1U);
  EXPECT_EQ(fractions.back(), 1);
  std::stop_source source;
  job_.stop = source.get_token();
  job_.progress = [&](double, const char*) { source.request_stop(); };
  EXPECT_EQ(prepare(*key_, {}, job_).error().code, ErrorCode::cancelled);
}

}  // namespace
}  // namespace zkp::prover::engine
