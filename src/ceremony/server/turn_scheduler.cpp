#include "ceremony/server/turn_scheduler.h"

#include <fmt/format.h>

#include "ceremony/public_files.h"

namespace zkp::ceremony::server {
namespace {

// A phone on a slow network needs about a third of this.
Queue::TimeLimits time_limits_of(const Track& circuit) {
  const auto time_for = [](std::uint64_t bytes) { return std::chrono::seconds(10 * bytes >> 20); };
  return {.by_program = std::chrono::minutes(2) + time_for(circuit.start.point_bytes),
          .by_hand = std::chrono::minutes(10) + time_for(circuit.first.size_bytes)};
}

Queue::Options queue_options_of(const Record& record, const TurnScheduler::Options& options) {
  Queue::Options queue{
      .circuits = {}, .silence = options.silence, .max_waiting = options.max_waiting};
  for (const Track& circuit : record.circuits()) {
    queue.circuits.push_back(options.turn_time
                                 ? Queue::TimeLimits{*options.turn_time, *options.turn_time}
                                 : time_limits_of(circuit));
  }
  return queue;
}

// A file with a few contributions too many is read, because its content says more than its size.
constexpr std::uint64_t kSlackBytes = 64 << 10;

}  // namespace

TurnScheduler::TurnScheduler(const Record& record, const Options& options)
    : record_(record),
      silence_(options.silence),
      queue_(queue_options_of(record, options)),
      lanes_(record.circuits().size()) {}

std::vector<bool> TurnScheduler::needs_of(const std::string& contributor) const {
  std::vector<bool> needs(lanes_.size(), true);
  for (const Entry* entry : record_.contributions_of(contributor))
    needs[record_.find_circuit(entry->as<Contribution>()->circuit).value()] = false;
  return needs;
}

std::optional<std::string> TurnScheduler::fixed_name_of(const Participant& caller) const {
  const Record::Entries earlier = record_.contributions_of(caller.id);
  if (!earlier.empty()) return earlier[0]->as<Contribution>()->name;
  return caller.fixed_name.empty() ? std::nullopt : std::optional(caller.fixed_name);
}

base::Error TurnScheduler::not_your_turn(const std::string& contributor, Now now) const {
  const Queue::Person* const person = queue_.find(contributor);
  std::string text = "this is not your turn, or no longer: ask for one";
  if (!record_.is_open(now.wall)) {
    text = "the ceremony accepts no more contributions";
  } else if (person != nullptr && person->lost_turns > 0 && !person->problem.empty()) {
    text = fmt::format("your turn has ended: {}. Ask for a new one, and contribute to its file",
                       person->problem);
  }
  return {base::ErrorCode::conflict, text};
}

bool TurnScheduler::has_latest_file(std::size_t circuit) const {
  const auto& layout = lanes_[circuit].layout;
  return layout && layout->contribution_count == record_.contributions_to(circuit).size();
}

void TurnScheduler::use_file(std::size_t circuit, std::shared_ptr<const Layout> layout, Now now) {
  lanes_[circuit].layout = std::move(layout);
  discard_upload(circuit);
  const Queue::Person* const holder = queue_.holder_of(circuit);
  if (holder == nullptr) return;
  const std::string id = holder->id;
  if (needs_of(id)[circuit]) {
    queue_.repeat(id, now.steady);
  } else {
    queue_.complete(id, now.steady);
  }
  effects_.emplace_back(Wake{id});
}

void TurnScheduler::discard_upload(std::size_t circuit) {
  if (std::exchange(lanes_[circuit].upload, {})) effects_.emplace_back(DiscardUpload{circuit});
}

void TurnScheduler::advance(Now now) {
  clock_.observe(now.wall, now.steady);
  const bool is_open = record_.is_open(settled(now));
  if (std::exchange(was_open_, is_open) != is_open) effects_.emplace_back(OpenOrClose{is_open});
  for (const std::string& id : queue_.advance(now.steady)) {
    const Queue::Person* const person = queue_.find(id);
    if (person != nullptr && !person->turn)
      effects_.emplace_back(EndOfTurn{"A turn was lost", id, person->name, person->problem});
    effects_.emplace_back(Wake{id});
  }
  for (std::size_t circuit = 0; circuit < lanes_.size(); ++circuit) {
    const Queue::Person* const holder = queue_.holder_of(circuit);
    const std::optional<Arrival>& upload = lanes_[circuit].upload;
    if (upload && (holder == nullptr || holder->turn->number != upload->turn))
      discard_upload(circuit);
  }
}

void TurnScheduler::end_turns_unless(const std::function<bool(const std::string&)>& is_admitted) {
  for (std::size_t circuit = 0; circuit < lanes_.size(); ++circuit) {
    const Queue::Person* const holder = queue_.holder_of(circuit);
    if (holder == nullptr || holder->turn->is_checking || is_admitted(holder->id)) continue;
    effects_.emplace_back(
        EndOfTurn{"A turn has ended", holder->id, holder->name, "its invitation was revoked"});
    effects_.emplace_back(Wake{holder->id});
    queue_.leave(holder->id);
  }
}

SavedQueue TurnScheduler::present(Now now) const {
  SavedQueue queue;
  for (const Queue::Person* person : queue_.present(now.steady)) {
    queue.push_back(
        {person->id, person->turn ? std::optional(person->turn->circuit) : std::nullopt});
    if (person->turn && person->works_by_hand) queue.back().name_by_hand = person->name;
  }
  return queue;
}

void TurnScheduler::restore(const SavedQueue& queue, Now now) {
  // People were waiting, so the ceremony was open. A machine may start with a wrong clock.
  if (!queue.empty()) clock_.observe(record_.entries().back().time, now.steady);
  for (const SavedPlace& place : queue)
    queue_.restore(place, needs_of(place.contributor), now.steady);
}

base::Status TurnScheduler::visit(const Participant& caller, const VisitRequest& request, Now now) {
  std::vector<bool> needs = needs_of(caller.id);
  if (std::ranges::count(needs, true) == 0 || !record_.is_open(settled(now))) return {};
  const Queue::Person* const known = queue_.find(caller.id);
  const std::string name =
      fixed_name_of(caller).value_or(request.name.value_or(known != nullptr ? known->name : ""));
  ZKP_CHECK(queue_.visit(
      {caller.id, name, caller.session, request.works_by_hand || caller.session.empty(),
       /*is_first=*/!request.after, std::move(needs)},
      now.steady));
  advance(now);
  queue_.touch(caller.id, now.steady);
  effects_.emplace_back(Wake{caller.id});  // An earlier request of this contributor may still wait.
  return {};
}

void TurnScheduler::leave(const Participant& caller, Now now) {
  const Queue::Person* const person = queue_.find(caller.id);
  if (person == nullptr || !person->is_in(caller.session)) return;
  queue_.leave(caller.id);
  advance(now);
}

View TurnScheduler::view_of(const Participant& caller, Now now) const {
  const Record::Entries own = record_.contributions_of(caller.id);
  View view{.entries = {own.begin(), own.end()},
            .announcement = record_.announcement(),
            .silence = silence_,
            .contributor = caller.id};
  const Queue::Person* const person = queue_.find(caller.id);
  const std::optional<std::string> fixed_name = fixed_name_of(caller);
  view.name = fixed_name.value_or(person != nullptr ? person->name : "");
  view.is_name_fixed = fixed_name.has_value();
  if (own.size() == lanes_.size()) {
    view.state = View::State::done;
  } else if (!record_.is_open(settled(now))) {
    view.state = View::State::closed;
  } else if (!record_.is_open(now.wall)) {
    view.problem =
        "by the coordinator's clock, the ceremony has ended. It waits some minutes, in case that "
        "clock is wrong";
  } else if (person != nullptr && person->is_in(caller.session)) {
    view.problem = person->problem;
    view.lost_turns = person->lost_turns;
    if (!person->turn) view.place = queue_.place_of(*person, now.steady);
    if (!person->turn) return view;
    const Lane& lane = lanes_[person->turn->circuit];
    const FileNames names(record_.beginning(), person->turn->circuit);
    view.state = person->turn->is_checking ? View::State::checking : View::State::turn;
    view.turn = {.name = {names.stem, lane.layout->contribution_count + 1},
                 .number = person->turn->number,
                 .file = names.after(lane.layout->contribution_count),
                 .head_bytes = lane.layout->head.size(),
                 .received_bytes = lane.upload ? lane.upload->received_bytes : 0,
                 .time_left = std::chrono::duration_cast<base::Duration>(
                     queue_.deadline_of(*person) - now.steady),
                 .refusals = person->turn->refusals,
                 .is_by_hand = person->works_by_hand};
  }
  return view;
}

View TurnScheduler::look(Participant caller, Now now) const {
  const Queue::Person* const person = queue_.find(caller.id);
  if (person != nullptr) caller.session = person->session.value_or("");
  return view_of(caller, now);
}

base::Result<std::size_t> TurnScheduler::find_turn(const Participant& caller, const TurnName& name,
                                                   Now now) {
  const Queue::Person* const person = queue_.find(caller.id);
  if (person == nullptr || !person->is_in(caller.session) || !person->turn ||
      person->turn->is_checking || !record_.is_open(now.wall)) {
    return not_your_turn(caller.id, now);
  }
  // Somebody who has not heard of this turn means an earlier one.
  if (name.circuit.empty() && !person->turn->is_known && person->lost_turns > 0)
    return not_your_turn(caller.id, now);
  const std::size_t circuit = person->turn->circuit;
  if (!name.circuit.empty() && (name.circuit != record_.circuits()[circuit].name ||
                                name.position != lanes_[circuit].layout->contribution_count + 1)) {
    return not_your_turn(caller.id, now);
  }
  queue_.touch(caller.id, now.steady);
  return circuit;
}

base::Status TurnScheduler::check_upload(const Participant& caller, UploadId upload, Now now) {
  ZKP_TRY(const std::size_t circuit, find_turn(caller, {}, now));
  const std::optional<Arrival>& current = lanes_[circuit].upload;
  return current && current->number == upload.number ? base::Status()
                                                     : not_your_turn(caller.id, now);
}

// Counts the error if it is the contributor's, and otherwise starts the turn again.
base::Error TurnScheduler::end_with(const std::string& contributor, const base::Error& error,
                                    Now now) {
  base::Error answer{base::ErrorCode::invalid_argument,
                     "the contribution was refused: " + error.message,
                     base::Reason::invalid_ceremony};
  if (error.code == base::ErrorCode::invalid_argument ||
      error.code == base::ErrorCode::failed_precondition) {
    effects_.emplace_back(EndOfTurn{"A contribution was refused", contributor,
                                    queue_.find(contributor)->name, error.message});
    queue_.refuse(contributor, answer.message);
  } else {
    answer = base::Error{base::ErrorCode::unavailable, error.message}.with_text_for_clients(
        "the coordinator cannot store the contribution now. It stays your turn, so send it again");
    queue_.repeat(contributor, now.steady);
  }
  advance(now);
  effects_.emplace_back(Wake{contributor});
  return answer;
}

base::Result<TurnScheduler::UploadId> TurnScheduler::begin_part(const Participant& caller,
                                                                const TurnName& name,
                                                                turns::ByteRange whole, Now now) {
  ZKP_TRY(const std::size_t circuit, find_turn(caller, name, now));
  Lane& lane = lanes_[circuit];
  const turns::ByteRange sizes = lane.layout->file_sizes;
  if (whole.size == 0)
    return end_with(caller.id, {base::ErrorCode::invalid_argument, "the file is empty"}, now);
  if (whole.size > sizes.offset + sizes.size + kSlackBytes) {
    const std::string file =
        FileNames(record_.beginning(), circuit).after(lane.layout->contribution_count);
    return end_with(
        caller.id,
        {base::ErrorCode::invalid_argument,
         fmt::format("the file was not made from {}, because it has {} bytes instead of about {}",
                     file, whole.size, sizes.offset)},
        now);
  }
  if (whole.offset == 0) {
    discard_upload(circuit);
    lane.upload = Arrival{++upload_count_, queue_.holder_of(circuit)->turn->number, whole.size};
  }
  if (!lane.upload || lane.upload->size_bytes != whole.size ||
      lane.upload->received_bytes != whole.offset) {
    return base::Error{base::ErrorCode::conflict,
                       fmt::format("the upload continues at the offset {}",
                                   lane.upload ? lane.upload->received_bytes : 0)};
  }
  return UploadId{circuit, lane.upload->number};
}

base::Status TurnScheduler::note_progress(const Participant& caller, UploadId upload,
                                          std::uint64_t received_bytes, const base::Status& stored,
                                          Now now) {
  // The bytes count even if the caller may not go on, because another request can continue them.
  std::optional<Arrival>& current = lanes_[upload.circuit].upload;
  if (current && current->number == upload.number) current->received_bytes = received_bytes;
  ZKP_CHECK(check_upload(caller, upload, now));
  if (stored.ok() || stored.error().code == base::ErrorCode::conflict) return stored;
  return end_with(caller.id, stored.error(), now);
}

base::Result<TurnScheduler::Check> TurnScheduler::begin_check(const Participant& caller,
                                                              UploadId upload, Now now) {
  ZKP_CHECK(check_upload(caller, upload, now));
  queue_.begin_check(caller.id);
  effects_.emplace_back(Wake{caller.id});
  const Queue::Person& person = *queue_.find(caller.id);
  return Check{
      {.circuit = record_.circuits()[upload.circuit].name,
       .position = lanes_[upload.circuit].layout->contribution_count + 1,
       .name = person.name,
       .contributor = caller.id},
      upload.circuit,
      person.turn->number,
      lanes_[upload.circuit].upload->size_bytes == lanes_[upload.circuit].layout->response_bytes};
}

base::Status TurnScheduler::end_check(const Check& check, const base::Status& outcome, Now now) {
  if (outcome.ok()) {
    advance(now);
    return {};
  }
  const Queue::Person* const holder = queue_.holder_of(check.circuit);
  if (holder == nullptr || holder->turn->number != check.turn)
    return not_your_turn(check.claim.contributor, now);
  const base::Error error = end_with(check.claim.contributor, outcome.error(), now);
  return record_.is_open(now.wall) ? error : not_your_turn(check.claim.contributor, now);
}

}  // namespace zkp::ceremony::server
