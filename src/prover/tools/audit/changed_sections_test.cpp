// Changes each section of keys and powers in the directions that proofs or sums could overlook.
#include <gtest/gtest.h>

#include "prover/circom/formats/r1cs.h"
#include "prover/math/ntt/roots.h"
#include "prover/systems/fflonk/fflonk.h"
#include "prover/systems/groth16/system/groth16_system.h"
#include "prover/systems/groth16/test_circuits.h"
#include "prover/systems/plonk/plonk.h"
#include "prover/tools/audit/audit.h"
#include "prover/tools/setups/key_setups.h"
#include "prover/tools/trusted_setup/powers/test_ceremonies.h"

namespace zkp::prover::tools::audit::changed_sections_test {
namespace {

namespace groth16 = systems::groth16;
namespace powers = trusted_setup::powers;
using base::Bytes;
using math::Fr;
using math::G1Affine;
using math::G2Affine;

// A part of a file that is a list of points or of scalars.
struct List {
  std::size_t offset, count;
};
// A change adds direction[i] times one random point or scalar to each item i of a list.
using Direction = std::vector<Fr>;

template <class Item>
List list_in(const Bytes& file, std::uint32_t id) {
  const auto& kind = file[0] == 'z' ? circom::kZkeyFile : circom::kPtauFile;
  const base::ByteView section = circom::Container::parse(file, kind)->section(id).value();
  return {static_cast<std::size_t>(section.data() - file.data()), section.size() / sizeof(Item)};
}

// Returns the direction that changes only coefficient -k of the polynomial with these values.
Direction wave(std::size_t count, std::size_t k) {
  const Fr step = math::root_of_order(std::bit_width(count - 1)).power(k);
  Direction direction(count, Fr::one());
  for (std::size_t i = 1; i < count; ++i) direction[i] = direction[i - 1] * step;
  return direction;
}

Fr plus(const Fr& value, const Fr& factor) { return value + factor; }
G1Affine plus(const G1Affine& point, const Fr& factor) {
  return (math::G1::from_affine(math::g1_generator()) * factor + point).to_affine();
}
G2Affine plus(const G2Affine& point, const Fr& factor) {
  return (math::G2::from_affine(math::g2_generator()) * factor + point).to_affine();
}

class ChangedSections : public testing::Test {
 protected:
  // Returns the waves, which span all changes, and directions that touch one or two items.
  std::vector<Direction> directions(std::size_t count, std::size_t max_waves = 16) {
    std::vector<Direction> all;
    for (std::size_t k = 0; k < std::min(count, max_waves); ++k) all.push_back(wave(count, k));
    if (count < 2) return all;
    all.emplace_back(count).back() = Fr::one();
    const std::size_t first = random_.next_u64() % (count - 1);
    all.emplace_back(count)[first] = Fr::one();
    all.back()[first + 1] = -Fr::one();
    return all;
  }

  template <class Item>
  Bytes changed(Bytes file, List list, const Direction& direction) {
    const Fr size = Fr::random(random_);
    for (std::size_t i = 0; i < list.count; ++i) {
      const std::size_t at = list.offset + i * sizeof(Item);
      trusted_setup::put(file, at, plus(trusted_setup::get<Item>(file, at), size * direction[i]));
    }
    return file;
  }

  template <class Item, class Check>
  void for_each_change(const Bytes& file, List list, std::size_t max_waves, const Check& check) {
    std::size_t number = 0;
    for (const Direction& direction : directions(list.count, max_waves)) {
      SCOPED_TRACE(testing::Message() << "direction " << number++ << " at " << list.offset);
      check(changed<Item>(file, list, direction));
    }
  }

  base::Result<Bytes> contributed_to_powers(const Bytes& ptau) {
    math::ChaCha generator = trusted_setup::generator_of(random_, "");
    return powers::written_by(
        [&](base::NewFile& out) { return powers::contribute(ptau, generator, {}, out, job_); });
  }
  static Bytes prepared(const Bytes& ptau) { return powers::Workplace().add_bases(ptau).value(); }
  Bytes powers_of(std::uint32_t power) {
    return contributed_to_powers(powers::new_ptau(power)).value();
  }
  Bytes truncated(const Bytes& ptau, std::uint32_t power) {
    Bytes file;
    const auto layout = circom::PtauLayout::parse_with_bases(ptau).value();
    EXPECT_TRUE(powers::truncate(ptau, layout, power, base::append_to(file), job_).ok());
    return file;
  }

  Bytes key_from(const Bytes& ptau, const KeySetup& setup) {
    Bytes key;
    const auto made =
        setup.write_key({r1cs_, ptau}, kMinSetupMemoryBytes, base::append_to(key), job_);
    EXPECT_TRUE(made.ok()) << made.error().message;
    return key;
  }
  base::Result<Bytes> contributed(const Bytes& key,
                                  const trusted_setup::ContributionInfo& info = {}) {
    const trusted_setup::Seed seed = info.beacon ? trusted_setup::seed_of(*info.beacon, {}).value()
                                                 : trusted_setup::seed_of(random_, "");
    Bytes next;
    ZKP_CHECK(phase_2_.contribute(key, seed, info, base::append_to(next), job_));
    return next;
  }
  base::Result<Bytes> finished(const Bytes& key) {
    ZKP_TRY(const Bytes next, contributed(key));
    return contributed(next, {"end", trusted_setup::Beacon{{1, 2}, 10}});
  }
  Bytes through_bellman(const Bytes& key) {
    Bytes challenge, response, next;
    EXPECT_TRUE(phase_2_.export_bellman(key, base::append_to(challenge), job_).ok());
    EXPECT_TRUE(
        (*phase_2_.read_bellman(challenge))
            ->contribute(trusted_setup::seed_of(random_, ""), base::append_to(response), job_)
            .ok());
    EXPECT_TRUE(
        (*phase_2_.read_bellman(response))->import_into(key, "", base::append_to(next), job_).ok());
    return next;
  }

  bool passes(const Bytes& key, const Bytes& ptau) {
    return phase_2_.verify({KeyCeremony::Origin::circuit, r1cs_, ptau, key, true}, job_).ok();
  }
  bool follows(const Bytes& key, const Bytes& first, const Bytes& ptau) {
    return phase_2_.verify({KeyCeremony::Origin::first_key, first, ptau, key, true}, job_).ok();
  }
  std::size_t audit_errors(const Bytes& key, const Bytes& ptau) {
    const AuditedFiles files{.zkeys = {{"key", key}},
                             .r1cs = AuditedFile{"r1cs", r1cs_},
                             .ptau = AuditedFile{"p", ptau}};
    return audit(files, {.has_audited_powers = true}, job_)->count(Severity::error);
  }
  bool proves(const Bytes& key) {
    return (*groth16::proof_system().load_key(key))->prove(circuit_.witness, job_).ok();
  }

  static constexpr std::uint32_t kPower = 3, kH = 9;
  base::SeededRandom random_{1};
  const Job job_{groth16::kernels(), random_};
  const groth16::Instance circuit_ = groth16::random_instance(1, 5, 1, 2);
  const Bytes r1cs_ = circom::write_r1cs(circuit_.system);
  const KeySetup& groth16_ = key_setup_of(groth16::proof_system());
  const KeyCeremony& phase_2_ = *groth16_.ceremony();
};

TEST_F(ChangedSections, OfAGroth16KeyAreFoundBeforeAndAfterLaterContributions) {
  const Bytes ptau = prepared(powers_of(kPower)), first = key_from(ptau, groth16_);
  const Bytes honest = contributed(first).value();
  ASSERT_TRUE(passes(finished(honest).value(), ptau));
  ASSERT_EQ(list_in<G1Affine>(honest, kH).count, 1U << kPower);
  std::size_t unnoticed_in_h = 0;
  const auto is_found = [&](const Bytes& key) {
    EXPECT_FALSE(passes(key, ptau));
    const auto later = finished(key);
    EXPECT_FALSE(later.ok() && (passes(*later, ptau) || follows(*later, first, ptau)));
  };
  for_each_change<G1Affine>(honest, list_in<G1Affine>(honest, kH), 16, [&](const Bytes& key) {
    is_found(key);
    if (!proves(key)) return;
    ++unnoticed_in_h;
    EXPECT_GT(audit_errors(finished(key).value(), ptau), 0U);
  });
  EXPECT_GT(unnoticed_in_h, 0U);
  for_each_change<G1Affine>(honest, list_in<G1Affine>(honest, 8), 16, is_found);
  for (const std::uint32_t id : {3U, 5U, 6U})
    for_each_change<G1Affine>(honest, list_in<G1Affine>(honest, id), 2, is_found);
  for_each_change<G2Affine>(honest, list_in<G2Affine>(honest, 7), 2, is_found);

  // The other sections mix numbers and points: the header, the coefficients and the contributions.
  const List header = list_in<char>(honest, 2), terms = list_in<char>(honest, 4);
  constexpr std::size_t kG1 = sizeof(G1Affine), kG2 = sizeof(G2Affine);
  const std::size_t alpha = header.offset + header.count - 3 * (kG1 + kG2);
  const std::size_t entry = list_in<char>(honest, 10).offset + 68;
  for (const std::size_t at :
       {alpha, alpha + kG1, alpha + 2 * (kG1 + kG2), entry, entry + kG1, entry + 2 * kG1})
    for_each_change<G1Affine>(honest, {at, 1}, 1, is_found);
  for (const std::size_t at :
       {alpha + 2 * kG1, alpha + 2 * kG1 + kG2, alpha + 3 * kG1 + 2 * kG2, entry + 3 * kG1})
    for_each_change<G2Affine>(honest, {at, 1}, 1, is_found);
  for_each_change<Fr>(honest, {terms.offset + terms.count - sizeof(Fr), 1}, 1, is_found);
}

TEST_F(ChangedSections, OfHAreFoundAfterBellmansFormatAndInATrustedFirstKey) {
  const Bytes ptau = prepared(powers_of(kPower)), first = key_from(ptau, groth16_);
  const Bytes imported = through_bellman(first);
  ASSERT_TRUE(passes(finished(imported).value(), ptau));
  for_each_change<G1Affine>(imported, list_in<G1Affine>(imported, kH), 16, [&](const Bytes& key) {
    EXPECT_FALSE(passes(finished(key).value(), ptau));
  });
  for_each_change<G1Affine>(first, list_in<G1Affine>(first, kH), 16, [&](const Bytes& key) {
    EXPECT_FALSE(follows(key, key, ptau));
    EXPECT_FALSE(follows(finished(key).value(), key, ptau));
  });
}

// These keys differ in H alone, by points that follow from the powers. Decision 75 shows that none
// of them helps a forger.
TEST_F(ChangedSections, ThatHonestProgramsMakeInHPass) {
  const Bytes large = prepared(powers_of(kPower + 1)), cut = truncated(large, kPower);
  const Bytes prepared_again = prepared(cut);
  ASSERT_EQ(powers::verdict_on(cut), "valid");
  ASSERT_EQ(key_from(cut, groth16_), key_from(large, groth16_));
  ASSERT_NE(key_from(prepared_again, groth16_), key_from(large, groth16_));
  for (const Bytes* origin : {&large, &prepared_again}) {
    const Bytes key = contributed(key_from(*origin, groth16_)).value();
    for (const Bytes& result : {finished(key).value(), finished(through_bellman(key)).value()}) {
      EXPECT_TRUE(proves(result));
      for (const Bytes* ptau : {&large, &cut, &prepared_again}) EXPECT_TRUE(passes(result, *ptau));
    }
  }
}

TEST_F(ChangedSections, OfPowersAreFoundBeforeAndAfterLaterContributions) {
  const Bytes ptau = powers_of(2);
  ASSERT_EQ(powers::verdict_on(contributed_to_powers(ptau).value()), "valid");
  const auto is_found = [&](const Bytes& file) {
    EXPECT_NE(powers::verdict_on(file), "valid");
    const auto later = contributed_to_powers(file);
    EXPECT_FALSE(later.ok() && powers::verdict_on(*later) == "valid");
  };
  for (const std::uint32_t id : {2U, 4U, 5U})
    for_each_change<G1Affine>(ptau, list_in<G1Affine>(ptau, id), 8, is_found);
  for (const std::uint32_t id : {3U, 6U})
    for_each_change<G2Affine>(ptau, list_in<G2Affine>(ptau, id), 8, is_found);

  // A contribution lists tau in both groups, alpha, beta in both groups, and its proofs.
  std::size_t at = list_in<char>(ptau, 7).offset + 4;
  for (const char group : std::string_view("12112111111222")) {
    if (group == '1') for_each_change<G1Affine>(ptau, {at, 1}, 1, is_found);
    if (group == '2') for_each_change<G2Affine>(ptau, {at, 1}, 1, is_found);
    at += group == '1' ? sizeof(G1Affine) : sizeof(G2Affine);
  }
}

TEST_F(ChangedSections, OfLagrangeBasesAreFoundInWholeAndInTruncatedPowers) {
  for (const Bytes& ptau : {prepared(powers_of(1)), truncated(prepared(powers_of(3)), 2)}) {
    ASSERT_EQ(powers::verdict_on(ptau), "valid");
    const auto change_each_basis = [&]<class Point>(Point, std::uint32_t id) {
      const List all = list_in<Point>(ptau, id);
      for (std::size_t size = 1; 2 * size - 1 <= all.count; size *= 2) {
        for_each_change<Point>(
            ptau, {all.offset + (size - 1) * sizeof(Point), size}, 16,
            [](const Bytes& file) { EXPECT_NE(powers::verdict_on(file), "valid"); });
      }
    };
    for (const std::uint32_t id : {12U, 14U, 15U}) change_each_basis(G1Affine{}, id);
    change_each_basis(G2Affine{}, 13);
  }
}

TEST_F(ChangedSections, OfTheLargestBasisAreFoundInTheKeysThatAreMadeFromIt) {
  const Bytes ptau = prepared(powers_of(kPower));
  const std::size_t size = 2 << kPower;
  const List basis{list_in<G1Affine>(ptau, 12).offset + (size - 1) * sizeof(G1Affine), size};
  const Bytes wrong = changed<G1Affine>(ptau, basis, wave(size, 1));
  const Bytes key = finished(key_from(wrong, groth16_)).value();
  EXPECT_TRUE(proves(key));
  EXPECT_FALSE(passes(key, wrong));
  EXPECT_FALSE(passes(key, ptau));
}

TEST_F(ChangedSections, ThatNobodyReadsNeverMeetASecret) {
  const Bytes ptau = prepared(powers_of(kPower)), first = key_from(ptau, groth16_);
  const auto with_further_section = [](Bytes file) {
    ++file[8];
    file.insert(file.end(), {99, 0, 0, 0, sizeof(G1Affine), 0, 0, 0, 0, 0, 0, 0});
    file.resize(file.size() + sizeof(G1Affine));
    trusted_setup::put(file, file.size() - sizeof(G1Affine), math::g1_generator());
    return file;
  };
  const trusted_setup::ContributionInfo beacon{"", trusted_setup::Beacon{{1}, 10}};
  EXPECT_EQ(contributed(with_further_section(first), beacon).value(),
            contributed(first, beacon).value());
  EXPECT_EQ(powers::with_beacon(with_further_section(ptau)).value(),
            powers::with_beacon(ptau).value());
  EXPECT_EQ(key_from(with_further_section(ptau), groth16_), first);
}

// These keys get no contributions of their own, so those to their powers all come before them.
TEST_F(ChangedSections, OfPlonkAndFflonkKeysAreFound) {
  const Bytes earlier = powers_of(7), ptau = contributed_to_powers(earlier).value();
  for (const auto* system : {&systems::plonk::proof_system(), &systems::fflonk::proof_system()}) {
    if (!system->is_available()) continue;
    const KeySetup& setup = key_setup_of(*system);
    const auto is_accepted = [&](const Bytes& key) {
      return system->check_key({r1cs_, key}, job_).ok() &&
             setup.check_spare_sections(key, job_).ok() &&
             setup.verify_origin(r1cs_, ptau, key, job_).ok();
    };
    const auto is_found = [&](const Bytes& key) { EXPECT_FALSE(is_accepted(key)); };
    const Bytes key = key_from(ptau, setup);
    ASSERT_TRUE(is_accepted(key));
    is_found(key_from(earlier, setup));
    for (std::uint32_t id = 2; id <= setup.section_count(); ++id) {
      SCOPED_TRACE(testing::Message() << system->name() << ", section " << id);
      if (id == system->dialect().powers_section) {
        for_each_change<G1Affine>(key, list_in<G1Affine>(key, id), 4, is_found);
      } else if (id < 7) {  // The header, the additions and the wires have small numbers too.
        const List bytes = list_in<char>(key, id);
        for (std::size_t at = 0; at < bytes.count; at += id == 2 ? 20 : 4) {
          Bytes other = key;
          other[bytes.offset + at] ^= 1;
          is_found(other);
        }
      } else {
        const List scalars = list_in<Fr>(key, id);
        for_each_change<Fr>(key, scalars, 4, is_found);
        // A multiple of the vanishing polynomial changes no value on the rows of the circuit.
        const std::size_t rows = list_in<Fr>(key, 7).count / 5;
        Direction between_rows = wave(4 * rows, rows);
        for (Fr& factor : between_rows) factor -= Fr::one();
        is_found(changed<Fr>(key, {scalars.offset + rows * sizeof(Fr), 4 * rows}, between_rows));
      }
    }
  }
}

}  // namespace
}  // namespace zkp::prover::tools::audit::changed_sections_test
