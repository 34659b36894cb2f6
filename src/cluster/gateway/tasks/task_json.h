#pragma once

#include <nlohmann/json.hpp>

#include "cluster/gateway/requests/caller.h"
#include "cluster/store/store.h"

// Builds the JSON that represents tasks in the API. Fields without a value are omitted. Unless
// Caller::sees_times_of() a task, it has no receipt, and no times but its creation and shown_end().
namespace zkp::cluster::gateway {

// Returns when a task has ended. A caller who may not see its times learns only the whole minutes
// since its submission.
std::optional<base::Time> shown_end(const task::Task& task, const Caller& caller);

// Returns a task without its result and history, for lists.
nlohmann::ordered_json task_summary_json(const task::Task& task, const Caller& caller);
// Returns a task with its result, but without its history.
nlohmann::ordered_json task_result_json(const task::Task& task, const Caller& caller);
// Returns a task with its result. `history` lists its attempts, oldest first.
nlohmann::ordered_json task_json(const task::Task& task,
                                 const std::vector<task::AttemptRecord>& history,
                                 const Caller& caller);

inline constexpr const char* kInsecureKeyWarning =
    "anyone can forge proofs with this circuit's key. `zkp circuit show` says why";

// Adds a warning to the JSON of a task, unless it has that one already.
void add_warning(const base::ErrorDetail& warning, nlohmann::ordered_json& json);
// Adds the public signals by their names to the result, if the task has one.
void add_named_signals(std::span<const std::string> names, nlohmann::ordered_json& json);
// Adds to the JSON of a completed or cancelled task that its key is revoked, and to that of a
// completed one that its key is insecure. With such a key, no proof is called verified.
void add_revocation(const task::Task& task, nlohmann::ordered_json& json);
void add_insecure_key(nlohmann::ordered_json& json);
// Does the same for a key with Circuit::is_unjudged.
void add_unjudged_key(nlohmann::ordered_json& json);

nlohmann::ordered_json counts_json(const store::Counts& counts);

std::string verification_key_path(const std::string& key_digest);

}  // namespace zkp::cluster::gateway
