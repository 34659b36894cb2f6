// Implements OTLP/HTTP with libcurl.
#include <algorithm>
#include <zlib.h>

#include <fmt/format.h>
#include <google/protobuf/util/json_util.h>

#include "base/crypto/trusted_cas.h"
#include "network/curl/libcurl.h"
#include "network/otlp/messages.h"
#include "network/otlp/transport.h"

namespace zkp::network::otlp {
namespace {

constexpr std::size_t kMaxResponseBytes = 64 << 10;  // The rest of a response is discarded.

// cppcheck-suppress passedByValue ; zlib wants an input that is not const
std::string gzip(std::string text) {
  constexpr int kGzipFormat = 16, kMemoryLevel = 8;
  z_stream stream{};
  const int started = deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, MAX_WBITS + kGzipFormat,
                                   kMemoryLevel, Z_DEFAULT_STRATEGY);
  ZKP_ASSERT(started == Z_OK);
  std::string packed(deflateBound(&stream, text.size()), 0);
  stream.next_in = reinterpret_cast<Bytef*>(text.data());
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(packed.data());
  stream.avail_out = static_cast<uInt>(packed.size());
  const int finished = deflate(&stream, Z_FINISH);
  ZKP_ASSERT(finished == Z_STREAM_END);
  packed.resize(stream.total_out);
  deflateEnd(&stream);
  return packed;
}

const char* advice_for_status(long status) {
  if (status == 401 || status == 403) return "; check OTEL_EXPORTER_OTLP_HEADERS";
  if (status == 404) return "; check the path of the endpoint";
  if (status == 413) return "; lower OTEL_BSP_MAX_EXPORT_BATCH_SIZE";
  return status / 100 == 3 ? "; redirects are not followed" : "";
}

// One handle serves all requests, so that the connection stays open.
class HttpTransport final : public Transport, private curl::EasyHandle {
 public:
  explicit HttpTransport(const Settings& settings) : settings_(settings) {
    set(CURLOPT_URL, settings.endpoint.target.c_str());
    set(CURLOPT_PROXY, "");
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_QUICK_EXIT, 1L);  // Do not wait for a name server after the timeout.
    set(CURLOPT_USERAGENT, (settings.service.name + "/" + settings.service.version).c_str());
    set(CURLOPT_WRITEFUNCTION, &HttpTransport::receive);
    set(CURLOPT_WRITEDATA, this);
    set(CURLOPT_NOPROGRESS, 0L);
    set(CURLOPT_XFERINFOFUNCTION, &HttpTransport::watch);
    set(CURLOPT_XFERINFODATA, this);
    set_tls();
    set_headers();
  }
  ~HttpTransport() override { curl_.easy_cleanup(easy_); }

  Delivery send(std::span<const Span> spans, base::Duration timeout,
                const std::stop_token& stop) override {
    const std::string body = write_body(spans);
    set(CURLOPT_POSTFIELDSIZE_LARGE, curl_off_t{std::ssize(body)});
    set(CURLOPT_POSTFIELDS, body.data());
    set(CURLOPT_TIMEOUT_MS, static_cast<long>(timeout.count()));
    stop_ = stop;
    response_.clear();
    const CURLcode code = curl_.easy_perform(easy_);
    const auto status = info<long>(CURLINFO_RESPONSE_CODE);
    if (status / 100 == 2) return {.rejected_spans = read_rejected_spans()};
    // A server that refuses a request may close the connection before the body is sent.
    if (code != CURLE_OK && status < 300) {
      return {.failure = curl_.easy_strerror(code), .is_retryable = true};
    }
    return {.failure = fmt::format("HTTP status {}{}", status, advice_for_status(status)),
            .is_retryable = status == 429 || (status >= 502 && status <= 504),
            .retry_after = std::chrono::seconds(std::clamp<curl_off_t>(
                info<curl_off_t>(CURLINFO_RETRY_AFTER), 0, kMaxRetryAfter.count()))};
  }

 private:
  [[nodiscard]] bool is_json() const { return settings_.protocol == Protocol::http_json; }

  // Each new connection reads the files again, so renewed certificates need no restart.
  void set_tls() {
    set(CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2});
    set(CURLOPT_CAINFO,
        (settings_.ca_file.empty() ? base::trusted_cas().file : settings_.ca_file).c_str());
    set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
    set(CURLOPT_CA_CACHE_TIMEOUT, 0L);
    if (settings_.key_file.empty()) return;
    set(CURLOPT_SSLCERT, settings_.certificate_file.c_str());
    set(CURLOPT_SSLKEY, settings_.key_file.c_str());
    set(CURLOPT_KEYPASSWD, "");  // Otherwise OpenSSL may ask for a password on the terminal.
  }

  void set_headers() {
    add_header(is_json() ? "Content-Type: application/json"
                         : "Content-Type: application/x-protobuf");
    if (settings_.uses_gzip) add_header("Content-Encoding: gzip");
    add_header("Expect:");
    for (const auto& [name, value] : settings_.headers) {
      // "name;" is libcurl's notation for an empty header.
      add_header(value.empty() ? name + ";" : name + ": " + base::to_string(value.reveal()));
    }
    set(CURLOPT_HTTPHEADER, headers_);
  }

  [[nodiscard]] std::string write_body(std::span<const Span> spans) const {
    const wire::ExportRequest request = write_request(settings_, spans);
    std::string body;
    const bool is_written = is_json()
                                ? google::protobuf::util::MessageToJsonString(request, &body).ok()
                                : request.SerializeToString(&body);
    ZKP_ASSERT(is_written);
    return settings_.uses_gzip ? gzip(std::move(body)) : body;
  }

  // A successful response that cannot be parsed, such as an empty one, rejects nothing.
  [[nodiscard]] std::int64_t read_rejected_spans() const {
    wire::ExportResponse response;
    google::protobuf::util::JsonParseOptions options;
    options.ignore_unknown_fields = true;
    const bool is_read =
        is_json() ? google::protobuf::util::JsonStringToMessage(response_, &response, options).ok()
                  : response.ParseFromString(response_);
    return is_read ? response.partial_success().rejected_spans() : 0;
  }

  static std::size_t receive(const char* data, std::size_t /*one*/, std::size_t size, void* self) {
    std::string& response = static_cast<HttpTransport*>(self)->response_;
    response.append(data, std::min(size, kMaxResponseBytes - response.size()));
    return size;
  }
  // libcurl calls this at least once a second.
  static int watch(void* self, curl_off_t /*to_receive*/, curl_off_t /*received*/,
                   curl_off_t /*to_send*/, curl_off_t /*sent*/) {
    return static_cast<HttpTransport*>(self)->stop_.stop_requested() ? 1 : 0;
  }

  const Settings& settings_;
  std::stop_token stop_;
  std::string response_;
};

}  // namespace

base::Result<std::unique_ptr<Transport>> open_http_transport(const Settings& settings) {
  if (!curl::libcurl().ok()) return curl::libcurl().error();
  return std::unique_ptr<Transport>(std::make_unique<HttpTransport>(settings));
}

}  // namespace zkp::network::otlp
