# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the Compose files of the inventory, and gives each of their objects its place."""

import os
from collections.abc import Sequence
from functools import partial
from typing import Any

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from .._compose.read_sources import find_files
from .._inventory.compose_places import option_place, with_compose_line
from .._inventory.source import located, short_path
from .._inventory.templates import UNKNOWN
from .._model.variables import Variables
from .._stacks.kept_env import LAST_DEPLOY, last_deploy_of
from .entries import Entry, entries_of
from .locked_stacks import PartlyLocked, load_with_placeholders
from .report import Report
from .unknown import REST

KINDS = ("networks", "secrets", "configs", "services")
OF_STACK = ("team", "failure_timeout")
"""The options that a service gets from the entry of its stack, and that only its module checks."""


def stack_objects(own: Variables, report: Report) -> dict[str, list[Entry]]:
    """Return the objects of all stacks by their module, and report the mistakes in their files."""
    objects: dict[str, list[Entry]] = {kind: [] for kind in KINDS}
    for entry in entries_of(own, ["stacks_list"], own.stacks_list):
        files = _compose_files(own, entry)
        sources = PartlyLocked(partial(_rendered, own))
        request = load_with_placeholders(_with_kept_values(entry, report), sources, has_unknown_env="env" in entry.dropped)
        for file in sorted(sources.locked):
            report.skip(f"{short_path(file)}: its encrypted values need the vault password.")
        report.refuse(with_compose_line(message, files, entry.place()) for message in request.problems)
        if not request.stacks:
            report.skip(located(entry.place(), f"stack {entry.name}: its objects, because its files did not load."))
            continue
        for kind in KINDS:
            for options in getattr(request.stacks[0], kind):
                path = f"{kind}.{options['name'].removeprefix(f'{entry.name}_')}"
                objects[kind].append(Entry(dict(options), partial(_place, entry, files, path), stack=entry.name))
    return objects


def _compose_files(own: Variables, stack: Entry) -> list[str]:
    """Return the paths of the files of a stack. Its load reports what is wrong with them."""
    try:
        return find_files(stack.options.get("files") or (), own.template)
    except SwarmError:
        return []


def _rendered(own: Variables, lookup: str) -> Any:
    """Render a file. Raises SwarmError if only its beginning is known."""
    text = own.template(lookup)
    if REST in str(text):
        raise SwarmError(REST)
    return text


def _place(stack: Entry, files: Sequence[str], path: str, *options: str) -> str:
    if options and options[0] in OF_STACK and options[0] in stack.options:
        return stack.place(options[0])
    return option_place(files, path, options) or stack.place()


def _with_kept_values(stack: Entry, report: Report) -> Json:
    """Return the options of a stack, with placeholders for the values that only the swarm remembers."""
    kept = {}
    for name in stack.options.get("keep_env") or ():
        if name not in stack.options.get("env", {}) and not os.environ.get(name):
            kept[name] = UNKNOWN
            report.skip(located(stack.place("keep_env"), f"stack {stack.name}: {name} comes from the last deploy."))
    return {**stack.options, LAST_DEPLOY: last_deploy_of(stack.name, {"kept": {stack.name: kept}})}
