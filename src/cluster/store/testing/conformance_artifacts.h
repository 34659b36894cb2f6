#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <thread>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/crypto/sha256.h"
#include "base/os/test_files.h"
#include "base/time.h"
#include "cluster/store/artifact_store.h"

// Tests that every ArtifactStore must pass.
namespace zkp::cluster::store {

using namespace std::chrono_literals;

struct ArtifactDriver {
  std::string name;
  std::function<std::unique_ptr<ArtifactStore>(const std::filesystem::path& folder)> open;
};

class ArtifactConformance : public testing::TestWithParam<ArtifactDriver> {
 protected:
  ArtifactConformance() { artifacts_ = GetParam().open(folder_.path()); }

  std::string put(std::string_view content) {
    const auto upload = artifacts_->begin().value();
    const std::size_t half = content.size() / 2;
    EXPECT_TRUE(upload->append(base::as_bytes(content.substr(0, half))).ok());
    EXPECT_TRUE(upload->append(base::as_bytes(content.substr(half))).ok());
    return upload->finish().value();
  }
  // Returns a time after all earlier calls and before all later ones, even for a coarse clock.
  static base::Time between() {
    const base::SystemClock clock;
    const base::Time time = clock.now() + 10ms;
    while (clock.now() <= time + 10ms) std::this_thread::yield();
    return time;
  }
  std::string read(const std::string& digest, std::uint64_t offset, std::size_t max) {
    return base::to_string(artifacts_->read(digest, offset, max).value());
  }

  const base::TemporaryFolder folder_;
  std::unique_ptr<ArtifactStore> artifacts_;
};

TEST_P(ArtifactConformance, FilesAreFoundByTheirDigests) {
  const std::string digest = put("hello");
  EXPECT_EQ(digest, base::digest_name(base::sha256(base::as_bytes("hello"))));
  EXPECT_EQ(artifacts_->size_bytes(digest).value(), 5U);
  EXPECT_EQ(read(digest, 0, 100), "hello");
}

TEST_P(ArtifactConformance, PartsOfAFileCanBeRead) {
  const std::string digest = put("0123456789");
  EXPECT_EQ(read(digest, 3, 4), "3456");
  EXPECT_EQ(read(digest, 8, 4), "89");
  EXPECT_EQ(read(digest, 10, 4), "");
  EXPECT_EQ(read(digest, ~std::uint64_t{0}, 4), "");
  EXPECT_EQ(read(digest, 0, 0), "");
  EXPECT_EQ(read(digest, 0, ~std::size_t{0}), "0123456789");
}

TEST_P(ArtifactConformance, FilesCanBeEmpty) {
  const std::string digest = put("");
  EXPECT_EQ(artifacts_->size_bytes(digest).value(), 0U);
  EXPECT_EQ(read(digest, 0, 1), "");
}

TEST_P(ArtifactConformance, TheSameFileCanBeUploadedAgain) {
  const std::string digest = put("hello");
  EXPECT_EQ(put("hello"), digest);
  EXPECT_EQ(read(digest, 0, 100), "hello");
}

TEST_P(ArtifactConformance, UnfinishedUploadsAreNotVisible) {
  const std::string digest = base::digest_name(base::sha256(base::as_bytes("hello")));
  {
    const auto upload = artifacts_->begin().value();
    ASSERT_TRUE(upload->append(base::as_bytes("hello")).ok());
    EXPECT_FALSE(artifacts_->size_bytes(digest).ok());
  }
  EXPECT_EQ(artifacts_->size_bytes(digest).error().code, base::ErrorCode::not_found);
  EXPECT_EQ(artifacts_->read(digest, 0, 1).error().code, base::ErrorCode::not_found);
}

TEST_P(ArtifactConformance, InvalidDigestsAreNotFound) {
  put("hello");
  for (const char* name : {"", "sha256:", "sha256:00", "../escape", "sha256:../../../etc/passwd",
                           "2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824"}) {
    EXPECT_EQ(artifacts_->size_bytes(name).error().code, base::ErrorCode::not_found) << name;
    EXPECT_EQ(artifacts_->read(name, 0, 1).error().code, base::ErrorCode::not_found) << name;
    EXPECT_EQ(artifacts_->touch(name).error().code, base::ErrorCode::not_found) << name;
  }
}

TEST_P(ArtifactConformance, UnusedFilesAreRemoved) {
  const std::string used = put("used"), touched = put("touched"), unused = put("unused");
  const base::Time before = between();
  ASSERT_TRUE(artifacts_->touch(touched).ok());
  const std::string added = put("new");
  EXPECT_EQ(artifacts_->remove_unused({used}, before).value(), 1U);
  EXPECT_EQ(artifacts_->size_bytes(unused).error().code, base::ErrorCode::not_found);
  EXPECT_EQ(artifacts_->touch(unused).error().code, base::ErrorCode::not_found);
  EXPECT_EQ(read(used, 0, 100), "used");
  EXPECT_EQ(read(touched, 0, 100), "touched");
  EXPECT_EQ(read(added, 0, 100), "new");
  EXPECT_EQ(put("unused"), unused);
  EXPECT_EQ(read(unused, 0, 100), "unused");
}

TEST_P(ArtifactConformance, AFileThatIsStoredAgainIsNew) {
  const std::string digest = put("hello");
  const base::Time before = between();
  EXPECT_EQ(put("hello"), digest);
  EXPECT_EQ(artifacts_->remove_unused({}, before).value(), 0U);
  EXPECT_EQ(read(digest, 0, 100), "hello");
}

TEST_P(ArtifactConformance, AFileIsRemovedUnlessItIsNew) {
  const std::string old = put("old"), touched = put("touched");
  const base::Time before = between();
  ASSERT_TRUE(artifacts_->touch(touched).ok());
  for (const std::string& digest : {old, old, touched, std::string("../escape")}) {
    EXPECT_TRUE(artifacts_->remove(digest, before).ok()) << digest;
  }
  EXPECT_EQ(artifacts_->size_bytes(old).error().code, base::ErrorCode::not_found);
  EXPECT_EQ(read(touched, 0, 100), "touched");
}

TEST_P(ArtifactConformance, PartsStayAsTheyAreUntilTheyAreRemoved) {
  const auto upload = task::TaskId::first_at(base::from_unix_ms(1));
  const auto other = task::TaskId::first_at(base::from_unix_ms(2));
  ASSERT_TRUE(artifacts_->put_part(upload, 12, base::as_bytes("first")).ok());
  ASSERT_TRUE(artifacts_->put_part(upload, 12, base::as_bytes("second")).ok());
  ASSERT_TRUE(artifacts_->put_part(upload, 0, {}).ok());
  ASSERT_TRUE(artifacts_->put_part(other, 1, base::as_bytes("other")).ok());
  EXPECT_EQ(artifacts_->remove_unused({}, between()).value(), 0U);
  EXPECT_THAT(artifacts_->parts_of(upload).value(), testing::ElementsAre(0, 12));
  EXPECT_EQ(artifacts_->uploads_with_parts().value(), (std::set{upload, other}));
  EXPECT_EQ(read(part_name(upload, 12), 1, 100), "irst");
  EXPECT_EQ(artifacts_->size_bytes(part_name(upload, 0)).value(), 0U);
  EXPECT_EQ(artifacts_->size_bytes(part_name(upload, 1)).error().code, base::ErrorCode::not_found);

  for (int i = 0; i < 2; ++i) EXPECT_TRUE(artifacts_->remove_parts(upload).ok());
  EXPECT_THAT(artifacts_->parts_of(upload).value(), testing::IsEmpty());
  EXPECT_EQ(artifacts_->uploads_with_parts().value(), std::set{other});
  EXPECT_EQ(artifacts_->read(part_name(upload, 12), 0, 1).error().code, base::ErrorCode::not_found);
  EXPECT_EQ(read(part_name(other, 1), 0, 100), "other");
}

TEST_P(ArtifactConformance, ThreadsCanUploadTheSameFile) {
  const std::string content(100'000, 'x');
  std::vector<std::string> digests(8);
  {
    std::vector<std::jthread> threads;
    for (auto& digest : digests) threads.emplace_back([&] { digest = put(content); });
  }
  for (const auto& digest : digests) EXPECT_EQ(read(digest, 0, 200'000), content);
}

}  // namespace zkp::cluster::store
