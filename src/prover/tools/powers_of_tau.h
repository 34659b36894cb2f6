#pragma once

#include <memory>
#include <vector>

#include "base/os/new_file.h"
#include "prover/tools/contribution.h"
#include "prover/tools/memory_plan.h"
#include "prover/tools/work_file.h"

// Phase 1 of a ceremony, which makes the powers of tau (.ptau) that all circuits share. A ceremony
// with the power p serves circuits of up to 2^p constraints.
namespace zkp::prover::tools::trusted_setup {

inline constexpr std::uint32_t kMaxPower = 28;  // snarkjs has this limit on every curve.

struct PowersHeader {
  std::uint32_t power = 0;
  std::uint32_t ceremony_power = 0;  // A truncated file has a smaller `power` than its ceremony.
  bool has_bases = false;            // The file has the Lagrange bases, so it is ready for phase 2.
  bool lists_no_contribution = false;
};

// The part of a contribution that people compare and publish. A contributor receives the powers as
// a "challenge", and returns the new powers as a "response". Files record the hashes of both.
struct PowersRecord {
  TranscriptHash response{};  // The hash of the last challenge, the new powers and the proofs.
  TranscriptHash next_challenge{};  // The hash of `response` and the new powers.
  ContributionInfo parameters;
};

// What the verification of a file has found. The points of a truncated file cannot be compared with
// a contribution's hash.
struct PowersReport {
  std::uint32_t power = 0, ceremony_power = 0;
  bool has_bases = false;
  TranscriptHash first_challenge{};
  TranscriptHash next_challenge{};  // The hash is computed from the points in the file.
  std::vector<PowersRecord> contributions = {};
};

struct ChallengeHashes {
  TranscriptHash last_response, challenge;
};
struct ResponseHashes {
  TranscriptHash last_response;  // The challenge claims this hash, and nothing checks it.
  TranscriptHash challenge, response;
};

// A response that is to be added to a ceremony.
struct Import {
  base::ByteView ptau;  // The file may lack its points.
  base::ByteView response;
  std::string name = {};    // REQUIRES: check_parameters() accepts the name.
  bool with_points = true;  // If false, the result has only the header and the contributions.
  // Whether to check the proofs of knowledge and the first powers. verify() checks all powers.
  bool with_checks = true;
};

// Writes a .ptau with its Lagrange bases, which make it ready for phase 2.
class BasesWriter {
 public:
  enum class Bases {
    all,
    largest  // Keep the file's bases, and add the one that old files lack (`powersoftau convert`).
  };

  virtual ~BasesWriter() = default;
  // Returns the size of the result.
  [[nodiscard]] virtual std::uint64_t size_bytes() const = 0;
  // Writes the result into `out`, which is not a valid .ptau until it is complete. `notes` holds
  // checkpoints and intermediate points. Both files may have any content. Work that an interrupted
  // call with the same input has finished is reused. Returns the fraction of the work so reused.
  virtual base::Result<double> run(WorkFile& out, WorkFile& notes) const = 0;
};

// The operations on the powers of tau of one curve. The headers in trusted_setup/powers describe each
// one in detail. All run on the threads of the calling TBB arena. They fail with invalid_argument
// for a malformed input, failed_precondition for an input that must not be used, cancelled, or an
// error of `out`.
class PowersOfTau {
 public:
  virtual ~PowersOfTau() = default;

  // Checks the sizes of the sections. With `needs_bases`, the file must be ready for phase 2.
  virtual base::Result<PowersHeader> read_header(base::ByteView ptau, bool needs_bases) const = 0;
  // Writes the first file of a ceremony, and returns its challenge.
  // REQUIRES: 1 <= power <= kMaxPower.
  virtual base::Result<TranscriptHash> start(std::uint32_t power, const base::Append& out,
                                             const Job& job) const = 0;
  // Writes the file with one more contribution. REQUIRES: check_parameters() has succeeded.
  virtual base::Result<PowersRecord> contribute(base::ByteView ptau, const Seed& seed,
                                                const ContributionInfo& parameters,
                                                base::NewFile& out, const Job& job,
                                                const Pieces& pieces) const = 0;
  virtual base::Result<PowersReport> verify(base::ByteView ptau, const Job& job,
                                            const Pieces& pieces) const = 0;

  // Through a challenge and its response, somebody can contribute who does not get the .ptau.
  virtual base::Result<ChallengeHashes> export_challenge(base::ByteView ptau,
                                                         const base::Append& out, const Job& job,
                                                         const Pieces& pieces) const = 0;
  virtual base::Result<ResponseHashes> respond(base::ByteView challenge, const Seed& seed,
                                               const base::Append& out, const Job& job,
                                               const Pieces& pieces) const = 0;
  virtual base::Result<PowersRecord> import_response(const Import& import, base::NewFile& out,
                                                     const Job& job,
                                                     const Pieces& pieces) const = 0;

  // Checks the whole file, and writes nothing yet. REQUIRES: `ptau` and `job` outlive the result.
  virtual base::Result<std::unique_ptr<const BasesWriter>> plan_bases(
      base::ByteView ptau, BasesWriter::Bases bases, const Job& job,
      const Pieces& pieces) const = 0;
  // truncate() and export_json() need a file with its bases. REQUIRES: 1 <= power < the file's.
  virtual base::Status truncate(base::ByteView ptau, std::uint32_t power, const base::Append& out,
                                const Job& job, const Pieces& pieces) const = 0;
  virtual base::Status export_json(base::ByteView ptau, const base::Append& out, const Job& job,
                                   const Pieces& pieces) const = 0;
};

}  // namespace zkp::prover::tools::trusted_setup
