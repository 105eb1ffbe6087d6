# SPDX-License-Identifier: Apache-2.0
"""Runs jobs from one queue, each with its log, and sums them up."""
import os
import re
import signal
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path

from scheduler import Job, next_job
from sources import ROOT


def duration(seconds: float) -> str:
    return "%d:%02d" % divmod(seconds, 60)


def lines(file: Path) -> list[str]:
    return file.read_text(encoding="utf-8", errors="replace").splitlines()


def hung_at(output: str) -> list[str]:
    """Backstop's frames of the first thread that JUnit interrupted at its timeout."""
    stack = re.search(r'^Thread (".*?").* will be interrupted\.$.*?^\1 (.*?)^$', output, re.MULTILINE | re.DOTALL)
    return re.findall(r"io\.github\.backstop\..*\.java:\d+\)", stack[2]) if stack else []


@dataclass(frozen=True)
class Result:
    job: Job
    outcome: str
    seconds: float
    # Of the job and the processes that it has waited for. A job with little of it mostly waits.
    processor_seconds: float = 0

    def __str__(self) -> str:
        return (f"== {self.job.name:<44} {self.outcome} in {duration(self.seconds)}, "
                f"processor time {duration(self.processor_seconds)}")


class Run:
    def __init__(self, command: list[str], logs: Path) -> None:
        self.command, self.logs, self.start = command, logs, time.monotonic()
        self.results: list[Result] = []
        logs.mkdir(parents=True, exist_ok=True)

    def log(self, job: Job) -> Path:
        return self.logs / (re.sub("[:/]", "-", job.name) + ".log")

    def passed(self, *names: str) -> bool:
        return set(names) <= {result.job.name for result in self.results if result.outcome == "passed"}

    def unpassed(self) -> list[str]:
        return [result.job.name for result in self.results if result.outcome != "passed"]

    def queue(self, jobs: list[Job]) -> None:
        waiting = list(jobs)
        running: dict[Job, tuple[subprocess.Popen[bytes], float]] = {}
        try:
            while waiting or running:
                if job := next_job(waiting, list(running)):
                    waiting.remove(job)
                    if self.passed(*job.needs):
                        running[job] = self.launch(job), time.monotonic()
                    else:
                        self.results.append(Result(job, "NOT RUN", 0))
                    continue
                pid, status, used = os.wait4(-1, 0)
                job = next(job for job, (process, _) in running.items() if process.pid == pid)
                process, start = running.pop(job)
                process.returncode = os.waitstatus_to_exitcode(status)
                self.results.append(Result(job, "FAILED" if process.returncode else "passed",
                                           time.monotonic() - start, used.ru_utime + used.ru_stime))
                totals = [line for line in lines(self.log(job)) if re.search(r"Tests run: .*Skipped: \d+$", line)]
                print(*totals, self.results[-1], sep="\n")
        finally:
            for job, (process, start) in running.items():
                os.killpg(process.pid, signal.SIGTERM)
                self.results.append(Result(job, "INTERRUPTED", time.monotonic() - start))
            self.results += [Result(job, "NOT RUN", 0) for job in waiting]

    def launch(self, job: Job) -> subprocess.Popen[bytes]:
        print(f"== {job.name} started at {duration(time.monotonic() - self.start)}, log in {self.log(job)}")
        with self.log(job).open("w") as log:
            # A process group for each job lets an interrupt end its servers too.
            return subprocess.Popen([*self.command, *job.step], stdin=subprocess.DEVNULL, stdout=log,
                                    stderr=subprocess.STDOUT, process_group=0)

    def print_failures(self) -> None:
        failed = [result.job for result in self.results if result.outcome == "FAILED"]
        if not failed:
            return
        outputs = [file for depth in ("*", "*/*") for file in ROOT.glob(f"{depth}/target/*-reports/*-output.txt")]
        # A test that hung has written the stacks of all threads into its output.
        hung = [file for file in outputs if b"PreInterruptThreadDumpPrinter" in file.read_bytes()][:3]
        for file in hung:
            print(f"== {file}", *[line for line in lines(file) if line.strip()][-400:], sep="\n")
        for job in failed:
            print(f"== end of {self.log(job)}", *(line[:1000] for line in lines(self.log(job))[-200:]), sep="\n")
        for job in failed:
            print(f"== failures of {job.name}")
            subprocess.run([sys.executable, ROOT / ".ci/checks/failures.py", self.log(job),
                            str(max(4, 48 // len(failed)))], check=False)
        # Maven does not name a test that ignores the interrupt, and only the end of this output may be kept.
        for file in hung:
            frames = hung_at("\n".join(lines(file)))
            print(f"== {file.name.removesuffix('-output.txt')} hung", *frames[:8], sep="\n    ")

    def summary(self) -> str:
        text = [f"== summary after {duration(time.monotonic() - self.start)}", *map(str, self.results)]
        for part in sorted({result.job.part for result in self.results} - {""}):
            own = [result for result in self.results if result.job.part == part]
            outcome = "passed" if all(result.outcome == "passed" for result in own) else "NOT PASSED"
            text.append(f"== part {part}: {outcome}, {sum(result.seconds for result in own) / 60:.1f} minutes of jobs")
        if names := self.unpassed():
            text.append("== to repeat what has not passed: .ci/run " + " ".join(dict.fromkeys(["build", *names])))
        return "\n".join(text)
