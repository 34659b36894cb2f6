#include "ceremony/folder.h"

#include <fstream>

#include <gmock/gmock.h>

#include "base/os/folder.h"
#include "base/os/test_files.h"
#include "base/text/rfc3339.h"
#include "ceremony/beacon.h"
#include "ceremony/create.h"
#include "ceremony/invitations.h"
#include "ceremony/record/test_records.h"
#include "prover/math/kernels/kernels.h"

namespace zkp::ceremony::folder_test {
namespace {

using ::testing::HasSubstr;

class CeremonyFolder : public ::testing::Test {
 protected:
  CeremonyFolder() {
    const auto* hosting = hosting_of({.curve = "bn128"}).value();
    const CeremonyPlan plan{.title = "Powers", .curve = hosting->curve(), .power = 1};
    ZKP_ASSERT(create(plan, path_, kTestTime, {prover::math::portable_kernels(), random_}).ok());
  }

  static base::Status announce(Folder& folder, const std::string& beacon) {
    ZKP_TRY(const Folder::Lock lock, folder.lock());
    ZKP_CHECK(folder.refresh(lock));
    return folder.append(lock, Announcement{beacon}, kTestTime);
  }
  [[nodiscard]] std::size_t stored_entries() const {
    return Folder::open(path_).value().record().entries().size();
  }

  const base::TemporaryFolder temporary_;
  const std::filesystem::path path_ = temporary_.path() / "ceremony";
  const std::filesystem::path record_ = path_ / Folder::kPublic / kRecordFile;
  base::SeededRandom random_{1};
};

TEST_F(CeremonyFolder, AKilledCreationCanBeRepeatedButOtherFilesStay) {
  const CeremonyPlan plan{
      .title = "Again", .curve = hosting_of({.curve = "bn128"}).value()->curve(), .power = 1};
  const std::vector<std::pair<std::string, bool>> cases = {{"private/lock", true},
                                                           {"private/creating", true},
                                                           {"private/notes.txt", false},
                                                           {"private/lock/mine.zkey", false},
                                                           {"public/lock", false}};
  for (std::size_t i = 0; const auto& [name, is_ours] : cases) {
    const std::filesystem::path folder = temporary_.path() / std::to_string(i++);
    ASSERT_TRUE(base::make_folder((folder / name).parent_path()).ok());
    ASSERT_TRUE(base::write_file(folder / name, {}).ok());
    EXPECT_EQ(create(plan, folder, kTestTime, {prover::math::portable_kernels(), random_}).ok(),
              is_ours)
        << name;
  }
}

TEST_F(CeremonyFolder, AnEntryThatIsNotOnDiskIsNotInTheRecord) {
  Folder folder = Folder::open(path_).value();
  const std::string before = base::read_file(record_).value();
  for (const base::FileFault& fault : std::span(base::file_faults()).first(3)) {
    const base::InjectedFault injected(fault);
    EXPECT_THAT(announce(folder, "lost").error().message, HasSubstr(fault.reason));
    EXPECT_EQ(base::read_file(record_).value(), before);
    EXPECT_EQ(folder.record().announcement(), nullptr);
  }
  EXPECT_TRUE(announce(folder, "kept").ok());
  EXPECT_EQ(stored_entries(), 2U);
}

TEST_F(CeremonyFolder, ACrashAtAnyByteOfAnEntryLeavesARecordThatGoesOn) {
  const std::size_t first_bytes = base::read_file(record_)->size();
  Folder folder = Folder::open(path_).value();
  ASSERT_TRUE(announce(folder, "torn").ok());
  const std::string whole = base::read_file(record_).value();
  for (const std::size_t size : {first_bytes + 1, whole.size() - 2, whole.size() - 1}) {
    std::ofstream(record_) << whole.substr(0, size);
    // The spare gets a line only after that is on disk.
    std::ofstream(folder.spare_path() / kRecordFile) << whole.substr(0, first_bytes);
    Folder restarted = Folder::open(path_).value();
    ASSERT_TRUE(announce(restarted, "next").ok());
    EXPECT_EQ(stored_entries(), size == whole.size() - 1 ? 3U : 2U);
  }
}

TEST_F(CeremonyFolder, TwoCommandsContinueOneChain) {
  Folder one = Folder::open(path_).value(), other = Folder::open(path_).value();
  for (Folder* folder : {&one, &other, &one}) ASSERT_TRUE(announce(*folder, "block").ok());
  EXPECT_EQ(stored_entries(), 4U);
  const Folder::Lock lock = one.lock().value();
  EXPECT_EQ(other.lock({}).error().code, base::ErrorCode::unavailable);
}

TEST_F(CeremonyFolder, ItsSecretsArePrivateAndItsTokensAreNotStored) {
  const std::vector<std::string> names = {"Zoë", ""};
  const std::filesystem::path secrets = path_ / Folder::kPrivate;
  const std::vector<std::string> tokens = add_invitations(secrets, names, random_).value();
  EXPECT_EQ(read_invitations(secrets).value(),
            (Invitations{{contributor_of(tokens[0]), "Zoë"}, {contributor_of(tokens[1]), ""}}));
  EXPECT_THAT(base::read_file(secrets / kInvitationsFile).value(), Not(HasSubstr(tokens[0])));
  for (const char* name : {kInvitationsFile, Folder::kSigningKeyFile}) {
    EXPECT_FALSE(base::others_may_read(secrets / name)) << name;
  }
}

TEST(ListOfNames, IsReadAsASpreadsheetSavesIt) {
  EXPECT_THAT(parse_names("Name;;\r\n Zoë ,\r\n,,\r\n\"Doe, Jo \"\"J\"\"\",,\rAl \"B\"").value(),
              ::testing::ElementsAre("Zoë", "Doe, Jo \"J\"", "Al \"B\""));
  for (const char* row : {"Al,al@example.org", "Al;1", "Al\t1", "\"Al\",\"x\"", "\"Al", ",Al"}) {
    EXPECT_THAT(parse_names(std::string("Bo\n") + row).error().message,
                HasSubstr("line 2: want only a name"))
        << row;
  }
  EXPECT_EQ(parse_names("\xe2\x81\xa8"
                        "Al\xe2\x81\xa9")
                ->front(),
            "Al");
  EXPECT_THAT(parse_names("sep=,\nName\nAl").value(), ::testing::ElementsAre("Al"));
  for (const char* text : {"Guests\nName\nAl", "# Exported today\nAl", "```csv\nAl\n```"})
    EXPECT_FALSE(parse_names(text).ok()) << text;
  EXPECT_THAT(parse_names("Zo\xeb").error().message, HasSubstr("not UTF-8"));
  EXPECT_THAT(parse_names("Name\n\n").error().message, HasSubstr("no names"));
}

TEST(CeremonyEnd, IsASpanOrATimeWithItsZone) {
  const base::Time now = base::parse_rfc3339("2027-01-31T15:00:00.000Z").value();
  for (const char* text : {"3h", "180m", "2027-01-31T18:00Z", "2027-01-31T19:00:00+01:00"}) {
    EXPECT_EQ(parse_end(text, now).value(), now + std::chrono::hours(3)) << text;
  }
  for (const char* text : {"", "3", "h", "0h", "-3h", "9999d", "2027-01-31T18:00", "2027-01-31"}) {
    EXPECT_FALSE(parse_end(text, now).ok()) << text;
  }
}

}  // namespace
}  // namespace zkp::ceremony::folder_test
