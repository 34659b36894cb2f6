#include "services/ceremony/server/coordinator.h"

#include <fmt/format.h>

#include "base/hex.h"
#include "base/log/log.h"
#include "base/os/folder.h"
#include "services/ceremony/server/saved_queue.h"

namespace zkp::services::ceremony::server {
namespace {

using std::chrono::steady_clock;

// A phone on a slow network needs about a third of this.
Queue::TimeLimits time_limits_of(const Circuit& circuit) {
  const auto time_for = [](std::uint64_t bytes) { return std::chrono::seconds(10 * bytes >> 20); };
  return {.by_program = std::chrono::minutes(2) + time_for(circuit.start.point_bytes),
          .by_hand = std::chrono::minutes(10) + time_for(circuit.first.size_bytes)};
}

base::Error not_your_turn() {
  return {base::ErrorCode::conflict, "this is not your turn, or no longer: ask for one"};
}

}  // namespace

Coordinator::Coordinator(Folder& folder, const prover::tools::ceremony::Turns& turns,
                         Queue::Options options, const prover::Job& job)
    : folder_(folder),
      turns_(turns),
      job_(job),
      silence_(options.silence),
      queue_(std::move(options)),
      lanes_(folder.record().circuits().size()) {}

base::Result<std::unique_ptr<Coordinator>> Coordinator::open(Folder& folder, const Options& options,
                                                             const prover::Job& job) {
  const Record& record = folder.record();
  ZKP_TRY(const auto* hosting, hosting_of(record.beginning()));
  Queue::Options queue{
      .circuits = {}, .silence = options.silence, .max_waiting = options.max_waiting};
  for (const Circuit& circuit : record.circuits()) {
    queue.circuits.push_back(options.turn_time
                                 ? Queue::TimeLimits{*options.turn_time, *options.turn_time}
                                 : time_limits_of(circuit));
  }
  std::unique_ptr<Coordinator> coordinator(
      new Coordinator(folder, hosting->turns(record.beginning().phase), std::move(queue), job));
  ZKP_TRY(const Folder::Lock lock, folder.lock());
  ZKP_CHECK(base::remove_unfinished_files(folder.public_path()));
  ZKP_CHECK(coordinator->follow_record(lock));
  coordinator->restore_queue();
  return coordinator;
}

std::filesystem::path Coordinator::file_path(std::size_t circuit, std::size_t contributions) const {
  return folder_.public_path() /
         FileNames(folder_.record().beginning(), circuit).after(contributions);
}

std::vector<bool> Coordinator::needs_of(const std::string& contributor) const {
  std::vector<bool> needs(lanes_.size(), true);
  for (const Entry* entry : folder_.record().contributions_of(contributor)) {
    needs[folder_.record().find_circuit(entry->as<Contribution>()->circuit).value()] = false;
  }
  return needs;
}

base::Status Coordinator::follow_record(const Folder::Lock& lock) {
  ZKP_CHECK(folder_.refresh(lock));
  const Record& record = folder_.record();
  for (std::size_t circuit = 0; circuit < lanes_.size(); ++circuit) {
    const std::size_t count = record.contributions_to(circuit).size();
    if (lanes_[circuit].layout && lanes_[circuit].layout->contribution_count == count) continue;
    const std::filesystem::path path = file_path(circuit, count);
    ZKP_TRY(const auto mapped, base::MappedFile::open(path));
    ZKP_TRY(auto file, base::File::open(path));
    const auto start = turns_.start_of(mapped.bytes());
    auto layout = turns_.layout_of(mapped.bytes());
    if (!start.ok() || start->hash != record.circuits()[circuit].start.hash || !layout.ok() ||
        layout->contribution_count != count) {
      return base::Error{base::ErrorCode::data_loss,
                         path.string() + ": it is not the file that the record names"};
    }
    lanes_[circuit] = {std::make_shared<prover::tools::ceremony::TurnLayout>(*std::move(layout)),
                       std::make_shared<base::File>(std::move(file))};
    // The latest file proves all contributions, so the one before it is not needed.
    if (count > 1) base::remove_name(file_path(circuit, count - 1));
    const Queue::Person* const holder = queue_.holder_of(circuit);
    if (holder == nullptr) continue;
    const std::string id = holder->id;
    if (needs_of(id)[circuit]) {
      queue_.repeat(id, steady_clock::now());
    } else {
      queue_.complete(id, steady_clock::now());
    }
    wake(id);
  }
  return {};
}

// The lock is not free while a contribution is saved, or while another command changes the record.
void Coordinator::follow_other_commands() {
  const auto lock = folder_.lock({});
  const base::Status followed = lock.ok() ? follow_record(*lock) : base::Status();
  if (!followed.ok() &&
      std::exchange(logged_failure_, followed.error().message) != followed.error().message) {
    base::log_error("No contribution can be accepted: {}", followed.error().message);
  }
}

void Coordinator::advance() {
  const bool is_open = folder_.record().is_open(base::SystemClock().now());
  if (std::exchange(was_open_, is_open) != is_open) {
    base::log_info("The ceremony {} contributions", is_open ? "accepts" : "accepts no more");
    for (const auto& [id, call] : std::exchange(waiting_, {})) call();
  }
  for (const std::string& id : queue_.advance(steady_clock::now())) {
    const Queue::Person* const person = queue_.find(id);
    if (person != nullptr && !person->turn) {
      base::log_info({{"contributor", id}, {"name", person->name}, {"problem", person->problem}},
                     "A turn was lost");
    }
    wake(id);
  }
  for (std::size_t circuit = 0; circuit < lanes_.size(); ++circuit) {
    const Queue::Person* const holder = queue_.holder_of(circuit);
    std::shared_ptr<Upload>& upload = lanes_[circuit].upload;
    if (upload && (holder == nullptr || holder->turn->number != upload->turn())) {
      std::exchange(upload, {})->discard();
    }
  }
}

void Coordinator::wake(const std::string& contributor) {
  if (auto call = waiting_.extract(contributor)) call.mapped()();
}

void Coordinator::wake_all() {
  const std::lock_guard lock(mutex_);
  for (const auto& [id, call] : std::exchange(waiting_, {})) call();
}

void Coordinator::tick() {
  const std::lock_guard lock(mutex_);
  follow_other_commands();
  advance();
  std::erase_if(waiting_, [&](const auto& item) { return queue_.find(item.first) == nullptr; });
}

void Coordinator::end_turns_unless(const std::function<bool(const std::string&)>& is_admitted) {
  const std::lock_guard lock(mutex_);
  for (std::size_t circuit = 0; circuit < lanes_.size(); ++circuit) {
    const Queue::Person* const holder = queue_.holder_of(circuit);
    if (holder == nullptr || holder->turn->is_checking || is_admitted(holder->id)) continue;
    base::log_info({{"contributor", holder->id}, {"name", holder->name}},
                   "A turn has ended, because its invitation was revoked");
    queue_.leave(holder->id);
    wake(holder->id);
  }
}

void Coordinator::save_queue() {
  SavedQueue queue;
  {
    const std::lock_guard lock(mutex_);
    for (const Queue::Person* person : queue_.present(steady_clock::now())) {
      queue.push_back(
          {person->id, person->turn ? std::optional(person->turn->circuit) : std::nullopt});
    }
  }
  // A queue that cannot be saved only changes its order at a restart.
  if (std::string text = text_of(queue);
      text != saved_queue_ &&
      base::write_file(folder_.private_path() / kQueueFile, base::as_bytes(text)).ok()) {
    saved_queue_ = std::move(text);
  }
}

void Coordinator::restore_queue() {
  const SavedQueue queue = read_saved_queue(folder_.private_path());
  saved_queue_ = text_of(queue);
  for (const auto& [id, circuit] : queue) {
    queue_.restore(id, needs_of(id), circuit < lanes_.size() ? circuit : std::nullopt,
                   steady_clock::now());
  }
}

nlohmann::ordered_json Coordinator::status() {
  const std::lock_guard lock(mutex_);
  follow_other_commands();
  nlohmann::ordered_json status = status_json(folder_.record(), base::SystemClock().now());
  status["waiting"] = queue_.present(steady_clock::now()).size();
  return status;
}

std::uint64_t Coordinator::record_bytes() {
  const std::lock_guard lock(mutex_);
  follow_other_commands();
  return folder_.record_bytes();
}

base::Result<View> Coordinator::visit(const Caller& caller, const VisitRequest& request,
                                      std::function<void()> call) {
  const std::lock_guard lock(mutex_);
  if (!request.after) follow_other_commands();
  std::vector<bool> needs = needs_of(caller.id);
  if (std::ranges::count(needs, true) == 0 ||
      !folder_.record().is_open(base::SystemClock().now())) {
    return view_of(caller);
  }
  const Record::Entries earlier = folder_.record().contributions_of(caller.id);
  const std::string& name = !earlier.empty()            ? earlier[0]->as<Contribution>()->name
                            : caller.fixed_name.empty() ? request.name
                                                        : caller.fixed_name;
  ZKP_CHECK(queue_.visit(
      {caller.id, name, caller.session, request.works_by_hand || caller.session.empty(),
       /*is_first=*/!request.after, std::move(needs)},
      steady_clock::now()));
  advance();
  queue_.touch(caller.id, steady_clock::now());
  wake(caller.id);
  waiting_[caller.id] = std::move(call);
  return view_of(caller);
}

View Coordinator::view(const Caller& caller) {
  const std::lock_guard lock(mutex_);
  return view_of(caller);
}

View Coordinator::view_of(const Caller& caller) const {
  const Record& record = folder_.record();
  const Record::Entries own = record.contributions_of(caller.id);
  View view{.entries = {own.begin(), own.end()},
            .announcement = record.announcement(),
            .silence = silence_};
  const Queue::Person* const person = queue_.find(caller.id);
  if (own.size() == lanes_.size()) {
    view.state = View::State::done;
  } else if (!record.is_open(base::SystemClock().now())) {
    view.state = View::State::closed;
  } else if (person != nullptr && person->session == caller.session) {
    view.name = person->name;
    view.problem = person->problem;
    view.lost_turns = person->lost_turns;
    if (!person->turn) view.place = queue_.place_of(*person, steady_clock::now());
    if (!person->turn) return view;
    const Lane& lane = lanes_[person->turn->circuit];
    const FileNames names(record.beginning(), person->turn->circuit);
    view.state = person->turn->is_checking ? View::State::checking : View::State::turn;
    view.turn = {.name = {names.stem, lane.layout->contribution_count + 1},
                 .number = person->turn->number,
                 .file = names.after(lane.layout->contribution_count),
                 .head_bytes = lane.layout->head.size(),
                 .received_bytes = lane.upload ? lane.upload->received_bytes() : 0,
                 .time_left = std::chrono::duration_cast<base::Duration>(
                     queue_.deadline_of(*person) - steady_clock::now())};
  }
  return view;
}

void Coordinator::leave(const Caller& caller) {
  const std::lock_guard lock(mutex_);
  const Queue::Person* const person = queue_.find(caller.id);
  if (person == nullptr || person->session != caller.session) return;
  queue_.leave(caller.id);
  advance();
}

base::Result<const Queue::Person*> Coordinator::find_turn(const Caller& caller,
                                                          const TurnName& name) {
  const Queue::Person* const person = queue_.find(caller.id);
  if (person == nullptr || person->session != caller.session || !person->turn ||
      person->turn->is_checking || !folder_.record().is_open(base::SystemClock().now())) {
    return not_your_turn();
  }
  const std::size_t circuit = person->turn->circuit;
  if (!name.circuit.empty() && (name.circuit != folder_.record().circuits()[circuit].name ||
                                name.position != lanes_[circuit].layout->contribution_count + 1)) {
    return not_your_turn();
  }
  queue_.touch(caller.id, steady_clock::now());
  return person;
}

base::Result<const Queue::Person*> Coordinator::find_turn(const Caller& caller,
                                                          const Upload& upload) {
  ZKP_TRY(const Queue::Person* person, find_turn(caller, TurnName()));
  if (lanes_[person->turn->circuit].upload.get() != &upload) return not_your_turn();
  return person;
}

base::Result<Content> Coordinator::challenge(const Caller& caller, const TurnName& name) {
  const std::lock_guard lock(mutex_);
  ZKP_TRY(const Queue::Person* person, find_turn(caller, name));
  const Lane& lane = lanes_[person->turn->circuit];
  return Content{{lane.layout, &lane.layout->head}, lane.file, lane.layout->points};
}

// Ends the turn if the error is the contributor's, and otherwise starts it again.
base::Error Coordinator::end_with(const Queue::Person& person, const base::Error& error) {
  const std::string id = person.id;
  base::Error answer{base::ErrorCode::invalid_argument,
                     "the contribution was refused: " + error.message,
                     base::Reason::invalid_ceremony};
  if (error.code == base::ErrorCode::invalid_argument ||
      error.code == base::ErrorCode::failed_precondition) {
    base::log_info({{"contributor", id}, {"name", person.name}, {"problem", error.message}},
                   "A contribution was refused");
    queue_.refuse(id, answer.message);
  } else {
    answer = base::Error{base::ErrorCode::unavailable, error.message}.with_text_for_clients(
        "the coordinator cannot store the contribution now. It stays your turn, so send it again");
    queue_.repeat(id, steady_clock::now());
  }
  advance();
  wake(id);
  return answer;
}

base::Result<std::shared_ptr<Upload>> Coordinator::begin_part(const Caller& caller,
                                                              const TurnName& name,
                                                              ByteRange whole) {
  const std::lock_guard lock(mutex_);
  ZKP_TRY(const Queue::Person* person, find_turn(caller, name));
  Lane& lane = lanes_[person->turn->circuit];
  const ByteRange sizes = lane.layout->file_sizes;
  if (whole.size != lane.layout->response_bytes && whole.size - sizes.offset >= sizes.size) {
    const std::string file =
        file_path(person->turn->circuit, lane.layout->contribution_count).filename();
    return end_with(
        *person,
        {base::ErrorCode::invalid_argument,
         fmt::format("it has {} bytes, but {} with one more contribution has {} to {}. Send "
                     "the file that your program has made from it, uncompressed",
                     whole.size, file, sizes.offset, sizes.offset + sizes.size - 1)});
  }
  if (whole.offset == 0) {
    if (lane.upload) std::exchange(lane.upload, {})->discard();
    auto file = base::NewFile::create_unnamed(folder_.private_path());
    if (!file.ok()) return end_with(*person, file.error());
    lane.upload = std::make_shared<Upload>(*std::move(file), person->turn->number, whole.size);
  }
  if (!lane.upload || lane.upload->size_bytes() != whole.size ||
      lane.upload->received_bytes() != whole.offset) {
    return base::Error{base::ErrorCode::conflict,
                       fmt::format("the upload continues at the offset {}",
                                   lane.upload ? lane.upload->received_bytes() : 0)};
  }
  return lane.upload;
}

base::Status Coordinator::note_progress(const Caller& caller, const Upload& upload,
                                        const base::Status& stored) {
  const std::lock_guard lock(mutex_);
  ZKP_TRY(const Queue::Person* person, find_turn(caller, upload));
  return stored.ok() || stored.error().code == base::ErrorCode::conflict
             ? stored
             : end_with(*person, stored.error());
}

base::Status Coordinator::begin_check(const Caller& caller, const Upload& upload) {
  const std::lock_guard lock(mutex_);
  ZKP_CHECK(find_turn(caller, upload));
  queue_.begin_check(caller.id);
  wake(caller.id);
  return {};
}

base::Status Coordinator::accept(const Contribution& claim, std::size_t circuit,
                                 const Upload& upload) {
  std::unique_lock state(mutex_);
  const std::filesystem::path path = file_path(circuit, claim.position - 1),
                              next_path = file_path(circuit, claim.position);
  state.unlock();
  ZKP_TRY(const auto file, base::MappedFile::open(path));
  ZKP_TRY(const auto uploaded, upload.map());
  ZKP_TRY(auto next, base::NewFile::create_unlisted(next_path, base::kPublicFileMode));
  ZKP_TRY(const auto accepted,
          turns_.accept({file.bytes(), uploaded.bytes(), claim.name}, next, job_, kPieces));
  Contribution contribution = claim;
  contribution.hash = base::to_hex(accepted.hash);
  contribution.delta_g2 = base::to_hex(accepted.delta_g2);

  ZKP_TRY(const Folder::Lock lock, folder_.lock());
  state.lock();
  ZKP_CHECK(folder_.refresh(lock));
  ZKP_TRY(const Entry entry, folder_.sign(lock, contribution, base::SystemClock().now()));
  state.unlock();
  ZKP_CHECK(next.save());
  ZKP_CHECK(folder_.write(lock, entry));
  state.lock();
  return follow_record(lock);
}

base::Status Coordinator::check(const Caller& caller, const Upload& upload) {
  const auto began = steady_clock::now();
  std::unique_lock state(mutex_);
  const Queue::Turn turn = queue_.find(caller.id)->turn.value();
  const Contribution claim{.circuit = folder_.record().circuits()[turn.circuit].name,
                           .position = lanes_[turn.circuit].layout->contribution_count + 1,
                           .name = queue_.find(caller.id)->name,
                           .contributor = caller.id};
  state.unlock();
  const base::Status accepted = accept(claim, turn.circuit, upload);
  state.lock();
  if (!accepted.ok()) {
    const Queue::Person* const person = queue_.find(caller.id);
    const bool has_turn = person != nullptr && person->turn && person->turn->number == turn.number;
    const base::Error error = has_turn ? end_with(*person, accepted.error()) : not_your_turn();
    return folder_.record().is_open(base::SystemClock().now()) ? error : not_your_turn();
  }
  advance();
  const std::chrono::duration<double, std::milli> time = steady_clock::now() - began;
  base::log_info({{"circuit", claim.circuit},
                  {"position", claim.position},
                  {"name", claim.name},
                  {"check_ms", time.count()}},
                 "A contribution was accepted");
  return {};
}

}  // namespace zkp::services::ceremony::server
