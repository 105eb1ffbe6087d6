# SPDX-License-Identifier: Apache-2.0
"""What the checks share: the releases, the modules, and running programs."""
import os
import subprocess
import sys
from pathlib import Path

FIRST_RELEASE = "acf054e"
LATEST_RELEASE = "704c80b1f"
CHECKS = Path(__file__).resolve().parent
ROOT = CHECKS.parent.parent
WORK = ROOT / "target" / "checks"
JAVA = ["java", *(ROOT / ".mvn/jvm.config").read_text(encoding="utf-8").split()]


def run(*command: str | Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, cwd=ROOT, text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, check=False)


def output(*command: str | Path) -> str:
    """Returns the output of a command that has to succeed."""
    result = run(*command)
    if result.returncode != 0:
        sys.exit(f"{' '.join(map(str, command))} failed:\n{result.stdout}")
    return result.stdout


def findings(*command: str | Path) -> list[str]:
    """Returns the output of a checking tool if it fails."""
    result = run(*command)
    return [result.stdout] if result.returncode != 0 else []


def class_path(pom: Path, file: Path, *options: str) -> str:
    if not file.exists():
        output("mvn", "-B", "-q", "-f", pom, *options, f"-Dmdep.outputFile={file}",
               "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath")
    return file.read_text(encoding="utf-8").strip()


def module(tree: Path, name: str) -> Path:
    return next(tree / group / name for group in [".", "libraries", "spring", "tools", "examples"]
                if (tree / group / name / "pom.xml").exists())


def module_class_path(directory: Path) -> str:
    dependencies = class_path(directory / "pom.xml", directory / "target" / "compile.classpath")
    return os.pathsep.join([str(directory / "target" / "classes"), dependencies])


def joint_class_path(modules: list[Path]) -> list[str]:
    """The modules' own classes come first, because a shaded jar of one refers to relocated types."""
    own = [str(directory / "target" / "classes") for directory in modules]
    return list(dict.fromkeys(own + [entry for directory in modules
                                     for entry in module_class_path(directory).split(os.pathsep) if entry]))


def tool(name: str) -> str:
    return class_path(CHECKS / "pom.xml", WORK / f"{name}.classpath", f"-P{name}")


def report(check: str, problems: list[str]) -> None:
    print(*problems, f"{check}: {'FAILED' if problems else 'passed'}", sep="\n")
    sys.exit(1 if problems else 0)
