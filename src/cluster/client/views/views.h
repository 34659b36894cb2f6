#pragma once

#include <string>

#include "cli/output/answer.h"
#include "cli/output/table.h"

// Formats the JSON answers of the HTTP API (api/openapi.yaml) as text for people. Members that an
// answer lacks are omitted.
namespace zkp::cluster::client {

using cli::Json, cli::flag_at, cli::list_at, cli::member_at, cli::number_at, cli::text_at;
using cli::Table, cli::bytes_text, cli::count_text, cli::duration_text, cli::joined, cli::time_text;

std::string describe_task(const Json& task, std::size_t width);
std::string describe_tasks(const Json& page, std::size_t width);
std::string describe_batch(const Json& batch, std::size_t width);
// Returns one line, with its line feed, for a task of the stream of results.
std::string finished_task_line(const Json& task);
// Returns the member `labels` as "a=1 b=2". A value that is not one plain word is in quotes.
std::string labels_text(const Json& owner);

std::string describe_webhook(const Json& webhook, std::size_t width);
std::string describe_removed_webhook(const Json& webhook, std::size_t width);
std::string describe_webhooks(const Json& list, std::size_t width);

std::string describe_circuit(const Json& circuit, std::size_t width);
std::string describe_circuits(const Json& list, std::size_t width);
std::string describe_revocation(const Json& revocation, std::size_t width);
std::string describe_deletion(const Json& deletion, std::size_t width);
std::string describe_usage(const Json& page, std::size_t width);
std::string describe_usage_of_projects(const Json& page, std::size_t width);

// Shows Raft terms and members' addresses only if the answer is from a coordinator, not a gateway.
std::string describe_cluster(const Json& cluster, std::size_t width);
std::string describe_workers(const Json& cluster, std::size_t width);
std::string describe_problems(const Json& cluster, std::size_t width);

std::string describe_keys(const Json& list, std::size_t width);
std::string describe_projects(const Json& list, std::size_t width);
std::string describe_audit_log(const Json& log, std::size_t width);

// Formats `zkp top` from {"cluster": ..., "statistics": ..., "running": ...}, which holds the
// answers of /cluster and /statistics and the running tasks. A string says why one is missing.
std::string describe_activity(const Json& answers, std::size_t width);

}  // namespace zkp::cluster::client
