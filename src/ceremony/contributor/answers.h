#pragma once

#include "ceremony/record/entry.h"

// What a contributor reads in the answers of a coordinator, which it does not trust. Both functions
// fail with invalid_argument, also for an entry that the coordinator has not signed.
namespace zkp::ceremony::contributor {

// The answer to GET api/status.
struct CeremonyStatus {
  static base::Result<CeremonyStatus> from_json(const nlohmann::json& answer);

  [[nodiscard]] const Beginning& beginning() const { return *first.as<Beginning>(); }

  Entry first;
  std::optional<Entry> announcement = {};
  bool needs_invitation = false, is_open = false;  // An open ceremony admits anybody.
};

// The answer to POST api/turn.
struct TurnAnswer {
  static base::Result<TurnAnswer> from_json(const nlohmann::json& answer,
                                            const Beginning& beginning);
  struct Turn {
    std::size_t circuit, position;  // The circuit is an index into those of the beginning.
    std::uint64_t head_bytes, received_bytes;
  };

  std::string state, revision, problem, name, contributor;
  std::size_t ahead = 0;
  std::chrono::seconds wait = {}, silence = {};
  std::optional<Turn> turn = {};  // It is set in the state "turn".
  std::vector<Entry> entries = {};
};

}  // namespace zkp::ceremony::contributor
