#include "cluster/store/postgres/storage_watch.h"

#include <utility>

#include "base/log/log.h"

namespace zkp::cluster::store::postgres {
namespace {

constexpr PgQuery kReportProblem{
    "report_storage_problem",
    "WITH expired AS (DELETE FROM storage_problems "
    "WHERE reported_at < now() - interval '1 hour' AND (program, name) <> ($1, $2)) "
    "INSERT INTO storage_problems (program, name, message) VALUES ($1, $2, $3) "
    "ON CONFLICT (program, name) DO UPDATE SET message = $3, reported_at = now()"};
constexpr PgQuery kEndProblem{"end_storage_problem",
                              "DELETE FROM storage_problems WHERE program = $1 AND name = $2"};
constexpr PgQuery kListProblems{
    "storage_problems",
    "SELECT program, name, message FROM storage_problems "
    "WHERE reported_at > now() - interval '1 minute' ORDER BY reported_at DESC LIMIT 1000"};
constexpr PgQuery kReportBucket{
    "report_bucket",
    "INSERT INTO coordinator_buckets (coordinator, place) VALUES ($1, $2) "
    "ON CONFLICT (coordinator) DO UPDATE SET place = $2, seen_at = now()"};

}  // namespace

StorageWatch::StorageWatch(std::shared_ptr<Contents> contents, std::string program,
                           bool is_coordinator)
    : contents_(std::move(contents)),
      program_(std::move(program)),
      is_coordinator_(is_coordinator) {
  if (!contents_->has_bucket() && !is_coordinator_) return;
  thread_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
}

StorageWatch::~StorageWatch() {
  if (contents_->has_bucket()) contents_->bucket().value()->stop();
}

void StorageWatch::wake() {
  const std::lock_guard lock(mutex_);
  is_woken_ = true;
  woken_.notify_one();
}

void StorageWatch::check_credentials() {
  if (!contents_->has_bucket() || !contents_->bucket().value()->renews_credentials()) return;
  const std::lock_guard lock(mutex_);
  is_woken_ = should_probe_credentials_ = true;
  woken_.notify_one();
}

void StorageWatch::run(const std::stop_token& stop) {
  std::chrono::steady_clock::time_point next_probe;
  bool works = false;
  while (!stop.stop_requested()) {
    if (std::chrono::steady_clock::now() >= next_probe) {
      works = contents_->has_bucket() && note("", contents_->ownership().refresh()).ok();
      if (is_coordinator_) report_bucket();
      next_probe = std::chrono::steady_clock::now() + contents_->upkeep_interval();
    }
    if (works) (void)note("deleting", contents_->delete_objects(next_probe));
    std::unique_lock lock(mutex_);
    woken_.wait_until(lock, stop, next_probe, [&] { return is_woken_; });
    is_woken_ = false;
    if (!std::exchange(should_probe_credentials_, false)) continue;
    lock.unlock();
    (void)contents_->bucket().value()->probe();
  }
}

void StorageWatch::report_bucket() {
  const bool has_bucket = contents_->has_bucket() && contents_->ownership().is_owner();
  const std::string place = has_bucket ? contents_->bucket().value()->place() : "";
  (void)contents_->write(kReportBucket, Params().text(program_).text(place));
}

void StorageWatch::note_error(const std::string& subject, const base::Error* error) {
  if (error != nullptr && !io::s3::is_storage_error(*error)) return;
  {
    const std::lock_guard lock(mutex_);
    if (error == nullptr && failing_.erase(subject) == 0) return;
    if (error != nullptr && failing_.insert(subject).second)
      base::log_warning("{}", error->message);
  }
  (void)report({program_, subject, error == nullptr ? "" : error->message});
}

base::Status StorageWatch::report(const ArtifactStore::Problem& problem) {
  Params params;
  params.text(problem.program).text(problem.name);
  ZKP_CHECK(problem.message.empty()
                ? contents_->write(kEndProblem, params)
                : contents_->write(kReportProblem, params.text(problem.message)));
  return {};
}

base::Result<std::vector<ArtifactStore::Problem>> StorageWatch::problems() {
  std::vector<ArtifactStore::Problem> problems;
  ZKP_TRY(const Rows rows, contents_->query(kListProblems));
  for (int row = 0; row < rows.count(); ++row) {
    const std::string subject = rows.text(row, 1);
    const bool is_file = subject.contains(':');
    problems.push_back({rows.text(row, 0), is_file ? subject : "", rows.text(row, 2)});
  }
  return problems;
}

}  // namespace zkp::cluster::store::postgres
