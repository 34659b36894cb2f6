#include "prover/tools/accepted_findings.h"

#include <fmt/format.h>

#include "base/json/json_text.h"
#include "base/shortened.h"

namespace zkp::prover::tools::check {

base::Result<Accepted> read_accepted(std::string_view json) {
  constexpr std::size_t kMaxQuotedBytes = 200;
  const auto malformed = [](const std::string& message) {
    return base::Error{base::ErrorCode::invalid_argument, message, base::Reason::malformed};
  };
  ZKP_TRY(const nlohmann::json document, base::parse_json(json));
  if (!document.is_object())
    return malformed(R"(want an object such as {"KIND:SIGNAL": "why it is harmless"})");
  Accepted accepted;
  for (const auto& [id, reason] : document.items()) {
    if (!id.contains(':'))
      return malformed(fmt::format("'{}' is no id of a finding, which is KIND:SIGNAL",
                                   base::shortened(id, kMaxQuotedBytes)));
    const auto* text = reason.get_ptr<const std::string*>();
    if (text == nullptr || text->find_first_not_of(" \t\r\n") == std::string::npos)
      return malformed(fmt::format("'{}' has no reason: want a string that says why it is harmless",
                                   base::shortened(id, kMaxQuotedBytes)));
    accepted[id] = *text;
  }
  return accepted;
}

}  // namespace zkp::prover::tools::check
