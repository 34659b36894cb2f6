#include "cluster/worker/sandbox/sandbox.h"

#include <csignal>
#include <functional>
#include <future>
#include <semaphore>
#include <thread>
#include <unistd.h>

#include <arpa/inet.h>
#include <gmock/gmock.h>
#include <netinet/in.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include "base/os/file.h"
#include "base/os/folder.h"
#include "base/os/new_file.h"
#include "base/os/test_files.h"
#include "base/test_timeout.h"
#include "cluster/worker/sandbox/landlock.h"
#include "test/escape/attempts.h"

namespace zkp::cluster::worker {
namespace {

// Stands for another program on this machine, which listens on its own port.
class Server {
 public:
  Server() {
    socklen_t size = sizeof(place_);
    auto* const place = reinterpret_cast<sockaddr*>(&place_);
    EXPECT_EQ(::bind(socket_.get(), place, size), 0);
    EXPECT_EQ(::listen(socket_.get(), 16), 0);
    EXPECT_EQ(::getsockname(socket_.get(), place, &size), 0);
    address_ = "127.0.0.1:" + std::to_string(ntohs(place_.sin_port));
  }
  [[nodiscard]] const std::string& address() const { return address_; }
  [[nodiscard]] bool accepts_connections() const {
    const base::Descriptor client(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    return ::connect(client.get(), reinterpret_cast<const sockaddr*>(&place_), sizeof(place_)) == 0;
  }

 private:
  base::Descriptor socket_{::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  sockaddr_in place_{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  std::string address_;
};

// Starts an idle process, which stands for any other process of this user.
class Process {
 public:
  Process() : id_(::fork()) {
    if (id_ != 0) return;
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    while (true) ::pause();
  }
  ~Process() {
    ::kill(id_, SIGKILL);
    ::waitpid(id_, nullptr, 0);
  }
  [[nodiscard]] pid_t id() const { return id_; }

 private:
  const pid_t id_;
};

class SandboxTest : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(base::write_file(file_, {}).ok());
    std::thread([this] {
      ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);  // Otherwise, only root could use Landlock.
      landlock_ = restrict_access({});
    }).join();
  }
  // Calls `run` on a new thread inside the sandbox.
  void run_in_sandbox(const std::function<void()>& run) {
    std::thread([&] {
      const auto entered = enter_sandbox(needs());
      ASSERT_TRUE(entered.ok()) << entered.error().message;
      run();
    }).join();
  }
  [[nodiscard]] Needs needs() const {
    return {.folder = worker_,
            .readable = {readable_},
            .peers = {coordinator_.address()},
            .listen = "127.0.0.1:8100"};
  }
  [[nodiscard]] test::escape::Targets targets() const {
    return {
        .folder = worker_, .file = file_, .process = process_.id(), .servers = {server_.address()}};
  }

  const Process process_;
  const Server coordinator_, server_;
  const base::TemporaryFolder folder_;
  const std::filesystem::path worker_ = folder_.path() / "worker", file_ = folder_.path() / "file",
                              readable_ = folder_.path() / "certificates";
  Restrictions landlock_;  // The restrictions that this kernel supports.
};

TEST_F(SandboxTest, NothingElseIsWithinReach) {
  if (!landlock_.ports) GTEST_SKIP() << "this kernel is older than Linux 6.7, or has no Landlock";
  run_in_sandbox([&] { EXPECT_THAT(escape(targets()), testing::IsEmpty()); });
}

#ifdef SYS_stat  // ARM64 has only the newer calls.
TEST_F(SandboxTest, LibrariesMayUseTheOlderCallsForFiles) {
  run_in_sandbox([&] {
    struct stat status{};
    for (const int call : {SYS_stat, SYS_lstat})
      EXPECT_EQ(::syscall(call, worker_.c_str(), &status), 0);
  });
}
#endif

// Shows that these attempts can succeed. The remaining attempts need root.
TEST_F(SandboxTest, MuchIsWithinReachWithoutIt) {
  std::filesystem::create_directory(worker_);
  const auto successes = escape(targets());
  for (const char* what : {"read /etc/passwd",
                           "list /",
                           "list /proc",
                           "read a file of the same user",
                           "read it through a symbolic link",
                           "read it through a hard link",
                           "write it",
                           "truncate it",
                           "change its mode",
                           "change its owner",
                           "move it",
                           "create a file beside the folder",
                           "create a file in /tmp",
                           "read the environment of another process",
                           "start a process",
                           "start a program",
                           "run new machine code",
                           "signal another process",
                           "slow down another process",
                           "allow core dumps",
                           "open a Unix socket",
                           "open a netlink socket",
                           "listen on another port"}) {
    EXPECT_THAT(successes, testing::Contains(what));
  }
  for (const char* how : {"", " with Fast Open", " with UDP"}) {
    EXPECT_THAT(successes, testing::Contains("reach " + server_.address() + how));
  }
}

TEST_F(SandboxTest, WhatTheProcessNeedsIsWithinReach) {
  std::filesystem::create_directory(readable_);
  ASSERT_TRUE(base::write_file(readable_ / "node.crt", base::as_bytes("old")).ok());
  run_in_sandbox([&] {
    EXPECT_TRUE(base::make_folder(worker_ / "results").ok());
    EXPECT_TRUE(base::write_file(worker_ / "results/1", base::as_bytes("1")).ok());
    EXPECT_EQ(base::read_file(worker_ / "results/1").value(), "1");
    EXPECT_TRUE(base::remove_file(worker_ / "results/1").ok());
    EXPECT_FALSE(base::write_file(readable_ / "node.crt", {}).ok());
    EXPECT_TRUE(coordinator_.accepts_connections());
    EXPECT_FALSE(server_.accepts_connections() && landlock_.ports);
    const Server own;  // The constructor checks that listening works.
    std::thread([&] { EXPECT_EQ(base::read_file(readable_ / "node.crt").value(), "old"); }).join();
  });
}

class SandboxWatchTest : public SandboxTest {
 protected:
  void SetUp() override {
    SandboxTest::SetUp();
    if (!landlock_.files) GTEST_SKIP() << "this kernel has no Landlock";
    std::filesystem::create_directory(readable_);
    update_volume("..1");
    std::filesystem::create_symlink("..data/key", volume_ / "key");
    std::filesystem::create_symlink("..data/key", readable_ / "key");
  }
  // Updates two volumes as Kubernetes does. One is allowed as a folder, and of the other one file.
  void update_volume(const char* version) const {
    for (const auto& volume : {volume_, readable_}) {
      std::filesystem::create_directories(volume / version);
      ASSERT_TRUE(base::write_file(volume / version / "key", base::as_bytes(version)).ok());
      std::filesystem::create_symlink(version, volume / "..next");
      std::filesystem::rename(volume / "..next", volume / "..data");
    }
  }
  void replace_folder(const std::filesystem::path& folder) const {
    std::filesystem::rename(folder, folder.native() + ".old");
    std::filesystem::create_directory(folder);
  }
  // Returns the file that a thread in the sandbox loses after `change`. The watch looks at the
  // volumes first, and at the worker's folder last.
  std::filesystem::path lost_after(const std::function<void()>& change) {
    Needs all = needs();
    all.readable = {volume_ / "key", readable_, file_};
    std::promise<std::filesystem::path> lost;
    std::binary_semaphore watching(0), changed(0);
    std::filesystem::path found;
    std::jthread confined([&] {
      EXPECT_TRUE(enter_sandbox(all).ok());
      const std::jthread watch = watch_sandbox(
          all, [&](const auto& file) { lost.set_value(file); }, std::chrono::milliseconds(1));
      watching.release();
      changed.acquire();
      auto future = lost.get_future();
      if (future.wait_for(base::kTestTimeout) == std::future_status::ready) found = future.get();
      const auto key = base::read_file(readable_ / "key");
      key_ = key.ok() ? *key : "";
    });
    watching.acquire();
    change();
    changed.release();
    confined.join();
    return found;
  }

  const std::filesystem::path volume_ = folder_.path() / "volume";
  std::string key_;  // What the thread in the sandbox has read in the end.
};

TEST_F(SandboxWatchTest, NoticesAReplacedFolder) {
  EXPECT_EQ(lost_after([&] { replace_folder(readable_); }), readable_);
}

TEST_F(SandboxWatchTest, NoticesAReplacedFile) {
  EXPECT_EQ(lost_after([&] { EXPECT_TRUE(base::write_file(file_, {}).ok()); }), file_);
}

TEST_F(SandboxWatchTest, NoticesTheLossOfItsOwnFolder) {
  EXPECT_EQ(lost_after([&] { replace_folder(worker_); }), worker_);
  EXPECT_EQ(lost_after([&] { std::filesystem::remove(worker_); }), worker_);
}

TEST_F(SandboxWatchTest, AnUpdateOfAKubernetesVolumeLosesNothing) {
  const auto change = [&] {
    update_volume("..2");
    replace_folder(worker_);
  };
  EXPECT_EQ(lost_after(change), worker_);
  EXPECT_EQ(key_, "..2");
}

TEST_F(SandboxTest, KnowsWhichAddressesItAllows) {
  const std::string port = coordinator_.address().substr(coordinator_.address().rfind(':'));
  EXPECT_TRUE(allows(needs(), "10.0.0.1" + port));
  EXPECT_TRUE(allows(needs(), "[::1]" + port));
  EXPECT_FALSE(allows(needs(), server_.address()));
  EXPECT_FALSE(allows(needs(), "coordinator-2" + port));  // Name servers are unreachable.
  EXPECT_TRUE(allows({.peers = {"coordinator-1:9090"}}, "coordinator-2:9090"));
}

TEST_F(SandboxTest, NamesNeedNameServers) {
  std::thread([&] {
    EXPECT_TRUE(
        enter_sandbox({.folder = worker_, .peers = {"coordinator-1:9090"}, .listen = "127.0.0.1:0"})
            .ok());
    EXPECT_TRUE(base::read_file("/etc/hosts").ok());
    EXPECT_GE(base::Descriptor(::socket(AF_INET, SOCK_DGRAM, 0)).get(), 0);
    EXPECT_EQ(base::read_file("/etc/passwd").ok(), !landlock_.files);
  }).join();
}

TEST_F(SandboxTest, RejectsMalformedAddresses) {
  for (const char* address : {"", "host", ":1", "host:", "host:65536", "host:1x"}) {
    std::thread([&] {
      const auto entered =
          enter_sandbox({.folder = worker_, .peers = {address}, .listen = "127.0.0.1:0"});
      ASSERT_FALSE(entered.ok());
      EXPECT_EQ(entered.error().message, "expected HOST:PORT, got '" + std::string(address) + "'");
    }).join();
  }
}

TEST_F(SandboxTest, OtherThreadsMustNotStayFree) {
  std::binary_semaphore over(0);
  const std::jthread other([&] { over.acquire(); });
  const auto entered = enter_sandbox(needs());
  over.release();
  ASSERT_FALSE(entered.ok());
  EXPECT_EQ(entered.error().code, base::ErrorCode::internal);
  EXPECT_THAT(entered.error().message, testing::HasSubstr("expected a process with one thread"));
}

}  // namespace
}  // namespace zkp::cluster::worker
