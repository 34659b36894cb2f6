#include "base/os/background_thread.h"

#include <future>

#include <gtest/gtest.h>

namespace zkp::base {
namespace {

TEST(BackgroundThread, GoesOnAfterAJobHasRunOutOfMemory) {
  std::promise<std::thread::id> ran;
  BackgroundThread background;
  background.add([](const std::stop_token&) { throw std::bad_alloc(); });
  background.add([&](const std::stop_token&) { ran.set_value(std::this_thread::get_id()); });
  EXPECT_NE(ran.get_future().get(), std::this_thread::get_id());
}

TEST(BackgroundThread, StopsTheCurrentJobAndDropsTheOthers) {
  std::promise<void> began;
  bool second_ran = false;
  {
    BackgroundThread background;
    background.add([&](const std::stop_token& stop) {
      began.set_value();
      while (!stop.stop_requested()) std::this_thread::yield();
    });
    background.add([&](const std::stop_token&) { second_ran = true; });
    began.get_future().wait();
  }
  EXPECT_FALSE(second_ran);
}

}  // namespace
}  // namespace zkp::base
