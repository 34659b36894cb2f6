#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <rapidcheck.h>
#include <vector>

#include <fmt/format.h>

#include "cluster/store/testing/conformance_fixture.h"

// Compares a store with the transitions of cluster/task, over random sequences of calls.
namespace zkp::cluster::store {

// Derives several random choices from one number. A sequence of calls is then a list of numbers,
// which RapidCheck can shrink.
class Choices {
 public:
  explicit Choices(std::uint32_t number) : number_(number) {}
  std::uint32_t below(std::uint32_t bound) {
    const std::uint32_t choice = number_ % bound;
    number_ /= bound;
    return choice;
  }

 private:
  std::uint32_t number_;
};

// The expected content of a store. Each step changes the model and the store, and compares them.
class StoreModel {
 public:
  StoreModel(Store& store, Term term, task::FileDigests files)
      : store_(store), term_(term), files_(std::move(files)) {}

  void submit(Submission submission, Choices& draw) {
    submission.options.priority = static_cast<int>(draw.below(10));
    if (draw.below(2) == 0) submission.options.deadline = std::chrono::seconds(draw.below(60) + 1);
    const auto submitted = store_.tasks().submit(submission, 1'000'000);
    RC_ASSERT(submitted.ok());
    tasks_[submission.id].task = accepted_task(submission);
    compare(submission.id);
  }

  // Makes a random step that is not a submission.
  void step(Choices& draw, base::Time now) {
    if (tasks_.empty()) return;
    switch (draw.below(10)) {
      case 0:
      case 1:
        claim(draw.below(3) + 1, now);
        return;
      case 2:
        fail_overdue(now);
        return;
      case 3:
        batch(draw, now);
        return;
      default:
        transition(draw, now);
    }
  }

  // REQUIRES: no other task was submitted or has ended in the interval.
  void compare_activity(const ProjectId& project, const Interval& interval) {
    Activity expected;
    for (const auto& [id, record] : tasks_) {
      const task::Task& task = record.task;
      if (interval.contains(task.created_at)) expected.submitted += 1;
      if (task.finished_at ? interval.contains(*task.finished_at) : !interval.until) {
        add_task({task.statement.circuit.name().name, task.status, task.created_at, task.started_at,
                  task.finished_at},
                 interval, expected);
      }
    }
    const auto activity = store_.tasks().activity(project, interval);
    RC_ASSERT(activity.ok());
    RC_ASSERT(*activity == expected);
  }

  // Cancels all tasks, so that the next sequence does not claim them.
  void end(base::Time now) {
    for (auto& [id, record] : tasks_) {
      const bool cancelled = task::cancel(record, now) == Outcome::applied;
      RC_ASSERT(store_.tasks().cancel(id, now).ok() == cancelled);
      compare(id);
    }
  }

 private:
  void compare(const TaskId& id) {
    const auto task = store_.tasks().find(id);
    RC_ASSERT(task.ok());
    const auto attempts = store_.tasks().attempts_of(id);
    RC_ASSERT(attempts.ok());
    RC_ASSERT(*task == tasks_.at(id).task);
    RC_ASSERT(*attempts == tasks_.at(id).attempts);
    RC_ASSERT(store_.tasks().sealed_inputs(id).ok() == !task::is_terminal(task->status));
  }

  void claim(std::size_t limit, base::Time now) {
    std::vector<task::TaskRecord*> due;
    for (auto& [id, record] : tasks_) {
      if (task::is_claimable(record.task, now)) due.push_back(&record);
    }
    std::ranges::sort(due, {},
                      [](const task::TaskRecord* record) { return place_of(record->task); });
    due.resize(std::min(due.size(), limit));
    const auto claimed = claim_first(store_, term_, limit, now);
    RC_ASSERT(claimed.ok());
    RC_ASSERT(claimed->size() == due.size());
    for (std::size_t i = 0; i < due.size(); ++i) {
      task::claim(*due[i], due[i]->task.attempt.next(), {"worker-1"}, term_, now);
      RC_ASSERT((*claimed)[i].id == due[i]->task.id);
      compare(due[i]->task.id);
    }
  }

  void fail_overdue(base::Time now) {
    std::vector<TaskId> overdue;
    for (auto& [id, record] : tasks_) {
      if (!task::is_overdue(record.task, now)) continue;
      overdue.push_back(id);
    }
    auto failed = store_.tasks().fail_overdue(term_, 1000, now);
    RC_ASSERT(failed.ok());
    std::ranges::sort(*failed);
    RC_ASSERT(*failed == overdue);
    for (const TaskId& id : overdue) {
      const auto task = store_.tasks().find(id);
      RC_ASSERT(task.ok() && task->failure.has_value());
      task::TaskRecord& record = tasks_.at(id);
      task::fail(record, record.task.attempt,
                 {task::FailureCode::deadline_exceeded, task->failure->message}, now);
      compare(id);
    }
  }

  // Claims, starts or completes a random subset of the tasks with one call.
  void batch(Choices draw, base::Time now) {
    const std::uint32_t kind = draw.below(3);
    std::vector<TaskStore::Claim> claims;
    std::vector<TaskStore::Start> starts;
    std::vector<TaskStore::Completion> completions;
    std::set<TaskId> expected;
    for (auto& [id, record] : tasks_) {
      if (draw.below(3) == 1) continue;
      const Attempt attempt = kind == 0 ? record.task.attempt.next() : record.task.attempt;
      const WorkerId worker{id.to_string()};
      const task::JsonProof proof{id.to_string(), "[]"};
      claims.push_back({id, attempt, worker});
      const base::Time started_at = now - base::Duration(starts.size());
      const bool brings_start = kind == 2 && (starts.size() + attempt.value) % 2 == 1;
      std::optional<task::Stages> stages;
      if (attempt.value % 3 != 0) {
        stages = {.key = std::chrono::hours(2),
                  .proof = task::Stages::Duration(starts.size()),
                  .has_references = brings_start,
                  .timing = brings_start ? statement::Timing::fastest : statement::Timing::uniform,
                  .witness_time_varies = starts.size() % 3 == 0,
                  .witness_time_warning = starts.size() % 3 == 0 ? "in \"T\"" : ""};
      }
      starts.push_back({id, attempt, started_at});
      completions.push_back(
          {id, attempt, proof, brings_start ? std::optional(started_at) : std::nullopt, stages});
      if (brings_start) task::start(record, attempt, started_at);
      const Outcome outcome = kind == 0 ? task::claim(record, attempt, worker, term_, now)
                              : kind == 1
                                  ? task::start(record, attempt, started_at)
                                  : task::complete(record, attempt, proof, files_, now, stages);
      if (outcome == Outcome::applied) expected.insert(id);
    }
    TaskStore& tasks = store_.tasks();
    std::set<TaskId> applied;
    if (kind == 0) {
      const auto inputs = tasks.claim_all(term_, claims, now).value();
      for (const auto& entry : inputs) applied.insert(entry.first);
    }
    if (kind == 1) applied = tasks.start_all(term_, starts).value();
    if (kind == 2) applied = tasks.complete_all(term_, completions, now).value();
    RC_ASSERT(applied == expected);
    for (const auto& entry : tasks_) compare(entry.first);
  }

  // Makes a random transition, sometimes twice, like a leader that has not received the response.
  void transition(Choices draw, base::Time now) {
    const int times = draw.below(4) == 0 ? 2 : 1;
    for (int i = 0; i < times; ++i) transition_once(draw, now);
  }

  // Makes a random transition of a random task. The attempt is usually the latest one.
  void transition_once(Choices draw, base::Time now) {
    const std::uint32_t kind = draw.below(7);
    auto& [id, record] =
        *std::next(tasks_.begin(), draw.below(static_cast<std::uint32_t>(tasks_.size())));
    Attempt attempt = record.task.attempt;
    if (draw.below(4) == 0) attempt.value = draw.below(3);
    const WorkerId worker{fmt::format("worker-{}", draw.below(2))};
    const auto agree = [](const base::Result<Outcome>& outcome, Outcome expected) {
      RC_ASSERT(outcome.ok());
      RC_ASSERT(*outcome == expected);
    };
    switch (kind) {
      case 0:
      case 1: {
        const auto inputs = claim_one(store_, term_, id, attempt, worker, now);
        RC_ASSERT(inputs.ok());
        agree(inputs->has_value() ? Outcome::applied : Outcome::superseded,
              task::claim(record, attempt, worker, term_, now));
        break;
      }
      case 2:
        agree(start_one(store_, term_, id, attempt, now), task::start(record, attempt, now));
        break;
      case 3: {
        const double fraction = draw.below(5) / 4.0;
        RC_ASSERT(store_.tasks().report_progress(term_, {{id, attempt, fraction}}).ok());
        task::report_progress(record, attempt, fraction);
        break;
      }
      case 4: {
        const task::JsonProof proof{"{}", "[]"};
        agree(complete_one(store_, term_, id, attempt, proof, now),
              task::complete(record, attempt, proof, files_, now));
        break;
      }
      case 5: {
        task::Release release{.not_before = now + std::chrono::seconds(draw.below(3)),
                              .memory_floor_bytes = draw.below(3),
                              .is_loss = draw.below(2) == 0};
        if (draw.below(2) == 0) release.failure = {task::FailureCode::out_of_memory, "why"};
        agree(store_.tasks().release(term_, id, attempt, release, now),
              task::release(record, attempt, release, term_, now));
        break;
      }
      default: {
        const task::Failure failure{task::FailureCode::unsatisfied, "why"};
        agree(store_.tasks().fail(term_, id, attempt, failure, now),
              task::fail(record, attempt, failure, now));
      }
    }
    compare(id);
  }

  Store& store_;
  const Term term_;
  const task::FileDigests files_;
  std::map<TaskId, task::TaskRecord> tasks_;
};

TEST_P(StoreConformance, RandomCallsMatchTheTransitions) {
  publish();
  const Circuit made = circuit("test/1");
  EXPECT_TRUE(rc::check([&] {
    const auto numbers = *rc::gen::resize(
        40, rc::gen::container<std::vector<std::uint32_t>>(rc::gen::inRange(0U, 1U << 31U)));
    StoreModel model(*store_, kTerm, {made.circuit_digest, made.key_digest});
    const base::Time begin = now_ += std::chrono::seconds(1);
    for (const std::uint32_t number : numbers) {
      Choices draw(number);
      now_ += std::chrono::seconds(draw.below(4));
      if (draw.below(4) == 0) {
        model.submit(submission(), draw);
      } else {
        model.step(draw, now_);
      }
    }
    const base::Duration step = std::chrono::seconds(3);
    const base::Time middle = begin + (now_ - begin) / 2;
    model.compare_activity(statement::kDefaultProject, {begin, middle, step});
    model.compare_activity(statement::kDefaultProject, {middle, std::nullopt, step});
    model.end(now_);
  }));
}

}  // namespace zkp::cluster::store
