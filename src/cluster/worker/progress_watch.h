#pragma once

#include <chrono>
#include <cstdint>
#include <ctime>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "cluster/task/attempt_ref.h"

namespace zkp::cluster::worker {

// Notices the progress that the prover does not report, as in a download, the loading of a key, a
// witness or a setup. Work makes progress if its thread uses CPU time, if its file arrives, or if
// that file moves while the worker transfers kProgressBytes. So a very slow link counts as a stall.
// If several threads wait for one file, the progress of one counts for all. Thread-safe.
class ProgressWatch {
 public:
  static constexpr std::uint64_t kProgressBytes = 8 << 20;
  // Names the work of a thread: an attempt, or the setup if it is empty.
  using Owner = std::optional<task::AttemptRef>;

  // The calling thread is watched while this object exists.
  class Work {
   public:
    Work(ProgressWatch& watch, const Owner& owner);
    ~Work();
    Work(const Work&) = delete;
    Work& operator=(const Work&) = delete;

    // Calls `transfer`, during which this work waits for the file that has this name.
    template <class Transfer>
    auto await(const std::string& name, const Transfer& transfer) {
      set_file(name);
      auto result = transfer();
      set_file(std::nullopt);
      return result;
    }

   private:
    friend ProgressWatch;
    void set_file(std::optional<std::string> name);

    ProgressWatch& watch_;
    const Owner owner_;
    clockid_t cpu_clock_ = CLOCK_MONOTONIC;
    // The mutex of watch_ guards these members.
    std::chrono::nanoseconds cpu_time_{};  // The thread's CPU time at its last progress.
    std::optional<std::string> file_;
    std::uint64_t transferred_bytes_ = 0;  // The watch had counted so many at the last progress.
    bool has_advanced_ = false;
  };

  void note_transfer(const std::string& name, std::uint64_t bytes);
  // Returns the work that has made progress since the last call.
  std::vector<Owner> take_advanced();

 private:
  // REQUIRES: the caller holds mutex_.
  void advance_all_waiting_for(const std::string& name);

  std::mutex mutex_;
  std::vector<Work*> works_;
  std::uint64_t transferred_bytes_ = 0;
};

}  // namespace zkp::cluster::worker
