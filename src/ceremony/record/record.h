#pragma once

#include <deque>
#include <unordered_map>

#include "ceremony/record/entry.h"

namespace zkp::ceremony {

// Something that an honest coordinator never shows. docs/guides/ceremony.md lists the kinds.
struct Fault {
  const char* kind;
  std::string text;
};

// The entries of a ceremony, in an unbroken and signed chain. It only grows, and references to its
// entries stay valid. It is not thread-safe.
class Record {
 public:
  Record() = default;
  Record(Record&&) = default;
  Record& operator=(Record&&) = default;

  // Appends the entries up to the first one that does not continue the record, and says why.
  [[nodiscard]] std::optional<Fault> extend(std::vector<Entry> entries);
  // Says why the entry could not be appended.
  [[nodiscard]] std::optional<Fault> find_fault(const Entry& next) const;

  [[nodiscard]] const std::deque<Entry>& entries() const { return entries_; }

  // All further functions require that there is an entry.
  [[nodiscard]] const Beginning& beginning() const { return *entries_.front().as<Beginning>(); }
  [[nodiscard]] const std::vector<Track>& circuits() const { return beginning().circuits; }
  [[nodiscard]] std::optional<std::size_t> find_circuit(std::string_view name) const;
  // These return the latest entry of their kind, or null.
  [[nodiscard]] const Entry* announcement() const { return announcement_; }
  [[nodiscard]] const Entry* ending() const { return ending_; }

  // These return entries of contributions, in their order.
  using Entries = std::span<const Entry* const>;
  [[nodiscard]] Entries contributions_to(std::size_t circuit) const { return by_circuit_[circuit]; }
  [[nodiscard]] Entries contributions_of(const std::string& contributor) const;
  [[nodiscard]] std::size_t contributor_count() const { return by_contributor_.size(); }

  // Returns the contribution with this hash, or null.
  [[nodiscard]] const Contribution* find_contribution(const std::string& hash) const;

  // Returns whether the ceremony neither is finished nor has reached its announced end or a limit.
  [[nodiscard]] bool is_open(base::Time now) const;

 private:
  [[nodiscard]] std::optional<Fault> find_fault_of_contribution(const Entry& next) const;
  [[nodiscard]] bool has_ended(base::Time now) const;

  std::deque<Entry> entries_;
  const Entry* announcement_ = nullptr;
  const Entry* ending_ = nullptr;
  std::vector<std::vector<const Entry*>> by_circuit_;
  std::unordered_map<std::string, std::vector<const Entry*>> by_contributor_;
  std::unordered_map<std::string, const Contribution*> by_hash_;
};

// Returns a text such as: contribution 3 to vote by "Alice"
std::string describe(const Contribution& contribution);

}  // namespace zkp::ceremony
