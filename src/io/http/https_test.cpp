#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/os/system_random.h"
#include "base/os/test_files.h"
#include "base/test_timeout.h"
#include "io/certificates/test_certificates.h"
#include "io/http/server.h"

// Tests the server's TLS, with curl and openssl as independent clients.
namespace zkp::io::http::https_test {
namespace {

using certificates::openssl;
using std::filesystem::path;
using testing::HasSubstr;

class Https : public testing::Test {
 protected:
  Https() {
    make_certificate("first");
    Router router;
    router.add("GET", "/hello", [](const Request&) -> Awaitable<base::Result<Response>> {
      co_return Response{.body = "hello"};
    });
    router.add("GET", "/stream", [](const Request&) -> Awaitable<base::Result<Response>> {
      co_return Response{.stream = [](StreamWriter& writer) -> Awaitable<void> {
        for (int i = 0; i < 100; ++i) co_await writer.write(std::string(10'000, 'x'));
      }};
    });
    router.add("GET", "/sized", [](const Request& request) -> Awaitable<base::Result<Response>> {
      co_return Response{
          .stream = [](StreamWriter& writer) -> Awaitable<void> { co_await writer.write("12345"); },
          .stream_bytes = request.query_value("longer") ? 6 : 5};
    });
    router.add("POST", "/size", [](const Request& request) -> Awaitable<base::Result<Response>> {
      co_return Response{.body = std::to_string(request.body.size())};
    });
    server_ =
        Server::start({.listen = "127.0.0.1:0", .certificate = files_}, std::move(router), random_)
            .value();
  }

  // Makes a self-signed certificate for 127.0.0.1.
  void make_certificate(const std::string& name) {
    const std::string made = openssl(fmt::format(
        "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN={} -days 1 "
        "-addext subjectAltName=IP:127.0.0.1 -keyout {}/new.key -out {}/new.crt",
        name, folder().native(), folder().native()));
    ASSERT_THAT(made, HasSubstr("status 0"));
    std::filesystem::rename(folder() / "new.key", files_.key);
    std::filesystem::rename(folder() / "new.crt", files_.certificate);
  }
  // Returns the response, and curl's exit status as the last line.
  [[nodiscard]] std::string curl(const std::string& target, const std::string& options = "") const {
    return certificates::run(fmt::format("curl -sS --max-time {} --cacert {} {} https://{}{}",
                                         base::kTestTimeout.count(), files_.certificate.native(),
                                         options, server_->address(), target));
  }
  [[nodiscard]] const path& folder() const { return temporary_.path(); }

  const base::TemporaryFolder temporary_;
  const CertificateFiles files_{temporary_.path() / "https.crt", temporary_.path() / "https.key"};
  base::SystemRandom random_;
  std::unique_ptr<Server> server_;
};

TEST_F(Https, AStreamOfKnownSizeSaysItAndCannotEndEarlyUnnoticed) {
  EXPECT_THAT(curl("/sized", "-i"), HasSubstr("Content-Length: 5\r\n"));
  EXPECT_EQ(curl("/sized"), "12345\nstatus 0");
  EXPECT_THAT(curl("/sized?longer=1"), Not(HasSubstr("status 0")));
}

TEST_F(Https, CurlGetsResponsesOfAllKinds) {
  EXPECT_EQ(curl("/hello"), "hello\nstatus 0");
  // curl sends two requests on one connection.
  EXPECT_EQ(
      curl("/hello", fmt::format("-w '%{{num_connects}}' https://{}/hello", server_->address())),
      "hello1hello0\nstatus 0");
  EXPECT_EQ(curl("/stream", "-o /dev/null -w '%{size_download}'"), "1000000\nstatus 0");
  ASSERT_TRUE(base::write_file(folder() / "body", base::Bytes(3'000'000, 'x')).ok());
  const std::string body = "--data-binary @" + (folder() / "body").native();
  EXPECT_EQ(curl("/size", body), "3000000\nstatus 0");
  // This request is rejected before the whole body has arrived.
  EXPECT_THAT(curl("/none", body), HasSubstr("no such path"));
}

TEST_F(Https, ClientsWithoutTlsOrWithAnOldVersionGetNoResponse) {
  EXPECT_THAT(certificates::run(fmt::format("curl -sS --max-time {} http://{}/hello",
                                            base::kTestTimeout.count(), server_->address())),
              testing::Not(HasSubstr("hello\n")));
  EXPECT_THAT(curl("/hello", "--tls-max 1.2"), HasSubstr("hello\nstatus 0"));
  EXPECT_THAT(openssl(fmt::format("s_client -connect {} -tls1_1 -cipher ALL:@SECLEVEL=0 </dev/null",
                                  server_->address())),
              HasSubstr("alert protocol version"));
}

TEST_F(Https, NewConnectionsUseANewCertificate) {
  EXPECT_EQ(curl("/hello"), "hello\nstatus 0");
  make_certificate("second");
  EXPECT_EQ(curl("/hello"), "hello\nstatus 0");  // curl trusts only the new certificate.
}

TEST_F(Https, TheKeyMustFitTheCertificate) {
  const path old_key = folder() / "old.key";
  std::filesystem::copy(files_.key, old_key);
  make_certificate("second");
  const auto server = Server::start(
      {.listen = "127.0.0.1:0", .certificate = CertificateFiles{files_.certificate, old_key}},
      Router(), random_);
  ASSERT_FALSE(server.ok());
  EXPECT_EQ(server.error().code, base::ErrorCode::invalid_argument);
  EXPECT_THAT(server.error().message, HasSubstr("are not a certificate and its key"));
}

}  // namespace
}  // namespace zkp::io::http::https_test
