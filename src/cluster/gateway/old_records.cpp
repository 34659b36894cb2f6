#include "cluster/gateway/old_records.h"

#include "base/log/log.h"
#include "base/pause.h"
#include "cluster/gateway/circuits/labels.h"

namespace zkp::cluster::gateway {

OldRecords::OldRecords(const Dependencies& deps, std::chrono::milliseconds period) : deps_(deps) {
  constexpr std::chrono::seconds kMaxWait{5};
  const std::future<void> first_round = first_round_.get_future();
  thread_ = std::jthread([this, period](const std::stop_token& stop) { run(stop, period); });
  first_round.wait_for(kMaxWait);
}

void OldRecords::run(const std::stop_token& stop, std::chrono::milliseconds period) {
  for (bool is_first = true; is_first || base::pause(period, stop); is_first = false) {
    const base::Status judged = judge_all(stop);
    base::Result<bool> hashed = hash_some_keys();
    if (is_first) first_round_.set_value();
    constexpr std::chrono::milliseconds kPause{
        20};  // It leaves the database to the other programs.
    while (hashed.ok() && !*hashed && base::pause(kPause, stop)) hashed = hash_some_keys();
    if (judged.ok() && hashed.ok()) return;
    if (is_first) {
      base::log_warning("The records of an earlier version are updated later: {}",
                        (judged.ok() ? hashed.error() : judged.error()).message);
    }
  }
}

// A key that cannot be read does not keep the others waiting.
base::Status OldRecords::judge_all(const std::stop_token& stop) {
  ZKP_TRY(const auto ids, deps_.store.circuits().unjudged_versions());
  base::Status all;
  for (const statement::CircuitId& id : ids) {
    if (stop.stop_requested()) break;
    base::Status judged = judge(id);
    if (judged.ok()) judged = deps_.store.circuits().mark_judged(id);
    if (!judged.ok())
      all = base::Error{judged.error().code, id.to_string() + ": " + judged.error().message};
  }
  return all;
}

base::Status OldRecords::judge(const statement::CircuitId& id) {
  auto circuit = deps_.store.circuits().find_circuit(id);
  if (!circuit.ok())
    return circuit.error().code == base::ErrorCode::not_found ? base::Status() : circuit.error();
  const auto read_zkey = [&](std::uint64_t offset, std::size_t max_bytes) {
    return deps_.artifacts.read(circuit->key_digest, offset, max_bytes);
  };
  const auto judged = deps_.checker.judge_stored_key(circuit->verification_key_json, read_zkey);
  if (judged.ok()) {
    worsen(*circuit, judged->label, judged->forgery_reason);
  } else if (judged.error().code == base::ErrorCode::invalid_argument) {
    worsen(*circuit, statement::SetupKind::development,
           "the record of the key's ceremony is damaged, so perhaps anyone can forge proofs");
  } else {
    return judged.error();
  }
  return share_flaw({id.name().project, {store::kNetworkAsAuthor}}, *circuit,
                    deps_.store.circuits(), deps_.clock.now());
}

// Returns whether all keys are hashed now.
base::Result<bool> OldRecords::hash_some_keys() {
  constexpr std::size_t kTasksAtOnce = 1000;
  ZKP_TRY(const bool is_done, deps_.store.tasks().hash_next_keys(kTasksAtOnce));
  if (is_done) deps_.submissions.expect_only_hashed_keys();
  return is_done;
}

}  // namespace zkp::cluster::gateway
