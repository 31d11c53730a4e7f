# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the Compose files of the stacks before the variables are parsed."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any

from ansible.errors import AnsibleError

from .variables import Variables


def stack_files(own: Variables) -> list[str]:
    """Return the Compose files of all stacks. The other options stay as they are, since their templates can be slow."""
    entries = _evaluated(own, own.raw.get(own.source("stacks_list")))
    entries = [*entries] if isinstance(entries, list) else []
    if "stack" in own.raw:
        entries += [{"files": own.raw.get("file")}, own.raw.get("stack_options")]
    files: list[str] = []
    for entry in entries:
        options = _evaluated(own, entry)
        given = _evaluated(own, options.get("files")) if isinstance(options, Mapping) else None
        paths = given.split(",") if isinstance(given, str) else given
        if isinstance(paths, Sequence):
            files += [str(_evaluated(own, path)) for path in paths]
    return files


def _evaluated(own: Variables, value: Any) -> Any:
    """Return the result of a template, and any other value as it is. The plan reports a template that fails."""
    if isinstance(value, str):
        with suppress(AnsibleError):
            return own.template(value)
    return value
