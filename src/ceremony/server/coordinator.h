#pragma once

#include <functional>
#include <memory>
#include <mutex>

#include "ceremony/folder.h"
#include "ceremony/server/transfers.h"
#include "ceremony/server/turn_scheduler.h"

namespace zkp::ceremony::server {

// Connects a TurnScheduler with the ceremony's folder, the clocks and the requests that wait. It
// decides nothing itself, so turn_scheduler.h describes the functions and their errors. It is
// thread-safe. Only check() and save_queue() block.
class CeremonyCoordinator {
 public:
  // Fails with data_loss if a file is not what the record says.
  // REQUIRES: no other coordinator has the folder, and the arguments outlive the result.
  static base::Result<std::unique_ptr<CeremonyCoordinator>> open(
      Folder& folder, const TurnScheduler::Options& options, const prover::Job& job);

  // Reads what other commands have added to the record, and moves the queue on.
  void tick();
  void end_turns_unless(const std::function<bool(const std::string&)>& is_admitted);
  // Writes the order of the queue if that has changed, for the next process.
  void save_queue();

  [[nodiscard]] nlohmann::ordered_json status();
  // Returns the part of the record that is surely on disk.
  [[nodiscard]] std::uint64_t record_bytes();

  // `wake` is called at most once, when there may be news. It must be quick, and must not call the
  // coordinator.
  base::Result<View> visit(const Participant& caller, const VisitRequest& request,
                           std::function<void()> wake);
  [[nodiscard]] View view(const Participant& caller);
  void leave(const Participant& caller);
  void wake_all();

  base::Result<Content> challenge(const Participant& caller, const TurnName& name);
  base::Result<std::shared_ptr<TurnUpload>> begin_part(const Participant& caller,
                                                       const TurnName& name, ByteRange whole);
  base::Status note_progress(const Participant& caller, const TurnUpload& upload,
                             const base::Status& stored);
  base::Result<TurnScheduler::Check> begin_check(const Participant& caller,
                                                 const TurnUpload& upload);
  // Checks the upload, and returns once the contribution is on disk.
  // REQUIRES: no other check is running.
  base::Status check(const TurnScheduler::Check& check, const TurnUpload& upload);

 private:
  using Now = TurnScheduler::Now;
  // The latest file of a circuit, and what is arriving for it.
  struct Files {
    std::shared_ptr<const base::File> latest;
    std::shared_ptr<TurnUpload> upload;
  };

  CeremonyCoordinator(Folder& folder, const turns::Turns& turns,
                      const TurnScheduler::Options& options, const prover::Job& job);

  // Calls event(now) with mutex_ locked, carries out its effects, and returns its result.
  template <class Event>
  auto step(const Event& event);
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
  std::vector<Files> files_;
  std::unordered_map<std::string, std::function<void()>> waiting_;
  std::string logged_failure_, saved_queue_;
};

}  // namespace zkp::ceremony::server
