// Implements OTLP/gRPC.
#include <algorithm>
#include <optional>

#include <fmt/format.h>
#include <grpcpp/create_channel.h>
#include <grpcpp/security/credentials.h>

#include "base/crypto/trusted_cas.h"
#include "base/os/file.h"
#include "cluster/tracing/otlp/messages.h"
#include "cluster/tracing/otlp/transport.h"
#include "opentelemetry/otlp_traces.grpc.pb.h"

namespace zkp::cluster::tracing::otlp {
namespace {

// Returns the pause that the collector asks for, if it does.
std::optional<base::Duration> retry_delay_of(const grpc::Status& status) {
  wire::ErrorDetails details;
  if (!details.ParseFromString(status.error_details())) return std::nullopt;
  for (const auto& detail : details.details()) {
    wire::RetryInfo info;
    if (!detail.type_url().ends_with("/google.rpc.RetryInfo")) continue;
    if (!info.ParseFromString(detail.value())) continue;
    const auto& delay = info.retry_delay();
    return std::chrono::seconds(
               std::clamp<std::int64_t>(delay.seconds(), 0, kMaxRetryAfter.count())) +
           std::chrono::ceil<base::Duration>(std::chrono::nanoseconds(std::max(delay.nanos(), 0)));
  }
  return std::nullopt;
}

bool is_transient(grpc::StatusCode code) {
  return code == grpc::CANCELLED || code == grpc::DEADLINE_EXCEEDED || code == grpc::ABORTED ||
         code == grpc::OUT_OF_RANGE || code == grpc::UNAVAILABLE || code == grpc::DATA_LOSS;
}

const char* advice_for_code(grpc::StatusCode code, bool has_tls) {
  switch (code) {
    case grpc::UNAVAILABLE:
      return has_tls ? ", unavailable; check the certificates, or write http:// for a collector "
                       "without TLS"
                     : ", unavailable";
    case grpc::DEADLINE_EXCEEDED:
      return ", no answer in time";
    case grpc::UNAUTHENTICATED:
    case grpc::PERMISSION_DENIED:
      return "; check OTEL_EXPORTER_OTLP_HEADERS";
    case grpc::RESOURCE_EXHAUSTED:
      return ", overloaded, or the batch is too large";
    case grpc::UNIMPLEMENTED:
      return ", it takes no traces by OTLP";
    default:
      return "";
  }
}

class GrpcTransport final : public SpanTransport {
 public:
  explicit GrpcTransport(const Settings& settings) : settings_(settings) {}

  Delivery send(std::span<const Span> spans, base::Duration timeout,
                const std::stop_token& stop) override {
    if (const base::Status opened = open_channel(); !opened.ok()) {
      return {.failure = opened.error().message, .is_retryable = true};
    }
    grpc::ClientContext context;
    context.set_deadline(std::chrono::system_clock::now() + timeout);
    if (settings_.uses_gzip) context.set_compression_algorithm(GRPC_COMPRESS_GZIP);
    for (const auto& [name, value] : settings_.headers) {
      context.AddMetadata(name, base::to_string(value.reveal()));
    }
    const std::stop_callback cancel(stop, [&] { context.TryCancel(); });
    wire::ExportResponse response;
    const grpc::Status status = stub_->Export(&context, write_request(settings_, spans), &response);
    if (status.ok()) return {.rejected_spans = response.partial_success().rejected_spans()};

    // A new channel reads renewed certificates, and connects at once. The old one might wait for
    // two minutes, or stay on a dead connection.
    const grpc::StatusCode code = status.error_code();
    stub_.reset();
    const auto delay = retry_delay_of(status);
    return {.failure = fmt::format("gRPC status {}{}", static_cast<int>(code),
                                   advice_for_code(code, settings_.endpoint.has_tls)),
            .is_retryable = is_transient(code) || (code == grpc::RESOURCE_EXHAUSTED && delay),
            .retry_after = delay.value_or(base::Duration(0))};
  }

 private:
  [[nodiscard]] base::Result<std::shared_ptr<grpc::ChannelCredentials>> credentials() const {
    if (!settings_.endpoint.has_tls) return grpc::InsecureChannelCredentials();
    grpc::SslCredentialsOptions tls;
    const std::string cas =
        settings_.ca_file.empty() ? base::trusted_cas().file : settings_.ca_file;
    ZKP_TRY(tls.pem_root_certs, base::read_file(cas));
    if (!settings_.key_file.empty()) {
      ZKP_TRY(tls.pem_cert_chain, base::read_file(settings_.certificate_file));
      ZKP_TRY(tls.pem_private_key, base::read_file(settings_.key_file));
      // gRPC aborts if it gets a key without a certificate.
      if (tls.pem_cert_chain.empty() || tls.pem_private_key.empty()) {
        return base::Error{base::ErrorCode::unavailable,
                           "the client's certificate or key is empty"};
      }
    }
    return grpc::SslCredentials(tls);
  }

  base::Status open_channel() {
    if (stub_ != nullptr) return {};
    grpc::ChannelArguments arguments;
    arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);
    arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);
    arguments.SetUserAgentPrefix(settings_.service.name + "/" + settings_.service.version);
    ZKP_TRY(const auto channel_credentials, credentials());
    stub_ = wire::TraceService::NewStub(
        grpc::CreateCustomChannel(settings_.endpoint.target, channel_credentials, arguments));
    return {};
  }

  const Settings& settings_;
  std::unique_ptr<wire::TraceService::Stub> stub_;
};

}  // namespace

std::unique_ptr<SpanTransport> open_grpc_transport(const Settings& settings) {
  return std::make_unique<GrpcTransport>(settings);
}

}  // namespace zkp::cluster::tracing::otlp
