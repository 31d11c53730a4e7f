# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Loads a stack of which the vault hides a part. A placeholder stands for each hidden value, and all else is checked."""

import os
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from textwrap import dedent
from typing import Any

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from .._compose.interpolate import names_without_default
from .._compose.model import SUFFIX, Content, Tally
from .._compose.project import NAME
from .._compose.read_sources import StackFiles
from .._inventory.compose_places import find_node
from .._inventory.file_kinds import yaml_root
from .._inventory.templates import UNKNOWN
from .._runtime.vault import PASSWORD_OPTIONS, plain_content
from .._stacks.request import StackRequest, load_stacks

MAX_ROUNDS = 10
_CONTENT_VARIABLE = re.compile(r"\benvironment: *[\"']?(\w+)")
_VAULT_VALUE = re.compile(r"!vault +\|-? *\n( +\$ANSIBLE_VAULT;.*(?:\n +[0-9a-f]+$)+)", re.MULTILINE)


@dataclass(frozen=True)
class PartlyLocked(StackFiles):
    """It collects the `locked` files, and the `variables` that the others need. The options in `left_out` lose their variables."""

    locked: set[str] = field(default_factory=set)
    variables: set[str] = field(default_factory=set)
    left_out: set[str] = field(default_factory=set)

    def text(self, tally: Tally, path: str) -> str:
        """Return the text of a file. A locked env file is empty."""
        try:
            text = super().text(tally, path)
        except SwarmError as error:
            if _is_compose_file(path):
                raise
            self._note(path, error)
            return ""
        self.variables.update(names_without_default(text), _CONTENT_VARIABLE.findall(text))
        if not _is_compose_file(path):
            return text
        text = _VAULT_VALUE.sub(lambda found: self._vault_value(path, found), text)
        return _without_options(text, self.left_out) if self.left_out else text

    def content(self, options: Mapping[str, Any]) -> Content:
        """Return the content of a secret or config, or a placeholder."""
        if UNKNOWN not in options["file"]:
            try:
                return super().content(options)
            except SwarmError as error:
                self._note(options["file"], error)
        return Content(UNKNOWN.encode())

    def _vault_value(self, path: str, found: re.Match[str]) -> str:
        try:
            plain_content(dedent(found[1]).encode(), path)
        except SwarmError as error:
            self._note(path, error)
            return UNKNOWN + "\n" * found[0].count("\n")
        return found[0]

    def _note(self, path: str, error: SwarmError) -> None:
        if PASSWORD_OPTIONS not in str(error):
            raise error
        self.locked.add(path)


def load_with_placeholders(stack: Json, files: PartlyLocked, has_unknown_env: bool) -> StackRequest:
    """Load a stack. Each round learns further variables, or leaves out the options for which a placeholder has the wrong type."""
    placeholders: dict[str, str] = {}
    given = stack.get("env", {})

    def load() -> StackRequest:
        return load_stacks({"stacks": [{**stack, "env": {**placeholders, **given}}]}, files=files)

    request = load()
    for _round in range(MAX_ROUNDS):
        missing = files.variables.difference(placeholders, given, os.environ, stack.get("keep_env") or (), [NAME])
        if missing and (has_unknown_env or any(path.endswith("/.env") for path in files.locked)):
            placeholders.update(dict.fromkeys(missing, UNKNOWN))
            request = load()
            continue
        unfit = {problem.path for problem in request.problems if UNKNOWN in str(problem)}
        if unfit <= {"", *files.left_out} or any(UNKNOWN not in str(problem) for problem in request.problems):
            break
        files.left_out.update(unfit - {""})
        request = load()
    # an entry can need the option that was left out
    around = {path.rpartition(".")[0] for path in files.left_out} - {""}
    if not request.stacks:
        return replace(request, problems=tuple(problem for problem in request.problems if problem.path not in around))
    return request


def _is_compose_file(path: str) -> bool:
    return path.removesuffix(SUFFIX).endswith((".yml", ".yaml", ".json"))


def _without_options(text: str, paths: set[str]) -> str:
    """Return a Compose file in which the values with variables at these paths are reset."""
    root = yaml_root(text)
    spans: set[tuple[int, int]] = set()
    for path in paths:
        found = find_node(root, f".{path}")
        if not found.rest:
            spans.update((node.start_mark.index, node.end_mark.index) for node in _with_variables(found.node))
    for start, end in sorted(spans, reverse=True):
        text = text[:start] + "!reset null" + "\n" * text.count("\n", start, end) + text[end:]
    return text


def _with_variables(node: Any) -> Iterator[Any]:
    for value in node.value if node.id == "sequence" else [node]:
        if value.id == "scalar" and ("$" in value.value or UNKNOWN in value.value):
            yield value
