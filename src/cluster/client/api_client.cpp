#include "cluster/client/api_client.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <strings.h>
#include <thread>

#include <fmt/format.h>

#include "base/hex.h"
#include "base/os/secret_file.h"
#include "base/os/system_random.h"
#include "base/pause.h"
#include "base/text/percent.h"
#include "base/text/strings.h"
#include "cli/output/table.h"
#include "files/text_encoding.h"

namespace zkp::cluster::client {
namespace {

using base::Error;
using base::ErrorCode;

ErrorCode code_of(long status) {
  switch (status) {
    case 401:
    case 403:
      return ErrorCode::permission_denied;
    case 404:
      return ErrorCode::not_found;
    case 409:
    case 410:
      return ErrorCode::conflict;
    case 413:
      return ErrorCode::too_large;
    case 429:
      return ErrorCode::resource_exhausted;
    case 502:  // Only a proxy sends 502 and 504.
    case 503:
    case 504:
      return ErrorCode::unavailable;
    default:
      return status < 500 ? ErrorCode::invalid_argument : ErrorCode::internal;
  }
}

// Returns advice for a response that does not come from a gateway.
const char* advice_for_status(long status) {
  if (status < 400) return "It redirects: put the final address into --url, perhaps with https://";
  if (status == 413) {
    return "A proxy limits the size of requests; in nginx, raise client_max_body_size";
  }
  if (status == 404) return "The URL is wrong, or a proxy has no gateway at the moment";
  if (status == 502 || status == 504) return "A proxy gets no answer from the gateway";
  return "`zkp doctor` says more";
}

Error error_of(long status, const Json& problem) {
  std::string message = text_at(problem, "detail");
  if (message.empty()) message = text_at(problem, "title");
  // Traefik answers 404 while no gateway is ready. That does not say that a task or a key is gone.
  const bool lacks_gateway =
      status == 404 && !text_at(problem, "type").starts_with("urn:zkp:problem:");
  if (message.empty() || lacks_gateway) {
    message = fmt::format("the server answered with status {}, but not as zkp-network does. {}",
                          status, advice_for_status(status));
  }
  Error error{lacks_gateway ? ErrorCode::unavailable : code_of(status), message,
              base::reason_named(text_at(problem, "reason")),
              base::subject_named(text_at(problem, "subject"))};
  if (problem.is_object() && problem.contains("errors") && problem["errors"].is_array()) {
    for (const Json& place : problem["errors"]) {
      error.details.push_back({text_at(place, "pointer"), text_at(place, "detail")});
    }
  }
  if (const std::string cursor = text_at(problem, "next_cursor"); !cursor.empty()) {
    error.details.push_back({std::string(kNextCursor), cursor});
  }
  return error;
}

base::Result<std::string> read_key(const ApiOptions& options) {
  const std::string& file = options.key_file;
  std::string key;
  if (!file.empty()) {
    ZKP_TRY(const auto content, base::read_secret_file(file));
    ZKP_TRY(const auto text, files::to_utf8(content.reveal()));
    key = base::trimmed(base::as_text(text.reveal()));
  } else if (const char* const variable = std::getenv("ZKP_API_KEY");
             options.use_environment && variable != nullptr) {
    key = variable;
  }
  if (std::ranges::all_of(key, [](char c) { return c > ' ' && c <= '~'; })) return key;
  return Error{ErrorCode::invalid_argument,
               "API key: want zkp_ID_SECRET, without spaces and line breaks"};
}

// Returns whether a proxy has mixed up the answers of two requests.
bool is_for_another(const io::HttpRequest& request, const io::HttpResponse& response,
                    const Json& body) {
  const auto plain = [](std::string text) {
    std::erase_if(text, [](char c) { return c == ' ' || c == '\t'; });  // HTTP trims a header.
    return text;
  };
  const std::string& key = response.idempotency_key;
  if (!key.empty() && plain(key) != plain(request.idempotency_key)) return true;
  constexpr std::string_view kTasks = "/api/v1/proof/";
  if (!body.contains("task_id") || !request.target.starts_with(kTasks)) return false;
  const std::string asked =
      request.target.substr(0, request.target.find('?')).substr(kTasks.size());
  return strcasecmp(asked.c_str(), text_at(body, "task_id").c_str()) != 0;
}

bool is_under_way(const Json& task) {
  const std::string status = text_at(task, "status");
  return status == "pending" || status == "assigned" || status == "running";
}

// Returns why the task is waiting, or an empty text if the cause will go away by itself.
std::string reason_for_waiting(const Json& task) {
  const Json& waiting = member_at(task, "waiting");
  const std::string code = text_at(waiting, "code");
  return code == "queued" || code == "retry" || code == "no_key" ? "" : text_at(waiting, "message");
}

}  // namespace

void declare_api(CLI::App& command, ApiOptions& options) {
  command.add_option("--url", options.url, "Address of the API (default http://127.0.0.1:8080)")
      ->envname("ZKP_URL");
  command
      .add_option("--api-key-file", options.key_file,
                  "File with the API key, which only you can read. By default, the key is in the "
                  "environment variable ZKP_API_KEY")
      ->envname("ZKP_API_KEY_FILE");
  command
      .add_flag("--allow-http", options.allow_http,
                "Send the API key over http:// to other machines, because the network is encrypted")
      ->envname("ZKP_ALLOW_HTTP");
}

base::Result<ApiClient> ApiClient::open(const ApiOptions& options) {
  ApiClient client;
  io::HttpServer& server = client.server_;
  ZKP_TRY(server, io::HttpServer::parse(options.url));
  ZKP_TRY(server.key, read_key(options));
  if (server.key.empty() || server.https || options.allow_http || server.is_this_machine) {
    return client;
  }
  return Error{ErrorCode::failed_precondition,
               fmt::format("everybody between here and {} could read the API key: use https://, or "
                           "--allow-http if the network is encrypted",
                           server.url)};
}

base::Result<Json> ApiClient::call_once(Request request) const {
  base::SystemRandom random;
  if (request.idempotency_key.empty()) request.idempotency_key = base::random_id(random);
  ZKP_TRY(const io::HttpResponse response, io::send_request(server_, request));
  Json body = Json::parse(response.body, nullptr, false);
  if (is_for_another(request, response, body)) {
    return Error{ErrorCode::unavailable,
                 fmt::format("{} has sent the answer to another request", server_.url)};
  }
  if (response.status >= 300) return error_of(response.status, body);
  if (!body.is_object()) {
    return Error{ErrorCode::internal,
                 fmt::format("the response of {} is no JSON object", server_.url)};
  }
  return body;
}

base::Result<Json> ApiClient::call(const Request& request) const {
  if (request.method != "GET" && request.idempotency_key.empty() && !request.can_repeat) {
    (void)call({.target = "/health", .stop = request.stop});
    return call_once(request);
  }
  using std::chrono::steady_clock;
  constexpr std::chrono::seconds kRetryTime{16};  // This outlasts the pause of an upgrade.
  constexpr std::chrono::milliseconds kPause{100};
  steady_clock::time_point end;
  for (bool first = true;; first = false) {
    auto answer = call_once(request);
    // The retry time counts from the end of the first call, which may have been a long poll.
    if (first) end = steady_clock::now() + kRetryTime;
    if (answer.ok() || steady_clock::now() >= end || request.stop.stop_requested()) return answer;
    const Error& error = answer.error();
    const bool is_busy = request.can_repeat && error.code == ErrorCode::resource_exhausted &&
                         error.reason != base::Reason::over_quota;
    if (error.code != ErrorCode::unavailable && !is_busy) return answer;
    if (first) fmt::print(stderr, "Waiting for the network: {}\n", cli::printable(error.message));
    std::this_thread::sleep_for(is_busy ? 10 * kPause : kPause);
  }
}

base::Result<Json> ApiClient::call_until_answered(const Request& request) const {
  constexpr std::chrono::milliseconds kFirstPause{100}, kMaxPause{8000};
  for (auto pause = kFirstPause;; pause = std::min(2 * pause, kMaxPause)) {
    auto answer = call_once(request);
    if (answer.ok()) return answer;
    const Error& error = answer.error();
    if (error.code != ErrorCode::unavailable && error.code != ErrorCode::resource_exhausted) {
      return answer;
    }
    if (pause == kFirstPause) {
      fmt::print(stderr, "Waiting for the network: {}\n", cli::printable(error.message));
    }
    base::pause(pause, request.stop);
  }
}

base::Result<Json> ApiClient::submit_task(Request request, base::Random& random) const {
  request.method = "POST";
  request.target = "/api/v1/proof";
  request.needs_answer = true;
  if (request.idempotency_key.find_first_of("\r\n") != std::string::npos) {
    return Error{ErrorCode::invalid_argument, "idempotency key: want a text without line breaks"};
  }
  if (request.idempotency_key.empty()) request.idempotency_key = base::random_id(random);
  auto task = call(request);
  if (task.ok() || !request.stop.stop_requested()) return task;
  const ErrorCode code = task.error().code;
  if (code != ErrorCode::unavailable && code != ErrorCode::cancelled) return task;
  return Error{
      ErrorCode::cancelled,
      fmt::format("interrupted without an answer. If there is a task, the same command with "
                  "--idempotency-key {} finds it",
                  request.idempotency_key)};
}

base::Result<Json> ApiClient::wait_for_task(const std::string& task_id, int timeout_s,
                                            const std::stop_token& stop,
                                            const std::function<void(const Json&)>& watch) const {
  std::int64_t longest_step_s = watch ? 1 : 3;
  std::string last_reason;
  const std::string how_to_go_on = fmt::format(
      "`zkp proof wait {0}` waits for it again, and `zkp proof cancel {0}` cancels it", task_id);
  using std::chrono::steady_clock;
  const auto end = steady_clock::now() + std::chrono::seconds(timeout_s);
  while (!stop.stop_requested()) {
    const auto left = std::chrono::duration_cast<std::chrono::seconds>(end - steady_clock::now());
    const int step = static_cast<int>(std::clamp<std::int64_t>(left.count(), 0, longest_step_s));
    auto task =
        call({.target = fmt::format("/api/v1/proof/{}?wait={}s", encode_path(task_id), step),
              .timeout_s = step + 30,
              .stop = stop});
    if (!task.ok() && task.error().code == ErrorCode::cancelled) break;
    if (!task.ok() && task.error().code == ErrorCode::unavailable) {
      return Error{ErrorCode::unavailable,
                   fmt::format("{}\nThe task continues. {}", task.error().message, how_to_go_on)};
    }
    if (!task.ok() || !is_under_way(*task)) return task;
    if (const std::string why = reason_for_waiting(*task);
        std::exchange(last_reason, why) != why && !why.empty()) {
      fmt::print(stderr, "{}Task {} waits: {}\n", watch ? "\n" : "", cli::printable(task_id),
                 cli::printable(why));
    }
    if (watch) watch(*task);
    if (!watch) longest_step_s = 30;
    if (steady_clock::now() >= end) {
      return Error{ErrorCode::deadline_exceeded,
                   fmt::format("task {} is still {} after {} s, and continues. {}", task_id,
                               text_at(*task, "status"), timeout_s, how_to_go_on)};
    }
  }
  return Error{ErrorCode::cancelled,
               fmt::format("interrupted; task {} continues. {}", task_id, how_to_go_on)};
}

std::string encode_path(const std::string& text) { return base::percent_encoded(text, ",:"); }

std::string circuit_path(const std::string& name) {
  // Some proxies refuse an encoded slash.
  const std::size_t slash = name.find('/');
  const bool has_sizes = slash != std::string::npos && slash > 0 && slash + 1 < name.size() &&
                         name.find_first_not_of("0123456789,", slash + 1) == std::string::npos;
  return "/api/v1/circuits/" +
         (has_sizes ? encode_path(name.substr(0, slash)) + name.substr(slash) : encode_path(name));
}

std::string page_query(const cli::PageOptions& options) {
  return fmt::format("limit={}&cursor={}", options.limit, encode_path(options.cursor));
}

}  // namespace zkp::cluster::client
