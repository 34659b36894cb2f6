#include "cluster/coordinator/coordinator.h"

#include <algorithm>
#include <atomic>
#include <mutex>

#include <fmt/format.h>

#include "base/log/log.h"
#include "cluster/coordinator/background_usage.h"
#include "cluster/coordinator/leader_work.h"
#include "cluster/coordinator/membership_watch.h"
#include "cluster/coordinator/messages.h"
#include "cluster/coordinator/term_work.h"
#include "cluster/coordinator/worker_sessions.h"
#include "cluster/protocol_version/protocol_version.h"
#include "io/certificates/rejection_log.h"

namespace zkp::cluster::coordinator {
namespace {

using task::Term;
using task::WorkerId;

// A worker is disconnected if its event arrives while this many events wait for the loop.
constexpr std::size_t kMaxQueuedEvents = 100'000;
constexpr std::size_t kMaxProposals = 256;  // The maximum number of proposals in flight.

template <class... Lambdas>
struct Overloaded : Lambdas... {
  using Lambdas::operator()...;
};

store::NetworkClock::Machine clocks_of(const EventLoop& loop, const base::Clock* system) {
  store::NetworkClock::Machine machine{.monotonic = [&loop] { return loop.now(); }};
  if (system != nullptr) machine.system = [system] { return system->now(); };
  return machine;
}

// The event loop owns all state. Only cluster() reads it from other threads, under mutex_.
class RunningCoordinator final : public Coordinator,
                                 rpc::SessionHandler,
                                 rpc::AdministrationHandler {
 public:
  RunningCoordinator(const CoordinatorOptions& options, CoordinatorPorts deps,
                     std::unique_ptr<EventLoop> loop)
      : options_(options),
        deps_(deps),
        loop_(std::move(loop)),
        clock_(deps.store.clock(), clocks_of(*loop_, deps.system_clock)),
        work_(deps.store, deps.artifacts, deps.checker, clock_),
        watch_(options.watch, clock_, deps.consensus, *loop_),
        membership_(options.watch, deps.consensus, *loop_) {}
  RunningCoordinator(const RunningCoordinator&) = delete;
  RunningCoordinator& operator=(const RunningCoordinator&) = delete;
  ~RunningCoordinator() override { stop(); }

  base::Status open() {
    return deps_.consensus.start([this](const consensus::State& state) {
      loop_->post([this, state] { on_consensus(state); });
    });
  }

  void stop() override {
    if (std::exchange(stopped_, true)) return;
    deps_.consensus.stop();
    loop_->post([this] {
      subscription_.reset();
      term_work_.reset();
      term_ = {};
      tick_at_.reset();
      const std::lock_guard lock(mutex_);
      scheduler_.reset();
      parked_.clear();
      sessions_.close_all();
    });
    loop_->stop();
  }

  rpc::SessionHandler& sessions() override { return *this; }
  rpc::AdministrationHandler& administration() override { return *this; }

  KnownCluster cluster() const override {
    const std::lock_guard lock(mutex_);
    KnownCluster state = describe_cluster(deps_.consensus, watch_.problem(), scheduler_.get());
    if (state.problem.empty()) {
      state.problem = membership_.problem();
      state.problem_is_of_raft = !state.problem.empty();
    }
    state.proofs = deps_.checker.counts();
    state.store_retries = retries_;
    state.measured = work_.measured();
    std::ranges::move(watch_.latency().collect(), std::back_inserter(state.measured));
    return state;
  }

 private:
  // A worker whose connection is held open until a leader is known.
  struct Parked {
    std::shared_ptr<rpc::Session> session;
    v1::Hello hello;
  };

  // --- Calls from other threads -----------------------------------------------------------------

  void on_event(const std::shared_ptr<rpc::Session>& session, v1::WorkerEvent event) override {
    if (queued_events_.fetch_add(1) >= kMaxQueuedEvents) {
      queued_events_.fetch_sub(1);
      session->close();
      return;
    }
    loop_->post([this, session, event = std::move(event)]() mutable {
      queued_events_.fetch_sub(1);
      on_worker_event(session, std::move(event));
    });
  }

  void on_closed(const std::shared_ptr<rpc::Session>& session) override {
    loop_->post([this, session] {
      std::erase_if(parked_, [&](const Parked& parked) { return parked.session == session; });
      const std::optional<WorkerId> worker = sessions_.remove(session);
      if (worker && scheduler_) feed(scheduler::WorkerLeft{*worker});
    });
  }

  v1::ClusterDescription describe() override {
    v1::ClusterDescription description = write_description(cluster());
    for (std::string& reason : rejections_.latest()) description.add_rejections(std::move(reason));
    return description;
  }

  void add_coordinator(const v1::CoordinatorAddress& coordinator, Done done) override {
    deps_.consensus.add_member({.id = coordinator.id(),
                                .raft_address = coordinator.raft_address(),
                                .worker_address = coordinator.worker_address(),
                                .http_address = coordinator.http_address(),
                                .voter = coordinator.voter()},
                               std::move(done));
  }
  void remove_coordinator(const std::string& id, Done done) override {
    deps_.consensus.remove_member(id, std::move(done));
  }
  void transfer_leadership(const std::string& id, Done done) override {
    deps_.consensus.transfer(id, std::move(done));
  }
  void drain_worker(const std::string& id, Done done) override {
    loop_->post([this, worker = WorkerId{id}, done = std::move(done)] {
      change_worker(
          worker, [](auto& record) { record.draining = true; }, scheduler::DrainRequested{worker},
          done);
    });
  }
  // Ends the worker's quarantine, and forgets its faults. It does not undo drain_worker().
  void release_worker(const std::string& id, Done done) override {
    loop_->post([this, worker = WorkerId{id}, done = std::move(done)] {
      if (scheduler_ && scheduler_->knows(worker) &&
          !scheduler_->worker_records().contains(worker)) {
        feed(scheduler::ReleaseRequested{worker});  // It is stopped, perhaps for its repair.
        return done({});
      }
      change_worker(
          worker,
          [](auto& record) {
            record.quarantined = false;
            record.reason = "";
          },
          scheduler::ReleaseRequested{worker}, done);
    });
  }

  // --- Leadership -------------------------------------------------------------------------------

  void on_consensus(const consensus::State& state) {
    if (!state.leader_id.empty() &&
        (state.leader_id != announced_.leader_id || state.term != announced_.term)) {
      base::log_info("Leader elected: {} (term {})", state.leader_id, state.term);
      announced_ = state;
    }
    if (!state.failure.empty() && !std::exchange(failed_, true) && options_.on_failure) {
      options_.on_failure(state.failure);
    }
    leader_address_ = state.role == consensus::Role::leader ? "" : state.leader_address;
    if (!leader_address_.empty()) release_parked();
    const Term term{state.role == consensus::Role::leader ? state.term : 0};
    if (term == term_) return;
    if (term_.value != 0) step_down();
    if (term.value != 0 && term > fenced_) take_over(term);
  }

  void take_over(Term term) {
    term_ = term;
    subscription_ = deps_.store.subscribe([this](const store::Notification& notification) {
      if (options_.leader_listener) options_.leader_listener(notification);
      if (!concerns_leader(notification)) return;
      loop_->post([this, notification] { on_notification(notification); });
    });
    term_work_ = TermWork::start(
        term, {.work = work_,
               .loop = *loop_,
               .retries = retries_,
               .mark_time = [this, term] { return clock_.mark(term); },
               .take_over = [this, term] { return take_over_in_store(term); },
               .on_taken_over = std::bind_front(&RunningCoordinator::on_taken_over, this),
               .on_answer = std::bind_front(&RunningCoordinator::feed, this),
               .on_fenced = [this] { on_fenced(); }});
  }

  void on_taken_over(scheduler::TookOver event) {
    base::log_info("This coordinator leads, with {} attempts in flight", event.in_flight.size());
    {
      const std::lock_guard lock(mutex_);
      scheduler::Policy options = options_.scheduler;
      options.seed = deps_.random.next_u64();
      scheduler_ = std::make_unique<scheduler::Scheduler>(options);
    }
    event.workers = read_records(*deps_.consensus.agreement());
    feed(std::move(event));
    release_parked();
  }

  base::Result<scheduler::TookOver> take_over_in_store(Term term) {
    base::Status status = clock_.read();
    if (status.ok()) status = clock_.mark(term);
    base::Result<scheduler::TookOver> taken = status.ok() ? work_.take_over(term) : status.error();
    watch_.on_take_over(taken.ok() ? base::Status() : taken.error());
    return taken;
  }

  void step_down() {
    subscription_.reset();
    term_work_.reset();
    term_ = {};
    tick_at_.reset();
    const std::lock_guard lock(mutex_);
    scheduler_.reset();
    sessions_.redirect_all(leader_address_);
  }

  void on_fenced() {
    base::log_error("A newer leader than that of term {} has taken over; stepping down",
                    term_.value);
    fenced_ = term_;
    step_down();
  }

  // --- Events for the scheduler -----------------------------------------------------------------

  static bool concerns_leader(const store::Notification& notification) {
    return notification.kind != store::Notification::Kind::task_changed ||
           task::is_terminal(notification.status);
  }

  void on_notification(const store::Notification& notification) {
    if (!scheduler_) return;
    switch (notification.kind) {
      case store::Notification::Kind::submitted:
        feed(scheduler::TaskSubmitted{notification.id});
        return;
      case store::Notification::Kind::task_changed:
        feed(scheduler::TaskEnded{notification.id});
        return;
      case store::Notification::Kind::circuit_changed:
        feed(scheduler::CircuitChanged{});
        return;
    }
  }

  void on_worker_event(const std::shared_ptr<rpc::Session>& session, v1::WorkerEvent event) {
    const WorkerId* known = sessions_.worker_of(session);
    if (known == nullptr && event.has_hello()) {
      on_hello(session, event.hello());
    } else if (known != nullptr) {
      if (event.heartbeat().background_size() > 0) {
        sessions_.find(*known)->background.limit(*event.mutable_heartbeat());
        loop_->run_blocking(EventLoop::Lane::work, [this, heartbeat = event.heartbeat()] {
          count_background_work(heartbeat, deps_.store.accounts(), clock_.now());
        });
      }
      auto read = read_event(*known, std::move(event));
      if (read.ok()) {
        feed(*std::move(read));
      } else {
        reject(session, read.error());
      }
    }  // Otherwise the worker is parked, or its connection was closed.
  }

  void on_hello(const std::shared_ptr<rpc::Session>& session, const v1::Hello& hello) {
    const base::Status protocol = check_protocols({"worker", hello.protocol()}, {"coordinator"});
    if (!protocol.ok()) {
      session->send(write_refused(protocol.error().message));
      reject(session, protocol.error());
      return;
    }
    if (!scheduler_ && leader_address_.empty()) {
      park({session, hello});
      return;
    }
    if (!scheduler_) {
      redirect(session);
      return;
    }
    auto joined = read_hello(hello);
    if (!joined.ok()) {
      reject(session, joined.error());
      return;
    }
    const auto* other = sessions_.find(joined->worker);
    if (other != nullptr && other->process_id != hello.process_id() &&
        scheduler_->hears(joined->worker)) {
      refuse(session, joined->worker, *other->session);
      return;
    }
    base::log_info(
        "Worker {} registration successful: {} slots, {} attempts brought along, version {}",
        joined->worker.value, joined->slots, joined->running.size(), joined->version);
    sessions_.add(joined->worker, {session, hello.process_id()});
    feed(*std::move(joined));
    if (!deps_.consensus.agreement()->workers.contains(hello.worker_id())) replicate_records();
  }

  // --- Replication of the workers' records ------------------------------------------------------

  // Proposes the differences between the scheduler's records and the replicated state. Every tick
  // calls this again, so lost proposals are retried.
  void replicate_records() {
    if (!scheduler_ || proposals_ > 0 || changes_ > 0) return;
    auto changes = commands_to_sync(*deps_.consensus.agreement(), scheduler_->worker_records());
    changes.resize(std::min(changes.size(), kMaxProposals));
    proposals_ = changes.size();
    for (consensus::Command& change : changes) {
      deps_.consensus.propose(std::move(change), [this](const base::Status& status) {
        loop_->post([this, ok = status.ok()] {
          --proposals_;
          if (ok) replicate_records();
        });
      });
    }
  }

  // Carries out an operator's request. Raft replicates the worker's new record before the scheduler
  // gets `event`, so that the request survives a change of leader.
  void change_worker(const WorkerId& worker, const std::function<void(task::WorkerRecord&)>& change,
                     const scheduler::Event& event, const Done& done) {
    if (!scheduler_) {
      done(base::Error{base::ErrorCode::failed_precondition, "another coordinator leads"});
      return;
    }
    auto records = scheduler_->worker_records();
    const auto known = records.find(worker);
    if (known == records.end()) {
      done(base::Error{base::ErrorCode::not_found, "no such worker: " + worker.value});
      return;
    }
    change(known->second);
    ++changes_;
    deps_.consensus.propose({worker.value, write_record(known->second)},
                            [this, event, done](const base::Status& s) {
                              loop_->post([this, event, done, s] {
                                --changes_;
                                if (s.ok() && scheduler_) feed(event);
                                done(s);
                              });
                            });
  }

  void redirect(const std::shared_ptr<rpc::Session>& session) {
    base::log_info("Not leader, redirecting {} to '{}'", session->peer(), leader_address_);
    session->send(write_redirect(leader_address_));
    session->close();
  }

  // Holds the worker's connection until a leader is known. After a timeout the worker is redirected
  // without an address, because another coordinator may know the leader.
  void park(Parked parked) {
    loop_->after(options_.wait_for_leader, [this, session = std::weak_ptr(parked.session)] {
      const auto waits = [&](const Parked& other) { return other.session == session.lock(); };
      const auto found = std::ranges::find_if(parked_, waits);
      if (found == parked_.end()) return;
      redirect(found->session);
      parked_.erase(found);
    });
    parked_.push_back(std::move(parked));
  }

  void release_parked() {
    for (const Parked& parked : std::exchange(parked_, {})) on_hello(parked.session, parked.hello);
  }

  // Returns the peer's address without the port. The port changes with every connection, and would
  // keep RejectionLog from merging equal reasons.
  static std::string host_of(const rpc::Session& session) {
    const std::string peer = session.peer();
    return peer.substr(0, peer.rfind(':'));
  }

  void refuse(const std::shared_ptr<rpc::Session>& session, const WorkerId& worker,
              const rpc::Session& other) {
    const std::string reason = fmt::format(
        "two processes call themselves {}: one at {} is connected, and one at {} is "
        "refused; each needs an id of its own",
        worker.value, other.peer(), host_of(*session));
    rejections_.add(reason);
    session->send(write_refused(reason));
    session->close();
  }

  void reject(const std::shared_ptr<rpc::Session>& session, const base::Error& error) {
    rejections_.add(fmt::format("the worker at {}: {}", host_of(*session), error.message));
    session->close();
  }

  void feed(scheduler::Event event) {
    scheduler::Effects effects;
    {
      const std::lock_guard lock(mutex_);
      effects = scheduler_->on(std::move(event), clock_.now());
    }
    for (scheduler::Effect& effect : effects) execute(std::move(effect));
    set_timer();
  }

  // Schedules the next tick. If an earlier timer is pending, its tick will schedule the next one.
  void set_timer() {
    const base::Duration left = std::max(scheduler_->next_tick() - clock_.now(), base::Duration(1));
    const EventLoop::Moment at = loop_->now() + left;
    if (tick_at_ && *tick_at_ <= at) return;
    tick_at_ = at;
    loop_->after(left, [this, at] {
      if (tick_at_ != at) return;
      tick_at_.reset();
      feed(scheduler::Tick{});
      replicate_records();
    });
  }

  // --- Effects of the scheduler -----------------------------------------------------------------

  void execute(scheduler::Effect effect) {
    std::visit(
        Overloaded{
            [&](scheduler::Welcome& e) { sessions_.send(e.worker, write_welcome()); },
            [&](scheduler::SendAssign& e) {
              base::log_info(log_fields(e.ref), "Task assigned to worker {}", e.worker.value);
              sessions_.send(e.worker, std::move(*e.instruction));
            },
            [&](scheduler::SendCancel& e) {
              base::log_info(log_fields(e.ref), "Worker {} is told to stop the task",
                             e.worker.value);
              sessions_.send(e.worker, write_cancel(e.ref));
            },
            [&](scheduler::SendRecall& e) { sessions_.send(e.worker, write_recall(e.ref)); },
            [&](scheduler::SendAck& e) { sessions_.send(e.worker, write_ack(e.ref)); },
            [&](scheduler::SendSetup& e) {
              base::log_info("Key of {} asked of worker {}", e.circuit.to_string(), e.worker.value);
              sessions_.send(e.worker, write_setup(e.circuit));
            },
            [&](scheduler::SendCancelSetup& e) {
              sessions_.send(e.worker, write_cancel_setup(e.circuit));
            },
            [&](scheduler::SendDrain& e) {
              v1::Instruction instruction;
              instruction.mutable_drain();
              sessions_.send(e.worker, std::move(instruction));
            },
            [&](scheduler::Disconnect& e) {
              base::log_warning("Worker {} is disconnected: {}", e.worker.value, e.reason);
              sessions_.close(e.worker);
            },
            [&](scheduler::Quarantined& e) { log_quarantine(e); },
            [&](scheduler::ConditionChanged& e) { log_condition(e); },
            [&](auto& e) { term_work_->carry_out(std::move(e)); },
        },
        effect);
  }

  static void log_condition(const scheduler::ConditionChanged& e) {
    if (e.condition == scheduler::Condition::healthy) {
      base::log_info("Worker {} is healthy again", e.worker.value);
    } else {
      base::log_warning("Worker {} is {}. `zkp doctor` says what to do", e.worker.value,
                        name_of(e.condition));
    }
  }

  static void log_quarantine(const scheduler::Quarantined& e) {
    if (!e.duration) {
      base::log_error("Worker {} is quarantined: {}. It gets no work until `zkp worker release {}`",
                      e.worker.value, e.reason, e.worker.value);
      return;
    }
    base::log_error(
        "Worker {} gets no work for {} s: {}. It is not quarantined, because more than a third of "
        "all slots would be: look for a faulty version or a damaged key. Once that is repaired, "
        "run `zkp worker release` for each quarantined worker",
        e.worker.value, std::chrono::ceil<std::chrono::seconds>(*e.duration).count(), e.reason);
  }

  v1::Instruction write_welcome() const {
    v1::Instruction instruction;
    v1::Welcome& welcome = *instruction.mutable_welcome();
    welcome.set_protocol(protocol_version());
    welcome.set_term(term_.value);
    welcome.set_heartbeat_ms(static_cast<std::uint32_t>(options_.scheduler.heartbeat.count()));
    welcome.set_lease_ms(static_cast<std::uint32_t>(options_.scheduler.lease().count()));
    return instruction;
  }

  const CoordinatorOptions options_;
  const CoordinatorPorts deps_;
  const std::unique_ptr<EventLoop> loop_;
  store::NetworkClock clock_;
  LeaderWork work_;
  LeadershipWatch watch_;
  MembershipWatch membership_;

  // Only the event loop uses the following members, unless mutex_ is held.
  Term term_;    // The term in which this node leads or is taking over, or else 0.
  Term fenced_;  // The last term that the store refused because of a newer leader.
  std::optional<EventLoop::Moment> tick_at_;
  consensus::State announced_;  // The leader and the term that were logged last.
  bool failed_ = false;         // on_failure has been called.
  std::string leader_address_;  // Workers are redirected to this address.
  std::size_t proposals_ = 0;   // The number of replicate_records() proposals in flight.
  // The number of operators' requests that wait for the consensus. Until they are done, the
  // replicated state may be newer than the scheduler's records.
  std::size_t changes_ = 0;
  std::vector<Parked> parked_;
  WorkerSessions sessions_;
  mutable std::mutex mutex_;
  std::unique_ptr<scheduler::Scheduler> scheduler_;  // Only a leader has a scheduler.

  io::certificates::RejectionLog rejections_;
  std::atomic<std::size_t> queued_events_ = 0;
  std::atomic<std::uint64_t> retries_ = 0;  // The number of retried calls of the store.
  // subscription_ and term_work_ exist during term_, and only the event loop uses them.
  std::unique_ptr<store::Store::Subscription> subscription_;
  std::unique_ptr<TermWork> term_work_;
  bool stopped_ = false;
};

}  // namespace

base::Result<std::unique_ptr<Coordinator>> Coordinator::start(const CoordinatorOptions& options,
                                                              CoordinatorPorts deps,
                                                              std::unique_ptr<EventLoop> loop) {
  auto node = std::make_unique<RunningCoordinator>(options, deps, std::move(loop));
  ZKP_CHECK(node->open());
  return std::unique_ptr<Coordinator>(std::move(node));
}

}  // namespace zkp::cluster::coordinator
