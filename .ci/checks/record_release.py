#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Builds the latest release from Git, and records what it offers in the directory `releases`."""
import io
import shutil
import tarfile
import tempfile
from pathlib import Path

from api import listed_tasks
from compatibility import CLASSES, NAMES, TYPES, api_modules
from names import offered
from tools import CHECKS, JAVA, LATEST_RELEASE, output, tool


def build(tree: Path) -> None:
    output("git", "archive", "-o", tree / "release.zip", LATEST_RELEASE)
    shutil.unpack_archive(tree / "release.zip", tree)
    output("mvn", "-B", "-q", "-f", tree, "package", "-Plint", "-DskipTests")


def record_classes(directories: list[Path], target: Path) -> Path:
    """The archive has no times or owners, so that recording a release again gives the same bytes."""
    with tempfile.TemporaryDirectory() as work, tarfile.open(target, "w:xz") as archive:
        output(*JAVA, "-cp", tool("japicmp"), CHECKS / "Declarations.java", work, *directories)
        for file in sorted(Path(work).rglob("*.class")):
            entry = tarfile.TarInfo(file.relative_to(work).as_posix())
            entry.size = file.stat().st_size
            archive.addfile(entry, io.BytesIO(file.read_bytes()))
    return target


def record(tree: Path) -> None:
    types = {name for task in listed_tasks() for name in task.types}
    for file, lines in [(NAMES, offered(tree)), (TYPES, types)]:
        file.write_text("".join(f"{line}\n" for line in sorted(lines)), encoding="utf-8")
    record_classes([directory / "target/classes" for directory in api_modules(tree)], CLASSES)


def main() -> None:
    with tempfile.TemporaryDirectory() as tree:
        build(Path(tree))
        record(Path(tree))


if __name__ == "__main__":
    main()
