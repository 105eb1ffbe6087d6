# SPDX-License-Identifier: Apache-2.0
"""Tests which parts a change selects, and the queue that runs them."""
import random
import re
import tempfile
import unittest
from fnmatch import filter as matching
from pathlib import Path

import jobs
from execution import Run, hung_at
from reach import GROUPS, reached_by
from scheduler import Job, next_job
from sources import PARTS, ROOT, TAGS, git_paths, module_tags, rows, test_classes, test_sources

ALL = jobs.with_needs([job for part in PARTS for job in jobs.named(part)])


def reached(directory: str) -> set[str]:
    return set().union(*map(reached_by, git_paths("ls-files", directory)))


class Reach(unittest.TestCase):
    def test_migration_reaches_tools_and_domains(self) -> None:
        self.assertEqual({"tools", "domains"}, reached("tools/migration"))

    def test_the_listener_port_reaches_every_part_that_ports_run_in(self) -> None:
        self.assertEqual(set(PARTS) - {"queue-manager", "release"}, reached("libraries/listener-port"))

    def test_an_unknown_path_reaches_every_part(self) -> None:
        for path in ("libraries/new/src/main/java/New.java", "pom.xml", ".ci/run"):
            self.assertEqual(set(PARTS), reached_by(path))

    def test_a_module_reaches_the_parts_of_its_tests(self) -> None:
        for module in test_sources():
            self.assertLessEqual(module_tags(module) & set(TAGS), reached_by(f"{module}/src/main/A.java"), module)

    def test_a_page_reaches_the_parts_that_read_it(self) -> None:
        self.assertEqual(set(), reached_by("docs/reference/glossary.md"))
        for module, sources in test_sources().items():
            for path, text in sources.items():
                parts = test_classes(module).get(Path(path).stem, set()) & set(TAGS)
                for page in re.findall(r'((?:guide|reference)/[\w-]+\.md)"', text):
                    self.assertLessEqual(parts, reached_by(f"docs/{page}"), f"{path} reads {page}")

    def test_each_row_names_files_and_parts(self) -> None:
        files = git_paths("ls-files", "-co", "--exclude-standard")
        for pattern, *words in rows("reach.txt"):
            self.assertTrue(matching(files, pattern), pattern)
            self.assertLessEqual(set(words), {*PARTS, *GROUPS, "own"})


class Queue(unittest.TestCase):
    def test_each_tagged_server_test_has_a_job(self) -> None:
        names = [job.name for job in ALL]
        self.assertIn("tools:WildFlyJavaxMigrationIT", names, "its tag is two classes up")
        self.assertEqual([], matching(names, "*:*Contract"))
        self.assertEqual(module_tags(jobs.SERVERS) & set(TAGS),
                         {job.part for job in ALL if job.name.endswith(("IT", ":browser"))})
        for pattern, *_ in rows("jobs.txt"):
            self.assertTrue(matching(names + jobs.STEPS, pattern), pattern)

    def test_the_limits_hold_in_whatever_order_jobs_end(self) -> None:
        for seed in range(20):
            waiting, running, ended, order = list(ALL), [], set(), random.Random(seed)
            while waiting:
                if job := next_job(waiting, running):
                    self.assertLessEqual(set(job.needs), ended)
                    self.assertFalse([other for other in running if other.modules & job.modules])
                    waiting.remove(job)
                    running.append(job)
                    self.assertLessEqual(sum(one.servers for one in running), 3)
                else:
                    ended.add(running.pop(order.randrange(len(running))).name)

    def test_the_longest_starts_first_and_is_not_overtaken_for_servers(self) -> None:
        plain, short, group = Job("plain", "", (), 1, 0), Job("short", "", (), 2, 1), Job("group", "", (), 9, 3)
        self.assertEqual(group, next_job([plain, short, group], []))
        self.assertEqual(plain, next_job([plain, short, group], [Job("other", "", (), 10, 1)]))

    def test_a_failure_stops_only_what_needs_it(self) -> None:
        with tempfile.TemporaryDirectory() as logs:
            run = Run([], Path(logs))
            run.queue([Job("bad", "a", ("false",), 9, 3), Job("good", "b", ("true",), 1, 1),
                       Job("after", "a", ("true",), 1, 0, needs=("bad",))])
        self.assertRegex(run.summary(), r"part a: NOT PASSED, [\d.]+ minutes.*\n.*part b: passed.*\n"
                                        r".*\.ci/run build bad after$")

    def test_a_job_has_the_processor_time_of_its_own_processes(self) -> None:
        busy = ("bash", "-c", "python3 -c 'import time\nwhile time.process_time() < 0.2: pass'; true")
        with tempfile.TemporaryDirectory() as logs:
            run = Run([], Path(logs))
            run.queue([Job("busy", "", busy, 2, 0), Job("idle", "", ("true",), 1, 0)])
        used = {result.job.name: result.processor_seconds for result in run.results}
        self.assertGreaterEqual(used["busy"], 0.2)
        self.assertLess(used["idle"], 0.2)
        self.assertRegex(run.summary(), r"busy .*processor time 0:0")

    def test_a_single_job_does_not_speak_for_its_part(self) -> None:
        self.assertEqual([""], [job.part for job in jobs.named("chaos:WildFlyChaosIT")])

    def test_a_step_fails_at_its_first_failed_command(self) -> None:
        with tempfile.TemporaryDirectory() as logs:
            run = Run(["bash", str(ROOT / ".ci/run"), "--job", "eval"], Path(logs))
            run.queue([Job("bad", "", ("false; true",), 1, 0), Job("good", "", ("true",), 1, 0)])
        self.assertEqual(["bad"], run.unpassed())

    def test_a_hung_test_is_shown_by_its_own_frames(self) -> None:
        output = ('Thread "main" prio=5 Id=3 WAITING will be interrupted.\n\n'
                  '"main-1" prio=5 Id=9 WAITING\n\tat app//io.github.backstop.Other.run(Other.java:3)\n\n'
                  '"main" prio=5 Id=3 WAITING\n\tat java.base/java.lang.Object.wait(Object.java:389)\n'
                  '\tat app//io.github.backstop.ATest.closes(ATest.java:7)\n\n'
                  '"last" prio=5 Id=4 WAITING\n\tat app//io.github.backstop.Last.run(Last.java:5)\n')
        self.assertEqual(["io.github.backstop.ATest.closes(ATest.java:7)"], hung_at(output))


if __name__ == "__main__":
    unittest.main(buffer=True)
