#pragma once

#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "io/http/message.h"

// A list ignores query parameters that it does not know, because released clients may send them. A
// misspelt filter would then silently select everything, so the response warns of them.
namespace zkp::cluster::gateway {

// Returns an array with a warning for each parameter that is unknown, repeated, or cannot match.
nlohmann::ordered_json query_warnings(const io::http::Request& request,
                                      const std::vector<std::string>& known);
// Adds the query_warnings(), if there are any, to a successful response with a JSON object.
base::Result<io::http::Response> with_query_warnings(base::Result<io::http::Response> reply,
                                                     const io::http::Request& request,
                                                     const std::vector<std::string>& known);

}  // namespace zkp::cluster::gateway
