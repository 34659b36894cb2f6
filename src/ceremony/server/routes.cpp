#include "ceremony/server/routes.h"

#include <charconv>

#include <boost/asio/this_coro.hpp>

#include "base/os/folder.h"
#include "base/os/new_file.h"
#include "base/text/strings.h"
#include "ceremony/record/limits.h"
#include "ceremony/server/pages.h"
#include "io/http/problem.h"
#include "io/http/wakeup.h"

namespace zkp::ceremony::server {
namespace {

namespace http = io::http;

// Contributors ask every few seconds, so the coordinator logs only what their requests change.
http::Response json_response(const nlohmann::ordered_json& answer) {
  return {.body = answer.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace),
          .is_logged = true};
}

base::Result<std::uint64_t> number_in(std::optional<std::string_view> text, std::string_view name) {
  std::uint64_t number = 0;
  const std::string_view digits = text.value_or("0");
  const auto [end, error] = std::from_chars(digits.begin(), digits.end(), number);
  if (error == std::errc() && end == digits.end()) return number;
  return base::Error{base::ErrorCode::invalid_argument, std::string(name) + ": want a number"};
}

base::Result<TurnName> turn_name_of(const http::Request& request) {
  ZKP_TRY(const std::uint64_t position, number_in(request.query_value("position"), "position"));
  return TurnName{std::string(request.query_value("circuit").value_or("")), position};
}

// Returns the offset of the part, and the size of the whole upload.
base::Result<ByteRange> whole_of(const http::Request& request) {
  const auto size =
      request.query_value("size") ? request.query_value("size") : request.header("Content-Length");
  if (!size)
    return base::Error{base::ErrorCode::invalid_argument,
                       "want Content-Length, or the parameter size"};
  ByteRange whole;
  ZKP_TRY(whole.offset, number_in(request.query_value("offset"), "offset"));
  ZKP_TRY(whole.size, number_in(size, "size"));
  return whole;
}

base::Result<http::Response> page(std::string_view name, const http::Request& request) {
  return embedded_file(page_files(), name, request, http::Scripts::with_webassembly);
}

http::Response redirect_to(const std::string& location) {
  return {.status = 302,
          .content_type = "text/plain",
          .headers = {{"Location", location}},
          .is_logged = true};
}

}  // namespace

http::Router Routes::router() {
  http::Router router;
  const auto add = [&](const char* method, const char* pattern,
                       std::function<Reply(const Request&)> answer) {
    router.add(method, pattern, [answer](const Request& request) -> http::Awaitable<Reply> {
      co_return answer(request);
    });
  };
  for (const char* path : {"/", "/index.html"})
    add("GET", path, std::bind_front(page, "index.html"));
  add("GET", "/contribute", std::bind_front(page, "contribute.html"));
  add("GET", "/contribute/", [](const Request&) { return redirect_to("../contribute"); });
  add("GET", "/assets/{file}",
      [](const Request& request) { return page(request.parameter("file"), request); });
  router.add("GET", "/{file}", std::bind_front(&Routes::public_file, this));
  add("GET", "/api/status", std::bind_front(&Routes::status, this));
  router.add("POST", "/api/turn", std::bind_front(&Routes::turn, this));
  add("GET", "/api/turn", std::bind_front(&Routes::look, this));
  add("DELETE", "/api/turn", std::bind_front(&Routes::leave, this));
  router.add_streamed("POST", "/api/verdict", kMaxEntryBytes,
                      std::bind_front(&Routes::verdict, this));
  router.add("GET", "/api/challenge", std::bind_front(&Routes::challenge, this));
  router.add_streamed("PUT", "/api/response", kMaxFileBytes,
                      std::bind_front(&Routes::response, this));
  return router;
}

std::optional<http::Response> Routes::admit(Request& request) {
  // A proxy adds its own address to the last of these headers.
  std::string_view forwarded_for;
  for (const auto& [name, value] : request.headers) {
    if (parts_.trusts_proxy && base::equal_without_case(name, "X-Forwarded-For"))
      forwarded_for = value;
  }
  request.owner = address_of({request.peer, forwarded_for});
  const base::Status counted =
      parts_.admission.count_request(request.owner, std::chrono::steady_clock::now());
  if (counted.ok()) return {};
  return http::problem_of(counted.error(), request.request_id);
}

void Routes::join() {
  checks_.join();
  verdicts_.join();
  disk_.join();
}

base::Result<Participant> Routes::identify(const Request& request) {
  const std::string& login_header = parts_.admission.options().login_header;
  const auto is_login = [&](const auto& header) {
    return base::equal_without_case(header.first, login_header);
  };
  if (std::ranges::count_if(request.headers, is_login) > 1) {
    return base::Error{base::ErrorCode::permission_denied, "the request has several logins"};
  }
  return parts_.admission.identify({.token = request.header("X-Invitation").value_or(""),
                                    .login = request.header(login_header).value_or(""),
                                    .session = request.header("X-Session").value_or(""),
                                    .address = request.owner},
                                   std::chrono::steady_clock::now());
}

Routes::Reply Routes::status(const Request& /*request*/) {
  nlohmann::ordered_json status = parts_.coordinator.status();
  const Admission::Options& options = parts_.admission.options();
  status["admission"] = options.is_open                ? "open"
                        : options.login_header.empty() ? "invitation"
                                                       : "login";
  status["has_webassembly"] = has_page_module(parts_.curve);
  return json_response(status);
}

http::Awaitable<Routes::Reply> Routes::public_file(const Request& request) {
  const std::filesystem::path path = parts_.folder.public_path() / request.parameter("file");
  const base::Status sound =
      co_await disk_.run([&] { return parts_.coordinator.check_before_sending(path); });
  if (!sound.ok()) co_return sound.error();
  co_return send_public_file(request);
}

Routes::Reply Routes::send_public_file(const Request& request) {
  const std::string& name = request.parameter("file");
  // Some mail programs write the # of a link as %23.
  if (constexpr std::string_view kLink = "contribute#"; name.starts_with(kLink)) {
    const std::string token = name.substr(kLink.size(), 32);
    return redirect_to(std::string(kLink) + (is_token(token) ? token : ""));
  }
  const base::Error missing{base::ErrorCode::not_found, "there is no such file"};
  if (!is_public_file_name(name) || name.ends_with(base::kUnfinishedSuffix)) return missing;
  const auto file = base::File::open(parts_.folder.public_path() / name);
  if (!file.ok()) {
    const bool is_failure = file.error().code == base::ErrorCode::unavailable;
    return is_failure ? file.error().with_text_for_clients("the file cannot be read") : missing;
  }
  const std::uint64_t size_bytes =
      name == kRecordFile ? parts_.coordinator.record_bytes() : file->size_bytes();
  ZKP_TRY(
      http::Response response,
      downloads_.respond(request, {nullptr, parts_.folder.public_path() / name, {{0, size_bytes}}},
                         {request.owner, /*is_public=*/true}));
  const auto has_suffix = [&](const char* suffix) { return name.ends_with(suffix); };
  if (response.stream &&
      std::ranges::any_of(std::array{".jsonl", ".json", ".md", ".sol"}, has_suffix)) {
    response.content_type = "text/plain; charset=utf-8";
  }
  return response;
}

Routes::Reply Routes::look(const Request& request) {
  ZKP_TRY(const Participant caller, identify(request));
  return json_response(parts_.coordinator.look(caller).json({}));
}

Routes::Reply Routes::leave(const Request& request) {
  ZKP_TRY(const Participant caller, identify(request));
  parts_.coordinator.leave(caller);
  return json_response(nlohmann::ordered_json::object());
}

http::Awaitable<Routes::Reply> Routes::challenge(const Request& request) {
  const auto caller = identify(request);
  if (!caller.ok()) co_return caller.error();
  const auto name = turn_name_of(request);
  if (!name.ok()) co_return name.error();
  auto content = parts_.coordinator.challenge(*caller, *name);
  if (!content.ok()) co_return content.error();
  const base::Status sound =
      co_await disk_.run([&] { return parts_.coordinator.check_before_sending(content->file); });
  if (!sound.ok()) co_return sound.error();
  co_return downloads_.respond(request, *std::move(content), {caller->id, /*is_public=*/false});
}

http::Awaitable<Routes::Reply> Routes::verdict(const Request& request, http::BodySource& body) {
  const auto reservation = downloads_.reserve({request.owner, /*is_public=*/true});
  if (!reservation.ok()) co_return reservation.error();
  std::string receipt;
  for (;;) {
    const base::Result<std::string_view> piece = co_await body.next();
    if (!piece.ok()) co_return piece.error();
    if (piece->empty()) break;
    receipt += *piece;
  }
  http::Response response;
  response.body = co_await verdicts_.run([&] { return parts_.coordinator.judge(receipt); });
  co_return response;
}

http::Awaitable<Routes::Reply> Routes::turn(const Request& request) {
  const auto caller = identify(request);
  if (!caller.ok()) co_return caller.error();
  const auto asked = VisitRequest::parse(request.body);
  if (!asked.ok()) co_return asked.error();
  const auto wakeup = std::make_shared<http::Wakeup>(co_await boost::asio::this_coro::executor);
  auto view = parts_.coordinator.visit(*caller, *asked, [weak = std::weak_ptr(wakeup)] {
    if (const auto waiting = weak.lock()) waiting->raise();
  });
  if (!view.ok()) co_return view.error();
  if (asked->after == view->revision()) {
    // Proxies end a request that has no answer for a minute or less.
    co_await wakeup->wait(std::min<base::Duration>(view->silence / 3, std::chrono::seconds(5)));
    view = parts_.coordinator.view(*caller);
  }
  co_return json_response(view->json(asked->after));
}

// What has arrived before an interruption is kept.
http::Awaitable<base::Status> Routes::receive(const Participant& caller, TurnUpload& upload,
                                              std::uint64_t offset, http::BodySource& body) {
  constexpr std::size_t kBufferBytes = 256 << 10;
  std::string buffer;
  for (auto stored_at = std::chrono::steady_clock::now();;) {
    const base::Result<std::string_view> piece = co_await body.next();
    const bool is_last = !piece.ok() || piece->empty();
    if (!is_last) buffer += *piece;
    const auto now = std::chrono::steady_clock::now();
    if (!is_last && buffer.size() < kBufferBytes &&
        now - stored_at < std::chrono::milliseconds(200))
      continue;
    stored_at = now;
    base::Status stored =
        base::Error{base::ErrorCode::invalid_argument, "it is larger than it has said"};
    if (buffer.size() <= upload.size_bytes() - offset) {
      stored = co_await disk_.run([&] { return upload.append(offset, base::as_bytes(buffer)); });
    }
    if (stored = parts_.coordinator.note_progress(caller, upload, stored); !stored.ok())
      co_return stored;
    if (is_last) co_return piece.ok() ? base::Status() : piece.error();
    offset += buffer.size();
    buffer.clear();
  }
}

http::Awaitable<Routes::Reply> Routes::response(const Request& request, http::BodySource& body) {
  const auto caller = identify(request);
  if (!caller.ok()) co_return caller.error();
  const auto name = turn_name_of(request);
  if (!name.ok()) co_return name.error();
  const auto whole = whole_of(request);
  if (!whole.ok()) co_return whole.error();
  const auto part = parts_.coordinator.begin_part(*caller, *name, *whole);
  if (!part.ok()) co_return part.error();
  TurnUpload& upload = **part;
  base::Status status = co_await receive(*caller, upload, whole->offset, body);
  // The check goes on even if the client has gone, because it can ask for the result later.
  if (upload.received_bytes() == upload.size_bytes()) {
    const auto began = parts_.coordinator.begin_check(*caller, upload);
    if (began.ok()) {
      status = co_await checks_.run([&] { return parts_.coordinator.check(*began, upload); });
    } else if (status.ok()) {
      status = began.error();
    }
  }
  if (!status.ok()) co_return status.error();
  co_return json_response(parts_.coordinator.view(*caller).json({}));
}

}  // namespace zkp::ceremony::server
