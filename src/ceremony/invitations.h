#pragma once

#include <filesystem>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "base/random.h"
#include "base/result.h"

// An invitation is a random token, which allows one contribution to each circuit. The folder keeps
// only its hash, which the record calls the contributor. So the record alone says what is used.
namespace zkp::ceremony {

// Each line of this private file has a contributor, and may have the name that must be used.
inline constexpr const char* kInvitationsFile = "invitations";

// The names by their contributors. If a name is empty, its contributor chooses one.
using Invitations = std::map<std::string, std::string, std::less<>>;

// Returns whether the text has 32 hexadecimal digits, like tokens and contributors.
bool is_token(std::string_view text);
std::string contributor_of(std::string_view token);

// Fails with invalid_argument, and names the line.
base::Result<Invitations> parse_invitations(std::string_view text);
// Reads one name from each line, as a spreadsheet saves a single column. It skips empty lines, and
// the heading "Name". Fails likewise.
base::Result<std::vector<std::string>> parse_names(std::string_view text);
// A missing file has no invitations.
base::Result<Invitations> read_invitations(const std::filesystem::path& private_folder);
// Makes an invitation for each name, and returns the tokens. REQUIRES: the folder is locked.
base::Result<std::vector<std::string>> add_invitations(const std::filesystem::path& private_folder,
                                                       std::span<const std::string> names,
                                                       base::Random& random);

}  // namespace zkp::ceremony
