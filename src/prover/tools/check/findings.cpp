#include "prover/tools/check/findings.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

namespace zkp::prover::tools::check {

FindingList::Group& FindingList::add(const Kind& kind, std::string key, std::uint64_t label) {
  if (!names_.are_known()) key.clear();  // Nothing shows which signals belong together.
  Group& group = groups_.try_emplace({kind.name, std::move(key)}, &kind).first->second;
  group.signals.insert(label);
  return group;
}

FindingList::Group& FindingList::add_for_inputs(const Kind& kind, const std::string& file,
                                                std::uint64_t label, circom::Witness witness) {
  Group& group = groups_[{kind.name, file}] = {.kind = &kind, .signals = {label}, .file = file};
  group.witnesses.push_back(std::move(witness));
  return group;
}

// A further signal changes the id, so that an accepted finding cannot hide a new one.
std::string FindingList::subject_of_id(const Group& group) const {
  if (!group.file.empty()) return std::filesystem::path(group.file).filename().string();
  const std::string path = names_.path_of(*group.signals.begin());
  const std::size_t others = group.signals.size() - 1;
  return others == 0 ? path : fmt::format("{}+{}", path, others);
}

FindingList::Group& FindingList::add_in_template(const Kind& kind, std::uint64_t label) {
  return add(kind, std::to_string(names_.place_of(label)), label);
}

FindingList::Group& FindingList::add_at_use(const Kind& kind, std::uint64_t label) {
  return add(kind, names_.use_of(label), label);
}

void FindingList::finish(const Accepted& accepted,
                         const std::map<std::uint64_t, std::vector<std::uint64_t>>& copied,
                         CircuitReport& report) && {
  std::vector<Group*> sorted;
  for (auto& [key, group] : groups_) sorted.push_back(&group);
  std::ranges::sort(sorted, {}, [](const Group* group) {
    return std::tuple(group->kind->severity, *group->signals.begin(),
                      std::string_view(group->kind->name));
  });
  std::map<std::string, int> uses;
  for (Group* group : sorted) {
    const std::vector signals(group->signals.begin(), group->signals.end());
    const std::vector outputs(group->outputs.begin(), group->outputs.end());
    const std::string subject = names_.subject(signals),
                      details = group->file + group->detail + names_.list(outputs);
    std::string id = fmt::format("{}:{}", group->kind->name, subject_of_id(*group));
    if (const int number = ++uses[id]; number > 1) ++uses[id += fmt::format(":{}", number)];
    const auto reason = accepted.find(id);
    std::vector<std::string> copied_signals;
    if (const auto chain = copied.find(signals[0]); chain != copied.end()) {
      for (const std::uint64_t label : chain->second)
        copied_signals.push_back(names_.name_of(label));
    }
    report.findings.push_back(
        {.severity = group->kind->severity,
         .kind = group->kind->name,
         .id = id,
         .instance = names_.instance_of(signals[0]),
         .signal = names_.name_of(signals[0]),
         .count = signals.size(),
         .message = fmt::format(fmt::runtime(group->kind->message), subject, details),
         .advice = group->kind->advice,
         .witnesses = std::move(group->witnesses),
         .copied_signals = std::move(copied_signals),
         .failed_line = std::move(group->failed_line),
         .accepted_because = reason == accepted.end() ? "" : reason->second,
         .is_unused_public_signal = group->unused_public_count >= signals.size()});
  }
  for (const auto& [id, reason] : accepted) {
    if (!uses.contains(id)) report.stale_ids.push_back(id);
  }
}

}  // namespace zkp::prover::tools::check
