#include "ceremony/record/receipt.h"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

#include "base/json/json_text.h"

namespace zkp::ceremony {
namespace {

constexpr std::size_t kHashDigits = 128;

base::Error no_receipt() {
  return {
      base::ErrorCode::invalid_argument,
      "want a receipt, a copy of a record, or the 128 hexadecimal digits of a contribution's hash",
      base::Reason::wrong_file};
}

// A hash is one word, or 16 words of eight digits. In the output of snarkjs, the hashes of the
// circuit and of the next challenge are told from those of contributions by the words before them.
std::vector<std::string> find_hashes(std::string_view text) {
  std::vector<std::string> hashes;
  std::string word, digits;
  bool is_of_contribution = true;
  for (std::size_t i = 0; i <= text.size(); ++i) {
    const auto letter = static_cast<unsigned char>(i < text.size() ? text[i] : ' ');
    if (std::isalnum(letter) != 0) {
      word += static_cast<char>(std::tolower(letter));
      continue;
    }
    if (word.starts_with("0x")) word.erase(0, 2);
    if (word == "circuit" || word == "challenge") is_of_contribution = false;
    if (word == "contribution") is_of_contribution = true;
    const bool is_hex = word.find_first_not_of("0123456789abcdef") == std::string::npos;
    digits = is_hex && word.size() % 8 == 0 ? digits + word : "";
    word.clear();
    if (digits.size() == kHashDigits && is_of_contribution) hashes.push_back(digits);
    if (digits.size() >= kHashDigits) digits.clear();
  }
  return hashes;
}

// Also a damaged receipt counts, or its signatures would be taken for lost contributions.
bool has_json(std::string_view text) {
  constexpr std::size_t kNone = std::string_view::npos;
  const std::size_t brace = text.find_first_of("{}");
  return brace != kNone &&
         (brace == text.find_first_not_of(" \t\r\n") || text.find("signature") != kNone);
}

base::Result<TurnReceipt> receipt_from_json(const nlohmann::json& object) {
  if (!object.is_object()) return no_receipt();
  TurnReceipt receipt{.is_of_contributor = object.contains("url")};
  if (!object.contains("entries")) {
    ZKP_TRY(const Entry entry, Entry::from_json(object));
    receipt.add(entry);
    return receipt;
  }
  if (!object["entries"].is_array()) return no_receipt();
  for (const nlohmann::json& item : object["entries"]) {
    ZKP_TRY(Entry entry, Entry::from_json(item));
    receipt.entries.push_back(std::move(entry));
  }
  const auto url = object.find("url"), sent = object.find("sent");
  if (url != object.end() && url->is_string()) receipt.url = *url;
  if (sent != object.end()) receipt.sent = find_hashes(sent->dump());
  return receipt;
}

// Compares one receipt with a record.
class Comparer {
 public:
  explicit Comparer(const Record& record) : record_(record) {
    for (const Entry& entry : record.entries()) {
      if (const auto* contribution = entry.as<Contribution>())
        by_hash_[contribution->hash] = contribution;
    }
  }

  void compare_hash(const std::string& hash) {
    if (const auto found = by_hash_.find(hash); found != by_hash_.end()) {
      result.found.push_back(found->second);
    } else {
      fail("dropped_contribution", fmt::format("the record has no contribution {:.16}...", hash));
    }
  }

  // The coordinator may never have got it. But it was sent with an input proof.
  void compare_sent(const std::string& hash) {
    const auto found = by_hash_.find(hash);
    if (found == by_hash_.end()) return;
    result.found.push_back(found->second);
    if (record_.beginning().phase == Phase::key && found->second->delta_g2.empty()) {
      fail("wrong_input", describe(*found->second) + " has lost its input proof");
    }
  }

  // Returns false if the entry is from another ceremony.
  bool compare_entry(const Entry& entry) {
    const auto& entries = record_.entries();
    if (entry.number <= entries.size() && entries[entry.number - 1].hash == entry.hash) {
      if (const auto* own = entries[entry.number - 1].as<Contribution>())
        result.found.push_back(own);
      return true;
    }
    if (!entry.is_signed_by(record_.beginning())) {
      fail("other_ceremony",
           fmt::format(
               "its entry {} does not have this record's signature. It was changed or is from "
               "another ceremony, or the ceremony was begun again",
               entry.number));
      return false;
    }
    const auto* contribution = entry.as<Contribution>();
    if (entry.as<Beginning>() != nullptr) {
      fail("wrong_circuit",
           "the ceremony has begun with other circuits, powers or first keys than "
           "the record has");
    } else if (contribution != nullptr) {
      compare_contribution(*contribution);
    } else {
      compare_beacon(entry);
    }
    // An entry may lie beyond the end of the record, but then the record cannot have its content.
    const bool conflicts = entry.number <= entries.size() ||
                           (contribution != nullptr && by_hash_.contains(contribution->hash));
    if (conflicts && !std::exchange(has_two_histories_, true)) {
      fail("two_histories", fmt::format("the coordinator has signed an entry {} that the record "
                                        "contradicts, so it has shown two histories",
                                        entry.number));
    }
    return true;
  }

  ReceiptCheck result;

 private:
  void compare_contribution(const Contribution& seen) {
    const auto found = by_hash_.find(seen.hash);
    if (found == by_hash_.end()) {
      fail("dropped_contribution", describe(seen) + " was accepted, but is not in the record");
    } else if (found->second->position != seen.position || found->second->circuit != seen.circuit) {
      fail("reordered_contribution",
           fmt::format("{} has become {}", describe(seen), describe(*found->second)));
    } else if (found->second->delta_g2 != seen.delta_g2) {
      fail("wrong_input", describe(seen) + " has lost its input proof");
    }
  }

  void compare_beacon(const Entry& seen) {
    if (const auto* announced = seen.as<Announcement>()) {
      const bool is_in_its_place = std::ranges::any_of(record_.entries(), [&](const Entry& entry) {
        const auto* listed = entry.as<Announcement>();
        return listed != nullptr && entry.number == seen.number &&
               listed->beacon == announced->beacon &&
               listed->drand_round == announced->drand_round && listed->ends == announced->ends;
      });
      if (is_in_its_place) return;
      fail("wrong_beacon",
           fmt::format("the beacon was announced as \"{}\", but the record does not have "
                       "that as its entry {}",
                       announced->beacon, seen.number));
    } else if (record_.ending() == nullptr ||
               record_.ending()->as<Ending>()->beacon != seen.as<Ending>()->beacon) {
      fail("wrong_beacon",
           fmt::format("the ceremony has ended with the beacon {}, but the record has not",
                       seen.as<Ending>()->beacon));
    }
  }

  void fail(const char* kind, std::string text) {
    result.faults.push_back({kind, std::move(text)});
  }

  const Record& record_;
  std::unordered_map<std::string, const Contribution*> by_hash_;
  bool has_two_histories_ = false;
};

}  // namespace

base::Result<TurnReceipt> TurnReceipt::parse(std::string_view text) {
  if (!has_json(text)) {
    TurnReceipt receipt{.hashes = find_hashes(text),
                        .is_of_contributor = !text.contains("](record.jsonl)")};
    if (receipt.hashes.empty()) return no_receipt();
    return receipt;
  }
  // A copy from a chat or a web page has other text around it.
  text.remove_prefix(std::min(text.size(), text.find('{')));
  text = text.substr(0, text.rfind('}') + 1);
  const auto whole = base::parse_json(text);
  if (whole.ok()) return receipt_from_json(*whole);
  if (!base::parse_json(text.substr(0, text.find('\n'))).ok()) return whole.error();
  ZKP_TRY(std::vector<Entry> entries, parse_entry_lines(text));
  return TurnReceipt{.entries = std::move(entries), .is_record = true, .is_of_contributor = false};
}

std::string TurnReceipt::text() const {
  nlohmann::ordered_json object{{"url", url}, {"entries", nlohmann::ordered_json::array()}};
  for (const Entry& entry : entries) object["entries"].push_back(entry.json());
  if (!sent.empty()) object["sent"] = sent;
  return object.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

void TurnReceipt::add(const Entry& entry) {
  if (std::ranges::count(entries, entry.hash, &Entry::hash) == 0) entries.push_back(entry);
}

ReceiptCheck compare(const TurnReceipt& receipt, const Record& record) {
  Comparer comparer(record);
  for (const Entry& entry : receipt.entries) {
    if (!comparer.compare_entry(entry)) break;
  }
  for (const std::string& hash : receipt.hashes) comparer.compare_hash(hash);
  for (const std::string& hash : receipt.sent) comparer.compare_sent(hash);
  return std::move(comparer.result);
}

}  // namespace zkp::ceremony
