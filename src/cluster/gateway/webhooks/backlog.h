#pragma once

#include <chrono>
#include <deque>
#include <map>
#include <optional>
#include <string>

#include "base/random.h"
#include "cluster/store/result_stream.h"
#include "io/curl/poster.h"

namespace zkp::cluster::gateway {

// The tasks that one webhook has yet to deliver, while this gateway holds its lease. It does no I/O.
//
// It follows the stream to its head however slow the receiver is, and every second delivery takes
// the newest task. So a new task does not wait for a thousand that the receiver refuses slowly.
// update() has the position in the stream together with a Retry for each earlier task that is not
// delivered, so a gateway that takes over misses none.
class WebhookBacklog {
 public:
  using TaskId = task::TaskId;
  using Clock = std::chrono::steady_clock;
  // REQUIRES: the clock and the random numbers outlive the backlog.
  WebhookBacklog(const store::Webhook& webhook, const base::Clock& clock, base::Random& random);

  [[nodiscard]] const store::Webhook& webhook() const { return webhook_; }
  // Takes over the secret, the stream's head and the times of retries from the stored webhook.
  // REQUIRES: it has the same revision.
  void refresh(const store::Webhook& stored);

  // Returns the progress since the last call, which gives the lease to `holder`. Unless the store
  // applies it, the backlog must be dropped.
  store::WebhookUpdate update(const std::string& holder);
  [[nodiscard]] bool has_news() const { return has_news_; }
  [[nodiscard]] std::size_t unsaved_retries() const { return unsaved_.size(); }

  // Returns the place from which the stream should be read, if any. take_piece() gets the result.
  [[nodiscard]] std::optional<store::StreamPlace> wanted_place() const;
  // Returns false if the database has gone back in time. The backlog must then be dropped.
  [[nodiscard]] bool take_piece(const store::StreamPiece& piece);
  // Returns the retries that should be read, if any. take_retries() gets the result.
  [[nodiscard]] std::optional<store::WebhookStore::Due> wanted_retries() const;
  void take_retries(const std::vector<store::Retry>& retries);

  // Begins a delivery, unless no task waits, the webhook pauses, or too many are under way. One of
  // the last three functions must follow for each.
  std::optional<TaskId> begin();
  // Like begin(), but takes the newest task, and counts no delivery that began before `hanging_since`.
  std::optional<TaskId> begin_past_hanging(Clock::time_point hanging_since);
  [[nodiscard]] std::size_t begun_after(Clock::time_point time) const;
  [[nodiscard]] std::size_t under_way() const { return under_way_.size(); }
  [[nodiscard]] bool is_idle() const;

  void finish(const TaskId& task, const io::curl::Poster::Answer& answer);
  void expire(const TaskId& task);  // The task has been deleted.
  void put_back(const TaskId& task);

 private:
  struct OpenTask {
    std::uint64_t failures = 0;
    bool is_stored = false;  // Whether it counts as a Retry.
    bool is_early = false;  // It is sent before its time, so a failure does not lengthen its delay.
  };
  [[nodiscard]] bool may_send_now() const;
  TaskId begin_from(std::deque<TaskId>& queue, bool newest);
  // Writes a Retry with the next update, in place of the open task.
  void close_for_retry(const store::Retry& retry);
  void close(const TaskId& task);

  const base::Clock& clock_;
  base::Random& random_;
  store::Webhook webhook_;
  std::optional<store::StreamCursor> cursor_;  // It is empty until the stream has been read.
  bool may_have_due_retries_;

  std::map<TaskId, OpenTask> open_;   // Each of these is in one of the next three containers.
  std::deque<TaskId> untried_, due_;  // The oldest comes first.
  std::map<TaskId, Clock::time_point> under_way_;
  bool is_turn_of_newest_ = true;

  std::map<TaskId, std::optional<store::Retry>> unsaved_;  // An empty value deletes the Retry.
  bool has_news_ = false;
  // After an outage, retries are sent before their time until so many in a row have failed.
  int early_failures_left_ = 0;
};

}  // namespace zkp::cluster::gateway
