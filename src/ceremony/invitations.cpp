#include "ceremony/invitations.h"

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
  if (!text.ok() || !files::is_encoded_text(base::as_bytes(*text))) return text;
  std::string utf8;
  ZKP_CHECK(files::convert_to_utf8(base::as_bytes(*text), [&](base::ByteView piece) {
    utf8 += base::as_text(piece);
    return base::Status();
  }));
  return utf8;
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
    const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    const std::string_view line = base::trimmed(text.substr(0, end));
    text.remove_prefix(std::min(text.size(), end + (text.substr(end, 2) == "\r\n" ? 2 : 1)));
    if (line.empty() || line.starts_with('#')) continue;
    const std::string_view contributor = line.substr(0, line.find_first_of(" \t"));
    const std::string_view name = base::trimmed(line.substr(contributor.size()));
    const base::Status fits = is_token(contributor)
                                  ? check_contributor_name(name)
                                  : base::Error{base::ErrorCode::invalid_argument,
                                                "want 32 hexadecimal digits at its start"};
    if (!fits.ok()) {
      return base::Error{fits.error().code,
                         fmt::format("line {}: {}", number, fits.error().message)};
    }
    invitations.emplace(contributor, name);
  }
  return invitations;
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
