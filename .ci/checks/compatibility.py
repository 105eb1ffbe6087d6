#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Fails if something that the latest release's manual shows is gone, unless CHANGELOG.md names it.

japicmp compares the types of the API page, which include the MXBean interfaces. The rest is compared by name.
The directory `releases` has the record. Run `mvn package -Plint -DskipTests` first.
"""
import os
import re
import tarfile
import tempfile
from pathlib import Path
from zipfile import ZipFile

from api import listed_tasks
from names import offered
from tools import CHECKS, JAVA, LATEST_RELEASE, ROOT, findings, joint_class_path, module, output, report, tool

CLASSES = CHECKS / "releases/classes.tar.xz"
NAMES = CHECKS / "releases/names.txt"
TYPES = CHECKS / "releases/types.txt"


def api_modules(tree: Path) -> list[Path]:
    return [module(tree, name) for name in sorted({task.artifact for task in listed_tasks()})]


def jar(directories: list[Path], target: Path) -> Path:
    with ZipFile(target, "w") as archive:
        for directory in directories:
            for file in sorted(directory.rglob("*.class")):
                archive.writestr(file.relative_to(directory).as_posix(), file.read_bytes())
    return target


def recorded_jar(record: Path, target: Path) -> Path:
    with tarfile.open(record) as entries, ZipFile(target, "w") as archive:
        for entry in entries:
            archive.writestr(entry.name, entries.extractfile(entry).read())
    return target


def recorded(record: Path) -> set[str]:
    return set(record.read_text(encoding="utf-8").splitlines())


def japicmp(old: Path, new: Path, types: set[str], dependencies: list[str]) -> list[str]:
    """Compares these types of two jars."""
    # not --only-incompatible: it drops the changes that break only the source, such as a new abstract method
    failures = findings(*JAVA, "-cp", tool("japicmp"), "japicmp.JApiCmp", "--old", old, "--new", new,
                        "--old-classpath", os.pathsep.join([str(old), *dependencies]),
                        "--new-classpath", os.pathsep.join([str(new), *dependencies]),
                        "--include", ";".join(sorted(types)), "--only-modified", "--error-on-binary-incompatibility",
                        "--error-on-source-incompatibility", "--no-error-on-exclusion-incompatibility")
    # an abstract method that gains a default still links and compiles (JLS 13.5)
    return [change for text in failures for change in incompatibilities(text)
            if not change.endswith(":METHOD_ABSTRACT_NOW_DEFAULT") and not is_optional_element(change, new)]


def is_optional_element(change: str, new: Path) -> bool:
    """An annotation's new element is an abstract method, but with a default every use of it still compiles."""
    added = re.fullmatch(r"([\w.$]+)\.(\w+)\(\):METHOD_ABSTRACT_ADDED_TO_CLASS", change)
    return bool(added and re.search(rf" {added[2]}\(\);\n(    .*\n)*    AnnotationDefault:",
                                    output("javap", "-v", "-cp", new, added[1])))


def incompatibilities(text: str) -> list[str]:
    """Returns the changes that japicmp's last line lists, or all of its output if it failed for another reason."""
    listed = re.search(r"There is at least one incompatibility: (.*)", text)
    return re.findall(r"(\S.*?:[A-Z_]+)(?:,|$)", listed[1]) if listed else [text]


def removed(old: set[str], new: set[str]) -> list[str]:
    return sorted(old - new)


def key(change: str) -> str:
    """Returns the word by which the changelog names a recorded name, or a change that japicmp reports."""
    words = change.split()
    if words[0] == "ra.xml":
        return words[3]
    if words[0] == "Spring":
        return words[2].removeprefix("backstop.")
    if words[0] == "route":
        return words[2].removeprefix("/")
    if member := re.search(r"([\w]+)(\(.*\)|\])?:[A-Z_]+$", change):
        return member[1]
    return words[-1]


def unannounced(changes: list[str], changelog: str) -> list[str]:
    """Only code spans of the newest section count, which is the one after the recorded release."""
    section = re.split(r"^## ", changelog, flags=re.MULTILINE)[1]
    code = " ".join(re.findall(r"`+([^`]+)`+", section))
    return [f"removed or changed, and CHANGELOG.md does not name `{key(change)}`: {change}" for change in changes
            if not re.search(rf"(?<![\w-]){re.escape(key(change))}(?![\w-])", code)]


def main() -> None:
    modules = api_modules(ROOT)
    with tempfile.TemporaryDirectory() as work:
        today = jar([directory / "target/classes" for directory in modules], Path(work, "today.jar"))
        released = recorded_jar(CLASSES, Path(work, "released.jar"))
        changes = japicmp(released, today, recorded(TYPES), joint_class_path(modules))
    changes += removed(recorded(NAMES), offered(ROOT))
    report(f"compatibility with {LATEST_RELEASE}",
           unannounced(changes, (ROOT / "CHANGELOG.md").read_text(encoding="utf-8")))


if __name__ == "__main__":
    main()
