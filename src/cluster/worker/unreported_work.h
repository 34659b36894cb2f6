#pragma once

#include <chrono>
#include <map>
#include <mutex>
#include <string>
#include <utility>

#include "cluster/rpc/coordinator_link.h"
#include "zkp/v1/worker.pb.h"

namespace zkp::cluster::worker {

// Collects the time of background work until a heartbeat takes it to the leader. Thread-safe.
class UnreportedWork {
 public:
  void add(const std::string& project, const std::string& circuit, std::chrono::milliseconds time) {
    if (project.empty() || time.count() == 0) return;
    const std::lock_guard lock(mutex_);
    times_[{project, circuit}] += time;
  }

  void move_to(v1::Heartbeat& heartbeat) {
    const std::lock_guard lock(mutex_);
    while (!times_.empty() && heartbeat.background_size() < rpc::kMaxBackgroundEntries) {
      const auto entry = times_.extract(times_.begin());
      v1::Heartbeat::BackgroundWork& work = *heartbeat.add_background();
      work.set_project(entry.key().first);
      work.set_circuit_id(entry.key().second);
      work.set_cpu_ms(static_cast<std::uint32_t>(entry.mapped().count()));
    }
  }

 private:
  std::mutex mutex_;
  std::map<std::pair<std::string, std::string>, std::chrono::milliseconds> times_;
};

}  // namespace zkp::cluster::worker
