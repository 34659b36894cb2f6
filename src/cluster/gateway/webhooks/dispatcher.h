#pragma once

#include <chrono>
#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <thread>
#include <vector>

#include "cluster/gateway/tasks/result_writer.h"
#include "cluster/gateway/webhooks/backlog.h"
#include "cluster/gateway/webhooks/health.h"
#include "io/http/budget.h"

namespace zkp::cluster::gateway {

// Delivers the webhooks of all projects, on a thread of its own that waits only for the store. It
// works in rounds, in which all webhooks share one commit for their progress and one for the streams.
//
// Every gateway has a dispatcher, and one at a time holds the lease of a webhook that has work. A
// holder renews its lease by raising the webhook's revision. The others measure by their steady
// clocks how long it stays the same, so no wrong time of day can end or prolong a lease.
class WebhookDispatcher {
 public:
  // REQUIRES: all of these objects outlive the dispatcher.
  struct Dependencies {
    store::Store& store;
    ResultWriter::Sources results;
    const WebhookSigner& signer;
    const WebhookHealth& health;
    io::http::Budget& memory;  // An event that is under way counts towards its project's share.
    const base::Clock& clock;
    base::Random& random;
  };
  WebhookDispatcher(WebhookOptions options, const Dependencies& deps,
                    std::unique_ptr<io::curl::Poster> poster);

 private:
  using Clock = std::chrono::steady_clock;
  struct Held {
    std::shared_ptr<WebhookBacklog> backlog;
    Clock::time_point busy_at;
    std::optional<Clock::time_point> saved_at = {};  // It is empty until the lease is taken.
    Clock::time_point quick_until = {};
  };
  struct Seen {
    std::uint64_t revision;
    Clock::time_point since;
    std::optional<WebhookState> logged_state = {};
  };
  struct Delivery {
    std::weak_ptr<WebhookBacklog> backlog;  // It has expired if the lease was lost meanwhile.
    task::TaskId task;
    bool has_shared_place;
  };
  struct Answered {
    Delivery delivery;
    io::curl::Poster::Answer answer;
    bool is_quick;
  };

  void run(const std::stop_token& stop);
  // Waits for something to do, and returns whether that includes reading the webhooks.
  bool wait(const std::stop_token& stop);
  // These are the steps of a round. A webhook whose step fails is dropped, and taken again later.
  void take_answers();
  void read_webhooks();
  void save();
  void read_streams();
  void read_retries();
  void deliver();

  void log_problem(const store::Webhook& webhook, Seen& seen) const;
  [[nodiscard]] bool should_take(const store::Webhook& webhook) const;
  void begin_deliveries(Held& held, std::vector<Delivery>& deliveries);
  // Returns false if the delivery has not gone out.
  bool send(const Delivery& delivery,
            const base::Result<std::map<task::TaskId, std::string>>& events);
  [[nodiscard]] Clock::duration quick_time() const { return options_.timeout / 8; }

  const WebhookOptions options_;
  const Dependencies deps_;
  const std::string name_;  // It identifies this process as a holder.

  // Only the thread uses these members. The keys are the ids of webhooks.
  std::map<std::string, Held> held_;
  std::map<std::string, Seen> seen_;
  std::set<statement::ProjectId> short_of_memory_;  // These wait until the webhooks are read again.
  Clock::time_point read_at_{}, saved_at_{};
  std::size_t shared_under_way_ = 0;
  bool wants_another_round_ = false;

  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::vector<Answered> answers_;
  bool has_ended_tasks_ = false;

  // These three use the other members, so they come last.
  const std::unique_ptr<io::curl::Poster> poster_;
  const std::unique_ptr<store::Store::Subscription> subscription_;
  std::jthread thread_;
};

}  // namespace zkp::cluster::gateway
