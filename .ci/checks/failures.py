#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the failed tests of a Maven log, each with the start of its stack trace. Usage: failures.py LOG LINES"""
import re
import sys
from pathlib import Path

FAILED_TEST = re.compile(r"\[ERROR\] (.*?)(?: -- Time elapsed: .*)? <<< (?:FAILURE|ERROR)!$")
LIBRARY_FRAME = re.compile(r"\s+(at (?!.*io\.github\.backstop\.)|\.\.\. \d+ more)")
WIDTH = 240


def failed_tests(lines: list[str]) -> list[list[str]]:
    """Each test's name, followed by its trace without the frames of other projects."""
    tests: list[list[str]] = []
    in_trace = False
    for line in lines:
        if match := FAILED_TEST.match(line):
            tests.append([match[1].removeprefix("io.github.backstop.")])
            in_trace = True
        elif line.startswith(("[INFO]", "[WARNING]", "[ERROR]")):
            in_trace = False
        elif in_trace and line.strip() and not LIBRARY_FRAME.match(line):
            tests[-1].append("    " + line.strip())
    return tests


def digest(log: str, room: int) -> list[str]:
    """At most `room` lines. Without a failed test, these are Maven's first errors, or else the end of the log."""
    lines = re.sub(r"\x1b\[[0-9;]*m", "", log).splitlines()
    tests = failed_tests(lines)
    if not tests:
        return [line for line in lines if line.startswith("[ERROR]")][:room] or lines[-room:]
    if len(tests) > room:
        return [test[0] for test in tests[:room - 1]] + [f"and {len(tests) - room + 1} more"]
    return [line for test in tests for line in test[:room // len(tests)]]


if __name__ == "__main__":
    text = Path(sys.argv[1]).read_text(encoding="utf-8", errors="replace")
    print("\n".join(line[:WIDTH] for line in digest(text, int(sys.argv[2]))))
