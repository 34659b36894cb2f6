#include "ceremony/record/entry.h"

#include <fmt/format.h>

#include "base/crypto/sha256.h"
#include "base/hex.h"
#include "base/json/json_text.h"
#include "base/os/format_version.h"
#include "base/text/rfc3339.h"
#include "ceremony/drand/drand.h"
#include "ceremony/record/limits.h"

namespace zkp::ceremony {
namespace {

using Json = nlohmann::json;

constexpr std::array kTypes = {"beginning", "announcement", "contribution", "ending"};
constexpr std::size_t kDigestBytes = 32, kHashBytes = 64;

// Reads the members of an object, and keeps the first error. A wrong member gives an empty value.
class Members {
 public:
  Members(const Json& object, base::Status& status) : object_(object), status_(status) {}

  [[nodiscard]] bool has(const char* name) const { return object_.contains(name); }
  void check(const base::Status& status) const {
    if (status_.ok()) status_ = status;
  }

  const Json& member(const char* name, Json::value_t type, const char* wanted) const {
    static const Json kNone;
    const auto found = object_.find(name);
    if (found != object_.end() && found->type() == type) return *found;
    fail(name, wanted);
    return kNone;
  }
  std::string text(const char* name, std::size_t max_bytes = kMaxDescriptionBytes) const {
    const Json& value = member(name, Json::value_t::string, "a text");
    const std::string text = value.is_string() ? value.get<std::string>() : "";
    const base::Status fits = check_text(text, max_bytes, name);
    check(fits);
    return fits.ok() ? text : "";
  }
  std::string hex(const char* name, std::size_t min_bytes, std::size_t max_bytes) const {
    const std::string digits = text(name, 2 * max_bytes);
    const bool is_hex = digits.find_first_not_of("0123456789abcdef") == std::string::npos;
    if (is_hex && digits.size() % 2 == 0 && digits.size() >= 2 * min_bytes) return digits;
    fail(name, "hexadecimal digits of another length");
    return {};
  }
  std::string hex(const char* name, std::size_t bytes) const { return hex(name, bytes, bytes); }
  std::uint64_t number(const char* name, std::uint64_t max) const {
    const Json& value = member(name, Json::value_t::number_unsigned, "a number");
    const std::uint64_t number = value.is_null() ? 0 : value.get<std::uint64_t>();
    if (number >= 1 && number <= max) return number;
    fail(name, fmt::format("a number from 1 to {}", max));
    return 1;
  }
  base::Time time(const char* name) const {
    const auto parsed = base::parse_rfc3339(text(name));
    if (!parsed.ok()) fail(name, "a time as the coordinator has written it");
    return parsed.ok() ? *parsed : base::Time();
  }
  [[nodiscard]] Members inside(const Json& object) const { return {object, status_}; }
  [[nodiscard]] FileDigest as_digest() const {
    return {hex("sha256", kDigestBytes), number("bytes", kMaxFileBytes)};
  }
  FileDigest digest(const char* name) const {
    return inside(member(name, Json::value_t::object, "an object")).as_digest();
  }
  void fail(const char* name, std::string_view wanted) const {
    check(base::Error{base::ErrorCode::invalid_argument, fmt::format("{}: want {}", name, wanted)});
  }

 private:
  const Json& object_;
  base::Status& status_;
};

Track read_circuit(const Members& in, Phase phase) {
  Track circuit{.name = in.text("name"),
                .r1cs = phase == Phase::key ? in.digest("r1cs") : FileDigest(),
                .first = in.digest("first"),
                .start = {.point_bytes = in.number("point_bytes", kMaxFileBytes)}};
  if (in.has("wasm")) circuit.wasm = in.digest("wasm");
  in.check(check_circuit_name(circuit.name));
  std::ranges::copy(base::from_hex(in.hex("hash", kHashBytes)).value(), circuit.start.hash.begin());
  return circuit;
}

Beginning read_beginning(const Members& in) {
  const std::uint64_t format = in.number("format", UINT64_MAX);
  if (format > kRecordFormat) in.check(base::unknown_format("the record", format, kRecordFormat));
  Beginning beginning{.title = in.text("title", kMaxTitleBytes),
                      .description = in.text("description"),
                      .curve = in.text("curve", kMaxTitleBytes),
                      .phase = static_cast<Phase>(in.number("phase", 2)),
                      .public_key = in.hex("public_key", base::ed25519::kKeyBytes)};
  if (beginning.phase == Phase::key) beginning.powers = in.digest("powers");
  const Json& circuits = in.member("circuits", Json::value_t::array, "a list");
  const std::size_t max_count = beginning.phase == Phase::key ? kMaxCircuits : 1;
  if (circuits.empty() || circuits.size() > max_count) {
    in.fail("circuits", fmt::format("1 to {} of them", max_count));
    return beginning;
  }
  for (const Json& item : circuits) {
    Track circuit = read_circuit(in.inside(item), beginning.phase);
    if (std::ranges::count(beginning.circuits, circuit.name, &Track::name) > 0) {
      in.fail("circuits", "different names");
    }
    beginning.circuits.push_back(std::move(circuit));
  }
  return beginning;
}

std::string name_of_round(std::uint64_t round) {
  return fmt::format("round {} of drand's quicknet", round);
}

Announcement read_announcement(const Members& in) {
  Announcement announcement{.beacon = in.text("beacon", kMaxTitleBytes)};
  if (in.has("ends")) announcement.ends = in.time("ends");
  if (in.has("drand_round")) {
    announcement.drand_round = in.number("drand_round", drand::kMaxRound);
    if (!announcement.ends || *announcement.ends > drand::time_of(*announcement.drand_round)) {
      in.fail("ends", "a time before that of the round");
    }
    if (announcement.beacon != name_of_round(*announcement.drand_round)) {
      in.fail("beacon", "the name of the round");
    }
  }
  return announcement;
}

Contribution read_contribution(const Members& in) {
  constexpr std::size_t kContributorBytes = 16, kMaxPointBytes = 192;
  Contribution contribution{
      .circuit = in.text("circuit", kMaxTitleBytes),
      .position = static_cast<std::size_t>(in.number("position", kMaxContributionsPerFile)),
      .name = in.text("name"),
      .contributor = in.hex("contributor", kContributorBytes),
      .hash = in.hex("hash", kHashBytes),
      .delta_g2 = in.has("delta_g2") ? in.hex("delta_g2", 1, kMaxPointBytes) : ""};
  in.check(check_contributor_name(contribution.name));
  if (in.has("file")) contribution.file = in.digest("file");
  contribution.is_taken_over = in.has("taken_over");
  return contribution;
}

Ending read_ending(const Members& in) {
  constexpr std::size_t kMaxValueBytes = 255;
  Ending ending{.beacon = in.hex("beacon", 1, kMaxValueBytes)};
  if (in.has("drand_signature"))
    ending.drand_signature = in.hex("drand_signature", 1, kMaxValueBytes);
  for (const auto& [name, file] : in.member("files", Json::value_t::object, "an object").items()) {
    if (!is_public_file_name(name)) in.fail("files", "plain names of files");
    ending.files[name] = in.inside(file).as_digest();
  }
  return ending;
}

Json json_of(const FileDigest& file) {
  return {{"sha256", file.sha256}, {"bytes", file.size_bytes}};
}

Json json_of(const Beginning& beginning) {
  const bool has_inputs = beginning.phase == Phase::key;
  Json object{{"format", kRecordFormat},
              {"title", beginning.title},
              {"description", beginning.description},
              {"curve", beginning.curve},
              {"phase", static_cast<unsigned>(beginning.phase)},
              {"public_key", beginning.public_key}};
  if (has_inputs) object["powers"] = json_of(beginning.powers);
  for (const Track& circuit : beginning.circuits) {
    Json item{{"name", circuit.name},
              {"first", json_of(circuit.first)},
              {"hash", base::to_hex(circuit.start.hash)},
              {"point_bytes", circuit.start.point_bytes}};
    if (has_inputs) item["r1cs"] = json_of(circuit.r1cs);
    if (circuit.wasm) item["wasm"] = json_of(*circuit.wasm);
    object["circuits"].push_back(std::move(item));
  }
  return object;
}

Json json_of(const Announcement& announcement) {
  Json object{{"beacon", announcement.beacon}};
  if (announcement.ends) object["ends"] = base::to_rfc3339(*announcement.ends);
  if (announcement.drand_round) object["drand_round"] = *announcement.drand_round;
  return object;
}

Json json_of(const Contribution& contribution) {
  Json object{{"circuit", contribution.circuit},
              {"position", contribution.position},
              {"name", contribution.name},
              {"contributor", contribution.contributor},
              {"hash", contribution.hash}};
  if (!contribution.delta_g2.empty()) object["delta_g2"] = contribution.delta_g2;
  if (contribution.file) object["file"] = json_of(*contribution.file);
  if (contribution.is_taken_over) object["taken_over"] = true;
  return object;
}

Json json_of(const Ending& ending) {
  Json object{{"beacon", ending.beacon}, {"files", Json::object()}};
  if (!ending.drand_signature.empty()) object["drand_signature"] = ending.drand_signature;
  for (const auto& [name, file] : ending.files) object["files"][name] = json_of(file);
  return object;
}

}  // namespace

// The margin allows for a coordinator whose clock is late.
Announcement Announcement::of_drand(base::Time ends) {
  const std::uint64_t round = drand::first_round_after(ends + std::chrono::seconds(30));
  return {name_of_round(round), ends, round};
}

base::Result<Entry> Entry::from_json(const Json& object) {
  base::Status status;
  const Members in(object, status);
  Entry entry;
  const std::string type = in.text("type");
  if (type == kTypes[0]) {
    entry.body = read_beginning(in);
  } else if (type == kTypes[1]) {
    entry.body = read_announcement(in);
  } else if (type == kTypes[2]) {
    entry.body = read_contribution(in);
  } else if (type == kTypes[3]) {
    entry.body = read_ending(in);
  } else {
    in.fail("type", "that of an entry of a ceremony's record");
  }
  entry.number = static_cast<std::size_t>(in.number("number", 2 * kMaxEntries));
  entry.time = in.time("time");
  if (entry.number > 1) entry.previous = in.hex("previous", kDigestBytes);
  entry.signature = in.hex("signature", base::ed25519::kSignatureBytes);
  ZKP_CHECK(status);
  Json unsigned_object = object;
  unsigned_object.erase("signature");
  entry.signed_text = base::to_string(base::write_json(unsigned_object).reveal());
  entry.hash = base::to_hex(base::sha256(base::as_bytes(entry.signed_text)));
  return entry;
}

base::Result<Entry> Entry::sign(const Body& body, const Entry* last, base::Time time,
                                const base::ed25519::PrivateKey& key) {
  Json object = std::visit([](const auto& kind) { return json_of(kind); }, body);
  object["type"] = kTypes.at(body.index());
  object["number"] = last == nullptr ? 1 : last->number + 1;
  object["time"] = base::to_rfc3339(time);
  if (last != nullptr) object["previous"] = last->hash;
  object["signature"] = base::to_hex(base::ed25519::sign(key, base::write_json(object).reveal()));
  return from_json(object);
}

bool Entry::is_signed_by(const Beginning& beginning) const {
  return base::ed25519::is_signed_by(
      base::from_hex(beginning.public_key).value(),
      {.message = base::as_bytes(signed_text), .signature = base::from_hex(signature).value()});
}

nlohmann::ordered_json Entry::json() const {
  const auto sorted = nlohmann::ordered_json::parse(signed_text);
  nlohmann::ordered_json object;
  for (const char* name : {"number", "time", "type", "title", "circuit", "position", "name"}) {
    if (sorted.contains(name)) object[name] = sorted[name];
  }
  object.update(sorted);
  object["signature"] = signature;
  return object;
}

std::string_view without_torn_line(std::string_view text) {
  const std::size_t last = text.rfind('\n') + 1;
  return base::parse_json(text.substr(last)).ok() ? text : text.substr(0, last);
}

base::Result<std::vector<Entry>> parse_entry_lines(std::string_view text) {
  const auto parse = [](std::string_view line) -> base::Result<Entry> {
    if (line.size() > kMaxEntryBytes)
      return base::Error{base::ErrorCode::too_large, "it is too long"};
    ZKP_TRY(const Json object, base::parse_json(line));
    return Entry::from_json(object);
  };
  std::vector<Entry> entries;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    if (line.find_first_not_of(" \t\r") == std::string_view::npos) continue;
    base::Result<Entry> entry = parse(line);
    if (!entry.ok()) {
      return base::Error{entry.error().code,
                         fmt::format("line {}: {}", number, entry.error().message),
                         base::Reason::malformed};
    }
    entries.push_back(*std::move(entry));
  }
  return entries;
}

}  // namespace zkp::ceremony
