# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The versions of what this collection stores. A reader accepts each older version and unknown keys, and refuses a newer version.

So a new key needs no new version. Raise one only if older code would misread the data. Data without a version is version 1.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from typing import Any

from .errors import SwarmError

KEY = "format_version"
FLOATING_SETTINGS = "/etc/meshwork-swarm-floating/settings.json"
"""The membership reads this file, too."""
VERSIONS: Mapping[str, int] = {
    "availability": 1,
    "backup": 1,
    "container-owners": 1,
    "cutover": 1,
    "daemon-keys": 1,
    "daemon-marker": 1,
    "floating": 1,
    "hold": 1,
    "job-run": 1,
    "job-timer": 1,
    "move": 2,
    "note": 1,
    "reboot": 1,
    "last-release": 1,
    "lock": 1,
    "plan": 1,
    "readdress": 1,
    "registry-auth": 1,
    "release": 2,
    "report": 1,
    "restore": 1,
    "stopped": 1,
    "successor": 1,
    "suspended-ports": 1,
    "unused-ports": 1,
    "update-config": 1,
    "volume-backup": 1,
}
"""docs/contributing/stored-formats.md says where each format is stored."""


def versioned(kind: str, document: Mapping[str, Any]) -> dict[str, Any]:
    """Add the format's version to a document."""
    return {KEY: VERSIONS[kind], **document}


def readable(kind: str, document: Mapping[str, Any], where: str) -> dict[str, Any]:
    """Return a stored document without its version. Raises SwarmError for a newer one."""
    version = str(document.get(KEY, 1))
    if not version.isdecimal() or int(version) > VERSIONS[kind]:
        raise SwarmError(
            f"{where}: its {KEY} is {version}, and this release of meshwork.swarm reads versions up to {VERSIONS[kind]}. "
            "Upgrade the collection to the release that wrote it."
        )
    return {key: value for key, value in document.items() if key != KEY}


def write_json(kind: str, document: Mapping[str, Any]) -> str:
    """Return a document as JSON, with its version."""
    return json.dumps(versioned(kind, document), sort_keys=True)


def read_json(kind: str, text: str, where: str) -> dict[str, Any]:
    """Parse a text of `write_json`; null gives {}. Raises ValueError for another text, and SwarmError for a newer version."""
    document = json.loads(text)
    if not isinstance(document, (dict, type(None))):
        raise ValueError(f"{where} is not a JSON object")
    return readable(kind, document or {}, where)


def write_words(kind: str, words: Sequence[str]) -> str:
    """Join words on one line, with the version last."""
    return " ".join([*words, f"{KEY}={VERSIONS[kind]}"])


def read_words(kind: str, text: str, where: str) -> list[str]:
    """Return the words of `write_words`, except key=value. Raises SwarmError for a newer version."""
    readable(kind, dict(word.split("=", 1) for word in text.split() if "=" in word), where)
    return [word for word in text.split() if "=" not in word]
