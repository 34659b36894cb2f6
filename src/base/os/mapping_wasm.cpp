// WebAssembly cannot map a file, so MappedFile reads all of it.
#include <cerrno>
#include <cstdlib>
#include <unistd.h>

#include <fmt/format.h>

#include "base/os/file.h"
#include "base/os/file_calls.h"
#include "base/os/host.h"
#include "base/size.h"

namespace zkp::base {

Result<MappedFile> MappedFile::map(const Descriptor& file, std::uint64_t size_bytes,
                                   const std::filesystem::path& path) {
  constexpr std::size_t kAlignment = 4096;
  if (size_bytes == 0) return MappedFile(ByteView{});
  void* memory = nullptr;
  if (size_bytes > SIZE_MAX || ::posix_memalign(&memory, kAlignment, to_size(size_bytes)) != 0) {
    return Error{ErrorCode::resource_exhausted,
                 fmt::format("{}: cannot read its {} bytes: {}", path.string(), size_bytes,
                             host::kOutOfMemory)};
  }
  const std::span room(static_cast<std::uint8_t*>(memory), to_size(size_bytes));
  MappedFile mapped(room);
  for (std::size_t done = 0; done < room.size();) {
    const ssize_t got = ::pread(file.get(), &room[done], room.size() - done, done);
    if (got <= 0) return file_error(path, "read", got < 0 ? errno : ENODATA);
    done += got;
  }
  return mapped;
}

MappedFile::~MappedFile() { std::free(const_cast<std::uint8_t*>(bytes_.data())); }

void MappedFile::evict(ByteView /*bytes*/) {}

}  // namespace zkp::base
