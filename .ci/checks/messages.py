#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Fails unless docs/messages.md lists exactly the BSTP ids in the main sources, with a remedy for each W and E."""
import re

from tools import ROOT, output, report

ID = "BSTP[0-9]{4}[IWE]"


def problems(used: set[str], page: str) -> list[str]:
    rows = re.findall(rf"^\| ({ID}) \| [^|]+ \|([^|]*)\|$", page, re.MULTILINE)
    listed = [name for name, _ in rows]
    return ([f"{name}: add it to docs/messages.md" for name in sorted(used - set(listed))]
            + [f"{name}: not in the sources" for name in listed if name not in used]
            + [f"{name}: listed twice" for name in sorted(set(listed)) if listed.count(name) > 1]
            + [f"{name}: no remedy" for name, remedy in rows if not name.endswith("I") and not remedy.strip()])


def main() -> None:
    used = set(output("git", "grep", "-ohE", ID, "--", "*/src/main/*.java").split())
    report(f"{len(used)} messages", problems(used, (ROOT / "docs/messages.md").read_text(encoding="utf-8")))


if __name__ == "__main__":
    main()
