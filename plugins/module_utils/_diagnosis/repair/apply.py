# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the commands that repair a host."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ..._base.core.commands import Command, Commands
from ..._base.core.errors import CommandFailed, InvalidOption, SwarmError
from ..._base.core.plan import Plan, Step
from ..._base.core.work import Reconciliation
from ..._base.kernel import ipvs
from ..._base.kernel.namespaces import in_namespace
from ..._base.system.host import Host
from .apply_gossip import join_gossip
from .model import JOIN_GOSSIP

REPAIR: Mapping[str, Any] = {
    "name": {"type": "str", "required": True},
    "commands": {"type": "list", "elements": "list", "required": True},
    "undo": {"type": "list", "elements": "list", "default": []},
}
OPTIONS: Mapping[str, Any] = {
    "repairs": {"type": "list", "elements": "dict", "options": REPAIR, "required": True},
}


@dataclass(frozen=True)
class Entry:
    """The commands of one repair, and those that revert it."""

    name: str
    commands: tuple[Command, ...]
    undo: tuple[Command, ...]


def parse_repairs(params: Mapping[str, Any]) -> tuple[Entry, ...]:
    """Return the entries of the option `repairs`. Raises InvalidOption."""
    entries = []
    for index, repair in enumerate(params["repairs"]):
        commands = _commands(f"repairs[{index}].commands", repair["commands"])
        undo = _commands(f"repairs[{index}].undo", repair["undo"])
        entries.append(Entry(repair["name"], commands, undo))
    return tuple(entries)


def _commands(option: str, given: Sequence[Sequence[object]]) -> tuple[Command, ...]:
    for index, words in enumerate(given):
        if not words or not all(isinstance(word, str) for word in words):
            raise InvalidOption(f"{option}[{index}]", "a program and its arguments as strings", words)
    return tuple(Command(tuple(str(word) for word in words)) for words in given)


class RepairWork(Reconciliation[tuple[Entry, ...]]):
    """The repairs of this host. The state are those that are left."""

    def __init__(self, repairs: Sequence[Entry], host: Host) -> None:
        self._left = tuple(repairs)
        self._host = host
        self._failures: list[str] = []

    def read(self) -> tuple[Entry, ...]:
        return self._left

    def plan(self, found: tuple[Entry, ...]) -> Plan[tuple[Entry, ...]]:
        return Plan(found, (), tuple(Step("repair", entry.name, f"Repair {entry.name}", Commands(entry.commands)) for entry in found))

    def apply(self, step: Step) -> None:
        """Run the commands of a repair. If one fails, revert those before it, and continue with the next repair."""
        entry, *left = self._left
        self._left = tuple(left)
        for index, command in enumerate(entry.commands):
            try:
                self._run(command)
            except SwarmError as error:
                self._failures.append(f"{entry.name}: {error}")
                if index:
                    self._revert(entry)
                return

    def _revert(self, entry: Entry) -> None:
        for command in entry.undo:
            try:
                self._run(command)
            except CommandFailed:
                # there is nothing to revert for a command that did not run
                continue

    def _run(self, command: Command) -> None:
        """Run a command. Few hosts have ipvsadm, so without it the module does the same."""
        if command.argv[0] == JOIN_GOSSIP:
            join_gossip(self._host, command.argv[1:])
            return
        enter, *arguments = command.argv[1:] or ("",)
        if arguments[:1] != ["ipvsadm"] or self._host.has("ipvsadm"):
            self._host.output(command)
            return
        try:
            with in_namespace(enter.partition("=")[2]):
                ipvs.change(arguments[1:])
        except OSError as error:
            raise CommandFailed(f"`{command}` failed: {error.strerror}") from None

    def show(self, state: tuple[Entry, ...]) -> Mapping[str, Any]:
        return {entry.name: str(Commands(entry.commands)) for entry in state}

    def apply_results(self) -> Mapping[str, Any]:
        return {"failures": self._failures}
