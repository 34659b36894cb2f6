#include "base/json/json_text.h"
#include "ceremony/contributor/answers.h"
#include "ceremony/contributor/remote.h"
#include "ceremony/invitations.h"

// Reads any text as a link, and as both answers of a coordinator.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp;
  const std::string_view text = base::as_text({data, size});
  const auto link = ceremony::contributor::CeremonyLink::parse(text);
  ZKP_ASSERT(!link.ok() || (!link->url.contains('#') &&
                            (link->token.empty() || ceremony::is_token(link->token))));
  const auto json = base::parse_json(text);
  if (!json.ok()) return 0;
  static_cast<void>(ceremony::contributor::CeremonyStatus::from_json(*json));
  const ceremony::Beginning beginning{.public_key = std::string(64, '1'),
                                      .circuits = {{.name = "vote"}}};
  const auto answer = ceremony::contributor::TurnAnswer::from_json(*json, beginning);
  ZKP_ASSERT(!answer.ok() || !answer->turn || answer->turn->circuit == 0);
  return 0;
}
