# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the extra variables that ask a run to do less than it would: a dry run, or fewer hosts."""

import fnmatch
import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Any

DRY_RUN_WORDS = ("check", "check_mode", "check_only", "dry", "dry_run", "noop", "plan_only", "preview", "simulate")
HOST_WORDS = ("node", "host", "hostname", "manager", "worker", "server", "group", "target", "limit", "only")
TRUE = ("true", "yes", "y", "on", "1")
FALSE = ("false", "no", "n", "off", "0")
APPLY_WORDS = ("apply", "apply_changes", "apply_plan", "make_changes", "execute")
MODE_WORDS = ("mode", "run_mode", "action")
DRY_RUN_MODES = ("check", "check_mode", "check_only", "dry", "dry_run", "noop", "plan_only")
DOUBTFUL_APPLY_WORDS = ("deploy", "run", "commit", "change", "changes")
DOUBTFUL_MODES = ("plan", "preview", "simulate", "diff")
"""An application can have a switch or a mode with such a name."""


@dataclass(frozen=True)
class Scope:
    """What a run does without its extra variables: on which `hosts`, and whether it is a dry run. `groups` are all of the inventory."""

    hosts: Collection[str] = ()
    groups: Mapping[str, Collection[str]] = field(default_factory=dict)
    check_mode: bool = False
    limit: str = ""


def asks_for_dry_run(words: list[str], value: Any, scope: Scope) -> bool:
    """Return whether a variable, with these words in its name, asks for a dry run that the run is not."""
    if scope.check_mode:
        return False
    if str(value).lower() in TRUE:
        return _is_among("".join(words), DRY_RUN_WORDS)
    return _declines_changes("".join(words), str(value).lower(), APPLY_WORDS, DRY_RUN_MODES)


def may_ask_for_dry_run(words: list[str], value: Any, scope: Scope) -> bool:
    """Return whether a variable can mean a dry run that the run is not, or something else."""
    return not scope.check_mode and _declines_changes("".join(words), str(value).lower(), DOUBTFUL_APPLY_WORDS, DOUBTFUL_MODES)


def _declines_changes(name: str, value: str, switches: Collection[str], modes: Collection[str]) -> bool:
    """Return whether a variable turns off one of the `switches`, or chooses one of the `modes`."""
    if value in FALSE:
        return _is_among(name, switches)
    return _is_among(name, MODE_WORDS) and _is_among(value, modes)


def _is_among(text: str, known: Collection[str]) -> bool:
    """Return whether a text is one of the known ones, however its words are joined."""
    return re.sub("[-_]", "", text) in (word.replace("_", "") for word in known)


def asks_for_fewer_hosts(words: list[str], value: Any, scope: Scope) -> bool:
    """Return whether a variable, with these words in its name, names only some of the hosts of the run."""
    if not words or any(word.removesuffix("s") not in HOST_WORDS for word in words):
        return False
    return leaves_out_hosts(value, scope)


def leaves_out_hosts(value: Any, scope: Scope) -> bool:
    """Return whether a value names hosts or groups of the inventory, and the run has further hosts."""
    named = _named_hosts(value, scope)
    limited = _named_hosts(scope.limit, scope).intersection(scope.hosts)
    return bool(named) and not named.issuperset(limited or scope.hosts)


def overridden_option(name: str, value: Any, scope: Scope) -> str:
    """Return the option of ansible-playbook that a variable only pretends to set, or an empty text."""
    if name == "ansible_check_mode" and not (scope.check_mode and str(value).lower() in TRUE):
        return "--check"
    if name == "ansible_limit" and str(value) != scope.limit:
        return "--limit"
    return ""


def _named_hosts(value: Any, scope: Scope) -> set[str]:
    """Return the hosts that a list or a pattern of Ansible names."""
    text = ",".join(map(str, value)) if isinstance(value, list) else str(value)
    named: set[str] = set()
    for pattern in re.split(r"[,:\s]+", text):
        excludes = pattern.startswith("!")
        matches = _matching_hosts(pattern.lstrip("!&"), scope)
        if excludes and matches:
            named = (named or set(scope.hosts)) - matches
        else:
            named |= matches
    return named


def _matching_hosts(pattern: str, scope: Scope) -> set[str]:
    hosts = set(fnmatch.filter(scope.groups.get("all", ()), pattern))
    for group in fnmatch.filter(scope.groups, pattern):
        hosts.update(scope.groups[group])
    return hosts
