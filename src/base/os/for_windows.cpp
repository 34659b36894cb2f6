#include "base/os/for_windows.h"

#include <array>
#include <cerrno>
#include <io.h>
#include <sddl.h>

namespace zkp::base::windows {
namespace {

int errno_of(DWORD error) {
  switch (error) {
    case ERROR_FILE_NOT_FOUND:
    case ERROR_PATH_NOT_FOUND:
    case ERROR_INVALID_NAME:
    case ERROR_BAD_PATHNAME:
    case ERROR_INVALID_DRIVE:
    case ERROR_BAD_NETPATH:
    case ERROR_BAD_NET_NAME:
      return ENOENT;
    case ERROR_DIRECTORY:
      return ENOTDIR;
    case ERROR_FILE_EXISTS:
    case ERROR_ALREADY_EXISTS:
      return EEXIST;
    case ERROR_ACCESS_DENIED:
    case ERROR_PRIVILEGE_NOT_HELD:
      return EACCES;
    case ERROR_WRITE_PROTECT:
      return EROFS;
    case ERROR_SHARING_VIOLATION:
    case ERROR_USER_MAPPED_FILE:
      return EBUSY;
    case ERROR_LOCK_VIOLATION:
      return EWOULDBLOCK;
    case ERROR_DISK_FULL:
    case ERROR_HANDLE_DISK_FULL:
    case ERROR_DISK_QUOTA_EXCEEDED:
      return ENOSPC;
    case ERROR_FILE_TOO_LARGE:
      return EFBIG;
    case ERROR_NOT_ENOUGH_MEMORY:
    case ERROR_OUTOFMEMORY:
    case ERROR_COMMITMENT_LIMIT:
      return ENOMEM;
    case ERROR_FILENAME_EXCED_RANGE:
      return ENAMETOOLONG;
    case ERROR_TOO_MANY_OPEN_FILES:
      return EMFILE;
    case ERROR_NOT_SAME_DEVICE:
      return EXDEV;
    case ERROR_BROKEN_PIPE:
    case ERROR_NO_DATA:
      return EPIPE;
    case ERROR_INVALID_HANDLE:
      return EBADF;
    default:
      return EIO;
  }
}

// The library stays loaded after FreeLibrary(), because its threads may still run.
[[gnu::constructor]] void stay_loaded() {
  HMODULE self = nullptr;
  ::GetModuleHandleExW(GET_MODULE_HANDLE_EX_FLAG_PIN | GET_MODULE_HANDLE_EX_FLAG_FROM_ADDRESS,
                       reinterpret_cast<LPCWSTR>(&stay_loaded), &self);
}

}  // namespace

HANDLE handle_of(int descriptor) { return reinterpret_cast<HANDLE>(::_get_osfhandle(descriptor)); }

bool fail_with_last_error() {
  errno = errno_of(::GetLastError());
  return false;
}

OwnerOnly::OwnerOnly() {
  struct {
    TOKEN_USER token;
    std::array<BYTE, SECURITY_MAX_SID_SIZE> room;
  } user{};
  DWORD size = 0;
  wchar_t* name = nullptr;
  if (::GetTokenInformation(::GetCurrentProcessToken(), TokenUser, &user, sizeof user, &size) ==
          0 ||
      ::ConvertSidToStringSidW(user.token.User.Sid, &name) == 0) {
    return;
  }
  // The list inherits nothing (P). It allows (A) all access (FA), also to a folder's files (OICI).
  const std::wstring list = L"D:P(A;OICI;FA;;;" + std::wstring(name) + L")";
  ::LocalFree(name);
  ::ConvertStringSecurityDescriptorToSecurityDescriptorW(
      list.c_str(), SDDL_REVISION_1, &attributes_.lpSecurityDescriptor, nullptr);
}

}  // namespace zkp::base::windows
