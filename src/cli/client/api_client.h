#pragma once

#include <functional>
#include <stop_token>
#include <string>

#include <CLI/CLI.hpp>

#include "base/random.h"
#include "base/result.h"
#include "cli/client/http_client.h"
#include "cli/output/page.h"

namespace zkp::apps {

// Where the API is, and the API key. The key is not an option, because other users can see command
// lines.
struct ApiOptions {
  std::string url = "http://127.0.0.1:8080";
  std::string key_file;  // empty: the key is in the environment variable ZKP_API_KEY, or not needed
  bool allow_http = false;      // send the key without encryption, also to other machines
  bool use_environment = true;  // if there is no key_file
};
void declare_api(CLI::App& command, ApiOptions& options);

// A client for the HTTP API. Each call uses its own connection.
class ApiClient {
 public:
  // Reads the key. With HTTPS, the server's certificate must be from a CA that this machine trusts, or
  // that is in the file SSL_CERT_FILE.
  //   invalid_argument     the URL is not http[s]://HOST[:PORT][/PATH], or the key has
  //                        spaces or line breaks
  //   failed_precondition  other users can read the key file, or the key would be sent to another
  //                        machine without encryption
  static base::Result<ApiClient> open(const ApiOptions& options);

  using Request = HttpRequest;
  // Returns the JSON of the response. A status from 400 on becomes an error with the details of the
  // problem document, even if the server responds before the whole body is sent.
  // Other errors: unavailable if there is no response, cancelled after a stop request.
  //
  // Waits up to 10 s for a network that is starting. A GET, or a request with an Idempotency-Key, is
  // repeated until there is an answer. Anything else is sent once, when the server answers GET /health.
  [[nodiscard]] base::Result<Json> call(const Request& request) const;
  // The same without repetition, to find out how the network is now.
  [[nodiscard]] base::Result<Json> call_once(const Request& request) const;

  // Submits a task. The Idempotency-Key prevents a second task; without one, it gets a random one. After
  // a stop request, the result is still the task if there is one.
  [[nodiscard]] base::Result<Json> submit_task(Request request, base::Random& random) const;

  // Waits until the task is completed, failed or cancelled, and returns it. deadline_exceeded after
  // timeout_s, cancelled after a stop request; the task itself continues, and the message says how to go
  // on. Tolerates 10 s without an answer. `watch` gets the task about once a second. Prints why the task
  // waits, if that needs an operator.
  [[nodiscard]] base::Result<Json> wait_for_task(
      const std::string& task_id, int timeout_s, const std::stop_token& stop,
      const std::function<void(const Json& task)>& watch = {}) const;

 private:
  HttpServer server_;
};

// Percent-encodes a segment of a path, or a value in a query.
std::string encode_path(const std::string& text);
// Where to GET a circuit, such as "vote@2" or "merkle_tree/3,2".
std::string circuit_path(const std::string& name);
// The parameters that ask for this page of a list.
std::string page_query(const PageOptions& options);

}  // namespace zkp::apps
