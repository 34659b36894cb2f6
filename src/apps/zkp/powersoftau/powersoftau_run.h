#pragma once

#include <functional>
#include <vector>

#include "apps/zkp/shared/curve_tools.h"
#include "prover/math/parallel/threads.h"

// What the commands of `zkp powersoftau` share.
namespace zkp::apps {

// The options --memory-mb and --threads, which each of these commands has. A value of 0 selects the
// default: half of the machine's memory but at most 4 GiB, and all cores.
struct PowersLimits {
  std::uint64_t memory_mb = 0;
  unsigned threads = 0;

  void declare(CLI::App& command);
  [[nodiscard]] tools::trusted_setup::MemoryPlan plan() const;
};

// The context in which one of these commands runs.
struct PowersRun {
  const prover::Job& job;
  tools::trusted_setup::Pieces pieces;
  cli::ProgressLine& progress;
};

// Works like add_command(), and runs action(arguments, PowersRun) within the user's limits. It sets
// Pieces::inputs_are_mapped to true, so the action's inputs must be memory-mapped files.
template <class Arguments, class Declare, class Action>
void add_powers_command(CLI::App& parent, cli::Chosen& chosen, const std::string& name,
                        const std::string& description, Declare declare, Action action) {
  struct Options {
    Arguments arguments;
    PowersLimits limits;
  };
  const std::string title =
      parent.get_name() == "powersoftau" ? name : parent.get_name() + " " + name;
  cli::add_command<Options>(
      parent, chosen, name, description,
      [declare](CLI::App& command, Options& options) {
        declare(command, options.arguments);
        options.limits.declare(command);
      },
      [title, action](const Options& options, const cli::Environment& environment) {
        const tools::trusted_setup::MemoryPlan plan = options.limits.plan();
        cli::ProgressLine progress(title);
        const prover::Job job = watched_job(environment, progress);
        return prover::math::parallel::run_on(plan.threads, [&] {
          return action(options.arguments, PowersRun{job, {plan.piece_bytes, true}, progress});
        });
      });
}

// Adds the path to an error if the file's content has caused it.
template <class T>
base::Result<T> about_content(const std::string& path, base::Result<T> result) {
  if (result.ok()) return result;
  const base::ErrorCode code = result.error().code;
  const bool is_about_content =
      code == base::ErrorCode::invalid_argument || code == base::ErrorCode::failed_precondition;
  return is_about_content ? about_file(path, result.error()) : result.error();
}

// A .ptau output, which must be read back while it is written. If it goes to a pipe or a device, it
// is made in the folder for temporary files first.
class PtauOutput {
 public:
  // Checks the path, and fails like OutputFiles::open(). `continued` is as in cli::Output.
  static base::Result<PtauOutput> open(const std::string& path,
                                       const std::vector<std::string>& inputs, const PowersRun& run,
                                       const std::string& continued = {});

  // Returns the path with symbolic links resolved, or nothing if the output is a stream.
  [[nodiscard]] const std::optional<std::filesystem::path>& file() const { return file_; }
  [[nodiscard]] const base::Descriptor& continued() const { return checked_.continued(0); }
  static std::filesystem::path temporary_folder();

  // Calls `write` with an empty file, saves the file, and returns the contribution that was added.
  using Record = base::Result<tools::trusted_setup::PowersRecord>;
  Record save(const std::function<Record(base::NewFile&)>& write);
  // Streams the bytes that read(offset, piece) provides. REQUIRES: The output has no file().
  using Read = std::function<base::Status(std::uint64_t, std::span<std::uint8_t>)>;
  base::Status stream(std::uint64_t size_bytes, const Read& read);

  [[nodiscard]] std::FILE* messages() const { return checked_.messages(); }

 private:
  explicit PtauOutput(cli::OutputFiles checked) : checked_(std::move(checked)) {}

  cli::OutputFiles checked_;
  std::optional<std::filesystem::path> file_;
};

void add_powers_contribution_commands(CLI::App& powersoftau, cli::Chosen& chosen);
void add_powers_bases_commands(CLI::App& powersoftau, cli::Chosen& chosen);

}  // namespace zkp::apps
