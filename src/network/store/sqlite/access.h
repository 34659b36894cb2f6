#pragma once

#include <map>
#include <optional>
#include <vector>

#include "network/store/audit_log.h"
#include "network/store/sqlite/connection.h"

// The tables of API keys, allowances and the audit log. store.h describes the functions.
namespace zkp::network::store::sqlite {

base::Status add_api_key(Connection& connection, const ApiKey& key, const Author& author);
base::Result<std::vector<ApiKey>> api_keys(Connection& connection,
                                           const std::optional<statement::ProjectId>& project);
base::Status revoke_api_key(Connection& connection, const std::string& id, const Author& author,
                            base::Time now);

base::Result<std::map<statement::ProjectId, task::Allowance>> allowances(Connection& connection);
base::Status set_allowance(Connection& connection, const statement::ProjectId& project,
                           const task::Allowance& allowance, const Author& author, base::Time now);

base::Status log_change(Connection& connection, const AuditEntry& entry);
base::Result<std::vector<AuditEntry>> audit_log(Connection& connection, const AuditFilter& filter);

}  // namespace zkp::network::store::sqlite
