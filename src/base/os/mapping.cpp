// Implements MappedFile (file.h) with mmap(). WebAssembly uses mapping_wasm.cpp instead.
#include <cerrno>
#include <unistd.h>

#include <sys/mman.h>

#include "base/os/file.h"
#include "base/os/file_calls.h"
#include "base/os/mapping_end.h"

namespace zkp::base {

Result<MappedFile> MappedFile::map(const Descriptor& file, std::uint64_t size_bytes,
                                   const std::filesystem::path& path) {
  if (size_bytes == 0) return MappedFile(ByteView{});  // mmap() rejects an empty mapping.
  void* memory = ::mmap(nullptr, size_bytes, PROT_READ, MAP_PRIVATE, file.get(), 0);
  if (memory == MAP_FAILED) return file_error(path, "map", errno);
  guard_mapping_end(static_cast<const std::uint8_t*>(memory), size_bytes);
  return MappedFile(ByteView{static_cast<const std::uint8_t*>(memory), size_bytes});
}

MappedFile::~MappedFile() {
  if (bytes_.empty()) return;
  unguard_mapping_end(bytes_.data(), bytes_.size());
  ::munmap(const_cast<std::uint8_t*>(bytes_.data()), bytes_.size());
}

void MappedFile::forget(ByteView bytes) {
  if (bytes.empty()) return;
  const auto page = static_cast<std::uintptr_t>(::sysconf(_SC_PAGESIZE));
  const std::uintptr_t before = reinterpret_cast<std::uintptr_t>(bytes.data()) % page;
  auto* const from = const_cast<std::uint8_t*>(bytes.data() - before);
  ::madvise(from, before + bytes.size(), MADV_DONTNEED);
}

}  // namespace zkp::base
