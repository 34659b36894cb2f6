#include "cluster/coordinator/term_work.h"

#include <algorithm>
#include <list>
#include <map>
#include <set>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/log/log.h"

namespace zkp::cluster::coordinator {
namespace {

constexpr base::Duration kFirstRetry{100}, kMaxRetry{2000};
constexpr std::size_t kMaxInBatch = 256;
// Larger inputs and proofs get calls of their own, so that they delay no others.
constexpr std::uint64_t kMaxBatchedBytes = 64 << 10;
// Progress is delayed to form larger batches: it is not urgent, and every heartbeat reports some.
constexpr base::Duration kProgressDelay{100};
// The start of an attempt that ends within this time is stored with its proof, which saves a commit.
constexpr base::Duration kStartDelay{500};
constexpr base::Duration kMarkTimeEvery{500};
constexpr base::Duration kRemoveFilesEvery = std::chrono::hours(1);

std::uint64_t bytes_of(const statement::JsonProof& proof) {
  return proof.proof_json.size() + proof.public_signals_json.size() + proof.receipt.size();
}
std::uint64_t bytes_of(const scheduler::Claim& claim) { return claim.input_bytes; }
std::uint64_t bytes_of(const scheduler::Verify& verify) { return bytes_of(verify.proof); }
std::uint64_t bytes_of(const CheckedProof& checked) { return bytes_of(checked.result.proof); }
std::uint64_t bytes_of(const auto& /*small*/) { return 0; }

// Returns the effect that a job belongs to, for the log.
scheduler::Effect effect_of(const scheduler::Progress& job) {
  return scheduler::ReportProgress{{job}};
}
scheduler::Effect effect_of(const CheckedProof& job) {
  return scheduler::Verify{job.worker, job.ref, {}};
}
scheduler::Effect effect_of(const AttemptStart& job) { return scheduler::RecordStart{job.ref}; }
scheduler::Effect effect_of(const auto& job) { return job; }

// Returns the attempt that the effect ends without a proof, or null.
const task::AttemptRef* attempt_ended_by(const scheduler::Effect& effect) {
  if (const auto* release = std::get_if<scheduler::Requeue>(&effect)) return &release->ref;
  if (const auto* fail = std::get_if<scheduler::Fail>(&effect)) return &fail->ref;
  return nullptr;
}

// A queue for one kind of store call. The call takes a batch of jobs, and returns any results.
template <class Job, class Result = scheduler::Event>
struct CallQueue {
  using Call = std::function<base::Result<std::vector<Result>>(const std::vector<Job>&)>;

  Call call;
  base::Duration batch_delay{0};  // Each batch waits this long for more jobs.
  std::list<Job> waiting = {};
  bool is_busy = false;  // A batch is running, or is about to begin.

  // Takes at most one job of each task. Further jobs of that task wait for the next batch.
  std::vector<Job> take_batch() {
    std::vector<Job> batch;
    std::set<task::TaskId> tasks;
    for (auto job = waiting.begin(); job != waiting.end() && batch.size() < kMaxInBatch;) {
      if (tasks.insert(job->ref.task).second) {
        batch.push_back(std::move(*job));
        job = waiting.erase(job);
      } else {
        ++job;
      }
    }
    return batch;
  }
};

// Code that runs in a lane must not use `this`, which may have been destroyed by then.
class BatchedWork final : public TermWork {
 public:
  BatchedWork(task::Term term, Dependencies deps) : term_(term), deps_(std::move(deps)) {
    take_over(kFirstRetry);
  }

  void carry_out(scheduler::Effect effect) override {
    if (auto* claim = std::get_if<scheduler::Claim>(&effect)) {
      add(claims_, std::move(*claim));
    } else if (const auto* start = std::get_if<scheduler::RecordStart>(&effect)) {
      hold_start(start->ref);
    } else if (const auto* report = std::get_if<scheduler::ReportProgress>(&effect)) {
      for (const scheduler::Progress& progress : report->progress) add(progress_, progress);
    } else if (auto* verify = std::get_if<scheduler::Verify>(&effect)) {
      add(proofs_, std::move(*verify));
    } else if (const auto ending = take_start(attempt_ended_by(effect))) {
      run_jobs(starts_, {*ending}, kFirstRetry,
               [this, effect] { run_alone(others_, effect, kFirstRetry); });
    } else {
      run_alone(others_, std::move(effect), kFirstRetry);
    }
  }

 private:
  // --- Passing work between the loop and the lanes ----------------------------------------------

  // Wraps the task so that it does nothing once this term is over.
  [[nodiscard]] EventLoop::Task in_term(EventLoop::Task task) const {
    return [alive = std::weak_ptr(alive_), task = std::move(task)] {
      if (!alive.expired()) task();
    };
  }

  // Runs the call in a lane, and gives its result to `done` on the loop.
  template <class T>
  void run(EventLoop::Lane lane, std::function<T()> call, std::function<void(T)> done) {
    deps_.loop.run_blocking(lane, [&loop = deps_.loop, alive = std::weak_ptr(alive_),
                                   call = std::move(call), done = std::move(done)]() mutable {
      if (alive.expired()) return;
      loop.post([alive, done = std::move(done), result = call()]() mutable {
        if (!alive.expired()) done(std::move(result));
      });
    });
  }

  // Waits for `pause`, and calls `again` with the next pause, unless a newer leader has taken over.
  void retry(const base::Error& error, const std::string& what, const base::LogFields& fields,
             base::Duration pause, const std::function<void(base::Duration)>& again) {
    if (error.code == base::ErrorCode::failed_precondition) {
      deps_.loop.post(in_term(deps_.on_fenced));
      return;
    }
    ++deps_.retries;
    base::log_warning(fields, "The store did not answer; retry in {} ms: {}: {}", pause.count(),
                      what, error.message);
    deps_.loop.after(pause, in_term([again, pause] { again(std::min(2 * pause, kMaxRetry)); }));
  }

  // --- Batches ----------------------------------------------------------------------------------

  template <class Job, class Result>
  void add(CallQueue<Job, Result>& step, std::type_identity_t<Job> job) {
    if (bytes_of(job) > kMaxBatchedBytes) return run_alone(step, std::move(job), kFirstRetry);
    step.waiting.push_back(std::move(job));
    begin_batch(step);
  }

  // Starts the next batch after the events that are already queued, which may add more jobs.
  template <class Job, class Result>
  void begin_batch(CallQueue<Job, Result>& step) {
    if (step.is_busy || step.waiting.empty()) return;
    step.is_busy = true;
    EventLoop::Task begin = in_term([this, &step] {
      run_jobs(step, step.take_batch(), kFirstRetry, [this, &step] {
        step.is_busy = false;
        begin_batch(step);
      });
    });
    if (step.batch_delay.count() == 0) return deps_.loop.post(std::move(begin));
    deps_.loop.after(step.batch_delay, std::move(begin));
  }

  template <class Job, class Result>
  void run_alone(CallQueue<Job, Result>& step, std::type_identity_t<Job> job,
                 base::Duration pause) {
    std::vector<Job> jobs;
    jobs.push_back(std::move(job));
    run_jobs(step, std::move(jobs), pause, [] {});
  }

  // After an error, each job is retried alone, so that a job that always fails blocks no other.
  template <class Job, class Result>
  void run_jobs(CallQueue<Job, Result>& step, std::vector<Job> batch, base::Duration pause,
                const EventLoop::Task& afterwards) {
    using Results = base::Result<std::vector<Result>>;
    const auto jobs = std::make_shared<const std::vector<Job>>(std::move(batch));
    const auto done = [this, &step, jobs, pause, afterwards](Results results) {
      afterwards();
      if (results.ok()) {
        for (Result& result : *results) pass_on(std::move(result));
        return;
      }
      for (const Job& job : *jobs) {
        const scheduler::Effect effect = effect_of(job);
        retry(results.error(), describe(effect), log_fields(effect), pause,
              [this, &step, job](base::Duration next) { run_alone(step, job, next); });
      }
    };
    run<Results>(EventLoop::Lane::work, [call = step.call, jobs] { return call(*jobs); }, done);
  }

  void pass_on(scheduler::Event answer) const { deps_.on_answer(std::move(answer)); }
  void pass_on(const AttemptStart& stored) { held_starts_.erase(stored.ref); }
  void pass_on(ProofCheck proof) {
    run<CheckedProof>(
        EventLoop::Lane::proofs,
        [&work = deps_.work, proof = std::move(proof)] { return work.check(proof); },
        [this](CheckedProof checked) {
          if (checked.result.verdict == ProofCheckResult::Verdict::valid) {
            if (const auto start = take_start(&checked.ref)) checked.started_at = start->at;
          }
          add(verdicts_, std::move(checked));
        });
  }

  // --- Starts, which wait for the end of their attempt -------------------------------------------

  // A start is held until it is stored, because the end of its attempt can overtake that call.
  void hold_start(const task::AttemptRef& ref) {
    held_starts_.try_emplace(ref, deps_.work.now());
    deps_.loop.after(kStartDelay, in_term([this, ref] {
                       const auto held = held_starts_.find(ref);
                       if (held != held_starts_.end()) add(starts_, {ref, held->second});
                     }));
  }

  std::optional<AttemptStart> take_start(const task::AttemptRef* ref) {
    if (ref == nullptr) return std::nullopt;
    const auto held = held_starts_.extract(*ref);
    if (!held) return std::nullopt;
    return AttemptStart{held.key(), held.mapped()};
  }

  // --- Work that no effect asks for -------------------------------------------------------------

  void take_over(base::Duration pause) {
    using Taken = base::Result<scheduler::TookOver>;
    run<Taken>(EventLoop::Lane::work, deps_.take_over, [this, pause](Taken taken) {
      if (!taken.ok()) {
        retry(taken.error(), fmt::format("take over in term {}", term_.value), {}, pause,
              [this](base::Duration next) { take_over(next); });
        return;
      }
      deps_.on_taken_over(*std::move(taken));
      mark_time();
      remove_files();
    });
  }

  // An error needs no handling: the next call repeats the mark, and other calls notice a new leader.
  void mark_time() {
    deps_.loop.after(kMarkTimeEvery, in_term([this] {
                       run<base::Status>(EventLoop::Lane::work, deps_.mark_time,
                                         [this](const base::Status&) { mark_time(); });
                     }));
  }

  void remove_files() {
    deps_.loop.run_blocking(EventLoop::Lane::files, [&work = deps_.work, &loop = deps_.loop,
                                                     again = in_term([this] { remove_files(); })] {
      work.remove_unused_files();
      loop.after(kRemoveFilesEvery, again);
    });
  }

  const task::Term term_;
  const Dependencies deps_;
  // Callbacks hold weak pointers to this token, to find out whether this object still exists.
  const std::shared_ptr<const int> alive_ = std::make_shared<int>();

  CallQueue<scheduler::Claim> claims_{std::bind_front(&LeaderWork::claim, &deps_.work, term_)};
  std::map<task::AttemptRef, base::Time> held_starts_;
  CallQueue<AttemptStart, AttemptStart> starts_{
      std::bind_front(&LeaderWork::record_starts, &deps_.work, term_)};
  CallQueue<scheduler::Progress> progress_{
      std::bind_front(&LeaderWork::report_progress, &deps_.work, term_), kProgressDelay};
  CallQueue<scheduler::Verify, ProofCheck> proofs_{
      std::bind_front(&LeaderWork::begin_checks, &deps_.work)};
  CallQueue<CheckedProof> verdicts_{
      std::bind_front(&LeaderWork::store_verdicts, &deps_.work, term_)};
  CallQueue<scheduler::Effect> others_{[&work = deps_.work, term = term_](const auto& effects) {
    return work.carry_out(term, effects.front());
  }};
};

}  // namespace

std::unique_ptr<TermWork> TermWork::start(task::Term term, Dependencies deps) {
  return std::make_unique<BatchedWork>(term, std::move(deps));
}

}  // namespace zkp::cluster::coordinator
