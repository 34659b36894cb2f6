#include "cluster/tracing/otlp/transport.h"

#include <gmock/gmock.h>
#include <grpcpp/server_builder.h>
#include <gtest/gtest.h>

#include "base/hex.h"
#include "base/test_timeout.h"
#include "cluster/tracing/otlp/messages.h"
#include "io/s3/test_server.h"
#include "opentelemetry/otlp_traces.grpc.pb.h"

// test/operations/tracing_test.py checks the messages, compression and TLS with a real collector.
namespace zkp::cluster::tracing::otlp::transport_test {
namespace {

using namespace std::chrono_literals;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

const std::vector<Span> kSpans = {{.trace_id = "4bf92f3577b34da6a3ce929d0e0e4736",
                                   .span_id = "00f067aa0ba902b7",
                                   .name = "work",
                                   .start = base::from_unix_ms(1),
                                   .end = base::from_unix_ms(2),
                                   .error = "internal"}};

Settings settings_for(Protocol protocol, const std::string& url) {
  Settings settings{.protocol = protocol};
  settings.endpoint = protocol == Protocol::grpc ? parse_grpc_endpoint(url, true).value()
                                                 : parse_http_endpoint(url, true).value();
  settings.headers["authorization"] = base::SecretBytes::copy_of(base::as_bytes("Bearer SECRET"));
  return settings;
}

class OtlpHttp : public testing::Test {
 protected:
  Delivery send(Protocol protocol = Protocol::http_protobuf) {
    const Settings settings = settings_for(protocol, server_.url());
    return open_http_transport(settings).value()->send(kSpans, base::kTestTimeout, {});
  }

  io::s3::ScriptedServer server_;
};

TEST_F(OtlpHttp, PostsProtobufAndReadsAPartialSuccess) {
  server_.answer(200, "\x0a\x02\x08\x01");
  const Delivery delivery = send();
  EXPECT_EQ(delivery.failure, "");
  EXPECT_EQ(delivery.rejected_spans, 1);
  EXPECT_THAT(server_.requests().at(0),
              AllOf(StartsWith("POST /v1/traces "), HasSubstr("authorization: Bearer SECRET\r\n"),
                    HasSubstr("Content-Type: application/x-protobuf\r\n"),
                    HasSubstr("\x0a\x10" + base::to_string(*base::from_hex(kSpans[0].trace_id)))));
}

TEST_F(OtlpHttp, PostsJsonWithHexadecimalIdsAndNumbersForEnumerations) {
  server_.answer(200, R"({"partialSuccess":{"rejectedSpans":"1","errorMessage":"too old"}})");
  EXPECT_EQ(send(Protocol::http_json).rejected_spans, 1);
  EXPECT_THAT(server_.requests().at(0),
              AllOf(HasSubstr("Content-Type: application/json\r\n"),
                    HasSubstr(R"({"traceId":"4bf92f3577b34da6a3ce929d0e0e4736",)"
                              R"("spanId":"00f067aa0ba902b7","name":"work","kind":1,)"
                              R"("startTimeUnixNano":"1000000","endTimeUnixNano":"2000000",)"),
                    HasSubstr(R"("status":{"message":"internal","code":2})")));
}

TEST_F(OtlpHttp, RetriesOnlyWhatTheSpecificationAllows) {
  for (const int status : {307, 400, 401, 404, 413, 429, 500, 501, 502, 503, 504}) {
    server_.answer(status, "wrong token SECRET", 0,
                   "Retry-After: 7\r\nLocation: " + server_.url() + "\r\n");
    const Delivery delivery = send();
    EXPECT_THAT(delivery.failure,
                AllOf(HasSubstr(std::to_string(status)), Not(HasSubstr("SECRET"))));
    EXPECT_EQ(delivery.is_retryable, status == 429 || status >= 502) << status;
    EXPECT_EQ(delivery.retry_after, 7s);
  }
  EXPECT_TRUE(send().is_retryable) << "the server closes the connection without an answer";
  server_.answer(503, "", 0, "Retry-After: 20000\r\n");
  EXPECT_EQ(send().retry_after, kMaxRetryAfter);
}

class OtlpGrpc : public testing::Test, wire::TraceService::Service {
 protected:
  OtlpGrpc() {
    int port = 0;
    server_ = grpc::ServerBuilder()
                  .AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port)
                  .RegisterService(this)
                  .BuildAndStart();
    settings_ = settings_for(Protocol::grpc, "127.0.0.1:" + std::to_string(port));
  }
  Delivery send(grpc::Status answer) {
    {
      const std::lock_guard lock(mutex_);
      answer_ = std::move(answer);
    }
    return transport_->send(kSpans, base::kTestTimeout, {});
  }

  Settings settings_;
  const std::unique_ptr<SpanTransport> transport_ = open_grpc_transport(settings_);

 private:
  grpc::Status Export(grpc::ServerContext* context, const wire::ExportRequest* request,
                      wire::ExportResponse* response) override {
    const auto header = context->client_metadata().find("authorization");
    EXPECT_TRUE(header != context->client_metadata().end() && header->second == "Bearer SECRET");
    EXPECT_EQ(request->resource_spans(0).scope_spans(0).spans(0).name(), "work");
    response->mutable_partial_success()->set_rejected_spans(1);
    const std::lock_guard lock(mutex_);
    return answer_;
  }

  std::mutex mutex_;
  grpc::Status answer_;
  std::unique_ptr<grpc::Server> server_;
};

TEST_F(OtlpGrpc, RetriesOnlyWhatTheSpecificationAllows) {
  const std::set<int> transient = {1, 4, 10, 11, 14, 15};
  for (int code = 1; code <= 16; ++code) {
    const Delivery delivery = send({static_cast<grpc::StatusCode>(code), "wrong token SECRET"});
    EXPECT_THAT(delivery.failure, AllOf(HasSubstr(std::to_string(code)), Not(HasSubstr("SECRET"))));
    EXPECT_EQ(delivery.is_retryable, transient.contains(code)) << code;
  }
  const Delivery delivery = send(grpc::Status::OK);
  EXPECT_EQ(delivery.failure, "");
  EXPECT_EQ(delivery.rejected_spans, 1);
}

TEST_F(OtlpGrpc, RetriesAnOverloadIfTheCollectorNamesAPause) {
  const std::string details =
      "\x1a\x30\x0a\x28type.googleapis.com/google.rpc.RetryInfo\x12\x04\x0a\x02\x08\x07";
  const Delivery delivery = send({grpc::RESOURCE_EXHAUSTED, "", details});
  EXPECT_TRUE(delivery.is_retryable);
  EXPECT_EQ(delivery.retry_after, 7s);
}

TEST(OtlpTransports, GiveUpOnASilentServerAfterTheTimeoutOrAStop) {
  const base::Descriptor listener(socket(AF_INET, SOCK_STREAM, 0));
  sockaddr_in address{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  socklen_t size = sizeof(address);
  auto* const any = reinterpret_cast<sockaddr*>(&address);
  ASSERT_TRUE(bind(listener.get(), any, size) == 0 && listen(listener.get(), 8) == 0 &&
              getsockname(listener.get(), any, &size) == 0);
  const std::string url = "http://127.0.0.1:" + std::to_string(ntohs(address.sin_port));
  for (const Protocol protocol : {Protocol::http_protobuf, Protocol::grpc}) {
    const Settings settings = settings_for(protocol, url);
    const auto transport = protocol == Protocol::grpc ? open_grpc_transport(settings)
                                                      : open_http_transport(settings).value();
    EXPECT_TRUE(transport->send(kSpans, 20ms, {}).is_retryable);
    const std::jthread stopped([&](const std::stop_token& stop) {
      EXPECT_NE(transport->send(kSpans, 24h, stop).failure, "");
    });
  }
}

}  // namespace
}  // namespace zkp::cluster::tracing::otlp::transport_test
