#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Checkstyle on new Java files; javac -Xlint and Error Prone on new main sources.

Run `mvn package -Plint -DskipTests` first. Arguments limit the check to these paths.
"""
import os
import sys
import tempfile
from pathlib import Path

from tools import CHECKS, JAVA, RELEASE, ROOT, class_path, findings, output, report, tool

JAVAC_PACKAGES = ["api", "code", "comp", "file", "main", "model", "parser", "processing", "tree", "util"]


def new_files() -> list[str]:
    """A released file stays exempt when it moves, whether to another module or to another package."""
    released = {name.partition("/src/")[2]
                for name in output("git", "ls-tree", "-r", "--name-only", RELEASE).splitlines() if "/src/" in name}
    added = output("git", "diff", "-M", "-l0", "--name-only", "--diff-filter=A", RELEASE, "--", "*.java")
    untracked = output("git", "ls-files", "--others", "--exclude-standard", "*.java")
    return [name for name in (added + untracked).splitlines() if name.partition("/src/")[2] not in released]


def checkstyle(files: list[str]) -> list[str]:
    return findings(*JAVA, "-cp", tool("checkstyle"), "com.puppycrawl.tools.checkstyle.Main",
                    "-c", CHECKS / "checkstyle.xml", *files)


def error_prone(files: list[str], dependencies: str) -> list[str]:
    opens = [f"--add-opens=jdk.compiler/com.sun.tools.javac.{name}=ALL-UNNAMED" for name in JAVAC_PACKAGES]
    with tempfile.TemporaryDirectory() as classes:
        # MissingSummary: a Javadoc comment that only explains a parameter is the house style
        return findings(*JAVA, *opens, "com.sun.tools.javac.Main", "-encoding", "UTF-8", "-proc:none", "-Werror",
                        "-Xlint:all,-processing,-serial,-options,-path,-classfile,-try", "-XDcompilePolicy=simple",
                        "--should-stop=ifError=FLOW", "-processorpath", tool("error-prone"),
                        "-Xplugin:ErrorProne -Xep:MissingSummary:OFF", "-cp", dependencies, "-d", classes, *files)


def module_class_path(module: Path) -> str:
    dependencies = class_path(module / "pom.xml", module / "target" / "compile.classpath")
    return os.pathsep.join([str(module / "target" / "classes"), dependencies])


def joint_class_path(modules: list[Path]) -> list[str]:
    return list(dict.fromkeys(entry for module in modules
                              for entry in module_class_path(module).split(os.pathsep) if entry))


def main() -> None:
    files = [name for name in new_files() if name.startswith(tuple(sys.argv[1:]) or "")]
    problems = checkstyle(files)
    if sources := [name for name in files if "/src/main/java/" in name]:
        # One compilation, because Error Prone starts slowly. The build has checked what each module may use.
        modules = sorted({name.partition("/src/main/java/")[0] for name in sources})
        problems += error_prone(sources, os.pathsep.join(joint_class_path([ROOT / module for module in modules])))
    report(f"lint of {len(files)} new files", problems)


if __name__ == "__main__":
    main()
