#include "prover/tools/trusted_setup/groth16/first_key.h"

#include <algorithm>
#include <array>
#include <limits>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "base/os/file.h"
#include "base/size.h"
#include "prover/circom/formats/generic/container.h"
#include "prover/circom/formats/generic/container_stream.h"
#include "prover/circom/formats/ptau_layout.h"
#include "prover/circom/formats/r1cs_layout.h"
#include "prover/job.h"
#include "prover/math/parallel/loops.h"
#include "prover/systems/groth16/formats/zkey.h"
#include "prover/systems/groth16/formats/zkey_layout.h"
#include "prover/systems/groth16/key_shape.h"
#include "prover/tools/trusted_setup/groth16/circuit_hash.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

namespace groth16 = systems::groth16;

using base::ByteView;

constexpr std::size_t kListPiece = std::size_t{1} << 14;  // A piece has this many points or terms.

// Follows a reader through a part of a file, and releases the memory behind it.
class Trail {
 public:
  Trail(ByteView bytes, const SetupFiles& files) : bytes_(bytes), evict_(files.evict) {}
  ~Trail() {
    if (evict_) evict_(bytes_);
  }
  Trail(const Trail&) = delete;
  Trail& operator=(const Trail&) = delete;

  void reach(std::size_t offset) {
    constexpr std::size_t kStepBytes = std::size_t{512} << 10;
    if (offset < released_ + kStepBytes || !evict_) return;
    const std::size_t from = std::exchange(released_, std::min(offset, bytes_.size()));
    evict_(base::bytes_to_evict(bytes_, bytes_.subspan(from, released_ - from)));
  }

 private:
  const ByteView bytes_;
  const std::function<void(ByteView)>& evict_;
  std::size_t released_ = 0;
};

// Returns the Lagrange basis for the domain of 2^log points. The smaller domains before it have
// 2^log - 1 points in total.
template <class Point>
ByteView basis_in(ByteView section, std::uint32_t log) {
  const std::size_t size = std::size_t{1} << log;
  return section.subspan((size - 1) * sizeof(Point), size * sizeof(Point));
}

// The Lagrange basis for the rows of each of the matrices A, B and C. An empty one is left out.
using Bases = std::array<ByteView, 3>;

// The points of some wires. Each is the sum of coefficient * point over the wire's terms.
struct WireList {
  std::uint32_t section;
  const char* name;
  Bases bases;
  std::uint32_t first_wire, end_wire;
};

// Reads both files from front to back, once for each list of the key.
class FirstKeyWriter {
 public:
  FirstKeyWriter(const SetupFiles& files, const circom::R1csLayout& r1cs,
                 const circom::PtauLayout& ptau, const SetupPieces& pieces, const base::Append& out,
                 const Job& job)
      : files_(files), r1cs_(r1cs), ptau_(ptau), pieces_(pieces), job_(job), file_(out) {}

  // The sections are written and hashed in the same order as in snarkjs.
  base::Result<TranscriptHash> write(std::uint32_t domain_log2) {
    using math::G1Params;
    using math::G2Params;
    namespace section = zkey_section;
    const std::uint32_t wires = r1cs_.wire_count, named = r1cs_.public_count() + 1;
    ZKP_CHECK(count_terms());
    ZKP_TRY(const groth16::ProvingKeyHeader header, read_header(domain_log2));
    ZKP_TRY(const ByteView tau,
            check_basis<math::G1Affine>(12, ptau_.lagrange_tau_g1, domain_log2));
    ZKP_TRY(const ByteView tau2,
            check_basis<math::G2Affine>(13, ptau_.lagrange_tau_g2, domain_log2));
    ZKP_TRY(const ByteView alpha,
            check_basis<math::G1Affine>(14, ptau_.lagrange_alpha_tau_g1, domain_log2));
    ZKP_TRY(const ByteView beta,
            check_basis<math::G1Affine>(15, ptau_.lagrange_beta_tau_g1, domain_log2));

    ZKP_CHECK(write_header(header));
    ZKP_CHECK(write_terms());
    ZKP_CHECK(write_list<G1Params>({section::kIc, "points of IC", {beta, alpha, tau}, 0, named}));
    ZKP_CHECK(write_h(domain_log2));
    ZKP_CHECK(hash_h(header.domain_size()));
    ZKP_CHECK(write_list<G1Params>({section::kC, "points of C", {beta, alpha, tau}, named, wires}));
    ZKP_CHECK(write_list<G1Params>({section::kA, "points of A", {tau, {}, {}}, 0, wires}));
    ZKP_CHECK(write_list<G1Params>({section::kB1, "points of B in G1", {{{}, tau, {}}}, 0, wires}));
    ZKP_CHECK(
        write_list<G2Params>({section::kB2, "points of B in G2", {{{}, tau2, {}}}, 0, wires}));
    const TranscriptHash circuit_hash = hash_.finish();
    ZKP_CHECK(file_.write_section(section::kContributions, without_contributions(circuit_hash)));
    meter_.add(1, "the key");
    return circuit_hash;
  }

 private:
  // Rough fractions of the total time.
  static constexpr double kCheckFraction = 0.1, kHFraction = 0.05, kListsFraction = 0.85;
  static constexpr double kG2Work = 3;  // The cost of a term in G2, relative to G1.

  [[nodiscard]] base::Status check_stop() const {
    if (!job_.stop.stop_requested()) return {};
    return base::Error{base::ErrorCode::cancelled, "the setup was cancelled"};
  }

  // Calls use(matrix, row, term) for the terms of the constraints, and then for the rows 1 * wire
  // of A that follow them for the constant and the public signals. Calls end_row(row) after each
  // row.
  template <class Use, class EndRow>
  base::Status for_each_term(const Use& use, const EndRow& end_row) const {
    circom::R1csRows rows(r1cs_);
    Trail trail(r1cs_.constraints, files_);
    std::uint32_t row = 0;
    for (; row < r1cs_.constraint_count; ++row) {
      for (std::uint32_t matrix = 0; matrix < 3; ++matrix) {
        ZKP_CHECK(rows.next([&](const circom::R1csTerm& term) {
          use(matrix, row, term);
          trail.reach(r1cs_.constraints.size() - rows.rest().size());
        }));
      }
      trail.reach(r1cs_.constraints.size() - rows.rest().size());
      end_row(row);
      ZKP_CHECK(check_stop());
    }
    for (std::uint32_t wire = 0; wire <= r1cs_.public_count(); ++wire, ++row) {
      use(0, row, circom::R1csTerm{wire, {1, 0, 0, 0}});
      end_row(row);
    }
    return rows.finish();
  }

  [[nodiscard]] std::size_t row_count() const {
    return std::size_t{r1cs_.constraint_count} + r1cs_.public_count() + 1;
  }

  base::Status count_terms() {
    const auto count = [&](std::uint32_t matrix, std::uint32_t, const circom::R1csTerm&) {
      ++term_counts_[matrix];
    };
    ZKP_CHECK(for_each_term(count, [](std::uint32_t) {}));
    const auto [a, b, c] = term_counts_;
    if (a + b > std::numeric_limits<std::uint32_t>::max()) {
      return r1cs_.file.error(fmt::format("A and B have {} terms, want fewer than 2^32", a + b));
    }
    lists_work_ = static_cast<double>(2 * a + c) + (2 + kG2Work) * static_cast<double>(b);
    return {};
  }

  [[nodiscard]] base::Result<groth16::ProvingKeyHeader> read_header(
      std::uint32_t domain_log2) const {
    constexpr auto kChecks = circom::PointChecks::subgroup;
    groth16::ProvingKeyHeader key;
    key.wire_count = r1cs_.wire_count;
    key.public_count = r1cs_.public_count();
    key.domain_log2 = domain_log2;
    key.verifying.gamma2 = key.verifying.delta2 = math::g2_generator();
    key.delta1 = math::g1_generator();
    ByteView alpha1 = ptau_.alpha_tau_g1, beta1 = ptau_.beta_tau_g1, beta2 = ptau_.beta_g2;
    const circom::Container& file = ptau_.file;
    ZKP_TRY(key.verifying.alpha1,
            circom::take_point<math::G1Affine>(file, alpha1, kChecks, "alpha1"));
    ZKP_TRY(key.beta1, circom::take_point<math::G1Affine>(file, beta1, kChecks, "beta1"));
    ZKP_TRY(key.verifying.beta2, circom::take_point<math::G2Affine>(file, beta2, kChecks, "beta2"));
    if (files_.evict) files_.evict(files_.ptau);
    return key;
  }

  // Anybody can publish a ceremony file, so the points are checked completely. Returns the points
  // of the basis that the circuit's rows use.
  template <class Point>
  base::Result<ByteView> check_basis(std::uint32_t id, ByteView section,
                                     std::uint32_t domain_log2) {
    // The subgroup check is faster for many points.
    const std::size_t piece = std::clamp(pieces_.sums_bytes / 512, kListPiece, 8 * kListPiece);
    const ByteView basis = basis_in<Point>(section, domain_log2).first(row_count() * sizeof(Point));
    Trail trail(basis, files_);
    for (std::size_t first = 0; first < row_count(); first += piece) {
      const std::size_t count = std::min(piece, row_count() - first);
      ZKP_CHECK(circom::read_points<Point>(
          ptau_.file, basis.subspan(first * sizeof(Point), count * sizeof(Point)),
          circom::PointChecks::subgroup, fmt::format("section {}", id), first));
      trail.reach((first + count) * sizeof(Point));
      meter_.add(kCheckFraction / 4 * share(count, row_count()), "powers of tau");
      ZKP_CHECK(check_stop());
    }
    return basis;
  }

  base::Status write_header(const groth16::ProvingKeyHeader& header) {
    add_header_points(hash_, header);
    ZKP_CHECK(file_.begin(circom::kZkeyFile, groth16::zkey_section::kCount));
    ZKP_CHECK(file_.begin_section(groth16::zkey_section::kProtocol, 4));
    ZKP_CHECK(file_.write_u32(circom::kGroth16Key));
    return file_.write_section(groth16::zkey_section::kHeader, groth16::zkey_header(header));
  }

  base::Status write_terms() {
    const std::uint64_t count = term_counts_[0] + term_counts_[1];
    ZKP_CHECK(file_.begin_section(groth16::zkey_section::kCoefficients,
                                  4 + count * sizeof(groth16::KeyTerm)));
    ZKP_CHECK(file_.write_u32(static_cast<std::uint32_t>(count)));
    std::vector<groth16::KeyTerm> piece;
    base::Status written;
    const auto write_piece = [&] {
      if (written.ok()) written = file_.write(base::UnalignedSpan<groth16::KeyTerm>(piece).bytes());
      piece.clear();
    };
    const auto add = [&](std::uint32_t matrix, std::uint32_t row, const circom::R1csTerm& term) {
      if (matrix == 2) return;
      piece.push_back(
          groth16::key_term(matrix, row, {term.wire, math::Fr::from_standard(term.coefficient)}));
      if (piece.size() == kListPiece) write_piece();
    };
    ZKP_CHECK(for_each_term(add, [](std::uint32_t) {}));
    write_piece();
    return written;
  }

  // H has the points 1, 3, 5, ... of the basis for the domain of twice the size.
  base::Status write_h(std::uint32_t domain_log2) {
    const std::size_t size = std::size_t{1} << domain_log2;
    const auto basis = base::UnalignedSpan<math::G1Affine>::from_bytes(
        basis_in<math::G1Affine>(ptau_.lagrange_tau_g1, domain_log2 + 1));
    Trail trail(basis.bytes(), files_);
    ZKP_CHECK(file_.begin_section(groth16::zkey_section::kH, size * sizeof(math::G1Affine)));
    // The subgroup check is faster for many points.
    std::vector<math::G1Affine> piece(
        std::min(size, math::G1Params::kHasCofactor ? 4 * kListPiece : kListPiece));
    for (std::size_t first = 0; first < size; first += piece.size()) {
      for (std::size_t i = 0; i < piece.size(); ++i) piece[i] = basis[2 * (first + i) + 1];
      ZKP_CHECK(circom::check_points<math::G1Affine>(
          ptau_.file, piece, circom::PointChecks::subgroup, "section 12, odd points", first));
      ZKP_CHECK(file_.write(circom::bytes_of(std::span<const math::G1Affine>(piece))));
      trail.reach(2 * (first + piece.size()) * sizeof(math::G1Affine));
      ZKP_CHECK(check_stop());
    }
    return {};
  }

  base::Status hash_h(std::size_t domain_size) {
    ZKP_TRY(const ByteView powers, hashed_powers(files_.ptau, ptau_, domain_size));
    const std::size_t half_bytes = powers.size() / 2;
    Trail lower(powers.first(half_bytes), files_), upper(powers.last(half_bytes), files_);
    hash_.add_u32(static_cast<std::uint32_t>(domain_size - 1));
    const std::size_t total = hashed_h_count(domain_size);
    for (std::size_t first = 0; first < total; first += kListPiece) {
      const std::size_t count = std::min(kListPiece, total - first);
      add_monomial_h(hash_, powers, first, count);
      for (Trail* trail : {&lower, &upper}) trail->reach((first + count) * sizeof(math::G1Affine));
      meter_.add(kHFraction * share(count, total), "points of H");
      ZKP_CHECK(check_stop());
    }
    return {};
  }

  template <class Params>
  base::Status write_list(const WireList& list) {
    using Point = math::AffinePoint<Params>;
    const std::uint32_t count = list.end_wire - list.first_wire;
    ZKP_CHECK(file_.begin_section(list.section, std::uint64_t{count} * sizeof(Point)));
    hash_.add_u32(count);
    const std::size_t max = pieces_.sums_bytes / sizeof(Point);
    for (WireList part = list; part.first_wire < list.end_wire; part.first_wire = part.end_wire) {
      part.end_wire =
          static_cast<std::uint32_t>(std::min<std::size_t>(list.end_wire, part.first_wire + max));
      ZKP_TRY(const std::vector<Point> points, sums_of<Params>(part));
      ZKP_CHECK(file_.write(circom::bytes_of(std::span(points))));
      hash_.add_points(std::span(points));
    }
    return {};
  }

  template <class Params>
  base::Result<std::vector<math::AffinePoint<Params>>> sums_of(const WireList& list) {
    using Point = math::AffinePoint<Params>;
    const double work_of_term = std::is_same_v<Point, math::G2Affine> ? kG2Work : 1;
    ColumnSums<Params> sums(list.end_wire - list.first_wire, pieces_.tasks, job_.kernels,
                            job_.stop);
    std::array trails = {Trail(list.bases[0], files_), Trail(list.bases[1], files_),
                         Trail(list.bases[2], files_)};
    double unreported = 0;
    const auto add = [&](std::uint32_t matrix, std::uint32_t row, const circom::R1csTerm& term) {
      const ByteView basis = list.bases[matrix];
      if (basis.empty() || term.wire < list.first_wire || term.wire >= list.end_wire) return;
      sums.add(term.wire - list.first_wire, term.coefficient,
               base::UnalignedSpan<Point>::from_bytes(basis)[row]);
      unreported += work_of_term;
    };
    const auto end_row = [&](std::uint32_t row) {
      // Progress is reported when 1 / kMaxReports of the work has accumulated, and at the last row.
      constexpr double kMaxReports = 200;
      for (Trail& trail : trails) trail.reach(row * sizeof(Point));
      if (unreported * kMaxReports < lists_work_ && row + 1 < row_count()) return;
      meter_.add(kListsFraction * std::exchange(unreported, 0) / lists_work_, list.name);
    };
    ZKP_CHECK(for_each_term(add, end_row));
    std::vector<Point> points = sums.finish();
    ZKP_CHECK(check_stop());
    return points;
  }

  static double share(std::size_t part, std::size_t whole) {
    return static_cast<double>(part) / static_cast<double>(whole);
  }

  const SetupFiles& files_;
  const circom::R1csLayout& r1cs_;
  const circom::PtauLayout& ptau_;
  const SetupPieces& pieces_;
  const Job& job_;
  circom::ContainerStream file_;
  Transcript hash_;
  ProgressMeter meter_{job_.progress, 1};
  std::array<std::uint64_t, 3> term_counts_{};  // The numbers of terms in A, B and C.
  double lists_work_ = 0;                       // The work for all lists; a term in G1 counts 1.
};

}  // namespace

SetupPieces SetupPieces::within(std::uint64_t memory_bytes) {
  ZKP_ASSERT(memory_bytes >= kMinSetupMemoryBytes);
  // The memory for the program itself, the pages of the files being read, and what malloc keeps.
  constexpr std::uint64_t kOtherBytes = std::uint64_t{32} << 20;
  // More terms would hardly let more of them merge, and would not fit into the CPU's caches.
  constexpr std::size_t kMaxTerms = std::size_t{1} << 15;
  const std::size_t half =
      base::to_size(std::min<std::uint64_t>(memory_bytes - kOtherBytes, SIZE_MAX) / 2);
  const std::size_t terms =
      std::min(kMaxTerms, (half - SumTasks::kFixedBytes) / SumTasks::kTermBytes);
  const std::size_t task_bytes = SumTasks::kFixedBytes + terms * SumTasks::kTermBytes;
  return {.sums_bytes = half,
          .tasks = {.count = std::min(half / task_bytes, math::parallel::thread_count()),
                    .terms = terms}};
}

base::Result<TranscriptHash> write_first_key(const SetupFiles& files, const SetupPieces& pieces,
                                             const base::Append& out, const Job& job) {
  ZKP_TRY(const auto r1cs, circom::R1csLayout::parse(files.r1cs));
  ZKP_TRY(const std::uint32_t domain_log2,
          groth16::domain_log2_of(r1cs.constraint_count, r1cs.public_count()));
  ZKP_TRY(const auto ptau, circom::PtauLayout::parse(files.ptau, domain_log2));
  return FirstKeyWriter(files, r1cs, ptau, pieces, out, job).write(domain_log2);
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
