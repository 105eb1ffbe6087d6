#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Fails if something that a release offered is gone. Run `mvn package -Plint -DskipTests` first.

japicmp compares the classes, which include the MXBean interfaces. The rest is compared by name.
With arguments, such as `listener-port rar-overlay`, only the classes of these modules are compared.
"""
import json
import os
import re
import shutil
import sys
import tempfile
from pathlib import Path
from xml.etree import ElementTree

from lint import joint_class_path
from tools import JAVA, ROOT, WORK, findings, output, report, tool

FIRST_MODULES = ["mq-formats", "listener-port", "queue-manager", "queue-manager-junit5", "reports",
                 "dead-letter-handler", "jms-requeue", "rar-overlay", "migration", "rar-builder", "ejb-module", "cli"]
SECOND_MODULES = FIRST_MODULES + ["mq-connector", "command", "sample-bean", "orders"]
# Each release with the modules that it published. The console is not listed because its classes may change freely.
RELEASES = {"acf054e": FIRST_MODULES, "1ec70a2e": SECOND_MODULES, "c18caf97": SECOND_MODULES + ["postgresql"]}
INTERNAL = [f"io.github.backstop.ra.{name}" for name in ["asf", "nonasf", "consumer", "inbound", "requeue", "mq"]]
INTERNAL += ["*.internal"]
# The first release's migration and RAR builder programs have no flags.
PROGRAMS = [("cli", "backstop-cli.jar", "cli.BackstopCommand"),
            ("queue-manager", "backstop-queue-manager-standalone.jar", "qmgr.StandaloneQueueManager"),
            ("dead-letter-handler", "backstop-dead-letter-handler-program.jar", "dlq.Main"),
            ("dead-letter-handler", "backstop-dead-letter-handler-program.jar", "dlq.QueueCommand")]
PROPERTY_OWNERS = ["resourceadapter-class", "managedconnectionfactory-class", "activationspec-class",
                   "adminobject-class"]


def build_release(release: str) -> Path:
    tree = WORK / release
    if not (tree / "built").exists():
        tree.mkdir(parents=True, exist_ok=True)
        output("git", "archive", "-o", WORK / "release.zip", release)
        shutil.unpack_archive(WORK / "release.zip", tree)
        modules = ",".join(str(module(tree, name).relative_to(tree)) for name in [*RELEASES[release], "console"])
        output("mvn", "-B", "-q", "-f", tree, "package", "-Dmaven.test.skip=true", "-pl", modules, "-am")
        (tree / "built").touch()
    return tree


def module(tree: Path, name: str) -> Path:
    return next(tree / group / name for group in [".", "libraries", "tools", "examples"]
                if (tree / group / name / "pom.xml").exists())


def classes(tree: Path, names: list[str]) -> list[Path]:
    return [module(tree, name) / "target/classes" for name in names]


def class_path(names: list[str]) -> list[str]:
    return joint_class_path([module(ROOT, name) for name in names])


def japicmp(old: list[Path], new: list[Path], dependencies: list[str]) -> list[str]:
    """Compares directories of classes."""
    with tempfile.TemporaryDirectory() as work:
        def archives(side: str, directories: list[Path]) -> list[str]:
            return [shutil.make_archive(f"{work}/{side}{index}", "zip", directory)
                    for index, directory in enumerate(directories)]
        before, after = archives("old", old), archives("new", new)
        # not --only-incompatible: it drops the changes that break only the source, such as a new abstract method
        failures = findings(*JAVA, "-cp", tool("japicmp"), "japicmp.JApiCmp", "--old", ";".join(before),
                            "--new", ";".join(after), "--old-classpath", os.pathsep.join(before + dependencies),
                            "--new-classpath", os.pathsep.join(after + dependencies), "--exclude", ";".join(INTERNAL),
                            "--only-modified", "--error-on-binary-incompatibility",
                            "--error-on-source-incompatibility", "--no-error-on-exclusion-incompatibility")
    # an abstract method that gains a default still links and compiles (JLS 13.5)
    return [change for text in failures for change in incompatibilities(text)
            if not change.endswith(":METHOD_ABSTRACT_NOW_DEFAULT") and not is_hidden(change, old)]


def is_hidden(change: str, directories: list[Path]) -> bool:
    """A type nested in an interface is public, but no user can name it if the interface is not."""
    outer = re.match(r"([\w.]+)\$", change)
    files = [directory / f"{outer[1].replace('.', '/')}.class" for directory in directories] if outer else []
    return any(not re.search(r"^public ", output("javap", file), re.MULTILINE) for file in files if file.exists())


def incompatibilities(text: str) -> list[str]:
    """Returns the changes that japicmp's last line lists, or all of its output if it failed for another reason."""
    listed = re.search(r"There is at least one incompatibility: (.*)", text)
    return re.findall(r"(\S.*?:[A-Z_]+)(?:,|$)", listed[1]) if listed else [text]


def adapter_properties(descriptor: str) -> set[str]:
    found = set()
    for element in ElementTree.fromstring(descriptor).iter():
        for owner in filter(None, (element.findtext("{*}" + tag) for tag in PROPERTY_OWNERS)):
            for entry in element.findall("{*}config-property"):
                parts = [entry.findtext("{*}config-property-" + part, "") for part in ["name", "type", "value"]]
                found.add(f"ra.xml property {owner} {' '.join(parts)}".strip())
    return found


def openapi_document(tree: Path) -> str:
    """The first release kept a handwritten document. Now the build generates it from the REST resources."""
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


def completed(script: str) -> set[str]:
    """The completion script names every command and flag, so one run replaces a --help for each command."""
    return {f"command line {command.replace('_', ' ')} {word}"
            for command, body in re.findall(r"^function _picocli_(\w[\w-]*)\(\) \{(.*?)^\}", script, re.S | re.M)
            for words in re.findall(r'local (?:commands|flag_opts|arg_opts)="(.*)"', body)
            for word in words.replace("'", "").split()}


def backstop_command(tree: Path, names: list[str]) -> set[str]:
    entries = [*map(str, classes(tree, names)), *class_path(names)]
    return completed(output(*JAVA, "-cp", os.pathsep.join(entries), "io.github.backstop.command.Backstop", "completion"))


def names_in_sources(tree: Path) -> set[str]:
    files = [file for depth in ["*", "libraries/*", "tools/*"] for file in tree.glob(f"{depth}/src/main/**/*.java")]
    text = "".join(file.read_text(encoding="utf-8") for file in files)
    return ({f"message {name}" for name in re.findall(r'"(BSTP\d{4}[IWE])', text)}
            | {f"metric or message property {name}" for name in re.findall(r'"(backstop_\w+)', text)}
            | pages(text))


def offered(tree: Path, names: list[str]) -> set[str]:
    descriptor = tree / "rar-overlay/target/descriptor/ra.xml"
    kinds = [adapter_properties(descriptor.read_text(encoding="utf-8")), routes(openapi_document(tree)),
             names_in_sources(tree), *(command_line(tree, *program) for program in PROGRAMS)]
    if "command" in names:
        kinds.append(backstop_command(tree, names))
    if not all(kinds):
        raise ValueError(f"found nothing to compare in a part of {tree}")
    return set().union(*kinds)


def removed(old: set[str], new: set[str]) -> list[str]:
    return [f"removed or changed: {name}" for name in sorted(old - new)]


def main() -> None:
    published = list(dict.fromkeys(name for names in RELEASES.values() for name in names))
    wanted = sys.argv[1:] or published
    if unknown := set(wanted) - set(published):
        sys.exit(f"Unknown modules: {' '.join(sorted(unknown))}. The modules are: {' '.join(published)}")
    today = None if sys.argv[1:] else offered(ROOT, published)
    problems = []
    for release, modules in RELEASES.items():
        tree = build_release(release)
        names = [name for name in modules if name in wanted]
        # all of today's modules, because a class may have moved to a module that its release did not have
        found = japicmp(classes(tree, names), classes(ROOT, wanted), class_path(wanted)) if names else []
        if today is not None:
            found += removed(offered(tree, modules), today)
        problems += [f"since {release}: {problem}" for problem in found]
    report(f"compatibility with {', '.join(RELEASES)}", problems)


if __name__ == "__main__":
    main()
