# SPDX-License-Identifier: Apache-2.0
"""Lists what a built tree offers by name: properties with their defaults, routes, flags, messages and metrics."""
import json
import re
from pathlib import Path
from xml.etree import ElementTree

from tools import JAVA, module, module_class_path, output

PROPERTY_OWNERS = ["resourceadapter-class", "managedconnectionfactory-class", "activationspec-class",
                   "adminobject-class"]
OPENAPI = "console/target/classes/io/github/backstop/console/api/openapi.json"
SPRING_MODULES = ["spring-boot-starter", "spring-boot-fleet"]
SPRING_METADATA = "target/classes/META-INF/spring-configuration-metadata.json"


def adapter_properties(descriptor: str) -> set[str]:
    found = set()
    for element in ElementTree.fromstring(descriptor).iter():
        for owner in filter(None, (element.findtext("{*}" + tag) for tag in PROPERTY_OWNERS)):
            for entry in element.findall("{*}config-property"):
                parts = [entry.findtext("{*}config-property-" + part, "") for part in ["name", "type", "value"]]
                found.add(f"ra.xml property {owner} {' '.join(parts)}".strip())
    return found


def spring_properties(metadata: str) -> set[str]:
    """Users write the constants of Backstop's enums, and never their packages."""
    metadata = re.sub(r"io\.github\.backstop[a-z.]*\.", "", metadata)
    return {f"Spring property {entry['name']} {entry['type']} {entry.get('defaultValue', '')}".strip()
            for entry in json.loads(metadata)["properties"]}


def pages(source: str) -> set[str]:
    servlets = re.findall(r'"(/[^"]*)"', "".join(re.findall(r"@WebServlet\([^)]*\)", source)))
    applications = [f"/{path.strip('/')}/*" for path in re.findall(r'@ApplicationPath\("([^"]*)"', source)]
    return {f"page {path}" for path in servlets + applications}


def routes(openapi: str) -> set[str]:
    """A test of the console keeps this document equal to the routes that it serves."""
    return {f"route {method} {path}" for path, methods in json.loads(openapi)["paths"].items() for method in methods}


def completed(script: str) -> set[str]:
    """The completion script names every command and flag, so one run replaces a --help for each command."""
    return {f"command line {command.replace('_', ' ')} {word}"
            for command, body in re.findall(r"^function _picocli_(\w[\w-]*)\(\) \{(.*?)^\}", script, re.S | re.M)
            for words in re.findall(r'local (?:commands|flag_opts|arg_opts)="(.*)"', body)
            for word in words.replace("'", "").split()}


def backstop_command(tree: Path) -> set[str]:
    return completed(output(*JAVA, "-cp", module_class_path(module(tree, "command")),
                            "io.github.backstop.command.Backstop", "completion"))


def names_in_sources(tree: Path) -> set[str]:
    files = [file for depth in ["*", "libraries/*", "spring/*", "tools/*"]
             for file in tree.glob(f"{depth}/src/main/**/*.java")]
    text = "".join(file.read_text(encoding="utf-8") for file in files)
    return ({f"message {name}" for name in re.findall(r'"(BSTP\d{4}[IWE])', text)}
            | {f"metric or message property {name}" for name in re.findall(r'"(backstop_\w+)', text)}
            | pages(text))


def offered(tree: Path) -> set[str]:
    descriptor = tree / "rar-overlay/target/descriptor/ra.xml"
    kinds = [adapter_properties(descriptor.read_text(encoding="utf-8")),
             routes((tree / OPENAPI).read_text(encoding="utf-8")), names_in_sources(tree), backstop_command(tree),
             *(spring_properties((module(tree, name) / SPRING_METADATA).read_text(encoding="utf-8"))
               for name in SPRING_MODULES)]
    if not all(kinds):
        raise ValueError(f"found nothing to compare in a part of {tree}")
    return set().union(*kinds)
