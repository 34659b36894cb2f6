#include "ceremony/server/coordinator.h"

#include <future>

#include "base/hex.h"
#include "base/log/log.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"
#include "ceremony/record/verdict.h"
#include "ceremony/starting_files.h"
#include "files/kind.h"

namespace zkp::ceremony::server {
namespace {

base::Error lost_key() {
  return {base::ErrorCode::unavailable,
          "a key of the coordinator is damaged, and waits for the organiser"};
}

// People choose the wrong file in a dialog.
base::Status check_kind(base::ByteView upload, Phase phase) {
  const files::Kind found = files::kind_of(upload),
                    wanted = phase == Phase::key ? files::Kind::zkey : files::Kind::ptau;
  if (found == wanted) return {};
  if (found == files::Kind::bellman_parameters) return files::wrong_kind(found, wanted);
  return base::Error{base::ErrorCode::invalid_argument,
                     fmt::format("this is {}. Send {} as your program has written it",
                                 files::describe(found), files::describe(wanted))};
}

}  // namespace

CeremonyCoordinator::CeremonyCoordinator(Folder& folder, const turns::Turns& turns,
                                         const TurnScheduler::Options& options,
                                         const prover::Job& job)
    : folder_(folder),
      beginning_(folder.record().beginning()),
      turns_(turns),
      job_(job),
      scheduler_(folder.record(), options),
      keeper_(
          beginning_.circuits.size(), [this](std::size_t circuit) { return latest_key(circuit); },
          job),
      uploads_(beginning_.circuits.size()) {}

template <class Event>
auto CeremonyCoordinator::step(const Event& event) {
  const std::lock_guard lock(mutex_);
  const Now now{std::chrono::steady_clock::now(), base::SystemClock().now()};
  if constexpr (std::is_void_v<decltype(event(now))>) {
    event(now);
    carry_out_effects();
  } else {
    auto result = event(now);
    carry_out_effects();
    return result;
  }
}

void CeremonyCoordinator::carry_out_effects() {
  for (const TurnScheduler::Effect& effect : scheduler_.take_effects()) {
    if (const auto* wake = std::get_if<TurnScheduler::Wake>(&effect)) {
      if (auto call = waiting_.extract(wake->contributor)) call.mapped()();
    } else if (const auto* change = std::get_if<TurnScheduler::OpenOrClose>(&effect)) {
      base::log_info("The ceremony {} contributions",
                     change->is_open ? "accepts" : "accepts no more");
      wake_waiting();
    } else if (const auto* discard = std::get_if<TurnScheduler::DiscardUpload>(&effect)) {
      if (const auto upload = std::exchange(uploads_[discard->circuit], {})) upload->discard();
    } else {
      const auto& end = std::get<TurnScheduler::EndOfTurn>(effect);
      base::log_info(
          {{"contributor", end.contributor}, {"name", end.name}, {"problem", end.problem}}, "{}",
          end.how);
    }
  }
}

void CeremonyCoordinator::wake_waiting() {
  for (const auto& [id, call] : std::exchange(waiting_, {})) call();
}

base::Result<std::unique_ptr<CeremonyCoordinator>> CeremonyCoordinator::open(
    Folder& folder, const TurnScheduler::Options& options, const prover::Job& job) {
  const Beginning& beginning = folder.record().beginning();
  ZKP_TRY(const auto* hosting, hosting_of(beginning));
  std::unique_ptr<CeremonyCoordinator> coordinator(
      new CeremonyCoordinator(folder, hosting->turns(beginning.phase), options, job));
  ZKP_TRY(const Folder::Lock lock, folder.lock());
  ZKP_CHECK(base::remove_unfinished_files(folder.public_path()));
  ZKP_CHECK(folder.refresh(lock));
  for (std::size_t circuit = 0; circuit < beginning.circuits.size(); ++circuit)
    ZKP_CHECK(coordinator->keeper_.check(circuit, KeyKeeper::When::now));
  const SavedQueue queue = read_saved_queue(folder.private_path());
  coordinator->saved_queue_ = text_of(queue);
  ZKP_CHECK(coordinator->step([&](Now now) -> base::Status {
    ZKP_CHECK(coordinator->follow_record(lock, now));
    coordinator->scheduler_.restore(queue, now);
    return {};
  }));
  return coordinator;
}

std::filesystem::path CeremonyCoordinator::file_path(std::size_t circuit,
                                                     std::size_t contributions) const {
  return folder_.public_path() / FileNames(beginning_, circuit).after(contributions);
}

base::Status CeremonyCoordinator::follow_record(const Folder::Lock& lock, Now now) {
  ZKP_CHECK(folder_.refresh(lock));
  for (std::size_t circuit = 0; circuit < uploads_.size(); ++circuit) {
    if (scheduler_.has_latest_file(circuit)) continue;
    const std::size_t count = folder_.record().contributions_to(circuit).size();
    const std::filesystem::path path = file_path(circuit, count);
    ZKP_TRY(const auto mapped, base::MappedFile::open(path));
    const auto start = turns_.start_of(mapped.bytes());
    auto layout = turns_.layout_of(mapped.bytes());
    if (!start.ok() || start->hash != beginning_.circuits[circuit].start.hash || !layout.ok() ||
        layout->contribution_count != count) {
      return base::Error{base::ErrorCode::data_loss,
                         path.string() + ": it is not the file that the record names"};
    }
    scheduler_.use_file(circuit, std::make_shared<TurnScheduler::Layout>(*std::move(layout)), now);
  }
  return {};
}

// The lock is not free while a contribution is saved, or while another command changes the record.
void CeremonyCoordinator::follow_other_commands(Now now) {
  const auto lock = folder_.lock({});
  const base::Status followed = lock.ok() ? follow_record(*lock, now) : base::Status();
  if (!followed.ok() &&
      std::exchange(logged_failure_, followed.error().message) != followed.error().message) {
    base::log_error("No contribution can be accepted: {}", followed.error().message);
  }
}

void CeremonyCoordinator::wake_all() {
  step([&](Now) { wake_waiting(); });
}

void CeremonyCoordinator::tick() {
  step([&](Now now) {
    follow_other_commands(now);
    scheduler_.advance(now);
    carry_out_effects();
    std::erase_if(waiting_, [&](const auto& item) { return !scheduler_.knows(item.first); });
  });
}

void CeremonyCoordinator::end_turns_unless(
    const std::function<bool(const std::string&)>& is_admitted) {
  step([&](Now) { scheduler_.end_turns_unless(is_admitted); });
}

void CeremonyCoordinator::save_queue() {
  std::string text = text_of(step([&](Now now) { return scheduler_.present(now); }));
  // A queue that cannot be saved only changes its order at a restart.
  if (text != saved_queue_ &&
      base::write_file(folder_.private_path() / kQueueFile, base::as_bytes(text)).ok()) {
    saved_queue_ = std::move(text);
  }
}

LatestKey CeremonyCoordinator::latest_key(std::size_t circuit, std::size_t further) {
  const std::lock_guard lock(mutex_);
  return LatestKey::of(folder_, circuit, further);
}

base::Status CeremonyCoordinator::check_before_sending(const std::filesystem::path& file) {
  for (std::size_t circuit = 0; circuit < uploads_.size(); ++circuit) {
    if (!file.filename().native().starts_with(beginning_.circuits[circuit].name) ||
        latest_key(circuit).published != file)
      continue;
    if (keeper_.check(circuit, KeyKeeper::When::if_changed).ok()) break;
    return lost_key();
  }
  return {};
}

void CeremonyCoordinator::check_keys() {
  for (std::size_t circuit = 0; circuit < uploads_.size(); ++circuit)
    (void)keeper_.check(circuit, KeyKeeper::When::if_due);  // It logs its findings.
}

void CeremonyCoordinator::check_starting_files() {
  for (const auto& [name, digest] : starting_files(beginning_)) {
    const std::filesystem::path path = folder_.public_path() / name;
    if (const auto is_sound = has_digest(path, digest, job_); is_sound.ok() && !*is_sound)
      base::log_error("{}", damaged_starting_file(path).message);
  }
}

void CeremonyCoordinator::check_record() {
  if (const auto lock = folder_.lock(); lock.ok()) folder_.mend_record(*lock);
}

std::string CeremonyCoordinator::judge(std::string_view receipt) {
  const std::lock_guard lock(judge_mutex_);
  const auto new_entries = [&](Now now) {
    follow_other_commands(now);
    const auto& entries = folder_.record().entries();
    return std::vector(entries.begin() + std::ssize(judged_record_.entries()), entries.end());
  };
  const std::optional<Fault> fault = judged_record_.extend(step(new_entries));
  ZKP_ASSERT(!fault);
  return verdict_json(receipt, judged_record_);
}

nlohmann::ordered_json CeremonyCoordinator::status() {
  return step([&](Now now) {
    follow_other_commands(now);
    nlohmann::ordered_json status = status_json(folder_.record(), scheduler_.settled(now));
    status["waiting"] = scheduler_.present(now).size();
    if (keeper_.has_lost_a_key()) status["state"] = "damaged";
    return status;
  });
}

std::uint64_t CeremonyCoordinator::record_bytes() {
  return step([&](Now now) {
    follow_other_commands(now);
    return folder_.record_bytes();
  });
}

base::Result<View> CeremonyCoordinator::visit(const Participant& caller,
                                              const VisitRequest& request,
                                              std::function<void()> wake) {
  return step([&](Now now) -> base::Result<View> {
    if (keeper_.has_lost_a_key()) return lost_key();  // Nobody is present, so nobody loses a turn.
    if (!request.after) follow_other_commands(now);
    ZKP_CHECK(scheduler_.visit(caller, request, now));
    carry_out_effects();  // The view has this news already, so it must not wake the new request.
    if (scheduler_.knows(caller.id)) waiting_[caller.id] = std::move(wake);
    return scheduler_.view_of(caller, now);
  });
}

View CeremonyCoordinator::view(const Participant& caller) {
  return step([&](Now now) { return scheduler_.view_of(caller, now); });
}

View CeremonyCoordinator::look(const Participant& caller) {
  return step([&](Now now) {
    follow_other_commands(now);
    return scheduler_.look(caller, now);
  });
}

void CeremonyCoordinator::leave(const Participant& caller) {
  step([&](Now now) { scheduler_.leave(caller, now); });
}

base::Result<Content> CeremonyCoordinator::challenge(const Participant& caller,
                                                     const TurnName& name) {
  return step([&](Now now) -> base::Result<Content> {
    ZKP_TRY(const std::size_t circuit, scheduler_.find_turn(caller, name, now));
    const auto& layout = scheduler_.layout_of(circuit);
    return Content{
        {layout, &layout->head}, file_path(circuit, layout->contribution_count), layout->points};
  });
}

base::Result<std::shared_ptr<TurnUpload>> CeremonyCoordinator::begin_part(const Participant& caller,
                                                                          const TurnName& name,
                                                                          ByteRange whole) {
  return step([&](Now now) -> base::Result<std::shared_ptr<TurnUpload>> {
    ZKP_TRY(const TurnScheduler::UploadId id, scheduler_.begin_part(caller, name, whole, now));
    carry_out_effects();  // A new upload has discarded the one before it.
    std::shared_ptr<TurnUpload>& upload = uploads_[id.circuit];
    if (upload) return upload;
    auto file = base::NewFile::create_unnamed(folder_.private_path());
    if (!file.ok()) return scheduler_.note_progress(caller, id, 0, file.error(), now).error();
    return upload = std::make_shared<TurnUpload>(*std::move(file), id, whole.size);
  });
}

base::Status CeremonyCoordinator::note_progress(const Participant& caller, const TurnUpload& upload,
                                                const base::Status& stored) {
  return step([&](Now now) {
    return scheduler_.note_progress(caller, upload.id(), upload.received_bytes(), stored, now);
  });
}

base::Result<TurnScheduler::Check> CeremonyCoordinator::begin_check(const Participant& caller,
                                                                    const TurnUpload& upload) {
  return step([&](Now now) { return scheduler_.begin_check(caller, upload.id(), now); });
}

// The next key would inherit damage under a new digest, and a refusal would blame the contributor for
// it. So the latest key is hashed after it was read.
base::Result<Contribution> CeremonyCoordinator::write_next_key(const TurnScheduler::Check& check,
                                                               base::ByteView upload,
                                                               base::NewFile& next) {
  ZKP_CHECK(keeper_.check(check.circuit, KeyKeeper::When::if_changed));
  const LatestKey latest = latest_key(check.circuit);
  ZKP_TRY(const auto file, base::MappedFile::open(latest.published));
  const auto accepted =
      turns_.accept({file.bytes(), upload, check.claim.name}, next, job_, kPieces);
  auto hashing = std::async(std::launch::async, [&] { return digest_of(file.bytes(), job_); });
  const auto write_spare = [&]() -> base::Result<FileDigest> {
    ZKP_CHECK(accepted);
    ZKP_TRY(const auto written, next.map());
    return latest_key(check.circuit, 1).write_spare(written.bytes(), job_);
  };
  const auto next_digest = write_spare();
  ZKP_TRY(const FileDigest digest, hashing.get());
  if (latest.digest && digest != *latest.digest) {
    (void)keeper_.check(check.circuit, KeyKeeper::When::now);
    return base::Error{base::ErrorCode::data_loss,
                       latest.published.string() + " was damaged during a turn"};
  }
  Contribution contribution = check.claim;
  ZKP_TRY(contribution.file, next_digest);
  contribution.hash = base::to_hex(accepted->hash);
  contribution.delta_g2 = base::to_hex(accepted->delta_g2);
  return contribution;
}

// The cryptography and the writes to the disk happen between the steps, so requests do not wait.
base::Status CeremonyCoordinator::accept(const TurnScheduler::Check& check,
                                         const TurnUpload& upload) {
  ZKP_TRY(const auto uploaded, upload.map());
  if (!check.is_response) ZKP_CHECK(check_kind(uploaded.bytes(), beginning_.phase));
  ZKP_TRY(auto next, base::NewFile::create_unlisted(file_path(check.circuit, check.claim.position),
                                                    base::kPublicFileMode));
  ZKP_TRY(const Contribution contribution, write_next_key(check, uploaded.bytes(), next));

  ZKP_TRY(const Folder::Lock lock, folder_.lock());
  const auto sign = [&](Now now) -> base::Result<Entry> {
    ZKP_CHECK(folder_.refresh(lock));
    return folder_.sign(lock, contribution, now.wall);
  };
  ZKP_TRY(const Entry entry, step(sign));
  ZKP_CHECK(next.save());
  ZKP_CHECK(folder_.write(lock, entry));
  return step([&](Now now) { return follow_record(lock, now); });
}

base::Status CeremonyCoordinator::check(const TurnScheduler::Check& check,
                                        const TurnUpload& upload) {
  const auto began = std::chrono::steady_clock::now();
  const base::Status outcome = accept(check, upload);
  if (outcome.ok()) keeper_.note_new_key(check.circuit);
  ZKP_CHECK(step([&](Now now) { return scheduler_.end_check(check, outcome, now); }));
  const std::chrono::duration<double, std::milli> time = std::chrono::steady_clock::now() - began;
  base::log_info({{"circuit", check.claim.circuit},
                  {"position", check.claim.position},
                  {"name", check.claim.name},
                  {"check_ms", time.count()}},
                 "A contribution was accepted");
  return {};
}

}  // namespace zkp::ceremony::server
