#include "ceremony/contributor/remote.h"

#include <condition_variable>

#include <fmt/format.h>

#include "base/control_characters.h"
#include "base/json/json_text.h"
#include "base/os/file_calls.h"
#include "base/os/folder.h"
#include "ceremony/invitations.h"
#include "cli/output/table.h"

namespace zkp::ceremony::contributor {
namespace {

using base::ErrorCode;

base::Error error_of(const io::HttpResponse& response, const std::string& url,
                     bool has_coordinator) {
  const long status = response.status;
  const ErrorCode code = status >= 500 || status == 408   ? ErrorCode::unavailable
                         : status == 429                  ? ErrorCode::resource_exhausted
                         : status == 409                  ? ErrorCode::conflict
                         : status == 413                  ? ErrorCode::too_large
                         : status == 404                  ? ErrorCode::not_found
                         : status == 401 || status == 403 ? ErrorCode::permission_denied
                                                          : ErrorCode::invalid_argument;
  const auto problem = base::parse_json(response.body);
  if (problem.ok() && problem->contains("detail") && problem->at("detail").is_string()) {
    return {code, cli::printable(problem->at("detail").get<std::string>().substr(0, 1000))};
  }
  const bool may_be_login = status < 400 || code == ErrorCode::permission_denied;
  return {status == 404 && has_coordinator ? ErrorCode::unavailable : code,
          fmt::format("{} answers with the status {}{}", url, status,
                      may_be_login ? ". If it needs a login, give that with --header" : "")};
}

}  // namespace

bool CeremonyLink::is_link(std::string_view text) { return text.contains("://"); }

base::Result<CeremonyLink> CeremonyLink::parse(std::string_view text) {
  constexpr std::string_view kAround = " \t\r\n<>\"'()";
  text.remove_prefix(std::min(text.size(), text.find_first_not_of(kAround)));
  text = text.substr(0, text.find_first_of(kAround));
  if (!is_link(text)) {
    return base::Error{ErrorCode::invalid_argument,
                       "want a link that begins with https:// or http://"};
  }
  CeremonyLink link;
  // Some mail programs write the # as %23.
  const std::size_t mark = text.find(text.contains('#') ? "#" : "%23");
  if (mark != std::string_view::npos) {
    const std::string_view rest = text.substr(mark + (text[mark] == '#' ? 1 : 3));
    link.token = rest.substr(0, rest.find_last_not_of(".,;!") + 1);
    if (!link.token.empty() && !is_token(link.token)) {
      return base::Error{
          ErrorCode::invalid_argument,
          "want 32 hexadecimal digits after the # of the link. Was it copied to its end?"};
    }
  }
  text = text.substr(0, std::min(mark, text.find('?')));
  for (const std::string_view end : {"/", "/contribute", "/index.html", "/record.jsonl"}) {
    if (text.ends_with(end)) text.remove_suffix(end.size());
  }
  link.url = text;
  return link;
}

base::Result<RemoteCeremony> RemoteCeremony::open(const std::string& url,
                                                  std::vector<std::string> headers) {
  for (const std::string& header : headers) {
    if (header.contains(':') && !base::has_control_characters(header)) continue;
    return base::Error{ErrorCode::invalid_argument,
                       "--header: want one line of the form \"Name: value\""};
  }
  RemoteCeremony remote;
  ZKP_TRY(remote.server_, io::HttpServer::parse(url));
  remote.server_.advice = "Is the link right, and is the ceremony running?";
  remote.headers_ = std::move(headers);
  return remote;
}

base::Result<std::string> RemoteCeremony::send(io::HttpRequest request) const {
  std::ranges::copy(headers_, std::back_inserter(request.headers));
  ZKP_TRY(io::HttpResponse response, io::send_request(server_, request));
  if (response.status >= 300) return error_of(response, server_.url, has_coordinator_);
  return std::move(response.body);
}

base::Result<nlohmann::json> RemoteCeremony::call(io::HttpRequest request) const {
  ZKP_TRY(const std::string body, send(std::move(request)));
  auto answer = base::parse_json(body);
  if (answer.ok() && answer->is_object()) return answer;
  return base::Error{ErrorCode::invalid_argument,
                     server_.url + " does not answer like the coordinator of a ceremony"};
}

base::Result<base::MappedFile> RemoteCeremony::download(const std::string& name,
                                                        std::uint64_t max_bytes,
                                                        const prover::Job& job) const {
  ZKP_TRY(auto file, base::NewFile::create_unnamed(base::temporary_place().folder));
  base::Status stored;
  for (Patience patience(std::chrono::seconds(10));;) {
    io::HttpRequest request{
        .target = "/" + name, .stop = job.stop, .follows_redirects = headers_.empty()};
    const std::uint64_t had_bytes = file.size_bytes();
    if (had_bytes > 0) request.headers = {fmt::format("Range: bytes={}-", had_bytes)};
    std::uint64_t repeated_bytes = had_bytes;  // A server without ranges sends these again.
    request.sink = [&](long status, base::ByteView piece) -> base::Status {
      const std::size_t skipped =
          status == 206 ? 0 : std::min<std::uint64_t>(repeated_bytes, piece.size());
      repeated_bytes -= skipped;
      stored = file.append(piece.subspan(skipped));
      if (file.size_bytes() > max_bytes) {
        stored = base::Error{ErrorCode::too_large,
                             fmt::format("{} has more than {} bytes", name, max_bytes)};
      }
      if (job.progress && name != kRecordFile) {
        job.progress(static_cast<double>(file.size_bytes()) / static_cast<double>(max_bytes),
                     "download");
      }
      return stored;
    };
    const base::Result<std::string> sent = send(std::move(request));
    ZKP_CHECK(stored);
    if (sent.ok()) return file.map();
    base::Error error = sent.error();
    error.message = fmt::format("{}/{}: {}", server_.url, name, error.message);
    if (!may_pass(error)) return error;
    if (file.size_bytes() > had_bytes) patience.reset();
    ZKP_CHECK(patience.pause(error, job.stop));
  }
}

OpenPublicFile RemoteCeremony::files(const prover::Job& job) const {
  return [this, &job](const std::string& name, std::uint64_t max_bytes) {
    return download(name, max_bytes, job);
  };
}

bool may_pass(const base::Error& error) {
  return error.code == ErrorCode::unavailable || error.code == ErrorCode::resource_exhausted;
}

base::Status Patience::pause(const base::Error& error, const std::stop_token& stop) {
  const auto now = std::chrono::steady_clock::now();
  if (failures_ == 0) first_failure_ = now;
  if (now - first_failure_ >= limit_) return error;
  const base::Duration time = std::chrono::milliseconds(100 << std::min(failures_++, 5U));
  return sleep_unless_stopped(time, stop) ? base::Status()
                                          : base::Error{ErrorCode::cancelled, "interrupted"};
}

bool sleep_unless_stopped(base::Duration time, const std::stop_token& stop) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any().wait_for(lock, stop, time, [] { return false; });
  return !stop.stop_requested();
}

}  // namespace zkp::ceremony::contributor
