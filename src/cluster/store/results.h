#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cluster/store/tasks.h"

// Each project has a stream of its finished tasks. A task gets the next position of its project,
// counted from 1, after its end has been committed. Positions never change, and an entry is deleted
// with its task. result_stream.h reads the stream. store.h has the rules that hold for all calls.
namespace zkp::cluster::store {

struct StreamEntry {
  std::uint64_t position = 0;
  // A random number other than 0. If a restored database gives out a position again, its tag differs.
  std::int64_t tag = 0;
  TaskOutline task;
};

struct StreamPlace {
  ProjectId project;
  std::uint64_t position = 0;
  friend auto operator<=>(const StreamPlace&, const StreamPlace&) = default;
};

struct StreamPiece {
  std::uint64_t head = 0;  // The last position that was given out, even if its task is gone.
  std::int64_t epoch = 0;  // It changes when the driver notices a restore of the database.
  std::vector<StreamEntry> entries;
};

// Selects finished tasks. An empty member allows all.
struct ResultFilter {
  std::set<task::Status> statuses = {};
  std::string circuit_type = {};
  std::vector<std::string> labels = {};  // A task must have each of these, given as KEY=VALUE.

  [[nodiscard]] bool matches(const TaskOutline& task) const;
  friend bool operator==(const ResultFilter&, const ResultFilter&) = default;
};

class ResultStore {
 public:
  virtual ~ResultStore() = default;

  // Returns a piece for each place, with the first `limit` entries from there on, or from the head
  // on if that is less. All of them are as durable as a write, and share one commit for that.
  // REQUIRES: limit > 0.
  virtual base::Result<std::vector<StreamPiece>> read(const std::vector<StreamPlace>& places,
                                                      std::size_t limit) = 0;
  // Returns the head of each project. A crash can undo these, so they only say when to read().
  virtual base::Result<std::map<ProjectId, std::uint64_t>> heads(
      const std::vector<ProjectId>& projects) = 0;
};

}  // namespace zkp::cluster::store
