# SPDX-License-Identifier: Apache-2.0
"""Usage:
  .ci/run                          the gate
  .ci/run PART...                  one build, and these parts
  .ci/run changed COMMIT [--list]  the parts that the changes since that commit reach
  .ci/run all                      the gate and every part
  .ci/run JOB...                   steps, or jobs as a summary names them; most need "build" too"""
import signal
import sys
from typing import NoReturn

import jobs
import reach
from execution import Run
from sources import PARTS, ROOT


def refuse(problem: str) -> NoReturn:
    print(problem, __doc__, f"Parts: {' '.join(PARTS)}", f"Steps: {' '.join(jobs.STEPS)}", sep="\n", file=sys.stderr)
    sys.exit(2)


def changed_parts(arguments: list[str]) -> list[str]:
    commits = [word for word in arguments if word != "--list"]
    if len(commits) != 1:
        refuse("Name one commit.")
    causes = {part: path for path in reach.changed_since(commits[0]) for part in reach.reached_by(path)}
    print("\n".join(f"{part:<14} {path}" for part, path in sorted(causes.items())) or "No change reaches a part.")
    if "--list" in arguments or not causes:
        sys.exit(0)
    return sorted(causes)


def execute(run: Run, *stages: list[str]) -> None:
    """Builds once, and then runs each list of names from one queue."""
    names = [name for stage in stages for name in stage]
    first = [name for name in ("verify", "build") if name in names][:1]
    first += [name for name in ("packages", "docs", "self-test") if name in names]
    run.queue([jobs.step(name) for name in first])
    queues = [jobs.with_needs([job for name in stage if name not in [*first, "build"] for job in jobs.named(name)])
              for stage in stages]
    if "verify" in run.unpassed() and any(queues):
        run.queue([jobs.step("build")])
    if {"build", "packages"}.isdisjoint(run.unpassed()):
        for queue in queues:
            run.queue(queue)


def main(names: list[str]) -> None:
    if names[:1] == ["changed"]:
        names = changed_parts(names[1:])
    if names in ([], ["all"]):
        stages = [["verify", "packages", "docs", "self-test", *jobs.GATE], PARTS if names else []]
    elif unknown := [name for name in names if not jobs.named(name)]:
        refuse(f"No part, step or job is named {', '.join(unknown)}.")
    else:
        stages = [names + (["build", "packages"] if set(names) & set(PARTS) else [])]
    for ending in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(ending, lambda number, _: sys.exit(128 + number))
    run = Run(["bash", str(ROOT / ".ci/run"), "--job"], ROOT / "target/ci")
    try:
        execute(run, *stages)
    finally:
        run.print_failures()
        print(run.summary())
    sys.exit(1 if run.unpassed() else 0)


if __name__ == "__main__":
    main(sys.argv[1:])
