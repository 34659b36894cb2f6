#include "cluster/store/postgres/primary.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "base/log/log.h"

namespace zkp::cluster::store::postgres {
namespace {

constexpr std::chrono::milliseconds kPollInterval{500};
// After this many polls, the watcher reconnects, so that the server's name is resolved again.
constexpr int kPollsPerConnection = 60;

// Asks whether the server is a standby, whether it is read-only, and whether a commit hangs. A
// commit counts as hanging after 3 s, shortly before its caller gives up and sends the next one.
constexpr PgQuery kRole{"role",
                        "SELECT pg_is_in_recovery(), "
                        "current_setting('transaction_read_only')::boolean OR " ZKP_MADE_READ_ONLY
                        ", current_setting('synchronous_standby_names') <> '' "
                        "AND EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep' "
                        "AND query_start < now() - interval '3 s')"};
// Reads the timeline. Some managed services lack these functions, but have only one address, which
// always leads to the primary.
constexpr PgQuery kTimeline{
    "timeline", "SELECT ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint"};

}  // namespace

std::shared_ptr<Primary> Primary::of(const PostgresOptions& options) {
  static std::mutex mutex;
  static std::map<PostgresOptions, std::weak_ptr<Primary>> shared;
  const std::lock_guard lock(mutex);
  std::shared_ptr<Primary> primary = shared[options].lock();
  if (primary == nullptr) shared[options] = primary = std::make_shared<Primary>(options);
  return primary;
}

Primary::Primary(PostgresOptions options)
    : options_(std::move(options)),
      addresses_(servers_of(options_.connection)),
      servers_(addresses_.ok() ? addresses_->each.size() : 0) {
  for (std::size_t i = 0; i < servers_.size(); ++i) {
    threads_.emplace_back([this, i](const std::stop_token& stop) { watch(i, stop); });
  }
}

base::Result<std::unique_ptr<PgConnection>> Primary::connect() {
  if (!addresses_.ok()) return addresses_.error();
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [&] {
    return servers_.size() == 1 || std::ranges::all_of(servers_, &Server::was_polled);
  });
  while (true) {
    const std::size_t index = chosen_;
    lock.unlock();
    auto connection = PgConnection::open(options_, addresses_->each[index]);
    lock.lock();
    if (index != chosen_) continue;
    if (!connection.ok()) return connection;
    if ((*connection)->session().is_read_only) {
      return base::Error{base::ErrorCode::unavailable,
                         "database: the server is read-only, and no other one takes writes",
                         base::Reason::database_failed}
          .with_text_for_clients("the database is read-only");
    }
    note_start_time((*connection)->session().server_started_at);
    (*connection)->break_on(in_use_.get_token());
    return connection;
  }
}

base::Status Primary::check_commits() {
  const std::lock_guard lock(mutex_);
  if (servers_.empty() || !servers_[chosen_].commits_hang) return {};
  return base::Error{base::ErrorCode::unavailable,
                     "database: commits wait for a synchronous standby. Start it, or "
                     "remove it from synchronous_standby_names",
                     base::Reason::database_failed}
      .with_text_for_clients("the database waits for its standby");
}

void Primary::watch(std::size_t index, const std::stop_token& stop) {
  PostgresOptions quick = options_;
  quick.call_timeout = options_.connect_timeout;
  PostgresSettings settings = addresses_->each[index];
  settings["fallback_application_name"] = "zkp watch";
  std::unique_ptr<PgConnection> connection;
  for (int polls = 1; !stop.stop_requested(); ++polls) {
    const bool is_new = connection == nullptr;
    if (is_new) {
      auto opened = PgConnection::open(quick, settings);
      if (opened.ok()) {
        connection = *std::move(opened);
        connection->break_on(stop);
      }
    }
    if (!poll(index, connection.get(), is_new) || polls % kPollsPerConnection == 0) {
      connection.reset();
    }
    std::unique_lock lock(mutex_);
    changed_.wait_for(lock, stop, kPollInterval, [] { return false; });
  }
}

bool Primary::poll(std::size_t index, PgConnection* connection, bool is_new) {
  const base::Error unknown{base::ErrorCode::unavailable, ""};
  const base::Result<Rows> role = connection != nullptr ? connection->query(kRole) : unknown;
  const bool takes_writes = role.ok() && !role->flag(0, 1);
  const base::Result<Rows> timeline =
      takes_writes && servers_.size() > 1 ? connection->query(kTimeline) : unknown;

  const std::lock_guard lock(mutex_);
  Server& server = servers_[index];
  server.was_polled = true;
  server.takes_writes = takes_writes;
  server.commits_hang = takes_writes && role->flag(0, 2);
  if (timeline.ok()) server.timeline = timeline->number(0, 0);
  if (role.ok() && !takes_writes) server.timeline = 0;
  choose();
  changed_.notify_all();
  if (!role.ok()) return false;
  if (index != chosen_) return takes_writes || role->flag(0, 0);
  const base::Time started_at = connection->session().server_started_at;
  if (takes_writes && is_new) note_start_time(started_at);
  if (!takes_writes && started_at == started_at_) break_connections();
  // Unless all of this holds, the address may lead to another server by now, so watch() reconnects.
  return takes_writes && !server.commits_hang && started_at == started_at_;
}

void Primary::choose() {
  const auto rank = [](const Server& server) {
    return std::tuple(server.timeline, server.takes_writes);
  };
  const auto best = std::ranges::max_element(servers_, {}, rank);
  if (rank(*best) == rank(servers_[chosen_])) return;
  chosen_ = static_cast<std::size_t>(best - servers_.begin());
  if (started_at_ != base::Time()) {
    base::log_warning("The database's primary is now its server {} of {}", chosen_ + 1,
                      servers_.size());
  }
  break_connections();
}

void Primary::note_start_time(base::Time started_at) {
  if (std::exchange(started_at_, started_at) != started_at) break_connections();
}

void Primary::break_connections() { std::exchange(in_use_, {}).request_stop(); }

}  // namespace zkp::cluster::store::postgres
