#include "ceremony/server/queue.h"

#include <algorithm>
#include <sstream>

#include <fmt/format.h>

#include "base/os/file.h"
#include "ceremony/record/limits.h"

namespace zkp::ceremony::server {

Queue::Queue(Options options) : options_(std::move(options)) {
  // Most contributors are far faster than the limit.
  for (const TimeLimits& limits : options_.circuits)
    lanes_.push_back({.usual_times = {limits.by_program / 20, limits.by_hand / 5}});
}

base::Status Queue::visit(Visit visit, Time now) {
  const Person* const known = find(visit.id);
  if (known != nullptr && known->lost_turns >= kMaxLostTurns) {
    return base::Error{base::ErrorCode::permission_denied,
                       fmt::format("you have lost {} turns. Try again in an hour", kMaxLostTurns)};
  }
  if (known != nullptr && known->session && known->session != visit.session && !visit.is_first) {
    return base::Error{base::ErrorCode::permission_denied,
                       "another window or program has taken over with this invitation"};
  }
  if (known == nullptr) ZKP_CHECK(make_room(now));
  Person& person = known != nullptr ? *people_by_id_.at(visit.id) : add(visit.id);
  // The new session cannot continue the upload of the old one, which had other secrets.
  if (person.turn && person.session != visit.session && !person.turn->is_checking) {
    person.turn->number = ++turn_count_;
  }
  if (person.turn && person.works_by_hand) person.turn->was_by_hand = true;
  person.name = std::move(visit.name);
  person.session = std::move(visit.session);
  person.works_by_hand = visit.works_by_hand;
  person.needs = std::move(visit.needs);
  person.last_seen = now;
  person.has_left = false;
  return {};
}

void Queue::touch(const std::string& id, Time now) {
  Person& person = *people_by_id_.at(id);
  person.last_seen = now;
  if (person.turn) person.turn->is_known = true;
}

base::Status Queue::make_room(Time now) {
  if (people_.size() < options_.max_waiting) return {};
  if (present(now).size() >= options_.max_waiting) {
    return base::Error{base::ErrorCode::resource_exhausted,
                       fmt::format("the queue is full with {} contributors", options_.max_waiting)};
  }
  if (people_.size() < 4 * options_.max_waiting) return {};
  const auto time_of = [&](const Person& person) {
    return is_present(person, now) ? Time::max() : person.last_seen;
  };
  remove(std::string(std::ranges::min_element(people_, {}, time_of)->id));
  return {};
}

Queue::Person& Queue::add(const std::string& id) {
  return *(people_by_id_[id] = people_.insert(people_.end(), Person{.id = id}));
}

void Queue::leave(const std::string& id) {
  Person& person = *people_by_id_.at(id);
  if (person.turn && !person.turn->is_checking) take_away(id, "you left during your turn");
  person.has_left = true;
}

void Queue::remove(const std::string& id) {
  const auto person = people_by_id_.extract(id).mapped();
  end_turn(*person);
  people_.erase(person);
}

void Queue::begin_check(const std::string& id) {
  people_by_id_.at(id)->turn.value().is_checking = true;
}

void Queue::complete(const std::string& id, Time now) {
  Person& person = *people_by_id_.at(id);
  const Turn turn = person.turn.value();
  const auto time =
      std::chrono::duration_cast<base::Duration>(std::min(now, deadline_of(person)) - turn.began);
  TimeLimits& times = lanes_[turn.circuit].usual_times;
  base::Duration& usual = person.works_by_hand ? times.by_hand : times.by_program;
  usual = (2 * usual + time) / 3;
  person.needs[turn.circuit] = false;
  person.problem.clear();
  person.last_seen = now;
  end_turn(person);
  if (std::ranges::count(person.needs, true) == 0) remove(std::string(id));
}

void Queue::refuse(const std::string& id, std::string problem) {
  Person& person = *people_by_id_.at(id);
  Turn& turn = person.turn.value();
  if (++turn.refusals >= kMaxRefusals) return take_away(id, std::move(problem));
  turn.number = ++turn_count_;
  turn.is_checking = false;
  person.problem = std::move(problem);
}

void Queue::take_away(const std::string& id, std::string problem) {
  const auto person = people_by_id_.at(id);
  end_turn(*person);
  ++person->lost_turns;
  person->problem = std::move(problem);
  people_.splice(people_.end(), people_, person);
}

void Queue::repeat(const std::string& id, Time now) {
  Person& person = *people_by_id_.at(id);
  give_turn(person, person.turn.value().circuit, now);
  touch(id, now);
}

void Queue::give_turn(Person& person, std::size_t circuit, Time now) {
  person.turn = Turn{circuit, ++turn_count_, now};
  lanes_[circuit].holder = &person;
}

void Queue::end_turn(Person& person) {
  if (person.turn) lanes_[person.turn->circuit].holder = nullptr;
  person.turn.reset();
}

bool Queue::is_present(const Person& person, Time now) const {
  if (person.has_left || person.lost_turns >= kMaxLostTurns) return person.turn.has_value();
  const bool works_in_silence =
      person.turn && (person.turn->is_checking ||
                      (person.turn->is_known && person.works_by_hand && now < deadline_of(person)));
  return works_in_silence || now - person.last_seen < options_.silence;
}

Queue::Time Queue::deadline_of(const Person& person) const {
  const TimeLimits& limits = options_.circuits[person.turn.value().circuit];
  return person.turn->began +
         (person.works_by_hand || person.turn->was_by_hand ? limits.by_hand : limits.by_program);
}

bool Queue::can_be_taken(std::size_t circuit, Time now) const {
  const Person* const holder = lanes_[circuit].holder;
  return holder == nullptr ||
         (!holder->turn->is_checking && (!is_present(*holder, now) || now >= deadline_of(*holder)));
}

std::vector<std::string> Queue::advance(Time now) {
  std::vector<std::size_t> free;
  for (std::size_t circuit = 0; circuit < lanes_.size(); ++circuit) {
    if (can_be_taken(circuit, now)) free.push_back(circuit);
  }
  // Nobody loses a turn to somebody who could also take a circuit that is idle.
  std::ranges::sort(free, {}, [&](std::size_t index) {
    return std::pair(lanes_[index].holder != nullptr, index);
  });
  std::vector<std::string> changed, forgotten;
  for (auto person = people_.begin(); person != people_.end(); ++person) {
    if (!is_present(*person, now)) {
      if (now - person->last_seen >= kMemory) forgotten.push_back(person->id);
      continue;
    }
    if (person->turn) continue;
    const auto circuit =
        std::ranges::find_if(free, [&](std::size_t index) { return bool{person->needs[index]}; });
    if (circuit == free.end()) continue;
    if (const Person* const holder = lanes_[*circuit].holder) {
      changed.push_back(holder->id);
      take_away(holder->id,
                is_present(*holder, now) || (holder->works_by_hand && holder->turn->is_known)
                    ? "your turn took too long, and others were waiting"
                    : "the coordinator heard nothing from you, and others were waiting");
    }
    give_turn(*person, *circuit, now);
    changed.push_back(person->id);
    free.erase(circuit);
  }
  for (const std::string& id : forgotten) {
    if (find(id) != nullptr) remove(id);
  }
  return changed;
}

const Queue::Person* Queue::find(const std::string& id) const {
  const auto found = people_by_id_.find(id);
  return found == people_by_id_.end() ? nullptr : &*found->second;
}

std::vector<const Queue::Person*> Queue::present(Time now) const {
  std::vector<const Person*> list;
  for (const Person& person : people_) {
    if (is_present(person, now)) list.push_back(&person);
  }
  return list;
}

base::Duration Queue::time_needed(const Person& person, std::size_t circuit, Time now) const {
  const TimeLimits& times = lanes_[circuit].usual_times;
  const base::Duration usual = person.works_by_hand ? times.by_hand : times.by_program;
  if (!person.turn || person.turn->circuit != circuit) return usual;
  // A turn that has taken long will probably take as long again, but not beyond its limit.
  const auto passed = std::chrono::duration_cast<base::Duration>(now - person.turn->began);
  const auto left = std::chrono::duration_cast<base::Duration>(deadline_of(person) - now);
  return std::min(std::max(usual - passed, passed), std::max(left, base::Duration()));
}

// People pass through the circuits like through a pipeline, so the slowest circuit sets the pace.
Queue::Place Queue::place_of(const Person& person, Time now) const {
  std::optional<std::size_t> slowest;
  for (std::size_t circuit = 0; circuit < lanes_.size(); ++circuit) {
    const bool is_slower = !slowest || lanes_[circuit].usual_times.by_program >
                                           lanes_[*slowest].usual_times.by_program;
    if (person.needs[circuit] && is_slower) slowest = circuit;
  }
  Place place;
  bool is_before = true;
  for (const Person& other : people_) {
    is_before = is_before && &other != &person;
    const bool is_in_the_way = other.turn && &other != &person && person.needs[other.turn->circuit];
    if (!is_present(other, now) || !(is_before || is_in_the_way)) continue;
    ++place.ahead;
    if (slowest) place.wait += time_needed(other, *slowest, now);
  }
  return place;
}

void Queue::restore(const SavedPlace& place, std::vector<bool> needs, Time now) {
  const auto& [id, circuit, name_by_hand] = place;
  if (find(id) != nullptr || std::ranges::count(needs, true) == 0) return;
  Person& person = add(id);
  person.needs = std::move(needs);
  person.last_seen = now;
  person.has_left = !circuit || *circuit >= lanes_.size() || !person.needs[*circuit] ||
                    lanes_[*circuit].holder != nullptr;
  if (person.has_left) return;
  give_turn(person, *circuit, now);
  if (!name_by_hand) return;
  person.name = *name_by_hand;
  person.works_by_hand = person.turn->is_known = true;
}

std::string text_of(const SavedQueue& queue) {
  std::string text;
  for (const auto& [contributor, circuit, name] : queue) {
    text += fmt::format("{} {}{}\n", contributor, circuit ? static_cast<int>(*circuit) : -1,
                        name ? " " + *name : "");
  }
  return text;
}

SavedQueue parse_saved_queue(const std::string& text) {
  std::istringstream lines(text);
  SavedQueue queue;
  std::string contributor, rest;
  for (int circuit = 0; lines >> contributor >> circuit && std::getline(lines, rest);) {
    queue.push_back(
        {contributor, circuit < 0 ? std::nullopt : std::optional<std::size_t>(circuit)});
    if (rest.starts_with(' ') && check_contributor_name(rest.substr(1)).ok())
      queue.back().name_by_hand = rest.substr(1);
  }
  return queue;
}

SavedQueue read_saved_queue(const std::filesystem::path& private_folder) {
  const auto text = base::read_file(private_folder / kQueueFile);
  return text.ok() ? parse_saved_queue(*text) : SavedQueue();
}

}  // namespace zkp::ceremony::server
