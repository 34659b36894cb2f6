#include "prover/tools/trusted_setup/groth16/key_setup.h"

#include "prover/circom/formats/ptau_layout.h"
#include "prover/circom/formats/r1cs.h"
#include "prover/circom/formats/r1cs_layout.h"
#include "prover/math/parallel/threads.h"
#include "prover/systems/groth16/formats/circuit_files.h"
#include "prover/systems/groth16/formats/json.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/formats/zkey_json.h"
#include "prover/systems/groth16/key_shape.h"
#include "prover/systems/groth16/system/groth16_system.h"
#include "prover/tools/trusted_setup/groth16/bellman.h"
#include "prover/tools/trusted_setup/groth16/circuit_hash.h"
#include "prover/tools/trusted_setup/groth16/contribute.h"
#include "prover/tools/trusted_setup/groth16/first_key.h"
#include "prover/tools/trusted_setup/groth16/verify_key.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

namespace groth16 = systems::groth16;

class Groth16Bellman final : public BellmanParameters {
 public:
  explicit Groth16Bellman(BellmanLayout layout) : layout_(std::move(layout)) {}

  base::Result<std::string> verification_key_json() const override {
    ZKP_TRY(const groth16::VerifyingKey key, read_bellman_key(layout_));
    return groth16::write_verification_key_json(key);
  }

  base::Result<ContributionHashes> contribute(const Seed& seed, const base::Append& out,
                                              const Job& job) const override {
    math::ChaCha generator(seed.reveal());
    ZKP_TRY(const auto hash, contribute_to_bellman(layout_, generator, out, job));
    return ContributionHashes{layout_.contributions.circuit_hash, hash};
  }

  base::Result<std::vector<TranscriptHash>> import_into(base::ByteView zkey,
                                                        const std::string& name,
                                                        const base::Append& out,
                                                        const Job& job) const override {
    ZKP_TRY(const auto key, groth16::ZkeyLayout::parse(zkey));
    ZKP_TRY(const auto added, import_bellman(key, layout_, name, out, job));
    std::vector<TranscriptHash> hashes;
    for (const auto& contribution : added) hashes.push_back(hash_of(contribution));
    return hashes;
  }

 private:
  const BellmanLayout layout_;
};

class Groth16Ceremony final : public KeyCeremony {
 public:
  base::Result<base::Bytes> make_development_key(base::ByteView r1cs,
                                                 const Job& job) const override {
    ZKP_TRY(const auto system, circom::read_r1cs(r1cs));
    ZKP_TRY(groth16::ProvingKey key, groth16::setup(system, job));
    ZKP_TRY(const base::Bytes mark, groth16::mark_of_constraints(r1cs));
    return write_development_key(std::move(key), mark);
  }

  base::Status check_layout(base::ByteView zkey) const override {
    ZKP_CHECK(groth16::ZkeyLayout::parse(zkey));
    return {};
  }

  base::Result<ContributionHashes> contribute(base::ByteView zkey, const Seed& seed,
                                              const ContributionInfo& parameters,
                                              const base::Append& out,
                                              const Job& job) const override {
    math::ChaCha generator(seed.reveal());
    return trusted_setup::contribute(zkey, generator, parameters, out, job);
  }

  base::Status check_first_key(base::ByteView zkey, base::ByteView ptau) const override {
    ZKP_TRY(const auto key, groth16::ZkeyLayout::parse(zkey));
    return trusted_setup::check_first_key(key, ptau);
  }

  base::Result<KeyHistory> verify(const Files& files, const Job& job) const override {
    const auto against = [&](const auto& origin) -> base::Result<KeyHistory> {
      if (!origin.ok()) return origin.error();
      const auto first_key = files.accepts_first_key ? FirstKey::accept : FirstKey::refuse;
      ZKP_TRY(const auto found, verify_key(*origin, files.ptau, files.zkey, job, first_key));
      KeyHistory history{found.circuit_hash, {}, found.is_before_snarkjs_0_7};
      for (const auto& contribution : found.list) {
        history.contributions.push_back({hash_of(contribution), contribution.parameters});
      }
      return history;
    };
    return files.origin == Origin::circuit ? against(circom::read_r1cs(files.origin_file))
                                           : against(groth16::ZkeyLayout::parse(files.origin_file));
  }

  base::Status export_json(base::ByteView zkey, const base::Append& out) const override {
    ZKP_TRY(const auto key, groth16::ZkeyLayout::parse(zkey));
    return groth16::write_zkey_json(key, out);
  }

  base::Status export_bellman(base::ByteView zkey, const base::Append& out,
                              const Job& job) const override {
    ZKP_TRY(const auto key, groth16::ZkeyLayout::parse(zkey));
    return trusted_setup::export_bellman(key, out, job);
  }

  base::Result<std::unique_ptr<const BellmanParameters>> read_bellman(
      base::ByteView file) const override {
    ZKP_TRY(auto layout, BellmanLayout::parse(file));
    return {std::make_unique<Groth16Bellman>(std::move(layout))};
  }
};

class Groth16Setup final : public KeySetup {
 public:
  [[nodiscard]] const systems::ProofSystem& proof_system() const override {
    return groth16::proof_system();
  }
  [[nodiscard]] const KeyCeremony* ceremony() const override { return &ceremony_; }
  [[nodiscard]] std::uint32_t section_count() const override {
    return groth16::zkey_section::kCount;
  }

  base::Result<SetupResult> write_key(const SetupFiles& files, std::uint64_t memory_bytes,
                                      const base::Append& out, const Job& job) const override {
    const auto pieces = SetupPieces::within(memory_bytes);
    // Each thread takes memory, so only as many run as memory_bytes has room for.
    const auto write = [&] { return write_first_key(files, pieces, out, job); };
    ZKP_TRY(const auto hash,
            math::parallel::run_on(static_cast<unsigned>(pieces.tasks.count), write));
    return SetupResult{.circuit_hash = hash};
  }

  base::Result<PowersDemand> demand_of(base::ByteView r1cs) const override {
    ZKP_TRY(const auto layout, circom::R1csLayout::parse(r1cs));
    ZKP_TRY(const auto domain_log2,
            groth16::domain_log2_of(layout.constraint_count, layout.public_count()));
    return PowersDemand{layout.constraint_count, domain_log2};
  }

  base::Result<bool> is_derived_from(std::string_view verification_key_json,
                                     base::ByteView ptau) const override {
    ZKP_TRY(const auto powers, circom::PtauLayout::parse_powers(ptau));
    ZKP_TRY(const groth16::VerifyingKey key,
            groth16::read_verification_key_json(verification_key_json));
    return key.alpha1 == base::UnalignedSpan<math::G1Affine>::from_bytes(powers.alpha_tau_g1)[0] &&
           key.beta2 == base::UnalignedSpan<math::G2Affine>::from_bytes(powers.beta_g2)[0];
  }

  // Each public signal has one term in a row of its own. The key has no matrix C, but IC[i] is
  // (beta A_i + alpha B_i + C_i) / gamma, so a pairing shows whether C_i is zero.
  base::Result<WireUses> wire_uses(base::ByteView zkey) const override {
    ZKP_TRY(const auto stored, groth16::open_stored_key(zkey));
    ZKP_TRY(const auto header, stored->read_header());
    const groth16::VerifyingKey& key = header.verifying;
    std::vector<std::uint64_t> term_counts(key.ic.size());
    const auto count = [&](const groth16::KeyTerm& term) {
      if (term.wire < key.ic.size()) ++term_counts[term.wire];
    };
    ZKP_CHECK(stored->for_each_term(count, [](auto, auto) { return base::Status(); }));
    WireUses uses{std::vector<bool>(key.ic.size()), header.wire_count};
    const std::size_t public_bytes = key.ic.size() * stored->point_bytes<math::G1Affine>();
    ZKP_TRY(const auto a, stored->read_points<math::G1Affine>(stored->a.first(public_bytes),
                                                              circom::PointChecks::curve, "A"));
    for (std::uint32_t wire = 1; wire < key.ic.size(); ++wire) {
      if (term_counts[wire] > 1 ||
          !math::same_ratio({a[wire], key.ic[wire]}, {key.gamma2, key.beta2})) {
        uses.add(wire);
      }
    }
    return uses;
  }

 private:
  Groth16Ceremony ceremony_;
};

}  // namespace

const KeySetup& key_setup() {
  static const KeySetup& only = *new Groth16Setup;  // Other threads may outlive main().
  return only;
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
