#include "cluster/store/postgres/writer.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <tuple>

namespace zkp::cluster::store::postgres {
namespace {

using base::Error;
using base::ErrorCode;

constexpr std::size_t kMaxWaiting = 4096;
// enter_queue() in api/sql/postgres assumes that a transaction has at most this many calls.
constexpr std::size_t kMaxInBatch = 256;
constexpr std::size_t kMaxBytesInBatch = 8 << 20;
constexpr int kMaxTries = 3;
constexpr std::chrono::milliseconds kFirstRetry{50};
constexpr std::chrono::milliseconds kFirstReconnect{50}, kMaxReconnect{1000};

// Each transaction ends with kObeyReadOnly and kAwaitStandby. kObeyReadOnly makes the commit fail
// if the operator has made the database read-only.
constexpr PgQuery kObeyReadOnly{
    "obey_read_only",
    "SELECT set_config('transaction_read_only', 'on', true) WHERE " ZKP_MADE_READ_ONLY};
// Makes the commit wait for the standby even if the transaction wrote nothing, by writing a row
// lock to the log. A repeated call writes nothing, but its success tells the caller that the first
// call is durable, and the standby may still lack that one.
constexpr PgQuery kAwaitStandby{
    "await_standby",
    "SELECT FROM leadership WHERE pg_current_xact_id_if_assigned() IS NULL FOR KEY SHARE"};

// Waits for the next try of a call that the server has rolled back. Returns false at once if no try
// or no time is left. An immediate retry can lock the same row again before the other transaction
// of a deadlock wakes up, which repeats the deadlock.
bool await_retry(int failed_tries, std::chrono::steady_clock::time_point deadline) {
  const auto retry_at =
      std::chrono::steady_clock::now() + failed_tries * failed_tries * kFirstRetry;
  if (failed_tries == kMaxTries || retry_at >= deadline) return false;
  std::this_thread::sleep_until(retry_at);
  return true;
}

}  // namespace

base::Result<Rows> run_separately(Pool& pool, const PgQuery& query, const Params& params) {
  const Params none;
  const std::array<PgConnection::Step, 3> steps = {
      {{&query, &params}, {&kObeyReadOnly, &none}, {&kAwaitStandby, &none}}};
  return pool.write_once([&](PgConnection& connection) -> base::Result<Rows> {
    const auto deadline = std::chrono::steady_clock::now() + pool.call_timeout();
    for (int tries = 1;; ++tries) {
      PgConnection::Outcome outcome = connection.transact(steps, deadline);
      if (!outcome.error) return std::move(outcome.rows.front());
      if (!outcome.may_retry || !await_retry(tries, deadline)) return *std::move(outcome.error);
    }
  });
}

PgWriter::PgWriter(PostgresOptions options)
    : options_(std::move(options)), thread_([this](const std::stop_token& stop) { serve(stop); }) {}

PgWriter::~PgWriter() {
  thread_.request_stop();
  thread_.join();
}

base::Result<Rows> PgWriter::run(Call call) {
  std::future<base::Result<Rows>> done;
  {
    const std::lock_guard lock(mutex_);
    if (queue_.size() >= kMaxWaiting) {
      return Error{ErrorCode::resource_exhausted, "database: too many writes are waiting"};
    }
    queue_.push_back(
        {.call = std::move(call), .give_up_at = Clock::now() + options_.call_timeout, .done = {}});
    done = queue_.back().done.get_future();
  }
  changed_.notify_one();
  return done.get();
}

std::size_t PgWriter::waiting() {
  const std::lock_guard lock(mutex_);
  return queue_.size();
}

void PgWriter::serve(const std::stop_token& stop) {
  while (true) {
    {
      std::unique_lock lock(mutex_);
      if (!changed_.wait(lock, stop, [this] { return !queue_.empty(); })) return;
    }
    if (const base::Status connected = connect(stop); !connected) {
      fail_waiting(connected.error());
      continue;
    }
    execute(next_batch());
  }
}

// Opens a connection if necessary. Waits after each failure, up to kMaxReconnect.
base::Status PgWriter::connect(const std::stop_token& stop) {
  ZKP_CHECK(primary_->check_commits());
  if (connection_ != nullptr && connection_->alive()) return {};
  connection_.reset();
  {
    std::unique_lock lock(mutex_);
    changed_.wait_until(lock, stop, connect_at_, [] { return false; });
  }
  auto opened = primary_->connect();
  if (!opened) {
    pause_ = std::clamp(2 * pause_, kFirstReconnect, kMaxReconnect);
    connect_at_ = Clock::now() + pause_;
    return std::move(opened).error();
  }
  connection_ = *std::move(opened);
  pause_ = {};
  return {};
}

void PgWriter::fail_waiting(const Error& error) {
  std::deque<Job> waiting;
  {
    const std::lock_guard lock(mutex_);
    waiting.swap(queue_);
  }
  for (Job& job : waiting) job.done.set_value(error);
}

// Removes the next calls from the queue, and sorts them by their lock order. This does not reorder
// the calls of one thread, because each caller waits for its call.
PgWriter::Batch PgWriter::next_batch() {
  Batch batch, late;
  {
    const std::lock_guard lock(mutex_);
    std::size_t size_bytes = 0;
    while (!queue_.empty() && batch.size() < kMaxInBatch && size_bytes < kMaxBytesInBatch) {
      const bool alone = queue_.front().call.turn == Call::Turn::alone;
      if (alone && !batch.empty()) break;
      Job job = std::move(queue_.front());
      queue_.pop_front();
      size_bytes += job.call.params.size_bytes();
      (Clock::now() < job.give_up_at ? batch : late).push_back(std::move(job));
      if (alone) break;
    }
  }
  for (Job& job : late) {
    job.done.set_value(Error{ErrorCode::unavailable, "database: too busy, the call was not sent"});
  }
  std::ranges::sort(batch, {},
                    [](const Job& job) { return std::tie(job.call.turn, job.call.lock_order); });
  return batch;
}

// Repeats the transaction until it is committed. Each time, drops the call that the server
// rejected, or tries it again after a deadlock.
void PgWriter::execute(Batch batch) {
  const Clock::time_point deadline = Clock::now() + options_.call_timeout;
  while (!batch.empty()) {
    std::vector<PgConnection::Step> steps;
    for (const Job& job : batch) steps.push_back({job.call.query, &job.call.params});
    const Params none;
    steps.insert(steps.end(), {{&kObeyReadOnly, &none}, {&kAwaitStandby, &none}});
    PgConnection::Outcome outcome = connection_->transact(steps, deadline);
    if (!outcome.error) {
      ++commits_;
      for (std::size_t i = 0; i < batch.size(); ++i) {
        batch[i].done.set_value(std::move(outcome.rows[i]));
      }
      return;
    }
    if (!outcome.failed_step || *outcome.failed_step >= batch.size()) {
      connection_.reset();
      for (Job& job : batch) job.done.set_value(*outcome.error);
      return;
    }
    Job& refused = batch[*outcome.failed_step];
    if (outcome.may_retry && await_retry(++refused.tries, deadline)) continue;
    refused.done.set_value(*std::move(outcome.error));
    batch.erase(batch.begin() + static_cast<std::ptrdiff_t>(*outcome.failed_step));
  }
}

}  // namespace zkp::cluster::store::postgres
