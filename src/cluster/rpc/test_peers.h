#pragma once

#include <condition_variable>
#include <functional>
#include <mutex>
#include <string>
#include <vector>

#include "base/test_timeout.h"
#include "cluster/protocol_version/protocol_version.h"
#include "cluster/rpc/coordinator_link.h"
#include "cluster/rpc/coordinator_server.h"
#include "cluster/store/memory/memory_artifacts.h"

// Fake handlers for both sides of the protocols, which record what they receive for tests.
namespace zkp::cluster::rpc {

using namespace std::chrono_literals;

// A value that one thread changes and another waits for.
template <class T>
class Watched {
 public:
  template <class Change>
  void change(Change apply) {
    const std::lock_guard lock(mutex_);
    apply(value_);
    changed_.notify_all();
  }
  template <class Condition>
  [[nodiscard]] bool wait(Condition condition) {
    std::unique_lock lock(mutex_);
    return changed_.wait_for(lock, base::kTestTimeout, [&] { return condition(value_); });
  }
  T copy() {
    const std::lock_guard lock(mutex_);
    return value_;
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  T value_{};
};

using Artifacts = std::unique_ptr<store::ArtifactStore>;

// A leader that replies to Hello with `answer`, and stores the events.
class Leader final : public SessionHandler {
 public:
  std::function<void(Session&)> answer = [](Session& session) {
    v1::Instruction welcome;
    welcome.mutable_welcome()->set_term(7);
    welcome.mutable_welcome()->set_protocol(protocol_version());
    session.send(std::move(welcome));
  };
  struct Heard {
    std::vector<std::string> events;
    std::shared_ptr<Session> session;
    int closed = 0;
  };
  Watched<Heard> heard;

  void on_event(const std::shared_ptr<Session>& session, v1::WorkerEvent event) override {
    std::string text = "?";
    if (event.has_hello()) text = "hello " + event.hello().worker_id();
    if (event.has_started()) text = "started " + event.started().ref().task_id();
    const bool is_hello = event.has_hello();
    heard.change([&](Heard& state) {
      state.events.push_back(text);
      state.session = session;
    });
    if (is_hello) answer(*session);
  }
  void on_closed(const std::shared_ptr<Session>& /*session*/) override {
    heard.change([](Heard& state) { ++state.closed; });
  }
};

class Worker final : public LinkHandler {
 public:
  struct Seen {
    std::vector<v1::Instruction> instructions;
    int hellos = 0, disconnects = 0;
    std::string reason;  // The reason for the last disconnect.
  };
  Watched<Seen> seen;

  v1::Hello hello() override {
    seen.change([](Seen& state) { ++state.hellos; });
    v1::Hello hello;
    hello.set_worker_id("worker-1");
    return hello;
  }
  void on_instruction(v1::Instruction instruction) override {
    seen.change([&](Seen& state) { state.instructions.push_back(std::move(instruction)); });
  }
  void on_disconnected(const std::string& reason) override {
    seen.change([&](Seen& state) {
      ++state.disconnects;
      state.reason = reason;
    });
  }
  bool wait_for_instructions(std::size_t count) {
    return seen.wait([&](const Seen& state) { return state.instructions.size() >= count; });
  }
};

inline v1::WorkerEvent started(const std::string& task) {
  v1::WorkerEvent event;
  event.mutable_started()->mutable_ref()->set_task_id(task);
  return event;
}

// A fake that has a configurable description, and records the requests.
class FakeAdministration : public AdministrationHandler {
 public:
  v1::ClusterDescription describe() override { return description; }
  void add_coordinator(const v1::CoordinatorAddress& coordinator, Done done) override {
    answer("add " + coordinator.id() + " at " + coordinator.raft_address(), done);
  }
  void remove_coordinator(const std::string& id, Done done) override {
    answer("remove " + id, done);
  }
  void transfer_leadership(const std::string& id, Done done) override {
    answer("transfer to " + id, done);
  }
  void drain_worker(const std::string& id, Done done) override { answer("drain " + id, done); }
  void release_worker(const std::string& id, Done done) override { answer("release " + id, done); }

  v1::ClusterDescription description;
  base::Status outcome;
  std::vector<std::string> asked;

 private:
  void answer(std::string what, const Done& done) {
    asked.push_back(std::move(what));
    done(outcome);
  }
};

}  // namespace zkp::cluster::rpc
