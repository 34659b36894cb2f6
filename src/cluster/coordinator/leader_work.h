#pragma once

#include <vector>

#include <prometheus/counter.h>
#include <prometheus/family.h>

#include "base/log/log.h"
#include "base/time.h"
#include "cluster/coordinator/circuit_lookup.h"
#include "cluster/coordinator/result_checks.h"
#include "cluster/coordinator/scheduler/effects.h"
#include "cluster/status/durations.h"
#include "cluster/status/metrics.h"
#include "cluster/store/artifact_store.h"
#include "cluster/store/store.h"

namespace zkp::cluster::coordinator {

// Logs and counts the outcomes of tasks. Thread-safe.
class EndedTasks {
 public:
  EndedTasks();

  // `task` holds the log fields that identify the task.
  void completed(const base::LogFields& task, const task::WorkerId& worker);
  void failed(const base::LogFields& task, const task::Failure& failure);
  // Records tasks that one call of the store has marked as failed. It reads why from the store.
  void failed(const std::vector<task::TaskId>& ids, store::TaskStore& store);

  [[nodiscard]] std::vector<prometheus::MetricFamily> collect() const { return counts_.Collect(); }

 private:
  void count(const char* outcome) { counts_.Add({{"outcome", outcome}}).Increment(); }

  prometheus::Family<prometheus::Counter> counts_;
};

// The events that tell the scheduler the results of its effects.
using Answers = std::vector<scheduler::Event>;

struct CheckedProof {
  task::AttemptRef ref;
  task::WorkerId worker;
  ProofCheckResult result;
  std::optional<task::Stages> stages = {};
  std::optional<base::Time> started_at = {};  // The attempt's start, unless it is stored already.
};

struct AttemptStart {
  task::AttemptRef ref;
  base::Time at;
};

// Carries out the scheduler's effects on the store, and checks the proofs and keys that workers
// send. All calls block. Thread-safe.
class LeaderWork {
 public:
  // REQUIRES: the arguments outlive this object.
  LeaderWork(store::Store& store, store::ArtifactStore& artifacts, const proofs::Checker& checker,
             const base::Clock& clock)
      : store_(store),
        artifacts_(artifacts),
        checker_(checker),
        clock_(clock),
        lookup_(store.circuits(), checker) {}

  // Records the new term in the store, which then refuses older leaders. Returns the scheduler's
  // first event.
  base::Result<scheduler::TookOver> take_over(task::Term term);

  // The following calls return failed_precondition if a newer leader has taken over. After any
  // other error, the store may have done part of the work, and the call can be retried.

  // REQUIRES: the effect concerns the store, and none of the functions below handles it.
  base::Result<Answers> carry_out(task::Term term, const scheduler::Effect& effect);

  // These carry out the frequent effects, in batches. REQUIRES: no task occurs twice.
  base::Result<Answers> claim(task::Term term, const std::vector<scheduler::Claim>& claims);
  base::Result<std::vector<AttemptStart>> record_starts(task::Term term,
                                                        const std::vector<AttemptStart>& starts);
  base::Result<Answers> report_progress(task::Term term,
                                        const std::vector<scheduler::Progress>& reports);
  // The three steps of the effect Verify: read the tasks and keys from the store, verify one proof
  // without the store, and complete the tasks whose proofs are valid.
  base::Result<std::vector<ProofCheck>> begin_checks(const std::vector<scheduler::Verify>& proofs);
  CheckedProof check(const ProofCheck& proof);
  base::Result<Answers> store_verdicts(task::Term term, const std::vector<CheckedProof>& proofs);

  // Removes old files to which no circuit refers, and logs any error. Such files are left by
  // rejected registrations, and by workers whose key was not used.
  void remove_unused_files();

  [[nodiscard]] base::Time now() const { return clock_.now(); }  // This call does not block.
  // Returns the metrics for the durations of task stages and for the outcomes of tasks.
  [[nodiscard]] status::Metrics::Families measured() const;

 private:
  struct EffectVisitor;
  base::Result<scheduler::ProofVerified::Verdict> verdict_on(const CheckedProof& proof,
                                                             bool has_completed);

  store::Store& store_;
  store::ArtifactStore& artifacts_;
  const proofs::Checker& checker_;
  const base::Clock& clock_;
  CircuitLookup lookup_;
  status::Durations stages_ = status::stage_durations();
  EndedTasks ended_;
};

}  // namespace zkp::cluster::coordinator
