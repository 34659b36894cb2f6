#include <gmock/gmock.h>

#include "base/hex.h"
#include "ceremony/record/limits.h"
#include "ceremony/record/test_records.h"
#include "ceremony/record/verdict.h"

namespace zkp::ceremony::record_test {
namespace {

using ::testing::HasSubstr;

Signer begun() {
  Signer signer;
  const FileDigest file{digits_of(1, 64), 1};
  signer.add(Beginning{.title = "Election",
                       .curve = "bn128",
                       .public_key = base::to_hex(base::ed25519::public_key_of(signer.key)),
                       .powers = file,
                       .circuits = {{"vote", file, file, {.point_bytes = 64}}}});
  signer.add(Announcement{"block 9", kTestTime + std::chrono::hours(1)});
  return signer;
}

std::vector<Entry> entries_by(std::initializer_list<std::size_t> people) {
  Signer signer = begun();
  for (const std::size_t person : people) {
    signer.add(contribution_by(person, signer.entries.size() - 1));
  }
  return signer.entries;
}

std::string fault_of(std::vector<Entry> entries) {
  const auto fault = Record().extend(std::move(entries));
  return fault ? fault->kind : "none";
}

std::string lines_of(const std::vector<Entry>& entries, const char* line_end = "\n") {
  std::string text;
  for (const Entry& entry : entries) text += entry.json().dump() + line_end;
  return text;
}

std::vector<std::string> faults_of(const std::string& receipt, std::vector<Entry> entries) {
  Record record;
  EXPECT_FALSE(record.extend(std::move(entries)));
  std::vector<std::string> kinds;
  for (const Fault& fault : judge(TurnReceipt::parse(receipt).value(), record).faults) {
    kinds.emplace_back(fault.kind);
  }
  return kinds;
}

TEST(Record, NamesWhatBreaksItsChain) {
  const std::vector<Entry> all = entries_by({1, 2});
  EXPECT_EQ(fault_of(all), "none");
  EXPECT_EQ(fault_of({all[0], all[1], all[3]}), "dropped_contribution");
  EXPECT_EQ(fault_of({all[0], all[1], all[3], all[2]}), "reordered_contribution");
  EXPECT_EQ(fault_of({all[0], all[1], all[2], all[2]}), "broken_record");
  EXPECT_EQ(fault_of({all[0], all[1], all[2], entries_by({3, 2})[3]}), "two_histories");
}

TEST(Record, RefusesWhatAnHonestCoordinatorNeverSigns) {
  EXPECT_EQ(fault_of(entries_by({1, 1})), "broken_record");
  EXPECT_EQ(fault_of(begun().add(contribution_by(1, 2)).entries), "dropped_contribution");
  EXPECT_EQ(fault_of(begun().add(contribution_by(1, 1), kTestTime + std::chrono::hours(1)).entries),
            "wrong_beacon");
  EXPECT_EQ(fault_of(begun().add(Ending{"01"}).add(contribution_by(1, 1)).entries),
            "broken_record");
}

TEST(Record, NoChangedByteGivesAnotherValidRecord) {
  const std::vector<Entry> all = entries_by({1});
  const std::string text = lines_of(all);
  for (std::size_t at = 0; at < text.size(); at += 3) {
    std::string changed = text;
    changed[at] ^= 1;
    const auto entries = parse_entry_lines(changed);
    EXPECT_TRUE(!entries.ok() || fault_of(*entries) != "none") << at;
  }
}

TEST(Record, SurvivesOtherLineEndsAndOrdersOfMembers) {
  const std::vector<Entry> all = entries_by({1});
  std::string sorted;
  for (const Entry& entry : all) sorted += nlohmann::json(entry.json()).dump(-1, ' ', true) + "\n";
  for (const std::string& text : {lines_of(all, " \r\n\r\n"), sorted}) {
    const std::vector<Entry> read = parse_entry_lines(text).value();
    EXPECT_EQ(fault_of(read), "none");
    EXPECT_EQ(read.back().hash, all.back().hash);
  }
}

TEST(Record, OfALaterFormatIsNamed) {
  nlohmann::json first(begun().entries[0].json());
  first["format"] = kRecordFormat + 1;
  EXPECT_EQ(Entry::from_json(first).error().code, base::ErrorCode::failed_precondition);
}

TEST(Record, AHashOfAnotherLengthIsRefused) {
  nlohmann::json first(begun().entries[0].json());
  for (const std::size_t digits : {126U, 130U, 4000U}) {
    first["circuits"][0]["hash"] = std::string(digits, 'a');
    EXPECT_THAT(Entry::from_json(first).error().message, HasSubstr("hash")) << digits;
  }
}

TEST(Receipt, HasTheSameEffectInEachForm) {
  const std::vector<Entry> seen = entries_by({1});
  const std::string hash = digits_of(1, 128);
  std::string printed = "Circuit Hash:\n" + std::string(128, '0') + "\nContribution Hash:";
  for (std::size_t i = 0; i < hash.size(); i += 8) printed += "\t" + hash.substr(i, 8);
  for (const std::string& text :
       {TurnReceipt{.entries = seen}.text(), lines_of(seen), seen.back().json().dump(2), printed,
        "0x" + hash, "My receipt:\n```json\n" + TurnReceipt{.entries = seen}.text() + "```\n",
        "# A copy\n" + lines_of(seen)}) {
    SCOPED_TRACE(text);
    EXPECT_THAT(faults_of(text, entries_by({1, 2})), testing::IsEmpty());
    EXPECT_THAT(faults_of(text, entries_by({})), testing::ElementsAre("dropped_contribution"));
  }
  EXPECT_THAT(faults_of(lines_of(seen), entries_by({2, 1})),
              testing::ElementsAre("reordered_contribution", "two_histories"));
  EXPECT_FALSE(TurnReceipt::parse(hash.substr(1)).ok());
  EXPECT_FALSE(TurnReceipt::parse(TurnReceipt{.entries = seen}.text().substr(1)).ok());
}

TEST(Receipt, NoHashInATextIsSkipped) {
  const std::string first = "Box: " + digits_of(1, 128) + "\n", hash = digits_of(2, 128);
  for (const std::string& second :
       {"tile_circuit: " + hash, "Circuit Hash: " + hash, "My challenge was " + hash,
        hash.substr(0, 70) + "\r\n" + hash.substr(70),
        hash.substr(0, 125) + "=\n> " + hash.substr(125), R"({"tile": ")" + hash + R"("})",
        "{a} has my signature: " + hash + ".", "20270108 " + hash}) {
    SCOPED_TRACE(second);
    EXPECT_THAT(faults_of(first + second, entries_by({1, 2})), testing::IsEmpty());
    EXPECT_THAT(faults_of(first + second, entries_by({1})),
                testing::ElementsAre("dropped_contribution"));
  }
  for (const std::string& damaged :
       {hash.substr(1), hash + "0", hash.substr(0, 60) + "\n" + hash.substr(61)}) {
    EXPECT_THAT(TurnReceipt::parse(first + damaged).error().message,
                HasSubstr("Was it copied whole?"));
  }
}

TEST(Receipt, TheHashesOfOtherThingsAreNamedAndAccuseNobody) {
  Record record;
  ASSERT_FALSE(record.extend(entries_by({1})));
  const std::string own = digits_of(1, 128), other = digits_of(9, 128);
  for (const std::string& text :
       {"Claimed Previous Response Hash: \n\t\t" + other + "\nContribution Response Hash: " + own,
        own + "\nNext Challenge Hash:\n" + other, own + "\nBLAKE2b (response) = " + other,
        own + "\nSHA-512 of vote_0003.zkey:\n" + other,
        own + "  response\n" + other + " *pot_0001.ptau"}) {
    SCOPED_TRACE(text);
    const ReceiptVerdict check = judge(TurnReceipt::parse(text).value(), record);
    EXPECT_THAT(check.faults, testing::IsEmpty());
    EXPECT_EQ(check.found.size(), 1U);
    EXPECT_THAT(check.not_checked, testing::ElementsAre(HasSubstr(other.substr(0, 16))));
  }
}

TEST(Receipt, NoPartOfASignedOneIsSkipped) {
  const std::string record = lines_of(entries_by({1}));
  const auto whole = nlohmann::json::parse(TurnReceipt{.entries = entries_by({1})}.text());
  const auto verdict_on = [&](const std::string& text) {
    return nlohmann::json::parse(verdict_json(text, std::string_view(record)));
  };
  const auto is_good = [&](const std::string& text) {
    const nlohmann::json verdict = verdict_on(text);
    return verdict.contains("faults") && verdict["faults"].empty() && !verdict["found"].empty() &&
           verdict["is_of_contributor"] == true;
  };
  ASSERT_TRUE(is_good("Mine: " + whole.dump()));
  EXPECT_FALSE(is_good(digits_of(2, 128) + " and " + whole.dump()));
  const nlohmann::json leaves = whole.flatten();
  for (const auto& [path, value] : leaves.items()) {
    const nlohmann::json::json_pointer place(path);
    nlohmann::json dropped = whole, added = whole, edited = whole;
    dropped[place.parent_pointer()].erase(place.back());
    added[place.parent_pointer()]["note"] = 1;
    edited[place] = value.is_number() ? nlohmann::json(value.get<int>() + 1) : nullptr;
    for (const nlohmann::json& changed : {dropped, added, edited})
      EXPECT_FALSE(is_good(changed.dump())) << path;
  }
  nlohmann::json resigned = whole;
  resigned["entries"].back()["signature"] = digits_of(1, 128);
  EXPECT_THAT(verdict_on(resigned.dump())["faults"][0]["text"].get<std::string>(),
              HasSubstr("was changed"));
  EXPECT_TRUE(nlohmann::json::parse(verdict_json(whole.dump(), std::string_view("<html>\n")))
                  .contains("no_record"));
}

TEST(Receipt, AHashThatWasOnlySentProvesNothing) {
  const TurnReceipt receipt{.entries = entries_by({}), .sent = {digits_of(1, 128)}};
  EXPECT_THAT(faults_of(receipt.text(), entries_by({2})), testing::IsEmpty());
}

TEST(Limits, ANameIsOneLineThatFitsIntoAKey) {
  for (const std::string& name : {std::string(), std::string("<b>Zoë 🦊"), std::string(64, 'x')}) {
    EXPECT_TRUE(check_contributor_name(name).ok()) << name;
  }
  EXPECT_FALSE(check_contributor_name(std::string(65, 'x')).ok());
  EXPECT_THAT(check_contributor_name("a\nb").error().message, HasSubstr("U+000A"));
  EXPECT_THAT(check_contributor_name("a\xE2\x80\xA8").error().message, HasSubstr("U+2028"));
  EXPECT_THAT(check_contributor_name("Zo\xEB").error().message, HasSubstr("not UTF-8"));
  for (const char* name : {"", "..", "a/b", "-rf", "a b"}) {
    EXPECT_FALSE(check_circuit_name(name).ok()) << name;
  }
}

}  // namespace
}  // namespace zkp::ceremony::record_test
