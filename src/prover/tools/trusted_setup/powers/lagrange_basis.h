#pragma once

#include "prover/job.h"
#include "prover/tools/trusted_setup/pieces.h"
#include "prover/tools/trusted_setup/powers_sections.h"
#include "prover/tools/trusted_setup/transcript.h"
#include "prover/tools/work_file.h"

// Calculates Lagrange bases from powers in a file, and continues where an earlier process stopped.
//
// A basis is the inverse NTT of the powers. They are treated as a matrix, which needs two passes of
// short transforms (Bailey 1990, "four steps"). A pass works on one line of the matrix after the
// other, and never overwrites its input, so any line can be computed again. Each written line gets
// a "seal", which is a hash of its points, its place and the input file. A line is finished if its
// seal matches what is on the disk. So the order of writes does not matter, and lines that are
// torn, damaged or from another input are computed again.
namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

// The basis for one domain. Offsets are in BasisFiles::points.
struct Basis {
  std::uint64_t powers_offset;  // Where the input, the powers, begins.
  std::uint64_t powers_count;   // All later powers count as infinity.
  std::vector<Coset> cosets;    // The result of cosets_of_domain().
  std::uint64_t offset;         // Where the basis is written.
  const char* name;

  // Returns the cost of the basis, in the unit of the ProgressMeter.
  [[nodiscard]] double work(std::size_t point_bytes) const;
  // These return sizes in BasisFiles::notes: this basis' seals, and the scratch that bases share.
  [[nodiscard]] std::uint64_t seals_bytes() const;
  [[nodiscard]] std::uint64_t scratch_bytes(std::size_t point_bytes) const;
};

struct BasisFiles {
  WorkFile& points;              // The file holds the powers, and gets the bases.
  WorkFile& notes;               // The file holds the seals, and the points between the two passes.
  std::uint64_t scratch_offset;  // An offset in the notes, behind all seals.
  TranscriptHash input;          // The hash that identifies the powers.
};

// Computes bases on the threads of the calling TBB arena. It is not thread-safe.
class BasisMaker {
 public:
  // `total_work` is the cost of all bases. REQUIRES: the files have their full size.
  BasisMaker(const BasisFiles& files, double total_work, const Job& job, const Pieces& pieces)
      : files_(files), job_(job), pieces_(pieces), meter_(job.progress, total_work) {}

  // Each process must call this for the same bases in the same order. Fails with cancelled or with
  // an error of the files. REQUIRES: the powers are in their group.
  template <class Params>
  base::Status make(const Basis& basis);

  // Returns the work that earlier processes had done.
  [[nodiscard]] double found_work() const { return found_work_; }

 private:
  template <class Params>
  class Transform;

  BasisFiles files_;
  const Job& job_;
  Pieces pieces_;
  ProgressMeter meter_;
  std::uint64_t seals_offset_ = 0;  // The next transform's seals begin here.
  double found_work_ = 0;
  double unreported_work_ = 0;  // Found work, reported late to keep the time estimate right.
};

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
