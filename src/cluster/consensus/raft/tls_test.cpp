// Tests which peers may connect to coordinators with certificates, and how rejections are logged.
#include <atomic>
#include <thread>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <spdlog/sinks/ringbuffer_sink.h>
#include <spdlog/spdlog.h>

#include "cluster/consensus/raft/test_connection.h"
#include "cluster/consensus/raft/tls_session.h"

namespace zkp::cluster::consensus::raft {
namespace {

using io::certificates::Credentials;
using std::filesystem::path;
using testing::HasSubstr;

constexpr auto kCoordinator = io::certificates::Role::coordinator;

// Captures what all threads log while it exists.
class LogCapture {
 public:
  LogCapture() { spdlog::set_default_logger(std::make_shared<spdlog::logger>("test", lines_)); }
  ~LogCapture() { spdlog::set_default_logger(previous_); }
  LogCapture(const LogCapture&) = delete;
  LogCapture& operator=(const LogCapture&) = delete;

  [[nodiscard]] std::string text() const {
    std::string text;
    for (const std::string& line : lines_->last_formatted()) text += line;
    return text;
  }
  [[nodiscard]] bool has(const std::string& part) const { return text().contains(part); }

 private:
  const std::shared_ptr<spdlog::sinks::ringbuffer_sink_mt> lines_ =
      std::make_shared<spdlog::sinks::ringbuffer_sink_mt>(10'000);
  const std::shared_ptr<spdlog::logger> previous_ = spdlog::default_logger();
};

// Loads a node's files even if they are invalid. The peer must be signed by the CA in `ca`.
std::shared_ptr<const Credentials> unchecked(const path& node, const path& ca) {
  auto credentials = std::make_shared<Credentials>();
  credentials->tls = std::shared_ptr<SSL_CTX>(SSL_CTX_new(TLS_method()), SSL_CTX_free);
  SSL_CTX* const tls = credentials->tls.get();
  ZKP_ASSERT(SSL_CTX_use_certificate_file(tls, (node / io::certificates::kCertificateFile).c_str(),
                                          SSL_FILETYPE_PEM) == 1);
  ZKP_ASSERT(SSL_CTX_use_PrivateKey_file(tls, (node / io::certificates::kKeyFile).c_str(),
                                         SSL_FILETYPE_PEM) == 1);
  ZKP_ASSERT(SSL_CTX_load_verify_file(tls, (ca / io::certificates::kCaFile).c_str()) == 1);
  return credentials;
}

// A TLS client for a coordinator's Raft port.
class TlsConnection {
 public:
  TlsConnection(const std::string& address, std::shared_ptr<const Credentials> own)
      : connection_(address), tls_(std::move(own), Side::dialing) {}

  void send(base::ByteView bytes) {
    tls_.send(bytes);
    connection_.send(tls_.output());
  }
  // Receives until there is some content, or until the other side closes the connection.
  base::Result<base::Bytes> receive() {
    while (true) {
      connection_.send(tls_.output());
      const base::Bytes bytes = connection_.receive(1);
      if (bytes.empty()) return base::Bytes{};
      auto content = tls_.receive(bytes);
      if (!content || !content->empty()) return content;
    }
  }
  [[nodiscard]] const std::string& peer_id() const { return tls_.peer_id(); }

 private:
  RawConnection connection_;
  TlsSession tls_;
};

class Tls : public testing::Test {
 protected:
  // Sends a Hello to the first coordinator, and returns the answer.
  base::Result<base::Bytes> greet(std::shared_ptr<const Credentials> own, const Hello& hello) {
    TlsConnection connection(cluster_.member(1).raft_address, std::move(own));
    connection.send(encode_hello(hello));
    return connection.receive();
  }
  base::Result<base::Bytes> greet(const path& node) {
    return greet(unchecked(node, cluster_.certificates().folder()), good_hello("coordinator-1"));
  }
  std::shared_ptr<const Credentials> valid_peer() {
    return unchecked(cluster_.certificates().issue({kCoordinator, "coordinator-7"}),
                     cluster_.certificates().folder());
  }
  bool logs(const std::string& text) {
    const bool found = base::eventually([&] { return log_.has(text); });
    EXPECT_TRUE(found) << "expected in the log: " << text << "\ngot: " << log_.text();
    return found;
  }

  const base::TemporaryFolder other_folder_;
  LogCapture log_;
  TestCluster cluster_{1, Encryption::tls};
};

TEST_F(Tls, ACoordinatorGetsAnAnswer) {
  cluster_.start_all();
  const auto answer = greet(cluster_.certificates().issue({kCoordinator, "coordinator-7"}));
  ASSERT_TRUE(answer.ok()) << answer.error().message;
  ASSERT_GT(answer->size(), kHelloHeaderBytes);
  const auto hello = decode_hello(base::ByteView(*answer).subspan(kHelloHeaderBytes));
  ASSERT_TRUE(hello.ok()) << hello.error().message;
  EXPECT_EQ(hello->sender.id, "coordinator-1");
}

TEST_F(Tls, OthersAreRejectedAndTheLogSaysWhy) {
  cluster_.start_all();
  const auto rejected = [&](const path& node, const std::string& why) {
    const auto answer = greet(node);
    EXPECT_TRUE(!answer.ok() || answer->empty());
    logs("Rejected: Raft connection from 127.");
    logs(why);
    return answer.ok() ? "" : answer.error().message;
  };
  io::certificates::Cluster other(other_folder_.path());
  EXPECT_THAT(rejected(other.issue({kCoordinator, "coordinator-7"}),
                       "the peer's certificate was not signed by the CA of this cluster"),
              HasSubstr("the peer answered: tlsv1 alert unknown ca"));
  const path expired =
      cluster_.certificates().issue({kCoordinator, "coordinator-7"}, std::chrono::days(-1));
  EXPECT_THAT(rejected(expired, "the peer's certificate has expired"),
              HasSubstr("certificate expired"));
  rejected(cluster_.certificates().issue({io::certificates::Role::worker, "worker-1"}),
           "want a coordinator, got zkp://worker/worker-1");
}

TEST_F(Tls, NobodyGetsInWithoutACertificate) {
  cluster_.start_all();
  const RawConnection plain(cluster_.member(1).raft_address);
  plain.send(encode_hello(good_hello("coordinator-1")));
  EXPECT_TRUE(plain.receive().empty());
  logs("the peer does not use TLS");

  auto anonymous = std::make_shared<Credentials>();
  anonymous->tls = std::shared_ptr<SSL_CTX>(SSL_CTX_new(TLS_method()), SSL_CTX_free);
  const path ca = cluster_.certificates().folder() / io::certificates::kCaFile;
  ASSERT_EQ(SSL_CTX_load_verify_file(anonymous->tls.get(), ca.c_str()), 1);
  EXPECT_FALSE(greet(anonymous, good_hello("coordinator-1")).ok());
  logs("peer did not return a certificate");
}

TEST_F(Tls, ACoordinatorCannotSpeakForAnother) {
  cluster_.start_all();
  Hello hello = good_hello("coordinator-1");
  hello.sender.id = "coordinator-8";
  const auto answer = greet(valid_peer(), hello);
  EXPECT_TRUE(!answer.ok() || answer->empty());
  logs("has the certificate of coordinator-7, but says that it is coordinator-8");
}

// OpenSSL's own client serves as an independent check.
TEST_F(Tls, OpenSslConnectsWithTls13Only) {
  cluster_.start_all();
  const path node = cluster_.certificates().issue({kCoordinator, "coordinator-7"});
  const auto connect = [&](const std::string& options) {
    return io::certificates::openssl(fmt::format(
        "s_client -brief -connect {0} -CAfile {1}/ca.crt -cert {1}/node.crt -key {1}/node.key {2} "
        "</dev/null",
        cluster_.member(1).raft_address, node.native(), options));
  };
  const std::string text = connect("-tls1_3");
  EXPECT_THAT(text, HasSubstr("Protocol version: TLSv1.3"));
  EXPECT_THAT(text, testing::ContainsRegex("Peer certificate: CN ?= ?coordinator-1"));
  EXPECT_THAT(text, HasSubstr("Verification: OK"));
  EXPECT_THAT(connect("-tls1_2"), HasSubstr("alert protocol version"));
}

TEST_F(Tls, SurvivesDamagedHandshakes) {
  cluster_.start_all();
  const auto own = valid_peer();
  const std::string address = cluster_.member(1).raft_address;
  const auto answer_to = [&](const base::Bytes& bytes) {
    const RawConnection connection(address);
    connection.send(bytes);
    connection.hang_up();
    return connection.receive();
  };
  const base::Bytes first = TlsSession(own, Side::dialing).output();
  for (std::size_t size = 1; size < first.size(); size += 7) {
    EXPECT_TRUE(
        answer_to({first.begin(), first.begin() + static_cast<std::ptrdiff_t>(size)}).empty());
  }
  for (std::size_t at = 0; at < first.size(); at += 5) {
    base::Bytes damaged = first;
    damaged[at] ^= 0x55;
    answer_to(damaged);
  }
  // The client's second message contains its certificate.
  for (std::size_t part = 0; part < 8; ++part) {
    TlsSession client(own, Side::dialing);
    const RawConnection connection(address);
    connection.send(client.output());
    while (client.peer_id().empty()) ASSERT_TRUE(client.receive(connection.receive(1)).ok());
    base::Bytes second = client.output();
    second.at(second.size() * part / 8) ^= 0x55;
    connection.send(second);
    connection.hang_up();
    (void)connection.receive();
  }
  cluster_.put("worker-1", kDraining);
  EXPECT_TRUE(greet(cluster_.certificates().issue({kCoordinator, "coordinator-7"})).ok());
}

TEST_F(Tls, AnUnfinishedHandshakeIsClosedInTime) {
  cluster_.options(1).handshake = std::chrono::milliseconds(100);
  cluster_.start_all();
  const auto own = valid_peer();
  const RawConnection connection(cluster_.member(1).raft_address);
  connection.send(TlsSession(own, Side::dialing).output());
  (void)connection.receive();  // The call returns when the coordinator closes the connection.
  logs("the handshake takes too long");
}

// Each KeyUpdate of the client asks for a KeyUpdate from the server (RFC 8446, section 4.6.3).
TEST_F(Tls, AClientThatOnlyAsksForAnswersIsRejected) {
  const auto own = valid_peer();
  TlsSession server(cluster_.options(1).certificates->current(), Side::accepting);
  const std::unique_ptr<SSL, decltype(&SSL_free)> client(SSL_new(own->tls.get()), SSL_free);
  BIO* const input = BIO_new(BIO_s_mem());
  BIO* const output = BIO_new(BIO_s_mem());
  SSL_set_bio(client.get(), input, output);
  SSL_set_connect_state(client.get());
  const auto send = [&] {
    SSL_do_handshake(client.get());
    base::Bytes bytes(BIO_ctrl_pending(output));
    BIO_read(output, bytes.data(), static_cast<int>(bytes.size()));
    return server.receive(bytes);
  };
  ASSERT_TRUE(send().ok());
  const base::Bytes answer = server.output();
  BIO_write(input, answer.data(), static_cast<int>(answer.size()));
  ASSERT_TRUE(send().ok());
  ASSERT_EQ(server.peer_id(), "coordinator-7");
  int updates = 0;
  for (; updates < 100'000; ++updates) {
    ASSERT_EQ(SSL_key_update(client.get(), SSL_KEY_UPDATE_REQUESTED), 1);
    if (!send().ok()) break;
  }
  EXPECT_LT(updates, 100'000);
}

class TlsCluster : public testing::Test {
 protected:
  // Returns whether any node has recorded a rejection with this reason.
  static bool is_rejected(TestCluster& cluster, const std::string& reason) {
    for (int node = 1; node <= 3; ++node) {
      for (const std::string& one : cluster.options(node).rejections->latest()) {
        if (one.contains(reason)) return true;
      }
    }
    return false;
  }
  // Expects that two nodes agree without the third, whose connections are rejected for `reasons`.
  void expect_outsider(TestCluster& cluster, const std::vector<std::string>& reasons) {
    cluster.start_all();
    cluster.put("worker-1", kDraining);
    for (const std::string& reason : reasons) {
      EXPECT_TRUE(base::eventually([&] { return is_rejected(cluster, reason); }))
          << reason << log_.text();
    }
    EXPECT_TRUE(cluster.raft(3).agreement()->workers.empty());
    EXPECT_EQ(cluster.raft(3).state().leader_id, "");
  }
  const base::TemporaryFolder other_folder_;
  LogCapture log_;
};

TEST_F(TlsCluster, AMemberWithAnotherCaStaysOutside) {
  TestCluster cluster(3, Encryption::tls);
  io::certificates::Cluster other(other_folder_.path());
  cluster.options(3).certificates = io::certificates::CredentialsFolder::open(
                                        other.issue({kCoordinator, "coordinator-3"}), kCoordinator)
                                        .value();
  expect_outsider(cluster, {"was not signed by the CA of this cluster"});
}

TEST_F(TlsCluster, AMemberWithTheCertificateOfAnotherStaysOutside) {
  TestCluster cluster(3, Encryption::tls);
  cluster.options(3).certificates =
      io::certificates::CredentialsFolder::open(
          cluster.certificates().issue({kCoordinator, "coordinator-9"}), kCoordinator)
          .value();
  expect_outsider(cluster, {"has the certificate of coordinator-9, but says that it is "
                            "coordinator-3"});
}

TEST_F(TlsCluster, AMemberWithoutCertificatesStaysOutside) {
  TestCluster cluster(3, Encryption::tls);
  cluster.options(3).certificates = nullptr;
  expect_outsider(cluster, {"the peer does not use TLS",
                            "the peer uses TLS, but this coordinator has no certificates"});
}

// A CA is replaced in three steps: all nodes trust both CAs, then they get certificates from the
// new one, and then they trust only the new one. Each step only changes files.
TEST_F(TlsCluster, CertificatesAreReplacedWhileTheClusterWorks) {
  TestCluster cluster(3, Encryption::tls);
  cluster.start_all();
  cluster.put("first", kDraining);
  // After this, all nodes have used their first certificates.
  ASSERT_TRUE(cluster.eventually_all_have("first"));
  std::atomic<bool> stop = false;
  std::atomic<int> written = 0;
  std::thread traffic([&] {
    while (!stop) {
      cluster.put(fmt::format("worker-{}", written % 100), kDraining);
      ++written;
    }
  });
  io::certificates::Cluster next(other_folder_.path());
  const auto read = [](const path& file) { return base::read_file(file).value(); };
  const auto write = [](const path& file, const std::string& text) {
    ASSERT_TRUE(base::write_file(file, base::as_bytes(text), base::kPrivateFileMode).ok());
  };
  const std::string both = read(cluster.certificates().folder() / io::certificates::kCaFile) +
                           read(next.folder() / io::certificates::kCaFile);
  const auto folder = [&](int node) { return cluster.options(node).certificates->path(); };
  for (int node = 1; node <= 3; ++node) write(folder(node) / io::certificates::kCaFile, both);
  for (int node = 1; node <= 3; ++node) {
    const path fresh = next.issue({kCoordinator, TestCluster::id_of(node)});
    // The key and the certificate of a running node do not match for a moment. The node then
    // continues with the previous ones.
    write(folder(node) / io::certificates::kKeyFile, read(fresh / io::certificates::kKeyFile));
    write(folder(node) / io::certificates::kCertificateFile,
          read(fresh / io::certificates::kCertificateFile));
  }
  for (int node = 1; node <= 3; ++node) {
    write(folder(node) / io::certificates::kCaFile,
          read(next.folder() / io::certificates::kCaFile));
  }
  const int before = written;
  EXPECT_TRUE(base::eventually([&] { return written > before + 10; }));
  stop = true;
  traffic.join();

  // The others accept a member that trusts only the new CA, and it accepts them.
  const int restarted = cluster.a_follower();
  cluster.stop(restarted);
  cluster.options(restarted).certificates =
      io::certificates::CredentialsFolder::open(folder(restarted), kCoordinator).value();
  cluster.put("last", kDraining);
  ASSERT_TRUE(cluster.start(restarted).ok());
  EXPECT_TRUE(cluster.eventually_all_have("last")) << log_.text();
}

}  // namespace
}  // namespace zkp::cluster::consensus::raft
