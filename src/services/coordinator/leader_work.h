#pragma once

#include <optional>

#include "base/time.h"
#include "network/scheduler/effects.h"
#include "network/store/artifact_store.h"
#include "network/store/store.h"
#include "services/coordinator/circuit_book.h"
#include "services/coordinator/ended_tasks.h"
#include "services/status/durations.h"
#include "services/status/metrics.h"

namespace zkp::services::coordinator {

// The scheduler's event that answers an effect; nothing if the effect has no answer.
using Answer = std::optional<network::scheduler::Event>;

// Carries out the scheduler's effects on the store, for the leader of one term, and checks the
// proofs and keys that workers send. Blocks; any thread.
class LeaderWork {
 public:
  // REQUIRES: all of them outlive this.
  LeaderWork(network::store::Store& store, network::store::ArtifactStore& artifacts,
             const prover::Checker& proofs, const base::Clock& clock)
      : store_(store),
        artifacts_(artifacts),
        proofs_(proofs),
        clock_(clock),
        book_(store, proofs) {}

  // Takes leadership in the store, which then refuses older leaders. Returns the scheduler's first
  // event.
  base::Result<network::scheduler::TookOver> take_over(network::task::Term term);

  // failed_precondition: a newer leader has taken over. After any other error, the store may or may
  // not have carried the effect out, and it can be repeated. REQUIRES: an effect on the store.
  base::Result<Answer> carry_out(network::task::Term term,
                                 const network::scheduler::Effect& effect);

  // How long the stages of tasks took here, and how tasks ended.
  [[nodiscard]] status::Metrics::Families measured() const;

 private:
  struct Act;

  network::store::Store& store_;
  network::store::ArtifactStore& artifacts_;
  const prover::Checker& proofs_;
  const base::Clock& clock_;
  CircuitBook book_;
  status::Durations stages_ = status::stage_durations();
  EndedTasks ended_;
};

}  // namespace zkp::services::coordinator
