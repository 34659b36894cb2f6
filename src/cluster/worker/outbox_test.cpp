#include "cluster/worker/outbox.h"

#include <fstream>

#include <gmock/gmock.h>

#include "base/os/test_files.h"

namespace zkp::cluster::worker {
namespace {

using testing::ElementsAre;
using testing::Pair;

TEST(Outbox, KeepsResultsForTheNextProcess) {
  const base::TemporaryFolder folder;
  const auto task = *task::TaskId::parse("0190b0a0-0000-7000-8000-000000000001");
  const AttemptRef first{task, {1}}, second{task, {2}};
  const AttemptResult failure = task::Failure{.message = "why"};
  const AttemptResult proof =
      Success{{"a proof", "[]", "a receipt"},
              task::Stages{.proof = std::chrono::microseconds(67'001), .is_key_prepared = true}};
  {
    const Outbox outbox = Outbox::open(folder.path()).value();
    ASSERT_TRUE(outbox.write(first, failure).ok());
    ASSERT_TRUE(outbox.write(second, proof).ok());
  }
  const Outbox outbox = Outbox::open(folder.path()).value();
  EXPECT_THAT(outbox.read(), ElementsAre(Pair(first, failure), Pair(second, proof)));
  outbox.remove(first);
  EXPECT_THAT(outbox.read(), ElementsAre(Pair(second, proof)));
}

TEST(Outbox, ADiskThatFailsChangesNothing) {
  const base::TemporaryFolder folder;
  const Outbox outbox = Outbox::open(folder.path()).value();
  const AttemptRef ref{{}, {1}};
  ASSERT_TRUE(outbox.write(ref, Success{{"a proof", "[]"}}).ok());
  base::expect_harmless_faults(folder.path(),
                               [&] { return outbox.write(ref, Success{{"another", "[]"}}); });
}

TEST(Outbox, KeepsAFileThatCannotBeRead) {
  const base::TemporaryFolder folder;
  const Outbox outbox = Outbox::open(folder.path()).value();
  const auto broken = folder.path() / "broken.result";
  std::ofstream(broken) << "\xff";
  EXPECT_TRUE(outbox.read().empty());
  EXPECT_TRUE(std::filesystem::exists(broken));
}

}  // namespace
}  // namespace zkp::cluster::worker
