#pragma once

#include <memory>
#include <vector>

#include "base/os/new_file.h"
#include "prover/systems/proof_system.h"
#include "prover/tools/contribution.h"

// How the keys of a proof system are made. Long functions run on the threads of the calling TBB
// arena. They fail with invalid_argument for a malformed file, which is the error's subject,
// failed_precondition for a key that must not be used, cancelled, or an error of `out`.
namespace zkp::prover::tools {

inline constexpr std::uint64_t kMinSetupMemoryBytes = std::uint64_t{48} << 20;
inline constexpr std::uint64_t kUsualSetupMemoryBytes = std::uint64_t{1} << 30;

struct SetupFiles {
  base::ByteView r1cs, ptau;
  // An optional callback for the parts of both files that have been read, to release their pages.
  std::function<void(base::ByteView)> evict = {};
};

// A system with a phase 2 sets only the hash, and others all but the hash.
struct SetupResult {
  std::size_t gate_count = 0, row_count = 0;
  std::string verification_key_json = {};
  trusted_setup::TranscriptHash circuit_hash{};
};

// The number of gates that a circuit has in a proof system, and the powers of tau that it needs.
struct PowersDemand {
  std::size_t gate_count;
  std::uint32_t min_power;  // A ceremony with a smaller power is too small for the circuit.
};

// Which wires the constraints use, from wire 0 to the last public signal.
struct WireUses {
  std::vector<bool> is_used;
  std::uint32_t wire_count = 0;
  std::uint32_t output_count = 0;  // The count is 0 if the file does not tell outputs from inputs.

  void add(std::uint32_t wire) {
    if (wire < is_used.size()) is_used[wire] = true;
  }
};

struct ContributionHashes {
  trusted_setup::TranscriptHash circuit_hash, contribution_hash;
};

// The contributions of a verified key.
struct KeyHistory {
  struct Contribution {
    trusted_setup::TranscriptHash hash;
    trusted_setup::ContributionInfo parameters;
  };
  trusted_setup::TranscriptHash circuit_hash{};
  std::vector<Contribution> contributions = {};
  bool is_before_snarkjs_0_7 = false;  // The circuit hash is in the encoding of older versions.
};

// A key in the format of bellman (.mpcparams), to which other programs can contribute.
class BellmanParameters {
 public:
  virtual ~BellmanParameters() = default;

  virtual base::Result<std::string> verification_key_json() const = 0;
  // Writes the parameters with one more contribution.
  virtual base::Result<ContributionHashes> contribute(const trusted_setup::Seed& seed,
                                                      const base::Append& out,
                                                      const Job& job) const = 0;
  // Writes `zkey` with the new contributions of these parameters under this name, and returns
  // their hashes.
  virtual base::Result<std::vector<trusted_setup::TranscriptHash>> import_into(
      base::ByteView zkey, const std::string& name, const base::Append& out,
      const Job& job) const = 0;
};

// Phase 2 of a ceremony, which a proof system needs if its keys have secrets for each circuit.
class KeyCeremony {
 public:
  // What a key is verified against: its .r1cs, or the first key of its ceremony.
  enum class Origin : std::uint8_t { circuit, first_key };
  struct Files {
    Origin origin;
    base::ByteView origin_file, ptau, zkey;
    bool accepts_first_key = false;  // Otherwise a key without contributions is refused.
  };

  virtual ~KeyCeremony() = default;

  // Makes a key without a ceremony, with which whoever has made it could forge proofs.
  virtual base::Result<base::Bytes> make_development_key(base::ByteView r1cs,
                                                         const Job& job) const = 0;
  // Checks the header of a key and the sizes of its sections.
  virtual base::Status check_layout(base::ByteView zkey) const = 0;
  // Writes the key with one more contribution.
  virtual base::Result<ContributionHashes> contribute(
      base::ByteView zkey, const trusted_setup::Seed& seed,
      const trusted_setup::ContributionInfo& parameters, const base::Append& out,
      const Job& job) const = 0;
  // Checks what shows without the circuit: that the key has no contribution, and fits the powers.
  virtual base::Status check_first_key(base::ByteView zkey, base::ByteView ptau) const = 0;
  // Checks that the key is the result of its contributions, but not that it is safe.
  virtual base::Result<KeyHistory> verify(const Files& files, const Job& job) const = 0;

  // The exports write the same bytes as `snarkjs zkey export json` and `export bellman`.
  virtual base::Status export_json(base::ByteView zkey, const base::Append& out) const = 0;
  virtual base::Status export_bellman(base::ByteView zkey, const base::Append& out,
                                      const Job& job) const = 0;
  // Reads a .mpcparams file. REQUIRES: `file` outlives the result.
  virtual base::Result<std::unique_ptr<const BellmanParameters>> read_bellman(
      base::ByteView file) const = 0;
};

// The setup of one proof system over one curve. It has no state, and is thread-safe.
class KeySetup {
 public:
  virtual ~KeySetup() = default;

  [[nodiscard]] virtual const systems::ProofSystem& proof_system() const = 0;
  // Returns phase 2, or null for a universal system, whose keys have no secrets of their own.
  [[nodiscard]] virtual const KeyCeremony* ceremony() const { return nullptr; }

  // Writes the same .zkey as snarkjs' setup. Only a system with a ceremony stays within
  // `memory_bytes`. REQUIRES: memory_bytes >= kMinSetupMemoryBytes.
  virtual base::Result<SetupResult> write_key(const SetupFiles& files, std::uint64_t memory_bytes,
                                              const base::Append& out, const Job& job) const = 0;
  virtual base::Result<PowersDemand> demand_of(base::ByteView r1cs) const = 0;
  virtual base::Result<bool> is_derived_from(std::string_view verification_key_json,
                                             base::ByteView ptau) const = 0;
  // Returns the number of sections in a key. Their ids begin at 1.
  [[nodiscard]] virtual std::uint32_t section_count() const = 0;
  // Checks the sections of a key that only other provers read, and that check_key() leaves out.
  virtual base::Status check_spare_sections(base::ByteView /*zkey*/, const Job& /*job*/) const {
    return {};
  }
  // Finds the wires that a key's constraints use. REQUIRES: The key has passed its system's checks.
  virtual base::Result<WireUses> wire_uses(base::ByteView zkey) const = 0;

  // Checks that a key was made from the powers of tau, and returns the number of its contributions.
  // For a universal system this compares only tau, because ProofSystem::check_key() does the rest.
  base::Result<std::size_t> verify_origin(base::ByteView r1cs, base::ByteView ptau,
                                          base::ByteView zkey, const Job& job) const;
};

}  // namespace zkp::prover::tools
