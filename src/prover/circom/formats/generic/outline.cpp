#include "prover/circom/formats/generic/outline.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "prover/circom/formats/generic/container.h"

namespace zkp::prover::circom {
namespace {

std::string protocol_of(std::uint32_t id) {
  if (id == kGroth16Key) return "groth16";
  if (id == kPlonkKey) return "plonk";
  return id == kFflonkKey ? "fflonk" : fmt::format("unknown ({})", id);
}

}  // namespace

base::Result<Outline> outline_of(base::ByteView file) {
  constexpr std::size_t kHeadBytes = 12;  // The file and each section have a head of this size.
  constexpr std::uint32_t kMaxListed = 1024;
  if (file.size() < kHeadBytes) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("file has {} bytes, want at least {}", file.size(), kHeadBytes)};
  }
  const auto count = base::load_le<std::uint32_t>(&file[8]);
  if (count > kMaxListed) {
    return base::Error{base::ErrorCode::invalid_argument,
                       fmt::format("file has {} sections, want at most {}", count, kMaxListed)};
  }
  Outline outline;
  outline.magic = base::to_string(file.first(4));
  outline.version = base::load_le<std::uint32_t>(&file[4]);
  std::size_t at = kHeadBytes;
  while (outline.sections.size() < count && file.size() - at >= kHeadBytes) {
    Outline::Section section{.id = base::load_le<std::uint32_t>(&file[at]),
                             .offset = at,
                             .size_bytes = base::load_le<std::uint64_t>(&file[at + 4]),
                             .fault = {}};
    at += kHeadBytes;
    const std::size_t left = file.size() - at;
    if (section.size_bytes > left) {
      section.fault = fmt::format("section {} has {} bytes left of the file, want {}", section.id,
                                  left, section.size_bytes);
    } else if (std::ranges::count(outline.sections, section.id, &Outline::Section::id) > 0) {
      section.fault = fmt::format("section {} comes twice", section.id);
    } else if (outline.magic == "zkey" && section.id == 1 && section.size_bytes >= 4) {
      outline.protocol = protocol_of(base::load_le<std::uint32_t>(&file[at]));
    }
    at += std::min<std::uint64_t>(section.size_bytes, left);
    if (outline.fault.empty()) outline.fault = section.fault;
    outline.sections.push_back(std::move(section));
  }
  if (outline.fault.empty() && outline.sections.size() < count &&
      // An .r1cs may count a section of labels that it lacks.
      !Container::parse(file, kR1csFile).ok()) {
    outline.fault =
        fmt::format("file ends after {} sections, want {}", outline.sections.size(), count);
  }
  std::ranges::sort(outline.sections, {}, [](const Outline::Section& section) {
    return std::pair(section.id, section.offset);
  });
  return outline;
}

}  // namespace zkp::prover::circom
