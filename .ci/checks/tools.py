# SPDX-License-Identifier: Apache-2.0
"""Runs the programs that the checks share."""
import subprocess
import sys
from pathlib import Path

RELEASE = "acf054e"
CHECKS = Path(__file__).resolve().parent
ROOT = CHECKS.parent.parent
WORK = ROOT / "target" / "checks"
JAVA = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]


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
               "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath")
    return file.read_text(encoding="utf-8").strip()


def tool(name: str) -> str:
    return class_path(CHECKS / "pom.xml", WORK / f"{name}.classpath", f"-P{name}")


def report(check: str, problems: list[str]) -> None:
    print(*problems, f"{check}: {'FAILED' if problems else 'passed'}", sep="\n")
    sys.exit(1 if problems else 0)
