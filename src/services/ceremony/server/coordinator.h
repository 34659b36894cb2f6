#pragma once

#include <functional>
#include <memory>
#include <mutex>

#include "services/ceremony/folder.h"
#include "services/ceremony/server/admission.h"
#include "services/ceremony/server/downloads.h"
#include "services/ceremony/server/messages.h"
#include "services/ceremony/server/queue.h"
#include "services/ceremony/server/upload.h"

namespace zkp::services::ceremony::server {

// Holds a ceremony: it gives out turns, checks what comes back, and adds that to the folder. The
// record is the truth, and the queue follows it, so a crash at any moment loses only work that has
// no receipt. It is thread-safe. Only check() and save_queue() block.
//
// The functions for a turn fail with conflict if the caller does not have that turn, with
// invalid_argument if the upload is wrong, which ends the turn, and with unavailable if the disk
// fails, after which the turn starts again.
class Coordinator {
 public:
  struct Options {
    base::Duration silence = std::chrono::seconds(60);
    std::optional<base::Duration> turn_time = {};  // By default, it follows from the sizes.
    std::size_t max_waiting = 2000;
  };

  // Fails with data_loss if a file is not what the record says.
  // REQUIRES: no other coordinator has the folder, and the arguments outlive the result.
  static base::Result<std::unique_ptr<Coordinator>> open(Folder& folder, const Options& options,
                                                         const prover::Job& job);

  // Reads what other commands have added to the record, and moves the queue on.
  void tick();
  // Takes the turns away from contributors who are no longer admitted.
  void end_turns_unless(const std::function<bool(const std::string&)>& is_admitted);
  // Writes the order of the queue if that has changed, for the next process.
  void save_queue();

  [[nodiscard]] nlohmann::ordered_json status();
  // Returns the part of the record that is surely on disk.
  [[nodiscard]] std::uint64_t record_bytes();

  // Joins the queue or stays in it. `wake` is called at most once, when there may be news. It must
  // be quick, and must not call the coordinator. Fails like Queue::visit().
  base::Result<View> visit(const Caller& caller, const VisitRequest& request,
                           std::function<void()> wake);
  [[nodiscard]] View view(const Caller& caller);
  void leave(const Caller& caller);
  void wake_all();

  base::Result<Content> challenge(const Caller& caller, const TurnName& name);
  // Returns the upload that a part belongs to. `whole` has the offset of the part, and the size of
  // all parts together. The offset 0 starts the upload again.
  base::Result<std::shared_ptr<Upload>> begin_part(const Caller& caller, const TurnName& name,
                                                   ByteRange whole);
  // Notes that more bytes have arrived. `stored` says whether the upload could take them.
  base::Status note_progress(const Caller& caller, const Upload& upload,
                             const base::Status& stored);
  // REQUIRES: the upload is complete.
  base::Status begin_check(const Caller& caller, const Upload& upload);
  // Checks the upload, and returns once the contribution is on disk.
  // REQUIRES: begin_check() has succeeded, and no other check is running.
  base::Status check(const Caller& caller, const Upload& upload);

 private:
  // The latest file of a circuit, and what is arriving for it.
  struct Lane {
    std::shared_ptr<const prover::tools::ceremony::TurnLayout> layout;
    std::shared_ptr<const base::File> file;
    std::shared_ptr<Upload> upload = {};
  };

  Coordinator(Folder& folder, const prover::tools::ceremony::Turns& turns, Queue::Options options,
              const prover::Job& job);

  // All private functions but accept() require that mutex_ is locked.
  base::Status accept(const Contribution& claim, std::size_t circuit, const Upload& upload);
  [[nodiscard]] std::filesystem::path file_path(std::size_t circuit,
                                                std::size_t contributions) const;
  [[nodiscard]] std::vector<bool> needs_of(const std::string& contributor) const;
  base::Status follow_record(const Folder::Lock& lock);
  void follow_other_commands();
  void advance();
  void wake(const std::string& contributor);
  void restore_queue();
  base::Result<const Queue::Person*> find_turn(const Caller& caller, const TurnName& name);
  base::Result<const Queue::Person*> find_turn(const Caller& caller, const Upload& upload);
  base::Error end_with(const Queue::Person& person, const base::Error& error);
  [[nodiscard]] View view_of(const Caller& caller) const;

  Folder& folder_;
  const prover::tools::ceremony::Turns& turns_;
  const prover::Job& job_;
  const base::Duration silence_;
  std::mutex mutex_;
  Queue queue_;
  std::vector<Lane> lanes_;
  std::unordered_map<std::string, std::function<void()>> waiting_;
  bool was_open_ = true;
  std::string logged_failure_, saved_queue_;
};

}  // namespace zkp::services::ceremony::server
