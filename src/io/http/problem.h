#pragma once

#include "io/http/message.h"

// Builds error responses of the type application/problem+json (RFC 9457).
namespace zkp::io::http {

// Returns the HTTP status for an error. invalid_argument is 422 if the error's `details` name wrong
// values in a well-formed body, and 400 otherwise.
int status_of(const base::Error& error);

// Returns the response for an error. The message goes only to the log if the error is internal
// (`internal`, `data_loss`) or has a `for_clients` text, which the client then gets instead.
Response problem_of(const base::Error& error, const std::string& request_id);

// Returns the response for an error of HTTP itself, such as 405. Its type ends with `code`.
Response problem(int status, const std::string& code, const std::string& detail,
                 const std::string& request_id);

// Returns the response for a request that the server has no memory for. It ends the connection.
Response out_of_memory(const std::string& request_id);

}  // namespace zkp::io::http
