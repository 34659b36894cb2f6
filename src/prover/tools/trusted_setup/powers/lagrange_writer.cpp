#include "prover/tools/trusted_setup/powers/lagrange_writer.h"

#include <algorithm>
#include <utility>

#include "base/size.h"
#include "prover/tools/trusted_setup/powers/ptau_heads.h"
#include "prover/tools/trusted_setup/powers_contributions.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {

base::Result<LagrangeWriter> LagrangeWriter::plan(base::ByteView ptau, Bases bases, const Job& job,
                                                  const Pieces& pieces) {
  ZKP_TRY(auto layout, bases == Bases::all ? circom::PtauLayout::parse_powers(ptau)
                                           : circom::PtauLayout::parse_with_bases(ptau));
  LagrangeWriter writer(ptau, std::move(layout), job, pieces);
  writer.lay_out(bases);
  ZKP_CHECK(writer.check_and_hash());
  return writer;
}

void LagrangeWriter::lay_out(Bases bases) {
  size_bytes_ = file_head({0, 0}).size();
  const auto add_part = [&](std::uint32_t id, base::ByteView copied) -> Part& {
    size_bytes_ += section_head(0, 0).size();
    return parts_.emplace_back(
        Part{id, std::exchange(size_bytes_, size_bytes_ + copied.size()), copied.size(), copied});
  };
  for (std::uint32_t id = ptau_section::kTauG1; id <= ptau_section::kContributions; ++id) {
    add_part(id, *layout_.file.section(id));
  }
  (void)for_each_section(layout_.power, [&](const auto& section) -> base::Status {
    if (!section.has_bases()) return {};
    const std::uint64_t powers = std::ranges::find(parts_, section.id, &Part::id)->offset;
    const std::size_t point_bytes = base::to_size(section.size_bytes() / section.count);
    const bool keeps = bases == Bases::largest;
    Part& part = add_part(section.bases_id(),
                          keeps ? *layout_.file.section(section.bases_id()) : base::ByteView());
    for (std::size_t log = keeps ? layout_.power + 1 : 0; log <= section.largest_log2(); ++log) {
      tasks_.push_back(
          {{powers, section.count, cosets_of_domain(log), size_bytes_, section.name}, point_bytes});
      part.size_bytes += point_bytes << log;
      size_bytes_ += point_bytes << log;
    }
    return {};
  });
}

base::Status LagrangeWriter::check_and_hash() {
  const PieceReader reader(ptau_, pieces_, job_);
  ProgressMeter meter(job_.progress, static_cast<double>(powers_bytes(layout_.power)));
  Transcript hash;
  const auto check = [&]<class Params>(const PowersSection<Params>& section) {
    using Point = math::AffinePoint<Params>;
    return reader.read_points<Point>({layout_.file, section.id, 0, section.count},
                                     [&](std::span<const Point> points, std::size_t) {
                                       hash.add(circom::bytes_of(points));
                                       meter.add(static_cast<double>(points.size_bytes()),
                                                 "checks of the input");
                                       return base::Status();
                                     });
  };
  ZKP_CHECK(for_each_section(layout_.power, check));
  input_hash_ = hash.finish();
  return {};
}

base::Status LagrangeWriter::copy_sections(WorkFile& out) const {
  const PieceReader reader(ptau_, pieces_, job_);
  ProgressMeter meter(job_.progress, static_cast<double>(ptau_.size()));
  for (const Part& part : parts_) {
    const base::Bytes head = section_head(part.id, part.size_bytes);
    ZKP_CHECK(out.write(part.offset - head.size(), head));
    std::uint64_t offset = part.offset;
    ZKP_CHECK(reader.read_bytes(part.copied, [&](base::ByteView piece) {
      meter.add(static_cast<double>(piece.size()), "copy of the input");
      return out.write(std::exchange(offset, offset + piece.size()), piece);
    }));
  }
  return {};
}

base::Result<double> LagrangeWriter::run(WorkFile& out, WorkFile& notes) const {
  double work = 0;
  std::uint64_t seals_bytes = 0, scratch_bytes = 0;
  for (const auto& [basis, point_bytes] : tasks_) {
    work += basis.work(point_bytes);
    seals_bytes += basis.seals_bytes();
    scratch_bytes = std::max(scratch_bytes, basis.scratch_bytes(point_bytes));
  }
  // As in snarkjs, the result does not record that the input was truncated.
  const base::Bytes head = file_head({kSectionsWithBases, layout_.power});
  ZKP_CHECK(out.write(0, base::Bytes(head.size())));
  ZKP_CHECK(out.resize(size_bytes_));
  ZKP_CHECK(notes.resize(seals_bytes + scratch_bytes));
  ZKP_CHECK(copy_sections(out));
  if (job_.progress) job_.progress(0, "search for finished pieces");
  BasisMaker maker({out, notes, seals_bytes, input_hash_}, work, job_, pieces_);
  for (const auto& [basis, point_bytes] : tasks_) {
    ZKP_CHECK(point_bytes == sizeof(G1Affine) ? maker.make<math::G1Params>(basis)
                                              : maker.make<math::G2Params>(basis));
  }
  ZKP_CHECK(out.write(0, head));
  return maker.found_work() / work;
}

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
