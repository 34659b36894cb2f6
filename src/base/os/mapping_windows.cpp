// Implements MappedFile (file.h) with a view of the file.
#include <cerrno>

#include "base/os/file.h"
#include "base/os/file_calls.h"
#include "base/os/for_windows.h"

namespace zkp::base {

Result<MappedFile> MappedFile::map(const Descriptor& file, std::uint64_t size_bytes,
                                   const std::filesystem::path& path) {
  if (size_bytes == 0) return MappedFile(ByteView{});  // Windows rejects an empty mapping.
  const HANDLE mapping =
      ::CreateFileMappingW(windows::handle_of(file.get()), nullptr, PAGE_READONLY, 0, 0, nullptr);
  const void* const view =
      mapping == nullptr ? nullptr : ::MapViewOfFile(mapping, FILE_MAP_READ, 0, 0, size_bytes);
  if (view == nullptr) windows::fail_with_last_error();
  if (mapping != nullptr) ::CloseHandle(mapping);  // The view keeps the mapping.
  if (view == nullptr) return file_error(path, "map", errno);
  return MappedFile(ByteView{static_cast<const std::uint8_t*>(view), size_bytes});
}

MappedFile::~MappedFile() {
  if (!bytes_.empty()) ::UnmapViewOfFile(bytes_.data());
}

// Unlocking pages that are not locked removes them from the working set.
void MappedFile::evict(ByteView bytes) {
  if (!bytes.empty()) ::VirtualUnlock(const_cast<std::uint8_t*>(bytes.data()), bytes.size());
}

}  // namespace zkp::base
