#pragma once

#include <chrono>
#include <map>
#include <mutex>
#include <optional>

#include <nlohmann/json.hpp>

#include "cluster/gateway/lookup/circuit_directory.h"
#include "cluster/gateway/requests/caller.h"
#include "cluster/store/clock_store.h"

namespace zkp::cluster::gateway {

// Knows for how long the leader keeps finished tasks. Calls can block. Thread-safe.
class Retention {
 public:
  // REQUIRES: the store outlives this object.
  explicit Retention(store::ClockStore& store) : store_(store) {}

  // Returns nothing if no leader has stored it yet.
  [[nodiscard]] base::Result<std::optional<base::Duration>> get() const;

 private:
  store::ClockStore& store_;
  mutable std::mutex mutex_;
  mutable std::optional<base::Duration> known_;
  mutable std::chrono::steady_clock::time_point known_until_;
};

// Makes the JSON of the tasks of one response. It adds what a finished task does not know itself:
// when it expires, the names of its public signals, and whether its key is revoked or insecure.
// It looks up each circuit only once.
// Calls block.
class ResultWriter {
 public:
  // REQUIRES: these objects outlive the writer.
  struct Sources {
    const CircuitDirectory& directory;
    const Retention& retention;
  };
  ResultWriter(const Sources& sources, Caller reader)
      : sources_(sources), reader_(std::move(reader)) {}

  // Returns a task without its result and history.
  base::Result<nlohmann::ordered_json> summarize(const task::Task& task);
  // Returns a task with its result, but without its history.
  base::Result<nlohmann::ordered_json> write(const task::Task& task);
  // Returns `json`, which a function of task_json.h has made of the task, with the additions.
  base::Result<nlohmann::ordered_json> complete(const task::Task& task,
                                                nlohmann::ordered_json json);

 private:
  struct Standing {
    bool is_revoked = false, is_insecure = false, is_unjudged = false;
    statement::PublicNames public_names = {};
  };
  base::Result<Standing> standing_of(const task::Task& task);

  const Sources sources_;
  Caller reader_;
  std::optional<std::optional<base::Duration>> retention_;  // It is read for the first task.
  std::map<statement::CircuitId, Standing> standings_;
  std::map<std::string, bool> replaced_;  // For built-in circuits, by the digest of a key.
};

}  // namespace zkp::cluster::gateway
