#pragma once

#include "prover/systems/groth16/formats/stored_key.h"

// A compact key has what our prover needs of a Groth16 .zkey, in less than half of its bytes. It is a
// container of the same kind, with the same sections 1, 2, 3 and 10. These sections follow:
//   11  the distinct coefficients, the most frequent first, each as in section 4 of a .zkey
//   12  the number of terms (u32). Then each row has the number of its terms, and for each term a
//       wire and 2 * the place of its coefficient + its matrix, all in LEB128. Wire 0 is written
//       as 0, and any other as 1 + the zigzag code of its difference from the last such wire.
//   13  a bit for each wire, which says whether its point of A is stored, and then the same for B2.
//       The other points are infinity. Both sets of bits begin at the lowest bit of a new byte.
//   14  the stored points of B2, compressed as arkworks does it
//   15  the stored points of A, and all of C and H, likewise
//   16  the digest_of() all bytes of the file before this section's content
// It has no B1, because the prover rerandomizes its proofs.
namespace zkp::prover::systems::groth16::inline ZKP_CURVE {

// Returns whether the file begins like a compact key.
bool is_compact_key(base::ByteView file);

// Checks all points of a .zkey, and returns its compact key. Equal keys give equal bytes.
base::Result<base::Bytes> write_compact_key(base::ByteView zkey);

// The first points of sections 14 and 15. Decompressing a key takes longer than a proof, so a page
// does that while the rest of the file is still arriving.
struct PointsAhead {
  // Adds the points that `beginning` has beyond those of the last call. Faults are left to the
  // reader of the whole file. REQUIRES: `beginning` begins with the bytes of the last call.
  void extend(base::ByteView beginning);

  std::vector<G2Affine> g2;
  std::vector<G1Affine> g1;
  bool has_failed = false;
};

// REQUIRES: `file` outlives the result, and `ahead` has only got beginnings of it.
base::Result<std::unique_ptr<const StoredKey>> open_compact_key(base::ByteView file,
                                                                PointsAhead ahead = {});

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
