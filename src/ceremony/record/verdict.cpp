#include "ceremony/record/verdict.h"

#include <algorithm>
#include <unordered_set>
#include <utility>

#include <fmt/format.h>

#include "base/hex.h"

namespace zkp::ceremony {
namespace {

class Judge {
 public:
  explicit Judge(const Record& record) : record_(record) {}

  ReceiptVerdict verdict_on(const TurnReceipt& receipt) && {
    if (const Beginning* const other = find_other_ceremony(receipt)) {
      fail(
          "other_ceremony",
          fmt::format("it is from another ceremony, with the title \"{}\". If that is the title of "
                      "this one too, the ceremony was begun again",
                      other->title));
      return std::move(verdict_);
    }
    for (const Entry& entry : receipt.entries) judge_entry(entry);
    for (const std::string& hash : receipt.hashes) judge_hash(hash);
    for (const std::string& number : receipt.other_numbers) judge_other_number(number);
    for (const std::string& hash : receipt.sent) judge_sent(hash);
    for (const std::string& hash : receipt.recalled) judge_recalled(hash);
    return std::move(verdict_);
  }

 private:
  [[nodiscard]] const Beginning* find_other_ceremony(const TurnReceipt& receipt) const {
    for (const Entry& entry : receipt.entries) {
      const auto* const own = entry.as<Beginning>();
      if (own != nullptr && own->public_key != record_.beginning().public_key &&
          entry.is_signed_by(*own))
        return own;
    }
    return nullptr;
  }

  void judge_hash(const std::string& hash) {
    if (!find(hash) && !is_of_circuit(hash))
      fail("dropped_contribution", fmt::format("the record has no contribution {:.16}... If that "
                                               "is the hash of something else, leave it out",
                                               hash));
  }

  // Such a number may be the hash of a contribution all the same, as that of a response's file is.
  void judge_other_number(const std::string& number) {
    if (find(number) || is_of_circuit(number)) return;
    verdict_.not_checked.push_back(fmt::format(
        "the number {:.16}..., which has another length than the hash of a contribution, or is "
        "called something else",
        number));
  }

  // The coordinator may never have got it. But it was sent with an input proof.
  void judge_sent(const std::string& hash) {
    if (!find(hash)) {
      verdict_.not_checked.push_back(fmt::format(
          "the contribution {:.16}..., which was about to be sent, and is not in the record",
          hash));
    } else if (const Contribution& sent = *record_.find_contribution(hash);
               record_.beginning().phase == Phase::key && sent.delta_g2.empty()) {
      fail("wrong_input", describe(sent) + " has lost its input proof");
    }
  }

  void judge_recalled(const std::string& hash) {
    const Contribution* const listed = record_.find_contribution(hash);
    if (listed == nullptr) return judge_hash(hash);
    verdict_.not_checked.push_back(
        fmt::format("whether {} is yours, because it was made in another browser or program",
                    describe(*listed)));
  }

  void judge_entry(const Entry& entry) {
    const auto& entries = record_.entries();
    const auto* const contribution = entry.as<Contribution>();
    const bool is_within = entry.number <= entries.size();
    if (is_within && entries[entry.number - 1].hash == entry.hash &&
        entries[entry.number - 1].signature == entry.signature) {
      if (contribution != nullptr) find(contribution->hash);
      return;
    }
    if (!entry.is_signed_by(record_.beginning())) {
      return fail("other_ceremony",
                  fmt::format("its entry {} does not have the coordinator's signature, so it was "
                              "changed after it was signed, or is from another ceremony",
                              entry.number));
    }
    if (entry.as<Beginning>() != nullptr) {
      fail("wrong_circuit",
           "the ceremony has begun with other circuits, powers or first keys than the record has");
    } else if (contribution != nullptr) {
      judge_contribution(*contribution,
                         /*may_come_later=*/!is_within && record_.ending() == nullptr);
    } else {
      judge_beacon(entry);
    }
    // An entry may lie beyond the end of the record, but then the record cannot have its content.
    const bool conflicts = is_within || (contribution != nullptr &&
                                         record_.find_contribution(contribution->hash) != nullptr);
    if (conflicts && !std::exchange(has_two_histories_, true)) {
      fail("two_histories", fmt::format("the coordinator has signed an entry {} that the record "
                                        "contradicts, so it has shown two histories",
                                        entry.number));
    }
  }

  void judge_contribution(const Contribution& seen, bool may_come_later) {
    const Contribution* const listed = record_.find_contribution(seen.hash);
    if (listed == nullptr) {
      fail("dropped_contribution",
           describe(seen) + " was accepted, but is not in the record" +
               (may_come_later ? ". This record is an old copy, or was restored from one" : ""));
    } else if (listed->position != seen.position || listed->circuit != seen.circuit) {
      fail("reordered_contribution",
           fmt::format("{} has become {}", describe(seen), describe(*listed)));
    } else if (listed->delta_g2 != seen.delta_g2) {
      fail("wrong_input", describe(seen) + " has lost its input proof");
    }
  }

  void judge_beacon(const Entry& seen) {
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

  // Returns whether the record has this contribution, and notes it.
  bool find(const std::string& hash) {
    const Contribution* const listed = record_.find_contribution(hash);
    if (listed != nullptr && noted_.insert(listed).second) verdict_.found.push_back(listed);
    return listed != nullptr;
  }

  [[nodiscard]] bool is_of_circuit(const std::string& hash) const {
    return std::ranges::any_of(record_.circuits(), [&](const Track& circuit) {
      return base::to_hex(circuit.start.hash) == hash;
    });
  }

  void fail(const char* kind, std::string text) {
    verdict_.faults.push_back({kind, std::move(text)});
  }

  const Record& record_;
  ReceiptVerdict verdict_;
  std::unordered_set<const Contribution*> noted_;
  bool has_two_histories_ = false;
};

std::string text_of(const nlohmann::json& object) {
  return object.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::string text_of(const ReceiptVerdict& verdict, bool is_of_contributor = true) {
  nlohmann::json faults = nlohmann::json::array(), found = nlohmann::json::array();
  for (const auto& [kind, text] : verdict.faults)
    faults.push_back({{"kind", kind}, {"text", text}});
  for (const Contribution* one : verdict.found)
    found.push_back({{"circuit", one->circuit}, {"position", one->position}, {"name", one->name}});
  return text_of(nlohmann::json{{"faults", faults},
                                {"found", found},
                                {"not_checked", verdict.not_checked},
                                {"is_of_contributor", is_of_contributor}});
}

}  // namespace

ReceiptVerdict judge(const TurnReceipt& receipt, const Record& record) {
  return Judge(record).verdict_on(receipt);
}

std::string verdict_json(std::string_view receipt, const Record& record) {
  const auto read = TurnReceipt::parse(receipt);
  if (read.ok()) return text_of(judge(*read, record), read->is_of_contributor);
  return text_of(nlohmann::json{{"unreadable", read.error().message}});
}

std::string verdict_json(std::string_view receipt, std::string_view record) {
  auto entries = parse_entry_lines(without_torn_line(record));
  if (!entries.ok() || entries->empty()) {
    return text_of(
        nlohmann::json{{"no_record", entries.ok() ? "it has no entry" : entries.error().message}});
  }
  Record whole;
  if (auto fault = whole.extend(*std::move(entries)))
    return text_of(ReceiptVerdict{.faults = {{fault->kind, "in the record, " + fault->text}},
                                  .found = {},
                                  .not_checked = {}});
  return verdict_json(receipt, whole);
}

}  // namespace zkp::ceremony
