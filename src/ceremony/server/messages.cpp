#include "ceremony/server/messages.h"

#include <fmt/format.h>

#include "base/json/json_text.h"
#include "ceremony/record/limits.h"

namespace zkp::ceremony::server {
namespace {

using Answer = nlohmann::ordered_json;

constexpr std::array kStateNames = {"waiting", "turn", "checking", "done", "closed"};

std::int64_t whole_seconds(base::Duration time) {
  return std::max<std::int64_t>(std::chrono::ceil<std::chrono::seconds>(time).count(), 0);
}

}  // namespace

base::Result<VisitRequest> VisitRequest::parse(std::string_view json) {
  ZKP_TRY(const nlohmann::json object, base::parse_json(json.empty() ? "{}" : json));
  const base::Error wrong{base::ErrorCode::invalid_argument,
                          "want an object with the texts \"name\" and \"after\" and the boolean "
                          "\"by_hand\", or some of them"};
  if (!object.is_object()) return wrong;
  VisitRequest request;
  for (const auto& [name, value] : object.items()) {
    if (name == "name" && value.is_string()) {
      request.name = value.get<std::string>();
    } else if (name == "after" && value.is_string()) {
      request.after = value.get<std::string>();
    } else if (name == "by_hand" && value.is_boolean()) {
      request.works_by_hand = value.get<bool>();
    } else {
      return wrong;
    }
  }
  ZKP_CHECK(check_contributor_name(request.name.value_or("")));
  return request;
}

std::string View::revision() const {
  return fmt::format("{}-{}-{}-{}-{}", kStateNames.at(static_cast<std::size_t>(state)),
                     entries.size(), lost_turns, turn ? turn->number : 0,
                     announcement != nullptr ? announcement->number : 0);
}

Answer View::json(const std::optional<std::string>& after) const {
  Answer answer{{"state", kStateNames.at(static_cast<std::size_t>(state))},
                {"revision", revision()},
                {"silence_s", whole_seconds(silence)},
                {"contributor", contributor},
                {"is_name_fixed", is_name_fixed}};
  if (!name.empty()) answer["name"] = name;
  if (!problem.empty()) answer["problem"] = problem;
  if (state == State::waiting)
    answer.update({{"ahead", place.ahead}, {"wait_s", whole_seconds(place.wait)}});
  if (turn) {
    answer["turn"] = {{"circuit", turn->name.circuit},
                      {"position", turn->name.position},
                      {"file", turn->file},
                      {"head_bytes", turn->head_bytes},
                      {"received_bytes", turn->received_bytes},
                      {"left_s", whole_seconds(turn->time_left)},
                      {"refusals", turn->refusals},
                      {"by_hand", turn->is_by_hand}};
  }
  if (after == revision()) return answer;
  Answer& list = answer["entries"] = Answer::array();
  if (announcement != nullptr) list.push_back(announcement->json());
  for (const Entry* entry : entries) list.push_back(entry->json());
  return answer;
}

Answer status_json(const Record& record, base::Time now) {
  Answer status{{"state", record.ending() != nullptr ? "finished"
                          : record.is_open(now)      ? "open"
                                                     : "closed"},
                {"id", record.entries().front().hash},
                {"contributors", record.contributor_count()},
                {"circuits", Answer::array()},
                {"beginning", record.entries().front().json()}};
  for (std::size_t i = 0; i < record.circuits().size(); ++i) {
    status["circuits"].push_back({{"name", record.circuits()[i].name},
                                  {"contributions", record.contributions_to(i).size()}});
  }
  if (record.announcement() != nullptr) status["announcement"] = record.announcement()->json();
  if (record.ending() != nullptr) status["ending"] = record.ending()->json();
  return status;
}

}  // namespace zkp::ceremony::server
