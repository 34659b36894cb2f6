#include "files/held_file.h"

#include <algorithm>

#include "base/os/file.h"
#include "base/os/resources.h"
#include "files/about_file.h"
#include "files/unpack.h"

namespace zkp::files {

base::Result<std::span<std::uint8_t>> HeldFile::allocate(std::uint64_t size_bytes) {
  if (size_bytes == 0) return std::span<std::uint8_t>();
  if (size_bytes > base::usable_resources().memory_bytes) {
    return base::Error{base::ErrorCode::resource_exhausted,
                       "the file is larger than the memory of this process"};
  }
  ZKP_TRY(base::Pages pages, base::Pages::reserve(size_bytes, "the file"));
  const std::span<std::uint8_t> room(pages.data(), pages.size_bytes());
  memory_ = std::move(pages);
  return room;
}

base::Status HeldFile::unpack_as(Kind wanted) {
  // The content may take a quarter of the memory, as a growing buffer needs up to 3 times as much.
  const std::uint64_t max_bytes =
      std::min(max_bytes_of(wanted), base::usable_resources().memory_bytes / 4);
  const auto keep = [&](const Producer& produce) -> base::Result<base::ByteView> {
    ZKP_TRY(auto content, collect_in_memory(produce));
    bytes_ = content.reveal();
    memory_ = std::move(content);
    return bytes_;
  };
  return about(subject_of(wanted), unpack(bytes_, {wanted, max_bytes}, keep));
}

base::Result<HeldFile> HeldFile::read(const std::filesystem::path& path, Kind wanted) {
  ZKP_TRY(const base::File file, about(subject_of(wanted), base::File::open(path)));
  HeldFile held;
  ZKP_TRY_FILE(const auto room, path.string(), held.allocate(file.size_bytes()));
  ZKP_TRY(const std::size_t size_bytes, about(subject_of(wanted), file.read(0, room)));
  held.bytes_ = room.first(size_bytes);
  const base::Status unpacked = held.unpack_as(wanted);
  if (!unpacked.ok()) return about_file(path.string(), unpacked.error());
  return held;
}

base::Result<HeldFile> HeldFile::copy(base::ByteView file, Kind wanted) {
  ZKP_TRY(HeldFile held, borrow(file, wanted));
  if (!std::holds_alternative<std::monostate>(held.memory_)) return held;
  ZKP_TRY(const auto room, held.allocate(file.size()));
  std::ranges::copy(file, room.begin());
  held.bytes_ = room;
  return held;
}

base::Result<HeldFile> HeldFile::borrow(base::ByteView file, Kind wanted) {
  HeldFile held;
  held.bytes_ = file;
  ZKP_CHECK(held.unpack_as(wanted));
  return held;
}

}  // namespace zkp::files
