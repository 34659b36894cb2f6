#include "cluster/coordinator/leadership_watch.h"

#include <fmt/format.h>

#include "base/log/log.h"
#include "cluster/rpc/administration_client.h"

namespace zkp::cluster::coordinator {
namespace {

// A failed attempt to take over counts as a problem for this long. Meanwhile no leader transfers
// leadership to this coordinator, so that leadership does not bounce back and forth.
constexpr std::chrono::minutes kRefusalLifetime{1};

}  // namespace

LeadershipWatch::LeadershipWatch(const Options& options, store::NetworkClock& clock,
                                 consensus::Consensus& consensus, EventLoop& loop)
    : options_(options),
      clock_(clock),
      consensus_(consensus),
      loop_(loop),
      answered_at_(loop.now()) {
  poll_store();
  loop_.after(options_.poll_interval, [this] { watch_leadership(); });
}

LeadershipWatch::AskCoordinators LeadershipWatch::ask_by_grpc(
    const rpc::Certificates& certificates) {
  return
      [make_channel = rpc::open_channels(certificates)](const std::vector<std::string>& addresses) {
        const rpc::AdministrationClient client(
            {.coordinators = addresses, .make_channel = make_channel});
        return client.describe_each();
      };
}

void LeadershipWatch::on_take_over(const base::Status& status) {
  const std::lock_guard lock(mutex_);
  const Moment now = loop_.now();
  if (status.ok() || now - refused_at_ > kRefusalLifetime) refusal_.reset();
  if (status.ok()) return;
  refused_at_ = now;
  refusal_ = {.what = "it could not take over: " + status.error().message,
              .since = refusal_ ? refusal_->since : now};
}

std::string LeadershipWatch::problem() const {
  const auto problem = find_problem();
  return problem ? problem->what : "";
}

std::optional<LeadershipWatch::Problem> LeadershipWatch::find_problem() const {
  const std::lock_guard lock(mutex_);
  const Moment now = loop_.now();
  if (now - answered_at_ > options_.store_timeout) {
    return Problem{fmt::format("the store has not answered for more than {} ms{}{}",
                               options_.store_timeout.count(), error_.empty() ? "" : ": ", error_),
                   answered_at_ + options_.store_timeout};
  }
  if (refusal_ && now - refused_at_ < kRefusalLifetime) return refusal_;
  return std::nullopt;
}

void LeadershipWatch::poll_store() {
  loop_.run_blocking(EventLoop::Lane::watch, [this] {
    const Moment asked_at = loop_.now();
    const base::Status answer = clock_.read();
    if (answer.ok()) latency_.observe(loop_.now() - asked_at);
    {
      const std::lock_guard lock(mutex_);
      if (answer.ok()) answered_at_ = loop_.now();
      if (!answer.ok() && error_.empty()) {
        base::log_warning("The store does not answer: {}", answer.error().message);
      }
      error_ = answer.ok() ? "" : answer.error().text_for_clients();
    }
    loop_.after(options_.poll_interval, [this] { poll_store(); });
  });
}

void LeadershipWatch::watch_leadership() {
  const auto problem = find_problem();
  const bool leads = consensus_.state().role == consensus::Role::leader;
  if (!leads || !problem || loop_.now() - problem->since < options_.transfer_after) {
    loop_.after(options_.poll_interval, [this] { watch_leadership(); });
    return;
  }
  loop_.run_blocking(EventLoop::Lane::watch, [this, what = problem->what] {
    hand_over(what);
    loop_.after(options_.transfer_retry, [this] { watch_leadership(); });
  });
}

void LeadershipWatch::hand_over(const std::string& problem) {
  const std::string self = consensus_.state().node_id;
  std::vector<std::string> addresses;
  for (const auto& member : consensus_.agreement()->members) {
    if (member.id == self || !member.voter || member.worker_address.empty()) continue;
    addresses.push_back(member.worker_address);
  }
  if (addresses.empty()) return;
  std::string others;
  for (const auto& other : options_.ask_coordinators(addresses)) {
    if (other.ok() && other->problem().empty() && other->role() == "follower") {
      base::log_error("This coordinator leads but is not able to act: {}. {} takes over", problem,
                      other->coordinator_id());
      consensus_.transfer(other->coordinator_id(), [](const base::Status& status) {
        if (!status.ok()) base::log_warning("Leadership stays: {}", status.error().message);
      });
      return;
    }
    others += fmt::format("; {}", !other.ok() ? other.error().message
                                              : other->coordinator_id() + ": " + other->problem());
  }
  base::log_error("No coordinator is able to act. This one leads: {}{}", problem, others);
}

}  // namespace zkp::cluster::coordinator
