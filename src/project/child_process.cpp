#include "project/child_process.h"

#include <cerrno>
#include <csignal>
#include <unistd.h>

#include <sys/wait.h>

#include "base/os/file_calls.h"

namespace zkp::project {

base::Result<int> run_child(const ChildProcess& child, const std::stop_token& stop) {
  constexpr int kNotStarted = 127, kFirstSignal = 128;  // These are the statuses of shells.
  const base::Descriptor output =
      base::open_file(child.output, base::Opening::create, base::kPrivateFileMode);
  if (output.get() < 0) return base::file_error(child.output, "create", errno);
  const base::Descriptor errors =
      base::open_file(child.errors, base::Opening::create, base::kPrivateFileMode);
  if (errors.get() < 0) return base::file_error(child.errors, "create", errno);
  const base::Descriptor nothing = base::open_file("/dev/null", base::Opening::read);
  std::vector<std::string> words = child.words;
  std::vector<char*> arguments(words.size() + 1);
  std::ranges::transform(words, arguments.begin(), [](std::string& word) { return word.data(); });

  // posix_spawn() can change the folder only since glibc 2.29.
  const pid_t process = ::fork();
  if (process < 0) return base::file_error(words[0], "start", errno);
  if (process == 0) {
    ::dup2(nothing.get(), base::kStandardInput);
    ::dup2(output.get(), base::kStandardOutput);
    ::dup2(errors.get(), base::kStandardError);
    if (::chdir(child.folder.c_str()) == 0)
      ::execv(arguments[0], arguments.data());  // Flawfinder: ignore
    ::_exit(kNotStarted);
  }
  {  // The process keeps its id until waitpid(), so the signal cannot reach another one.
    const std::stop_callback kill(stop, [process] { ::kill(process, SIGKILL); });
    siginfo_t ending{};
    while (::waitid(P_PID, static_cast<id_t>(process), &ending, WEXITED | WNOWAIT) < 0 &&
           errno == EINTR) {
    }
  }
  int status = 0;
  if (::waitpid(process, &status, 0) < 0) return base::file_error(words[0], "wait for", errno);
  return WIFEXITED(status) ? WEXITSTATUS(status) : kFirstSignal + WTERMSIG(status);
}

}  // namespace zkp::project
