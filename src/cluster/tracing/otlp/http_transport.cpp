// Implements OTLP/HTTP.
#include <algorithm>
#include <zlib.h>

#include <fmt/format.h>
#include <google/protobuf/util/json_util.h>

#include "base/crypto/trusted_cas.h"
#include "cluster/tracing/otlp/messages.h"
#include "cluster/tracing/otlp/transport.h"
#include "io/curl/client.h"

namespace zkp::cluster::tracing::otlp {
namespace {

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

class HttpTransport final : public SpanTransport {
 public:
  HttpTransport(const Settings& settings, std::unique_ptr<io::curl::Client> client)
      : settings_(settings), client_(std::move(client)) {}

  Delivery send(std::span<const Span> spans, base::Duration timeout,
                const std::stop_token& stop) override {
    const std::string body = write_body(spans);
    const auto response = client_->send({.method = "POST",
                                         .url = settings_.endpoint.target,
                                         .headers = headers(),
                                         .body = body,
                                         .timeout = timeout,
                                         .stop = stop});
    if (!response.ok()) return {.failure = response.error().message};
    const long status = response->status;
    if (status / 100 == 2) return {.rejected_spans = read_rejected_spans(response->body)};
    if (const auto& failure = response->failure; failure && status < 300) {
      return {.failure = failure->text, .is_retryable = true};
    }
    return {.failure = fmt::format("HTTP status {}{}", status, advice_for_status(status)),
            .is_retryable = status == 429 || (status >= 502 && status <= 504),
            .retry_after = std::min(response->retry_after, kMaxRetryAfter)};
  }

 private:
  [[nodiscard]] bool is_json() const { return settings_.protocol == Protocol::http_json; }

  [[nodiscard]] std::vector<std::string> headers() const {
    std::vector<std::string> lines = {is_json() ? "Content-Type: application/json"
                                                : "Content-Type: application/x-protobuf"};
    if (settings_.uses_gzip) lines.emplace_back("Content-Encoding: gzip");
    if (!settings_.headers.contains("user-agent")) {
      lines.push_back("User-Agent: " + settings_.service.name + "/" + settings_.service.version);
    }
    for (const auto& [name, value] : settings_.headers) {
      // "name;" is libcurl's notation for an empty header.
      lines.push_back(value.empty() ? name + ";" : name + ": " + base::to_string(value.reveal()));
    }
    return lines;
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
  [[nodiscard]] std::int64_t read_rejected_spans(const std::string& body) const {
    wire::ExportResponse response;
    google::protobuf::util::JsonParseOptions options;
    options.ignore_unknown_fields = true;
    const bool is_read =
        is_json() ? google::protobuf::util::JsonStringToMessage(body, &response, options).ok()
                  : response.ParseFromString(body);
    return is_read ? response.partial_success().rejected_spans() : 0;
  }

  const Settings& settings_;
  const std::unique_ptr<io::curl::Client> client_;
};

}  // namespace

base::Result<std::unique_ptr<SpanTransport>> open_http_transport(const Settings& settings) {
  const std::string cas = settings.ca_file.empty() ? base::trusted_cas().file : settings.ca_file;
  ZKP_TRY(auto client, io::curl::Client::open({.cas = {.file = cas, .folder = ""},
                                               .certificate_file = settings.certificate_file,
                                               .key_file = settings.key_file}));
  return std::unique_ptr<SpanTransport>(
      std::make_unique<HttpTransport>(settings, std::move(client)));
}

}  // namespace zkp::cluster::tracing::otlp
