// These tests exercise PLONK and FFLONK through the ProofSystem interface.
#include <set>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "base/os/test_append.h"
#include "prover/circom/formats/json_values.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/circom/formats/test_files.h"
#include "prover/circom/formats/wtns.h"
#include "prover/math/msm/uniform/uniform_msm.h"
#include "prover/systems/fflonk/fflonk.h"
#include "prover/systems/groth16/test_powers.h"
#include "prover/systems/plonk/plonk.h"
#include "prover/systems/plonkish/json.h"

namespace zkp::prover::systems::fflonk {
namespace {

using base::Bytes;
using base::ErrorCode;
using circom::Term;
using circom::test_file;
using circom::test_text;
using nlohmann::json;
using testing::HasSubstr;

template <class Outcome>
std::string message_of(const Outcome& outcome) {
  return outcome.ok() ? "no error" : outcome.error().message;
}

Bytes known_powers(const math::Fr& tau, std::uint32_t power) {
  Bytes file;
  const groth16::Trapdoor secrets{
      .tau = tau, .alpha = math::Fr::one(), .beta = math::Fr::one(), .delta = {}};
  EXPECT_TRUE(groth16::KnownPowers(secrets, **math::choose_kernels(), base::append_to(file))
                  .write(power, false)
                  .ok());
  return file;
}

struct Instance {
  circom::ConstraintSystem constraints;
  std::vector<math::Fr> values = {math::Fr::one()};

  [[nodiscard]] circom::Witness witness() const {
    circom::Witness witness(values.size());
    std::ranges::transform(values, witness.reveal_mutable().begin(), &math::Fr::to_standard);
    return witness;
  }
};

// Returns a circuit in which each constraint defines a wire. Its sums have up to `max_terms` terms,
// which include constants, repeated wires and zeros.
Instance random_instance(std::uint32_t public_count, std::size_t constraint_count,
                         std::size_t max_terms, base::Random& random) {
  Instance made;
  auto& [constraints, values] = made;
  constraints.public_input_count = public_count;
  while (values.size() < public_count + 3) values.push_back(math::Fr::random(random));
  const auto sum = [&](std::vector<Term>& terms, std::size_t max) {
    math::Fr value;
    for (std::size_t i = random.next_u64() % (max + 1); i > 0; --i) {
      const auto wire = static_cast<std::uint32_t>(
          random.next_u64() % 3 == 0 ? 0 : random.next_u64() % values.size());
      terms.push_back(
          {wire, random.next_u64() % 8 == 0 ? math::Fr::zero() : math::Fr::random(random)});
      value += terms.back().coefficient * values[wire];
    }
    return value;
  };
  for (std::size_t i = 0; i < constraint_count; ++i) {
    std::vector<Term> a, b, c;
    const math::Fr left = sum(a, max_terms), right = sum(b, max_terms),
                   rest = sum(c, max_terms - 1);
    c.push_back({static_cast<std::uint32_t>(values.size()), math::Fr::one()});
    values.push_back(left * right - rest);
    constraints.a.append_row(a);
    constraints.b.append_row(b);
    constraints.c.append_row(c);
  }
  constraints.wire_count = static_cast<std::uint32_t>(values.size());
  constraints.label_count = values.size();
  return made;
}

// Makes Fr::random() return 3^1000, 3^2000 and so on, as in test/data/fixed_proofs.mjs.
struct FixedDraws final : base::Random {
  std::uint64_t count = 0;

  void fill(std::span<std::uint8_t> out) override {
    if (out.size() == math::kMaskSeedBytes) {  // A mask changes no proof.
      std::ranges::fill(out, static_cast<std::uint8_t>(count));
      return;
    }
    ASSERT_EQ(out.size(), math::Fr::kBytes);
    math::Fr::from_u64(3).power(1000 * ++count).to_bytes(out.first<math::Fr::kBytes>());
  }
};

class BothSystems : public testing::TestWithParam<const plonkish::System*> {
 protected:
  base::Result<Bytes> set_up(const circom::ConstraintSystem& constraints, const Bytes& ptau) {
    Bytes file;
    ZKP_CHECK(system.setup(constraints, ptau, job, base::append_to(file)));
    return file;
  }
  base::Status verify(const std::string& key, const statement::JsonProof& proof) {
    ZKP_TRY(const auto verifier, system.verifier(key, {job.kernels, random}));
    ZKP_CHECK(verifier->verify(proof));
    return {};
  }
  base::Result<statement::JsonProof> prove(const Bytes& file, const circom::Witness& values) {
    ZKP_TRY(const auto key, system.load_key(file));
    return key->prove(values, job);
  }

  const plonkish::System& system = *GetParam();
  const std::string name{system.name()};
  base::SeededRandom random{7};
  const Job job{**math::choose_kernels(), random};
  const Bytes zkey = test_file("product_" + name + ".zkey"), r1cs = test_file("product.r1cs");
  const circom::Witness witness = circom::read_wtns(test_file("product.wtns")).value();
  const std::string verification_key = test_text(name + "_verification_key.json");
  const statement::JsonProof snarkjs_proof{.proof_json = test_text(name + "_proof.json"),
                                           .public_signals_json = test_text("public.json")};
};

INSTANTIATE_TEST_SUITE_P(, BothSystems, testing::Values(&plonk::proof_system(), &proof_system()),
                         [](const auto& each) { return std::string(each.param->name()); });

TEST_P(BothSystems, WritesTheFilesOfSnarkjs) {
  EXPECT_TRUE(set_up(*circom::read_r1cs(r1cs), test_file("powers6.ptau")).value() == zkey);
  EXPECT_EQ(system.verification_key_json(zkey).value(), verification_key);
  EXPECT_EQ(system.solidity_calldata(snarkjs_proof).value() + "\n",
            test_text(name + "_calldata.txt"));
  const auto verified =
      system.verifier(verification_key, {job.kernels, random}).value()->verify(snarkjs_proof);
  ASSERT_EQ(message_of(verified), "no error");
  EXPECT_EQ(verified->proof_json, snarkjs_proof.proof_json);
}

// A proof is valid and looks random even if blinding factors are missing, so only this test checks
// that all are used. The second proof shows that the key reuses none of them.
TEST_P(BothSystems, GivesTheProofOfSnarkjsForTheSameRandomNumbers) {
  const auto key = system.load_key(zkey).value();
  const std::uint64_t factor_count = name == "plonk" ? 11 : 9;
  FixedDraws draws;
  const std::string proof = key->prove(witness, {job.kernels, draws}).value().proof_json;
  EXPECT_EQ(proof, test_text(name + "_fixed_proof.json"));
  EXPECT_EQ(draws.count, factor_count);

  const std::string second = key->prove(witness, {job.kernels, draws}).value().proof_json;
  FixedDraws later;
  later.count = factor_count;
  EXPECT_EQ(second,
            system.load_key(zkey).value()->prove(witness, {job.kernels, later})->proof_json);
  EXPECT_EQ(draws.count, 2 * factor_count);
}

TEST_P(BothSystems, AllKernelsGiveTheSameProof) {
  const Instance instance = random_instance(2, 100, 1, random);
  const Bytes file =
      set_up(instance.constraints, known_powers(math::Fr::random(random), 10)).value();
  const auto key = system.load_key(file).value();
  std::set<std::string> proofs;
  for (const auto& [kernels, runs] : math::all_kernels()) {
    base::SeededRandom same(1);
    if (runs) proofs.insert(key->prove(instance.witness(), {*kernels, same}).value().proof_json);
  }
  EXPECT_EQ(proofs.size(), 1U);
}

// With one term, each constraint is one gate. So some of these tables are exactly full.
TEST_P(BothSystems, ProvesRandomCircuitsOfAllShapes) {
  const Bytes ptau = known_powers(math::Fr::random(random), 10);
  constexpr std::array<std::uint32_t, 3> kShapes[] = {{0, 0, 1}, {0, 1, 1},  {1, 5, 1},  {1, 6, 1},
                                                      {1, 7, 1}, {8, 0, 1},  {14, 2, 1}, {70, 3, 4},
                                                      {0, 9, 9}, {3, 20, 4}, {2, 30, 2}};
  for (const auto& [public_count, constraint_count, max_terms] : kShapes) {
    SCOPED_TRACE(fmt::format("{} {} {}", public_count, constraint_count, max_terms));
    Instance instance = random_instance(public_count, constraint_count, max_terms, random);
    const Bytes file = set_up(instance.constraints, ptau).value();
    const auto facts = system.check_key({circom::write_r1cs(instance.constraints), file}, job);
    ASSERT_EQ(message_of(facts), "no error");
    EXPECT_EQ(facts->constraint_count, constraint_count);
    EXPECT_EQ(facts->wire_count, instance.values.size());
    const auto proof = prove(file, instance.witness());
    ASSERT_EQ(message_of(proof), "no error");
    EXPECT_TRUE(verify(facts->verification_key_json, *proof).ok());
    if (constraint_count == 0) continue;
    instance.values.back() += math::Fr::one();
    EXPECT_EQ(prove(file, instance.witness()).error().code, ErrorCode::failed_precondition);
  }
}

TEST_P(BothSystems, TwoProofsHaveNoCommitmentInCommon) {
  const auto read = [&] {
    return plonkish::read_proof_json(prove(zkey, witness)->proof_json, system.dialect()).value();
  };
  const plonkish::ProofParts first = read(), second = read();
  for (const auto& point : first.commitments)
    EXPECT_EQ(std::ranges::count(second.commitments, point), 0);
}

TEST_P(BothSystems, RejectsEachChangedElement) {
  const plonkish::ProofParts proof =
      plonkish::read_proof_json(snarkjs_proof.proof_json, system.dialect()).value();
  const auto key = plonkish::read_verification_key_json(verification_key, system.dialect()).value();
  const std::vector signals = {math::Fr::from_u64(178)};
  ASSERT_TRUE(system.verify(key, signals, proof).ok());
  for (std::size_t i = 0; i < proof.commitments.size(); ++i) {
    const math::G1Affine& point = proof.commitments[i];
    for (const math::G1Affine& other :
         {-point, math::G1Affine::infinity(), math::G1Affine{point.x, point.x}}) {
      plonkish::ProofParts changed = proof;
      changed.commitments[i] = other;
      EXPECT_FALSE(system.verify(key, signals, changed).ok()) << i;
    }
  }
  for (std::size_t i = 0; i < proof.values.size(); ++i) {
    plonkish::ProofParts changed = proof;
    changed.values[i] += math::Fr::one();
    EXPECT_FALSE(system.verify(key, signals, changed).ok()) << i;
  }
  EXPECT_FALSE(system.verify(key, std::vector{math::Fr::from_u64(179)}, proof).ok());
  EXPECT_EQ(message_of(system.verify(key, {}, proof)), "0 public signals, the key wants 1");
}

TEST_P(BothSystems, CountsWhatItVerifies) {
  BatchCounters counters;
  const auto verifier = system.verifier(verification_key, {job.kernels, random, &counters}).value();
  EXPECT_FALSE(verifier->verify({snarkjs_proof.proof_json, "[1]"}).ok());
  EXPECT_EQ(counters.verified, 1U);
  EXPECT_EQ(counters.waiting, 0U);
}

TEST_P(BothSystems, SaysWhatIsWrongWithATextFile) {
  const auto with = [](const std::string& text, const std::string& pointer, const json& value) {
    json document = json::parse(text);
    document[json::json_pointer(pointer)] = value;
    return document.dump();
  };
  const auto key_error = [&](const std::string& pointer, const json& value) {
    return message_of(verify(with(verification_key, pointer, value), snarkjs_proof));
  };
  EXPECT_THAT(key_error("/power", 27), HasSubstr("2^27 rows"));
  EXPECT_THAT(key_error("/nPublic", 9), HasSubstr("only 8 rows"));
  EXPECT_THAT(key_error("/k2", "2"), HasSubstr("cosets"));
  EXPECT_THAT(key_error("/w", "2"), HasSubstr("root of unity"));
  EXPECT_THAT(key_error("/X_2/2/0", "0"), HasSubstr("infinity"));
  EXPECT_THAT(key_error("/curve", "bls12381"), HasSubstr("BLS12-381"));
  EXPECT_THAT(message_of(verify(test_text("verification_key.json"), snarkjs_proof)),
              HasSubstr("GROTH16"));
  EXPECT_THAT(message_of(verify(snarkjs_proof.proof_json, snarkjs_proof)),
              HasSubstr("got a proof"));

  const std::string pointer = system.dialect().value_pointers[0];
  statement::JsonProof unreduced = snarkjs_proof;
  unreduced.proof_json = with(snarkjs_proof.proof_json, pointer, "0x" + std::string(64, 'f'));
  EXPECT_EQ(verify(verification_key, unreduced).error().details.at(0).pointer, "/proof" + pointer);
}

TEST_P(BothSystems, RefusesKeysThatAreCutOrOfAnotherSystem) {
  for (std::size_t size = 0; size < zkey.size(); size += 61) {
    EXPECT_FALSE(system.load_key(base::ByteView(zkey).first(size)).ok()) << size;
  }
  EXPECT_EQ(message_of(system.load_key(test_file("product.zkey"))),
            fmt::format("zkey: want a key for {}, got one for Groth16", system.dialect().title));
}

// The test skips the sections that no proof reads.
TEST_P(BothSystems, RegistrationFindsAChangeInEachSection) {
  const auto file = circom::Container::parse(zkey, circom::kZkeyFile).value();
  for (std::uint32_t id = 1; id <= system.dialect().powers_section; ++id) {
    const base::ByteView section = file.section(id).value();
    if (id == system.dialect().lagrange_section || section.empty()) continue;
    for (std::size_t i = 0; i < 8; ++i) {
      Bytes changed = zkey;
      changed[static_cast<std::size_t>(section.data() - zkey.data()) + i * section.size() / 8] ^= 1;
      const auto facts = system.check_key({r1cs, changed}, job);
      EXPECT_THAT(message_of(facts), testing::StartsWith("zkey: ")) << id << " " << i;
      if (const auto proof = prove(changed, witness)) {
        EXPECT_TRUE(verify(system.verification_key_json(changed).value(), *proof).ok());
      }
    }
  }
}

TEST_P(BothSystems, RegistrationComparesTheCircuit) {
  auto constraints = circom::read_r1cs(r1cs).value();
  constraints.c.terms.back().coefficient += math::Fr::one();
  EXPECT_THAT(message_of(system.check_key({circom::write_r1cs(constraints), zkey}, job)),
              HasSubstr("not made for this constraint system"));
  EXPECT_EQ(system.check_key({std::nullopt, zkey}, job).value().verification_key_json,
            verification_key);
}

TEST_P(BothSystems, ChecksThePowersOfTau) {
  const auto constraints = circom::read_r1cs(r1cs).value();
  EXPECT_EQ(message_of(set_up(constraints, test_file("product.ptau"))),
            fmt::format("ptau: a ceremony of 2^2, the circuit has 3 gates and needs 2^{}",
                        name == "plonk" ? 3 : 6));

  Bytes swapped = test_file("powers6.ptau");
  const base::ByteView powers =
      circom::Container::parse(swapped, circom::kPtauFile)->section(2).value();
  const auto first =
      swapped.begin() + (powers.data() - swapped.data()) + 5 * sizeof(math::G1Affine);
  std::swap_ranges(first, first + sizeof(math::G1Affine), first + sizeof(math::G1Affine));
  EXPECT_THAT(message_of(set_up(constraints, swapped)), HasSubstr("powers of one tau"));

  const Bytes revealing =
      set_up(constraints, known_powers(plonkish::GateTable{}.root(), 6)).value();
  EXPECT_THAT(message_of(prove(revealing, witness)), HasSubstr("would not hide the witness"));
}

TEST_P(BothSystems, ProvesWithTauOneOnlyIfTheFirstRowIsPublic) {
  const Bytes powers = known_powers(math::Fr::one(), 9);
  for (const std::uint32_t public_count : {0U, 1U}) {
    const Instance instance = random_instance(public_count, 3, 2, random);
    Bytes key = set_up(instance.constraints, powers).value();
    const auto is_refused = HasSubstr("would not hide the witness");
    if (public_count == 0) {
      EXPECT_THAT(message_of(prove(key, instance.witness())), is_refused);
      continue;
    }
    EXPECT_TRUE(prove(key, instance.witness()).ok());
    const base::ByteView column = plonkish::Key::parse(key, system.dialect())->wires[1].bytes();
    key[static_cast<std::size_t>(column.data() - key.data())] = 2;
    EXPECT_THAT(message_of(prove(key, instance.witness())), is_refused);
  }
}

// FFLONK commits to the wires at tau^4, and to the grand product at tau^3.
TEST_P(BothSystems, RefusesATauWhosePowerIsARow) {
  const auto constraints = circom::read_r1cs(r1cs).value();
  const math::Fr cube_root =
      math::Fr::from_decimal("4407920970296243842393367215006156084916469457145843978461").value();
  const math::Fr row = plonkish::GateTable{}.root();
  for (const math::Fr& tau :
       {plonkish::GateTable{.domain_log2 = plonkish::GateTable{}.domain_log2 + 2}.root(),
        row * cube_root}) {
    const Bytes key = set_up(constraints, known_powers(tau, 6)).value();
    EXPECT_THAT(message_of(prove(key, witness)),
                HasSubstr(name == "plonk" ? "no error" : "would not hide"));
  }
}

// The verifier follows the same rule as the contract, which test/interop/forgeable.mjs checks.
TEST_P(BothSystems, RefusesInfinityUnlessTauIsOne) {
  const plonkish::Dialect& dialect = system.dialect();
  const auto key =
      plonkish::read_verification_key_json(test_text(name + "_verification_key.json"), dialect)
          .value();
  const auto signals = circom::read_public_json(test_text("public.json")).value();
  for (std::size_t i = 0; i < dialect.commitment_pointers.size(); ++i) {
    plonkish::ProofParts proof =
        plonkish::read_proof_json(test_text(name + "_proof.json"), dialect).value();
    proof.commitments[i] = math::G1Affine::infinity();
    EXPECT_THAT(message_of(system.verify(key, signals, proof)), HasSubstr("is infinity"));
    plonkish::VerifierKey for_tests = key;
    for_tests.tau = math::g2_generator();
    EXPECT_THAT(message_of(system.verify(for_tests, signals, proof)), HasSubstr("equation"));
  }
}

TEST_P(BothSystems, ReportsProgressAndStops) {
  const auto key = system.load_key(zkey).value();
  std::vector<double> fractions;
  const Progress note = [&](double fraction, const char*) { fractions.push_back(fraction); };
  ASSERT_TRUE(key->prove(witness, {job.kernels, random, {}, note}).ok());
  EXPECT_TRUE(std::ranges::is_sorted(fractions));
  EXPECT_GT(fractions.back(), 0.9);

  std::stop_source source;
  const Progress stop = [&](double, const char*) { source.request_stop(); };
  EXPECT_EQ(key->prove(witness, {job.kernels, random, source.get_token(), stop}).error().code,
            ErrorCode::cancelled);
}

}  // namespace
}  // namespace zkp::prover::systems::fflonk
