#include "statement/setup_kind.h"

#include <fmt/format.h>

namespace zkp::statement {

const char* name_of(SetupKind kind) {
  switch (kind) {
    case SetupKind::insecure:
      return "insecure";
    case SetupKind::development:
      return "development";
    case SetupKind::contributed:
      return "contributed";
    case SetupKind::verified:
      return "verified";
  }
  ZKP_ASSERT(false);
}

base::Result<SetupKind> parse_setup_kind(std::string_view text) {
  for (const SetupKind kind :
       {SetupKind::insecure, SetupKind::development, SetupKind::contributed, SetupKind::verified}) {
    if (name_of(kind) == text) return kind;
  }
  return base::Error{
      base::ErrorCode::invalid_argument,
      fmt::format("setup: want insecure, development, contributed or verified, got '{}'", text)};
}

}  // namespace zkp::statement
