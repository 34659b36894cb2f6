#include <algorithm>
#include <cstring>
#include <string>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "prover/ceremony/powers/copies.h"
#include "prover/ceremony/powers_contributions.h"
#include "prover/ceremony/powers_sections.h"
#include "prover/formats/prime.h"
#include "prover/job/progress_meter.h"

namespace zkp::prover::ceremony::powers {
namespace {

using field::Fr;

constexpr std::string_view kBasePrime =
    "21888242871839275222246405745257275088696311157297823662689037894645226208583";

// JSON with an indentation of one space, made piece by piece.
class JsonText {
 public:
  // An empty `key` is for the elements of arrays.
  void open(std::string_view key, char bracket) {
    value(key, {&bracket, 1});
    ++depth_;
    is_first_ = true;
  }
  void close(char bracket) {
    --depth_;
    new_line();
    text_ += bracket;
    is_first_ = false;
  }
  void value(std::string_view key, std::string_view json) {
    if (!std::exchange(is_first_, false)) text_ += ',';
    if (depth_ > 0) new_line();
    if (!key.empty()) text_ += fmt::format("\"{}\": ", key);
    text_ += json;
  }
  // snarkjs takes any bytes for an element of Fr in Montgomery form. REQUIRES: 32 bytes at `from`.
  void bytes(std::string_view key, const void* from) {
    const field::Limbs limbs = formats::load_limbs(static_cast<const std::uint8_t*>(from));
    const Fr element{Fr::montgomery_multiply(Fr::kR, limbs)};
    value(key, '"' + element.to_decimal() + '"');
  }

  base::Status flush(const base::Append& out) {
    return out(base::as_bytes(std::exchange(text_, {})));
  }

 private:
  void new_line() { text_.append(1, '\n').append(depth_, ' '); }

  std::string text_;
  std::size_t depth_ = 0;
  bool is_first_ = true;
};

void add_proofs(JsonText& json, const KnowledgeProofs& proofs) {
  constexpr std::string_view kNames[] = {"tau", "alpha", "beta"};
  json.open("key", '{');
  for (const std::uint8_t what : {kTau, kAlpha, kBeta}) {
    json.open(kNames[what], '{');
    json.bytes("g1_s", &proofs[what].g1.from);
    json.bytes("g1_sx", &proofs[what].g1.to);
    json.bytes("g2_spx", &proofs[what].g2);
    json.close('}');
  }
  json.close('}');
}

void add_contribution(JsonText& json, const PowersContribution& contribution, std::size_t id) {
  const auto& [name, beacon] = contribution.parameters;
  json.open("", '{');
  json.bytes("tauG1", &contribution.tau_g1);
  json.bytes("tauG2", &contribution.tau_g2);
  json.bytes("alphaG1", &contribution.alpha_g1);
  json.bytes("betaG1", &contribution.beta_g1);
  json.bytes("betaG2", &contribution.beta_g2);
  add_proofs(json, contribution.proofs);
  json.bytes("partialHash", contribution.before_proofs.data());
  json.bytes("nextChallenge", contribution.next_challenge.data());
  json.value("type", beacon ? "1" : "0");
  json.bytes("responseHash", contribution.response.data());
  if (!name.empty()) {
    json.value("name",
               nlohmann::json(name).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
  }
  if (beacon) {
    json.value("numIterationsExp", std::to_string(beacon->iterations_log));
    // snarkjs fills a short value with what it has converted before.
    TranscriptHash filled = contribution.response;
    std::copy_n(beacon->value.begin(), std::min(beacon->value.size(), Fr::kBytes), filled.begin());
    json.bytes("beaconHash", filled.data());
  }
  json.value("id", std::to_string(id));
  json.close('}');
}

// "lTauG1" for "tauG1".
std::string name_of_bases(std::string name) {
  name[0] = static_cast<char>(name[0] - 'a' + 'A');
  return 'l' + name;
}

}  // namespace

base::Status export_json(base::ByteView ptau, const base::Append& out, const Job& job,
                         const Pieces& pieces) {
  constexpr std::size_t kPointsAtOnce = 4096;
  ZKP_TRY(const auto layout, formats::PtauLayout::parse_prepared(ptau));
  ZKP_TRY(const auto contributions, read_powers_contributions(layout));
  const PieceReader reader(ptau, pieces, job);
  ProgressMeter meter(job.progress, static_cast<double>(std::uint64_t{13} << layout.power));
  JsonText json;
  const auto add_points = [&](std::string_view key, base::ByteView points,
                              std::size_t point_bytes) -> base::Status {
    const auto add_piece = [&](base::ByteView piece, std::size_t) {
      const std::size_t count = piece.size() / point_bytes;
      for (std::size_t i = 0; i < count; ++i) json.bytes("", &piece[i * point_bytes]);
      meter.add(static_cast<double>(count), "");
      return json.flush(out);
    };
    json.open(key, '[');
    ZKP_CHECK(reader.read_items(points, point_bytes, kPointsAtOnce, add_piece));
    json.close(']');
    return {};
  };
  json.open("", '{');
  json.value("q", fmt::format("\"{}\"", kBasePrime));
  json.value("power", std::to_string(layout.power));
  json.open("contributions", '[');
  for (std::size_t i = 0; i < contributions.size(); ++i) {
    add_contribution(json, contributions[i], i + 1);
  }
  json.close(']');
  ZKP_CHECK(for_each_section(layout.power, [&]<class Params>(const PowersSection<Params>& section) {
    return add_points(section.name, *layout.file.section(section.id),
                      sizeof(curve::AffinePoint<Params>));
  }));
  ZKP_CHECK(for_each_section(layout.power, [&](const auto& section) -> base::Status {
    if (!section.has_bases()) return {};
    const std::size_t point_bytes = section.size_bytes() / section.count;
    const base::ByteView bases = *layout.file.section(section.bases_id());
    json.open(name_of_bases(section.name), '[');
    for (std::size_t log = 0; log <= layout.power; ++log) {
      ZKP_CHECK(add_points("", bases.subspan(section.basis_offset(log), point_bytes << log),
                           point_bytes));
    }
    json.close(']');
    return {};
  }));
  json.close('}');
  return json.flush(out);
}

}  // namespace zkp::prover::ceremony::powers
