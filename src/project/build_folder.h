#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <stop_token>
#include <string>
#include <vector>

#include "base/os/descriptor.h"
#include "base/result.h"

namespace zkp::project {

// The folder with a project's results, which one process has at a time, and its record of how they
// were made. The record only saves work: whatever happens to it or to the files, a step counts as
// done only if its recipe and the contents of its results are what they were when it ended.
class BuildFolder {
 public:
  struct Step {
    std::string name;
    std::string recipe;  // Everything that the results depend on.
    std::vector<std::filesystem::path> results;
  };

  // Creates the folder if it is missing. If another process has it, calls `on_waiting` and waits.
  // Fails with conflict if the folder has files and is not that of a build.
  static base::Result<BuildFolder> open(const std::filesystem::path& folder,
                                        const std::stop_token& stop,
                                        const std::function<void()>& on_waiting);

  // Returns "sha256:" and the file's hash. A large file is not read again until it has changed.
  base::Result<std::string> digest_of(const std::filesystem::path& file);

  // Calls `make` unless the step is done. Returns the text that it has returned, now or back then.
  base::Result<std::string> run(const Step& step,
                                const std::function<base::Result<std::string>()>& make);

  // Returns a new and empty folder, as an absolute path. It lasts until the next call, or until the
  // end of this object. Each has its own name, because a killed build's compiler may still be writing.
  base::Result<std::filesystem::path> scratch_folder();

  // Saves the hashes that digest_of() has learnt since the last step.
  base::Status save();

  BuildFolder(BuildFolder&&) = default;
  ~BuildFolder();

 private:
  BuildFolder(std::filesystem::path folder, base::Descriptor lock);
  // Returns an empty text if a result cannot be read.
  std::string fingerprint_of(const Step& step);
  void remember(const std::string& key, std::string value);

  std::filesystem::path folder_;
  base::Descriptor lock_;
  std::map<std::string, std::string> record_;
  bool is_saved_ = true;
};

}  // namespace zkp::project
