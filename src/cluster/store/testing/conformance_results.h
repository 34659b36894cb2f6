#pragma once

#include <algorithm>
#include <thread>

#include "cluster/store/result_stream.h"
#include "cluster/store/testing/conformance_fixture.h"

// Tests for the streams of finished tasks.
namespace zkp::cluster::store {

inline std::vector<TaskId> ids_in(const ResultPage& page) {
  std::vector<TaskId> ids;
  ids.reserve(page.results.size());
  for (const ResultPage::Item& item : page.results) ids.push_back(item.task.id);
  return ids;
}

// Reads a stream of the default project, and remembers where it is.
struct StreamReader {
  Store& store;
  ResultRequest request = {statement::kDefaultProject};

  ResultPage page() {
    auto read = read_results(store, request);
    EXPECT_TRUE(read.ok()) << read.error().message;
    request.after = read->next;
    return *std::move(read);
  }
  // Reads up to the present end, and expects no gap.
  std::vector<TaskId> rest() {
    std::vector<TaskId> ids;
    for (bool has_more = true; has_more;) {
      const ResultPage next = page();
      EXPECT_EQ(next.gap, ResultPage::Gap::none);
      std::ranges::copy(ids_in(next), std::back_inserter(ids));
      has_more = next.has_more;
    }
    return ids;
  }
};

TEST_P(StoreConformance, TheStreamHasEachKindOfEndWhateverTheClockSays) {
  StreamReader reader{*store_};
  EXPECT_TRUE(reader.rest().empty());
  const TaskId completed = claimed_task(), failed = claimed_task();
  Submission hurried = submission();
  hurried.options.deadline = std::chrono::seconds(1);
  const TaskId cancelled = submit(), overdue = submit(hurried);
  EXPECT_TRUE(reader.rest().empty());

  now_ += std::chrono::days(365);
  complete(completed, 1);
  EXPECT_EQ(reader.page().results.at(0).task, find(completed));
  ok(store_->tasks().fail_overdue(kTerm, 10, now_));
  EXPECT_EQ(reader.rest(), std::vector{overdue});
  now_ -= std::chrono::days(730);
  fail(failed, 1);
  EXPECT_EQ(reader.rest(), std::vector{failed});
  now_ -= std::chrono::minutes(1);
  cancel(cancelled);
  EXPECT_EQ(reader.rest(), std::vector{cancelled});
  EXPECT_EQ(StreamReader{*store_}.rest(), (std::vector{completed, overdue, failed, cancelled}));
}

TEST_P(StoreConformance, EachProjectHasPositionsOfItsOwn) {
  Submission foreign = submission();
  foreign.project = {"other"};
  cancel(submit());
  cancel(submit(foreign));
  cancel(submit());
  using Heads = std::map<ProjectId, std::uint64_t>;
  EXPECT_EQ(ok(store_->results().heads({{"default"}, {"other"}, {"idle"}})),
            (Heads{{{"default"}, 2}, {{"other"}, 1}, {{"idle"}, 0}}));
  EXPECT_EQ((StreamReader{*store_, {foreign.project}}.rest()), std::vector{foreign.id});

  StreamReader from_now{*store_};
  from_now.request.after = ok(end_of_stream(store_->results(), statement::kDefaultProject));
  const TaskId later = submit();
  cancel(later);
  EXPECT_EQ(from_now.rest(), std::vector{later});
}

TEST_P(StoreConformance, PagesOfTheStreamObeyFiltersAndLimits) {
  Batch batch;
  std::vector<TaskStore::Claim> claims;
  std::vector<TaskStore::Completion> completions;
  for (int i = 0; i < 230; ++i) {
    Submission& next = batch.submissions.emplace_back(submission());
    next.options.labels = {{"rest", std::to_string(i % 100)}};
    claims.push_back({next.id, {1}, {"worker-1"}});
    completions.push_back({next.id, {1}, kProof});
  }
  publish();
  ok(store_->tasks().submit_all(batch, kNoLimit));
  ok(store_->tasks().claim_all(kTerm, claims, now_));
  ok(store_->tasks().complete_all(kTerm, completions, now_));
  std::vector<TaskId> ids;
  ids.reserve(claims.size());
  for (const auto& claim : claims) ids.push_back(claim.id);

  const auto read = [&](ResultRequest request) {
    request.project = statement::kDefaultProject;
    return StreamReader{*store_, request};
  };
  EXPECT_EQ(read({.limit = 33}).rest(), ids);
  EXPECT_EQ(read({.limit = 200}).page().results.size(), 200U);
  EXPECT_EQ(read({.max_bytes = 1}).page().results.size(), 1U);
  EXPECT_EQ(read({.filter = {.labels = {"rest=7"}}, .limit = 2}).rest(),
            (std::vector{ids[7], ids[107], ids[207]}));
  EXPECT_TRUE(read({.filter = {.statuses = {task::Status::failed}}}).rest().empty());
  const ResultPage nothing = read({.filter = {.circuit_type = "vote"}}).page();
  EXPECT_TRUE(nothing.results.empty());
  EXPECT_EQ(nothing.next.position, 230U);
}

TEST_P(StoreConformance, ReadersSeeOneOrderWhileTasksEndConcurrently) {
  constexpr std::size_t kWriters = 4, kEach = 15;
  std::vector<TaskId> ids, first, second;
  while (ids.size() < kWriters * kEach) ids.push_back(submit());
  {
    std::vector<std::jthread> threads;
    for (std::vector<TaskId>* seen : {&first, &second}) {
      threads.emplace_back([&, seen] {
        StreamReader reader{*store_};
        while (seen->size() < ids.size())
          std::ranges::copy(reader.rest(), std::back_inserter(*seen));
      });
    }
    for (std::size_t writer = 0; writer < kWriters; ++writer) {
      threads.emplace_back([&, writer] {
        for (std::size_t i = 0; i < kEach; ++i) cancel(ids[writer * kEach + i]);
      });
    }
  }
  EXPECT_EQ(first, second);
  EXPECT_THAT(first, testing::UnorderedElementsAreArray(ids));
}

TEST_P(StoreConformance, AReaderLearnsOfDeletedTasksOnlyIfItMissedThem) {
  StreamReader behind{*store_}, current{*store_};
  behind.rest();
  const auto end_at = [&](base::Time time) {
    const TaskId id = submit();
    ok(store_->tasks().cancel(id, time));
    EXPECT_EQ(current.rest(), std::vector{id});
    return id;
  };
  const base::Time old = now_ - std::chrono::days(40);
  end_at(old);
  const TaskId kept = end_at(now_);
  end_at(old);
  end_at(old);
  EXPECT_EQ(ok(store_->tasks().remove_finished(kTerm, now_ - std::chrono::days(30), 10)), 3U);

  EXPECT_EQ(behind.page().gap, ResultPage::Gap::expired);
  EXPECT_EQ(ids_in(behind.page()), std::vector{kept});
  EXPECT_EQ(behind.page().gap, ResultPage::Gap::expired);
  EXPECT_EQ(ids_in(StreamReader{*store_}.page()), std::vector{kept});
  EXPECT_TRUE(current.rest().empty());

  EXPECT_EQ(ok(store_->tasks().remove_finished(kTerm, now_ + std::chrono::days(1), 10)), 1U);
  EXPECT_TRUE(StreamReader{*store_}.rest().empty());
  const TaskId last = end_at(now_);
  EXPECT_EQ(behind.rest(), std::vector{last});
  EXPECT_EQ(behind.request.after->position, 5U);
}

TEST_P(StoreConformance, ACursorOfAnotherHistoryLeadsBackToTheOldestTask) {
  const TaskId id = submit();
  cancel(id);
  const StreamCursor real = ok(end_of_stream(store_->results(), statement::kDefaultProject));
  for (const StreamCursor other :
       {StreamCursor{1, real.tag ^ 2, 0}, StreamCursor{2, real.tag, 0}}) {
    StreamReader reader{*store_, {statement::kDefaultProject, other}};
    EXPECT_EQ(reader.page().gap, ResultPage::Gap::restored);
    EXPECT_EQ(reader.rest(), std::vector{id});
  }
}

}  // namespace zkp::cluster::store
