# SPDX-License-Identifier: Apache-2.0
"""What the checkout says about its parts, tests and tables."""
import re
import subprocess
from fnmatch import fnmatchcase
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TAGS = re.findall(r"<parts>(.*)</parts>", (ROOT / "pom.xml").read_text(encoding="utf-8"))[0].split(",")
# The last two repeat tests and builds under other conditions.
PARTS = [*TAGS, "versions", "release"]


def git_paths(command: str, *arguments: str) -> list[str]:
    result = subprocess.run(["git", command, "-z", *arguments], cwd=ROOT, stdout=subprocess.PIPE, text=True, check=False)
    if result.returncode != 0:
        raise SystemExit(2)
    return result.stdout.split("\0")[:-1]


@cache
def rows(table: str) -> list[list[str]]:
    lines = (ROOT / ".ci" / table).read_text(encoding="utf-8").splitlines()
    return [line.split() for line in lines if line.strip() and not line.startswith("#")]


def lookup(table: str, key: str) -> list[str]:
    return next((values for pattern, *values in rows(table) if fnmatchcase(key, pattern)), [])


@cache
def test_sources() -> dict[str, dict[str, str]]:
    """The text of each test source, by module and path."""
    modules: dict[str, dict[str, str]] = {}
    for path in git_paths("ls-files", "-co", "--exclude-standard", "*/src/test/java/*.java"):
        if (ROOT / path).exists():
            modules.setdefault(path.partition("/src/test/")[0], {})[path] = (ROOT / path).read_text(encoding="utf-8")
    return modules


def tags_in(source: str) -> set[str]:
    return set(re.findall(r'@(?:Arch)?Tag\("([\w-]+)"\)', source))


@cache
def module_tags(module: str) -> set[str]:
    return tags_in("".join(test_sources().get(module, {}).values()))


@cache
def test_classes(module: str) -> dict[str, set[str]]:
    """The tags of each class that can run, with those of its methods and supertypes."""
    sources = {Path(path).stem: text for path, text in test_sources().get(module, {}).items()}

    def tags(name: str) -> set[str]:
        supertypes = re.search(rf"(?:class|interface) {name}\b([^{{]*)", sources[name])
        names = set(re.findall(r"\w+", supertypes[1] if supertypes else "")) - {name}
        return tags_in(sources[name]).union(*map(tags, names & sources.keys()))
    return {name: tags(name) for name, text in sources.items()
            if name.endswith(("IT", "Test")) and not re.search(rf"(abstract class|interface) {name}\b", text)}
