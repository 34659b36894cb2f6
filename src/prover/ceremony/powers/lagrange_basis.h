#pragma once

#include <span>

#include "prover/ceremony/pieces.h"
#include "prover/ceremony/powers_sections.h"
#include "prover/ceremony/transcript.h"
#include "prover/job/progress_meter.h"
#include "prover/tools/work_file.h"

// Calculates Lagrange bases from powers, in a file, and continues where an earlier process stopped.
//
// A basis is the inverse NTT of the powers. They are taken as a matrix, which needs two passes of
// short transforms (Bailey 1990, "four steps"). A pass works on one line of the matrix after the
// other, and writes to another place than it reads from, so any line can be made again.
// Each written line gets a seal: a hash of its points, of its place, and of the input file. A line
// is finished if its seal matches what is on the disk. So the order of writes does not matter, and
// lines that are torn, damaged or of another input are made again.
namespace zkp::prover::ceremony::powers {

// The basis for one domain. Offsets are in the file of points.
struct Basis {
  std::uint64_t powers_offset;
  std::uint64_t powers_count;  // all later powers count as infinity
  std::vector<Coset> cosets;   // see cosets_of_domain()
  std::uint64_t offset;
  const char* name;

  // In the unit of the ProgressMeter.
  [[nodiscard]] double work(std::size_t point_bytes) const;
  // The bytes of notes that it needs for itself, and those that all bases can share.
  [[nodiscard]] std::uint64_t seals_bytes() const;
  [[nodiscard]] std::uint64_t scratch_bytes(std::size_t point_bytes) const;
};

struct BasisFiles {
  WorkFile& points;
  WorkFile& notes;               // has the seals, and the points between the two passes
  std::uint64_t scratch_offset;  // in the notes, behind all seals
  TranscriptHash input;          // identifies the powers
};

// For one thread at a time. It uses the threads of the calling tbb arena.
class BasisMaker {
 public:
  // `total_work` is that of all bases. REQUIRES: the files have their full size.
  BasisMaker(const BasisFiles& files, double total_work, const Job& job, const Pieces& pieces)
      : files_(files), job_(job), pieces_(pieces), meter_(job.progress, total_work) {}

  // Each process must call this for the same bases in the same order. Errors: cancelled, and those
  // of the files. REQUIRES: the powers are in their group.
  template <class Params>
  base::Status make(const Basis& basis);

  // The work that earlier processes had done.
  [[nodiscard]] double found_work() const { return found_work_; }

 private:
  template <class Params>
  class Transform;

  BasisFiles files_;
  const Job& job_;
  Pieces pieces_;
  ProgressMeter meter_;
  std::uint64_t seals_offset_ = 0;  // of the next transform
  double found_work_ = 0;
  double unreported_work_ =
      0;  // found, and reported with the next work, for a good estimate of time
};

}  // namespace zkp::prover::ceremony::powers
