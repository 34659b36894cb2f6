#include "prover/tools/trusted_setup/powers/ptau_heads.h"

#include <array>

#include "prover/circom/formats/prime.h"
#include "prover/tools/trusted_setup/powers_sections.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

base::Bytes file_head(const PtauHeader& header) {
  constexpr std::size_t kHeaderBytes = circom::kPrimeBytes<math::Fq> + 8;
  base::Bytes bytes(circom::ContainerWriter::file_size(std::array{kHeaderBytes}));
  {
    circom::ContainerWriter writer(bytes, circom::kPtauFile, header.sections);
    writer.begin_section(ptau_section::kHeader, kHeaderBytes);
    circom::write_prime<math::Fq>(writer);
    writer.write_u32(header.power);
    writer.write_u32(header.ceremony_power);
  }
  return bytes;
}

base::Bytes section_head(std::uint32_t id, std::uint64_t size_bytes) {
  base::Bytes bytes(sizeof(id) + sizeof(size_bytes));
  base::store_le(bytes.data(), id);
  base::store_le(&bytes[sizeof(id)], size_bytes);
  return bytes;
}

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
