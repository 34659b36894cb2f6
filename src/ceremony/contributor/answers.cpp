#include "ceremony/contributor/answers.h"

#include <algorithm>

#include "cli/output/table.h"

namespace zkp::ceremony::contributor {
namespace {

base::Error wrong_answer(const std::string& text) {
  return {base::ErrorCode::invalid_argument, "the coordinator's answer is wrong: " + text};
}

// These return null, an empty text or 0 for a member that is missing or of another type.
const nlohmann::json& member_of(const nlohmann::json& object, const char* name) {
  static const nlohmann::json kNone;
  return object.contains(name) ? object[name] : kNone;
}
std::string text_of(const nlohmann::json& object, const char* name) {
  const nlohmann::json& value = member_of(object, name);
  return value.is_string() ? cli::printable(value.get<std::string>()) : "";
}
std::uint64_t number_of(const nlohmann::json& object, const char* name,
                        std::uint64_t max = UINT64_MAX) {
  const nlohmann::json& value = member_of(object, name);
  return value.is_number_unsigned() ? std::min(value.get<std::uint64_t>(), max) : 0;
}

// `beginning` is null for the first entry, which is signed with its own key.
base::Result<Entry> signed_entry(const nlohmann::json& object, const Beginning* beginning) {
  auto entry = Entry::from_json(object);
  if (!entry.ok()) return wrong_answer(entry.error().message);
  if (beginning == nullptr) beginning = entry->as<Beginning>();
  if (beginning != nullptr && entry->is_signed_by(*beginning)) return entry;
  return wrong_answer("an entry lacks its signature. Was the ceremony begun again?");
}

}  // namespace

base::Result<CeremonyStatus> CeremonyStatus::from_json(const nlohmann::json& answer) {
  ZKP_TRY(Entry first, signed_entry(member_of(answer, "beginning"), nullptr));
  CeremonyStatus status{.first = std::move(first),
                        .needs_invitation = text_of(answer, "admission") == "invitation",
                        .is_open = text_of(answer, "admission") == "open"};
  if (answer.contains("announcement")) {
    ZKP_TRY(status.announcement, signed_entry(answer["announcement"], &status.beginning()));
    if (status.announcement->as<Announcement>() == nullptr)
      return wrong_answer("want an announcement");
  }
  return status;
}

base::Result<TurnAnswer> TurnAnswer::from_json(const nlohmann::json& answer,
                                               const Beginning& beginning) {
  constexpr std::uint64_t kMaxSeconds = 1 << 30, kMaxHeadBytes = 32 << 20;
  TurnAnswer read{.state = text_of(answer, "state"),
                  .revision = text_of(answer, "revision"),
                  .problem = text_of(answer, "problem"),
                  .name = text_of(answer, "name"),
                  .contributor = text_of(answer, "contributor"),
                  .ahead = number_of(answer, "ahead"),
                  .wait = std::chrono::seconds(number_of(answer, "wait_s", kMaxSeconds)),
                  .silence = std::chrono::seconds(
                      std::max<std::uint64_t>(number_of(answer, "silence_s", 60), 1))};
  if (read.state.empty() || read.revision.empty()) return wrong_answer("it has no state");
  if (read.state == "turn") {
    const nlohmann::json& turn = member_of(answer, "turn");
    const auto& circuits = beginning.circuits;
    const auto circuit = std::ranges::find(circuits, text_of(turn, "circuit"), &Track::name);
    read.turn = {static_cast<std::size_t>(circuit - circuits.begin()), number_of(turn, "position"),
                 number_of(turn, "head_bytes"), number_of(turn, "received_bytes")};
    if (circuit == circuits.end() || read.turn->head_bytes - 1 >= kMaxHeadBytes) {
      return wrong_answer("the turn is for no circuit of the ceremony");
    }
  }
  for (const nlohmann::json& object : member_of(answer, "entries")) {
    ZKP_TRY(Entry entry, signed_entry(object, &beginning));
    read.entries.push_back(std::move(entry));
  }
  return read;
}

}  // namespace zkp::ceremony::contributor
