#pragma once

#include <functional>
#include <memory>
#include <mutex>

#include "ceremony/folder.h"
#include "ceremony/server/key_keeper.h"
#include "ceremony/server/transfers.h"
#include "ceremony/server/turn_scheduler.h"

namespace zkp::ceremony::server {

// Connects a TurnScheduler with the ceremony's folder, the clocks and the requests that wait. It
// decides nothing itself, so turn_scheduler.h describes the functions and their errors. It is
// thread-safe. Only the functions that say so block.
class CeremonyCoordinator {
 public:
  // Fails with data_loss if a file is not what the record says.
  // REQUIRES: no other coordinator has the folder, and the arguments outlive the result.
  static base::Result<std::unique_ptr<CeremonyCoordinator>> open(
      Folder& folder, const TurnScheduler::Options& options, const prover::Job& job);

  // Reads what other commands have added to the record, and moves the queue on.
  void tick();
  void end_turns_unless(const std::function<bool(const std::string&)>& is_admitted);
  // Writes the order of the queue if that has changed, for the next process. It blocks.
  void save_queue();
  // These look for damage, and mend it. They block. The first fails with unavailable if the circuit's
  // latest key is lost, and succeeds for any other name.
  base::Status check_before_sending(const std::filesystem::path& file);
  void check_keys();
  void check_record();
  void check_starting_files();  // It only logs their damage.

  [[nodiscard]] nlohmann::ordered_json status();
  // Returns the part of the record that is surely on disk.
  [[nodiscard]] std::uint64_t record_bytes();
  // Returns what verdict_json() does. It blocks.
  [[nodiscard]] std::string judge(std::string_view receipt);

  // `wake` is called at most once, when there may be news. It must be quick, and must not call the
  // coordinator.
  base::Result<View> visit(const Participant& caller, const VisitRequest& request,
                           std::function<void()> wake);
  [[nodiscard]] View view(const Participant& caller);
  [[nodiscard]] View look(const Participant& caller);
  void leave(const Participant& caller);
  void wake_all();

  base::Result<Content> challenge(const Participant& caller, const TurnName& name);
  base::Result<std::shared_ptr<TurnUpload>> begin_part(const Participant& caller,
                                                       const TurnName& name, ByteRange whole);
  base::Status note_progress(const Participant& caller, const TurnUpload& upload,
                             const base::Status& stored);
  base::Result<TurnScheduler::Check> begin_check(const Participant& caller,
                                                 const TurnUpload& upload);
  // Checks the upload, and blocks until the contribution is on disk.
  // REQUIRES: no other check is running.
  base::Status check(const TurnScheduler::Check& check, const TurnUpload& upload);

 private:
  using Now = TurnScheduler::Now;

  CeremonyCoordinator(Folder& folder, const turns::Turns& turns,
                      const TurnScheduler::Options& options, const prover::Job& job);

  // Calls event(now) with mutex_ locked, carries out its effects, and returns its result.
  template <class Event>
  auto step(const Event& event);
  [[nodiscard]] LatestKey latest_key(std::size_t circuit, std::size_t further = 0);
  base::Result<Contribution> write_next_key(const TurnScheduler::Check& check,
                                            base::ByteView upload, base::NewFile& next);
  base::Status accept(const TurnScheduler::Check& check, const TurnUpload& upload);
  [[nodiscard]] std::filesystem::path file_path(std::size_t circuit,
                                                std::size_t contributions) const;

  // These require that mutex_ is locked.
  void carry_out_effects();
  void wake_waiting();
  base::Status follow_record(const Folder::Lock& lock, Now now);
  void follow_other_commands(Now now);

  Folder& folder_;
  const Beginning& beginning_;  // Unlike the rest of the record, it may be read without mutex_.
  const turns::Turns& turns_;
  const prover::Job& job_;
  std::mutex mutex_;
  TurnScheduler scheduler_;
  KeyKeeper keeper_;
  std::vector<std::shared_ptr<TurnUpload>> uploads_;  // What is arriving for each circuit.
  std::unordered_map<std::string, std::function<void()>> waiting_;
  std::string logged_failure_, saved_queue_;
  // Anybody may ask for a verdict, so that has its own copy of the record, and delays no turn.
  std::mutex judge_mutex_;
  Record judged_record_;
};

}  // namespace zkp::ceremony::server
