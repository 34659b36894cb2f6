#include "prover/formats/wtns.h"

#include <array>

#include "prover/formats/generic/container.h"
#include "prover/formats/prime.h"

namespace zkp::prover::formats::inline ZKP_CURVE {
namespace {

using field::Fr;
using field::Uint256;

constexpr std::uint32_t kWtnsHeader = 1, kValues = 2;
constexpr std::size_t kWtnsHeaderBytes = kPrimeBytes<field::Fr> + 4;

}  // namespace

base::Result<circuit::Witness> read_wtns(base::ByteView bytes, bool* was_reduced) {
  ZKP_TRY(const Container file, Container::parse(bytes, kWtnsFile));
  ZKP_TRY(const base::ByteView header, header_section<Fr>(file, kWtnsHeader, kWtnsHeaderBytes));
  const auto count = base::load_le<std::uint32_t>(&header[kPrimeBytes<field::Fr>]);
  ZKP_TRY(const base::ByteView values,
          file.section(kValues, std::uint64_t{count} * sizeof(Uint256)));

  circuit::Witness witness(count);
  const std::span<Uint256> out = witness.reveal_mutable();
  for (std::size_t i = 0; i < count; ++i) {
    out[i] = load_limbs(&values[i * sizeof(Uint256)]);
    if (!field::less_than(out[i], Fr::kModulus)) {
      out[i] = Fr::montgomery_multiply(Fr::kR, out[i]);  // This reduces modulo r.
      if (was_reduced != nullptr) *was_reduced = true;
    }
  }
  return witness;
}

base::SecretBytes write_wtns(const circuit::Witness& witness) {
  const std::array sizes = {kWtnsHeaderBytes, witness.size() * sizeof(Uint256)};
  base::SecretBytes bytes(ContainerWriter::file_size(sizes));
  ContainerWriter writer(bytes.reveal_mutable(), kWtnsFile, sizes.size());
  writer.begin_section(kWtnsHeader, sizes[0]);
  write_prime<Fr>(writer);
  writer.write_u32(static_cast<std::uint32_t>(witness.size()));
  writer.begin_section(kValues, sizes[1]);
  for (const Uint256& value : witness.reveal()) writer.write(bytes_of(value));
  return bytes;
}

}  // namespace zkp::prover::formats::inline ZKP_CURVE
