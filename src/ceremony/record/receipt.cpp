#include "ceremony/record/receipt.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/json/json_text.h"
#include "ceremony/record/hashes_in_text.h"
#include "ceremony/record/limits.h"

namespace zkp::ceremony {
namespace {

using Json = nlohmann::json;

base::Error no_receipt() {
  return {
      base::ErrorCode::invalid_argument,
      "want a receipt, a copy of a record, or the 128 hexadecimal digits of a contribution's hash",
      base::Reason::wrong_file};
}

base::Error not_understood(const std::string& member) {
  const bool is_shown = check_text(member, kMaxTitleBytes, "").ok();
  return {base::ErrorCode::invalid_argument,
          fmt::format("the member \"{}\" is not as a receipt has it", is_shown ? member : "..."),
          base::Reason::malformed};
}

bool is_hash(const std::string& text) {
  return text.size() == 2 * sizeof(turns::TranscriptHash) &&
         text.find_first_not_of("0123456789abcdef") == std::string::npos;
}

// Also a damaged receipt counts, or its signatures would be taken for lost contributions.
bool has_entries(std::string_view text) {
  return text.contains(R"("entries")") ||
         (text.contains(R"("signature")") && text.contains(R"("number")"));
}

base::Result<std::vector<std::string>> hashes_in(const Json& object, const char* name) {
  std::vector<std::string> hashes;
  if (!object.contains(name)) return hashes;
  if (!object[name].is_array()) return not_understood(name);
  for (const Json& item : object[name]) {
    if (!item.is_string() || !is_hash(item)) return not_understood(name);
    hashes.push_back(item);
  }
  return hashes;
}

base::Status check_members(const Json& object) {
  static constexpr auto kOfReceipt =
      std::to_array<std::string_view>({"url", "entries", "sent", "recalled"});
  const bool is_answer = object.contains("revision") && !object.contains("url");
  if (is_answer) return {};
  for (const auto& item : object.items()) {
    if (std::ranges::count(kOfReceipt, item.key()) == 0) return not_understood(item.key());
  }
  return object.contains("url") && !object["url"].is_string() ? not_understood("url")
                                                              : base::Status();
}

base::Result<TurnReceipt> receipt_from_json(const Json& object) {
  if (!object.is_object()) return no_receipt();
  TurnReceipt receipt{.is_of_contributor = false};
  if (!object.contains("entries")) {
    ZKP_TRY(const Entry entry, Entry::from_json(object));
    receipt.add(entry);
    return receipt;
  }
  ZKP_CHECK(check_members(object));
  if (!object["entries"].is_array()) return not_understood("entries");
  for (const Json& item : object["entries"]) {
    ZKP_TRY(Entry entry, Entry::from_json(item));
    receipt.entries.push_back(std::move(entry));
  }
  receipt.is_of_contributor = object.contains("url");
  receipt.url = object.value("url", "");
  ZKP_TRY(receipt.sent, hashes_in(object, "sent"));
  ZKP_TRY(receipt.recalled, hashes_in(object, "recalled"));
  return receipt;
}

base::Result<TurnReceipt> receipt_with_entries(std::string_view json) {
  const auto whole = base::parse_json(json);
  if (whole.ok()) return receipt_from_json(*whole);
  if (!base::parse_json(json.substr(0, json.find('\n'))).ok()) return whole.error();
  ZKP_TRY(std::vector<Entry> entries, parse_entry_lines(json));
  return TurnReceipt{.entries = std::move(entries), .is_record = true, .is_of_contributor = false};
}

}  // namespace

base::Result<TurnReceipt> TurnReceipt::parse(std::string_view text) {
  TurnReceipt receipt{.is_of_contributor = !text.contains("](record.jsonl)")};
  std::string words(text);
  const bool is_signed = has_entries(text);
  if (is_signed) {  // A copy from a chat or a web page has other text around it.
    const std::size_t begin = std::min(text.size(), text.find('{'));
    const std::size_t size = text.substr(begin).rfind('}') + 1;
    ZKP_TRY(receipt, receipt_with_entries(text.substr(begin, size)));
    words.replace(begin, size, ".");
  }
  ZKP_TRY(HashesInText found, find_hashes(words));
  if (!is_signed && found.hashes.empty() && std::ranges::none_of(found.others, is_hash))
    return no_receipt();
  receipt.hashes = std::move(found.hashes);
  receipt.other_numbers = std::move(found.others);
  return receipt;
}

std::string TurnReceipt::text() const {
  nlohmann::ordered_json object{{"url", url}, {"entries", nlohmann::ordered_json::array()}};
  for (const Entry& entry : entries) object["entries"].push_back(entry.json());
  if (!sent.empty()) object["sent"] = sent;
  if (!recalled.empty()) object["recalled"] = recalled;
  return object.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

void TurnReceipt::add(const Entry& entry) {
  if (std::ranges::count(entries, entry.hash, &Entry::hash) == 0) entries.push_back(entry);
}

}  // namespace zkp::ceremony
