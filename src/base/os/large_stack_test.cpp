#include "base/os/large_stack.h"

#include <stdexcept>
#include <thread>

#include <gtest/gtest.h>

#include "base/secret.h"

#if !defined(_WIN32)
#include <pthread.h>
#endif

namespace zkp::base {
namespace {

TEST(LargeStack, AnOrdinaryThreadDoesTheWorkItself) {
  std::thread::id worker;
  call_with_large_stack([&] { worker = std::this_thread::get_id(); });
  EXPECT_EQ(worker, std::this_thread::get_id());
}

#if !defined(_WIN32)
[[gnu::noinline]] void use_768_kib_and_throw() {
  char frame[768 << 10];
  wipe(frame, sizeof frame);
  throw std::runtime_error("the work has ended");
}

TEST(LargeStack, ASmallThreadGetsMoreAndSeesTheException) {
  pthread_attr_t attributes;
  ASSERT_EQ(::pthread_attr_init(&attributes), 0);
  ASSERT_EQ(::pthread_attr_setstacksize(&attributes, 256 << 10), 0);
  const auto call = [](void*) -> void* {
    EXPECT_THROW(call_with_large_stack([] { use_768_kib_and_throw(); }), std::runtime_error);
    return nullptr;
  };
  pthread_t thread{};
  ASSERT_EQ(::pthread_create(&thread, &attributes, call, nullptr), 0);
  EXPECT_EQ(::pthread_join(thread, nullptr), 0);
  ::pthread_attr_destroy(&attributes);
}
#endif

}  // namespace
}  // namespace zkp::base
