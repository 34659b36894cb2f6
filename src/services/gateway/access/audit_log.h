#pragma once

#include "network/http/message.h"
#include "network/store/store.h"

namespace zkp::services::gateway {

// Serves GET /api/v1/audit-log, the changes to the keys and circuits of a project. Blocks.
base::Result<network::http::Response> show_audit_log(const network::http::Request& request,
                                                     network::store::AccountStore& store);

}  // namespace zkp::services::gateway
