// Tests that the library changes no state of its host process, and works in any such state.
// test/library covers what happens only when the library is loaded or a process starts.
#include <cfenv>
#include <clocale>
#include <csignal>
#include <locale>
#include <map>

#include <gmock/gmock.h>
#include <tbb/global_control.h>
#include <tbb/parallel_for.h>

#include "bindings/c/test_calls.h"

#if !defined(_WIN32)
#include <sched.h>

#include <sys/resource.h>
#endif

namespace zkp::bindings::calls {
namespace {

// Loads, logs, starts to unroll, proves, verifies, traps and fails.
void use_the_library() {
  const auto job = new_job();
  zkp_job_set_threads(job, 2);
  const auto key = open_key(kProduct + "product.zkey", job);
  const auto program = open_program(kProduct + "product.wasm", job);
  for (int i = 0; i < 3; ++i) {
    EXPECT_TRUE(proves_product(full_prove(key, program, R"({"x": 1e2, "y": 1.0})", job), 10003));
  }
  const auto count = open_program(kCount + ".wasm");
  EXPECT_EQ(calculate(count, R"({"n": -0, "index": 1})"), ZKP_OK);
  EXPECT_EQ(calculate(count, R"({"n": 3, "index": 2})"), ZKP_UNSATISFIED);
  EXPECT_EQ(calculate(count, R"({"n": 3, "index": 50000000})"), ZKP_INTERNAL);
  // zkp warns of this input.
  EXPECT_EQ(calculate(program, R"({"x": 1e18, "y": 1})"), ZKP_OK);
  EXPECT_EQ(open_key(kProduct + "product.wasm"), ZKP_INVALID_ARGUMENT);
}

std::map<std::string, std::string> state_of_host() {
  std::map<std::string, std::string> state;
  const auto add = [&](const std::string& name, auto... values) {
    ((state[name] += testing::PrintToString(values) + " "), ...);
  };
#if !defined(_WIN32)
  sigset_t blocked;
  ::pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
  for (int signal = 1; signal < NSIG; ++signal) {
    struct sigaction action = {};
    ::sigaction(signal, nullptr, &action);
    add("signal " + std::to_string(signal), reinterpret_cast<std::uintptr_t>(action.sa_handler),
        action.sa_flags, sigismember(&blocked, signal));
  }
  cpu_set_t cores;
  ::sched_getaffinity(0, sizeof(cores), &cores);
  add("scheduling", ::getpriority(PRIO_PROCESS, 0), ::sched_getscheduler(0), CPU_COUNT(&cores));
  add("limits", read("/proc/self/limits"));
  add("thread name", read("/proc/thread-self/comm"));
  add("open files", std::distance(std::filesystem::directory_iterator("/proc/self/fd"), {}));
  add("floating-point traps", ::fegetexcept());
#endif
  add("locale", std::string(std::setlocale(LC_ALL, nullptr)), std::locale().name());
  add("rounding", std::fegetround());
  add("terminate handler", reinterpret_cast<std::uintptr_t>(std::get_terminate()));
  add("new handler", reinterpret_cast<std::uintptr_t>(std::get_new_handler()));
  return state;
}

TEST(Host, KeepsItsState) {
  const auto before = state_of_host();
  use_the_library();
  EXPECT_THAT(state_of_host(), testing::ContainerEq(before));
}

TEST(Host, SeesNoOutput) {
  testing::internal::CaptureStdout();
  testing::internal::CaptureStderr();
  use_the_library();
  const std::string errors = testing::internal::GetCapturedStderr();
  EXPECT_EQ(testing::internal::GetCapturedStdout() + errors, "");
}

// The avx2fma kernels calculate with floating-point numbers.
TEST(Host, MayHaveAnyRoundingMode) {
  for (const int mode : {FE_UPWARD, FE_DOWNWARD, FE_TOWARDZERO, FE_TONEAREST}) {
    ASSERT_EQ(std::fesetround(mode), 0);
    // std::fegetround() does not read the register of the vector instructions.
    const auto thirds = [] {
      const volatile double one = 1, three = 3, ten = 10;
      const volatile double quotients[] = {one / three, -one / three, one / ten};
      return std::vector<double>{quotients[0], quotients[1], quotients[2]};
    };
    const std::vector<double> before = thirds();
    use_the_library();
    EXPECT_EQ(std::fegetround(), mode);
    EXPECT_EQ(thirds(), before);
  }
}

TEST(Host, MayHaveALocaleThatGroupsDigits) {
  struct Grouped : std::numpunct<char> {
    char do_decimal_point() const override { return ','; }
    char do_thousands_sep() const override { return '.'; }
    std::string do_grouping() const override { return "\1"; }
  };
  const std::locale grouped(std::locale::classic(), new Grouped);
  const std::locale before = std::locale::global(grouped);
  use_the_library();
  EXPECT_TRUE(std::locale::global(before) == grouped);
}

std::size_t limit_of_tbb() {
  return tbb::global_control::active_value(tbb::global_control::max_allowed_parallelism);
}

TEST(Host, KeepsItsLimitOfTbbEvenDuringAProof) {
  const auto key = open_key(kProduct + "product.zkey");
  for (std::size_t limit : {1U, 7U}) {
    const tbb::global_control control(tbb::global_control::max_allowed_parallelism, limit);
    const auto job = new_job();
    zkp_job_set_threads(job, 2);
    const auto check = [](void* expected, zkp_stage, double) {
      EXPECT_EQ(limit_of_tbb(), *static_cast<std::size_t*>(expected));
    };
    zkp_job_set_progress(job, check, &limit);
    // oneTBB warns on stderr if it is asked for more threads than it may start.
    testing::internal::CaptureStderr();
    EXPECT_TRUE(proves_product(prove(key, read(kProduct + "product.wtns"), job)));
    EXPECT_EQ(testing::internal::GetCapturedStderr(), "");
    EXPECT_EQ(limit_of_tbb(), limit);
  }
}

// oneTBB skips loops that are nested in a cancelled loop. That must not leave a result incomplete.
TEST(Host, MayCallFromItsOwnCancelledLoopOfTbb) {
  tbb::task_group_context loop;
  const auto body = [&](int) {
    loop.cancel_group_execution();
    use_the_library();
    EXPECT_EQ(verify(open_verifier(kProduct + "verification_key.json"),
                     read(kProduct + "proof.json"), "[179]"),
              ZKP_INVALID_PROOF);
  };
  tbb::parallel_for(0, 1, body, loop);
}

}  // namespace
}  // namespace zkp::bindings::calls
