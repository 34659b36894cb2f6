#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "cluster/store/store.h"
#include "io/http/message.h"

// Parsers for the parameters that several routes have. Unless noted, they fail with
// invalid_argument and a message that says what is expected.
namespace zkp::cluster::gateway {

// Parses the path parameter `id`. Fails with not_found if it is not a task id.
base::Result<task::TaskId> task_id(const io::http::Request& request);
// Parses the parameter `wait`, such as "30s" or "500ms". Returns 0 if it is missing.
base::Result<std::chrono::milliseconds> wait_of(const io::http::Request& request);
// Parses the parameter `limit`, the number of items on one page of a list.
base::Result<std::size_t> limit_of(const io::http::Request& request);
// Returns the parameter `cursor`, which identifies the last item of the previous page, and is
// opaque to clients. It is empty for the first page.
std::string cursor_of(const io::http::Request& request);
// Parses the parameters that select tasks of the sender's project for a list.
base::Result<store::TaskFilter> filter_of(const io::http::Request& request);
// Parses the parameters that select finished tasks in a stream.
base::Result<store::ResultFilter> result_filter_of(const io::http::Request& request);
// Returns the header Idempotency-Key, or an empty string. For a visitor (an application's user with
// a token), it is prefixed with the visitor's id, so that nobody can take or probe another's keys.
base::Result<std::string> idempotency_key(const io::http::Request& request);

// A list ignores query parameters that it does not know, because released clients may send them. A
// misspelt filter would then silently select everything, so the response warns of them.

// Returns an array with a warning for each parameter that is unknown, repeated, or cannot match.
nlohmann::ordered_json query_warnings(const io::http::Request& request,
                                      const std::vector<std::string>& known);
// Adds the query_warnings(), if there are any, to a successful response with a JSON object.
base::Result<io::http::Response> with_query_warnings(base::Result<io::http::Response> reply,
                                                     const io::http::Request& request,
                                                     const std::vector<std::string>& known);

}  // namespace zkp::cluster::gateway
