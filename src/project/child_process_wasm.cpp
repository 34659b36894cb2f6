#include <cerrno>

#include "base/os/file_calls.h"
#include "base/os/host.h"
#include "project/child_process.h"

namespace zkp::project {

// Node gets the signals, and so it also ends the child.
base::Result<int> run_child(const ChildProcess& child, const std::stop_token& /*stop*/) {
  std::string words;
  for (const std::string& word : child.words)
    words.append(words.empty() ? 0 : 1, '\0').append(word);
  const int status = base::host::call("runChild", {base::as_bytes(words), child.folder.c_str(),
                                                   child.output.c_str(), child.errors.c_str()});
  if (status < 0) return base::file_error(child.words[0], "start", errno);
  return status;
}

}  // namespace zkp::project
