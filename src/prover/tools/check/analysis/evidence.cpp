#include "prover/tools/check/analysis/evidence.h"

#include <set>

namespace zkp::prover::tools::check::inline ZKP_CURVE {
namespace {

constexpr unsigned kStyles = 12;
constexpr std::uint64_t kMaxBytesOfPairs = 256 << 20, kMaxPairs = 256;

}  // namespace

WitnessCollector::WitnessCollector(const circom::ConstraintSystem& system,
                                   const NormalCircuit& circuit, const Uniqueness& uniqueness,
                                   WorkMeter& effort)
    : system_(system),
      circuit_(circuit),
      uniqueness_(uniqueness),
      effort_(effort),
      search_(circuit, uniqueness, effort),
      is_refuted_(circuit.outputs().size()) {}

void WitnessCollector::allow_work(std::uint64_t times) {
  constexpr std::uint64_t kTermsOfSmallCircuit = 30'000, kWorkPerTerm = 4;
  const std::uint64_t terms =
      system_.a.terms.size() + system_.b.terms.size() + system_.c.terms.size();
  limit_ = effort_.spent() + times * kWorkPerTerm * (terms + kTermsOfSmallCircuit);
}

std::optional<circom::Witness> WitnessCollector::checked(std::span<const Fr> values) const {
  circom::Witness witness = circuit_.witness_of(values);
  effort_.spend(system_.c.terms.size());
  if (!circom::check_satisfied(system_, witness).ok()) return std::nullopt;
  return witness;
}

std::size_t WitnessCollector::index_of(const Doubt& doubt) const {
  return static_cast<std::size_t>(&doubt - uniqueness_.doubts.data());
}

// The last instance is a sample too, because a later fault can hide the effect of an earlier one.
void WitnessCollector::choose_samples(const PlaceOf& place_of) {
  std::map<std::uint32_t, std::size_t> last;
  is_sample_.resize(uniqueness_.doubts.size());
  for (const Doubt& doubt : uniqueness_.doubts) {
    places_.push_back(place_of(doubt.wire));
    is_sample_[index_of(doubt)] = last.insert_or_assign(places_.back(), index_of(doubt)).second;
  }
  for (const auto& [place, index] : last) is_sample_[index] = true;
  caused_.resize(uniqueness_.doubts.size());
  for (const Wire output : circuit_.outputs()) {
    if (uniqueness_.causes[output] < Uniqueness::kProved) ++caused_[uniqueness_.causes[output]];
  }
}

bool WitnessCollector::has_open_outputs() const {
  return std::ranges::any_of(caused_, [](std::uint32_t count) { return count > 0; });
}

bool WitnessCollector::is_half_test(const Doubt& doubt) const {
  return doubt.kind == Doubt::Kind::quotient && circuit_.row(doubt.row).c.empty();
}

bool WitnessCollector::is_flag(const Doubt& doubt) const {
  return is_half_test(doubt) ||
         (doubt.kind != Doubt::Kind::digits && circuit_.has_bit_row(doubt.wire));
}

bool WitnessCollector::has_open_flags() const {
  return std::ranges::any_of(uniqueness_.doubts, [&](const Doubt& doubt) {
    return is_flag(doubt) && !loose_.contains(places_[index_of(doubt)]);
  });
}

bool WitnessCollector::is_wanted(const Doubt& doubt) const {
  const std::size_t index = index_of(doubt);
  const bool has_room = pairs_.size() < kMaxPairs &&
                        pairs_.size() * 2 * sizeof(Fr) * system_.wire_count < kMaxBytesOfPairs;
  return may_go_on() && has_room &&
         (caused_[index] > 0 || (is_sample_[index] && !pair_counts_.contains(places_[index])));
}

bool WitnessCollector::record(std::span<const Fr> first, bool is_valid,
                              const Search::Variant& variant) {
  const Doubt& doubt = variant.doubt;
  const std::uint32_t place = places_[index_of(doubt)];
  const bool is_whole = is_valid && !variant.values.empty();
  // Witnesses that differ in a stand-in may differ in the input that it stands for.
  const auto differs = [&](Wire wire) { return first[wire] != variant.values[wire]; };
  if (!variant.values.empty() && std::ranges::any_of(uniqueness_.stand_ins, differs))
    return !may_go_on();
  if (doubt.kind == Doubt::Kind::free || is_half_test(doubt) || (is_whole && is_flag(doubt))) {
    LooseWire& loose = loose_.try_emplace(place, doubt.wire, false).first->second;
    loose.has_second_witness = loose.has_second_witness || is_whole;
  }
  if (!is_whole) return !is_valid || !may_go_on();

  std::vector<std::size_t> outputs;
  for (std::size_t i = 0; i < circuit_.outputs().size(); ++i) {
    if (first[circuit_.outputs()[i]] != variant.values[circuit_.outputs()[i]]) outputs.push_back(i);
  }
  const bool is_new = std::ranges::any_of(outputs, [&](std::size_t i) { return !is_refuted_[i]; });
  if (outputs.empty() || (!is_new && pair_counts_.contains(place)))
    return !outputs.empty() || !may_go_on();
  auto one = checked(first), other = checked(variant.values);
  if (!one || !other) return false;
  for (Wire wire = 1; wire < system_.wire_count; ++wire) {
    if (is_input_wire(system_, wire) && one->reveal()[wire] != other->reveal()[wire]) return false;
  }
  for (const std::size_t i : outputs) {
    const std::uint32_t cause = uniqueness_.causes[circuit_.outputs()[i]];
    ZKP_ASSERT(cause != Uniqueness::kProved);
    if (!is_refuted_[i] && cause != kNone) --caused_[cause];
    is_refuted_[i] = true;
  }
  ++pair_counts_[place];
  pairs_.push_back({doubt.wire, *std::move(one), *std::move(other), std::move(outputs)});
  return true;
}

void WitnessCollector::vary(std::span<const Fr> first, bool is_valid, Search::IsWanted is_chosen) {
  search_.vary(
      first, [&](const Doubt& doubt) { return is_chosen(doubt) && is_wanted(doubt); },
      [&](const Search::Variant& variant) { return record(first, is_valid, variant); });
}

// Thousands of quotients could use up the work, so the causes of open outputs and the free wires come first.
void WitnessCollector::vary_all(std::span<const Fr> first) {
  std::vector<int> rounds;
  for (const Doubt& doubt : uniqueness_.doubts)
    rounds.push_back(caused_[index_of(doubt)] > 0 ? 0 : doubt.kind == Doubt::Kind::free ? 1 : 2);
  for (const int round : std::set(rounds.begin(), rounds.end()))
    vary(first, true, [&](const Doubt& doubt) { return rounds[index_of(doubt)] == round; });
}

void WitnessCollector::force_divisors_to_zero() {
  allow_work(4);
  for (unsigned style = 0; style < kStyles; ++style) {
    for (const Doubt& doubt : uniqueness_.doubts) {
      if (doubt.kind != Doubt::Kind::quotient || !is_wanted(doubt)) continue;
      if (!has_open_outputs()) return;
      const auto like = style < firsts_.size() ? firsts_[style].reveal() : std::span<const Fr>();
      const auto first = search_.find({.style = style, .like = like, .zero_divisor = &doubt});
      if (first) vary(first->reveal(), true, [&](const Doubt& other) { return &other == &doubt; });
    }
  }
}

void WitnessCollector::examine_doubts(const PlaceOf& place_of) {
  if (uniqueness_.doubts.empty()) return;
  choose_samples(place_of);
  for (const Values& first : firsts_) {
    allow_work(6);
    vary_all(first.reveal());
  }
  allow_work(6);
  for (unsigned style = 0; style < kStyles && may_go_on(); ++style) {
    if (has_witness() && !has_open_outputs() && !has_open_flags()) break;
    auto first = search_.find({.style = style});
    if (!first || !checked(first->reveal())) continue;
    if (!has_witness()) allow_work(6);
    vary_all(first->reveal());
    if (!has_witness()) firsts_.push_back(*std::move(first));
  }
  if (!has_witness()) {  // Values that violate a few constraints still show which wires are loose.
    const auto rough = search_.find({.is_tolerant = true});
    allow_work(6);
    if (rough) vary(rough->reveal(), false, [](const Doubt&) { return true; });
  }
}

std::vector<Wire> WitnessCollector::doubts_like(Wire loose) const {
  const Doubt& sample = *std::ranges::find(uniqueness_.doubts, loose, &Doubt::wire);
  std::vector<Wire> wires;
  for (const Doubt& doubt : uniqueness_.doubts) {
    if (doubt.kind == sample.kind && places_[index_of(doubt)] == places_[index_of(sample)])
      wires.push_back(doubt.wire);
  }
  return wires;
}

std::optional<circom::Witness> WitnessCollector::find_witness_in_style(unsigned style) {
  const auto values = search_.find({.style = style});
  return values ? checked(values->reveal()) : std::nullopt;
}

std::optional<circom::Witness> WitnessCollector::find_forgery_with(Terms fixed) {
  const auto values =
      search_.find({.like = firsts_.front().reveal(), .fixed = fixed, .begins_at_end = true});
  auto witness = values ? checked(values->reveal()) : std::nullopt;
  return witness ? std::move(witness) : find_witness_with(fixed);
}

std::optional<circom::Witness> WitnessCollector::find_witness_with(Terms fixed) {
  allow_work(1);
  for (unsigned attempt = 0; attempt < firsts_.size() + kStyles && may_go_on(); ++attempt) {
    const auto like = attempt < firsts_.size() ? firsts_[attempt].reveal() : std::span<const Fr>();
    const auto values = search_.find({.style = attempt, .like = like, .fixed = fixed});
    if (auto witness = values ? checked(values->reveal()) : std::nullopt) return witness;
  }
  return std::nullopt;
}

}  // namespace zkp::prover::tools::check::inline ZKP_CURVE
