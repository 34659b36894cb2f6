#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>

#include "base/random.h"
#include "cluster/gateway/tasks/result_writer.h"
#include "cluster/store/result_stream.h"
#include "io/curl/poster.h"

namespace zkp::cluster::gateway {

// The tasks that one webhook has yet to deliver, while this gateway holds its lease. save() stores
// the position in the stream together with a Retry for each earlier task that is not delivered, so
// a gateway that takes over misses none. After an error, the object must be dropped. Calls block.
class WebhookBacklog {
 public:
  using TaskId = task::TaskId;
  // REQUIRES: all of these objects outlive the backlog.
  struct Dependencies {
    store::Store& store;
    ResultWriter::Sources results;
    const base::Clock& clock;
    base::Random& random;
  };
  WebhookBacklog(const store::Webhook& webhook, const Dependencies& deps);

  [[nodiscard]] const store::Webhook& webhook() const { return webhook_; }
  // Takes over the secret, the stream's head and the times of retries from the stored webhook.
  // REQUIRES: it has the same revision.
  void refresh(const store::Webhook& stored);

  // Writes the progress, and gives the lease to `holder`. Fails with conflict if the lease is lost.
  base::Status save(const std::string& holder);
  [[nodiscard]] bool has_unsaved_answers() const { return has_unsaved_answers_; }

  // Returns whether load() should be called: a delivery could begin, but no task is at hand.
  [[nodiscard]] bool wants_tasks() const;
  // Reads some due retries and some new tasks. REQUIRES: !has_unsaved_answers().
  base::Status load();

  struct Message {
    TaskId task;
    std::string body;
  };
  // Returns whether a task is at hand and another delivery may begin.
  [[nodiscard]] bool can_begin() const { return !queue_.empty() && has_room(); }
  // Returns the next message if can_begin(). finish() must follow for each.
  std::optional<Message> begin();
  void finish(const TaskId& task, const io::curl::Poster::Answer& answer);
  [[nodiscard]] std::size_t under_way() const { return open_.size() - queue_.size(); }

 private:
  struct OpenTask {
    std::uint64_t failures = 0;
    bool is_stored = false;  // Whether the store has a Retry for it.
  };
  [[nodiscard]] bool has_room() const;
  base::Status load_retries(std::size_t limit);
  base::Status load_new_tasks(std::size_t limit);
  base::Status enqueue(const std::vector<task::Task>& tasks);
  void forget_retry(const TaskId& task);

  const Dependencies deps_;
  store::Webhook webhook_;
  store::StreamCursor cursor_;
  bool may_have_due_retries_;
  std::map<TaskId, OpenTask> open_;  // These tasks are in queue_, or under way.
  std::deque<Message> queue_;
  store::WebhookUpdate unsaved_;
  bool has_unsaved_answers_ = false;
};

// Returns the type of the event for a task that has ended so, such as "task.completed".
std::string event_type_of(task::Status status);

}  // namespace zkp::cluster::gateway
