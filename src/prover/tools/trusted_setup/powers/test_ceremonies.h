#pragma once

#include <gtest/gtest.h>

#include "base/os/test_files.h"
#include "prover/tools/trusted_setup/powers/contribute.h"
#include "prover/tools/trusted_setup/powers/copies.h"
#include "prover/tools/trusted_setup/powers/lagrange_writer.h"
#include "prover/tools/trusted_setup/testing.h"
#include "prover/tools/trusted_setup/verify_powers.h"

// Support for tests: the steps of a ceremony, with files as bytes.
namespace zkp::prover::tools::trusted_setup::powers {

// A piece has three points of G1 or one of G2, so that no section is a whole number of pieces.
inline constexpr Pieces kTinyPieces = {.max_bytes = 3 * sizeof(G1Affine)};

inline const Job& fast_job() {
  static base::SystemRandom random;
  static const Job job = {**math::choose_kernels(), random};
  return job;
}

// Returns what `write` puts into a NewFile.
template <class Write>
base::Result<Bytes> written_by(const Write& write) {
  auto file = base::NewFile::create_unnamed(std::filesystem::temp_directory_path()).value();
  ZKP_CHECK(write(file));
  const base::MappedFile mapped = file.map().value();
  return Bytes(mapped.bytes().begin(), mapped.bytes().end());
}

inline Bytes new_ptau(std::uint32_t power) {
  Bytes file;
  EXPECT_TRUE(write_new(power, append_to(file), fast_job()).ok());
  return file;
}

inline base::Result<Bytes> with_beacon(const Bytes& ptau, const Pieces& pieces = {},
                                       const Job& job = fast_job()) {
  const ContributionInfo parameters = {"x", Beacon{{1, 2}, 10}};
  math::ChaCha generator = generator_of(*parameters.beacon, {}).value();
  return written_by([&](base::NewFile& out) {
    return contribute(ptau, generator, parameters, out, job, pieces);
  });
}

// The files of a writer, which stay from one run to the next.
struct Workplace {
  WorkFile out = WorkFile::open_unnamed(std::filesystem::temp_directory_path()).value();
  WorkFile notes = WorkFile::open_unnamed(std::filesystem::temp_directory_path()).value();
  double found = 0;  // The last run found this fraction finished.

  base::Result<Bytes> add_bases(const Bytes& ptau, const Pieces& pieces = {},
                                const Job& job = fast_job(),
                                LagrangeWriter::Bases bases = LagrangeWriter::Bases::all) {
    ZKP_TRY(const LagrangeWriter writer, LagrangeWriter::plan(ptau, bases, job, pieces));
    ZKP_TRY(found, writer.run(out, notes));
    Bytes file(writer.size_bytes());
    ZKP_CHECK(out.read(0, file));
    return file;
  }
};

inline std::string verdict_on(const Bytes& ptau, const Pieces& pieces = {}) {
  const auto report = verify_powers(ptau, fast_job(), pieces);
  return report ? "valid" : report.error().message;
}

// Returns where a section's content begins.
inline std::size_t offset_of(const Bytes& ptau, std::uint32_t section) {
  const auto file = circom::Container::parse(ptau, circom::kPtauFile).value();
  return static_cast<std::size_t>(file.section(section)->data() - ptau.data());
}

}  // namespace zkp::prover::tools::trusted_setup::powers
