// The command `zkp proof results`, which reads the stream of a project's finished tasks.
#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>

#include <fmt/format.h>

#include "apps/zkp/client/network_names.h"
#include "apps/zkp/client/task_result.h"
#include "apps/zkp/shared/commands.h"
#include "base/os/file.h"
#include "base/text/strings.h"
#include "cli/output/report.h"
#include "cli/output/table.h"
#include "cli/output_files/output_files.h"
#include "cluster/client/task_request.h"
#include "cluster/client/views/views.h"
#include "files/text_encoding.h"

namespace zkp::apps {
namespace {

struct ResultsOptions {
  cluster::client::ApiOptions api;
  std::string cursor, cursor_file, from = "oldest", circuit, status, folder;
  std::vector<std::string> labels;
  bool follow = false, json = false;
};

// Returns an empty text if there is no cursor yet. Refuses other files, which would be sent to the
// gateway or overwritten.
base::Result<std::string> read_cursor_file(const std::string& path) {
  constexpr std::uint64_t kMaxBytes = 512;
  auto text = base::read_file(path, kMaxBytes);
  if (!text.ok() && text.error().code == base::ErrorCode::not_found) return std::string();
  if (!text.ok() && text.error().code != base::ErrorCode::too_large) return text.error();
  if (text.ok()) {
    ZKP_TRY_FILE(const auto utf8, path, files::to_utf8(base::as_bytes(*text)));
    std::string cursor(base::trimmed(base::as_text(utf8.reveal())));
    const auto is_plain = [](char c) { return c > ' ' && c <= '~' && c != '"'; };
    const bool is_api_key = cursor.starts_with("zkp_");
    if (std::ranges::all_of(cursor, is_plain) && !is_api_key) return cursor;
  }
  return base::Error{base::ErrorCode::invalid_argument,
                     path + ": want a file with a cursor, or a new file", base::Reason::wrong_file};
}

base::Status print_line(const std::string& line) {
  if (std::fwrite(line.data(), 1, line.size(), stdout) == line.size() && std::fflush(stdout) == 0) {
    return {};
  }
  return base::Error{base::ErrorCode::unavailable,
                     fmt::format("standard output: cannot write: {}", std::strerror(errno)),
                     base::Reason::io_error};
}

std::string json_line(const cli::Json& value) {
  return value.dump(-1, ' ', false, cli::Json::error_handler_t::replace) + "\n";
}

// Prints and saves the results. The cursor passes a result only after that has succeeded.
class ResultReader {
 public:
  ResultReader(const ResultsOptions& options, std::stop_token stop)
      : options_(options), stop_(std::move(stop)) {}

  base::Status run() {
    ZKP_CHECK(open());
    // The first request does not wait. If its answer were lost, --from now would begin later.
    ZKP_TRY(cli::Json page, api_.call({.target = target(), .stop = stop_}));
    warn_about_query(page);
    while (true) {
      for (const cli::Json& result : cli::list_at(page, "results")) ZKP_CHECK(take(result));
      ZKP_CHECK(move_to(cli::text_at(page, "next_cursor")));
      if (!options_.follow && !cli::flag_at(page, "has_more")) return {};
      ZKP_TRY(page, get(target() + (options_.follow ? "&wait=30s" : "")));
    }
  }

  [[nodiscard]] const std::string& cursor() const { return cursor_; }

 private:
  base::Status open() {
    ZKP_TRY(const cluster::client::Labels labels, cluster::client::parse_labels(options_.labels));
    filters_ = cluster::client::label_query(labels);
    if (!options_.status.empty()) filters_ += "&status=" + options_.status;
    if (!options_.circuit.empty())
      filters_ += "&circuit_type=" + cluster::client::encode_path(options_.circuit);
    if (!options_.cursor_file.empty()) {
      ZKP_TRY(stored_cursor_, read_cursor_file(options_.cursor_file));
      ZKP_CHECK(open_cursor_file());
    }
    cursor_ = options_.cursor.empty() ? stored_cursor_ : options_.cursor;
    ZKP_TRY(api_, cluster::client::ApiClient::open(options_.api));
    return {};
  }

  [[nodiscard]] base::Result<cli::OutputFiles> open_cursor_file() const {
    return cli::OutputFiles::open({cli::Output{.path = options_.cursor_file}}, {}, {});
  }

  [[nodiscard]] std::string target() const {
    return "/api/v1/results?limit=200" + filters_ +
           (cursor_.empty() ? "&from=" + options_.from
                            : "&cursor=" + cluster::client::encode_path(cursor_));
  }

  [[nodiscard]] base::Result<cli::Json> get(const std::string& path) const {
    const cluster::client::ApiClient::Request request{
        .target = path, .timeout_s = 60, .stop = stop_};
    return options_.follow ? api_.call_until_answered(request) : api_.call(request);
  }

  base::Status take(const cli::Json& result) {
    if (stop_.stop_requested()) return base::Error{base::ErrorCode::cancelled, "interrupted"};
    const cli::Json& task = cli::member_at(result, "task");
    if (!options_.folder.empty() && has_proof(task)) {
      const std::string id = cli::text_at(task, "task_id");
      if (id.empty() || id.find_first_not_of("0123456789abcdef-") != std::string::npos) {
        return base::Error{base::ErrorCode::internal, "the server has sent a malformed task id"};
      }
      ZKP_CHECK(save_task(task, get(cli::text_at(task, "verification_key")),
                          std::filesystem::path(options_.folder) / id));
    }
    warn_of_key(task);
    ZKP_CHECK(
        print_line(options_.json ? json_line(result) : cluster::client::finished_task_line(task)));
    return move_to(cli::text_at(result, "cursor"));
  }

  base::Status move_to(const std::string& cursor) {
    if (cursor.empty()) {
      return base::Error{base::ErrorCode::internal, "the server's answer has no cursor"};
    }
    cursor_ = cursor;
    if (options_.cursor_file.empty() || stored_cursor_ == cursor) return {};
    stored_cursor_ = cursor;
    ZKP_TRY(auto file, open_cursor_file());
    const std::string line = cursor + "\n";
    return file.save({base::as_bytes(line)});
  }

  const ResultsOptions& options_;
  const std::stop_token stop_;
  cluster::client::ApiClient api_;
  std::string filters_, cursor_, stored_cursor_;
};

base::Status read_results(const ResultsOptions& options, const cli::Environment& environment) {
  ResultReader reader(options, environment.stop);
  const base::Status status = reader.run();
  base::Error error = status.ok() ? base::Error() : status.error();
  const auto lost =
      std::ranges::find(error.details, cluster::client::kNextCursor, &base::ErrorDetail::pointer);
  const std::string next_cursor = lost == error.details.end() ? "" : lost->detail;
  if (options.cursor_file.empty() && !reader.cursor().empty() && next_cursor.empty() &&
      reader.cursor() != options.cursor) {
    fmt::print(stderr, "To continue from here, add --cursor {}\n", cli::printable(reader.cursor()));
  }
  if (status.ok() || (options.follow && error.code == base::ErrorCode::cancelled)) return {};
  if (!next_cursor.empty()) {
    error.details.clear();
    error.message += ": add --cursor " + next_cursor;
  }
  if (options.json) {
    cli::Json line{{"error", cli::error_json(error)}};
    if (!next_cursor.empty()) line["next_cursor"] = next_cursor;
    (void)print_line(json_line(line));  // Standard error gets the same error.
  }
  return error;
}

void declare_results(CLI::App& command, ResultsOptions& options) {
  command.add_flag("-f,--follow", options.follow,
                   "Wait for further results, also through outages, until Ctrl-C");
  command.add_option("--from", options.from, "Where to begin without a cursor")
      ->check(CLI::IsMember({"oldest", "now"}))
      ->capture_default_str();
  command.add_option("--cursor", options.cursor, "Continue here, whatever the cursor file says")
      ->check(cli::refuse_empty);
  command
      .add_option("--cursor-file", options.cursor_file,
                  "Continue at the cursor in this file, and write it after each result")
      ->type_name("FILE")
      ->check(cli::refuse_empty);
  command.add_option("--status", options.status, "Only tasks that have ended like this")
      ->check(CLI::IsMember({"completed", "failed", "cancelled"}));
  command.add_option("--circuit", options.circuit, "Only tasks of this circuit")
      ->type_name(kCircuitType);
  cluster::client::declare_labels(command, options.labels, "Only tasks with this label");
  command
      .add_option("--output", options.folder,
                  "Write the files of each proof to FOLDER/TASK_ID, as `zkp proof wait` does")
      ->type_name("FOLDER");
  command.add_flag("--json", options.json, "Print a line of JSON with each task and its cursor");
  cluster::client::declare_api(command, options.api);
}

}  // namespace

void add_results_command(CLI::App& proof, cli::Chosen& chosen) {
  cli::add_command<ResultsOptions>(
      proof, chosen, "results", "Print finished tasks in the order of their ends, or follow them",
      declare_results, read_results);
}

}  // namespace zkp::apps
