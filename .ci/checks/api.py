#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Fails on a new public type that is neither on the API page nor internal, because a release would promise it.

Each module's Javadoc opens on its rows of that page. `api.py --write` writes those overviews. Compile first.
"""
import html
import re
import sys
import tarfile
from fnmatch import fnmatch
from pathlib import Path
from typing import NamedTuple

from compatibility import INTERNAL, RECORDS
from tools import RELEASES, ROOT, module, output, report

PAGE = "docs/reference/api.md"
*_, LATEST = RELEASES


class Task(NamedTuple):
    name: str
    artifact: str
    types: list[str]


def tasks(page: str) -> list[Task]:
    rows = re.findall(r"^\| \[(.+?)\]\S+ \| `(.+?)` \| `(.+?)` \| (.+) \|$", page, re.MULTILINE)
    return [Task(name, artifact, [f"io.github.backstop.{package}.{simple}" for simple in re.findall(r"[\w$]+", types)])
            for name, artifact, package, types in rows]


def shipped_modules() -> set[str]:
    """The console's classes may change freely, and the benchmarks are not shipped."""
    return {sources.parents[2].name for group in [".", "libraries", "spring", "tools"]
            for sources in (ROOT / group).glob("*/src/main/java")} - {"console", "bench"}


def type_name(class_file: str) -> str:
    return class_file.removesuffix(".class").replace("/", ".")


def unlisted(classes: Path, known: set[str]) -> list[str]:
    """A nested type counts if users can name it, so all types around it must be public too."""
    def is_public(name: str) -> bool:
        outer = name.rpartition("$")[0]
        return (not outer or is_public(outer)) and "\npublic " in output("javap", "-cp", classes, name)

    names = {type_name(file.relative_to(classes).as_posix()) for file in classes.rglob("*.class")}
    return [name for name in sorted(names - known) if not re.search(r"\$\d|package-info", name)
            and not any(fnmatch(name, f"{package}.*") for package in INTERNAL) and is_public(name)]


def overview(own: list[Task]) -> str:
    lines = ["<!-- SPDX-License-Identifier: Apache-2.0 -->", f"<!-- Written by .ci/checks/api.py from {PAGE}. -->",
             "<body>", "<p>Start with these types. The others serve them, or connect Backstop's modules.", "<dl>"]
    for task in own:
        lines += [f"<dt>{html.escape(task.name, quote=False)}",
                  *(f"<dd>{{@link {name.replace('$', '.')}}}" for name in task.types)]
    return "\n".join([*lines, "</dl>", "</body>", ""])


def main() -> None:
    if sys.argv[1:] not in ([], ["--write"]):
        sys.exit(__doc__)
    listed = tasks((ROOT / PAGE).read_text(encoding="utf-8"))
    with tarfile.open(RECORDS / f"{LATEST}.tar.xz") as record:
        released = set(map(type_name, record.getnames()))
    problems = []
    for artifact in sorted({*RELEASES[LATEST], *shipped_modules(), *(task.artifact for task in listed)}):
        own = [task for task in listed if task.artifact == artifact]
        types = {name for task in own for name in task.types}
        classes = module(ROOT, artifact) / "target/classes"
        problems += [f"{name}: move it to a package named internal, or list it in {PAGE}"
                     for name in unlisted(classes, released | types)]
        problems += [f"{name}: in {PAGE}, but not in {artifact}" for name in sorted(types)
                     if not (classes / f"{name.replace('.', '/')}.class").exists()]
        file = module(ROOT, artifact) / "src/main/javadoc/overview.html"
        if own and sys.argv[1:]:
            file.parent.mkdir(exist_ok=True)
            file.write_text(overview(own), encoding="utf-8")
        elif own and (not file.exists() or file.read_text(encoding="utf-8") != overview(own)):
            problems.append(f"{file}: differs from {PAGE}; run api.py --write")
    report(f"API of {len(listed)} tasks", problems)


if __name__ == "__main__":
    main()
