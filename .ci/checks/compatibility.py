#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Fails if something that a release offered is gone. Run `mvn package -Plint -DskipTests` first.

japicmp compares the classes, which include the MXBean interfaces. The rest is compared by name.
What the releases offered is recorded in the directory `releases`.
"""
import os
import re
import tarfile
import tempfile
from pathlib import Path
from zipfile import ZipFile

from names import offered
from tools import CHECKS, JAVA, RELEASES, ROOT, findings, joint_class_path, module, output, report, tool

RECORDS = CHECKS / "releases"
INTERNAL = [f"io.github.backstop.ra.{name}" for name in ["asf", "nonasf", "consumer", "inbound", "requeue", "mq"]]
INTERNAL += ["*.internal"]


def classes(tree: Path, modules: list[str]) -> list[Path]:
    return [module(tree, name) / "target/classes" for name in modules]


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


def recorded_names(release: str) -> set[str]:
    return set((RECORDS / f"{release}.txt").read_text(encoding="utf-8").splitlines())


def japicmp(old: Path, new: Path, dependencies: list[str]) -> list[str]:
    """Compares two jars."""
    # not --only-incompatible: it drops the changes that break only the source, such as a new abstract method
    failures = findings(*JAVA, "-cp", tool("japicmp"), "japicmp.JApiCmp", "--old", old, "--new", new,
                        "--old-classpath", os.pathsep.join([str(old), *dependencies]),
                        "--new-classpath", os.pathsep.join([str(new), *dependencies]), "--exclude", ";".join(INTERNAL),
                        "--only-modified", "--error-on-binary-incompatibility",
                        "--error-on-source-incompatibility", "--no-error-on-exclusion-incompatibility")
    # an abstract method that gains a default still links and compiles (JLS 13.5)
    return [change for text in failures for change in incompatibilities(text)
            if not change.endswith(":METHOD_ABSTRACT_NOW_DEFAULT") and not is_hidden(change, old)
            and not is_optional_element(change, new)]


def is_optional_element(change: str, new: Path) -> bool:
    """An annotation's new element is an abstract method, but with a default every use of it still compiles."""
    added = re.fullmatch(r"([\w.$]+)\.(\w+)\(\):METHOD_ABSTRACT_ADDED_TO_CLASS", change)
    return bool(added and re.search(rf" {added[2]}\(\);\n(    .*\n)*    AnnotationDefault:",
                                    output("javap", "-v", "-cp", new, added[1])))


def is_hidden(change: str, old: Path) -> bool:
    """A type nested in an interface is public, but no user can name it if the interface is not."""
    outer = re.match(r"([\w.]+)\$", change)
    with ZipFile(old) as archive:
        if not outer or f"{outer[1].replace('.', '/')}.class" not in archive.namelist():
            return False
    return not re.search(r"^public ", output("javap", "-cp", old, outer[1]), re.MULTILINE)


def incompatibilities(text: str) -> list[str]:
    """Returns the changes that japicmp's last line lists, or all of its output if it failed for another reason."""
    listed = re.search(r"There is at least one incompatibility: (.*)", text)
    return re.findall(r"(\S.*?:[A-Z_]+)(?:,|$)", listed[1]) if listed else [text]


def removed(old: set[str], new: set[str]) -> list[str]:
    return [f"removed or changed: {name}" for name in sorted(old - new)]


def main() -> None:
    # all of today's modules, because a class may have moved to a module that its release did not have
    published = list(dict.fromkeys(name for modules in RELEASES.values() for name in modules))
    names = offered(ROOT, published)
    dependencies = joint_class_path([module(ROOT, name) for name in published])
    problems = []
    with tempfile.TemporaryDirectory() as work:
        today = jar(classes(ROOT, published), Path(work, "today.jar"))
        for release in RELEASES:
            old = recorded_jar(RECORDS / f"{release}.tar.xz", Path(work, f"{release}.jar"))
            found = japicmp(old, today, dependencies) + removed(recorded_names(release), names)
            problems += [f"since {release}: {problem}" for problem in found]
    report(f"compatibility with {', '.join(RELEASES)}", problems)


if __name__ == "__main__":
    main()
