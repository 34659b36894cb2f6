#include "ceremony/server/turn_scheduler.h"

#include <gmock/gmock.h>

#include "base/hex.h"
#include "ceremony/record/test_records.h"

namespace zkp::ceremony::server::turn_scheduler_test {
namespace {

using base::ErrorCode;
using State = View::State;

constexpr std::uint64_t kResponseBytes = 100;
constexpr int kLastSecond = 3600;

TurnScheduler::Now at(int second) {
  return {Queue::Time() + std::chrono::seconds(second), kTestTime + std::chrono::seconds(second)};
}

// Alice has the turn, and Bob waits.
class CeremonyTurns : public testing::Test {
 protected:
  CeremonyTurns() {
    const FileDigest file{digits_of(1, 64), 1};
    append(Beginning{.title = "Election",
                     .curve = "bn128",
                     .public_key = base::to_hex(base::ed25519::public_key_of(signer_.key)),
                     .powers = file,
                     .circuits = {{"vote", file, file, {.point_bytes = 64}}}});
    append(Announcement{"block 9", at(kLastSecond).wall});
    scheduler_.emplace(record_, TurnScheduler::Options{});
    use_latest_file();
    for (const Participant& caller : {alice_, bob_})
      ZKP_ASSERT(scheduler_->visit(caller, {}, at(0)).ok());
    (void)scheduler_->take_effects();
  }

  void append(const Entry::Body& body) {
    ZKP_ASSERT(!record_.extend({signer_.add(body).entries.back()}));
  }
  void use_latest_file() {
    auto layout = std::make_shared<TurnScheduler::Layout>();
    layout->contribution_count = record_.contributions_to(0).size();
    layout->response_bytes = kResponseBytes;
    scheduler_->use_file(0, std::move(layout), at(0));
  }
  TurnScheduler::UploadId begin_upload() {
    return scheduler_->begin_part(alice_, {}, {0, kResponseBytes}, at(0)).value();
  }
  TurnScheduler::Check begin_check() {
    return scheduler_->begin_check(alice_, begin_upload(), at(0)).value();
  }
  std::pair<State, State> states(int second = 0) const {
    return {scheduler_->view_of(alice_, at(second)).state,
            scheduler_->view_of(bob_, at(second)).state};
  }
  template <class Effect>
  std::ptrdiff_t take_count_of() {
    return std::ranges::count_if(
        scheduler_->take_effects(),
        [](const TurnScheduler::Effect& effect) { return std::holds_alternative<Effect>(effect); });
  }

  const Participant alice_{digits_of(1, 32), "", "a"}, bob_{digits_of(2, 32), "", "b"};
  Signer signer_;
  Record record_;
  std::optional<TurnScheduler> scheduler_;
};

TEST_F(CeremonyTurns, ATurnIsCompleteOnlyWithItsEntry) {
  EXPECT_EQ(scheduler_->find_turn(bob_, {}, at(0)).error().code, ErrorCode::conflict);
  const TurnScheduler::Check check = begin_check();
  EXPECT_EQ(check.claim.position, 1U);
  ASSERT_TRUE(scheduler_->visit(bob_, {}, at(1000)).ok());
  EXPECT_EQ(states(1000), std::pair(State::checking, State::waiting));

  append(contribution_by(1, 1));
  EXPECT_FALSE(scheduler_->has_latest_file(0));
  use_latest_file();
  EXPECT_TRUE(scheduler_->end_check(check, {}, at(1000)).ok());
  EXPECT_EQ(states(1000), std::pair(State::done, State::turn));
  EXPECT_EQ(take_count_of<TurnScheduler::DiscardUpload>(), 1);
}

TEST_F(CeremonyTurns, OnlyManyWrongUploadsCostTheTurn) {
  const auto end_with = [&](ErrorCode code) {
    return scheduler_->end_check(begin_check(), base::Error{code, "why"}, at(0)).error().code;
  };
  EXPECT_EQ(end_with(ErrorCode::resource_exhausted), ErrorCode::unavailable);
  EXPECT_EQ(states(), std::pair(State::turn, State::waiting));
  for (unsigned count = 0; count < Queue::kMaxRefusals; ++count) {
    EXPECT_EQ(states(), std::pair(State::turn, State::waiting));
    EXPECT_EQ(end_with(ErrorCode::failed_precondition), ErrorCode::invalid_argument);
  }
  EXPECT_EQ(states(), std::pair(State::waiting, State::turn));
}

TEST_F(CeremonyTurns, ATurnByHandOutlastsSilenceAndARestartUntilItsEnd) {
  ASSERT_TRUE(scheduler_->visit(alice_, {.name = "Alice", .works_by_hand = true}, at(0)).ok());
  const SavedQueue saved = scheduler_->present(at(0));
  scheduler_.emplace(record_, TurnScheduler::Options{});
  use_latest_file();
  scheduler_->restore(saved, at(0));
  ASSERT_TRUE(scheduler_->visit(bob_, {}, at(590)).ok());
  ASSERT_TRUE(scheduler_->visit(alice_, {.works_by_hand = true, .after = "none"}, at(591)).ok());
  EXPECT_EQ(states(591), std::pair(State::turn, State::waiting));
  EXPECT_EQ(scheduler_->look({alice_.id, "", ""}, at(591)).name, "Alice");
  ASSERT_TRUE(scheduler_->visit(alice_, {.works_by_hand = false}, at(592)).ok());
  EXPECT_EQ(states(592), std::pair(State::turn, State::waiting));
  ASSERT_TRUE(scheduler_->visit(bob_, {}, at(601)).ok());
  EXPECT_THAT(scheduler_->find_turn(alice_, {}, at(601)).error().message,
              testing::HasSubstr("your turn has ended: your turn took too long"));
}

TEST_F(CeremonyTurns, AClockThatIsWrongForAWhileSendsNobodyAway) {
  const auto ahead = [](int second) {
    return TurnScheduler::Now{at(second).steady, at(second).wall + std::chrono::days(1)};
  };
  for (const bool restarts : {false, true}) {
    if (restarts) {
      const SavedQueue saved = scheduler_->present(at(0));
      scheduler_.emplace(record_, TurnScheduler::Options{});
      use_latest_file();
      scheduler_->restore(saved, at(0));
    }
    scheduler_->advance(ahead(1));
    EXPECT_EQ(scheduler_->view_of(bob_, ahead(3)).state, State::waiting);
    EXPECT_FALSE(scheduler_->find_turn(alice_, {}, ahead(3)).ok());
    scheduler_->advance(at(4));
    EXPECT_EQ(take_count_of<TurnScheduler::OpenOrClose>(), 0);
  }
  scheduler_->advance(ahead(5));
  scheduler_->advance(ahead(605));
  EXPECT_EQ(scheduler_->view_of(bob_, ahead(605)).state, State::closed);
}

TEST_F(CeremonyTurns, AnUploadContinuesAtItsEndOrBeginsAgain) {
  const TurnScheduler::UploadId first = begin_upload();
  ASSERT_TRUE(scheduler_->note_progress(alice_, first, 40, {}, at(0)).ok());
  EXPECT_THAT(scheduler_->begin_part(alice_, {}, {50, kResponseBytes}, at(0)).error().message,
              testing::HasSubstr("offset 40"));
  EXPECT_EQ(scheduler_->begin_part(alice_, {}, {40, kResponseBytes}, at(0))->number, first.number);
  EXPECT_NE(begin_upload().number, first.number);
  EXPECT_EQ(take_count_of<TurnScheduler::DiscardUpload>(), 1);
  EXPECT_EQ(scheduler_->begin_check(alice_, first, at(0)).error().code, ErrorCode::conflict);
}

TEST_F(CeremonyTurns, TheAnnouncedEndClosesEveryTurn) {
  const TurnScheduler::UploadId upload = begin_upload();
  scheduler_->advance(at(kLastSecond));
  EXPECT_EQ(take_count_of<TurnScheduler::OpenOrClose>(), 1);
  EXPECT_EQ(states(kLastSecond), std::pair(State::closed, State::closed));
  EXPECT_EQ(scheduler_->begin_check(alice_, upload, at(kLastSecond)).error().code,
            ErrorCode::conflict);
}

}  // namespace
}  // namespace zkp::ceremony::server::turn_scheduler_test
