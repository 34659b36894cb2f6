#pragma once

#include <chrono>
#include <cstddef>
#include <string>

#include "network/http/message.h"
#include "network/store/store.h"

// The parameters that several requests have. Errors: invalid_argument, with what is wanted.
namespace zkp::services::gateway {

// `id` in the path of a task. not_found if it is no id.
base::Result<network::task::TaskId> task_id(const network::http::Request& request);
// The parameter `wait`: "30s" or "500ms". 0 if it is missing.
base::Result<std::chrono::milliseconds> wait_of(const network::http::Request& request);
// The parameter `limit` of a list: how many items a page has.
base::Result<std::size_t> limit_of(const network::http::Request& request);
// The parameter `cursor` of a list: names the last item of the previous page. The API does not document
// how. Empty for the first page.
std::string cursor_of(const network::http::Request& request);
// Which tasks of the sender's project a list contains.
base::Result<network::store::TaskFilter> filter_of(const network::http::Request& request);
// The header Idempotency-Key. Empty if it is missing. Each visitor has keys of his own: he cannot use
// up those of others, and cannot find out what others have sent.
base::Result<std::string> idempotency_key(const network::http::Request& request);

}  // namespace zkp::services::gateway
