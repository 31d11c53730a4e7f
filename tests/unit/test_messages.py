# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The texts that users read: docs/diagnosis/troubleshooting.md quotes messages that exist, and the words of UNCLEAR are not used."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

CHECKOUT = Path(__file__).resolve().parents[2]
CODE = [*CHECKOUT.glob("plugins/**/*.py")]
TEXT = [
    path
    for pattern in ("roles/**/*.yml", "roles/*/README.md", "playbooks/*.yml", "docs/**/*.md", "README.md")
    for path in CHECKOUT.glob(pattern)
]
UNCLEAR = {
    "told": "reported, shown",
    "tells": "reports, shows",
    "anew": "again",
    "nobody": "no host, no client",
    "somebody": "another user",
    "anybody": "any client",
    "taken back": "rolled back",
    "goes on": "continues",
    "by itself": "automatically",
}
"""Words that are not used in the documentation of Docker and Ansible, and what to write instead."""


def texts() -> Iterator[str]:
    """All text in the code: strings, with a gap for each inserted value, and tasks with single spaces."""
    for path in CODE:
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(node, ast.JoinedStr):
                yield "".join(part.value if isinstance(part, ast.Constant) else "\0" for part in node.values)
            elif isinstance(node, ast.Constant) and isinstance(node.value, str):
                yield node.value
    for path in [*CHECKOUT.glob("roles/**/*.yml"), *CHECKOUT.glob("playbooks/*.yml")]:
        yield " ".join(path.read_text(encoding="utf-8").split())


def test_troubleshooting_quotes_messages_that_exist() -> None:
    known = "\n".join(texts())
    rows = [
        line.split("|")
        for line in (CHECKOUT / "docs" / "diagnosis" / "troubleshooting.md").read_text(encoding="utf-8").splitlines()
        if line.startswith("|")
    ]
    quoted = [quote for row in rows for quote in re.findall(r"`([^`]+)`", row[1])]
    assert len(quoted) > 50
    assert [quote for quote in quoted if quote not in known] == []


@pytest.mark.parametrize("word", UNCLEAR)
def test_texts_use_the_words_of_the_documentation(word: str) -> None:
    pattern = re.compile(rf"\b{word}\b", re.IGNORECASE)
    found = [
        f"{path.relative_to(CHECKOUT)}:{number}"
        for path in [*CODE, *TEXT]
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1)
        if pattern.search(line)
    ]
    assert found == [], f"write {UNCLEAR[word]} instead of {word}"
