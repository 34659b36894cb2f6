#pragma once

#include "cluster/store/search.h"
#include "cluster/store/testing/conformance_uploads.h"

// Tests for labels, and for the filters of lists.
namespace zkp::cluster::store {

// Follows the cursors of a search, and returns the ids of all pages.
inline std::vector<TaskId> search_all_pages(TaskStore& store, TaskFilter filter) {
  std::vector<TaskId> ids;
  do {
    const auto page = store.search(filter);
    EXPECT_TRUE(page.ok()) << page.error().message;
    EXPECT_LE(page->tasks.size(), filter.limit);
    for (const task::Task& task : page->tasks) ids.push_back(task.id);
    filter.before = page->next;
  } while (filter.before);
  return ids;
}

TEST_P(StoreConformance, LabelsStayTextInEachKindOfSubmission) {
  const task::Labels odd = {
      {"a.b/c:d", "x=y, \"z\" {%_\\} \xc3\xa9'"}, {"empty", ""}, {"n", "NULL"}};
  Submission single = submission();
  single.options.labels = odd;
  EXPECT_EQ(ok(store_->tasks().submit(single, kNoLimit)).task.labels, odd);
  Batch batch{.submissions = {submission(), submission(), submission()}};
  batch.submissions[1].options.labels = odd;
  batch.submissions[2].options.labels = {{"empty", " "}};
  ok(store_->tasks().submit_all(batch, kNoLimit));

  EXPECT_EQ(find(single.id).labels, odd);
  for (const Submission& one : batch.submissions)
    EXPECT_EQ(find(one.id).labels, one.options.labels);
  for (const std::string& label : task::label_lines(odd)) {
    EXPECT_EQ(search_all_pages(store_->tasks(), {.labels = {label}}),
              (std::vector{batch.submissions[1].id, single.id}));
  }
  EXPECT_TRUE(search_all_pages(store_->tasks(), {.labels = {"a.b/c:d=x"}}).empty());
  EXPECT_TRUE(
      search_all_pages(store_->tasks(), {.project = {"other"}, .labels = {"n=NULL"}}).empty());
}

TEST_P(StoreConformance, RandomSearchesFindExactlyTheMatchingTasks) {
  const auto draw = [&](std::uint64_t choices) { return random_.next_u64() % choices; };
  const auto label = [&](const char* key) { return std::pair(key, std::to_string(draw(2))); };
  publish("test/1");
  publish("test/2");
  publish("merkle_tree/1,1");
  const base::Time began = now_;
  std::vector<task::Task> tasks;
  for (int i = 0; i < 40; ++i) {
    Submission next = submission(std::array{"test/1", "test/2", "merkle_tree/1,1"}.at(draw(3)));
    if (draw(4) == 0) next.project = {"other"};
    for (const char* key : {"a", "b"}) {
      if (draw(4) != 0) next.options.labels.insert(label(key));
    }
    const TaskId id = submit(next);
    const std::uint64_t steps = draw(4);
    if (steps > 0) assign(id, 1, draw(2) == 0 ? "worker-1" : "worker-2");
    if (steps > 1) complete(id, 1);
    tasks.insert(tasks.begin(), find(id));
  }
  for (int round = 0; round < 150; ++round) {
    TaskFilter filter{.limit = 1 + draw(6), .max_skipped = 1 + draw(12)};
    if (draw(3) == 0)
      filter.status = draw(2) == 0 ? task::Status::completed : task::Status::assigned;
    if (draw(3) == 0) filter.circuit_type = "test";
    if (!filter.circuit_type.empty() && draw(2) == 0) filter.circuit_id = "test/2";
    if (draw(6) == 0)
      filter.id_suffix = tasks[draw(40)].id.to_string().substr(draw(2) == 0 ? 24 : 35);
    if (draw(3) == 0) filter.worker = {"worker-2"};
    if (draw(3) == 0) filter.created_from = began + base::Duration(draw(30));
    if (draw(3) == 0) filter.created_until = now_ - base::Duration(draw(30));
    for (const char* key : {"a", "b"}) {
      if (draw(3) == 0) filter.labels.push_back(task::labels_to_text({label(key)}));
    }
    if (round % 10 == 0) {
      filter = {.status = task::Status::completed,
                .circuit_type = "test",
                .limit = filter.limit,
                .max_skipped = kSkipAll};
    }
    std::vector<TaskId> expected;
    for (const task::Task& task : tasks) {
      if (task.project == filter.project && task.status == filter.status.value_or(task.status) &&
          task.statement.circuit.name().name.starts_with(filter.circuit_type) &&
          task.statement.circuit.to_string().starts_with(filter.circuit_id) &&
          task.id.to_string().ends_with(filter.id_suffix) &&
          task.worker.value.starts_with(filter.worker.value) &&
          task.created_at >= filter.created_from.value_or(began) &&
          task.created_at < filter.created_until.value_or(base::Time::max()) &&
          task::has_labels(task.labels, filter.labels)) {
        expected.push_back(task.id);
      }
    }
    ASSERT_EQ(search_all_pages(store_->tasks(), filter), expected) << round;
  }
}

TEST_P(StoreConformance, ASearchStopsAfterItsLimitAndUsesTheRarestLabel) {
  std::vector<TaskId> ids;
  for (int i = 0; i < 8; ++i) {
    Submission next = submission();
    next.options.labels = {{"env", "prod"}, {"order", std::to_string(i)}};
    ids.push_back(submit(next));
  }
  TaskPage page = ok(store_->tasks().search({.worker = {"nobody"}, .max_skipped = 3}));
  EXPECT_TRUE(page.tasks.empty());
  EXPECT_EQ(page.next, ids[5]);
  page = ok(store_->tasks().search({.labels = {"env=prod", "order=0"}, .max_skipped = 3}));
  EXPECT_EQ(page.tasks, std::vector{find(ids[0])});
  EXPECT_FALSE(page.next);
  page = ok(store_->tasks().search({.created_from = now_, .max_skipped = 1}));
  EXPECT_EQ(page.tasks, std::vector{find(ids[7])});
  EXPECT_FALSE(page.next);
  EXPECT_EQ(search_all_pages(store_->tasks(), {.created_from = base::from_unix_ms(-5)}).size(), 8U);
}

TEST_P(StoreConformance, ASearchByTimeFindsATaskWhoseUploadBeganEarlier) {
  Submission late = submission();
  ok(store_->uploads().add(upload_for(late)));
  submit();
  late.has_upload = true;
  late.now = now_ += std::chrono::minutes(30);
  submit(late);
  EXPECT_EQ(search_all_pages(store_->tasks(), {.created_from = now_}), std::vector{late.id});
  EXPECT_EQ(search_all_pages(store_->tasks(), {.created_until = now_}).size(), 1U);
}

TEST_P(StoreConformance, FindsSeveralTasksOnlyInTheirProject) {
  const TaskId done = claimed_task();
  complete(done, 1);
  Submission foreign = submission();
  foreign.project = {"other"};
  const std::vector ids{submit(foreign), done, submission().id};
  EXPECT_EQ(ok(store_->tasks().find_all(statement::kDefaultProject, ids)), std::vector{find(done)});
  const auto outlines = ok(store_->tasks().outlines(statement::kDefaultProject, ids));
  ASSERT_EQ(outlines.size(), 1U);
  EXPECT_EQ(outlines[0].id, done);
  EXPECT_EQ(outlines[0].status, task::Status::completed);
  EXPECT_EQ(outlines[0].circuit_type, "test");
  EXPECT_EQ(outlines[0].result_bytes, kProof.proof_json.size() + kProof.public_signals_json.size());
}

}  // namespace zkp::cluster::store
