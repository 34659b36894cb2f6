#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "network/store/store.h"

namespace zkp::network::store {

// The memory store's usage, quotas and deleted circuits. store.h describes the functions. Not thread-safe.
class MemoryAccounts {
 public:
  void count(const task::TaskRecord& ended);
  [[nodiscard]] UsagePage usage(const UsageFilter& filter) const;
  [[nodiscard]] std::vector<UsageTotal> totals(std::size_t limit,
                                               const std::optional<ProjectId>& project) const;
  [[nodiscard]] Usage usage_of_circuit(const CircuitId& id) const;

  struct Deleted {
    Circuit circuit;
    base::Time at;
    std::uint64_t file_bytes;
  };
  void note_deleted(const Deleted& deleted) { deleted_.emplace(deleted.circuit.id, deleted); }
  [[nodiscard]] bool was_deleted(const CircuitId& id) const { return deleted_.contains(id); }
  [[nodiscard]] std::uint64_t last_deleted_version(const CircuitName& name) const;
  [[nodiscard]] base::Result<Circuit> deleted_circuit(const ProjectId& project,
                                                      const std::string& id_or_digest) const;
  [[nodiscard]] std::vector<Holding> holdings(const std::map<CircuitId, Circuit>& circuits,
                                              base::Time since) const;

  void note_sizes(std::map<std::string, std::uint64_t> file_bytes) {
    file_bytes_.merge(file_bytes);
  }
  [[nodiscard]] Inventory inventory(const std::map<CircuitId, Circuit>& circuits,
                                    const ProjectId& project,
                                    const std::set<std::string>& digests) const;
  base::Status charge(const ProjectId& project, const CircuitId& built_in,
                      const BuiltInCharge& charge);

 private:
  struct Key {
    ProjectId project;
    Day day;
    CircuitId circuit;
    friend auto operator<=>(const Key&, const Key&) = default;
  };

  std::map<Key, Usage> days_;
  std::map<CircuitId, Deleted> deleted_;
  std::map<std::string, std::uint64_t> file_bytes_;  // by digest
  std::set<CircuitId> charged_;
  std::map<ProjectId, std::uint64_t> charged_bytes_;
};

}  // namespace zkp::network::store
