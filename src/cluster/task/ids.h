#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "base/random.h"
#include "base/result.h"
#include "base/time.h"

// The identifiers of tasks, attempts, workers and Raft terms. Each has its own type.
namespace zkp::cluster::task {

// The id of a task: a UUID of version 7 (RFC 9562). Ids sort by the time of submission.
class TaskId {
 public:
  TaskId() = default;  // The id is all zeros, which no task has.
  static TaskId make(base::Time now, base::Random& random);
  // Returns a lower bound for the ids of all tasks that were submitted at this time or later.
  static TaskId first_at(base::Time time);
  // Parses the 36 characters of RFC 9562, in lower or upper case. Fails with invalid_argument for
  // any other text.
  static base::Result<TaskId> parse(std::string_view text);
  [[nodiscard]] std::string to_string() const;

  friend auto operator<=>(const TaskId&, const TaskId&) = default;

 private:
  std::array<std::uint8_t, 16> bytes_{};
  friend struct std::hash<TaskId>;
};

// A counter with its own type, so that a term cannot be used as an attempt.
template <class Tag>
struct Count {
  std::uint64_t value = 0;
  friend auto operator<=>(const Count&, const Count&) = default;
  [[nodiscard]] Count next() const { return {value + 1}; }
};
using Term = Count<struct TermTag>;        // Raft's terms count from 1.
using Attempt = Count<struct AttemptTag>;  // Attempts count from 1, and 0 means none yet.

// A name with its own type.
template <class Tag>
struct Name {
  std::string value;
  friend auto operator<=>(const Name&, const Name&) = default;
};
using WorkerId = Name<struct WorkerTag>;  // An example is "worker-1".

}  // namespace zkp::cluster::task

template <>
struct std::hash<zkp::cluster::task::TaskId> {
  std::size_t operator()(const zkp::cluster::task::TaskId& id) const noexcept {
    return std::hash<std::string_view>{}(
        {reinterpret_cast<const char*>(id.bytes_.data()), id.bytes_.size()});
  }
};
template <class Tag>
struct std::hash<zkp::cluster::task::Name<Tag>> {
  std::size_t operator()(const zkp::cluster::task::Name<Tag>& name) const noexcept {
    return std::hash<std::string>{}(name.value);
  }
};
