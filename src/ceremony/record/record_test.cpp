#include <gmock/gmock.h>

#include "base/hex.h"
#include "ceremony/record/limits.h"
#include "ceremony/record/receipt.h"
#include "ceremony/record/test_records.h"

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
  for (const Fault& fault : compare(TurnReceipt::parse(receipt).value(), record).faults) {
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
  std::string printed = "Circuit Hash:\n" + digits_of(7, 128) + "\nContribution Hash:";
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
