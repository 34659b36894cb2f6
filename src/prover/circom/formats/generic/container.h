#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "base/assert.h"
#include "base/bytes.h"
#include "base/result.h"

// The container format of .r1cs, .wtns, .zkey and .ptau files. All numbers are little-endian:
//   magic (4 bytes), version u32, number of sections u32
//   then for each section: id u32, size u64, `size` bytes
// The readers of these formats take the bytes of the whole file, and check every size against its
// length before they allocate memory. They fail with invalid_argument, and the message has the
// section's number, the expected value and the actual value.
namespace zkp::prover::circom {

// The magic bytes of a format, and the version that is written. Earlier versions are read too.
struct FileKind {
  std::string_view magic;  // The magic has 4 characters.
  std::uint32_t version;
  base::Subject subject;  // Errors name this kind of file.
};
inline constexpr FileKind kR1csFile = {"r1cs", 1, base::Subject::r1cs};
inline constexpr FileKind kWtnsFile = {"wtns", 2, base::Subject::wtns};
inline constexpr FileKind kZkeyFile = {"zkey", 1, base::Subject::zkey};
inline constexpr FileKind kPtauFile = {"ptau", 1, base::Subject::ptau};

// The sections of a file, which may be in any order. It holds views into the file's bytes.
class Container {
 public:
  // Returns an error for a different format or version, sizes that do not match the file, and
  // duplicate section ids.
  static base::Result<Container> parse(base::ByteView file, const FileKind& kind);
  // Returns a container that only words the errors of a file in another format.
  static Container without_sections(const FileKind& kind) { return Container(kind); }

  [[nodiscard]] bool has(std::uint32_t id) const { return find(id) != nullptr; }
  // Returns the section, or an error if it is missing.
  [[nodiscard]] base::Result<base::ByteView> section(std::uint32_t id) const;
  // Returns a section, or an error if it is missing or does not have exactly this size.
  [[nodiscard]] base::Result<base::ByteView> section(std::uint32_t id,
                                                     std::uint64_t size_bytes) const;

  // Prefixes a message with the format: "section 4 ..." becomes "zkey: section 4 ...".
  [[nodiscard]] base::Error error(std::string_view message,
                                  base::Reason reason = base::Reason::malformed) const;

 private:
  struct Section {
    std::uint32_t id;
    base::ByteView bytes;
  };

  explicit Container(const FileKind& kind) : kind_(kind) {}
  [[nodiscard]] const Section* find(std::uint32_t id) const;

  FileKind kind_;
  std::vector<Section> sections_;
};

// Returns as much of a section as the file has, which is nothing if there is no such section. Unlike
// Container, it accepts a file that ends too early.
base::ByteView section_so_far(base::ByteView file, std::uint32_t id);

// Writes a file from front to back into memory of exactly its size. A growing buffer would leave
// copies of secrets in freed memory.
class ContainerWriter {
 public:
  static std::size_t file_size(std::span<const std::size_t> section_sizes);

  ContainerWriter(std::span<std::uint8_t> out, const FileKind& kind, std::uint32_t section_count);
  ~ContainerWriter() { ZKP_ASSERT(position_ == out_.size()); }
  ContainerWriter(const ContainerWriter&) = delete;
  ContainerWriter& operator=(const ContainerWriter&) = delete;

  // REQUIRES: the previous section was written completely.
  void begin_section(std::uint32_t id, std::size_t size_bytes);

  void write(base::ByteView bytes);
  void write_u32(std::uint32_t value) { write_number(value); }
  void write_u64(std::uint64_t value) { write_number(value); }

 private:
  template <class T>
  void write_number(T value) {
    ZKP_ASSERT(sizeof(T) <= out_.size() - position_);
    base::store_le(out_.data() + position_, value);
    position_ += sizeof(T);
  }

  std::span<std::uint8_t> out_;
  std::size_t position_ = 0;
  std::size_t section_end_;
};

// Section 1 of a .zkey names its proof system.

inline constexpr std::uint32_t kGroth16Key = 1, kPlonkKey = 2, kFflonkKey = 10;

base::Result<std::uint32_t> zkey_protocol(const Container& file);
// Fails unless the key is for the proof system `wanted`. The error names both systems.
base::Status check_zkey_protocol(const Container& file, std::uint32_t wanted);

}  // namespace zkp::prover::circom
