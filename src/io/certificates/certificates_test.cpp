#include <iostream>
#include <sstream>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <openssl/err.h>

#include "base/log/log.h"
#include "io/certificates/credentials.h"
#include "io/certificates/rejection_log.h"
#include "io/certificates/test_certificates.h"

namespace zkp::io::certificates {
namespace {

using base::ErrorCode;
using std::filesystem::path;
using testing::HasSubstr;

class Certificates : public testing::Test {
 protected:
  const base::TemporaryFolder temporary_;
  Cluster cluster_{temporary_.path() / "ours"};
  Cluster other_{temporary_.path() / "other"};
};

std::string error_of(const path& folder) {
  const auto credentials = read_credentials(folder);
  return credentials.ok() ? "" : credentials.error().message;
}

TEST_F(Certificates, AnEmptyKeyIsRefused) {
  const path node = cluster_.issue(kWorker);
  std::filesystem::resize_file(node / kKeyFile, 0);
  EXPECT_THAT(error_of(node), HasSubstr("want a private key in PEM format"));
}

TEST_F(Certificates, OpenSslAcceptsEachCertificateForItsRole) {
  for (const Identity& identity : {kCoordinator, kGateway, kWorker, kOperator}) {
    SCOPED_TRACE(to_uri(identity));
    const path node = cluster_.issue(identity);
    const auto verify = [&](const char* purpose, const path& ca) {
      return openssl(fmt::format("verify -x509_strict -purpose {} -CAfile {} {}", purpose,
                                 (ca / kCaFile).native(), (node / kCertificateFile).native()));
    };
    EXPECT_THAT(verify("sslclient", node), HasSubstr("node.crt: OK\nstatus 0"));
    if (identity.role == Role::coordinator) {
      EXPECT_THAT(verify("sslserver", node), HasSubstr("node.crt: OK\nstatus 0"));
    } else {
      EXPECT_THAT(verify("sslserver", node), HasSubstr("unsuitable certificate purpose"));
    }
    EXPECT_THAT(verify("sslclient", other_.folder()), HasSubstr("unable to get local issuer"));

    const std::string text = openssl("x509 -noout -text -in " + (node / kCertificateFile).native());
    EXPECT_THAT(text, HasSubstr("URI:" + to_uri(identity)));
    EXPECT_THAT(text, testing::ContainsRegex("Subject: CN ?= ?" + identity.id));
    EXPECT_THAT(text, HasSubstr("ASN1 OID: prime256v1"));
    EXPECT_THAT(text, HasSubstr("CA:FALSE"));
    const auto certificate =
        parse_certificate(base::read_file(node / kCertificateFile).value()).value();
    EXPECT_THAT(
        openssl("x509 -noout -fingerprint -sha256 -in " + (node / kCertificateFile).native()),
        HasSubstr("=" + fingerprint_of(*certificate) + "\n"));
    EXPECT_EQ(name_of(*certificate), identity.id);
  }
}

TEST_F(Certificates, OnlyTheOwnerCanReadTheKeys) {
  const path node = cluster_.issue(kWorker);
  EXPECT_EQ(base::File::open(node / kKeyFile).value().mode(), 0600U);
  EXPECT_EQ(base::File::open(cluster_.folder() / kCaKeyFile).value().mode(), 0600U);
  EXPECT_THAT(openssl("pkey -noout -check -in " + (node / kKeyFile).native()),
              HasSubstr("Key is valid"));

  std::filesystem::permissions(node / kKeyFile, std::filesystem::perms::group_read,
                               std::filesystem::perm_options::add);
  EXPECT_THAT(error_of(node),
              HasSubstr("node.key: only its owner may have access to this file: want "
                        "mode 0600, got 0640"));
}

TEST_F(Certificates, NothingIsOverwritten) {
  const path node = cluster_.issue(kWorker);
  const auto again = Authority::create(cluster_.folder());
  ASSERT_FALSE(again.ok());
  EXPECT_EQ(again.error().code, ErrorCode::conflict);
  const auto files = base::files_in(node);
  const base::Status status = cluster_.authority().issue(kWorker, node, valid_for(kNodeLifetime));
  ASSERT_FALSE(status.ok());
  EXPECT_EQ(status.error().code, ErrorCode::conflict);
  EXPECT_EQ(base::files_in(node), files);
}

TEST_F(Certificates, ErrorsSayWhichFileIsWrongAndWhy) {
  const path node = cluster_.issue(kWorker);
  EXPECT_EQ(error_of(node), "");
  const auto error_with = [&](const char* name, const path& from) {
    const path changed = temporary_.path() / "changed";
    std::filesystem::remove_all(changed);
    std::filesystem::copy(node, changed);
    std::filesystem::copy(from, changed / name, std::filesystem::copy_options::overwrite_existing);
    return error_of(changed);
  };
  EXPECT_THAT(error_with(kCaFile, other_.folder() / kCaFile),
              HasSubstr("node.crt: the certificate was not signed by the CA of this cluster"));
  EXPECT_THAT(error_with(kKeyFile, cluster_.issue(kGateway) / kKeyFile),
              HasSubstr("node.key: want the key of node.crt, got another key"));
  EXPECT_THAT(error_with(kCertificateFile, node / kKeyFile),
              HasSubstr("node.crt: want a certificate in PEM format"));
  EXPECT_THAT(error_with(kKeyFile, node / kCertificateFile), HasSubstr("node.key: "));
  EXPECT_THAT(error_of(cluster_.issue(kWorker, std::chrono::days(-1))),
              HasSubstr("node.crt: the certificate has expired"));
  EXPECT_THAT(error_of(temporary_.path() / "none"), HasSubstr("ca.crt: cannot open"));
}

// Returns TLS settings that present the certificate in a folder, and accept any peer.
std::shared_ptr<SSL_CTX> unverified_tls(const path& folder) {
  std::shared_ptr<SSL_CTX> tls(SSL_CTX_new(TLS_method()), SSL_CTX_free);
  SSL_CTX_use_certificate_file(tls.get(), (folder / kCertificateFile).c_str(), SSL_FILETYPE_PEM);
  SSL_CTX_use_PrivateKey_file(tls.get(), (folder / kKeyFile).c_str(), SSL_FILETYPE_PEM);
  return tls;
}

// A connection in memory, after the handshake or its failure.
struct Connection {
  using Side = std::unique_ptr<SSL, Free<SSL_free>>;

  Connection(SSL_CTX& client_tls, SSL_CTX& server_tls)
      : client(SSL_new(&client_tls)), server(SSL_new(&server_tls)) {
    BIO *client_end = nullptr, *server_end = nullptr;
    BIO_new_bio_pair(&client_end, 0, &server_end, 0);
    SSL_set_bio(client.get(), client_end, client_end);
    SSL_set_bio(server.get(), server_end, server_end);
    SSL_set_connect_state(client.get());
    SSL_set_accept_state(server.get());
    constexpr int kMaxMessages = 10;
    for (int i = 0; i < kMaxMessages; ++i) {
      SSL_do_handshake(client.get());
      SSL_do_handshake(server.get());
    }
    ERR_clear_error();
  }
  [[nodiscard]] bool connected() const {
    return SSL_is_init_finished(client.get()) == 1 && SSL_is_init_finished(server.get()) == 1;
  }

  Side client, server;
};

std::string reason(const base::Result<Identity>& peer) {
  return peer.ok() ? "accepted " + to_uri(*peer) : peer.error().message;
}

TEST_F(Certificates, BothSidesOfAConnectionKnowWhoTheOtherIs) {
  const auto coordinator = read_credentials(cluster_.issue(kCoordinator)).value();
  for (const Identity& identity : {kCoordinator, kGateway, kWorker, kOperator}) {
    const auto node = read_credentials(cluster_.issue(identity)).value();
    const Connection connection(*node.tls, *coordinator.tls);
    ASSERT_TRUE(connection.connected());
    EXPECT_STREQ(SSL_get_version(connection.client.get()), "TLSv1.3");
    EXPECT_EQ(peer_of(*connection.client).value(), kCoordinator);
    EXPECT_EQ(peer_of(*connection.server).value(), identity);
    EXPECT_EQ(verify_peer(node.certificate_pem, coordinator).value(), identity);
  }
}

TEST_F(Certificates, AServerRejectsWrongClientsAndSaysWhy) {
  const auto server = read_credentials(cluster_.issue(kCoordinator)).value();
  const auto rejected = [&](const path& client, const std::string& why) {
    const auto tls = unverified_tls(client);
    const Connection connection(*tls, *server.tls);
    EXPECT_FALSE(connection.connected());
    EXPECT_THAT(reason(peer_of(*connection.server)), HasSubstr(why));
    const std::string pem = base::read_file(client / kCertificateFile).value();
    EXPECT_THAT(reason(verify_peer(pem, server)), HasSubstr(why));
  };
  rejected(other_.issue(kWorker), "was not signed by the CA of this cluster");
  rejected(cluster_.issue(kWorker, std::chrono::days(-1)), "has expired");

  const std::shared_ptr<SSL_CTX> anonymous(SSL_CTX_new(TLS_method()), SSL_CTX_free);
  const Connection connection(*anonymous, *server.tls);
  EXPECT_FALSE(connection.connected());
  EXPECT_FALSE(peer_of(*connection.server).ok());
}

TEST_F(Certificates, AClientConnectsOnlyToCoordinatorsOfItsCluster) {
  const auto client = read_credentials(cluster_.issue(kWorker)).value();
  const auto rejected = [&](const path& server, const std::string& why) {
    const auto tls = unverified_tls(server);
    const Connection connection(*client.tls, *tls);
    EXPECT_FALSE(connection.connected());
    EXPECT_THAT(reason(peer_of(*connection.client)), HasSubstr(why));
  };
  rejected(cluster_.issue(kGateway), "has a role that must not be used for this");
  rejected(other_.issue(kCoordinator), "was not signed by the CA of this cluster");
  rejected(cluster_.issue(kCoordinator, std::chrono::days(-1)), "has expired");
}

TEST_F(Certificates, OlderVersionsOfTlsAreRejected) {
  const auto server = read_credentials(cluster_.issue(kCoordinator)).value();
  const auto client = unverified_tls(cluster_.issue(kWorker));
  EXPECT_TRUE(Connection(*client, *server.tls).connected());
  SSL_CTX_set_max_proto_version(client.get(), TLS1_2_VERSION);
  EXPECT_FALSE(Connection(*client, *server.tls).connected());
}

TEST_F(Certificates, ARenewedCertificateHasTheSameIdentityAndKey) {
  const path node = cluster_.issue(kWorker, std::chrono::days(-1));
  const std::string key = base::read_file(node / kKeyFile).value();
  const auto authority = Authority::read(cluster_.folder());
  ASSERT_TRUE(authority.ok()) << authority.error().message;
  ASSERT_TRUE(authority->renew(node, valid_for(kNodeLifetime)).ok());
  const auto renewed = read_credentials(node);
  ASSERT_TRUE(renewed.ok()) << renewed.error().message;
  EXPECT_EQ(renewed->identity, kWorker);
  EXPECT_EQ(base::read_file(node / kKeyFile).value(), key);
}

// A node must not get another identity by changing its own files.
TEST_F(Certificates, OnlyCertificatesOfThisCaAreRenewed) {
  const path node = cluster_.issue(kWorker);
  std::filesystem::copy(other_.issue(kCoordinator) / kCertificateFile, node / kCertificateFile,
                        std::filesystem::copy_options::overwrite_existing);
  const base::Status status = cluster_.authority().renew(node, valid_for(kNodeLifetime));
  ASSERT_FALSE(status.ok());
  EXPECT_EQ(status.error().code, ErrorCode::permission_denied);
}

// To replace a CA, add the new one to ca.crt and renew all certificates. Then renew them with the
// new CA first in the file, and finally without the old CA.
TEST_F(Certificates, ANewCaReplacesTheOldOneWithoutAPause) {
  const auto text_of = [](const path& file) { return base::read_file(file).value(); };
  const std::string old_ca = text_of(cluster_.folder() / kCaFile);
  const std::string new_ca = text_of(other_.folder() / kCaFile);
  const path server = cluster_.issue(kCoordinator), client = cluster_.issue(kWorker);
  const auto renew = [&](const Cluster& cluster, const std::string& ca, const path& node) {
    ASSERT_TRUE(base::write_file(cluster.folder() / kCaFile, base::as_bytes(ca)).ok());
    const base::Status status =
        Authority::read(cluster.folder()).value().renew(node, valid_for(kNodeLifetime));
    ASSERT_TRUE(status.ok()) << status.error().message;
    EXPECT_TRUE(
        Connection(*read_credentials(client).value().tls, *read_credentials(server).value().tls)
            .connected());
  };
  renew(cluster_, old_ca + new_ca, server);
  renew(cluster_, old_ca + new_ca, client);
  renew(other_, new_ca + old_ca, server);
  renew(other_, new_ca + old_ca, client);
  renew(other_, new_ca, server);
  renew(other_, new_ca, client);
  EXPECT_EQ(text_of(client / kCaFile), new_ca);
}

class Folder : public Certificates {
 protected:
  Folder() { base::log_to_stream(log_); }
  ~Folder() override { base::log_to_stream(std::cerr); }
  std::ostringstream log_;
};

TEST_F(Folder, OpensOnlyCertificatesForTheRoleAndTheId) {
  const path node = cluster_.issue(kWorker);
  EXPECT_TRUE(CredentialsFolder::open(node, Role::worker).ok());
  EXPECT_TRUE(CredentialsFolder::open(node, Role::worker, "worker-1").ok());
  const auto role = CredentialsFolder::open(node, Role::gateway);
  ASSERT_FALSE(role.ok());
  EXPECT_EQ(role.error().code, ErrorCode::invalid_argument);
  EXPECT_THAT(
      role.error().message,
      HasSubstr("want a certificate for zkp://gateway/, got one for zkp://worker/worker-1"));
  EXPECT_FALSE(CredentialsFolder::open(node, Role::worker, "worker-2").ok());
  EXPECT_EQ(log_.str(), "");
}

TEST_F(Folder, NewConnectionsUseNewFiles) {
  const path node = cluster_.issue(kWorker, std::chrono::days(29));
  const auto folder = CredentialsFolder::open(node, Role::worker).value();
  EXPECT_THAT(log_.str(), HasSubstr("replace it with `zkp certs renew`"));
  const auto first = folder->current();
  EXPECT_EQ(folder->current(), first);
  ASSERT_TRUE(cluster_.authority().renew(node, valid_for(kNodeLifetime)).ok());
  const auto second = folder->current();
  EXPECT_GT(second->expires, first->expires);
  EXPECT_EQ(folder->current(), second);
}

TEST_F(Folder, KeepsThePreviousCertificateIfTheFilesAreWrong) {
  const path node = cluster_.issue(kWorker);
  const auto folder = CredentialsFolder::open(node, Role::worker, "worker-1").value();
  const auto first = folder->current();

  ASSERT_TRUE(base::write_file(node / kCertificateFile, base::as_bytes("x")).ok());
  EXPECT_EQ(folder->current(), first);
  EXPECT_THAT(log_.str(), HasSubstr("node.crt: want a certificate in PEM format"));

  std::filesystem::remove_all(node);
  std::filesystem::copy(cluster_.issue(kCoordinator), node);
  EXPECT_EQ(folder->current(), first);
  EXPECT_THAT(log_.str(), HasSubstr("want a certificate for zkp://worker/worker-1, got one for "
                                    "zkp://coordinator/coordinator-1"));
  const std::string log = log_.str();
  EXPECT_EQ(folder->current(), first);
  EXPECT_EQ(log_.str(), log);  // The warning is logged only once.
}

TEST_F(Folder, ManyRejectionsAreCountedInsteadOfLogged) {
  RejectionLog rejections;
  const RejectionLog::Clock::time_point start(std::chrono::hours(1));
  for (int i = 0; i < 1000; ++i) rejections.add("expired", start + std::chrono::milliseconds(i));
  std::string expected;
  for (int i = 0; i < 10; ++i) expected += "Rejected: expired\n";
  EXPECT_EQ(log_.str(), expected);
  rejections.add("wrong CA", start + std::chrono::seconds(10));
  EXPECT_EQ(log_.str(), expected + "Rejected 990 more connections or calls\nRejected: wrong CA\n");
}

TEST_F(Folder, TheLatestDifferentReasonsAreKept) {
  RejectionLog rejections;
  const RejectionLog::Clock::time_point start(std::chrono::hours(1));
  for (int i = 0; i < 20; ++i) rejections.add("reason " + std::to_string(i), start);
  rejections.add("reason 15", start + std::chrono::minutes(4));
  const auto latest = rejections.latest(start + std::chrono::minutes(5));
  ASSERT_EQ(latest.size(), 10U);
  EXPECT_EQ(latest[0], "reason 15");
  EXPECT_EQ(latest[1], "reason 19");
  EXPECT_EQ(latest[9], "reason 10");
  EXPECT_EQ(rejections.latest(start + std::chrono::minutes(6)).size(), 1U);
}

}  // namespace
}  // namespace zkp::io::certificates
