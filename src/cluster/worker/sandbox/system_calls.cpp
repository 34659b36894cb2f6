#include "cluster/worker/sandbox/system_calls.h"

#include <array>
#include <cerrno>
#include <cstdint>
#include <fcntl.h>
#include <memory>
#include <sched.h>
#include <seccomp.h>
#include <unistd.h>

#include <netinet/in.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>

namespace zkp::cluster::worker {
namespace {

// These calls are allowed with any arguments. Each stays within the process, uses an open
// descriptor, or has its path or port checked by Landlock.
constexpr int kHarmless[] = {
    // These manage memory.
    SCMP_SYS(brk), SCMP_SYS(munmap), SCMP_SYS(mremap), SCMP_SYS(madvise),
    // These handle threads, signals and exiting.
    SCMP_SYS(futex), SCMP_SYS(membarrier), SCMP_SYS(rseq), SCMP_SYS(set_robust_list),
    SCMP_SYS(sched_yield), SCMP_SYS(sched_getaffinity), SCMP_SYS(sched_getparam),
    SCMP_SYS(sched_getscheduler), SCMP_SYS(gettid), SCMP_SYS(getpid), SCMP_SYS(sigaltstack),
    SCMP_SYS(rt_sigaction), SCMP_SYS(rt_sigprocmask), SCMP_SYS(rt_sigreturn),
    SCMP_SYS(rt_sigtimedwait), SCMP_SYS(restart_syscall), SCMP_SYS(exit), SCMP_SYS(exit_group),
    // These read the time, and facts about the machine and the user.
    SCMP_SYS(clock_gettime), SCMP_SYS(clock_getres), SCMP_SYS(clock_nanosleep), SCMP_SYS(nanosleep),
    SCMP_SYS(gettimeofday), SCMP_SYS(time), SCMP_SYS(getrandom), SCMP_SYS(getrusage),
    SCMP_SYS(getcpu), SCMP_SYS(sysinfo), SCMP_SYS(uname), SCMP_SYS(getuid), SCMP_SYS(geteuid),
    SCMP_SYS(getgid), SCMP_SYS(getegid),
    // These work on files.
    SCMP_SYS(openat), SCMP_SYS(close), SCMP_SYS(read), SCMP_SYS(readv), SCMP_SYS(pread64),
    SCMP_SYS(write), SCMP_SYS(writev), SCMP_SYS(pwrite64), SCMP_SYS(lseek), SCMP_SYS(fsync),
    SCMP_SYS(ftruncate), SCMP_SYS(flock), SCMP_SYS(fstat), SCMP_SYS(newfstatat), SCMP_SYS(statx),
    SCMP_SYS(statfs), SCMP_SYS(access), SCMP_SYS(faccessat), SCMP_SYS(readlink),
    SCMP_SYS(readlinkat), SCMP_SYS(getcwd), SCMP_SYS(getdents64), SCMP_SYS(mkdir),
    SCMP_SYS(mkdirat), SCMP_SYS(rename), SCMP_SYS(renameat), SCMP_SYS(unlink), SCMP_SYS(unlinkat),
    SCMP_SYS(rmdir),
    // Libraries that were built for an older glibc, such as conda's libstdc++, use these instead.
    SCMP_SYS(stat), SCMP_SYS(lstat),
    // These wait for events.
    SCMP_SYS(epoll_create1), SCMP_SYS(epoll_ctl), SCMP_SYS(epoll_wait), SCMP_SYS(epoll_pwait),
    SCMP_SYS(poll), SCMP_SYS(ppoll), SCMP_SYS(eventfd2), SCMP_SYS(pipe2), SCMP_SYS(timerfd_create),
    SCMP_SYS(timerfd_settime),
    // These work on sockets.
    SCMP_SYS(connect), SCMP_SYS(bind), SCMP_SYS(listen), SCMP_SYS(accept), SCMP_SYS(accept4),
    SCMP_SYS(getsockname), SCMP_SYS(getpeername), SCMP_SYS(getsockopt), SCMP_SYS(setsockopt),
    SCMP_SYS(shutdown), SCMP_SYS(recvfrom), SCMP_SYS(recvmsg)};

class Filter {
 public:
  Filter() : context_(seccomp_init(SCMP_ACT_ERRNO(ENOSYS)), &seccomp_release) {}

  // Allows a call whose arguments satisfy all conditions. Each argument has one condition at most.
  template <class... Conditions>
  void allow(int call, Conditions... conditions) {
    const std::array<scmp_arg_cmp, sizeof...(conditions)> all{conditions...};
    seccomp_rule_add_array(context_.get(), SCMP_ACT_ALLOW, call, sizeof...(conditions), all.data());
  }
  bool load() { return seccomp_load(context_.get()) == 0; }

 private:
  std::unique_ptr<void, decltype(&seccomp_release)> context_;
};

scmp_arg_cmp arg_equals(unsigned argument, int value) {
  return {argument, SCMP_CMP_EQ, static_cast<unsigned>(value), 0};
}
// Matches if the bits of the argument that `mask` selects equal `value`.
scmp_arg_cmp arg_bits(unsigned argument, std::uint64_t mask, std::uint64_t value) {
  return {argument, SCMP_CMP_MASKED_EQ, mask, value};
}

constexpr std::uint64_t kSocketType = 0xf;  // The other bits are SOCK_CLOEXEC and SOCK_NONBLOCK.

void allow_sockets(Filter& filter, int type, int protocol) {
  for (const int family : {AF_INET, AF_INET6}) {
    // IPPROTO_MPTCP stays forbidden, because Landlock does not check its ports.
    for (const int allowed : {0, protocol}) {
      filter.allow(SCMP_SYS(socket), arg_equals(0, family),
                   arg_bits(1, kSocketType, static_cast<unsigned>(type)), arg_equals(2, allowed));
    }
  }
}

}  // namespace

bool restrict_system_calls(const SystemCalls& allowed) {
  Filter filter;
  for (const int call : kHarmless) filter.allow(call);
  // No memory may become executable, so only the program's own code can run.
  filter.allow(SCMP_SYS(mmap), arg_bits(2, PROT_EXEC, 0));
  filter.allow(SCMP_SYS(mprotect), arg_bits(2, PROT_EXEC, 0));
  // Allow threads, but not processes. clone3 stays forbidden, as a filter cannot see its flags.
  filter.allow(SCMP_SYS(clone), arg_bits(0, CLONE_THREAD, CLONE_THREAD));
  filter.allow(SCMP_SYS(tgkill), arg_equals(0, getpid()));
  filter.allow(SCMP_SYS(setpriority), arg_equals(0, PRIO_PROCESS),
               arg_equals(1, 0));  // 0 is the calling thread.
  filter.allow(SCMP_SYS(prctl), arg_equals(0, PR_SET_NAME));
  filter.allow(SCMP_SYS(prlimit64), arg_equals(0, 0),
               arg_equals(2, 0));                       // A limit may be read, but not set.
  filter.allow(SCMP_SYS(utimensat), arg_equals(1, 0));  // Only an open file may be touched.
  // F_SETOWN, which can send signals, and TIOCSTI, which types into a terminal, stay forbidden.
  for (const int command : {F_DUPFD, F_DUPFD_CLOEXEC, F_GETFD, F_SETFD, F_GETFL, F_SETFL}) {
    filter.allow(SCMP_SYS(fcntl), arg_equals(1, command));
  }
  for (const int request : {FIONBIO, FIONREAD})
    filter.allow(SCMP_SYS(ioctl), arg_equals(1, request));

  allow_sockets(filter, SOCK_STREAM, IPPROTO_TCP);
  if (allowed.udp) {
    allow_sockets(filter, SOCK_DGRAM, IPPROTO_UDP);
    filter.allow(SCMP_SYS(sendmmsg), arg_bits(3, MSG_FASTOPEN, 0));
  }
  // libcurl's resolver wakes its caller through a socket pair, which cannot connect to anything.
  filter.allow(SCMP_SYS(socketpair), arg_equals(0, AF_UNIX),
               arg_bits(1, kSocketType, static_cast<unsigned>(SOCK_STREAM)));
  // TCP Fast Open is forbidden, because it connects without connect(), unnoticed by Landlock.
  filter.allow(SCMP_SYS(sendto), arg_bits(3, MSG_FASTOPEN, 0));
  filter.allow(SCMP_SYS(sendmsg), arg_bits(2, MSG_FASTOPEN, 0));
  return filter.load();
}

}  // namespace zkp::cluster::worker
