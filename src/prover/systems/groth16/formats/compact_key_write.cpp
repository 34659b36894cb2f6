// Writes compact keys.
#include <map>

#include "prover/circom/formats/generic/digest.h"
#include "prover/systems/groth16/formats/compact_key.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/formats/zkey_layout.h"

namespace zkp::prover::systems::groth16::inline ZKP_CURVE {
namespace {

void append_leb128(std::uint64_t value, base::Bytes& out) {
  for (; value >= 0x80; value >>= 7) out.push_back(static_cast<std::uint8_t>(value | 0x80));
  out.push_back(static_cast<std::uint8_t>(value));
}

// The place of each coefficient in the dictionary.
using Places = std::map<decltype(KeyTerm::coefficient_r2), std::uint64_t>;

Places write_dictionary(base::UnalignedSpan<KeyTerm> terms, base::Bytes& out) {
  Places places;  // At first, it counts the uses.
  for (std::size_t i = 0; i < terms.size(); ++i) ++places[terms[i].coefficient_r2];
  std::vector<Places::value_type*> order;
  for (auto& entry : places) order.push_back(&entry);
  std::ranges::sort(order, std::greater(),
                    [](const auto* entry) { return std::pair(entry->second, entry->first); });
  out.resize(order.size() * sizeof(Places::key_type));
  for (std::size_t place = 0; place < order.size(); ++place) {
    order[place]->second = place;
    base::store_le(&out[place * sizeof(Places::key_type)], order[place]->first);
  }
  return places;
}

// REQUIRES: the terms are sorted by row.
base::Bytes pack_terms(base::UnalignedSpan<KeyTerm> terms, const Places& places) {
  base::Bytes out(4);
  base::store_le(out.data(), static_cast<std::uint32_t>(terms.size()));
  std::uint64_t last_wire = 0;
  for (std::size_t row = 0, next = 0; next < terms.size(); ++row) {
    std::size_t end = next;
    while (end < terms.size() && terms[end].row <= row) ++end;
    append_leb128(end - next, out);
    for (; next < end; ++next) {
      const KeyTerm term = terms[next];
      const std::uint64_t wire = term.wire;
      append_leb128(wire == 0           ? 0
                    : wire >= last_wire ? 2 * (wire - last_wire) + 1
                                        : 2 * (last_wire - wire),
                    out);
      append_leb128(2 * places.at(term.coefficient_r2) + term.matrix, out);
      if (wire != 0) last_wire = wire;
    }
  }
  return out;
}

// Writes the first `always` points and all finite ones, and a bit for each point that says so.
template <class Point>
void pack_sparse(base::UnalignedSpan<Point> points, std::size_t always, base::Bytes& bits,
                 base::Bytes& out) {
  for (std::size_t i = 0; i < points.size(); ++i) {
    if (i % 8 == 0) bits.push_back(0);
    if (i >= always && points[i].is_infinity()) continue;
    bits.back() |= static_cast<std::uint8_t>(1U << i % 8);
    append_compressed(points[i], out);
  }
}

}  // namespace

base::Result<base::Bytes> write_compact_key(base::ByteView zkey) {
  namespace id = zkey_section;
  ZKP_TRY(const ZkeyLayout layout, ZkeyLayout::parse(zkey));
  ZKP_TRY(const ProvingKeyView key, view_zkey(zkey, circom::PointChecks::subgroup));
  base::Bytes dictionary, bits, g1, g2;
  const base::Bytes terms = pack_terms(key.terms, write_dictionary(key.terms, dictionary));
  pack_sparse(key.a, std::size_t{key.public_count} + 1, bits, g1);
  pack_sparse(key.b2, 0, bits, g2);
  for (const auto& list : {key.c, key.h}) {
    for (std::size_t i = 0; i < list.size(); ++i) append_compressed(list[i], g1);
  }

  std::vector<std::pair<std::uint32_t, base::ByteView>> sections;
  for (const std::uint32_t kept : {id::kProtocol, id::kHeader, id::kIc, id::kContributions})
    sections.emplace_back(kept, layout.file.section(kept).value());
  sections.insert(sections.end(), {{id::kDictionary, dictionary},
                                   {id::kPackedTerms, terms},
                                   {id::kStoredWires, bits},
                                   {id::kPackedG2, g2},
                                   {id::kPackedG1, g1}});
  std::vector<std::size_t> sizes = {sizeof(circom::Digest)};
  for (const auto& [number, content] : sections) sizes.push_back(content.size());
  base::Bytes file(circom::ContainerWriter::file_size(sizes));
  circom::ContainerWriter writer(file, circom::kZkeyFile, static_cast<std::uint32_t>(sizes.size()));
  for (const auto& [number, content] : sections) {
    writer.begin_section(number, content.size());
    writer.write(content);
  }
  writer.begin_section(id::kChecksum, sizeof(circom::Digest));
  writer.write(circom::digest_of(base::ByteView(file).first(file.size() - sizeof(circom::Digest))));
  return file;
}

}  // namespace zkp::prover::systems::groth16::inline ZKP_CURVE
