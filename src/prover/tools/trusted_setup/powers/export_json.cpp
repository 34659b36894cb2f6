// Implements export_json() of copies.h.
#include <algorithm>
#include <string>

#include <nlohmann/json.hpp>

#include "base/size.h"
#include "prover/circom/formats/generic/json_stream.h"
#include "prover/circom/formats/prime.h"
#include "prover/job.h"
#include "prover/tools/trusted_setup/powers/copies.h"
#include "prover/tools/trusted_setup/powers_contributions.h"
#include "prover/tools/trusted_setup/powers_sections.h"

namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE {
namespace {

using circom::JsonStream;
using math::Fr;

// snarkjs reads any bytes as an element of Fr in Montgomery form. REQUIRES: `from` has 32 bytes.
void add_bytes(JsonStream& json, const void* from) {
  const math::Uint256 limbs = circom::load_limbs(static_cast<const std::uint8_t*>(from));
  json.text(Fr{Fr::montgomery_multiply(Fr::kR, limbs)}.to_decimal());
}

void add_proofs(JsonStream& json, const KnowledgeProofs& proofs) {
  constexpr std::string_view kNames[] = {"tau", "alpha", "beta"};
  json.key("key").begin_object();
  for (const std::uint8_t what : {kTau, kAlpha, kBeta}) {
    json.key(kNames[what]).begin_object();
    add_bytes(json.key("g1_s"), &proofs[what].g1.from);
    add_bytes(json.key("g1_sx"), &proofs[what].g1.to);
    add_bytes(json.key("g2_spx"), &proofs[what].g2);
    json.end_object();
  }
  json.end_object();
}

void add_contribution(JsonStream& json, const PowersContribution& contribution, std::size_t id) {
  const auto& [name, beacon] = contribution.parameters;
  json.begin_object();
  add_bytes(json.key("tauG1"), &contribution.tau_g1);
  add_bytes(json.key("tauG2"), &contribution.tau_g2);
  add_bytes(json.key("alphaG1"), &contribution.alpha_g1);
  add_bytes(json.key("betaG1"), &contribution.beta_g1);
  add_bytes(json.key("betaG2"), &contribution.beta_g2);
  add_proofs(json, contribution.proofs);
  add_bytes(json.key("partialHash"), contribution.before_proofs.data());
  add_bytes(json.key("nextChallenge"), contribution.next_challenge.data());
  json.key("type").number(beacon ? 1 : 0);
  add_bytes(json.key("responseHash"), contribution.response.data());
  if (!name.empty()) {
    json.key("name").literal(
        nlohmann::json(name).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
  }
  if (beacon) {
    json.key("numIterationsExp").number(beacon->iterations_log2);
    // snarkjs reuses a buffer, so a short value is padded with the rest of the response hash.
    TranscriptHash filled = contribution.response;
    std::copy_n(beacon->value.begin(), std::min(beacon->value.size(), Fr::kBytes), filled.begin());
    add_bytes(json.key("beaconHash"), filled.data());
  }
  json.key("id").number(id);
  json.end_object();
}

// Returns "lTauG1" for "tauG1".
std::string name_of_bases(std::string name) {
  name[0] = static_cast<char>(name[0] - 'a' + 'A');
  return 'l' + name;
}

}  // namespace

base::Status export_json(base::ByteView ptau, const base::Append& out, const Job& job,
                         const Pieces& pieces) {
  constexpr std::size_t kPointsAtOnce = 4096;
  ZKP_TRY(const auto layout, circom::PtauLayout::parse_with_bases(ptau));
  ZKP_TRY(const auto contributions, read_powers_contributions(layout));
  const PieceReader reader(ptau, pieces, job);
  ProgressMeter meter(job.progress, static_cast<double>(std::uint64_t{13} << layout.power));
  JsonStream json(out);
  const auto add_points = [&](base::ByteView points, std::size_t point_bytes) -> base::Status {
    const auto add_piece = [&](base::ByteView piece, std::size_t) {
      const std::size_t count = piece.size() / point_bytes;
      for (std::size_t i = 0; i < count; ++i) add_bytes(json, &piece[i * point_bytes]);
      meter.add(static_cast<double>(count), "");
      return json.status();
    };
    json.begin_list();
    ZKP_CHECK(reader.read_items(points, point_bytes, kPointsAtOnce, add_piece));
    json.end_list();
    return {};
  };
  json.begin_object();
  json.key("q").text(circom::decimal_modulus<math::Fq>());
  json.key("power").number(layout.power);
  json.key("contributions").begin_list();
  for (std::size_t i = 0; i < contributions.size(); ++i) {
    add_contribution(json, contributions[i], i + 1);
  }
  json.end_list();
  ZKP_CHECK(for_each_section(layout.power, [&]<class Params>(const PowersSection<Params>& section) {
    json.key(section.name);
    return add_points(*layout.file.section(section.id), sizeof(math::AffinePoint<Params>));
  }));
  ZKP_CHECK(for_each_section(layout.power, [&](const auto& section) -> base::Status {
    if (!section.has_bases()) return {};
    const std::size_t point_bytes = base::to_size(section.size_bytes() / section.count);
    const base::ByteView bases = *layout.file.section(section.bases_id());
    json.key(name_of_bases(section.name)).begin_list();
    for (std::size_t log = 0; log <= layout.power; ++log) {
      ZKP_CHECK(
          add_points(bases.subspan(base::to_size(section.basis_offset(log)), point_bytes << log),
                     point_bytes));
    }
    json.end_list();
    return {};
  }));
  json.end_object();
  return json.finish();
}

}  // namespace zkp::prover::tools::trusted_setup::powers::inline ZKP_CURVE
