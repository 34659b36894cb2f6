#include "io/http/problem.h"

#include <boost/beast/http/status.hpp>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/shortened.h"

namespace zkp::io::http {
namespace {

using base::ErrorCode;

// No text of ours is this long, so only what it quotes of a request is cut.
constexpr std::size_t kMaxTextBytes = 2000;

// `code` is used instead of the error's own code, because HTTP needs more codes than ErrorCode has.
Response problem_with(int status, const std::string& code, const base::Error& error,
                      const std::string& request_id) {
  const std::string_view title = boost::beast::http::obsolete_reason(
      boost::beast::http::int_to_status(static_cast<unsigned>(status)));
  nlohmann::ordered_json body{{"type", "urn:zkp:problem:" + code},
                              {"title", title},
                              {"status", status},
                              {"detail", base::shortened(error.message, kMaxTextBytes)},
                              {"request_id", request_id}};
  if (error.reason != base::Reason::none) body["reason"] = name_of(error.reason);
  if (error.subject != base::Subject::none) body["subject"] = name_of(error.subject);
  for (const auto& place : error.details) {
    body["errors"].push_back({{"pointer", base::shortened(place.pointer, kMaxTextBytes)},
                              {"detail", base::shortened(place.detail, kMaxTextBytes)}});
  }
  Response response{.status = status, .content_type = "application/problem+json"};
  // The message may quote the client's text, cut within a character. Invalid UTF-8 is replaced.
  response.body = body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  if (status == 429 || status == 503) response.headers.emplace_back("Retry-After", "1");
  return response;
}

}  // namespace

int status_of(const base::Error& error) {
  switch (error.code) {
    case ErrorCode::invalid_argument:
      return error.details.empty() ? 400 : 422;
    case ErrorCode::not_found:
      return 404;
    case ErrorCode::conflict:
    case ErrorCode::failed_precondition:
      return 409;
    case ErrorCode::too_large:
      return 413;
    case ErrorCode::resource_exhausted:
      return 429;
    case ErrorCode::unavailable:
    case ErrorCode::cancelled:
      return 503;
    case ErrorCode::permission_denied:
      return 403;
    case ErrorCode::deadline_exceeded:
      return 504;
    case ErrorCode::data_loss:
    case ErrorCode::internal:
      return 500;
  }
  return 500;
}

Response problem_of(const base::Error& error, const std::string& request_id) {
  const int status = status_of(error);
  if (status != 500 && error.for_clients.empty()) {
    return problem_with(status, base::name_of(error.code), error, request_id);
  }
  const std::string what = error.for_clients.empty() ? "internal error" : error.for_clients;
  // Other reasons are hidden: they concern the server's files, but a client would think of its own.
  const bool is_service_failure =
      error.reason == base::Reason::storage_failed || error.reason == base::Reason::database_failed;
  const bool has_advice = error.reason == base::Reason::storage_failed;
  const base::Error shown{error.code, has_advice ? what : what + "; the server's log says why",
                          is_service_failure ? error.reason : base::Reason::none};
  Response response = problem_with(status, base::name_of(error.code), shown, request_id);
  response.log_error = fmt::format("{}: {}", base::name_of(error.code),
                                   base::shortened(error.message, kMaxTextBytes));
  return response;
}

Response out_of_memory(const std::string& request_id) {
  Response response = problem_of(
      {ErrorCode::unavailable, "too much memory is in use by other requests; try again later"},
      request_id);
  response.ends_connection = true;
  return response;
}

Response problem(int status, const std::string& code, const std::string& detail,
                 const std::string& request_id) {
  return problem_with(status, code, {base::ErrorCode::internal, detail}, request_id);
}

}  // namespace zkp::io::http
