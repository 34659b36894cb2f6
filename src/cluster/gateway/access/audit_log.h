#pragma once

#include "cluster/store/store.h"
#include "io/http/message.h"

namespace zkp::cluster::gateway {

// Serves GET /api/v1/audit-log, the changes to the keys and circuits of a project. Blocks.
base::Result<io::http::Response> show_audit_log(const io::http::Request& request,
                                                store::AccountStore& store);

}  // namespace zkp::cluster::gateway
