#pragma once

#include <filesystem>
#include <list>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "base/time.h"

namespace zkp::ceremony::server {

struct SavedPlace {
  std::string contributor;
  std::optional<std::size_t> circuit;
  // Somebody who works by hand may upload without asking for the turn again, so the name is kept.
  std::optional<std::string> name_by_hand = {};
};
using SavedQueue = std::vector<SavedPlace>;

// Decides whose turn it is with each circuit. It does no I/O, reads no clock, and is not thread-safe.
//
// All contributors stand in one line. A free circuit goes to the first of them who is present, has
// no other turn, and still needs it. So several people work at once, each with another circuit.
// Somebody is present for the time `silence` after each request, and for the whole of a turn by hand,
// because careful people compute offline. A turn that is overdue or silent ends only if somebody else
// can take it, so that slow machines succeed when nobody waits. Whoever loses a turn goes to the end
// of the line.
class Queue {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // After this many lost turns, a contributor has to wait until the queue has forgotten them.
  static constexpr unsigned kMaxLostTurns = 20;
  static constexpr unsigned kMaxRefusals = 5;      // So many wrong files end a turn.
  static constexpr std::chrono::hours kMemory{1};  // An absent contributor keeps the place so long.

  struct TimeLimits {
    base::Duration by_program, by_hand;
  };
  struct Options {
    std::vector<TimeLimits> circuits;
    base::Duration silence;
    std::size_t max_waiting;
  };

  struct Turn {
    std::size_t circuit;
    std::uint64_t number;  // No two turns of a queue have the same number.
    Time began;
    bool is_known = false;     // Its contributor has heard of it.
    bool is_checking = false;  // The coordinator has the upload, so the turn cannot end.
    unsigned refusals = 0;
    bool was_by_hand = false;  // It keeps the longer time, even if a program takes over.
  };
  struct Person {
    std::string id, name = {};
    // A program chooses a session, by which we tell it from another one with the same invitation.
    // Requests without one come from a person at a shell. It is unknown after a restart.
    std::optional<std::string> session = {};
    bool works_by_hand = false;
    std::vector<bool> needs = {};  // For each circuit, whether the contribution is still to come.
    Time last_seen = {};
    bool has_left = false;
    std::optional<Turn> turn = {};
    unsigned lost_turns = 0;
    std::string problem = {};  // Why the last turn was lost, or the last file was refused.

    [[nodiscard]] bool is_in(const std::string& other) const {
      return session ? *session == other : works_by_hand && other.empty();
    }
  };

  struct Visit {
    std::string id, name, session;
    bool works_by_hand = false;
    bool is_first = false;  // The first visit of a session takes over from another one.
    std::vector<bool> needs;
  };

  explicit Queue(Options options);

  // Adds a contributor to the line, or notes that they are still there. Fails with
  // resource_exhausted if the line is full, and with permission_denied for a session that was
  // replaced or a contributor who has lost too many turns.
  base::Status visit(Visit visit, Time now);
  // Notes that a contributor is sending or receiving. REQUIRES: find() knows the contributor.
  void touch(const std::string& id, Time now);
  // Gives up the turn, and counts as absent. REQUIRES: the same.
  void leave(const std::string& id);

  // These require that the contributor has a turn.
  void begin_check(const std::string& id);
  void complete(const std::string& id, Time now);
  void take_away(const std::string& id, std::string problem);
  // Lets the contributor send another file in the time that is left, unless that was the last try.
  void refuse(const std::string& id, std::string problem);
  // Starts the turn again after a failure of the coordinator.
  void repeat(const std::string& id, Time now);

  // Ends and gives turns, and forgets people. Returns the contributors whose turn has changed.
  std::vector<std::string> advance(Time now);

  [[nodiscard]] const Person* find(const std::string& id) const;
  [[nodiscard]] const Person* holder_of(std::size_t circuit) const {
    return lanes_[circuit].holder;
  }
  [[nodiscard]] Time deadline_of(const Person& person) const;
  [[nodiscard]] std::vector<const Person*> present(Time now) const;
  struct Place {
    std::size_t ahead = 0;
    base::Duration wait{};  // An estimate of the time until the next turn.
  };
  [[nodiscard]] Place place_of(const Person& person, Time now) const;

  // Puts a contributor back after a restart, as absent unless they had a turn.
  void restore(const SavedPlace& place, std::vector<bool> needs, Time now);

 private:
  struct Lane {
    Person* holder = nullptr;
    TimeLimits usual_times{};  // These are moving averages of the completed turns.
  };

  [[nodiscard]] bool is_present(const Person& person, Time now) const;
  // Estimates how long somebody will keep a circuit from now on.
  [[nodiscard]] base::Duration time_needed(const Person& person, std::size_t circuit,
                                           Time now) const;
  [[nodiscard]] bool can_be_taken(std::size_t circuit, Time now) const;
  base::Status make_room(Time now);
  Person& add(const std::string& id);
  void remove(const std::string& id);
  void give_turn(Person& person, std::size_t circuit, Time now);
  void end_turn(Person& person);

  const Options options_;
  std::list<Person> people_;
  std::unordered_map<std::string, std::list<Person>::iterator> people_by_id_;
  std::vector<Lane> lanes_;
  std::uint64_t turn_count_ = 0;
};

// A coordinator notes who is in its queue, for its own restart and for `zkp ceremony status`.

// Each line of this private file has a contributor, the circuit of their turn or -1, and perhaps
// their name.
inline constexpr const char* kQueueFile = "queue";

std::string text_of(const SavedQueue& queue);
// It leaves out what it cannot read, because that only changes the order of the queue.
SavedQueue parse_saved_queue(const std::string& text);
SavedQueue read_saved_queue(const std::filesystem::path& private_folder);

}  // namespace zkp::ceremony::server
