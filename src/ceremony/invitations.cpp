#include "ceremony/invitations.h"

#include <boost/algorithm/string/erase.hpp>
#include <boost/algorithm/string/replace.hpp>
#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/os/new_file.h"
#include "base/text/strings.h"
#include "ceremony/record/limits.h"
#include "files/text_encoding.h"

namespace zkp::ceremony {
namespace {

constexpr std::size_t kTokenDigits = 32;

// People revoke an invitation with their editor, which may save the file in any encoding.
base::Result<std::string> read_invitations_text(const std::filesystem::path& path) {
  auto text = base::read_file(path);
  if (!text.ok() && text.error().code == base::ErrorCode::not_found) return std::string();
  if (!text.ok()) return text;
  ZKP_TRY(const auto utf8, files::to_utf8(base::as_bytes(*text)));
  return base::to_string(utf8.reveal());
}

std::string_view take_line(std::string_view& text) {
  const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
  const std::string_view line = base::trimmed(text.substr(0, end));
  text.remove_prefix(std::min(text.size(), end + (text.substr(end, 2) == "\r\n" ? 2 : 1)));
  return line;
}

base::Error in_line(std::size_t number, const base::Error& error) {
  return {error.code, fmt::format("line {}: {}", number, error.message)};
}

// Returns the only cell of a row. Spreadsheets add separators for empty cells, and write a quotation
// mark twice within a quoted cell.
base::Result<std::string> name_in_row(std::string_view row) {
  constexpr std::string_view kSeparators = ",;\t";
  row = row.substr(0, row.find_last_not_of(",;\t ") + 1);
  const bool is_quoted = row.size() >= 2 && row.starts_with('"') && row.ends_with('"');
  std::string name(is_quoted ? row.substr(1, row.size() - 2) : row);
  const bool has_more_cells =
      is_quoted ? boost::algorithm::erase_all_copy(name, "\"\"").contains('"')
                : name.starts_with('"') || name.find_first_of(kSeparators) != name.npos;
  if (has_more_cells) {
    return base::Error{
        base::ErrorCode::invalid_argument,
        "want only a name, because all of it is published. Remove the other columns, "
        "and put a name with a comma or a semicolon between quotation marks"};
  }
  if (is_quoted) boost::algorithm::replace_all(name, "\"\"", "\"");
  name = std::string(base::trimmed(without_direction_marks(name)));
  ZKP_CHECK(check_contributor_name(name));
  return name;
}

}  // namespace

bool is_token(std::string_view text) {
  return text.size() == kTokenDigits && text.find_first_not_of("0123456789abcdef") == text.npos;
}

std::string contributor_of(std::string_view token) {
  return base::to_hex(base::sha256(base::as_bytes(token))).substr(0, kTokenDigits);
}

base::Result<Invitations> parse_invitations(std::string_view text) {
  Invitations invitations;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::string_view line = take_line(text);
    if (line.empty() || line.starts_with('#')) continue;
    const std::string_view contributor = line.substr(0, line.find_first_of(" \t"));
    const std::string_view name = base::trimmed(line.substr(contributor.size()));
    const base::Status fits = is_token(contributor)
                                  ? check_contributor_name(name)
                                  : base::Error{base::ErrorCode::invalid_argument,
                                                "want 32 hexadecimal digits at its start"};
    if (!fits.ok()) return in_line(number, fits.error());
    invitations.emplace(contributor, name);
  }
  return invitations;
}

base::Result<std::vector<std::string>> parse_names(std::string_view text) {
  const auto no_name = [](std::size_t number, const char* why) {
    return in_line(number, {base::ErrorCode::invalid_argument, why});
  };
  std::vector<std::string> names;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::string_view row = take_line(text);
    if (number == 1 && row.size() <= 5 && row.starts_with("sep=")) continue;  // Excel's separator.
    if (row.starts_with('#') || row.starts_with("```"))
      return no_name(number,
                     "this looks like no name. Remove it, or put it between quotation marks");
    auto name = name_in_row(row);
    if (!name.ok()) return in_line(number, name.error());
    const bool is_heading =
        base::equal_without_case(*name, "name") || base::equal_without_case(*name, "names");
    if (is_heading && !names.empty())
      return no_name(number, "this is a heading, so remove what is above it");
    if (!name->empty() && !is_heading) names.push_back(*std::move(name));
  }
  if (names.empty()) return base::Error{base::ErrorCode::invalid_argument, "it has no names"};
  return names;
}

base::Result<Invitations> read_invitations(const std::filesystem::path& private_folder) {
  const std::filesystem::path path = private_folder / kInvitationsFile;
  ZKP_TRY(const std::string text, read_invitations_text(path));
  auto invitations = parse_invitations(text);
  if (invitations.ok()) return invitations;
  return base::Error{invitations.error().code, path.string() + ": " + invitations.error().message};
}

base::Result<std::vector<std::string>> add_invitations(const std::filesystem::path& private_folder,
                                                       std::span<const std::string> names,
                                                       base::Random& random) {
  ZKP_TRY(const Invitations old, read_invitations(private_folder));
  if (old.size() + names.size() > kMaxInvitations) {
    return base::Error{base::ErrorCode::too_large,
                       fmt::format("that would be {} invitations, want at most {}",
                                   old.size() + names.size(), kMaxInvitations)};
  }
  const std::filesystem::path path = private_folder / kInvitationsFile;
  ZKP_TRY(std::string text, read_invitations_text(path));
  if (!text.empty() && !text.ends_with('\n')) text += '\n';
  std::vector<std::string> tokens;
  for (const std::string& name : names) {
    ZKP_CHECK(check_contributor_name(name));
    tokens.push_back(base::random_id(random));
    text += fmt::format("{}{}{}\n", contributor_of(tokens.back()), name.empty() ? "" : " ", name);
  }
  ZKP_CHECK(base::write_file(path, base::as_bytes(text), base::kPrivateFileMode));
  return tokens;
}

}  // namespace zkp::ceremony
