#pragma once

#include <optional>
#include <vector>

#include "cluster/store/store.h"

// Reads a project's stream of finished tasks (results.h) in pages, and notices when a reader cannot
// continue where it stopped.
namespace zkp::cluster::store {

// The place after one position of a stream. The tag is 0 if that position had no entry.
struct StreamCursor {
  std::uint64_t position = 0;
  std::int64_t tag = 0, epoch = 0;
  friend bool operator==(const StreamCursor&, const StreamCursor&) = default;
};

struct ResultRequest {
  ProjectId project;
  std::optional<StreamCursor> after = {};  // Without it, the page begins at the oldest task.
  ResultFilter filter = {};
  std::size_t limit = 50;
  std::uint64_t max_bytes = 4 << 20;  // The limit for all results, unless the first one is larger.
};

struct ResultPage {
  // A page with a gap has no results, and `next` is the place at which the reader can go on.
  enum class Gap : std::uint8_t {
    none,
    expired,   // The tasks between the request's cursor and `next` were deleted.
    restored,  // The cursor is from before a restore of the database.
  };
  struct Item {
    StreamCursor cursor;
    task::Task task;
  };

  Gap gap = Gap::none;
  std::vector<Item> results = {};
  StreamCursor next = {};
  bool has_more = false;  // Whether the stream has positions after `next`.
};

// The entries that make up a page. They point into a StreamPiece.
struct PagePlan {
  ResultPage::Gap gap = ResultPage::Gap::none;
  std::vector<const StreamEntry*> entries = {};
  StreamCursor next = {};
};
// Returns nothing if the cursor is from another history of the database.
// REQUIRES: the piece was read from the position of the request's cursor on.
std::optional<PagePlan> plan_page(const StreamPiece& piece, const ResultRequest& request);

// Examines a limited number of entries, so a page can be empty although it has_more.
base::Result<ResultPage> read_results(Store& store, const ResultRequest& request);
// Returns the place after all tasks that have ended so far.
base::Result<StreamCursor> end_of_stream(ResultStore& store, const ProjectId& project);

}  // namespace zkp::cluster::store
