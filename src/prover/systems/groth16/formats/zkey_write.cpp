// Writes a proving key that is in memory as a .zkey.
#include <array>

#include "prover/circom/formats/generic/container.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/formats/zkey_layout.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

using math::Fq;

template <class Point>
std::size_t size_of(const std::vector<Point>& points) {
  return points.size() * circom::kPointBytes<Point>;
}

template <class Point>
void write_section(circom::ContainerWriter& writer, std::uint32_t id,
                   const std::vector<Point>& points) {
  writer.begin_section(id, size_of(points));
  writer.write(circom::bytes_of(std::span<const Point>(points)));
}

}  // namespace

base::Bytes zkey_header(const ProvingKeyHeader& key) {
  base::Bytes bytes;
  const auto append = [&bytes](const auto&... values) {
    for (const base::ByteView part :
         {base::ByteView(reinterpret_cast<const std::uint8_t*>(&values), sizeof values)...}) {
      bytes.insert(bytes.end(), part.begin(), part.end());
    }
  };
  append(std::uint32_t{Fq::kBytes}, Fq::kModulus, std::uint32_t{Fr::kBytes}, Fr::kModulus);
  append(key.wire_count, key.public_count, std::uint32_t{1} << key.domain_log2);
  append(key.verifying.alpha1, key.beta1, key.verifying.beta2, key.verifying.gamma2, key.delta1,
         key.verifying.delta2);
  return bytes;
}

// The sections are in the order of `snarkjs zkey contribute`, so that its
// files are reproduced exactly.
base::Bytes write_zkey(const ProvingKey& key) {
  const base::Bytes contributions =
      key.contributions.empty() ? base::Bytes(kCircuitHashBytes + 4) : key.contributions;
  const std::size_t coefficients_bytes = 4 + key.terms.size() * sizeof(KeyTerm);
  const std::array<std::size_t, zkey_section::kCount> sizes = {4,
                                                               kZkeyHeaderBytes,
                                                               size_of(key.verifying.ic),
                                                               coefficients_bytes,
                                                               size_of(key.a),
                                                               size_of(key.b1),
                                                               size_of(key.b2),
                                                               size_of(key.c),
                                                               size_of(key.h),
                                                               contributions.size()};
  base::Bytes bytes(circom::ContainerWriter::file_size(sizes));
  circom::ContainerWriter writer(bytes, circom::kZkeyFile, sizes.size());
  writer.begin_section(zkey_section::kProtocol, 4);
  writer.write_u32(circom::kGroth16Key);
  writer.begin_section(zkey_section::kHeader, kZkeyHeaderBytes);
  writer.write(zkey_header(key));
  write_section(writer, zkey_section::kIc, key.verifying.ic);
  writer.begin_section(zkey_section::kCoefficients, coefficients_bytes);
  writer.write_u32(static_cast<std::uint32_t>(key.terms.size()));
  writer.write(base::UnalignedSpan<KeyTerm>(key.terms).bytes());
  write_section(writer, zkey_section::kA, key.a);
  write_section(writer, zkey_section::kB1, key.b1);
  write_section(writer, zkey_section::kB2, key.b2);
  write_section(writer, zkey_section::kC, key.c);
  write_section(writer, zkey_section::kH, key.h);
  writer.begin_section(zkey_section::kContributions, contributions.size());
  writer.write(contributions);
  return bytes;
}

std::uint64_t zkey_bytes(const KeySizes& sizes) {
  constexpr std::size_t kG1 = circom::kPointBytes<G1Affine>, kG2 = circom::kPointBytes<G2Affine>;
  const std::uint64_t wires = sizes.wire_count;
  const std::uint64_t heads =
      circom::ContainerWriter::file_size(std::array<std::size_t, zkey_section::kCount>{});
  // IC and C together have a point for each wire, as have A and B.
  return heads + 4 + kZkeyHeaderBytes + 4 + sizes.coefficient_count * kZkeyTermBytes +
         wires * (3 * kG1 + kG2) + sizes.domain_size * kG1 + kCircuitHashBytes + 4;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
