// Implements file_calls.h on Windows. A descriptor of the C runtime only holds a file's handle. The
// runtime's own functions cannot rename an open file, and would translate line endings.
#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <io.h>
#include <vector>

#include "base/os/file_calls.h"
#include "base/os/for_windows.h"

namespace zkp::base {
namespace {

using windows::fail_with_last_error;
using windows::full_name;
using windows::handle_of;

// As in POSIX, others may read, write, rename and remove an open file.
constexpr DWORD kShareAll = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;

// Windows counts steps of 100 ns, and began this many of them before 1970.
using FileTime = std::chrono::duration<std::int64_t, std::ratio<1, 10'000'000>>;
constexpr FileTime kUnixEpoch{116'444'736'000'000'000};

struct OpenRequest {
  DWORD access = 0, creation = OPEN_EXISTING;
  DWORD flags = FILE_FLAG_BACKUP_SEMANTICS;  // This opens folders too.
};

OpenRequest request_of(Opening opening) {
  constexpr DWORD kBoth = GENERIC_READ | GENERIC_WRITE;
  switch (opening) {
    case Opening::read:
    case Opening::read_stream:
      return {GENERIC_READ};
    case Opening::write_stream:
      return {GENERIC_WRITE};
    case Opening::create:
      return {kBoth, CREATE_NEW, FILE_ATTRIBUTE_NORMAL};
    case Opening::update:
      return {kBoth, OPEN_ALWAYS, FILE_FLAG_OPEN_REPARSE_POINT};
    case Opening::append:
      return {kBoth, OPEN_ALWAYS, FILE_ATTRIBUTE_NORMAL};
  }
  ZKP_ASSERT(false);
}

Descriptor descriptor_of(HANDLE handle) {
  if (handle == INVALID_HANDLE_VALUE) {
    fail_with_last_error();
    return Descriptor(-1);
  }
  const int number = ::_open_osfhandle(reinterpret_cast<std::intptr_t>(handle), _O_NOINHERIT);
  if (number < 0) ::CloseHandle(handle);
  return Descriptor(number);
}

Descriptor open_with(const std::filesystem::path& path, const OpenRequest& request,
                     SECURITY_ATTRIBUTES* security = nullptr) {
  return descriptor_of(::CreateFileW(full_name(path).c_str(), request.access, kShareAll, security,
                                     request.creation, request.flags, nullptr));
}

DWORD piece_of(std::size_t size) {
  return static_cast<DWORD>(std::min<std::size_t>(size, 1 << 30));
}

OVERLAPPED position_at(std::uint64_t offset) {
  OVERLAPPED position{};
  position.Offset = static_cast<DWORD>(offset);
  position.OffsetHigh = static_cast<DWORD>(offset >> 32);
  return position;
}

ssize_t read_at(int file, void* bytes, std::size_t size, OVERLAPPED* position) {
  DWORD got = 0;
  if (::ReadFile(handle_of(file), bytes, piece_of(size), &got, position) != 0) return got;
  const DWORD error = ::GetLastError();
  if (error == ERROR_HANDLE_EOF || error == ERROR_BROKEN_PIPE) return 0;
  fail_with_last_error();
  return -1;
}

// Unlike MoveFileExW(), this replaces a file that is open. It needs NTFS.
bool replace_open_file(const std::filesystem::path& from, const std::filesystem::path& to) {
  constexpr DWORD kReplaceAsInPosix = 0x3;  // REPLACE_IF_EXISTS and POSIX_SEMANTICS.
  std::error_code error;
  const std::wstring name = full_name(std::filesystem::absolute(to, error));
  const Descriptor file = open_with(from, {DELETE});
  if (error || file.get() < 0) return false;
  std::vector<FILE_RENAME_INFO> room(2 + name.size() * sizeof(wchar_t) / sizeof(FILE_RENAME_INFO));
  room[0].Flags = kReplaceAsInPosix;
  room[0].FileNameLength = static_cast<DWORD>(name.size() * sizeof(wchar_t));
  std::memcpy(reinterpret_cast<char*>(room.data()) + offsetof(FILE_RENAME_INFO, FileName),
              name.data(), room[0].FileNameLength);
  return ::SetFileInformationByHandle(handle_of(file.get()), FileRenameInfoEx, room.data(),
                                      static_cast<DWORD>(room.size() * sizeof room[0])) != 0;
}

}  // namespace

Descriptor::~Descriptor() {
  if (number_ >= 0) ::_close(number_);
}

Descriptor open_file(const std::filesystem::path& path, Opening opening, unsigned mode) {
  std::optional<windows::OwnerOnly> owner_only;
  if (mode == kPrivateFileMode && owner_only.emplace().get() == nullptr)
    return descriptor_of(INVALID_HANDLE_VALUE);
  Descriptor file = open_with(path, request_of(opening), owner_only ? owner_only->get() : nullptr);
  if (opening == Opening::append && file.get() >= 0)
    ::SetFilePointerEx(handle_of(file.get()), {}, nullptr, FILE_END);
  return file;
}

Descriptor create_nameless_file(const std::filesystem::path& /*folder*/, unsigned /*mode*/) {
  return Descriptor(-1);
}

bool name_file(const Descriptor& /*nameless*/, const std::filesystem::path& /*path*/) {
  errno = ENOSYS;
  return false;
}

Descriptor duplicate(int descriptor) { return Descriptor(::_dup(descriptor)); }

std::optional<int> descriptor_named(const std::filesystem::path& /*path*/) { return std::nullopt; }

std::optional<FileStatus> status_of(int descriptor) {
  const HANDLE handle = handle_of(descriptor);
  // Pipes and devices have no identity, so each handle counts as a file of its own.
  if (::GetFileType(handle) != FILE_TYPE_DISK)
    return FileStatus{.is_stream = true, .inode = reinterpret_cast<std::uintptr_t>(handle)};
  BY_HANDLE_FILE_INFORMATION file{};
  if (::GetFileInformationByHandle(handle, &file) == 0) {
    fail_with_last_error();
    return std::nullopt;
  }
  FILE_BASIC_INFO times{};  // File systems without such a time leave it 0.
  ::GetFileInformationByHandleEx(handle, FileBasicInfo, &times, sizeof times);
  const auto joined = [](DWORD high, DWORD low) { return std::uint64_t{high} << 32 | low; };
  const FILETIME& written = file.ftLastWriteTime;
  return FileStatus{
      .is_regular = (file.dwFileAttributes & FILE_ATTRIBUTE_DIRECTORY) == 0,
      .size_bytes = joined(file.nFileSizeHigh, file.nFileSizeLow),
      .device = file.dwVolumeSerialNumber,
      .inode = joined(file.nFileIndexHigh, file.nFileIndexLow),
      .modified = FileTime(joined(written.dwHighDateTime, written.dwLowDateTime)) - kUnixEpoch,
      .changed = std::max<FileTime>(FileTime(times.ChangeTime.QuadPart), kUnixEpoch) - kUnixEpoch};
}

std::optional<FileStatus> status_of(const std::filesystem::path& path) {
  const Descriptor file = open_with(path, {FILE_READ_ATTRIBUTES});
  return file.get() < 0 ? std::nullopt : status_of(file.get());
}

ssize_t read_some(const Descriptor& stream, std::span<std::uint8_t> out) {
  return read_at(stream.get(), out.data(), out.size(), nullptr);
}

void await_writable(const Descriptor& /*stream*/) {}  // A write always waits here.

bool seek(const Descriptor& file, std::uint64_t offset) {
  const LARGE_INTEGER position{.QuadPart = static_cast<LONGLONG>(offset)};
  return ::SetFilePointerEx(handle_of(file.get()), position, nullptr, FILE_BEGIN) != 0 ||
         fail_with_last_error();
}

bool resize(const Descriptor& file, std::uint64_t size_bytes) {
  FILE_END_OF_FILE_INFO end{{.QuadPart = static_cast<LONGLONG>(size_bytes)}};
  return ::SetFileInformationByHandle(handle_of(file.get()), FileEndOfFileInfo, &end, sizeof end) !=
             0 ||
         fail_with_last_error();
}

// Others cannot read locked bytes, so this locks one that lies beyond the end of every file.
bool try_lock(const Descriptor& file) {
  OVERLAPPED position = position_at(std::uint64_t{1} << 62);
  return ::LockFileEx(handle_of(file.get()), LOCKFILE_EXCLUSIVE_LOCK | LOCKFILE_FAIL_IMMEDIATELY, 0,
                      1, 0, &position) != 0 ||
         fail_with_last_error();
}

bool remove_name(const std::filesystem::path& path) {
  return ::DeleteFileW(full_name(path).c_str()) != 0 || fail_with_last_error();
}

bool create_private_folder(const std::filesystem::path& folder) {
  windows::OwnerOnly owner_only;
  return (owner_only.get() != nullptr &&
          ::CreateDirectoryW(full_name(folder).c_str(), owner_only.get()) != 0) ||
         fail_with_last_error();
}

// Windows cannot flush a folder. rename() asks it to write through instead.
Status sync_folder(const std::filesystem::path& /*folder*/) { return {}; }

bool is_out_of_room(int number) { return number == ENOSPC || number == EFBIG; }

void touch(const std::filesystem::path& path, std::chrono::nanoseconds age) {
  const Descriptor file = open_with(path, {FILE_WRITE_ATTRIBUTES});
  if (file.get() < 0) return;
  const auto time = std::chrono::system_clock::now().time_since_epoch() - age;
  const auto steps = (std::chrono::duration_cast<FileTime>(time) + kUnixEpoch).count();
  const FILETIME both{static_cast<DWORD>(steps), static_cast<DWORD>(steps >> 32)};
  ::SetFileTime(handle_of(file.get()), nullptr, &both, &both);
}

TemporaryPlace temporary_place() {
  std::error_code ignored;  // Creating the file reports the error.
  return {std::filesystem::temp_directory_path(ignored), "TMP"};
}

namespace posix {

ssize_t pread(int file, void* bytes, std::size_t size, std::int64_t offset) {
  OVERLAPPED position = position_at(static_cast<std::uint64_t>(offset));
  return read_at(file, bytes, size, &position);
}

ssize_t write(int file, const void* bytes, std::size_t size) {
  DWORD written = 0;
  if (::WriteFile(handle_of(file), bytes, piece_of(size), &written, nullptr) != 0) return written;
  fail_with_last_error();
  return -1;
}

int fsync(int file) {
  return ::FlushFileBuffers(handle_of(file)) != 0 || fail_with_last_error() ? 0 : -1;
}

int rename(const char* from, const char* to) {
  constexpr DWORD kFlags = MOVEFILE_REPLACE_EXISTING | MOVEFILE_WRITE_THROUGH;
  if (::MoveFileExW(full_name(from).c_str(), full_name(to).c_str(), kFlags) != 0) return 0;
  fail_with_last_error();
  const int first_error = errno;
  if (replace_open_file(from, to)) return 0;
  errno = first_error;
  return -1;
}

int link(const char* from, const char* to) {
  return ::CreateHardLinkW(full_name(to).c_str(), full_name(from).c_str(), nullptr) != 0 ||
                 fail_with_last_error()
             ? 0
             : -1;
}

}  // namespace posix
}  // namespace zkp::base
