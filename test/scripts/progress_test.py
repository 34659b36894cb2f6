"""What a user sees of the first build."""

import runpy

from harness import TOP

report = runpy.run_path(str(TOP / "scripts/lib/progress"))["report"]


def shown(lines, is_terminal):
    """The keys of `lines` are the seconds at which they arrive."""
    return "".join(report(lines.values(), is_terminal, iter([0, *lines]).__next__))


def test_a_log_gets_the_time_that_is_left_each_half_minute():
    steps = {1: 1, 30: 5, 59: 10, 120: 20, 590: 99}
    assert shown({second: f"[{step}/100] Building\n" for second, step in steps.items()}, False).splitlines() == [
        "building: 5 of 100 steps in 0 min 30 s",
        "building: 20 of 100 steps in 2 min 0 s, about 8 min left",
        "building: 99 of 100 steps in 9 min 50 s, less than a minute left",
    ]


def test_a_terminal_keeps_only_the_messages_of_the_compiler():
    output = shown({1: "[0/0] Checking\n", 2: "[1/2] Building\n", 3: "a.cpp:1: warning\n", 4: "[2/2] Linking\n"}, True)
    assert "1 of 2 steps" in output
    assert [line.split("\r\x1b[K")[-1] for line in output.split("\n")] == ["a.cpp:1: warning", ""]
