#include "ceremony/beacon.h"

#include <charconv>

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/text/rfc3339.h"
#include "ceremony/drand/drand.h"
#include "ceremony/public_files.h"

namespace zkp::ceremony {
namespace {

std::optional<base::Time> parse_time_or_span(std::string_view text, base::Time now) {
  constexpr std::size_t kMinutesEnd = std::string_view("2027-01-31T18:00").size();
  std::uint32_t count = 0;
  const char* const end = std::from_chars(text.begin(), text.end(), count).ptr;
  const std::string_view unit(end, text.end());
  for (const auto& [name, seconds] : {std::pair("s", 1), {"m", 60}, {"h", 3600}, {"d", 86400}}) {
    if (unit == name) return now + std::chrono::seconds(std::int64_t{count} * seconds);
  }
  std::string time(text);
  if (time.size() > kMinutesEnd && time[kMinutesEnd] != ':') time.insert(kMinutesEnd, ":00");
  return base::parse_any_rfc3339(time);
}

const Announcement* announcement_of(const Record& record) {
  return record.announcement() == nullptr ? nullptr : record.announcement()->as<Announcement>();
}

bool was_announced_after_an_end(const Record& record) {
  std::optional<base::Time> end;
  for (const Entry& entry : record.entries()) {
    const auto* const announced = entry.as<Announcement>();
    if (announced == nullptr) continue;
    if (end && *end <= entry.time) return true;
    end = announced->ends;
  }
  return false;
}

}  // namespace

base::Result<base::Time> parse_end(std::string_view text, base::Time now) {
  const std::optional<base::Time> time = parse_time_or_span(text, now);
  if (!time) {
    return base::Error{
        base::ErrorCode::invalid_argument,
        "want a time with its zone, such as 2027-01-31T18:00Z or 2027-01-31T19:00+01:00, "
        "or a span from now, such as 90m, 3h or 14d"};
  }
  if (*time <= now || *time > now + std::chrono::years(5)) {
    return base::Error{base::ErrorCode::invalid_argument,
                       "want a time within five years after " + base::to_rfc3339(now)};
  }
  return base::Time(std::chrono::ceil<std::chrono::seconds>(*time));
}

base::Status require_drand() {
  if (drand::kCanCheck) return {};
  return base::Error{base::ErrorCode::failed_precondition,
                     "this build cannot check drand's beacon, because it lacks BLS12-381"};
}

std::optional<std::string> find_unannounced(const Record& record) {
  if (record.announcement() == nullptr) return "no beacon was announced";
  for (std::size_t i = 0; i < record.circuits().size(); ++i) {
    const Record::Entries entries = record.contributions_to(i);
    if (entries.empty() || entries.back()->number < record.announcement()->number) {
      return fmt::format("the beacon was announced only after the last contribution to {}",
                         record.circuits()[i].name);
    }
  }
  return {};
}

base::Result<Ending> ending_for(const Record& record, base::ByteView value) {
  const Announcement* const announced = announcement_of(record);
  if (announced == nullptr || !announced->drand_round) {
    if (value.empty()) {
      return base::Error{base::ErrorCode::invalid_argument,
                         fmt::format("give --beacon with the value of {}, in hexadecimal",
                                     announced != nullptr ? announced->beacon : "the beacon")};
    }
    ZKP_CHECK(prover::tools::trusted_setup::check_beacon(
        {{value.begin(), value.end()}, kBeaconIterationsLog2}));
    return Ending{.beacon = base::to_hex(value)};
  }
  ZKP_CHECK(require_drand());
  const std::uint64_t round = *announced->drand_round;
  if (!drand::is_signature_of(round, value)) {
    return base::Error{
        base::ErrorCode::invalid_argument,
        fmt::format("want --beacon with the signature of {}. From {} on, this prints it: "
                    "curl -s {} | jq -r .signature",
                    announced->beacon, base::to_rfc3339(drand::time_of(round)),
                    drand::url_of(round))};
  }
  return Ending{.beacon = base::to_hex(base::sha256(value)),
                .drand_signature = base::to_hex(value)};
}

void check_beacon(const Record& record, const BeaconEvidence& evidence,
                  prover::tools::audit::Report& report) {
  const std::optional<base::Bytes>& known = evidence.value;
  const prover::tools::audit::AuditedFile file{kRecordFile, {}};
  const Ending& ending = *record.ending()->as<Ending>();
  const Announcement* const announced = announcement_of(record);
  if (const auto fault = find_unannounced(record)) {
    report.warning("unannounced_beacon", file,
                   *fault + ", so the coordinator could choose among several");
  } else if (!evidence.has_contributed_later) {
    if (was_announced_after_an_end(record)) {
      report.warning("unannounced_beacon", file,
                     "the beacon was announced again after an earlier end, so the coordinator "
                     "could choose among several");
    }
    report.not_checked.emplace_back(
        "Whether the beacon was announced before it was known. The times are the coordinator's "
        "word, so give the signed --receipt of a contribution after the announcement.");
  }
  if (record.entries()[record.entries().size() - 2].as<Ending>() != nullptr) {
    report.warning("finished_again", file,
                   "the ceremony was finished more than once. Use only the last results");
  }
  const std::string known_digits = known ? base::to_hex(*known) : "";
  if (known && known_digits != ending.beacon && known_digits != ending.drand_signature) {
    return report.error(
        "wrong_beacon", file,
        fmt::format("the beacon is {}, and not the value that you gave", ending.beacon));
  }
  if (announced != nullptr && announced->drand_round && drand::kCanCheck) {
    const auto expected = ending_for(record, base::from_hex(ending.drand_signature).value());
    if (!expected.ok() || expected->beacon != ending.beacon) {
      return report.error("wrong_beacon", file,
                          fmt::format("the beacon {} is not {}, which was announced", ending.beacon,
                                      announced->beacon));
    }
    report.checked.push_back(fmt::format("The beacon is {}, as announced.", announced->beacon));
  } else if (known) {
    report.checked.emplace_back("The beacon is the value that you gave.");
  } else if (announced != nullptr) {
    report.not_checked.push_back(
        fmt::format("Whether the beacon {} is \"{}\". Look that up, and give it with --beacon.",
                    ending.beacon, announced->beacon));
  }
}

}  // namespace zkp::ceremony
