"""The simulation of a cluster finds faults of the scheduler."""

import re

import pytest

pytestmark = pytest.mark.timeout(3600)
PLACEMENT = "src/cluster/coordinator/scheduler/placement.cpp"
# The scheduler gets here if no worker can take the first task of a queue.
NO_WORKER = "        return queue;\n      }"
FAIL_LARGE_TASKS = """
  if (std::ranges::none_of(workers_.all(), [&](auto& w) { return w.second.memory_bytes >= need.memory_bytes; }))
    emit(Fail{latest_attempt(first.task), {task::FailureCode::out_of_memory, "no worker is large enough"}}), queue->head.pop_front();"""
# The store leaves out the queues that no worker can run. This lets the scheduler see them, as another driver may.
ABILITIES = "emit(last_read_);"
READ_ALL_QUEUES = """auto read = last_read_;
  for (auto& each : read.abilities) each.second = 1ULL << 62;
  emit(read);"""
FAIR_ORDER = "const std::vector<ProjectId> order = fair_queuing_.order();"
ONE_QUEUE = """auto order = fair_queuing_.order();
  std::erase_if(order, [&](auto& p) { return queues_.sorted_queues(p).empty(); });
  std::ranges::sort(order, {}, [&](auto& p) { return place_of(queues_.sorted_queues(p)[0]->head[0].task); });"""
FAULTS = {
    "a task fails while no worker is large enough": (NO_WORKER, NO_WORKER + FAIL_LARGE_TASKS, "no worker is large enough"),
    "small tasks wait behind a large one": (NO_WORKER, NO_WORKER + "return nullptr;", "idles beside"),
    "all projects have one queue": (FAIR_ORDER, ONE_QUEUE, "behind the backlog"),
    "a lease ends while the inputs travel": ("options_.delivery(input_bytes_)", "options_.lease()", "do not end|was proved"),
}


@pytest.mark.parametrize("fault", FAULTS)
def test_the_simulation_finds_that(copy, fault):
    right, wrong, finding = FAULTS[fault]
    with copy.planted(PLACEMENT, wrong, instead_of=right), copy.planted(PLACEMENT, READ_ALL_QUEUES, instead_of=ABILITIES):
        copy.passes("scripts/ci", "unit", "build", "release", "cluster_simulation_test")
        report = copy.fails("build/release/bin/cluster_simulation_test", "--gtest_filter=*WhateverFails*")
    assert re.search(f"Which is: .*({finding})", report), report
