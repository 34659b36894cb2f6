#include "cluster/worker/sandbox/sandbox.h"

#include <algorithm>
#include <array>
#include <fcntl.h>
#include <iterator>
#include <unistd.h>

#include <fmt/format.h>
#include <openssl/crypto.h>
#include <sys/prctl.h>
#include <sys/stat.h>

#include "base/log/log.h"
#include "base/os/folder.h"
#include "base/pause.h"
#include "base/text/host.h"
#include "cluster/worker/sandbox/landlock.h"
#include "cluster/worker/sandbox/system_calls.h"

namespace zkp::cluster::worker {
namespace {

using std::filesystem::path;

base::Result<base::HostPort> read_endpoint(const std::string& address) {
  const std::size_t start = address.rfind('/') + 1;  // gRPC also takes dns:///HOST:PORT.
  auto endpoint = base::parse_host_port(std::string_view(address).substr(start));
  if (!endpoint) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("expected HOST:PORT, got '{}'", address)};
  }
  endpoint->is_name |= start > 0;
  return *std::move(endpoint);
}

base::Status check_threads() {
  std::error_code hidden;
  const std::filesystem::directory_iterator threads("/proc/self/task", hidden);
  const auto count = std::distance(begin(threads), end(threads));
  if (::gettid() != ::getpid() || count <= 1) return {};
  return base::Error{base::ErrorCode::internal,
                     fmt::format("sandbox: expected a process with one thread, got {}", count)};
}

// The C library and gRPC read these files while the process runs.
constexpr std::array kReadByLibraries{"/sys/devices/system/cpu/online",
                                      "/proc/sys/vm/overcommit_memory"};

// The resolvers of gRPC and the C library read these files.
constexpr std::array kReadByResolvers{"/etc/hosts", "/etc/resolv.conf", "/etc/nsswitch.conf",
                                      "/etc/host.conf"};

// Returns 0 if the file can be opened, and errno otherwise.
int try_to_read(const path& file) {
  const int descriptor = ::open(file.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  return descriptor < 0 ? errno : ::close(descriptor);
}

// Kubernetes makes each file of a volume a link through "..data", which it swaps for an update.
bool is_file_of_volume(const path& file) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(file, error)) return false;
  for (path folder = std::filesystem::canonical(file, error); folder.has_relative_path();) {
    folder = folder.parent_path();
    if (std::filesystem::is_symlink(folder / "..data", error)) return true;
  }
  return false;
}

using Identity = std::pair<dev_t, ino_t>;
Identity identity_of(const path& file) {
  struct stat status{};
  if (::stat(file.c_str(), &status) != 0) return {};
  return {status.st_dev, status.st_ino};
}

struct Watched {
  path file;
  Identity identity;
  bool is_writable;
};

// A restart would not cure wrong permissions of the same file. A missing file may be about to come
// back, but only a new process can create its folder again.
bool is_lost(const Watched& watched) {
  const int error = try_to_read(watched.file);
  if (error == ENOENT) return watched.is_writable;
  return error == EACCES && identity_of(watched.file) != watched.identity;
}

std::vector<path> files_for_names() {
  std::vector<path> files;
  for (const char* name : kReadByResolvers) {
    std::error_code missing;
    const path file = std::filesystem::canonical(name, missing);
    if (missing) continue;
    // systemd-resolved and NetworkManager replace their file, so its folder is allowed.
    files.push_back(file.parent_path() == "/etc" ? file : file.parent_path());
  }
  return files;
}

}  // namespace

base::Status enter_sandbox(const Needs& needs) {
  ZKP_CHECK(check_threads());
  ZKP_TRY(const base::HostPort listen, read_endpoint(needs.listen));
  bool has_names = listen.is_name;
  AllowedPaths access{.writable = needs.folder, .readable = {}, .listen_port = listen.port};
  std::ranges::copy(kReadByLibraries, std::back_inserter(access.readable));
  std::ranges::copy(needs.readable, std::back_inserter(access.readable));
  for (const std::string& peer : needs.peers) {
    ZKP_TRY(const base::HostPort endpoint, read_endpoint(peer));
    access.connect_ports.push_back(endpoint.port);
    has_names |= endpoint.is_name;
  }
  if (has_names) std::ranges::copy(files_for_names(), std::back_inserter(access.readable));
  ZKP_CHECK(base::make_folder(needs.folder));
  // OpenSSL reads its configuration only once, and may load modules that the configuration names.
  OPENSSL_init_crypto(OPENSSL_INIT_LOAD_CONFIG, nullptr);

  // From here on, the process cannot start a program with more rights, such as sudo.
  ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  const Restrictions restrictions = restrict_access(access);
  const bool has_filter = restrict_system_calls({.udp = has_names});
  if (!restrictions.files) {
    base::log_warning(
        "Sandbox: this kernel, or the container's seccomp profile, has no Landlock. This process "
        "can use all files that its user can use");
  }
  if (!restrictions.ports) {
    base::log_warning(
        "Sandbox: Landlock cannot restrict ports here (it needs Linux 6.7). Only systemd, the "
        "container's network or a firewall restrict the connections of this process");
  }
  if (!has_filter) {
    base::log_warning("Sandbox: this kernel has no seccomp filters. All system calls are allowed");
  }
  return {};
}

std::jthread watch_sandbox(const Needs& needs, std::function<void(const path& file)> on_lost,
                           std::chrono::milliseconds interval) {
  std::vector<path> files(kReadByResolvers.begin(), kReadByResolvers.end());
  std::ranges::remove_copy_if(needs.readable, std::back_inserter(files), is_file_of_volume);
  files.push_back(needs.folder);
  std::vector<Watched> watched;
  for (const path& file : files) {
    if (try_to_read(file) != 0) continue;
    watched.push_back({file, identity_of(file), file == needs.folder});
  }
  return std::jthread(
      [watched, interval, on_lost = std::move(on_lost)](const std::stop_token& stop) {
        while (base::pause(interval, stop)) {
          const auto lost = std::ranges::find_if(watched, is_lost);
          if (lost != watched.end()) return on_lost(lost->file);
        }
      });
}

bool allows(const Needs& needs, const std::string& address) {
  const auto wanted = read_endpoint(address);
  bool has_port = false, has_names = false;
  for (const std::string& peer : needs.peers) {
    const auto endpoint = read_endpoint(peer);
    if (!endpoint.ok()) continue;
    has_port |= wanted.ok() && endpoint->port == wanted->port;
    has_names |= endpoint->is_name;
  }
  return has_port && (has_names || !wanted->is_name);
}

}  // namespace zkp::cluster::worker
