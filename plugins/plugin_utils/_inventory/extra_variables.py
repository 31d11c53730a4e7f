# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the extra variables that were meant for a playbook, but that it would ignore."""

import difflib
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from .ignored_limits import Scope, asks_for_dry_run, asks_for_fewer_hosts, may_ask_for_dry_run, overridden_option
from .names import meant_variable, one_typo
from .playbooks import PLAYBOOKS, Playbook

OF_OTHERS = ("ansible_", "awx_", "tower_", "vault_", "molecule_", "semaphore_", "_")
JOB_IDS = ("awx_job_id", "tower_job_id")
LOOSE_WORDS = "_raw_params"
"""Ansible puts the words of `-e` that have no `=` into this variable."""
FILLERS = ("swarm", "id", "name", "only", "mode", "to", "target", "new", "is", "do", "use", "list")
"""Words that do not change what a name means."""
SYNONYMS = {
    "node": ("host", "hosts", "hostname", "nodes", "manager", "worker", "workers", "server", "limit"),
    "check": ("dry_run", "dryrun", "dry", "noop", "simulate", "preview"),
    "test": ("drill", "testing", "test_run", "verify", "rehearsal", "trial"),
    "snapshot": ("snap", "date", "time", "at", "from"),
    "command": ("cmd",),
    "batch_size": ("serial", "parallel"),
    "confirmation": ("confirm",),
    "version": ("docker_version",),
}
USE_CHECK = "To see the plan without a change, use --check."
USE_LIMIT = "To choose hosts, use --limit."
COMMON_DEFAULTS = ("wait_timeout", "allow_interruption")
TARGETS = ("node", "test", "backup", "snapshot", "service")
"""The variable of another playbook counts as mistyped if it says what to act on."""


@dataclass(frozen=True)
class Extra:
    """A variable of `-e`. `file` is empty if it is on the command line."""

    name: str
    value: Any = None
    file: str = ""


@dataclass(frozen=True)
class MistypedVariable:
    """A variable that the playbook would ignore. If it is not `certain`, it can be the user's own, or ignoring it does no harm."""

    extra: Extra
    fix: str
    certain: bool
    widens_run: bool = False
    """Ignoring it lets the run do more than the user asked for, whatever other plays do with it."""


@dataclass(frozen=True)
class Command:
    """One run of a playbook. `own` are its variables, `known` those of the whole collection, and `scope` is what the run does."""

    playbook: Playbook
    own: Sequence[str]
    known: frozenset[str]
    extras: Sequence[Extra]
    scope: Scope = field(default_factory=Scope)

    @property
    def hosts(self) -> Collection[str]:
        """Return the hosts of the inventory."""
        return self.scope.groups.get("all", ())

    def gives(self, name: str) -> bool:
        """Return whether a variable is among the extra ones."""
        return any(extra.name == name for extra in self.extras)

    def is_for_playbook(self, extra: Extra) -> bool:
        """Return false for a file without a variable of this playbook. Many playbooks can share it."""
        return not extra.file or any(other.file == extra.file and other.name in self.own for other in self.extras)


def with_job_as_command_line(extras: Sequence[Extra]) -> list[Extra]:
    """Return the variables of an AWX job without their file. AWX writes all that its user typed into one."""
    job_files = {extra.file for extra in extras if extra.name in JOB_IDS}
    return [replace(extra, file="") if extra.file in job_files else extra for extra in extras]


def find_mistyped(command: Command) -> Iterator[MistypedVariable]:
    """Yield the mistyped variables, by their names alone. The caller knows which of these names the user's own files use."""
    for extra in command.extras:
        name = extra.name
        if name == LOOSE_WORDS:
            yield _loose_words(command, extra)
        if option := overridden_option(name, extra.value, command.scope):
            yield MistypedVariable(extra, f"Ansible sets it itself. Use {option}.", certain=True, widens_run=True)
        if {name, extra.name}.intersection(command.own) or name.startswith(OF_OTHERS):
            continue
        mistyped = _of_other_playbook(command, extra, name) if name in command.known else _unknown(command, extra)
        mistyped = _ignored_limit(command, extra) or mistyped
        if mistyped:
            yield mistyped


def _ignored_limit(command: Command, extra: Extra) -> MistypedVariable | None:
    """Return a variable as mistyped if it asks for a dry run or for fewer hosts."""
    if extra.name in command.known or not command.is_for_playbook(extra):
        return None
    playbook = command.playbook
    words = [word for word in _words(extra.name) if word != "swarm" and word not in playbook.words]
    if asks_for_dry_run(words, extra.value, command.scope):
        return MistypedVariable(extra, USE_CHECK, certain=True, widens_run=True)
    if may_ask_for_dry_run(words, extra.value, command.scope):
        return MistypedVariable(extra, USE_CHECK, certain=False)
    node_variable = _variable_for("node", {playbook.stem(name): name for name in command.own})
    if command.gives(node_variable) or not asks_for_fewer_hosts(words, extra.value, command.scope):
        return None
    if "node" in playbook.advice:
        fix = playbook.advice["node"]
    elif node_variable and str(extra.value).partition(",")[0] in command.hosts:
        fix = f"Did you mean {node_variable}?"
    else:
        fix = USE_LIMIT
    return MistypedVariable(extra, fix, certain=True, widens_run=True)


def _words(name: str) -> list[str]:
    """Split a name in snake case, camel case or with dashes."""
    return re.split("[-_.]+", re.sub("(?<=[a-z])(?=[A-Z])", "_", name).lower())


def _loose_words(command: Command, extra: Extra) -> MistypedVariable:
    """Explain a switch without its value, or the rest of a value with spaces."""
    words = re.findall(r"[\w.-]+", str(extra.value))
    for word in words:
        if word in command.own and "_" in word:
            return MistypedVariable(extra, f"Write -e {word}=VALUE.", certain=True)
    meant = any(word in command.hosts or word in ("check", *SYNONYMS["check"]) for word in words)
    fix = """Write NAME=VALUE, and quote a value with spaces twice: -e "NAME='two words'"."""
    return MistypedVariable(extra, fix, meant or bool(command.playbook.reserved))


def _of_other_playbook(command: Command, extra: Extra, name: str) -> MistypedVariable | None:
    if command.playbook.name == "site" and name in ("stack", "service") and not extra.file:
        return MistypedVariable(extra, f"It applies the whole inventory. For one {name}, run the playbook {name}.", certain=False)
    own = command.playbook.name
    if {own, name} == {"stack", "service"} and command.gives(own) and not extra.file:
        return MistypedVariable(extra, f"It deploys what the variable {own} names. For a {name}, run the playbook {name}.", certain=False)
    if extra.file or command.playbook.deploys:
        return None
    for playbook in PLAYBOOKS.values():
        if playbook.stem(name) in TARGETS:
            return _by_meaning(command, extra, playbook.stem(name))
    return _guessed(command, extra) if "_" not in name else None


def _unknown(command: Command, extra: Extra) -> MistypedVariable | None:
    meant = meant_variable(extra.name, extra.value, command.known)
    # a single word, such as `files`, is too common for a misspelling
    if "_" not in meant:
        return _guessed(command, extra)
    if command.playbook.deploys and meant not in ("swarm_group", "stack_options", "deploy_queue_timeout"):
        # the plan reports it, together with the misspellings in the inventory
        return None
    close = difflib.SequenceMatcher(None, extra.name.lower(), meant).ratio() > 0.85
    misspelled = MistypedVariable(extra, f"Did you mean {meant}?", meant in command.own or (close and not extra.file))
    return misspelled if meant in command.own else _guessed(command, extra) or misspelled


def _guessed(command: Command, extra: Extra) -> MistypedVariable | None:
    """Recognize a name with other words than ours, such as restore_test or snapshot_id."""
    playbook = command.playbook
    words = _words(extra.name)
    rest = [word for word in words if not any(_same(word, ours) for ours in playbook.words)]
    prefixed = len(rest) < len(words)
    meaning = "_".join(word for word in rest if word not in FILLERS)
    names_host = isinstance(extra.value, str) and extra.value.split(",")[0] in command.hosts
    reserved = "_".join(words).startswith(playbook.reserved) and command.is_for_playbook(extra)

    mistyped = _by_meaning(command, extra, meaning) or _by_meaning(command, extra, "_".join(words))
    if playbook.deploys:
        # the templates of an application can use any common word
        return mistyped and replace(mistyped, certain=mistyped.certain and "_" in meaning and not extra.file)
    if not mistyped and names_host and (prefixed or not meaning):
        mistyped = _by_meaning(command, extra, "node")
    if not mistyped and words[0] in PLAYBOOKS and meaning.partition("_")[2] in ("snapshot", "test", "backup"):
        mistyped = _by_meaning(command, extra, meaning.partition("_")[2])
    if mistyped:
        return replace(mistyped, certain=reserved or (mistyped.certain and (prefixed or command.is_for_playbook(extra))))
    if reserved or (words[0] == playbook.words[0] and command.is_for_playbook(extra)):
        return MistypedVariable(extra, f"Its variables are {', '.join(command.own)}.", reserved)
    return None


def _canonical(meaning: str) -> str:
    """Return our word for a synonym, and any other word as it is."""
    for ours, others in SYNONYMS.items():
        if any(_same(meaning, word) for word in (ours, *others)):
            return ours
    return meaning


def _by_meaning(command: Command, extra: Extra, meaning: str) -> MistypedVariable | None:
    """Recognize a name without its prefix, if the playbook has a variable or an option for it."""
    playbook = command.playbook
    stems = {playbook.stem(name): name for name in command.own}
    if meaning not in stems:
        meaning = _canonical(meaning)
    meant = _variable_for(meaning, stems)
    if meaning in playbook.advice:
        return MistypedVariable(extra, playbook.advice[meaning], not command.gives(meant))
    if meant:
        return MistypedVariable(extra, f"Did you mean {meant}?", not command.gives(meant) and not meant.endswith("timeout"))
    if meaning == "check" or (meaning in ("test", "plan") and not playbook.deploys):
        return MistypedVariable(extra, USE_CHECK, str(extra.value).lower() not in ("false", "no", "0"))
    if meaning == "node" and str(extra.value).partition(",")[0] in command.hosts:
        return MistypedVariable(extra, USE_LIMIT, certain=True)
    if meaning in COMMON_DEFAULTS:
        return MistypedVariable(extra, f"Did you mean swarm_{meaning}?", certain=False)
    return None


def _variable_for(meaning: str, stems: Mapping[str, str]) -> str:
    same = [name for stem, name in stems.items() if _same(meaning, stem)]
    longer = [name for stem, name in stems.items() if f"_{meaning}_" in f"_{stem}_"]
    return next(iter([*same, *longer]), "")


def _same(typed: str, ours: str) -> bool:
    return typed == ours or (len(ours) > 3 and one_typo(typed, ours))
