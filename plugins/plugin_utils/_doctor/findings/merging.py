# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One entry of the report for each cause. The returned findings stay apart, since repairs and metrics belong to one host."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from .model import UNKNOWN, Command, Finding, listed


def merged(findings: Sequence[Finding]) -> list[Finding]:
    """Merge the findings with the same cause and advice that are about the same subject, or have seen the same."""
    groups: list[list[Finding]] = []
    known: dict[tuple[str, ...], list[Finding]] = {}
    for finding in findings:
        keys = _keys(finding)
        group = next((known[key] for key in keys if key in known), [])
        if not group:
            groups.append(group)
        group.append(finding)
        known.update(dict.fromkeys(keys, group))
    return [_as_one(group) if len(group) > 1 else group[0] for group in groups]


def _keys(finding: Finding) -> list[tuple[str, ...]]:
    cause = (finding.id, finding.cause, finding.advice)
    # two unknown causes need not be the same one
    if finding.cause.startswith(UNKNOWN):
        return [(*cause, finding.subject, finding.seen)]
    return [(*cause, finding.subject, ""), (*cause, "", finding.seen)]


def _as_one(group: Sequence[Finding]) -> Finding:
    return replace(
        group[0],
        host=", ".join(_distinct(finding.host for finding in group)),
        subject=listed(_distinct(finding.subject for finding in group)),
        seen=_by_host(group, [finding.seen for finding in group]),
        expected=_by_host(group, [finding.expected for finding in group]),
        impact=_by_host(group, [finding.impact for finding in group]),
        fix=group[0].advice,
        commands=_commands(group),
        explains=_distinct(line for finding in group for line in finding.explains),
        evidence=_distinct(line for finding in group for line in finding.evidence),
        background=frozenset(line for finding in group for line in finding.background),
    )


def _by_host(group: Sequence[Finding], texts: Sequence[str]) -> str:
    """Join the texts. Each names its hosts, unless all have it."""
    hosts: dict[str, list[str]] = {}
    for finding, text in zip(group, texts, strict=False):
        hosts.setdefault(text, []).append(finding.host)
    everywhere = {finding.host for finding in group}
    return "; ".join(text if set(names) == everywhere else f"on {listed(_distinct(names))}, {text}" for text, names in hosts.items())


def _commands(group: Sequence[Finding]) -> tuple[Command, ...]:
    """Return the commands of all findings. Those with the same lines share them."""
    scripts: dict[tuple[str, ...], Sequence[Command]] = {}
    for finding in group:
        lines = tuple(step.line for step in finding.steps)
        pairs = zip(scripts.get(lines, finding.steps), finding.steps, strict=False)
        scripts[lines] = [Command(_distinct(earlier.hosts + step.hosts), step.line) for earlier, step in pairs]
    commands = [command for script in scripts.values() for command in script]
    # a command that several fixes end with runs once, after all of them
    return tuple(reversed(dict.fromkeys(reversed(commands))))


def _distinct(texts: Iterable[str]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(texts))
