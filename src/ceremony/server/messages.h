#pragma once

#include "ceremony/record/record.h"
#include "ceremony/server/queue.h"

// What contributors and a coordinator say to each other. server.h lists the routes.
namespace zkp::ceremony::server {

// Somebody who may contribute.
struct Participant {
  std::string id;          // The record calls this the contributor.
  std::string fixed_name;  // If it is not empty, the invitation or the login has set the name.
  std::string session;
};

// The body of POST api/turn. All members are optional, and so is the body.
struct VisitRequest {
  // Fails with invalid_argument.
  static base::Result<VisitRequest> parse(std::string_view json);

  std::optional<std::string> name = {};  // Without it, the contributor keeps an earlier name.
  bool works_by_hand = false;            // The member "by_hand" asks for the longer time limit.
  // The revision of the last answer. The coordinator then holds the request until there is news, or
  // for a few seconds. A request without it takes over from other sessions.
  std::optional<std::string> after = {};
};

// Says which turn a request means. An empty circuit means whichever the caller has.
struct TurnName {
  std::string circuit = {};
  std::size_t position = 0;
};

// The answer to a contributor.
struct View {
  enum class State : std::uint8_t { waiting, turn, checking, done, closed };
  struct Turn {
    TurnName name;
    std::uint64_t number;
    std::string file;  // Other programs contribute to this public file.
    std::uint64_t head_bytes, received_bytes;
    base::Duration time_left;
    unsigned refusals;
    bool is_by_hand;
  };

  // Returns a text that changes with everything but the place, the times and the bytes received.
  [[nodiscard]] std::string revision() const;
  // The entries are left out if the contributor has had this revision.
  [[nodiscard]] nlohmann::ordered_json json(const std::optional<std::string>& after) const;

  State state = State::waiting;
  std::vector<const Entry*> entries;  // They are the contributor's own.
  const Entry* announcement = nullptr;
  base::Duration silence;
  std::string contributor;
  std::string name = {}, problem = {};
  bool is_name_fixed = false;  // The invitation, the login or a contribution has set the name.
  unsigned lost_turns = 0;
  Queue::Place place = {};
  std::optional<Turn> turn = {};
};

// Describes a ceremony, for GET api/status and for `zkp ceremony status --json`.
nlohmann::ordered_json status_json(const Record& record, base::Time now);

}  // namespace zkp::ceremony::server
