# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows a page of the manual, whose examples name their file in the first line."""

import re
from collections.abc import Iterator
from pathlib import Path


def follow(page: str, folder: Path) -> Iterator[str]:
    """Yield the commands of the page. Before each one, write and edit the files that the page has shown so far."""
    for language, text in re.findall(r"^```(\w+)\n(.*?)^```", page, flags=re.MULTILINE | re.DOTALL):
        if language == "console":
            yield from re.findall(r"^\$ (.+)$", text, flags=re.MULTILINE)
            continue
        heading, *lines = text.splitlines(keepends=True)
        if not heading.startswith("# "):
            continue
        file = folder / heading.removeprefix("# ").strip()
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(_patched(file.read_text(), lines) if language == "diff" else text)


def _patched(text: str, diff: list[str]) -> str:
    before = "".join(line[1:] for line in diff if not line.startswith("+"))
    after = "".join(line[1:] for line in diff if not line.startswith("-"))
    assert text.count(before) == 1, before
    return text.replace(before, after)
