#pragma once

#include <functional>
#include <string>

#include "prover/circom/formats/points.h"
#include "prover/job.h"
#include "prover/tools/memory_plan.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {

// Reads parts of a file that may be larger than the memory, piece by piece. Each function stops at
// the first error of `visit`, or with `cancelled` after a stop request.
class PieceReader {
 public:
  // REQUIRES: `job` outlives this object.
  PieceReader(base::ByteView file, const Pieces& pieces, const Job& job)
      : file_(file), pieces_(pieces), job_(job) {}

  // Returns the number of points in a piece: enough for all threads, if memory allows.
  [[nodiscard]] std::size_t piece_points(std::size_t point_bytes) const;

  // Calls `visit` with consecutive pieces of `part`, and the index of their first item. Each has
  // `items` items of `item_bytes`, or fewer if it is the last.
  using VisitBytes = std::function<base::Status(base::ByteView piece, std::size_t first)>;
  base::Status read_items(base::ByteView part, std::size_t item_bytes, std::size_t items,
                          const VisitBytes& visit) const;

  // Does the same for bytes that need no interpretation.
  base::Status read_bytes(base::ByteView part,
                          const std::function<base::Status(base::ByteView)>& visit) const;

  struct Points {
    const circom::Container& file;
    std::uint32_t section;
    std::size_t first, count;
    circom::PointChecks checks = circom::PointChecks::subgroup;
  };
  // Calls visit(std::span<Point>, index of the first in the section) with checked copies of them.
  // REQUIRES: the section has these points.
  template <class Point, class Visit>
  base::Status read_points(const Points& points, const Visit& visit) const {
    const std::string name = "section " + std::to_string(points.section);
    const base::ByteView section = points.file.section(points.section).value();
    const auto check = [&](base::ByteView piece, std::size_t first) -> base::Status {
      ZKP_TRY(std::vector<Point> copy, circom::read_points<Point>(points.file, piece, points.checks,
                                                                  name, points.first + first));
      release();
      return visit(std::span(copy), points.first + first);
    };
    return read_items(section.subspan(points.first * sizeof(Point), points.count * sizeof(Point)),
                      sizeof(Point), piece_points(sizeof(Point)), check);
  }

  // Drops the file's pages from memory, if it is memory-mapped.
  void release() const;

 private:
  base::ByteView file_;
  Pieces pieces_;
  const Job& job_;
};

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
