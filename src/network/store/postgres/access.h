#pragma once

#include <map>
#include <optional>
#include <vector>

#include "network/store/audit_log.h"
#include "network/store/postgres/writer.h"

// The tables of API keys and of the audit log. store.h describes the functions.
namespace zkp::network::store::postgres {

Call add_api_key(const ApiKey& key, const Author& author);  // no row if another key has the id
base::Result<std::vector<ApiKey>> api_keys(Connection& connection,
                                           const std::optional<statement::ProjectId>& project);
// No row if there is no such key.
Call revoke_api_key(const std::string& id, const Author& author, base::Time now);
base::Result<std::map<statement::ProjectId, task::Allowance>> allowances(Connection& connection);
Call set_allowance(const statement::ProjectId& project, const task::Allowance& allowance,
                   const Author& author, base::Time now);
base::Result<std::vector<AuditEntry>> audit_log(Connection& connection, const AuditFilter& filter);

}  // namespace zkp::network::store::postgres
