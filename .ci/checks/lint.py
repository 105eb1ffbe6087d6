#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Checkstyle on new Java files; javac -Xlint and Error Prone on new main sources.

Run `mvn package -Plint -DskipTests` first. The latest release passed these checks, so they cover what has changed
since, and for Error Prone also the classes that use it. With --all, or once the rules or the tools' versions differ
from that release's, they cover every new file.
"""
import os
import re
import sys
import tempfile
from pathlib import Path

from tools import (CHECKS, FIRST_RELEASE, JAVA, LATEST_RELEASE, ROOT, findings, joint_class_path, output, report, run,
                   tool)

JAVAC_PACKAGES = ["api", "code", "comp", "file", "main", "model", "parser", "processing", "tree", "util"]
RULES = {".ci/checks/checkstyle.xml", ".ci/checks/pom.xml"}
MAIN = "/src/main/java/"


def untracked() -> str:
    return output("git", "ls-files", "--others", "--exclude-standard", "*.java")


def changed_files() -> set[str]:
    return set((output("git", "diff", "--name-only", "--no-renames", LATEST_RELEASE) + untracked()).splitlines())


def new_files() -> list[str]:
    """A file of the first release stays exempt through every move, however much it has changed in between."""
    released = set(output("git", "ls-tree", "-r", "--name-only", FIRST_RELEASE).splitlines())
    renames = ["-M", "-l0", "--name-status", "--diff-filter=R"]
    moves = (output("git", "diff", *renames, FIRST_RELEASE, "--", "*.java")
             + output("git", "log", "--reverse", "--format=", *renames, f"{FIRST_RELEASE}..", "--", "*.java"))
    for _, old, new in (line.split("\t") for line in moves.splitlines() if line):
        if old in released:
            released.add(new)
    in_module = {name.partition("/src/")[2] for name in released if "/src/" in name}
    return [name for name in (output("git", "ls-files", "*.java") + untracked()).splitlines()
            if (ROOT / name).exists() and name not in released and name.partition("/src/")[2] not in in_module]


def affected(sources: list[str], changed: set[str], tree: Path) -> list[str]:
    """A change can cause a finding in a class that uses it, as a new constant of an enum does in a switch."""
    types = {name.partition(MAIN)[2].removesuffix(".java").encode() for name in changed if MAIN in name}

    def uses_a_changed_type(source: str) -> bool:
        module, _, name = source.partition(MAIN)
        path = tree / module / "target/classes" / name
        return any(types.intersection(re.findall(rb"io/github/backstop/[\w/]+", file.read_bytes()))
                   for file in path.parent.glob(f"{path.stem}[.$]*"))
    return [source for source in sources if source in changed or uses_a_changed_type(source)]


def checkstyle(files: list[str]) -> list[str]:
    return findings(*JAVA, "-cp", tool("checkstyle"), "com.puppycrawl.tools.checkstyle.Main",
                    "-c", CHECKS / "checkstyle.xml", *files)


def release_of(source: str) -> str:
    """The Java release that the build compiles this file for."""
    pom = ROOT / source.partition(MAIN)[0] / "pom.xml"
    is_current = pom.exists() and "release>${java.current}<" in pom.read_text(encoding="utf-8")
    name = "java.current" if is_current else "maven.compiler.release"
    return re.findall(rf"<{name}>(\d+)<", (ROOT / "pom.xml").read_text(encoding="utf-8"))[0]


def error_prone(files: list[str], dependencies: str) -> list[str]:
    releases = {name: release_of(name) for name in files}
    return [found for release in sorted(set(releases.values()))
            for found in compile_checked([name for name in files if releases[name] == release], release, dependencies)]


def compile_checked(files: list[str], release: str, dependencies: str) -> list[str]:
    opens = [f"--add-opens=jdk.compiler/com.sun.tools.javac.{name}=ALL-UNNAMED" for name in JAVAC_PACKAGES]
    with tempfile.TemporaryDirectory() as classes:
        # MissingSummary: a Javadoc comment that only explains a parameter is the house style
        result = run(*JAVA, *opens, "-Duser.language=en", "com.sun.tools.javac.Main", "--release", release,
                     "-proc:none", "-Xlint:all,-processing,-serial,-options,-path,-classfile,-try",
                     "-XDcompilePolicy=simple", "--should-stop=ifError=FLOW", "-processorpath", tool("error-prone"),
                     "-Xplugin:ErrorProne -Xep:MissingSummary:OFF", "-cp", dependencies, "-d", classes, *files)
    # With -Werror, Error Prone would skip every file after the first that has a warning.
    warned = re.search(r"^\d+ warnings?$", result.stdout, re.MULTILINE)
    return [result.stdout] if result.returncode != 0 or warned else []


def main() -> None:
    if sys.argv[1:] not in ([], ["--all"]):
        sys.exit(__doc__)
    new, changed = new_files(), changed_files()
    if sys.argv[1:] or changed & RULES:
        changed = set(new)
    files = [name for name in new if name in changed]
    problems = checkstyle(files) if files else []
    if sources := affected([name for name in new if MAIN in name], changed, ROOT):
        # One compilation for each release, because Error Prone starts slowly.
        # The build has checked what each module may use.
        # The demo comes last, because its embedded server contains old versions of libraries.
        modules = sorted({name.partition(MAIN)[0] for name in sources},
                         key=lambda name: (name == "examples/demo", name))
        problems += error_prone(sources, os.pathsep.join(joint_class_path([ROOT / module for module in modules])))
    report(f"Checkstyle on {len(files)} files and Error Prone on {len(sources)}", problems)


if __name__ == "__main__":
    main()
