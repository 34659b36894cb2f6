#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "base/os/new_file.h"
#include "prover/engine/curve.h"
#include "prover/tools/contribution.h"
#include "prover/tools/memory_plan.h"

// The mathematics of a hosted ceremony, in which contributors take turns with a .zkey or a .ptau
// that a coordinator keeps. Only the points that a contribution changes travel:
//   challenge   a short head, and then the points in the encoding of the file
//   response    the new points, and then the contributor's proof
// Long functions run on the threads of the calling TBB arena. They fail with invalid_argument for
// malformed bytes, failed_precondition for a contribution that is wrong, cancelled, or an error of
// their output.
namespace zkp::ceremony::turns {

// A turn is made of the prover's arithmetic and files, and of the steps of its trusted setup.
using namespace prover;                        // NOLINT(google-build-using-namespace)
using namespace prover::tools::trusted_setup;  // NOLINT(google-build-using-namespace)

// Phase 1 makes the powers of tau, and phase 2 makes the Groth16 key of one circuit.
enum class Phase : std::uint8_t { powers = 1, key = 2 };

struct ByteRange {
  std::uint64_t offset = 0, size = 0;
};

// The parts of a challenge, and the sizes of the uploads that can answer it.
struct TurnLayout {
  std::size_t contribution_count = 0;
  base::Bytes head;
  std::vector<ByteRange> points;  // The places of the points in the coordinator's file.
  std::uint64_t point_bytes = 0, response_bytes = 0;
  ByteRange file_sizes;  // The possible sizes of the whole file after one more contribution.
};

// What identifies the file that a ceremony starts from, and fixes the size of its challenges.
struct Start {
  TranscriptHash hash{};  // The circuit hash of a key, or the first challenge of powers of tau.
  std::uint64_t point_bytes = 0;
};

// Makes one response. It holds the secrets, and wipes them when it is destroyed.
//
// Contributors with the same challenge and seed are equal, so several web workers can multiply
// different pieces. One of them then gets all summaries.
class Contributor {
 public:
  struct Proof {
    base::Bytes bytes;    // The end of the response.
    TranscriptHash hash;  // The hash that snarkjs prints for the contribution.
  };

  virtual ~Contributor() = default;

  // Returns consecutive ranges that cover the points of the challenge.
  [[nodiscard]] virtual std::span<const ByteRange> pieces() const = 0;
  // Checks the points of one piece, and multiplies them in place. Returns their summary.
  // REQUIRES: `points` has the size of the piece.
  virtual base::Result<base::Bytes> multiply(std::size_t piece, std::span<std::uint8_t> points,
                                             const Job& job) const = 0;
  // REQUIRES: the summaries come from multiply(), in the order of their pieces.
  virtual void add(base::ByteView summary) = 0;
  // Send nothing of the response before all points have arrived. Otherwise the coordinator could
  // choose later points to fit the input proof (ceremony/turns/input_proof.h).
  // REQUIRES: all summaries were added.
  virtual base::Result<Proof> finish() const = 0;
};

struct ContributorOptions {
  Start start;  // The challenge must belong to this start.
  base::ByteView head;
  const Seed& seed;
  std::size_t max_piece_bytes;  // REQUIRES: a point of G2 fits.
};

// What a coordinator has received: a response, or a whole file that another program has written.
struct UploadedFile {
  base::ByteView file;  // The coordinator's own file, which is trusted.
  base::ByteView bytes;
  std::string name;  // REQUIRES: check_parameters() accepts the name.
};

// A contribution as a file lists it.
struct ListedContribution {
  TranscriptHash hash{};
  ContributionInfo parameters = {};
};

struct Accepted {
  TranscriptHash hash{};
  // A response to a key has an input proof, which only this point lets others check: the new delta
  // in G2. It is empty for other uploads.
  base::Bytes delta_g2 = {};
};

// The operations of one phase on one curve. It has no state, and is thread-safe.
class Turns {
 public:
  virtual ~Turns() = default;

  virtual base::Result<Start> start_of(base::ByteView file) const = 0;
  virtual base::Result<TurnLayout> layout_of(base::ByteView file) const = 0;
  virtual base::Result<std::unique_ptr<Contributor>> begin(
      const ContributorOptions& options) const = 0;
  // Checks the new contribution and all its points, but none of the earlier contributions. Writes
  // the next file, which must be discarded after an error.
  virtual base::Result<Accepted> accept(const UploadedFile& upload, base::NewFile& out,
                                        const Job& job, const Pieces& pieces) const = 0;
  // Writes the file with the contribution of a beacon, and returns the hash of that.
  // REQUIRES: `parameters` has a beacon.
  virtual base::Result<TranscriptHash> add_beacon(base::ByteView file,
                                                  const ContributionInfo& parameters,
                                                  base::NewFile& out, const Job& job,
                                                  const Pieces& pieces) const = 0;
  // Reads the list of contributions, and verifies nothing.
  virtual base::Result<std::vector<ListedContribution>> list(base::ByteView file) const = 0;
};

// A claim that a contribution to a key has an input proof.
struct InputClaim {
  std::size_t position;  // Contributions are numbered from 1.
  base::Bytes delta_g2;  // As in Accepted.
};

// The hosted ceremonies of one curve. It is separate from CurveTools, because the builds that only
// work with files do not need it. It has no state, and is thread-safe.
class Hosting {
 public:
  virtual ~Hosting() = default;

  [[nodiscard]] virtual const engine::Curve& curve() const = 0;
  [[nodiscard]] virtual const Turns& turns(Phase phase) const = 0;

  struct Keys {
    base::ByteView first, last;
  };
  // Checks that all points of C and H are those of the first key, divided by delta. Returns the
  // position of the first claim whose contributor has multiplied other points than those.
  // REQUIRES: the contributions to the last key have been verified.
  virtual base::Result<std::optional<std::size_t>> find_wrong_input(
      const Keys& keys, std::span<const InputClaim> claims, const Job& job,
      const Pieces& pieces) const = 0;
};

}  // namespace zkp::ceremony::turns
