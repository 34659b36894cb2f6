#pragma once

#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string>

#include "base/function_ref.h"
#include "cluster/worker/background_work.h"

namespace zkp::cluster::worker {

// Unrolls each witness program for its first proof, and keeps the result on disk after that proof
// (decision 12 in docs/decisions). It has its own thread for the disk, because the preparation of
// keys pauses on a busy worker. Thread-safe.
class ProgramUnroller {
 public:
  explicit ProgramUnroller(BackgroundDependencies deps)
      : deps_(std::move(deps)), jobs_(deps_.on_work) {}

  // Registers a program that has been loaded. If it is on disk unrolled, it uses that from now on.
  void add(const std::string& digest, const std::string& project, proofs::LoadedFileRef file);
  // Unregisters a program that is evicted from memory, and stops saving it.
  void drop(const std::string& digest);
  // Unrolls a program on this thread, or waits for the thread that does so. It logs a warning once
  // if the program's time can depend on the inputs. After an error, the next call tries again.
  base::Status unroll(const std::string& digest, const std::string& circuit,
                      const std::stop_token& stop);

  // The circuit that has made a proof. Its project pays for the work that the proof sets off.
  struct User {
    std::string project, circuit;
  };
  // Counts a finished proof, and queues the work that is due. It does not wait.
  void count_proof(const std::string& digest, const User& user);

 private:
  struct Program;

  base::Status unroll_in_growing_memory(const proofs::LoadedFile& file,
                                        const std::stop_token& stop);
  base::Status with_memory(std::uint64_t bytes, const proofs::LoadedFile& file,
                           const std::stop_token& stop, base::FunctionRef<base::Status()> work);
  void run(Program& program, const User& user, const std::stop_token& shutdown);
  void save(const Program& program, const User& user, const std::stop_source& stop) const;

  const BackgroundDependencies deps_;
  std::mutex mutex_;
  std::condition_variable_any unrolling_ended_;
  std::map<std::string, std::shared_ptr<Program>> programs_;  // The map's key is the digest.
  std::uint64_t unrolling_bytes_ = 0;  // The memory of the tries that are running.
  FairJobs jobs_;                      // Its thread uses all other members, so it comes last.
};

}  // namespace zkp::cluster::worker
