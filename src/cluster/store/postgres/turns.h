#pragma once

#include <condition_variable>
#include <mutex>
#include <set>
#include <string>

namespace zkp::cluster::store::postgres {

// A mutex for each project. Calls that need a project's lock in the database wait here first, where
// they hold no connection that other projects need. It is thread-safe.
class ProjectTurns {
 public:
  // Holds a project's mutex for its lifetime. The constructor waits until the mutex is free.
  class Turn {
   public:
    Turn(ProjectTurns& turns, std::string project) : turns_(turns), project_(std::move(project)) {
      std::unique_lock lock(turns_.mutex_);
      turns_.ended_.wait(lock, [&] { return turns_.running_.insert(project_).second; });
    }
    Turn(const Turn&) = delete;
    Turn& operator=(const Turn&) = delete;
    ~Turn() {
      const std::lock_guard lock(turns_.mutex_);
      turns_.running_.erase(project_);
      turns_.ended_.notify_all();
    }

   private:
    ProjectTurns& turns_;
    const std::string project_;
  };

 private:
  std::mutex mutex_;
  std::condition_variable ended_;
  std::set<std::string> running_;
};

}  // namespace zkp::cluster::store::postgres
