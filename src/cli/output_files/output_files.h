#pragma once

#include <cstdio>
#include <functional>
#include <optional>
#include <stop_token>
#include <vector>

#include "cli/output_files/overwriting.h"

namespace zkp::apps {

// The files that a command writes. None gets its name before all are complete and on disk. Symbolic
// links are followed. Pipes, devices and /dev/stdout are written to, and not replaced. One thread.
class OutputFiles {
 public:
  // From now on, open() refuses standard output, which has the report of --json.
  static void reserve_stdout();

  // Call this before the calculation. It changes no file. Errors: those of check_replaceable() and
  // base/os/file.h, and conflict if an output is another output or one of the `inputs`.
  static base::Result<OutputFiles> open(const std::vector<Output>& outputs,
                                        const std::vector<std::string>& inputs,
                                        std::stop_token stop);

  // One content for each output. cancelled after a stop request. At most once.
  base::Status save(const std::vector<base::ByteView>& contents);
  // The same for contents that are made piece by piece. Calls `write` for each output.
  base::Status save_pieces(
      const std::function<base::Status(std::size_t index, const base::Append&)>& write);

  // Where the command says what it did: standard output, unless a file goes there.
  [[nodiscard]] std::FILE* messages() const;

 private:
  struct Target {
    std::filesystem::path path;              // without symbolic links
    std::optional<int> descriptor = {};      // 1 for /dev/stdout
    std::optional<base::NewFile> file = {};  // for a regular file
  };
  static base::Result<Target> open_target(const Output& output);

  std::vector<Target> targets_;
  std::stop_token stop_;
};

}  // namespace zkp::apps
