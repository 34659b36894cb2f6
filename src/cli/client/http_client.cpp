#include "cli/client/http_client.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <deque>
#include <fstream>
#include <memory>

#include <fmt/format.h>
#include <openssl/ssl.h>

#include "base/crypto/trusted_cas.h"
#include "cli/client/guarded_copy.h"
#include "cli/program/program.h"
#include "cli/program/version.h"
#include "network/certificates/x509.h"
#include "network/curl/libcurl.h"

namespace zkp::cli {
namespace {

using base::Error;
using base::ErrorCode;
using network::curl::Libcurl;
using network::curl::libcurl;
using std::chrono::steady_clock;

constexpr std::size_t kMaxAnswerBytes = 256 << 20;
constexpr long kPieceBytes = 256 << 10;  // The size of libcurl's upload buffer.
constexpr std::chrono::seconds kTimeoutAfterStop{5};

// Returns what the user can do if there is no response.
const char* advice_for(CURLcode code, bool https) {
  switch (code) {
    case CURLE_COULDNT_RESOLVE_HOST:
      return "Is the address in --url or ZKP_URL right, and does DNS work?";
    case CURLE_COULDNT_CONNECT:
      return "Is the gateway or `zkp dev` running, and is this its port?";
    case CURLE_OPERATION_TIMEDOUT:
      return "The gateway has not started or is overloaded, or a firewall blocks the connection";
    default:
      return https ? "Does this port expect http://?" : "Does this port expect https://?";
  }
}

// Returns what the user can do if the server's certificate is not accepted.
std::string advice_for(long verification) {
  switch (verification) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return fmt::format("Renew it, or correct the clock of this machine, which shows {}",
                         base::to_rfc3339(base::SystemClock().now()));
    case X509_V_ERR_HOSTNAME_MISMATCH:
      return "Use a name in the URL that the certificate contains";
    default:
      return "If you trust its CA, set SSL_CERT_FILE to a file with the CA's certificate";
  }
}

bool may_use_proxy(const HttpServer& server) {
  const std::array names{server.https ? "https_proxy" : "http_proxy",
                         server.https ? "HTTPS_PROXY" : "", "all_proxy", "ALL_PROXY"};
  return !server.is_this_machine &&
         std::ranges::any_of(names, [](const char* name) { return std::getenv(name) != nullptr; });
}

// Passes the content of a part to libcurl piece by piece, without copying all of it first.
struct PartReader {
  std::string_view content;
  std::size_t offset = 0;

  static std::size_t read(char* out, std::size_t /*one*/, std::size_t max, void* self) {
    auto& reader = *static_cast<PartReader*>(self);
    const std::string_view piece = reader.content.substr(reader.offset, max);
    reader.offset += piece.size();
    return guarded_copy(piece, out) ? piece.size() : CURL_READFUNC_ABORT;
  }
  static int seek(void* self, curl_off_t offset, int /*from_start*/) {
    static_cast<PartReader*>(self)->offset = static_cast<std::size_t>(offset);
    return CURL_SEEKFUNC_OK;
  }
};

// Sends one request and receives its response.
class Exchange : private network::curl::EasyHandle {
 public:
  Exchange(const HttpServer& server, const HttpRequest& request)
      : server_(server), request_(request) {
    ZKP_ASSERT(multi_ != nullptr);
    set_connection();
    set_request();
    curl_.multi_add_handle(multi_, easy_);
  }
  ~Exchange() {
    curl_.multi_remove_handle(multi_, easy_);
    curl_.easy_cleanup(easy_);
    curl_.multi_cleanup(multi_);
    curl_.mime_free(mime_);
  }

  base::Result<HttpResponse> run() {
    ZKP_TRY(const CURLcode code, transfer());
    ZKP_CHECK(sunk_);
    response_.status = info<long>(CURLINFO_RESPONSE_CODE);
    // A server that refuses a request may close the connection before the body is sent.
    if (code != CURLE_OK && response_.status < 400) return failure(code);
    curl_header* key = nullptr;
    if (curl_.easy_header(easy_, "Idempotency-Key", 0, CURLH_HEADER, -1, &key) == CURLHE_OK) {
      response_.idempotency_key = key->value;
    }
    return std::move(response_);
  }

 private:
  void set_connection() {
    set(CURLOPT_URL, (server_.url + request_.target).c_str());
    set(CURLOPT_PATH_AS_IS, 1L);
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_TCP_KEEPALIVE, 1L);  // Routers drop connections that are idle for minutes.
    set(CURLOPT_QUICK_EXIT, 1L);     // A stop request must not wait for a name server.
    set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
    set(CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2});
    if (server_.is_this_machine) set(CURLOPT_PROXY, "");
    if (request_.follows_redirects) {
      set(CURLOPT_FOLLOWLOCATION, 1L);
      set(CURLOPT_MAXREDIRS, 5L);
      set(CURLOPT_REDIR_PROTOCOLS_STR, server_.https ? "https" : "http,https");
    }
    if (request_.sink) set(CURLOPT_BUFFERSIZE, kPieceBytes);
    const base::TrustedCas cas = base::trusted_cas();
    const char* const file = std::ifstream(cas.file).is_open() ? cas.file.c_str() : nullptr;
    for (const auto option : {CURLOPT_CAINFO, CURLOPT_PROXY_CAINFO}) set(option, file);
    for (const auto option : {CURLOPT_CAPATH, CURLOPT_PROXY_CAPATH}) {
      set(option, cas.folder.c_str());
    }
  }

  void set_request() {
    add_header("Accept: application/json");
    add_header("User-Agent: zkp/" + version());
    if (!server_.key.empty()) add_header("Authorization: Bearer " + server_.key);
    if (!request_.idempotency_key.empty()) {
      add_header("Idempotency-Key: " + request_.idempotency_key);
    }
    for (const std::string& header : request_.headers) add_header(header);
    if (!request_.parts.empty()) {
      set_parts();
    } else if (!request_.bytes.empty()) {
      set_bytes();
    } else if (request_.method != "GET") {
      add_header(request_.body.empty() ? "Content-Type:" : "Content-Type: application/json");
      set(CURLOPT_POSTFIELDSIZE_LARGE, curl_off_t{std::ssize(request_.body)});
      set(CURLOPT_POSTFIELDS, request_.body.data());
    }
    set(CURLOPT_CUSTOMREQUEST, request_.method.c_str());
    set(CURLOPT_HTTPHEADER, headers_);
    set(CURLOPT_WRITEFUNCTION, &Exchange::receive);
    set(CURLOPT_WRITEDATA, this);
  }

  void set_bytes() {
    add_header("Content-Type: application/octet-stream");
    set(CURLOPT_UPLOAD, 1L);
    set(CURLOPT_INFILESIZE_LARGE, curl_off_t{std::ssize(request_.bytes)});
    set(CURLOPT_READFUNCTION, &PartReader::read);
    set(CURLOPT_READDATA, &readers_.emplace_back(request_.bytes));
    set(CURLOPT_UPLOAD_BUFFERSIZE, kPieceBytes);
  }

  void set_parts() {
    mime_ = curl_.mime_init(easy_);
    for (const Part& part : request_.parts) {
      curl_mimepart* const added = curl_.mime_addpart(mime_);
      curl_.mime_name(added, part.name.c_str());
      curl_.mime_type(added, part.content_type.c_str());
      curl_.mime_data_cb(added, std::ssize(part.content), &PartReader::read, &PartReader::seek,
                         nullptr, &readers_.emplace_back(part.content));
    }
    set(CURLOPT_MIMEPOST, mime_);
    set(CURLOPT_UPLOAD_BUFFERSIZE, kPieceBytes);
  }

  static std::size_t receive(const char* data, std::size_t /*one*/, std::size_t size, void* self) {
    auto& exchange = *static_cast<Exchange*>(self);
    std::string& body = exchange.response_.body;
    if (body.empty() && exchange.request_.facts != nullptr) {
      *exchange.request_.facts = exchange.facts();
    }
    exchange.progressed_at_ = steady_clock::now();
    if (const auto status = exchange.info<long>(CURLINFO_RESPONSE_CODE);
        exchange.request_.sink && status < 300) {
      exchange.sunk_ = exchange.request_.sink(status, base::as_bytes({data, size}));
      return exchange.sunk_.ok() ? size : 0;
    }
    body.append(data, size);
    return body.size() <= kMaxAnswerBytes ? size : 0;
  }

  // REQUIRES: the connection is open.
  [[nodiscard]] ServerFacts facts() const {
    ServerFacts found;
    curl_header* date = nullptr;
    if (curl_.easy_header(easy_, "Date", 0, CURLH_HEADER, -1, &date) == CURLHE_OK) {
      const std::int64_t seconds = curl_.getdate(date->value, nullptr);
      if (seconds >= 0) found.clock = base::from_unix_ms(seconds * 1000);
    }
    const auto* const tls = info<curl_tlssessioninfo*>(CURLINFO_TLS_SSL_PTR);
    if (server_.https && tls->backend == CURLSSLBACKEND_OPENSSL && tls->internals != nullptr) {
      const X509* const certificate = SSL_get0_peer_certificate(static_cast<SSL*>(tls->internals));
      found.certificate_end = network::certificates::validity_of(*certificate).end;
    }
    return found;
  }

  base::Result<CURLcode> transfer() {
    const std::stop_callback on_stop(request_.stop, [this] { curl_.multi_wakeup(multi_); });
    auto end = steady_clock::time_point::max();
    while (true) {
      const auto now = steady_clock::now();
      if (request_.stop.stop_requested()) {
        if (!request_.needs_answer || sent_ < 1) return Error{ErrorCode::cancelled, "interrupted"};
        end = std::min(end, now + kTimeoutAfterStop);
      }
      int count = 0;
      curl_.multi_perform(multi_, &count);
      note_upload();
      if (const CURLMsg* done = curl_.multi_info_read(multi_, &count)) return done->data.result;
      if (now >= std::min(end, progressed_at_ + std::chrono::seconds(request_.timeout_s))) {
        return CURLE_OPERATION_TIMEDOUT;
      }
      curl_.multi_poll(multi_, nullptr, 0, 250, nullptr);
    }
  }

  void note_upload() {
    const auto all = info<curl_off_t>(CURLINFO_CONTENT_LENGTH_UPLOAD_T);
    if (all <= 0) return;
    const double sent =
        static_cast<double>(info<curl_off_t>(CURLINFO_SIZE_UPLOAD_T)) / static_cast<double>(all);
    if (sent <= sent_) return;
    sent_ = sent;
    progressed_at_ = steady_clock::now();
    if (request_.progress) request_.progress(sent);
  }

  // Omits libcurl's detailed message, which can quote a proxy's password.
  [[nodiscard]] Error failure(CURLcode code) const {
    if (code == CURLE_ABORTED_BY_CALLBACK) return file_became_shorter();
    if (code == CURLE_PEER_FAILED_VERIFICATION) {
      // libcurl compares the host names itself, so OpenSSL has no error code for a mismatch.
      auto why = info<long>(CURLINFO_SSL_VERIFYRESULT);
      if (why <= X509_V_ERR_UNSPECIFIED) why = X509_V_ERR_HOSTNAME_MISMATCH;
      return {ErrorCode::permission_denied,
              fmt::format("the certificate of {} is not accepted: {}. {}", server_.url,
                          X509_verify_cert_error_string(why), advice_for(why))};
    }
    if (const auto status = info<long>(CURLINFO_HTTP_CONNECTCODE); status >= 400) {
      return {
          status < 500 ? ErrorCode::permission_denied : ErrorCode::unavailable,
          fmt::format(
              "the proxy refuses a connection to {} with status {}. Check https_proxy and no_proxy",
              server_.url, status)};
    }
    const auto number =
        code == CURLE_OPERATION_TIMEDOUT ? ETIMEDOUT : info<long>(CURLINFO_OS_ERRNO);
    return {
        ErrorCode::unavailable,
        fmt::format(
            "no response from {}: {}. {}{}", server_.url,
            number != 0 ? std::strerror(static_cast<int>(number)) : curl_.easy_strerror(code),
            may_use_proxy(server_) ? "A proxy is set, and is used unless no_proxy has this host. "
                                   : "",
            server_.advice.empty() ? advice_for(code, server_.https) : server_.advice)};
  }

  const HttpServer& server_;
  const HttpRequest& request_;
  CURLM* const multi_ = curl_.multi_init();
  curl_mime* mime_ = nullptr;
  std::deque<PartReader> readers_;
  double sent_ = 0;  // The fraction of the body that has been sent.
  steady_clock::time_point progressed_at_ = steady_clock::now();
  HttpResponse response_;
  base::Status sunk_;
};

}  // namespace

base::Result<HttpServer> HttpServer::parse(const std::string& url) {
  if (!libcurl().ok()) return libcurl().error();
  const Libcurl& curl = *libcurl();
  const std::unique_ptr<CURLU, decltype(curl.url_cleanup)> parsed(curl.url(), curl.url_cleanup);
  const auto part = [&](CURLUPart which) {
    char* text = nullptr;
    curl.url_get(parsed.get(), which, &text, 0);
    const std::unique_ptr<char, decltype(curl.free)> owner(text, curl.free);
    return std::string(text == nullptr ? "" : text);
  };
  const bool is_url =
      url.find_first_of("?#") == std::string::npos &&
      curl.url_set(parsed.get(), CURLUPART_URL, url.c_str(), CURLU_DISALLOW_USER) == CURLUE_OK;
  const std::string scheme = is_url ? part(CURLUPART_SCHEME) : "";
  if (scheme != "http" && scheme != "https") {
    const bool may_be_secret = url.find_first_of("@?") != std::string::npos;
    return Error{ErrorCode::invalid_argument,
                 fmt::format("want the API's address as http://HOST[:PORT] or https://HOST[:PORT], "
                             "perhaps with a path, got {}",
                             may_be_secret ? "one with a user or a query" : "'" + url + "'")};
  }
  HttpServer server{.url = part(CURLUPART_URL),
                    .https = scheme == "https",
                    .is_this_machine = is_loopback(part(CURLUPART_HOST) + ":0")};
  while (server.url.ends_with('/')) server.url.pop_back();
  return server;
}

base::Result<HttpResponse> send_request(const HttpServer& server, const HttpRequest& request) {
  return Exchange(server, request).run();
}

}  // namespace zkp::cli
