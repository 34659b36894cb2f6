#pragma once

#include "cluster/store/testing/conformance_fixture.h"
#include "cluster/store/upload_store.h"

// Tests for the records of uploads.
namespace zkp::cluster::store {

inline Upload upload_for(const Submission& task, std::uint64_t size_bytes = 10) {
  return {.id = task.id,
          .project = task.project,
          .visitor = "it's me",
          .kind = "witness",
          .circuit = task.statement.circuit,
          .parts = {size_bytes, 4},
          .fingerprint = task.id.to_string(),
          .expires_at = task.now + std::chrono::hours(1)};
}

TEST_P(StoreConformance, AnUploadKeepsItsFirstSignalsAndOnlyGrows) {
  UploadStore& uploads = store_->uploads();
  Upload upload = upload_for(submission(), std::uint64_t{5} << 32);
  EXPECT_EQ(code_of(uploads.find(upload.id)), base::ErrorCode::not_found);
  EXPECT_EQ(code_of(uploads.extend(upload)), base::ErrorCode::not_found);
  EXPECT_FALSE(ok(uploads.set_expected(upload.id, {"[1]"})));
  ok(uploads.add(upload));
  ok(uploads.add({.id = upload.id, .project = upload.project}));
  EXPECT_EQ(ok(uploads.find(upload.id)), upload);

  EXPECT_TRUE(ok(uploads.set_expected(upload.id, {"[1]"})));
  EXPECT_FALSE(ok(uploads.set_expected(upload.id, {"[2]"})));
  EXPECT_TRUE(ok(uploads.set_expected(upload.id, {"[1]"})));
  upload.expected = {"[1]"};
  upload.parts.size_bytes += 1;
  upload.expires_at += std::chrono::hours(1);
  ok(uploads.extend(upload));
  ok(uploads.extend({.id = upload.id}));
  EXPECT_EQ(ok(uploads.find(upload.id)), upload);
}

TEST_P(StoreConformance, AnUploadEndsWithItsTaskOrElseWhenItExpires) {
  UploadStore& uploads = store_->uploads();
  const Submission used = submission();
  Upload open = upload_for(submission(), 20), foreign = upload_for(submission(), 40);
  open.circuit.reset();
  foreign.project = {"other"};
  for (const Upload& upload : {upload_for(used), open, foreign}) ok(uploads.add(upload));
  submit(used);
  EXPECT_EQ(ok(uploads.list_open(used.project)), std::vector{open});
  EXPECT_EQ(code_of(uploads.add(upload_for(submission(), 1), {.max_bytes = 30})),
            base::ErrorCode::resource_exhausted);
  EXPECT_EQ(ok(uploads.ids()), (std::set{used.id, open.id, foreign.id}));

  EXPECT_FALSE(ok(uploads.remove_open(used.id)));
  EXPECT_TRUE(ok(uploads.remove_open(foreign.id)));
  EXPECT_THAT(ok(uploads.remove_ended(open.expires_at)), testing::IsEmpty());
  EXPECT_EQ(ok(uploads.remove_ended(now_ + std::chrono::days(99))), std::vector{open.id});
  ok(store_->tasks().cancel(used.id, now_));
  EXPECT_EQ(ok(uploads.remove_ended(now_)), std::vector{used.id});
  EXPECT_THAT(ok(uploads.ids()), testing::IsEmpty());
}

TEST_P(StoreConformance, AnUploadGetsATaskOrARemoval) {
  UploadStore& uploads = store_->uploads();
  Submission task = submission();
  task.has_upload = true;
  ok(uploads.add(upload_for(task)));
  EXPECT_TRUE(ok(uploads.remove_open(task.id)));
  EXPECT_EQ(code_of(store_->tasks().submit(task, kNoLimit)), base::ErrorCode::not_found);
  ok(uploads.add(upload_for(task)));
  submit(task);
  EXPECT_FALSE(ok(uploads.remove_open(task.id)));
}

TEST_P(StoreConformance, UploadsStayWithinTheirLimits) {
  UploadStore& uploads = store_->uploads();
  Upload first = upload_for(submission()), second = upload_for(submission());
  EXPECT_EQ(ok(uploads.add(first, {.max_bytes = 10})), first.id);
  for (const UploadLimits& limits :
       {UploadLimits{.max_open = 1}, {.max_per_visitor = 1}, {.max_bytes = 19}}) {
    EXPECT_EQ(code_of(uploads.add(second, limits)), base::ErrorCode::resource_exhausted);
  }
  second.fingerprint = first.fingerprint;
  EXPECT_EQ(ok(uploads.add(second, {.max_open = 1})), first.id);
  first.parts.size_bytes = 11;
  EXPECT_EQ(code_of(uploads.extend(first, 10)), base::ErrorCode::resource_exhausted);
  ok(uploads.extend(first, 11));
}

}  // namespace zkp::cluster::store
