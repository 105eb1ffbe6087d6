#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Reads the API page, and fails if it lists a type that does not exist.

Each module's Javadoc opens on its rows of that page. `api.py --write` writes those overviews. Compile first.
"""
import html
import re
import sys
from pathlib import Path
from typing import NamedTuple

from tools import ROOT, module, report

PAGE = "docs/reference/api.md"


class Task(NamedTuple):
    name: str
    artifact: str
    types: list[str]


def tasks(page: str) -> list[Task]:
    rows = re.findall(r"^\| \[(.+?)\]\S+ \| `(.+?)` \| `(.+?)` \| (.+) \|$", page, re.MULTILINE)
    return [Task(name, artifact, [f"io.github.backstop.{package}.{simple}" for simple in re.findall(r"[\w$]+", types)])
            for name, artifact, package, types in rows]


def listed_tasks() -> list[Task]:
    return tasks((ROOT / PAGE).read_text(encoding="utf-8"))


def class_file(tree: Path, artifact: str, name: str) -> Path:
    return module(tree, artifact) / "target/classes" / f"{name.replace('.', '/')}.class"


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
    listed = listed_tasks()
    problems = []
    for artifact in sorted({task.artifact for task in listed}):
        own = [task for task in listed if task.artifact == artifact]
        types = {name for task in own for name in task.types}
        problems += [f"{name}: in {PAGE}, but not in {artifact}" for name in sorted(types)
                     if not class_file(ROOT, artifact, name).exists()]
        file = module(ROOT, artifact) / "src/main/javadoc/overview.html"
        if sys.argv[1:]:
            file.parent.mkdir(exist_ok=True)
            file.write_text(overview(own), encoding="utf-8")
        elif not file.exists() or file.read_text(encoding="utf-8") != overview(own):
            problems.append(f"{file}: differs from {PAGE}; run api.py --write")
    report(f"API of {len(listed)} tasks", problems)


if __name__ == "__main__":
    main()
