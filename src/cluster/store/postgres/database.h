#pragma once

#include <vector>

#include "cluster/store/notifier.h"
#include "cluster/store/postgres/notification_channel.h"
#include "cluster/store/postgres/pool.h"
#include "cluster/store/postgres/turns.h"
#include "cluster/store/postgres/usage_counter.h"
#include "cluster/store/postgres/writer.h"

namespace zkp::cluster::store::postgres {

// The connections and threads that the parts of one store have in common. It is thread-safe.
struct PgDatabase {
  explicit PgDatabase(const PostgresOptions& options)
      : channel(options, notifier), pool(options), lock_pool(options, 4), writer(options) {}

  // Runs a query that only reads, and converts its rows with Rows::all().
  template <class T, class Read>
  base::Result<std::vector<T>> all(Read read_row, const PgQuery& query, const Params& params = {}) {
    ZKP_TRY(const Rows rows, pool.read(query, params));
    return rows.all<T>(read_row);
  }

  // Sends notifications to the listeners of this process and, through the database, of the others.
  void announce(const Notifications& notifications) {
    notifier.post(notifications);
    channel.send(notifications);
  }
  // Runs a call that returns the ids of the tasks that now have this status, and announces them.
  base::Result<std::vector<TaskId>> change_tasks(Call call, task::Status status) {
    ZKP_TRY(const Rows rows, writer.run(std::move(call)));
    ZKP_TRY(std::vector<TaskId> ids, rows.all<TaskId>(read_id));
    Notifications notifications;
    for (const TaskId& id : ids)
      notifications.push_back({Notification::Kind::task_changed, id, status});
    announce(notifications);
    return ids;
  }

  Notifier notifier;
  NotificationChannel channel;
  Pool pool;
  // Calls that can wait for a project's lock have their own connections, so that reads do not wait.
  Pool lock_pool;
  // Lets each project run only one batch of submissions or one deletion of circuits at a time.
  ProjectTurns turns;
  PgWriter writer;
  UsageCounter usage_counter{pool};
};

}  // namespace zkp::cluster::store::postgres
