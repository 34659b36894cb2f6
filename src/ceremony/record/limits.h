#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/result.h"

// The limits of a hosted ceremony, which docs/guides/ceremony.md lists, and the checks of texts.
namespace zkp::ceremony {

inline constexpr std::size_t kMaxCircuits = 256;
// A key has room for this many contributions with the longest names.
inline constexpr std::size_t kMaxContributionsPerFile = 20'000;
inline constexpr std::size_t kMaxEntries = 100'000, kMaxInvitations = 100'000;
inline constexpr std::uint64_t kMaxRecordBytes = 128 << 20, kMaxEntryBytes = 256 << 10;
inline constexpr std::uint64_t kMaxFileBytes = std::uint64_t{1} << 40;
inline constexpr std::size_t kMaxTitleBytes = 200, kMaxDescriptionBytes = 2000;

// These fail with invalid_argument. A text must be one line of UTF-8, without characters that
// change the direction of the text around it. `what` names it in the error.
base::Status check_text(std::string_view text, std::size_t max_bytes, std::string_view what);
// A contributor's name must also fit into a .zkey. It may be empty.
base::Status check_contributor_name(std::string_view name);
// Removes the invisible marks of direction that come with a name from a chat or an address book.
std::string without_direction_marks(std::string name);
// The name of a circuit becomes a part of files' names and of URLs.
base::Status check_circuit_name(std::string_view name);

// Returns whether a file of the public folder may have this name.
bool is_public_file_name(std::string_view name);

}  // namespace zkp::ceremony
