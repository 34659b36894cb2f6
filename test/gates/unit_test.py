"""The job unit finds wrong results, memory errors, undefined behaviour, races and untested code."""

import pytest

pytestmark = pytest.mark.timeout(3600)
LOCK = "const std::lock_guard lock(mutex_);\n"


def unit(preset, module):
    return ["scripts/ci", "unit", preset, "--only", module]


@pytest.mark.parametrize(("preset", "module"), [("asan", "prover/circom/formats"), ("tsan", "cluster/worker"), ("tsan", "prover/engine")])
def test_it_passes_without_a_fault(copy, preset, module):
    copy.passes(*unit(preset, module))


def test_a_failing_test(copy):
    with copy.planted("src/base/json/json_text_test.cpp", "TEST(Planted, Fails) { FAIL(); }"):
        assert "Planted.Fails" in copy.fails(*unit("asan", "base/json"))


def test_a_signed_overflow(copy):
    fault = "static volatile int planted_max = 2147483647;\nint planted_sum = planted_max + 1;"
    with copy.planted("src/base/json/json_text.cpp", fault):
        assert "signed integer overflow" in copy.fails(*unit("asan", "base/json"))


def test_a_heap_overflow_in_a_file_reader(copy):
    """It reads one byte behind the values, and its results are still right."""
    loop = "  for (std::size_t i = 0; i < count; ++i) {\n"
    fault = "  const volatile std::uint8_t* const end = values.data() + values.size();\n  (void)*end;\n"
    with copy.planted("src/prover/circom/formats/wtns.cpp", fault + loop, instead_of=loop):
        report = copy.fails(*unit("asan", "prover/circom/formats"))
    assert "heap-buffer-overflow" in report
    assert "src/prover/circom/formats/wtns.cpp" in report


@pytest.mark.parametrize("unlocked", ["        feed(task::Progress{", "      if (const auto* assigned"])
def test_a_race_in_the_worker(copy, unlocked):
    """The first is on a thread of the worker, and the second in a callback of gRPC."""
    with copy.planted("src/cluster/worker/worker.cpp", unlocked, instead_of=f"      {LOCK}{unlocked}"):
        assert "ThreadSanitizer: data race" in copy.fails(*unit("tsan", "cluster/worker"))


def test_a_race_in_a_parallel_loop_of_the_prover(copy):
    fault = """#include <latch>
#include "prover/math/parallel/loops.h"
TEST(Planted, Races) {
  std::size_t sum = 0;
  std::latch both(2);
  zkp::prover::math::parallel::for_each(2, [&](std::size_t i) { both.arrive_and_wait(), sum += i; });
  EXPECT_LE(sum, 1U);
}"""
    with copy.planted("src/prover/math/parallel/threads_test.cpp", fault):
        assert "ThreadSanitizer: data race" in copy.fails(*unit("tsan", "prover/math/parallel"))


def test_code_without_a_test(copy):
    """The tests are not instrumented, and the linker keeps their copies of inline functions. So one module alone covers less."""
    coverage = [*unit("coverage", "base"), "--min-coverage", "70"]
    copy.passes(*coverage)
    with copy.planted("src/base/hex.cpp", "".join(f"int planted_{i}(int x) {{\n  return x;\n}}\n" for i in range(400))):
        assert "failed minimum line coverage" in copy.fails(*coverage)
