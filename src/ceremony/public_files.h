#pragma once

#include <functional>
#include <string>

#include "base/os/file.h"
#include "ceremony/record/record.h"
#include "prover/tools/curve_tools.h"

// The files that a ceremony publishes: their names and their digests.
namespace zkp::ceremony {

inline constexpr const char* kRecordFile = "record.jsonl";
inline constexpr const char* kPowersFile = "powers.ptau";  // Phase 2 starts from these powers.
inline constexpr const char* kSummaryFile = "README.md";

// The names of the files of one circuit, such as vote_0003.zkey.
struct FileNames {
  FileNames(const Beginning& beginning, std::size_t circuit)
      : stem(beginning.circuits[circuit].name),
        extension(beginning.phase == Phase::key ? ".zkey" : ".ptau") {}

  [[nodiscard]] std::string after(std::size_t contributions) const;
  [[nodiscard]] std::string result() const { return stem + "_final" + extension; }
  [[nodiscard]] std::string r1cs() const { return stem + ".r1cs"; }
  [[nodiscard]] std::string wasm() const { return stem + ".wasm"; }
  [[nodiscard]] std::string verification_key() const { return stem + "_verification_key.json"; }
  [[nodiscard]] std::string contract() const { return stem + "_verifier.sol"; }

  std::string stem, extension;
};

// Opens a public file, wherever the ceremony is. Fails with not_found if there is no such file, and
// may fail with too_large if it has more than `max_bytes`.
using OpenPublicFile =
    std::function<base::Result<base::MappedFile>(const std::string& name, std::uint64_t max_bytes)>;
OpenPublicFile files_in(const std::filesystem::path& public_folder);

// Adds a check for the pointers of Git LFS. They fail with unavailable, because they show no fraud.
OpenPublicFile refusing_pointers(OpenPublicFile open);

// Reads a record that may be growing, so it ignores a last line that is incomplete. It has at least
// one entry. Whether the entries fit together is left to Record::extend().
base::Result<std::vector<Entry>> read_entries(const OpenPublicFile& open);
// Reads a record, and fails with data_loss if it has a fault.
base::Result<Record> read_record(const OpenPublicFile& open);

// Hashes a mapped file, and releases its pages. If `copy` is set, it gets the bytes too. Fails with
// cancelled, or with an error of `copy`.
base::Result<FileDigest> digest_of(base::ByteView mapped, const prover::Job& job,
                                   const base::Append& copy = {});

// Returns the mathematics of the ceremony's curve. Fails with invalid_argument for an unknown one.
base::Result<const turns::Hosting*> hosting_of(const Beginning& beginning);

const prover::tools::CurveTools& tools_of(const turns::Hosting& hosting);

// Writes the key that a ceremony starts from. REQUIRES: both files are mapped.
base::Status write_first_key(const prover::tools::CurveTools& tools,
                             prover::tools::SetupFiles files, const base::Append& out,
                             const prover::Job& job);

// The pieces in which ceremonies read their files, which are all mapped.
inline constexpr prover::tools::trusted_setup::Pieces kPieces = {.max_bytes = 16 << 20,
                                                                 .inputs_are_mapped = true};

}  // namespace zkp::ceremony
