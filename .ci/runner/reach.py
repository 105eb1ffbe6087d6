# SPDX-License-Identifier: Apache-2.0
"""Selects the parts that changes reach, by the table reach.txt."""
import re
from pathlib import Path

from sources import PARTS, git_paths, lookup, module_tags, test_classes, test_sources

GROUPS = {"-": set(), "all": set(PARTS), "ports": set(PARTS) - {"queue-manager", "release"}}


def own_parts(path: str) -> set[str]:
    module = next((module for module in test_sources() if path.startswith(module + "/")), "")
    name = Path(path).stem
    used = any(other != path and name in text and re.search(rf"\b{name}\b", text)
               for other, text in test_sources().get(module, {}).items())
    tags = module_tags(module) if used else test_classes(module).get(name, module_tags(module))
    return tags & set(PARTS)


def reached_by(path: str) -> set[str]:
    return set().union(*(own_parts(path) if word == "own" else GROUPS.get(word, {word})
                         for word in lookup("reach.txt", path) or ["all"]))


def changed_since(commit: str) -> list[str]:
    """Includes what is not committed, and both names of a moved file."""
    return (git_paths("diff", "--name-only", "--no-renames", "--end-of-options", commit, "--")
            + git_paths("ls-files", "--others", "--exclude-standard"))
