#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""`deployed.py DIRECTORY` checks a repository that `mvn deploy` has filled against the BOM and the manual."""
import io
import sys
from pathlib import Path
from xml.etree import ElementTree
from zipfile import ZipFile

from tools import ROOT, report

ARCHIVES = (".jar", ".rar", ".war", ".ear", ".zip")
# The first two are used through their commands, and the others have only internal packages.
WITHOUT_JAVADOC = {"backstop-description", "backstop-migration",
                   "backstop-fleet", "backstop-spring-boot-fleet", "backstop-spring-boot-starter"}


def expected_files(bom: ElementTree.Element, version: str) -> set[str]:
    names = {f"backstop-{version}.pom", f"backstop-bom-{version}.pom"}
    for dependency in bom.iterfind(".//{*}dependency"):
        artifact, classifier = dependency.findtext("{*}artifactId"), dependency.findtext("{*}classifier")
        ending = (f"-{classifier}." if classifier else ".") + dependency.findtext("{*}type", "jar")
        endings = [".pom", ending]
        if ending == ".jar":
            endings += ["-sources.jar"] if artifact in WITHOUT_JAVADOC else ["-sources.jar", "-javadoc.jar"]
        names.update(f"{artifact}-{version}{one}" for one in endings)
    return names


def has_client(content: bytes) -> bool:
    with ZipFile(io.BytesIO(content)) as archive:
        return any(name.startswith("com/ibm/mq/jmqi/") or (name.endswith(ARCHIVES) and has_client(archive.read(name)))
                   for name in archive.namelist())


def main() -> None:
    bom = ElementTree.parse(ROOT / "libraries/bom/pom.xml").getroot()
    version = bom.findtext("{*}version", "")
    expected = expected_files(bom, version)
    files = {file.name: file for file in Path(sys.argv[1]).rglob("*") if file.suffix in (".pom", *ARCHIVES)}
    with_client = {name for name, file in files.items() if name.endswith(ARCHIVES) and has_client(file.read_bytes())}
    documented = {f"backstop-rar-overlay-{version}.rar", f"backstop-ear-{version}.ear"}
    report(f"{len(files)} deployed files",
           [f"{name} is missing" for name in sorted(expected - files.keys())]
           + [f"{name} is not for users" for name in sorted(files.keys() - expected)
              if name.endswith((".pom", "-tests.jar"))]
           + [f"the manual is wrong about IBM's client in {name}" for name in sorted(with_client ^ documented)])


if __name__ == "__main__":
    main()
