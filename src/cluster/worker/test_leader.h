#pragma once

#include <algorithm>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/os/system_random.h"
#include "base/os/test_files.h"
#include "base/test_timeout.h"
#include "cluster/input_seal/test_keys.h"
#include "cluster/proofs/proving/circom_prover.h"
#include "cluster/protocol_version/protocol_version.h"
#include "cluster/rpc/coordinator_server.h"

namespace zkp::cluster::worker {

// Test support for the worker: a prover, encrypted assignments, and a fake leader.

inline const proofs::Prover& test_prover() {
  static base::SystemRandom random;
  static const proofs::CircomProver prover(
      {.kernels = prover::math::portable_kernels(), .random = random});
  return prover;
}

inline const InputKeys& test_inputs() {
  static const InputKeys keys = test_input_keys();
  return keys;
}

inline constexpr const char* kTask = "0190b0a0-0000-7000-8000-000000000001";

inline v1::AttemptRef ref_of(std::uint64_t attempt) {
  v1::AttemptRef ref;
  ref.set_task_id(kTask);
  ref.set_attempt(attempt);
  return ref;
}

// Returns the assignment of a task for a built-in circuit, encrypted for test_inputs().
inline v1::Instruction assignment(const v1::AttemptRef& ref, const std::string& circuit,
                                  const std::string& zkey_digest, const std::string& inputs) {
  static base::SystemRandom random;
  const InputOwner owner{task::TaskId::parse(ref.task_id()).value(), statement::kDefaultProject,
                         statement::CircuitId::parse(circuit).value()};
  const base::Bytes sealed =
      test_inputs().seal().encrypt(owner, base::as_bytes(inputs), random).value();
  v1::Instruction instruction;
  v1::Assign& assign = *instruction.mutable_assign();
  *assign.mutable_ref() = ref;
  assign.mutable_statement()->set_circuit_id(circuit);
  assign.mutable_statement()->set_inputs("signals");
  assign.set_project(owner.project.value);
  assign.set_zkey_digest(zkey_digest);
  assign.set_timing("uniform");
  assign.set_inputs(base::to_string(sealed));
  return instruction;
}

// A fake leader for one worker. It welcomes the worker, and records its events.
class TestLeader final : public rpc::SessionHandler {
 public:
  void on_event(const std::shared_ptr<rpc::Session>& session, v1::WorkerEvent event) override {
    const std::lock_guard lock(mutex_);
    if (event.has_hello() && !resigned_) {
      session_ = session;
      v1::Instruction welcome;
      welcome.mutable_welcome()->set_term(1);
      welcome.mutable_welcome()->set_protocol(protocol_version());
      welcome.mutable_welcome()->set_heartbeat_ms(20);
      session->send(std::move(welcome));
    }
    events_.push_back(std::move(event));
    changed_.notify_all();
  }
  void on_closed(const std::shared_ptr<rpc::Session>& /*session*/) override {}

  // Waits for an event that `wanted` accepts, beginning with event number `from`. Fails the test if
  // none comes.
  template <class Wanted>
  v1::WorkerEvent wait_for(const Wanted& wanted, std::size_t from = 0) {
    std::unique_lock lock(mutex_);
    const bool came = changed_.wait_for(lock, base::kTestTimeout,
                                        [&] { return find(wanted, from) != events_.end(); });
    EXPECT_TRUE(came) << "the event did not come";
    return came ? *find(wanted, from) : v1::WorkerEvent();
  }
  template <class Wanted>
  bool has(const Wanted& wanted, std::size_t from) {
    const std::lock_guard lock(mutex_);
    return find(wanted, from) != events_.end();
  }
  std::size_t event_count() {
    const std::lock_guard lock(mutex_);
    return events_.size();
  }
  void send(v1::Instruction instruction) {
    const std::lock_guard lock(mutex_);
    session_->send(std::move(instruction));
  }
  void close() {
    const std::lock_guard lock(mutex_);
    session_->close();
  }
  // Closes the connection, and welcomes no worker afterwards.
  void resign() {
    const std::lock_guard lock(mutex_);
    resigned_ = true;
    session_->close();
  }

 private:
  template <class Wanted>
  auto find(const Wanted& wanted, std::size_t from) const {
    return std::find_if(events_.begin() + static_cast<std::ptrdiff_t>(from), events_.end(), wanted);
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<v1::WorkerEvent> events_;
  std::shared_ptr<rpc::Session> session_;
  bool resigned_ = false;
};

}  // namespace zkp::cluster::worker
