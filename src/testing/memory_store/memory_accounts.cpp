#include "testing/memory_store/memory_accounts.h"

#include <algorithm>

namespace zkp::network::store {

void MemoryAccounts::count(const task::TaskRecord& ended) {
  const task::Task& task = ended.task;
  ZKP_ASSERT(task.finished_at.has_value());
  days_[{task.project, day_of(*task.finished_at), task.statement.circuit}].add(usage_of(ended));
}

UsagePage MemoryAccounts::usage(const UsageFilter& filter) const {
  std::map<UsageKey, Usage> rows;
  for (const auto& [key, used] : days_) {
    if (key.project != filter.project || key.day < filter.first || key.day > filter.last) continue;
    rows[{filter.by_day ? key.day : filter.first, key.circuit.to_string()}].add(used);
  }
  UsagePage page{{rows.upper_bound(filter.after), rows.end()}};
  page.rows.resize(std::min(page.rows.size(), filter.limit));
  return page;
}

std::vector<UsageTotal> MemoryAccounts::totals(std::size_t limit,
                                               const std::optional<ProjectId>& project) const {
  std::map<CircuitName, Usage> sums;
  std::map<CircuitName, Day> last_days;
  for (const auto& [key, used] : days_) {
    if (project && key.project != *project) continue;
    const CircuitName name{key.project, key.circuit.name().name};
    sums[name].add(used);
    last_days[name] = key.day;
  }
  std::vector<UsageTotal> all;
  all.reserve(sums.size());
  for (const auto& [name, sum] : sums) all.push_back({name.project, name.name, sum});
  std::ranges::sort(all, {}, [&](const UsageTotal& total) {
    const CircuitName name{total.project, total.circuit_type};
    return std::pair(Day() - last_days.at(name), name);
  });
  all.resize(std::min(all.size(), limit));
  return all;
}

Usage MemoryAccounts::usage_of_circuit(const CircuitId& id) const {
  Usage sum;
  for (const auto& [key, used] : days_) {
    if (key.circuit == id) sum.add(used);
  }
  return sum;
}

std::uint64_t MemoryAccounts::last_deleted_version(const CircuitName& name) const {
  std::uint64_t last = 0;
  for (const auto& [id, deleted] : deleted_) {
    if (id.name() == name) last = id.registered()->version;
  }
  return last;
}

base::Result<Circuit> MemoryAccounts::deleted_circuit(const ProjectId& project,
                                                      const std::string& id_or_digest) const {
  for (const auto& [id, deleted] : deleted_) {
    const Circuit& circuit = deleted.circuit;
    if (id.name().project != project) continue;
    if (id.to_string() != id_or_digest && circuit.key_digest != id_or_digest) continue;
    return Circuit{.id = id,
                   .key_digest = circuit.key_digest,
                   .verification_key_json = circuit.verification_key_json,
                   .setup_kind = circuit.setup_kind};
  }
  return no_deleted_circuit(id_or_digest);
}

Inventory MemoryAccounts::inventory(const std::map<CircuitId, Circuit>& circuits,
                                    const ProjectId& project,
                                    const std::set<std::string>& digests) const {
  Inventory inventory;
  std::map<std::string, Inventory::File> all;
  for (const auto& [id, circuit] : circuits) {
    const bool is_own = id.name().project == project;
    inventory.versions += is_own ? 1 : 0;
    for (const std::string& digest : files_of(circuit)) {
      all[digest].is_used = true;
      if (is_own && all[digest].uses++ == 0 && file_bytes_.contains(digest)) {
        inventory.file_bytes += file_bytes_.at(digest);
      }
    }
  }
  for (const std::string& digest : digests) inventory.files[digest] = all[digest];
  return inventory;
}

base::Status MemoryAccounts::charge(const ProjectId& project, const CircuitId& built_in,
                                    const BuiltInCharge& charge) {
  if (charged_.contains(built_in)) return {};
  ZKP_CHECK(charge.check(charged_bytes_[project]));
  charged_.insert(built_in);
  charged_bytes_[project] += charge.size_bytes;
  return {};
}

std::vector<Holding> MemoryAccounts::holdings(const std::map<CircuitId, Circuit>& circuits,
                                              base::Time since) const {
  std::vector<Holding> all;
  for (const auto& [id, c] : circuits) {
    if (id.registered() == nullptr) continue;
    all.push_back({*id.registered(), files_of(c), c.created_at, {}});
  }
  for (const auto& [id, deleted] : deleted_) {
    if (deleted.at < since) continue;
    all.push_back(
        {*id.registered(), {}, deleted.circuit.created_at, deleted.at, deleted.file_bytes});
  }
  std::ranges::sort(all, {}, &Holding::circuit);
  return all;
}

}  // namespace zkp::network::store
