# SPDX-License-Identifier: Apache-2.0
"""The jobs of the gate and of each part. A job is a step of .ci/run with its arguments."""
import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from scheduler import Job
from sources import ROOT, TAGS, lookup, module_tags, test_classes, test_sources

SERVERS = "src-it/servers"
BROWSER = SERVERS + "/src/test/java/io/github/backstop/servers/browser"
EXAMPLE = "examples/spring-boot"
STARTER = "spring/spring-boot-starter"
# These install their servers in Maven's lifecycle, and their classes share them.
INSTALLING = ["src-it/arquillian", "src-it/wire"]
STEPS = re.findall(r"^step_([\w-]+)\(", (ROOT / ".ci/run").read_text(encoding="utf-8"), re.MULTILINE)
GATE = ["production", "slow", "chromium", "arquillian", "billing", "demo", "acceptance", "compatibility", "lint"]
PART_STEPS = {"spring": ["starter-boot4", "boot", "example"], "versions": ["jdk17", "clients", "other-user"],
              "release": ["reproducible", "restamp", "deploy", "ibm-adapter", "lint-all"]}


def job(name: str, part: str, words: list[str], modules: Iterable[str] = (), needs: Iterable[str] = ()) -> Job:
    minutes, servers = map(int, lookup("jobs.txt", name))
    return Job(name, part, tuple(words), minutes, servers, frozenset(modules), tuple(needs))


def plain_modules() -> list[str]:
    return [module for module in test_sources() if module not in [SERVERS, EXAMPLE, *INSTALLING]]


def step(name: str, part: str = "") -> Job:
    slow = [module for module in plain_modules() if module_tags(module) & {"slow", "external"}]
    modules = {"slow": slow, "jdk17": plain_modules(), "starter-boot4": [STARTER], "boot": [STARTER, EXAMPLE],
               "example": [EXAMPLE], "arquillian": ["src-it/arquillian"], "ibm-adapter": ["src-it/arquillian"],
               "chromium": [BROWSER], "install-servers": [SERVERS],
               "acceptance": ["src-it/acceptance"], "restamp": ["target/ci/first"], "deploy": ["target/ci/first"]}
    needs = {"restamp": ["reproducible"], "deploy": ["reproducible"], "production": ["install-servers"],
             "chromium": ["install-servers"]}
    return job(name, part, [f"step_{name}", *([",".join(slow)] if name == "slow" else [])], modules.get(name, []),
               needs.get(name, []))


def of_part(part: str) -> Iterator[Job]:
    yield from (step(name, part) for name in PART_STEPS.get(part, []))
    on_servers = [name for name, tags in test_classes(SERVERS).items() if part in tags]
    in_browser = [name for name in on_servers if (ROOT / BROWSER / f"{name}.java").exists()]
    for name in [name for name in on_servers if name not in in_browser]:
        yield job(f"{part}:{name}", part, ["test_on_server", part, name],
                  needs=["install-servers", *(["mysql"] if "MySql" in name else [])])
    if in_browser:
        yield job(f"{part}:browser", part, ["test_in_browser", part], [BROWSER], ["install-servers"])
    for module in [module for module in INSTALLING if part in module_tags(module)]:
        yield job(f"{part}:{module}", part, ["test_installed", part, module], [module])
    for module in [module for module in plain_modules() if part in module_tags(module)]:
        yield job(f"{part}:{module}", part, ["test_module", part, module, "-DexcludedGroups=own-jvm"], [module])
        yield from (job(f"{part}:{name}", part, ["test_module", part, module, f"-Dtest={name}"], [module])
                    for name, tags in test_classes(module).items() if {part, "own-jvm"} <= tags)


def named(name: str) -> list[Job]:
    """The jobs of a part, or one job; empty for an unknown name."""
    part = name.partition(":")[0]
    if part in [*TAGS, *PART_STEPS]:
        return [one if name == part else replace(one, part="") for one in of_part(part) if name in (part, one.name)]
    return [step(name)] if name in STEPS else []


def with_needs(jobs: list[Job]) -> list[Job]:
    return list({one.name: one for one in [*(step(name) for one in jobs for name in one.needs), *jobs]}.values())
