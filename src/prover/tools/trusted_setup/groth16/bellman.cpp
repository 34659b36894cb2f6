#include "prover/tools/trusted_setup/groth16/bellman.h"

#include <algorithm>
#include <bit>
#include <memory>
#include <mutex>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "prover/circom/formats/generic/container_stream.h"
#include "prover/math/ntt/point_ntt.h"
#include "prover/math/ntt/roots.h"
#include "prover/tools/trusted_setup/groth16/verify_key.h"

namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE {
namespace {

using base::ByteView;
using math::Fr;
using systems::groth16::ZkeyLayout;

constexpr std::size_t kBellmanPiece = std::size_t{1} << 15;  // The points that are handled at once.

// Returns options that report the progress of `total` multiplications, in steps of 1 %.
math::ScaleOptions counting_options(const Job& job, std::size_t total, const char* stage) {
  if (!job.progress) return {job.kernels, job.stop};
  struct Count {
    std::mutex mutex;
    std::size_t done = 0;
  };
  const auto report = [&job, total, stage, count = std::make_shared<Count>()](std::size_t more) {
    const std::scoped_lock lock(count->mutex);
    const std::size_t before = std::exchange(count->done, count->done + more);
    if (before * 100 / total == count->done * 100 / total) return;
    job.progress(std::min(1.0, static_cast<double>(count->done) / static_cast<double>(total)),
                 stage);
  };
  return {job.kernels, job.stop, report};
}

// Multiplies points[i] by first * ratio^i.
base::Status scale_by_powers(std::span<G1Affine> points, const Fr& first, const Fr& ratio,
                             const math::ScaleOptions& options) {
  const auto factor_of = [&](std::size_t i) { return first * ratio.power(i); };
  return math::scale_each(points, factor_of, options);
}

// A key has H in the Lagrange basis of the points s, s^3, s^5, ..., where s has the order 2n.
// There, x^k (x^n - 1) has the values -2 s^k w^(ik), with w = s^2. Bellman has H in the basis
// x^k (x^n - 1), for k < n - 1.
base::Result<std::vector<G1Affine>> monomial_h(const ZkeyLayout& key, const Job& job) {
  ZKP_TRY(auto points,
          circom::read_points<G1Affine>(key.file, key.h, circom::PointChecks::subgroup, "H"));
  const auto options =
      counting_options(job, points.size() * (key.domain_log2 + 2) / 2, "points of H");
  ZKP_CHECK(math::forward_points<math::G1Params>(points, options));
  points.pop_back();
  ZKP_CHECK(
      scale_by_powers(points, -Fr::from_u64(2), math::root_of_order(key.domain_log2 + 1), options));
  return points;
}

// Reverses monomial_h(). No proof needs the point for k = n - 1, so it is taken to be infinity.
base::Result<std::vector<G1Affine>> lagrange_h(const BellmanLayout& parameters,
                                               std::uint32_t domain_log2, const Job& job) {
  const std::size_t size = std::size_t{1} << domain_log2;
  ZKP_TRY(auto points, read_bellman_points(parameters.h, 0, size - 1, "H"));
  const auto options = counting_options(job, size * (domain_log2 + 4) / 2, "points of H");
  ZKP_CHECK(scale_by_powers(points, -Fr::from_u64(2).inverse(),
                            math::root_of_order(domain_log2 + 1).inverse(), options));
  points.push_back(G1Affine::infinity());
  ZKP_CHECK(math::inverse_points<math::G1Params>(points, options));
  return points;
}

class BellmanWriter {
 public:
  explicit BellmanWriter(const base::Append& out) : out_(out) {}

  base::Status length(std::size_t count) {
    std::array<std::uint8_t, 4> bytes{};
    base::store_le(bytes.data(), std::byteswap(static_cast<std::uint32_t>(count)));
    return out_(bytes);
  }

  template <class Point>
  base::Status points(const std::vector<Point>& list) {
    base::Bytes piece;
    for (const Point& point : list) {
      append_uncompressed(piece, point);
      if (piece.size() == kBellmanPiece * sizeof(Point)) ZKP_CHECK(out_(std::exchange(piece, {})));
    }
    return out_(piece);
  }

  // Converts points from the encoding of a .zkey.
  template <class Point>
  base::Status convert(const ZkeyLayout& key, ByteView bytes, std::string_view name) {
    const auto all = base::UnalignedSpan<Point>::from_bytes(bytes);
    for (std::size_t first = 0; first < all.size(); first += kBellmanPiece) {
      const auto some = all.subspan(first, std::min(kBellmanPiece, all.size() - first));
      ZKP_CHECK(circom::check_points(key.file, some, circom::PointChecks::subgroup, name, first));
      ZKP_CHECK(points(some.copy()));
    }
    return {};
  }
  template <class Point>
  base::Status convert_list(const ZkeyLayout& key, ByteView bytes, std::string_view name) {
    ZKP_CHECK(length(bytes.size() / sizeof(Point)));
    return convert<Point>(key, bytes, name);
  }

  template <class Point>
  base::Status copy_list(ByteView bytes) {
    ZKP_CHECK(length(bytes.size() / sizeof(Point)));
    return out_(bytes);
  }

  base::Status scale_list(ByteView bytes, std::string_view name, const Fr& factor,
                          const math::ScaleOptions& options) {
    const std::size_t count = bytes.size() / sizeof(G1Affine);
    ZKP_CHECK(length(count));
    for (std::size_t first = 0; first < count; first += kBellmanPiece) {
      ZKP_TRY(auto some,
              read_bellman_points(bytes, first, std::min(kBellmanPiece, count - first), name));
      ZKP_CHECK(math::scale_by_secrets(some, [&factor](std::size_t) { return factor; }, options));
      ZKP_CHECK(points(some));
    }
    return {};
  }

  base::Status delta(const Delta& value) {
    ZKP_CHECK(points(std::vector{value.g1}));
    return points(std::vector{value.g2});
  }

  base::Status contributions(const KeyContributions& all) {
    ZKP_CHECK(out_(all.circuit_hash));
    ZKP_CHECK(length(all.list.size()));
    for (const KeyContribution& one : all.list) {
      ZKP_CHECK(points(std::vector{one.delta_after, one.proof_g1.from, one.proof_g1.to}));
      ZKP_CHECK(points(std::vector{one.proof_g2}));
      ZKP_CHECK(out_(one.transcript));
    }
    return {};
  }

 private:
  const base::Append& out_;
};

base::Error mismatch_with_key(std::string_view text) {
  return invalid_key(text).with(base::Reason::mismatch);
}

// Returns the contributions of the parameters that the key does not have.
base::Result<std::vector<KeyContribution>> new_contributions(const ZkeyLayout& key,
                                                             const BellmanLayout& parameters) {
  ZKP_TRY(const KeyContributions old, read_key_contributions(key));
  const std::vector<KeyContribution>& all = parameters.contributions.list;
  if (parameters.contributions.circuit_hash != old.circuit_hash) {
    return mismatch_with_key(
        "the parameters have another circuit hash: they are of another ceremony");
  }
  for (std::size_t i = 0; i < old.list.size(); ++i) {
    if (i < all.size() && hash_of(all[i]) == hash_of(old.list[i])) continue;
    return mismatch_with_key(
        fmt::format("contribution {} is {} in the parameters: they were exported from another key",
                    i + 1, i < all.size() ? "different" : "missing"));
  }
  return std::vector(all.begin() + std::ssize(old.list), all.end());
}

base::Status check_list_sizes(const ZkeyLayout& key, const BellmanLayout& parameters) {
  constexpr std::size_t kG1 = sizeof(G1Affine), kG2 = sizeof(G2Affine);
  using Counts = std::tuple<const char*, std::size_t, std::size_t>;
  for (const auto& [name, count, want] :
       {Counts{"IC", parameters.ic.size() / kG1, key.ic.size() / kG1},
        Counts{"H", parameters.h.size() / kG1, key.h.size() / kG1 - 1},
        Counts{"L", parameters.l.size() / kG1, key.c.size() / kG1},
        Counts{"A", parameters.a.size() / kG1, key.wire_count},
        Counts{"B1", parameters.b1.size() / kG1, key.wire_count},
        Counts{"B2", parameters.b2.size() / kG2, key.wire_count}}) {
    if (count == want) continue;
    return mismatch_with_key(
        fmt::format("the parameters have {} points in {}, want {}", count, name, want));
  }
  return {};
}

}  // namespace

base::Status export_bellman(const ZkeyLayout& key, const base::Append& out, const Job& job) {
  ZKP_TRY(const KeyContributions contributions, read_key_contributions(key));
  ZKP_TRY(const Delta delta, read_delta(key));
  BellmanWriter file(out);
  const ByteView in_g1 = key.header_points.first(2 * sizeof(G1Affine));
  const ByteView in_g2 = key.header_points.subspan(in_g1.size(), 2 * sizeof(G2Affine));
  ZKP_CHECK(file.convert<G1Affine>(key, in_g1, "alpha1 and beta1"));
  ZKP_CHECK(file.convert<G2Affine>(key, in_g2, "beta2 and gamma2"));
  ZKP_CHECK(file.delta(delta));
  ZKP_CHECK(file.convert_list<G1Affine>(key, key.ic, "IC"));
  ZKP_TRY(const auto h, monomial_h(key, job));
  ZKP_CHECK(file.length(h.size()));
  ZKP_CHECK(file.points(h));
  ZKP_CHECK(file.convert_list<G1Affine>(key, key.c, "C"));
  ZKP_CHECK(file.convert_list<G1Affine>(key, key.a, "A"));
  ZKP_CHECK(file.convert_list<G1Affine>(key, key.b1, "B1"));
  ZKP_CHECK(file.convert_list<G2Affine>(key, key.b2, "B2"));
  return file.contributions(contributions);
}

base::Result<TranscriptHash> contribute_to_bellman(const BellmanLayout& parameters,
                                                   math::ChaCha& generator, const base::Append& out,
                                                   const Job& job) {
  KeyContributions contributions = parameters.contributions;
  ZKP_TRY(const DeltaChange change, change_delta(parameters.delta, contributions, generator, {}));
  contributions.list.push_back(change.contribution);
  const std::size_t count = (parameters.h.size() + parameters.l.size()) / sizeof(G1Affine);
  const auto options = counting_options(job, count, "points of H and L");
  BellmanWriter file(out);
  ZKP_CHECK(out(parameters.constants));
  ZKP_CHECK(file.delta(change.after));
  ZKP_CHECK(file.copy_list<G1Affine>(parameters.ic));
  ZKP_CHECK(file.scale_list(parameters.h, "H", change.inverse.reveal(), options));
  ZKP_CHECK(file.scale_list(parameters.l, "L", change.inverse.reveal(), options));
  ZKP_CHECK(file.copy_list<G1Affine>(parameters.a));
  ZKP_CHECK(file.copy_list<G1Affine>(parameters.b1));
  ZKP_CHECK(file.copy_list<G2Affine>(parameters.b2));
  ZKP_CHECK(file.contributions(contributions));
  return hash_of(change.contribution);
}

base::Result<std::vector<KeyContribution>> import_bellman(const ZkeyLayout& key,
                                                          const BellmanLayout& parameters,
                                                          const std::string& name,
                                                          const base::Append& out, const Job& job) {
  namespace section = systems::groth16::zkey_section;
  ZKP_CHECK(check_parameters({.name = name, .beacon = {}}));
  ZKP_TRY(std::vector<KeyContribution> added, new_contributions(key, parameters));
  for (KeyContribution& contribution : added) contribution.parameters.name = name;
  ZKP_CHECK(check_list_sizes(key, parameters));
  if (!added.empty()) {
    const KeyContributions& all = parameters.contributions;
    base::Status chain =
        verify_chain(all, all.list.size() - added.size(), parameters.delta, job.stop);
    if (!chain.ok()) {
      base::Error error = std::move(chain).error();
      if (error.code != base::ErrorCode::cancelled) error.message += ", in the parameters";
      return error;
    }
  }

  // The sections are in the order in which snarkjs writes them.
  circom::ContainerStream file(out);
  ZKP_CHECK(file.begin(circom::kZkeyFile, section::kCount));
  ZKP_CHECK(file.copy_sections(key.file, {section::kProtocol}));
  ZKP_CHECK(file.write_section(section::kHeader, header_with(key, parameters.delta)));
  ZKP_CHECK(file.copy_sections(key.file, {section::kIc, section::kCoefficients}));
  ZKP_TRY(const auto h, lagrange_h(parameters, key.domain_log2, job));
  ZKP_CHECK(file.write_section(section::kH, circom::bytes_of(std::span(h))));
  ZKP_CHECK(file.begin_section(section::kC, parameters.l.size()));
  const std::size_t count = parameters.l.size() / sizeof(G1Affine);
  for (std::size_t first = 0; first < count; first += kBellmanPiece) {
    ZKP_TRY(const auto some,
            read_bellman_points(parameters.l, first, std::min(kBellmanPiece, count - first), "L"));
    ZKP_CHECK(file.write(circom::bytes_of(std::span(some))));
  }
  ZKP_CHECK(file.copy_sections(key.file, {section::kA, section::kB1, section::kB2}));
  ZKP_CHECK(file.write_section(section::kContributions, contributions_with(key, added)));
  return added;
}

}  // namespace zkp::prover::tools::trusted_setup::inline ZKP_CURVE
