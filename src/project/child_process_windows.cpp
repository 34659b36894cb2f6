#include <cerrno>

#include "base/os/file_calls.h"
#include "base/os/for_windows.h"
#include "project/child_process.h"

namespace zkp::project {
namespace {

// A program splits its command line itself. Backslashes count only before a quotation mark.
std::string command_line_of(const std::vector<std::string>& words) {
  std::string line;
  for (const std::string& word : words) {
    line += line.empty() ? "\"" : " \"";
    std::size_t backslashes = 0;
    for (const char letter : word) {
      if (letter == '"') line.append(backslashes + 1, '\\');
      backslashes = letter == '\\' ? backslashes + 1 : 0;
      line += letter;
    }
    line.append(backslashes, '\\') += '"';
  }
  return line;
}

}  // namespace

base::Result<int> run_child(const ChildProcess& child, const std::stop_token& stop) {
  const std::filesystem::path program = child.words[0];
  if (!base::are_same_name(program.extension().string(), ".exe"))  // cmd.exe would run a script.
    return base::file_error(program, "start", ENOEXEC);
  const base::Descriptor output =
      base::open_file(child.output, base::Opening::create, base::kPrivateFileMode);
  if (output.get() < 0) return base::file_error(child.output, "create", errno);
  const base::Descriptor errors =
      base::open_file(child.errors, base::Opening::create, base::kPrivateFileMode);
  if (errors.get() < 0) return base::file_error(child.errors, "create", errno);
  STARTUPINFOW streams{};
  streams.cb = sizeof streams;
  streams.dwFlags = STARTF_USESTDHANDLES;
  streams.hStdOutput = base::windows::handle_of(output.get());
  streams.hStdError = base::windows::handle_of(errors.get());
  for (const HANDLE stream : {streams.hStdOutput, streams.hStdError})
    ::SetHandleInformation(stream, HANDLE_FLAG_INHERIT, HANDLE_FLAG_INHERIT);
  std::wstring line = std::filesystem::path(command_line_of(child.words)).native();
  PROCESS_INFORMATION process{};
  if (::CreateProcessW(program.c_str(), line.data(), nullptr, nullptr, TRUE, 0, nullptr,
                       child.folder.c_str(), &streams, &process) == 0) {
    base::windows::fail_with_last_error();
    return base::file_error(program, "start", errno);
  }
  {
    const std::stop_callback kill(stop, [&] { ::TerminateProcess(process.hProcess, 1); });
    ::WaitForSingleObject(process.hProcess, INFINITE);
  }
  DWORD status = 1;
  ::GetExitCodeProcess(process.hProcess, &status);
  ::CloseHandle(process.hThread);
  ::CloseHandle(process.hProcess);
  return static_cast<int>(status);
}

}  // namespace zkp::project
