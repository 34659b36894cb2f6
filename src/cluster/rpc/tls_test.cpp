#include "cluster/rpc/tls.h"

#include <iostream>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <grpcpp/security/tls_credentials_options.h>
#include <gtest/gtest.h>
#include <openssl/crypto.h>

#include "cluster/rpc/administration_client.h"
#include "cluster/rpc/test_peers.h"
#include "io/certificates/test_certificates.h"
#include "zkp/v1/administration.grpc.pb.h"

namespace zkp::cluster::rpc::tls_test {
namespace {

// gRPC's threads outlive main(). If OpenSSL cleaned up at the exit, it would lose their error queues.
[[maybe_unused]] const int kIsOpenSslStarted = OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);

using io::certificates::Identity;
using io::certificates::kGateway;
using io::certificates::kNodeLifetime;
using io::certificates::kOperator;
using io::certificates::kWorker;
using io::certificates::openssl;
using io::certificates::Role;
using std::filesystem::path;
using testing::HasSubstr;

constexpr std::chrono::days kExpired{-1};

// Returns a channel that presents the certificate in a folder, and checks no certificate at all.
std::shared_ptr<grpc::Channel> unverified_channel(const path& folder, const std::string& address) {
  const auto text = [&](const char* name) { return base::read_file(folder / name).value(); };
  grpc::experimental::TlsChannelCredentialsOptions options;
  options.set_certificate_provider(
      std::make_shared<grpc::experimental::StaticDataCertificateProvider>(
          std::vector<grpc::experimental::IdentityKeyCertPair>{
              {.private_key = text(io::certificates::kKeyFile),
               .certificate_chain = text(io::certificates::kCertificateFile)}}));
  options.watch_identity_key_cert_pairs();
  options.set_verify_server_certs(false);
  options.set_check_call_host(false);
  options.set_certificate_verifier(std::make_shared<grpc::experimental::NoOpCertificateVerifier>());
  return grpc::CreateChannel(address, grpc::experimental::TlsCredentials(options));
}

// A coordinator that accepts connections only with certificates of its cluster.
class Tls : public testing::Test {
 protected:
  Tls() {
    testing::internal::CaptureStdout();  // The log goes to stdout.
    administrators_.description.set_coordinator_id("coordinator-1");
    administrators_.description.set_role("leader");
    server_ = start(server_folder_);
  }
  ~Tls() override {
    if (!log_read_) log();
  }
  std::unique_ptr<CoordinatorServer> start(const path& folder) {
    const auto certificates =
        io::certificates::CredentialsFolder::open(folder, io::certificates::kCoordinator.role)
            .value();
    return CoordinatorServer::start({.listen = "127.0.0.1:0", .certificates = certificates},
                                    {leader_, administrators_, *artifacts_})
        .value();
  }
  // Returns what was logged. It may be called only once.
  std::string log() {
    log_read_ = true;
    std::string text = testing::internal::GetCapturedStdout();
    std::cout << text;  // The log also explains failures of the test.
    return text;
  }
  [[nodiscard]] std::string address() const { return fmt::format("127.0.0.1:{}", server_->port()); }

  // Connects as "worker-1", and returns why that fails, or an empty string if it is welcomed.
  std::string work_as(const ChannelFactory& make_channel) {
    Worker worker;
    const auto link =
        CoordinatorLink::start({.coordinators = {address()}, .make_channel = make_channel}, worker);
    EXPECT_TRUE(worker.seen.wait([](const Worker::Seen& seen) {
      return !seen.instructions.empty() || !seen.reason.empty();
    }));
    return worker.seen.copy().reason;
  }
  std::string work_as(const Identity& identity) { return work_as(channels(identity)); }
  ChannelFactory channels(const Identity& identity) {
    return open_channels(
        io::certificates::CredentialsFolder::open(cluster_.issue(identity), identity.role).value());
  }
  [[nodiscard]] AdministrationClient client(const ChannelFactory& make_channel) const {
    return AdministrationClient({.coordinators = {address()},
                                 .make_channel = make_channel,
                                 .describe_timeout = base::kTestTimeout});
  }

  const base::TemporaryFolder temporary_;
  io::certificates::Cluster cluster_{temporary_.path() / "ours"};
  io::certificates::Cluster other_{temporary_.path() / "other"};
  const path server_folder_ = cluster_.issue(io::certificates::kCoordinator);
  Leader leader_;
  FakeAdministration administrators_;
  const Artifacts artifacts_ = store::make_memory_artifacts();
  std::unique_ptr<CoordinatorServer> server_;
  bool log_read_ = false;
};

TEST_F(Tls, AWorkerIsWelcomeOnlyUnderTheIdInItsCertificate) {
  EXPECT_EQ(work_as(kWorker), "");
  const std::string reason = "the certificate of zkp://worker/worker-2 does not allow another id";
  EXPECT_EQ(work_as({.role = Role::worker, .id = "worker-2"}), reason);
  EXPECT_THAT(log(), HasSubstr("Rejected: " + reason));
  EXPECT_THAT(leader_.heard.copy().events, testing::ElementsAre("hello worker-1"));
}

TEST_F(Tls, EachRoleMayMakeOnlyItsOwnCalls) {
  const auto may_work = [&](const Identity& identity) { return work_as(identity).empty(); };
  const auto may_describe = [&](const Identity& identity) {
    return client(channels(identity)).describe_each()[0].ok();
  };
  // The test avoids AdministrationClient, which would first ask for the leader.
  const auto may_drain = [&](const Identity& identity) {
    const auto stub = v1::Administration::NewStub(channels(identity)(address()));
    grpc::ClientContext context;
    v1::Done done;
    v1::DrainWorkerRequest request;
    request.set_id("worker-1");
    const grpc::Status status = stub->DrainWorker(&context, request, &done);
    EXPECT_TRUE(status.ok() || status.error_code() == grpc::StatusCode::PERMISSION_DENIED)
        << status.error_message();
    return status.ok();
  };
  struct Expected {
    Identity identity;
    bool work, describe, drain;
  };
  for (const auto& [identity, work, describe, drain] :
       {Expected{kWorker, true, false, false}, Expected{kGateway, false, true, false},
        Expected{kOperator, false, true, true},
        Expected{io::certificates::kCoordinator, false, true, false}}) {
    SCOPED_TRACE(to_uri(identity));
    EXPECT_EQ(may_work(identity), work);
    EXPECT_EQ(may_describe(identity), describe);
    EXPECT_EQ(may_drain(identity), drain);
  }
  EXPECT_EQ(administrators_.asked, std::vector<std::string>{"drain worker-1"});
  EXPECT_THAT(log(), HasSubstr("Rejected: the certificate of zkp://gateway/gateway-1 does not "
                               "allow this call"));
}

TEST_F(Tls, TheServerRejectsOtherCertificatesAndLogsWhy) {
  const auto connects = [&](const path& folder) {
    return client([&](const std::string& to) { return unverified_channel(folder, to); })
        .describe_each()[0]
        .ok();
  };
  const Identity expired{.role = Role::operator_, .id = "bob"};
  EXPECT_TRUE(connects(cluster_.issue(kOperator)));
  EXPECT_FALSE(connects(other_.issue(kOperator)));
  EXPECT_FALSE(connects(cluster_.issue(expired, kExpired)));
  EXPECT_FALSE(client(open_channels(nullptr)).describe_each()[0].ok());
  const auto description = client(channels(kGateway)).describe().value();
  EXPECT_THAT(description.rejections(),
              testing::Contains("zkp://operator/bob: the certificate has expired"));
  const std::string log = this->log();
  EXPECT_THAT(log, HasSubstr("Rejected: zkp://operator/ann: the certificate was not signed by the "
                             "CA of this cluster"));
  EXPECT_THAT(log, HasSubstr("Rejected: zkp://operator/bob: the certificate has expired"));
}

TEST_F(Tls, TheClientRejectsAServerOfAnotherCluster) {
  const auto folder = other_.issue(kOperator);
  const auto other =
      open_channels(io::certificates::CredentialsFolder::open(folder, Role::operator_).value());
  const auto description = client(other).describe_each()[0];
  ASSERT_FALSE(description.ok());
  EXPECT_THAT(description.error().message,
              HasSubstr("the certificate was not signed by the CA of this cluster"));
}

TEST_F(Tls, ACoordinatorSaysWhenItsCertificateExpires) {
  const auto description = client(channels(kGateway)).describe().value();
  const auto expires = io::certificates::read_credentials(server_folder_).value().expires;
  EXPECT_EQ(description.certificate_expires_ms(), base::to_unix_ms(expires));
  EXPECT_NEAR(static_cast<double>(description.unix_time_ms()),
              static_cast<double>(base::to_unix_ms(base::SystemClock().now())), 60'000);
}

TEST_F(Tls, OnlyTls13IsAccepted) {
  const path node = cluster_.issue(kWorker);
  const auto connect = [&](const char* version) {
    return openssl(
        fmt::format("s_client -connect {} {} -alpn h2 -CAfile {}/ca.crt -cert {}/node.crt "
                    "-key {}/node.key </dev/null",
                    address(), version, node.native(), node.native(), node.native()));
  };
  EXPECT_THAT(connect("-tls1_3"), HasSubstr("Verify return code: 0 (ok)"));
  EXPECT_THAT(connect("-tls1_2"), HasSubstr("Cipher is (NONE)"));
}

TEST_F(Tls, ARenewedCertificateIsUsedWithoutARestart) {
  const auto fingerprint = [&] {
    return openssl(
        fmt::format("s_client -connect {} </dev/null 2>/dev/null | openssl x509 -noout "
                    "-fingerprint -sha256",
                    address()));
  };
  const std::string before = fingerprint();
  EXPECT_THAT(before, HasSubstr("Fingerprint="));
  ASSERT_TRUE(
      cluster_.authority().renew(server_folder_, io::certificates::valid_for(kNodeLifetime)).ok());
  const auto until = std::chrono::steady_clock::now() + base::kTestTimeout;
  while (fingerprint() == before && std::chrono::steady_clock::now() < until) {
  }
  const auto renewed = io::certificates::read_credentials(server_folder_).value();
  const auto certificate = io::certificates::parse_certificate(renewed.certificate_pem).value();
  EXPECT_THAT(fingerprint(), HasSubstr(io::certificates::fingerprint_of(*certificate)));
  EXPECT_EQ(work_as(kWorker), "");
}

}  // namespace
}  // namespace zkp::cluster::rpc::tls_test
