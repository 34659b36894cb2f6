#pragma once

#include <vector>

#include "prover/circom/formats/ptau_layout.h"
#include "prover/tools/powers_of_tau.h"
#include "prover/tools/trusted_setup/powers/lagrange_basis.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

// Makes a ceremony ready for phase 2 by adding the Lagrange bases of all domains to its .ptau. The
// result matches snarkjs' file byte for byte. Uses the threads of the calling TBB arena.
class LagrangeWriter final : public BasesWriter {
 public:
  // Checks all powers in `ptau` and lays out the result, but writes nothing yet. `bases` selects
  // the bases to add. REQUIRES: `ptau` and `job` outlive the result.
  static base::Result<LagrangeWriter> plan(base::ByteView ptau, Bases bases, const Job& job,
                                           const Pieces& pieces = {});

  [[nodiscard]] std::uint64_t size_bytes() const override { return size_bytes_; }
  base::Result<double> run(WorkFile& out, WorkFile& notes) const override;

 private:
  // A section of the result.
  struct Part {
    std::uint32_t id;
    std::uint64_t offset, size_bytes;  // The extent of the section's content.
    base::ByteView copied;             // The content begins with these bytes.
  };
  // A basis that has to be computed, and the size of its points, which tells G1 from G2.
  struct Task {
    Basis basis;
    std::size_t point_bytes;
  };

  LagrangeWriter(base::ByteView ptau, circom::PtauLayout layout, const Job& job,
                 const Pieces& pieces)
      : ptau_(ptau), layout_(std::move(layout)), job_(job), pieces_(pieces) {}
  void lay_out(Bases bases);
  base::Status check_and_hash();
  base::Status copy_sections(WorkFile& out) const;

  base::ByteView ptau_;
  circom::PtauLayout layout_;
  const Job& job_;
  Pieces pieces_;
  std::vector<Part> parts_;
  std::vector<Task> tasks_;
  std::uint64_t size_bytes_ = 0;
  TranscriptHash input_hash_{};
};

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
