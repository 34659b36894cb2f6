#pragma once

#include <functional>
#include <memory>
#include <variant>

#include "ceremony/server/messages.h"
#include "ceremony/server/queue.h"
#include "ceremony/server/settled_time.h"

namespace zkp::ceremony::server {

// Makes all decisions of a ceremony's coordinator: who waits, whose turn it is, which upload belongs
// to it, and what a failure means. It does no I/O, reads no clock, and is not thread-safe. Each call
// is an event, and take_effects() says what has to be done because of it.
//
// The record is the truth, and this class only follows it. So a crash at any moment loses only work
// that has no receipt.
//
// The functions for a turn fail with conflict if the caller does not have that turn, with
// invalid_argument if the upload is wrong, after which another one may follow, and with unavailable
// if the disk has failed, after which the turn starts again.
class TurnScheduler {
 public:
  using Layout = turns::TurnLayout;

  struct Options {
    base::Duration silence = std::chrono::seconds(60);
    std::optional<base::Duration> turn_time = {};  // By default, it follows from the sizes.
    std::size_t max_waiting = 2000;
  };
  // The time of an event. Turns follow the steady clock, and the announced end the wall clock.
  struct Now {
    Queue::Time steady;
    base::Time wall;
  };

  // The effects.
  struct Wake {  // There may be news for this contributor.
    std::string contributor;
  };
  struct OpenOrClose {  // This is news for all contributors.
    bool is_open;
  };
  struct DiscardUpload {
    std::size_t circuit;
  };
  struct EndOfTurn {  // A turn has ended without a contribution, or a file was refused.
    const char* how;
    std::string contributor, name, problem;
  };
  using Effect = std::variant<Wake, OpenOrClose, DiscardUpload, EndOfTurn>;

  // REQUIRES: the record outlives this object, and changes only between its calls. Before any other
  // event, use_file() is called for each circuit.
  TurnScheduler(const Record& record, const Options& options);

  [[nodiscard]] std::vector<Effect> take_effects() { return std::exchange(effects_, {}); }

  // Returns whether use_file() has been told of the record's last contribution to this circuit.
  [[nodiscard]] bool has_latest_file(std::size_t circuit) const;
  // Continues with the circuit's latest file. That completes the turn that has made the file.
  void use_file(std::size_t circuit, std::shared_ptr<const Layout> layout, Now now);
  [[nodiscard]] const std::shared_ptr<const Layout>& layout_of(std::size_t circuit) const {
    return lanes_[circuit].layout;
  }

  // No contribution is accepted while the wall clock is past the announced end. But contributors are
  // sent away only when this time is past it too, so that a clock that is wrong for a while loses nobody.
  [[nodiscard]] base::Time settled(Now now) const { return clock_.at(now.wall, now.steady); }

  // Ends the turns that are overdue, and gives out those that are free.
  void advance(Now now);
  void end_turns_unless(const std::function<bool(const std::string&)>& is_admitted);
  [[nodiscard]] SavedQueue present(Now now) const;
  void restore(const SavedQueue& queue, Now now);

  // Joins the queue or stays in it, unless nothing is left to do. Fails like Queue::visit().
  base::Status visit(const Participant& caller, const VisitRequest& request, Now now);
  void leave(const Participant& caller, Now now);
  [[nodiscard]] bool knows(const std::string& contributor) const {
    return queue_.find(contributor) != nullptr;
  }
  [[nodiscard]] View view_of(const Participant& caller, Now now) const;
  // Returns the view for somebody who comes back, and who may have had another session.
  [[nodiscard]] View look(Participant caller, Now now) const;

  // Returns the circuit of the caller's turn.
  base::Result<std::size_t> find_turn(const Participant& caller, const TurnName& name, Now now);

  struct UploadId {
    std::size_t circuit = 0;
    std::uint64_t number = 0;  // No two uploads have the same number.
  };
  // Returns the upload that a part belongs to. `whole` has the offset of the part, and the size of
  // all parts together. The offset 0 begins a new upload.
  base::Result<UploadId> begin_part(const Participant& caller, const TurnName& name,
                                    turns::ByteRange whole, Now now);
  // Notes how many bytes the upload has. `stored` says whether it could take the last ones.
  base::Status note_progress(const Participant& caller, UploadId upload,
                             std::uint64_t received_bytes, const base::Status& stored, Now now);

  // While an upload is checked, its turn cannot end.
  struct Check {
    Contribution claim;  // It lacks only what the check finds in the upload.
    std::size_t circuit;
    std::uint64_t turn;
    bool is_response;  // Otherwise the upload is a whole file.
  };
  // REQUIRES: the upload is complete.
  base::Result<Check> begin_check(const Participant& caller, UploadId upload, Now now);
  // Returns the answer for the contributor. REQUIRES: after a success, use_file() has been called.
  base::Status end_check(const Check& check, const base::Status& outcome, Now now);

 private:
  struct Arrival {
    std::uint64_t number, turn, size_bytes, received_bytes = 0;
  };
  struct Lane {
    std::shared_ptr<const Layout> layout;
    std::optional<Arrival> upload;
  };

  [[nodiscard]] std::vector<bool> needs_of(const std::string& contributor) const;
  [[nodiscard]] std::optional<std::string> fixed_name_of(const Participant& caller) const;
  [[nodiscard]] base::Error not_your_turn(const std::string& contributor, Now now) const;
  base::Status check_upload(const Participant& caller, UploadId upload, Now now);
  void discard_upload(std::size_t circuit);
  base::Error end_with(const std::string& contributor, const base::Error& error, Now now);

  const Record& record_;
  const base::Duration silence_;
  SettledTime clock_;
  Queue queue_;
  std::vector<Lane> lanes_;
  std::uint64_t upload_count_ = 0;
  bool was_open_ = true;
  std::vector<Effect> effects_;
};

}  // namespace zkp::ceremony::server
