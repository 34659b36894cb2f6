#pragma once

#include <set>

#include "prover/tools/check/kinds.h"
#include "prover/tools/check/signal_names.h"

namespace zkp::prover::tools::check {

// Collects findings, and joins the equal ones.
class FindingList {
 public:
  struct Group {
    const Kind* kind;
    std::set<std::uint64_t> signals, outputs = {};  // Both have labels.
    std::string file = {};                          // The inputs that it is about.
    std::string detail = {};                        // A further text for the message.
    std::optional<FailedLine> failed_line = {};
    std::vector<circom::Witness> witnesses = {};
    std::size_t unused_public_count = 0;
  };

  // REQUIRES: the names outlive this object.
  explicit FindingList(SignalNames& names) : names_(names) {}

  // A fault of a template is one finding for all its instances.
  Group& add_in_template(const Kind& kind, std::uint64_t label);
  // A fault in the use of a template is one finding for each line that uses it.
  Group& add_at_use(const Kind& kind, std::uint64_t label);
  // Each file of inputs has findings of its own.
  Group& add_for_inputs(const Kind& kind, const std::string& file, std::uint64_t label,
                        circom::Witness witness);

  // Moves the findings into the report.
  void finish(const Accepted& accepted,
              const std::map<std::uint64_t, std::vector<std::uint64_t>>& copied,
              CircuitReport& report) &&;

 private:
  Group& add(const Kind& kind, std::string key, std::uint64_t label);
  [[nodiscard]] std::string subject_of_id(const Group& group) const;

  SignalNames& names_;
  std::map<std::pair<std::string, std::string>, Group> groups_;
};

}  // namespace zkp::prover::tools::check
