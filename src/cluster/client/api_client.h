#pragma once

#include <functional>
#include <stop_token>
#include <string>

#include <CLI/CLI.hpp>

#include "base/random.h"
#include "base/result.h"
#include "cli/output/page.h"
#include "io/http_client/http_client.h"

namespace zkp::cluster::client {

using cli::Json, cli::list_at, cli::member_at, cli::text_at;

// Says where the API and its key are. No flag takes the key, as other users can see command lines.
struct ApiOptions {
  std::string url = "http://127.0.0.1:8080";
  std::string key_file;         // If it is empty, the key is in ZKP_API_KEY, or is not needed.
  bool allow_http = false;      // If true, the key may go to other machines unencrypted.
  bool use_environment = true;  // If true, ZKP_API_KEY may be read.
};
void declare_api(CLI::App& command, ApiOptions& options);

// Calls the HTTP API of a gateway. Each call uses its own connection.
class ApiClient {
 public:
  // Reads the key. With HTTPS, the server's certificate must be from a CA that this machine trusts,
  // or that is in the file SSL_CERT_FILE. The errors are:
  //   invalid_argument     the URL is not http[s]://HOST[:PORT][/PATH], or the key has
  //                        spaces or line breaks
  //   failed_precondition  other users can read the key file, or the key would be sent to another
  //                        machine without encryption
  static base::Result<ApiClient> open(const ApiOptions& options);

  using Request = io::HttpRequest;
  // Returns the JSON of the response. A status of 300 or more becomes an error with the details of
  // the problem document, even if it arrives before all of the body is sent. Fails with unavailable
  // if there is no response, and with cancelled after a stop request.
  //
  // Waits up to 16 s for a network that is starting, by retrying a GET or an idempotent request.
  // Any other request is sent only once, after the server has answered GET /health.
  [[nodiscard]] base::Result<Json> call(const Request& request) const;
  // Works like call(), but never retries, and so shows the current state of the network.
  [[nodiscard]] base::Result<Json> call_once(Request request) const;
  // Works like call(), but waits through an outage of any length, with pauses of up to 8 s.
  // REQUIRES: the request can be repeated.
  [[nodiscard]] base::Result<Json> call_until_answered(const Request& request) const;

  // Submits a task, with a random Idempotency-Key unless it has one, so that a retry creates no
  // second task. After a stop request, it still returns the task if one was created.
  [[nodiscard]] base::Result<Json> submit_task(Request request, base::Random& random) const;

  // Waits until the task is completed, failed or cancelled, and returns it. Fails with
  // deadline_exceeded after timeout_s, or with cancelled after a stop request; the task continues,
  // and the message says what to do. Tolerates 16 s without an answer. Calls `watch` about once a
  // second. Prints why the task is waiting, if an operator has to act.
  [[nodiscard]] base::Result<Json> wait_for_task(
      const std::string& task_id, int timeout_s, const std::stop_token& stop,
      const std::function<void(const Json& task)>& watch = {}) const;

 private:
  io::HttpServer server_;
};

// If the stream of results has lost a cursor, the error has a detail with this pointer. Its text is
// the cursor at which the stream can continue.
inline constexpr std::string_view kNextCursor = "next_cursor";

// Percent-encodes a segment of a path, or a value in a query.
std::string encode_path(const std::string& text);
// Returns the URL path of a circuit, such as "vote@2" or "merkle_tree/3,2".
std::string circuit_path(const std::string& name);
// Returns the query parameters that request this page of a list.
std::string page_query(const cli::PageOptions& options);

}  // namespace zkp::cluster::client
