#include "ceremony/beacon.h"
#include "ceremony/invitations.h"
#include "ceremony/record/limits.h"

// Reads any text as a list of invitations or of names, and as the end of a ceremony.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace zkp::ceremony;
  const std::string_view text = zkp::base::as_text({data, size});
  if (const auto invitations = parse_invitations(text); invitations.ok()) {
    for (const auto& [contributor, name] : *invitations) {
      ZKP_ASSERT(is_token(contributor) && check_contributor_name(name).ok());
    }
  }
  if (const auto names = parse_names(text); names.ok()) {
    for (const auto& name : *names) ZKP_ASSERT(!name.empty() && check_contributor_name(name).ok());
  }
  const zkp::base::Time now(std::chrono::seconds(1'800'000'000));
  if (const auto end = parse_end(text, now); end.ok()) {
    ZKP_ASSERT(*end > now && Announcement::of_drand(*end).drand_round);
  }
  return 0;
}
