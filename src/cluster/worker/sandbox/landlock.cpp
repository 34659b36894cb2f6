#include "cluster/worker/sandbox/landlock.h"

#include <fcntl.h>
#include <unistd.h>

#include <linux/landlock.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include "base/os/descriptor.h"

namespace zkp::cluster::worker {
namespace {

// These definitions are from linux/landlock.h of Linux 6.7. Debian bookworm's header lacks them.
struct Ruleset {
  std::uint64_t files, ports;  // The rights that need a rule from now on.
};
struct PortRule {
  std::uint64_t allowed, port;
};
constexpr int kPortRule = 2;                      // LANDLOCK_RULE_NET_PORT
constexpr std::uint64_t kTruncate = 1 << 14;      // LANDLOCK_ACCESS_FS_TRUNCATE
constexpr std::uint64_t kBind = 1, kConnect = 2;  // LANDLOCK_ACCESS_NET_BIND_TCP, ..._CONNECT_TCP

constexpr std::uint64_t kRead = LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR;
constexpr std::uint64_t kWrite = kRead | LANDLOCK_ACCESS_FS_WRITE_FILE |
                                 LANDLOCK_ACCESS_FS_MAKE_REG | LANDLOCK_ACCESS_FS_MAKE_DIR |
                                 LANDLOCK_ACCESS_FS_REMOVE_FILE | LANDLOCK_ACCESS_FS_REMOVE_DIR |
                                 kTruncate;

// Returns the rights that this Landlock version can revoke. seccomp blocks what later versions add.
Ruleset all_rights(long version) {
  Ruleset all{.files = LANDLOCK_ACCESS_FS_REFER - 1, .ports = 0};
  if (version >= 2) all.files |= LANDLOCK_ACCESS_FS_REFER;
  if (version >= 3) all.files |= kTruncate;
  if (version >= 4) all.ports = kBind | kConnect;
  return all;
}

void allow_path(int ruleset, std::uint64_t allowed, const std::filesystem::path& path) {
  const base::Descriptor file(::open(path.c_str(), O_PATH | O_CLOEXEC));
  struct stat status{};
  if (file.get() < 0 || ::fstat(file.get(), &status) != 0) return;
  if (!S_ISDIR(status.st_mode)) allowed &= ~LANDLOCK_ACCESS_FS_READ_DIR;
  const landlock_path_beneath_attr rule{.allowed_access = allowed, .parent_fd = file.get()};
  ::syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
}

void allow_port(int ruleset, std::uint64_t allowed, std::uint16_t port) {
  const PortRule rule{.allowed = allowed, .port = port};
  ::syscall(SYS_landlock_add_rule, ruleset, kPortRule, &rule, 0);
}

}  // namespace

Restrictions restrict_access(const AllowedPaths& access) {
  const long version =
      ::syscall(SYS_landlock_create_ruleset, nullptr, 0, LANDLOCK_CREATE_RULESET_VERSION);
  if (version < 1) return {};
  const Ruleset all = all_rights(version);
  // Kernels accept a longer structure than they know if the rest is 0.
  const base::Descriptor ruleset(
      static_cast<int>(::syscall(SYS_landlock_create_ruleset, &all, sizeof(all), 0)));
  allow_path(ruleset.get(), kWrite & all.files, access.writable);
  for (const auto& path : access.readable) allow_path(ruleset.get(), kRead, path);
  if (all.ports != 0) {
    for (const std::uint16_t port : access.connect_ports) allow_port(ruleset.get(), kConnect, port);
    allow_port(ruleset.get(), kBind, access.listen_port);
    // Port 0 is any free port. gRPC probes for IPv6 with it, and listen() picks one without bind().
    allow_port(ruleset.get(), kBind, 0);
  }
  const bool restricted = ::syscall(SYS_landlock_restrict_self, ruleset.get(), 0) == 0;
  return {.files = restricted, .ports = restricted && all.ports != 0};
}

}  // namespace zkp::cluster::worker
