# SPDX-License-Identifier: Apache-2.0
"""Decides which job starts next."""
from dataclasses import dataclass

MOST_SERVERS = 3
MOST_JOBS = 4


@dataclass(frozen=True)
class Job:
    name: str
    part: str
    step: tuple[str, ...]
    minutes: int
    servers: int
    # Two Maven runs must not write to one module's target directory.
    modules: frozenset[str] = frozenset()
    needs: tuple[str, ...] = ()


def next_job(waiting: list[Job], running: list[Job]) -> Job | None:
    """The longest that can start. Shorter jobs take no servers while it waits for some, or it would come last."""
    if len(running) >= MOST_JOBS:
        return None
    unfinished = {job.name for job in waiting + running}
    free = MOST_SERVERS - sum(job.servers for job in running)
    for job in sorted(waiting, key=lambda job: -job.minutes):
        if unfinished.isdisjoint(job.needs) and not any(job.modules & other.modules for other in running):
            if job.servers <= free:
                return job
            free = 0
    return None
