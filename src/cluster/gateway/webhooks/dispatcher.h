#pragma once

#include <chrono>
#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

#include "cluster/gateway/webhooks/backlog.h"
#include "cluster/gateway/webhooks/destinations.h"
#include "cluster/gateway/webhooks/signatures.h"

namespace zkp::cluster::gateway {

// Delivers the webhooks of all projects, on a thread of its own that waits only for the store.
//
// Every gateway has a dispatcher, and one at a time holds the lease of a webhook that has work. A
// holder renews its lease by raising the webhook's revision. The others measure by their steady
// clocks how long it stays the same, so no wrong time of day can end or prolong a lease.
class WebhookDispatcher {
 public:
  // REQUIRES: the signer and the dependencies outlive the dispatcher.
  WebhookDispatcher(WebhookOptions options, const WebhookBacklog::Dependencies& deps,
                    const WebhookSigner& signer, std::unique_ptr<io::curl::Poster> poster);

 private:
  using Clock = std::chrono::steady_clock;
  struct Held {
    std::shared_ptr<WebhookBacklog> backlog;
    Clock::time_point saved_at, busy_at;
    Clock::time_point quick_until = {};
  };
  struct Seen {
    std::uint64_t revision;
    Clock::time_point since;
    std::string logged_problem = {};
  };
  struct Answered {
    std::weak_ptr<WebhookBacklog> backlog;  // It has expired if the lease was lost meanwhile.
    task::TaskId task;
    io::curl::Poster::Answer answer;
    bool is_quick, had_shared_place;
  };

  void run(const std::stop_token& stop);
  // Waits for something to do, and returns whether that includes reading the webhooks.
  bool wait(const std::stop_token& stop);
  void take_answers();
  void read_webhooks();
  [[nodiscard]] std::string problem_of(const store::Webhook& webhook) const;
  void take_if_free(const store::Webhook& webhook);
  // Saves, loads and sends as far as is due. Returns false if the webhook is no longer held.
  base::Result<bool> serve(Held& held);
  void send(const std::shared_ptr<WebhookBacklog>& backlog, WebhookBacklog::Message message);
  [[nodiscard]] bool can_deliver(const store::Webhook& webhook) const;
  [[nodiscard]] Clock::duration quick_time() const { return options_.timeout / 8; }

  const WebhookOptions options_;
  const WebhookBacklog::Dependencies deps_;
  const WebhookSigner& signer_;
  const std::string name_;  // It identifies this process as a holder.

  // Only the thread uses these members. The keys are the ids of webhooks.
  std::map<std::string, Held> held_;
  std::map<std::string, Seen> seen_;
  Clock::time_point read_at_{};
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
