#include "ceremony/record/record.h"

#include <algorithm>

#include <fmt/format.h>

#include "ceremony/record/limits.h"

namespace zkp::ceremony {

std::optional<Fault> Record::extend(std::vector<Entry> entries) {
  for (auto next = entries.begin(); next != entries.end(); ++next) {
    const std::size_t due = entries_.size() + 1;
    if (next->number > due) {
      const bool comes_later = std::ranges::count(next, entries.end(), due, &Entry::number) > 0;
      return comes_later ? Fault{"reordered_contribution",
                                 fmt::format("entry {} comes after entry {}", due, next->number)}
                         : Fault{"dropped_contribution", fmt::format("entry {} is missing", due)};
    }
    if (auto fault = find_fault(*next)) return fault;
    const Entry& entry = entries_.emplace_back(std::move(*next));
    by_circuit_.resize(circuits().size());
    if (entry.as<Announcement>() != nullptr) announcement_ = &entry;
    if (entry.as<Ending>() != nullptr) ending_ = &entry;
    if (const auto* contribution = entry.as<Contribution>()) {
      by_circuit_[find_circuit(contribution->circuit).value()].push_back(&entry);
      by_contributor_[contribution->contributor].push_back(&entry);
      by_hash_[contribution->hash] = contribution;
    }
  }
  return {};
}

std::optional<Fault> Record::find_fault(const Entry& next) const {
  const auto fault = [&](const char* kind, std::string_view text) {
    return Fault{kind, fmt::format("entry {} {}", next.number, text)};
  };
  if (entries_.empty() != (next.as<Beginning>() != nullptr)) {
    return fault("broken_record", "is wrong: a record has one beginning, which is its first entry");
  }
  if (!next.is_signed_by(entries_.empty() ? *next.as<Beginning>() : beginning())) {
    const auto* contribution = next.as<Contribution>();
    const char* const what =
        next.as<Beginning>() != nullptr ? "the circuits and first keys" : "the beacon";
    return fault("broken_record",
                 fmt::format("({}) was changed: it does not have the coordinator's signature",
                             contribution != nullptr ? describe(*contribution) : what));
  }
  if (next.number <= entries_.size() && entries_[next.number - 1].hash == next.hash) {
    return fault("broken_record", "is there twice");
  }
  if (next.number != entries_.size() + 1 ||
      (!entries_.empty() && next.previous != entries_.back().hash)) {
    return fault("two_histories", "belongs to another history than the entries before it");
  }
  if (ending_ != nullptr && next.as<Ending>() == nullptr) {
    return fault("broken_record", "comes after the end of the ceremony");
  }
  if (const auto* announced = next.as<Announcement>();
      announced != nullptr && announced->ends && *announced->ends <= next.time) {
    return fault("wrong_beacon", "announces an end that had passed");
  }
  return next.as<Contribution>() != nullptr ? find_fault_of_contribution(next) : std::nullopt;
}

std::optional<Fault> Record::find_fault_of_contribution(const Entry& next) const {
  const Contribution& contribution = *next.as<Contribution>();
  const auto fault = [&](const char* kind, std::string_view text) {
    return Fault{kind, fmt::format("{} {}", describe(contribution), text)};
  };
  const auto circuit = find_circuit(contribution.circuit);
  if (!circuit) return fault("broken_record", "is for no circuit of this ceremony");
  const std::size_t count = by_circuit_[*circuit].size();
  if (contribution.position != count + 1) {
    return fault(contribution.position > count ? "dropped_contribution" : "reordered_contribution",
                 fmt::format("follows contribution {}", count));
  }
  for (const Entry* earlier : contributions_of(contribution.contributor)) {
    if (earlier->as<Contribution>()->circuit == contribution.circuit) {
      return fault("broken_record", "has an invitation that was used for this circuit before");
    }
  }
  if (has_ended(next.time)) return fault("wrong_beacon", "was accepted after the announced end");
  return {};
}

std::optional<std::size_t> Record::find_circuit(std::string_view name) const {
  const auto found = std::ranges::find(circuits(), name, &Track::name);
  if (found == circuits().end()) return {};
  return static_cast<std::size_t>(found - circuits().begin());
}

Record::Entries Record::contributions_of(const std::string& contributor) const {
  const auto found = by_contributor_.find(contributor);
  return found == by_contributor_.end() ? Entries() : found->second;
}

const Contribution* Record::find_contribution(const std::string& hash) const {
  const auto found = by_hash_.find(hash);
  return found == by_hash_.end() ? nullptr : found->second;
}

bool Record::has_ended(base::Time now) const {
  const auto ends =
      announcement_ == nullptr ? std::nullopt : announcement_->as<Announcement>()->ends;
  return ending_ != nullptr || (ends && now >= *ends);
}

bool Record::is_open(base::Time now) const {
  const auto is_full = [](const auto& list) { return list.size() >= kMaxContributionsPerFile; };
  return !has_ended(now) && entries_.size() < kMaxEntries &&
         std::ranges::none_of(by_circuit_, is_full);
}

std::string describe(const Contribution& contribution) {
  return fmt::format("contribution {} to {}{}", contribution.position, contribution.circuit,
                     contribution.name.empty() ? "" : fmt::format(" by \"{}\"", contribution.name));
}

}  // namespace zkp::ceremony
