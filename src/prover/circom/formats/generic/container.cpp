#include "prover/circom/formats/generic/container.h"

#include <algorithm>
#include <cstring>
#include <string>

#include <fmt/format.h>

#include "base/size.h"

namespace zkp::prover::circom {
namespace {

using base::Error;
using base::Reason;

constexpr std::size_t kFileHeaderBytes = 12;     // magic, version, number of sections
constexpr std::size_t kSectionHeaderBytes = 12;  // id, size
// The formats define at most 15 sections. The limit keeps the linear search in find() cheap.
constexpr std::uint32_t kMaxSections = 64;
constexpr const char* kIncomplete = "it is incomplete, so download or make it again";

base::Status check_file_header(base::ByteView file, const FileKind& kind) {
  if (file.size() < kFileHeaderBytes) {
    return fault_in(
        kind.subject, Reason::damaged_file,
        fmt::format("file has {} bytes, want at least {}", file.size(), kFileHeaderBytes));
  }
  if (base::as_text(file.first(4)) != kind.magic) {
    return fault_in(kind.subject, Reason::wrong_file,
                    fmt::format("not such a file: does not begin with \"{}\"", kind.magic));
  }
  if (const auto version = base::load_le<std::uint32_t>(&file[4]);
      version == 0 || version > kind.version) {
    return fault_in(kind.subject, Reason::malformed,
                    fmt::format("file has version {}, want {}", version, kind.version));
  }
  if (const auto count = base::load_le<std::uint32_t>(&file[8]); count > kMaxSections) {
    return fault_in(kind.subject, Reason::malformed,
                    fmt::format("file has {} sections, want at most {}", count, kMaxSections));
  }
  return {};
}

std::string title_of_protocol(std::uint32_t id) {
  if (id == kGroth16Key) return "Groth16";
  if (id == kPlonkKey) return "PLONK";
  return id == kFflonkKey ? "FFLONK" : fmt::format("protocol {}", id);
}

}  // namespace

base::ByteView section_so_far(base::ByteView file, std::uint32_t id) {
  base::ByteView rest = file.subspan(std::min(kFileHeaderBytes, file.size()));
  for (std::uint32_t i = 0; i < kMaxSections && rest.size() >= kSectionHeaderBytes; ++i) {
    const base::ByteView content = rest.subspan(kSectionHeaderBytes);
    const auto size = static_cast<std::size_t>(
        std::min<std::uint64_t>(base::load_le<std::uint64_t>(&rest[4]), content.size()));
    if (base::load_le<std::uint32_t>(rest.data()) == id) return content.first(size);
    rest = content.subspan(size);
  }
  return {};
}

base::Result<Container> Container::parse(base::ByteView file, const FileKind& kind) {
  ZKP_CHECK(check_file_header(file, kind));
  const auto count = base::load_le<std::uint32_t>(&file[8]);
  base::ByteView rest = file.subspan(kFileHeaderBytes);
  Container container(kind);
  for (std::uint32_t i = 0; i < count; ++i) {
    // The compiler called "noname" counts an .r1cs's section of labels, but does not write it.
    const bool lacks_labels =
        kind.magic == kR1csFile.magic && count == 3 && container.has(1) && container.has(2);
    if (rest.empty() && lacks_labels) break;
    if (rest.size() < kSectionHeaderBytes) {
      return container.error(fmt::format("file ends after {} sections, want {}: {}",
                                         container.sections_.size(), count, kIncomplete),
                             Reason::damaged_file);
    }
    const auto id = base::load_le<std::uint32_t>(rest.data());
    const auto size = base::load_le<std::uint64_t>(rest.data() + 4);
    rest = rest.subspan(kSectionHeaderBytes);
    if (size > rest.size()) {
      return container.error(fmt::format("section {} has {} bytes left of the file, want {}: {}",
                                         id, rest.size(), size, kIncomplete),
                             Reason::damaged_file);
    }
    if (container.has(id) && id == 0 && size == 0) {
      return container.error(fmt::format("file has zeros in place of sections: {}", kIncomplete),
                             Reason::damaged_file);
    }
    if (container.has(id)) return container.error(fmt::format("section {} comes twice", id));
    container.sections_.push_back({id, rest.first(base::to_size(size))});
    rest = rest.subspan(base::to_size(size));
  }
  return container;  // Like snarkjs, this ignores what follows the last section.
}

const Container::Section* Container::find(std::uint32_t id) const {
  const auto found = std::ranges::find(sections_, id, &Section::id);
  return found == sections_.end() ? nullptr : &*found;
}

base::Result<base::ByteView> Container::section(std::uint32_t id) const {
  const Section* section = find(id);
  if (section == nullptr) return error(fmt::format("section {} is missing", id));
  return section->bytes;
}

base::Result<base::ByteView> Container::section(std::uint32_t id, std::uint64_t size_bytes) const {
  ZKP_TRY(const base::ByteView bytes, section(id));
  if (bytes.size() != size_bytes) {
    return error(fmt::format("section {} has {} bytes, want {}", id, bytes.size(), size_bytes));
  }
  return bytes;
}

Error Container::error(std::string_view message, Reason reason) const {
  return fault_in(kind_.subject, reason, message);
}

std::size_t ContainerWriter::file_size(std::span<const std::size_t> section_sizes) {
  std::size_t size = kFileHeaderBytes;
  for (const std::size_t section : section_sizes) size += kSectionHeaderBytes + section;
  return size;
}

ContainerWriter::ContainerWriter(std::span<std::uint8_t> out, const FileKind& kind,
                                 std::uint32_t section_count)
    : out_(out), section_end_(kFileHeaderBytes) {
  write(base::as_bytes(kind.magic));
  write_u32(kind.version);
  write_u32(section_count);
}

void ContainerWriter::begin_section(std::uint32_t id, std::size_t size_bytes) {
  ZKP_ASSERT(position_ == section_end_);
  write_u32(id);
  write_u64(size_bytes);
  section_end_ = position_ + size_bytes;
}

void ContainerWriter::write(base::ByteView bytes) {
  ZKP_ASSERT(bytes.size() <= out_.size() - position_);
  if (!bytes.empty()) std::memcpy(out_.data() + position_, bytes.data(), bytes.size());
  position_ += bytes.size();
}

base::Result<std::uint32_t> zkey_protocol(const Container& file) {
  ZKP_TRY(const base::ByteView section, file.section(1, sizeof(std::uint32_t)));
  return base::load_le<std::uint32_t>(section.data());
}

base::Status check_zkey_protocol(const Container& file, std::uint32_t wanted) {
  ZKP_TRY(const std::uint32_t id, zkey_protocol(file));
  if (id == wanted) return {};
  return file.error(fmt::format("want a key for {}, got one for {}", title_of_protocol(wanted),
                                title_of_protocol(id)),
                    base::Reason::wrong_file);
}

}  // namespace zkp::prover::circom
