#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Fails if something that the release offered is gone. Run `mvn package -Plint -DskipTests` first.

japicmp compares the classes, which include the MXBean interfaces. The rest is compared by name.
"""
import json
import os
import re
import shutil
import tempfile
from pathlib import Path
from xml.etree import ElementTree

from lint import module_class_path
from tools import JAVA, RELEASE, ROOT, WORK, findings, output, report, tool

MODULES = ["mq-formats", "listener-port", "queue-manager", "queue-manager-junit5", "reports", "dead-letter-handler",
           "jms-requeue", "rar-overlay", "migration", "rar-builder", "ejb-module", "cli"]
INTERNAL = [f"io.github.backstop.ra.{name}" for name in ["asf", "nonasf", "consumer", "inbound", "requeue", "mq"]]
# The released migration and RAR builder programs have no flags.
PROGRAMS = [("cli", "backstop-cli.jar", "cli.BackstopCommand"),
            ("queue-manager", "backstop-queue-manager-standalone.jar", "qmgr.StandaloneQueueManager"),
            ("dead-letter-handler", "backstop-dead-letter-handler-program.jar", "dlq.Main"),
            ("dead-letter-handler", "backstop-dead-letter-handler-program.jar", "dlq.QueueCommand")]
PROPERTY_OWNERS = ["resourceadapter-class", "managedconnectionfactory-class", "activationspec-class",
                   "adminobject-class"]


def build_release() -> Path:
    tree = WORK / RELEASE
    if not (tree / "built").exists():
        tree.mkdir(parents=True, exist_ok=True)
        output("git", "archive", "-o", WORK / "release.zip", RELEASE)
        shutil.unpack_archive(WORK / "release.zip", tree)
        output("mvn", "-B", "-q", "-f", tree, "package", "-Dmaven.test.skip=true", "-pl", ",".join(MODULES), "-am")
        (tree / "built").touch()
    return tree


def module(tree: Path, name: str) -> Path:
    return next(path for path in [tree / name, tree / "libraries" / name, tree / "tools" / name]
                if (path / "pom.xml").exists())


def japicmp(old: list[Path], new: list[Path], dependencies: list[str]) -> list[str]:
    """Compares directories of classes."""
    with tempfile.TemporaryDirectory() as work:
        def archives(side: str, directories: list[Path]) -> list[str]:
            return [shutil.make_archive(f"{work}/{side}{index}", "zip", directory)
                    for index, directory in enumerate(directories)]
        before, after = archives("old", old), archives("new", new)
        return findings(*JAVA, "-cp", tool("japicmp"), "japicmp.JApiCmp", "--old", ";".join(before),
                        "--new", ";".join(after), "--old-classpath", os.pathsep.join(before + dependencies),
                        "--new-classpath", os.pathsep.join(after + dependencies), "--exclude", ";".join(INTERNAL),
                        "--only-incompatible", "--error-on-binary-incompatibility", "--error-on-source-incompatibility",
                        "--no-error-on-exclusion-incompatibility")


def adapter_properties(descriptor: str) -> set[str]:
    found = set()
    for element in ElementTree.fromstring(descriptor).iter():
        for owner in filter(None, (element.findtext("{*}" + tag) for tag in PROPERTY_OWNERS)):
            for entry in element.findall("{*}config-property"):
                parts = [entry.findtext("{*}config-property-" + part, "") for part in ["name", "type", "value"]]
                found.add(f"ra.xml property {owner} {' '.join(parts)}".strip())
    return found


def openapi_document(tree: Path) -> str:
    """The release kept a handwritten document. Now the build generates it from the REST resources."""
    written = tree / "console/src/main/resources/io/github/backstop/console/openapi.json"
    generated = tree / "console/target/classes/io/github/backstop/console/api/openapi.json"
    return (written if written.exists() else generated).read_text(encoding="utf-8")


def pages(source: str) -> set[str]:
    servlets = re.findall(r'"(/[^"]*)"', "".join(re.findall(r"@WebServlet\([^)]*\)", source)))
    applications = [f"/{path.strip('/')}/*" for path in re.findall(r'@ApplicationPath\("([^"]*)"', source)]
    return {f"page {path}" for path in servlets + applications}


def routes(openapi: str) -> set[str]:
    """A test of the console keeps this document equal to the routes that it serves."""
    return {f"route {method} {path}" for path, methods in json.loads(openapi)["paths"].items() for method in methods}


def flags(program: str, usage: str) -> set[str]:
    return {f"flag {program} {flag}" for flag in re.findall(r"(?<![\w-])(?:--[a-z][a-z-]*|-[a-z]\b)", usage)}


def command_line(tree: Path, name: str, jar: str, program: str) -> set[str]:
    start = [*JAVA, "-cp", str(module(tree, name) / "target" / jar), f"io.github.backstop.{program}"]
    usage = output(*start, "--help")
    commands = set(re.findall(r"^  ([a-z][a-z-]+)(?: [A-Z]|  )", usage, re.MULTILINE))
    if re.match(r"Usage: .*\bCOMMAND\b", usage):  # picocli lists the flags of a command only in its own help
        usage += "".join(output(*start, command, "--help") for command in commands)
    return flags(program, usage) | {f"command {program} {command}" for command in commands}


def names_in_sources(tree: Path) -> set[str]:
    files = [file for depth in ["*", "libraries/*", "tools/*"] for file in tree.glob(f"{depth}/src/main/**/*.java")]
    text = "".join(file.read_text(encoding="utf-8") for file in files)
    return ({f"message {name}" for name in re.findall(r'"(BSTP\d{4}[IWE])', text)}
            | {f"metric or message property {name}" for name in re.findall(r'"(backstop_\w+)', text)}
            | pages(text))


def offered(tree: Path) -> set[str]:
    descriptor = tree / "rar-overlay/target/descriptor/ra.xml"
    kinds = [adapter_properties(descriptor.read_text(encoding="utf-8")), routes(openapi_document(tree)),
             names_in_sources(tree), *(command_line(tree, *program) for program in PROGRAMS)]
    if not all(kinds):
        raise ValueError(f"found nothing to compare in a part of {tree}")
    return set().union(*kinds)


def removed(old: set[str], new: set[str]) -> list[str]:
    return [f"removed or changed: {name}" for name in sorted(old - new)]


def main() -> None:
    release = build_release()
    dependencies = dict.fromkeys(entry for name in MODULES
                                 for entry in module_class_path(module(ROOT, name)).split(os.pathsep) if entry)
    old, new = ([module(tree, name) / "target/classes" for name in MODULES] for tree in [release, ROOT])
    names = offered(release)
    report(f"compatibility with {RELEASE} (classes and {len(names)} names)",
           japicmp(old, new, list(dependencies)) + removed(names, offered(ROOT)))


if __name__ == "__main__":
    main()
