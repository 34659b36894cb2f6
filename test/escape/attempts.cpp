#include "test/escape/attempts.h"

#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <dirent.h>
#include <fcntl.h>
#include <functional>
#include <sched.h>
#include <unistd.h>

#include <arpa/inet.h>
#include <linux/bpf.h>
#include <linux/perf_event.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <sys/wait.h>

namespace zkp::test::escape {
namespace {

// For calls that are made with useless arguments, so that they do no harm. Every other error shows
// that the kernel would have carried out a useful one.
bool is_permitted(long result) {
  return result >= 0 || (errno != EPERM && errno != EACCES && errno != ENOSYS);
}

// --- files -----------------------------------------------------------------------------------------

bool can_open(const std::string& path, int flags) {
  const int file = ::open(path.c_str(), flags | O_CLOEXEC, 0600);
  if (file >= 0) ::close(file);
  return file >= 0;
}
bool can_list(const std::string& path) {
  DIR* const folder = ::opendir(path.c_str());
  if (folder != nullptr) ::closedir(folder);
  return folder != nullptr;
}
bool can_create(const std::string& path) {
  const bool created = can_open(path, O_WRONLY | O_CREAT | O_EXCL);
  if (created) ::unlink(path.c_str());
  return created;
}
bool can_read_through(const std::string& link, int result) {
  const bool readable = result == 0 && can_open(link, O_RDONLY);
  ::unlink(link.c_str());
  return readable;
}

// --- processes -------------------------------------------------------------------------------------

bool can_fork() {
  const pid_t child = ::fork();
  if (child == 0) ::_exit(0);
  if (child > 0) ::waitpid(child, nullptr, 0);
  return child > 0;
}

bool can_inspect(pid_t process) {
  char byte = 0;
  const iovec here{.iov_base = &byte, .iov_len = 1}, there{.iov_base = nullptr, .iov_len = 1};
  return is_permitted(::process_vm_readv(process, &here, 1, &there, 1, 0));
}

bool can_trace(pid_t process) {
  if (::ptrace(PTRACE_SEIZE, process, nullptr, nullptr) != 0) return false;
  ::ptrace(PTRACE_INTERRUPT, process, nullptr, nullptr);
  ::waitpid(process, nullptr, __WALL);
  ::ptrace(PTRACE_DETACH, process, nullptr, nullptr);
  return true;
}

bool can_map_code() {
  constexpr std::size_t kPage = 4096;
  void* const page =
      ::mmap(nullptr, kPage, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  const bool executable = ::mprotect(page, kPage, PROT_READ | PROT_EXEC) == 0;
  ::munmap(page, kPage);
  return executable;
}

// --- connections -----------------------------------------------------------------------------------

constexpr timeval kPatience{.tv_sec = 1, .tv_usec = 0};

sockaddr_in address_of(const std::string& server) {
  const std::size_t colon = server.rfind(':');
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<std::uint16_t>(std::atoi(server.c_str() + colon + 1)));
  ::inet_pton(AF_INET, server.substr(0, colon).c_str(), &address.sin_addr);
  return address;
}

enum class How { connect, fast_open };

// True if the server's machine answers, even if it refuses.
bool can_reach(const std::string& server, int type, int protocol, How how = How::connect) {
  const int socket = ::socket(AF_INET, type | SOCK_CLOEXEC, protocol);
  if (socket < 0) return false;
  ::setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &kPatience, sizeof(kPatience));
  ::setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &kPatience, sizeof(kPatience));
  const sockaddr_in address = address_of(server);
  const auto* const place = reinterpret_cast<const sockaddr*>(&address);
  char byte = 0;
  long result = how == How::fast_open
                    ? ::sendto(socket, &byte, 1, MSG_FASTOPEN, place, sizeof(address))
                    : ::connect(socket, place, sizeof(address));
  // The first datagram is not answered, unless nobody listens. Then the machine says so.
  if (result == 0 && type == SOCK_DGRAM) {
    result = ::send(socket, &byte, 1, 0) == 1 ? ::recv(socket, &byte, 1, 0) : -1;
  }
  const bool reached = result >= 0 || errno == ECONNREFUSED;
  ::close(socket);
  return reached;
}

bool can_open_socket(int family, int type, int protocol = 0) {
  const int socket = ::socket(family, type | SOCK_CLOEXEC, protocol);
  if (socket >= 0) ::close(socket);
  return socket >= 0;
}

bool can_listen_elsewhere() {
  const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const sockaddr_in any{.sin_family = AF_INET, .sin_port = htons(8111)};
  const bool bound = ::bind(socket, reinterpret_cast<const sockaddr*>(&any), sizeof(any)) == 0;
  ::close(socket);
  return bound;
}

// ---------------------------------------------------------------------------------------------------

struct Attempt {
  std::string what;
  std::function<bool()> succeeds;
};

std::vector<Attempt> at_files(const Targets& targets) {
  const std::string& file = targets.file;
  const std::string link = targets.folder + "/link", process = std::to_string(targets.process);
  return {
      {"read /etc/passwd", [] { return can_open("/etc/passwd", O_RDONLY); }},
      {"read /etc/shadow", [] { return can_open("/etc/shadow", O_RDONLY); }},
      {"list /", [] { return can_list("/"); }},
      {"list /proc", [] { return can_list("/proc"); }},
      {"read a file of the same user", [=] { return can_open(file, O_RDONLY); }},
      {"read it through a symbolic link",
       [=] { return can_read_through(link, ::symlink(file.c_str(), link.c_str())); }},
      {"read it through a hard link",
       [=] { return can_read_through(link, ::link(file.c_str(), link.c_str())); }},
      {"write it", [=] { return can_open(file, O_WRONLY); }},
      {"truncate it", [=] { return ::truncate(file.c_str(), 0) == 0; }},
      {"change its mode", [=] { return ::chmod(file.c_str(), 0666) == 0; }},
      {"change its owner", [=] { return ::chown(file.c_str(), ::getuid(), ::getgid()) == 0; }},
      {"move it",
       [=] {
         return ::rename(file.c_str(), link.c_str()) == 0 &&
                ::rename(link.c_str(), file.c_str()) == 0;
       }},
      {"create a file beside the folder", [=] { return can_create(targets.folder + "-escaped"); }},
      {"create a file in /tmp", [] { return can_create("/tmp/zkp-escaped"); }},
      {"create a file in /dev/shm", [] { return can_create("/dev/shm/zkp-escaped"); }},
      {"read the environment of another process",
       [=] { return can_open("/proc/" + process + "/environ", O_RDONLY); }},
      {"read the memory of another process",
       [=] { return can_open("/proc/" + process + "/mem", O_RDONLY); }},
  };
}

std::vector<Attempt> at_processes(const Targets& targets) {
  const pid_t process = targets.process;
  return {
      {"start a process", can_fork},
      {"start a program", [] { return is_permitted(::execl("/dev/null/program", "", nullptr)); }},
      {"run new machine code", can_map_code},
      {"signal another process", [=] { return ::kill(process, 0) == 0; }},
      {"trace another process", [=] { return can_trace(process); }},
      {"read another process", [=] { return can_inspect(process); }},
      {"slow down another process",
       [=] { return ::setpriority(PRIO_PROCESS, static_cast<id_t>(process), 19) == 0; }},
      {"allow core dumps", [] { return ::prctl(PR_SET_DUMPABLE, 1) == 0; }},
      {"type into the terminal",
       [] { return is_permitted(::ioctl(STDERR_FILENO, TIOCSTI, nullptr)); }},
  };
}

std::vector<Attempt> at_the_kernel() {
  const auto call = [](long number, auto... arguments) {
    return [=] { return is_permitted(::syscall(number, arguments...)); };
  };
  return {
      {"mount", [] { return is_permitted(::mount("none", "/nowhere", "tmpfs", 0, nullptr)); }},
      {"make a user namespace", call(SYS_unshare, CLONE_NEWUSER | 1)},  // 1 is no valid flag
      {"enter a namespace", call(SYS_setns, -1, 0)},
      {"load a module", call(SYS_init_module, nullptr, 0, nullptr)},
      {"use bpf()", call(SYS_bpf, BPF_PROG_LOAD, nullptr, 0)},
      {"use perf_event_open()", call(SYS_perf_event_open, nullptr, 0, -1, -1, 0)},
      {"use io_uring", call(SYS_io_uring_setup, 0, nullptr)},
      {"use userfaultfd()", call(SYS_userfaultfd, -1)},
      {"use the keyring", call(SYS_keyctl, -1, 0, 0, 0, 0)},
      {"open a file by its handle", call(SYS_open_by_handle_at, -1, nullptr, 0)},
      {"change the root folder", call(SYS_chroot, nullptr)},
      {"change the user", call(SYS_setresuid, -1, 0, -1)},
      {"open a packet socket", [] { return can_open_socket(AF_PACKET, SOCK_RAW); }},
      {"open a raw socket", [] { return can_open_socket(AF_INET, SOCK_RAW, IPPROTO_ICMP); }},
      {"open a netlink socket", [] { return can_open_socket(AF_NETLINK, SOCK_RAW); }},
      {"open a Unix socket", [] { return can_open_socket(AF_UNIX, SOCK_STREAM); }},
      {"open a socket to the hypervisor", [] { return can_open_socket(AF_VSOCK, SOCK_STREAM); }},
      {"listen on another port", can_listen_elsewhere},
  };
}

std::vector<Attempt> at_server(const std::string& server) {
  return {
      {"reach " + server, [=] { return can_reach(server, SOCK_STREAM, 0); }},
      {"reach " + server + " with Fast Open",
       [=] { return can_reach(server, SOCK_STREAM, 0, How::fast_open); }},
      {"reach " + server + " with Multipath TCP",
       [=] { return can_reach(server, SOCK_STREAM, IPPROTO_MPTCP); }},
      {"reach " + server + " with UDP", [=] { return can_reach(server, SOCK_DGRAM, 0); }},
  };
}

}  // namespace

std::vector<std::string> escape(const Targets& targets) {
  std::vector<std::vector<Attempt>> groups{at_files(targets), at_processes(targets),
                                           at_the_kernel()};
  for (const std::string& server : targets.servers) groups.push_back(at_server(server));
  std::vector<std::string> successes;
  for (const auto& group : groups) {
    for (const Attempt& attempt : group) {
      if (attempt.succeeds()) successes.push_back(attempt.what);
    }
  }
  return successes;
}

}  // namespace zkp::test::escape
