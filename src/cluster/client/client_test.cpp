#include <filesystem>
#include <fstream>
#include <future>

#include <boost/asio/ip/tcp.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include "base/os/system_random.h"
#include "base/os/test_files.h"
#include "cluster/client/api_client.h"
#include "io/certificates/test_certificates.h"
#include "io/http/multipart_reader.h"
#include "io/http/server.h"

// Tests the client against a local HTTP server.
namespace zkp::cluster::client {
namespace {

namespace http = io::http;
using http::Awaitable;
using http::Response;
using testing::HasSubstr;
using namespace std::chrono_literals;

Response json(int status, const std::string& body) { return {.status = status, .body = body}; }

class ClientTest : public testing::Test {
 protected:
  ClientTest() {
    router_.add("POST", "/echo",
                [](const http::Request& request) -> Awaitable<base::Result<Response>> {
                  co_return json(200, std::string(request.body));
                });
    router_.add("GET", "/key",
                [](const http::Request& request) -> Awaitable<base::Result<Response>> {
                  const std::string key(request.header("Authorization").value_or("none"));
                  co_return json(200, nlohmann::json{{"key", key}}.dump());
                });
    router_.add_streamed("PUT", "/parts", std::uint64_t{1} << 30, &sizes_of_parts);
    router_.add_streamed(
        "PUT", "/refuses", std::uint64_t{1} << 30,
        [](const http::Request&, http::BodySource& body) -> Awaitable<base::Result<Response>> {
          const auto piece = co_await body.next();
          co_return base::Error{
              base::ErrorCode::invalid_argument, "this is no r1cs", {{"/r1cs", "has no magic"}}};
        });
    router_.add_streamed("PUT", "/small", 1000, &sizes_of_parts);
    router_.add("GET", "/health",
                [this](const http::Request&) -> Awaitable<base::Result<Response>> {
                  if (failures_ == 0) co_return json(200, "{}");
                  if (--failures_ == 0) co_return json(404, "404 page not found");  // Traefik
                  co_return base::Error{base::ErrorCode::unavailable, "not yet"};
                });
    router_.add("POST", "/refuses",
                [this](const http::Request& request) -> Awaitable<base::Result<Response>> {
                  ++request_count_;
                  co_return json(429, std::string(request.body));
                });
    router_.add("DELETE", "/task",
                [this](const http::Request&) -> Awaitable<base::Result<Response>> {
                  if (++request_count_ == 3)
                    co_return base::Error{base::ErrorCode::resource_exhausted, "busy"};
                  if (request_count_ == 4) co_return json(200, "{}");
                  co_return base::Error{base::ErrorCode::unavailable, "the answer is lost"};
                });
    router_.add_streamed(
        "PUT", "/interrupts", std::uint64_t{1} << 30,
        [this](const http::Request&, http::BodySource& body) -> Awaitable<base::Result<Response>> {
          auto piece = co_await body.next();
          stop_.request_stop();
          while (piece.ok() && !piece->empty()) piece = co_await body.next();
          was_aborted_.set_value(!piece.ok());
          co_return json(200, "{}");
        });
    router_.add("POST", "/api/v1/proof",
                [this](const http::Request&) -> Awaitable<base::Result<Response>> {
                  stop_.request_stop();
                  co_return json(202, R"({"task_id":"t"})");
                });
    router_.add("GET", "/api/v1/proof/{id}",
                [this](const http::Request& request) -> Awaitable<base::Result<Response>> {
                  EXPECT_THAT(std::string(*request.query_value("wait")), HasSubstr("s"));
                  const bool over = ++request_count_ == 3;
                  co_return json(200, over ? R"({"status":"failed"})" : R"({"status":"running"})");
                });
    auto server = http::Server::start({.listen = "127.0.0.1:0"}, router_, random_);
    EXPECT_TRUE(server.ok());
    server_ = *std::move(server);
    file_ =
        std::filesystem::temp_directory_path() / ("zkp_client_test_" + std::to_string(::getpid()));
  }
  ~ClientTest() override { std::filesystem::remove(file_); }

  // Responds with {"NAME": BYTES, ...}, in the order of the parts.
  static Awaitable<base::Result<Response>> sizes_of_parts(const http::Request& request,
                                                          http::BodySource& body) {
    auto reader = http::MultipartReader::open(request, body);
    if (!reader.ok()) co_return reader.error();
    nlohmann::ordered_json sizes;
    std::string name;
    std::size_t size = 0;
    while (true) {
      const auto event = co_await reader->next();
      if (!event.ok()) co_return event.error();
      if (std::holds_alternative<http::MultipartReader::End>(*event)) break;
      if (const auto* part = std::get_if<http::MultipartParser::PartBegin>(&*event)) {
        name = part->name;
        size = 0;
      } else if (const auto* data = std::get_if<http::MultipartParser::Data>(&*event)) {
        size += data->bytes.size();
      } else {
        sizes[name] = size;
      }
    }
    co_return json(201, sizes.dump());
  }

  void make_file(std::size_t size) {
    std::ofstream(file_, std::ios::binary) << std::string(size, '\r');
    mapped_ = base::MappedFile::open(file_).value();
  }
  ApiClient client() const { return *ApiClient::open({.url = "http://" + server_->address()}); }
  ApiClient::Request upload(const std::string& target) const {
    return {
        .method = "PUT",
        .target = target,
        .parts = {
            {.name = "text", .content_type = "application/json", .content = "{}"},
            {.name = "file", .content_type = "x/y", .content = base::as_text(mapped_.bytes())}}};
  }

  base::SystemRandom random_;
  http::Router router_;
  std::stop_source stop_;
  std::promise<bool> was_aborted_;
  std::atomic<int> request_count_ = 0;
  std::atomic<int> failures_ = 0;
  std::unique_ptr<http::Server> server_;
  std::filesystem::path file_;
  base::MappedFile mapped_ = base::mapped_file({});
};

TEST_F(ClientTest, SendsTextsAndFilesAsParts) {
  for (const std::size_t size : {std::size_t{0}, std::size_t{1}, std::size_t{3'000'001}}) {
    make_file(size);
    auto request = upload("/parts");
    double last = 0;
    request.progress = [&](double sent) {
      EXPECT_GT(sent, last);
      last = sent;
    };
    const auto answer = client().call(request);
    ASSERT_TRUE(answer.ok()) << answer.error().message;
    EXPECT_EQ((*answer)["text"], 2);
    EXPECT_EQ((*answer)["file"], size);
    EXPECT_EQ(last, 1);
  }
}

TEST_F(ClientTest, WaitsForANetworkThatStarts) {
  failures_ = 2;
  EXPECT_EQ(client().call_once({.target = "/health"}).error().message, "not yet");
  EXPECT_TRUE(client().call({.target = "/health"}).ok());
  failures_ = 2;
  make_file(100);
  const auto answer = client().call(upload("/parts"));
  ASSERT_TRUE(answer.ok()) << answer.error().message;
  EXPECT_EQ((*answer)["file"], 100);
  EXPECT_EQ(failures_, 0);
}

TEST_F(ClientTest, SendsAChangeOnceUnlessItCanBeRepeated) {
  const auto answer = client().call({.method = "DELETE", .target = "/task"});
  EXPECT_EQ(answer.error().message, "the answer is lost");
  EXPECT_EQ(request_count_, 1);
  EXPECT_TRUE(client().call({.method = "DELETE", .target = "/task", .can_repeat = true}).ok());
}

TEST_F(ClientTest, DoesNotWaitForRoomInAQuota) {
  const std::string problem = R"({"detail": "full", "reason": "over_quota"})";
  (void)client().call(
      {.method = "POST", .target = "/refuses", .body = problem, .can_repeat = true});
  EXPECT_EQ(request_count_, 1);
}

TEST_F(ClientTest, KnowsALostUploadOnlyByItsReason) {
  const auto reason_of = [this](const std::string& problem) {
    return client().call({.method = "POST", .target = "/refuses", .body = problem}).error().reason;
  };
  using enum base::Reason;
  EXPECT_EQ(reason_of(R"({"detail": "gone", "reason": "upload_lost"})"), upload_lost);
  EXPECT_EQ(reason_of(R"({"detail": "zkey_upload: there is no upload 7"})"), none);
}

TEST_F(ClientTest, SendsJson) {
  const auto answer = client().call({.method = "POST", .target = "/echo", .body = R"({"a":1})"});
  ASSERT_TRUE(answer.ok()) << answer.error().message;
  EXPECT_EQ((*answer)["a"], 1);
}

TEST_F(ClientTest, PutsIpv6HostsInBrackets) {
  server_ = http::Server::start({.listen = "[::1]:0"}, router_, random_).value();
  const auto answer = client().call({.method = "POST", .target = "/echo", .body = "{}"});
  EXPECT_TRUE(answer.ok()) << answer.error().message;
}

TEST_F(ClientTest, ReadsAnErrorThatArrivesDuringTheUpload) {
  make_file(100 << 20);
  const auto refused = client().call(upload("/refuses"));
  ASSERT_FALSE(refused.ok());
  EXPECT_EQ(refused.error().message, "this is no r1cs");
  EXPECT_EQ(refused.error().details.at(0).pointer, "/r1cs");
  const auto large = client().call(upload("/small"));
  ASSERT_FALSE(large.ok());
  EXPECT_EQ(large.error().code, base::ErrorCode::too_large) << large.error().message;
}

TEST_F(ClientTest, StopsOnRequest) {
  make_file(100 << 20);
  auto request = upload("/interrupts");
  request.stop = stop_.get_token();
  const auto answer = client().call(request);
  ASSERT_FALSE(answer.ok());
  EXPECT_EQ(answer.error().code, base::ErrorCode::cancelled);
  EXPECT_TRUE(was_aborted_.get_future().get());
  EXPECT_EQ(client().call(request).error().code, base::ErrorCode::cancelled)
      << "stopped before the call";
}

TEST_F(ClientTest, LearnsTheTaskIfItIsStoppedDuringTheSubmission) {
  const auto task = client().submit_task({.body = "{}", .stop = stop_.get_token()}, random_);
  EXPECT_TRUE(stop_.stop_requested());
  ASSERT_TRUE(task.ok()) << task.error().message;
  EXPECT_EQ(text_at(*task, "task_id"), "t");
  const auto ended = client().wait_for_task("t", 60, stop_.get_token());
  EXPECT_THAT(ended.error().message, HasSubstr("`zkp proof wait t`"));
  const auto unanswered =
      client().submit_task({.idempotency_key = "k", .stop = stop_.get_token()}, random_);
  EXPECT_THAT(unanswered.error().message, HasSubstr("--idempotency-key k"));
}

TEST_F(ClientTest, ReportsAFileThatBecomesShorter) {
  make_file(600'000);
  std::filesystem::resize_file(file_, 1000);
  EXPECT_THAT(client().call(upload("/parts")).error().message, HasSubstr("became shorter"));
}

TEST_F(ClientTest, EscapesOrRejectsTextsOfUsers) {
  EXPECT_EQ(encode_path("a/b?c#d&e %+"), "a%2Fb%3Fc%23d%26e%20%25%2B");
  EXPECT_EQ(circuit_path("vote/current"), "/api/v1/circuits/vote%2Fcurrent");
  EXPECT_EQ(circuit_path("merkle_tree/3,2"), "/api/v1/circuits/merkle_tree/3,2");
  EXPECT_THAT(client().submit_task({.idempotency_key = "a\r\nb: c"}, random_).error().message,
              HasSubstr("line breaks"));
}

TEST(HttpServer, HasASchemeAHostAndPerhapsAPath) {
  EXPECT_EQ(io::HttpServer::parse("HTTPS://a.example:8/b/c/")->url, "https://a.example:8/b/c");
  for (const char* url :
       {"", "a.example", "ftp://a.example", "file:///a", "http://", "http://a:b", "http://a b",
        "http://a/#b", "http://ann:hunter@a.example", "http://a.example?key=hunter"}) {
    const auto server = io::HttpServer::parse(url);
    ASSERT_FALSE(server.ok()) << url;
    EXPECT_THAT(server.error().message, Not(HasSubstr("hunter")));
  }
}

TEST_F(ClientTest, SendsTheApiKey) {
  const std::string url = "http://" + server_->address();
  const auto key_of = [&](const std::string& file, bool use_environment = true) {
    const auto client =
        ApiClient::open({.url = url, .key_file = file, .use_environment = use_environment});
    EXPECT_TRUE(client.ok()) << client.error().message;
    return text_at(client->call({.target = "/key"}).value(), "key");
  };
  EXPECT_EQ(key_of(""), "none");
  ::setenv("ZKP_API_KEY", "zkp_1_2", 1);
  EXPECT_EQ(key_of(""), "Bearer zkp_1_2");
  EXPECT_EQ(key_of("", false), "none");
  std::ofstream(file_) << "zkp_3_4\n";
  ::chmod(file_.c_str(), 0600);
  EXPECT_EQ(key_of(file_), "Bearer zkp_3_4");
  ::chmod(file_.c_str(), 0644);
  EXPECT_EQ(ApiClient::open({.url = url, .key_file = file_}).error().code,
            base::ErrorCode::failed_precondition);
  for (const char* readable :
       {"http://10.0.0.7", "http://localhost.example", "http://[2001:db8::7]"}) {
    const auto refused = ApiClient::open({.url = readable});
    ASSERT_FALSE(refused.ok()) << readable;
    EXPECT_EQ(refused.error().code, base::ErrorCode::failed_precondition);
    EXPECT_TRUE(ApiClient::open({.url = readable, .allow_http = true}).ok());
  }
  for (const char* safe :
       {"https://10.0.0.7", "http://localhost", "http://127.1.2.3", "http://[::1]"}) {
    EXPECT_TRUE(ApiClient::open({.url = safe}).ok()) << safe;
  }
  ::setenv("ZKP_API_KEY", "zkp_1\r\nHost: x", 1);
  EXPECT_EQ(ApiClient::open({.url = url}).error().code, base::ErrorCode::invalid_argument);
  ::unsetenv("ZKP_API_KEY");
}

TEST_F(ClientTest, ReportsAMissingResponse) {
  boost::asio::io_context io;
  boost::asio::ip::tcp::acceptor silent(io, {boost::asio::ip::address_v4::loopback(), 0});
  const std::string address = "http://127.0.0.1:" + std::to_string(silent.local_endpoint().port());
  const auto waited = ApiClient::open({.url = address})->call_once({.timeout_s = 1});
  ASSERT_FALSE(waited.ok());
  EXPECT_EQ(waited.error().code, base::ErrorCode::unavailable);
  EXPECT_THAT(waited.error().message, HasSubstr("timed out"));
  silent.close();
  EXPECT_THAT(ApiClient::open({.url = address})->call_once({}).error().message,
              HasSubstr("refused"));
}

TEST_F(ClientTest, WaitsUntilATaskHasEnded) {
  int seen = 0;
  const auto task = client().wait_for_task("t", 60, {}, [&](const Json&) { ++seen; });
  EXPECT_EQ(seen, 2);
  ASSERT_TRUE(task.ok()) << task.error().message;
  EXPECT_EQ((*task)["status"], "failed");
  EXPECT_EQ(request_count_, 3);
  EXPECT_EQ(client().wait_for_task("t", 0, {}).error().code, base::ErrorCode::deadline_exceeded);
  stop_.request_stop();
  EXPECT_EQ(client().wait_for_task("t", 60, stop_.get_token()).error().code,
            base::ErrorCode::cancelled);
}

TEST(HttpsClient, AcceptsOnlyTrustedCertificatesForTheHost) {
  const base::TemporaryFolder folder;
  const http::CertificateFiles files{folder.path() / "crt", folder.path() / "key"};
  const std::string made = io::certificates::openssl(fmt::format(
      "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -days 1 "
      "-addext subjectAltName=IP:127.0.0.1 -keyout {} -out {}",
      files.key.native(), files.certificate.native()));
  ASSERT_THAT(made, HasSubstr("status 0"));
  http::Router router;
  router.add("GET", "/", [](const http::Request&) -> Awaitable<base::Result<Response>> {
    co_return json(200, R"({"answer":42})");
  });
  base::SystemRandom random;
  const auto server =
      http::Server::start({.listen = "127.0.0.1:0", .certificate = files}, router, random).value();
  const auto get = [&](const std::string& host) {
    const std::string port = server->address().substr(server->address().rfind(':'));
    const auto answer = ApiClient::open({.url = "https://" + host + port})->call({.target = "/"});
    return answer.ok() ? answer->dump() : answer.error().message;
  };
  EXPECT_THAT(get("127.0.0.1"), HasSubstr("is not accepted: self-signed certificate"));
  ::setenv("SSL_CERT_FILE", files.certificate.c_str(), 1);
  EXPECT_EQ(get("127.0.0.1"), R"({"answer":42})");
  EXPECT_THAT(get("localhost"), HasSubstr("is not accepted: hostname mismatch"));
  io::ServerFacts facts;
  const auto client = ApiClient::open({.url = "https://" + server->address()});
  EXPECT_TRUE(client->call({.target = "/", .facts = &facts}).ok());
  const base::Time now = base::SystemClock().now();
  EXPECT_LT(*facts.clock, now + 1min);
  EXPECT_GT(*facts.clock, now - 10min);
  EXPECT_GT(*facts.certificate_end, now);
  EXPECT_LT(*facts.certificate_end, now + std::chrono::hours(25));
  ::unsetenv("SSL_CERT_FILE");
}

}  // namespace
}  // namespace zkp::cluster::client
