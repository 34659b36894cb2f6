#include "ceremony/server/queue.h"

#include <random>

#include <gtest/gtest.h>

namespace zkp::ceremony::server::queue_test {
namespace {

using std::chrono::seconds;

constexpr seconds kSilence(10), kByProgram(30), kByHand(100);

Queue queue_of(std::size_t circuits, std::size_t max_waiting = 100) {
  return Queue(
      {std::vector(circuits, Queue::TimeLimits{kByProgram, kByHand}), kSilence, max_waiting});
}

Queue::Time at(int second) { return Queue::Time() + seconds(second); }

base::Status visit(Queue& queue, const std::string& id, int second,
                   const std::string& session = "s") {
  ZKP_CHECK(queue.visit({id, "", session, session.empty(), false, {true}}, at(second)));
  queue.advance(at(second));
  queue.touch(id, at(second));
  return {};
}

std::string holder_after(Queue& queue, std::initializer_list<const char*> visitors, int second) {
  for (const char* id : visitors) EXPECT_TRUE(visit(queue, id, second).ok());
  return queue.holder_of(0)->id;
}

TEST(CeremonyQueue, ATurnEndsAtItsLimitButNotDuringItsCheck) {
  for (const bool is_checking : {false, true}) {
    Queue queue = queue_of(1);
    for (int second = 0; second < 30; ++second) {
      ASSERT_EQ(holder_after(queue, {"a", "b"}, second), "a");
    }
    if (is_checking) queue.begin_check("a");
    EXPECT_EQ(holder_after(queue, {"a", "b"}, 30), is_checking ? "a" : "b");
  }
}

TEST(CeremonyQueue, SomebodyAtAShellMayBeSilentDuringTheTurn) {
  Queue queue = queue_of(1);
  ASSERT_TRUE(visit(queue, "a", 0, "").ok());
  EXPECT_EQ(holder_after(queue, {"b"}, 99), "a");
  EXPECT_EQ(holder_after(queue, {"b"}, 100), "b");
}

TEST(CeremonyQueue, TheEstimateAllowsForATurnByHandAndForOneThatTakesLong) {
  Queue queue = queue_of(1);
  ASSERT_TRUE(visit(queue, "a", 0, "").ok());
  for (const auto& [second, wait] : {std::pair(0, 20), {5, 15}, {40, 40}, {90, 10}}) {
    ASSERT_EQ(holder_after(queue, {"b"}, second), "a");
    EXPECT_EQ(queue.place_of(*queue.find("b"), at(second)).wait, seconds(wait)) << second;
  }
}

TEST(CeremonyQueue, AnAbsentContributorIsPassedAndKeepsThePlace) {
  Queue queue = queue_of(1);
  EXPECT_EQ(holder_after(queue, {"a", "b", "c", "d"}, 0), "a");
  EXPECT_EQ(holder_after(queue, {"c", "d"}, 10), "c");
  queue.complete("c", at(11));
  EXPECT_EQ(holder_after(queue, {"b", "a", "d"}, 11), "b");
  EXPECT_EQ(queue.place_of(*queue.find("a"), at(11)).ahead, 2U);
}

TEST(CeremonyQueue, OnlyThoseWhoArePresentFillIt) {
  Queue queue = queue_of(1, 2);
  holder_after(queue, {"a", "b"}, 0);
  EXPECT_EQ(visit(queue, "c", 9).error().code, base::ErrorCode::resource_exhausted);
  EXPECT_TRUE(visit(queue, "c", 10).ok());
}

TEST(CeremonyQueue, AfterManyLostTurnsAContributorPauses) {
  Queue queue = queue_of(1);
  for (unsigned i = 0; i < Queue::kMaxLostTurns; ++i) {
    ASSERT_EQ(holder_after(queue, {"a"}, 0), "a");
    queue.take_away("a", "wrong");
  }
  EXPECT_EQ(visit(queue, "a", 1).error().code, base::ErrorCode::permission_denied);
  queue.advance(at(0) + Queue::kMemory);
  EXPECT_EQ(holder_after(queue, {"a"}, 3600), "a");
}

struct Simulated {
  enum class Habit : std::uint8_t { honest, vanishes, stalls, fails, leaves };

  void act(Queue& queue, Queue::Time now, std::mt19937& random) {
    if (now < arrives || is_done() || (habit == Habit::vanishes && has_had_turn)) return;
    if (!queue.visit({id, "", "s", false, false, needs}, now).ok()) return;
    queue.advance(now);
    const std::optional<Queue::Turn> turn = queue.find(id)->turn;
    if (!turn) return;
    has_had_turn = true;
    ASSERT_TRUE(needs[turn->circuit]);
    ASSERT_EQ(queue.holder_of(turn->circuit)->id, id);
    if (habit == Habit::fails) queue.take_away(id, "wrong");
    if (habit == Habit::leaves) queue.leave(id);
    if (habit != Habit::honest || (random() % 3 != 0 && now < turn->began + kByProgram / 2)) return;
    ASSERT_EQ(queue.find(id)->lost_turns, 0U);
    queue.begin_check(id);
    queue.complete(id, now);
    needs[turn->circuit] = false;
  }
  [[nodiscard]] bool is_done() const { return std::ranges::count(needs, true) == 0; }

  std::string id;
  Habit habit;
  Queue::Time arrives;
  std::vector<bool> needs;
  bool has_had_turn = false;
};

TEST(CeremonyQueue, HonestContributorsLoseNoTurnAndAllFinishWhateverOthersDo) {
  for (unsigned seed = 0; seed < 10; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    const std::size_t circuits = 1 + seed % 4;
    Queue queue = queue_of(circuits);
    std::vector<Simulated> people;
    for (unsigned i = 0; i < 16; ++i) {
      people.push_back({std::to_string(i),
                        static_cast<Simulated::Habit>(i % 2 == 0 ? 0 : random() % 5),
                        at(static_cast<int>(random() % 60)), std::vector(circuits, true)});
    }
    const auto is_waiting = [](const Simulated& person) {
      return person.habit == Simulated::Habit::honest && !person.is_done();
    };
    for (int second = 0; std::ranges::any_of(people, is_waiting); ++second) {
      ASSERT_LT(second, 1000);
      std::ranges::shuffle(people, random);
      for (Simulated& person : people) person.act(queue, at(second), random);
    }
  }
}

}  // namespace
}  // namespace zkp::ceremony::server::queue_test
