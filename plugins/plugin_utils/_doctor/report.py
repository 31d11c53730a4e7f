# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Findings as text for a terminal."""

from collections.abc import Mapping, Sequence
from typing import Any

from ...module_utils._diagnosis.evidence.cluster import Cluster, read_cluster
from ...module_utils._services.http_checks.answers import Answer
from .._roles.preflight_role.model import Result
from .._runtime.text_table import Line, text_table, wrapped
from .findings.merging import merged
from .findings.model import NOT_CHECKED, Command, Finding, Note, by_place
from .investigation import FIRST_LINES
from .service_checks.checks_applications import sent_checks

WIDTH = 120
ANY_HOST = ("swarm", "")
MAX_HOSTS = 3
FIRST_EFFECTS = 3


def render(
    findings: Sequence[Finding],
    evidence: Mapping[str, Mapping[str, Any]],
    details: bool = False,
    notes: Sequence[Note] = (),
    answers: Sequence[Answer] = (),
) -> list[Line]:
    """Return the report. `details` also lists all evidence, and all that each finding explains."""
    lines: list[Line] = []
    causes = merged(findings)
    printed: set[str] = set()
    for finding in causes:
        related = [line for line in finding.evidence if line not in finding.background and line not in printed]
        shown = finding.evidence if details else related[:FIRST_LINES]
        printed.update(shown)
        lines += [("", ""), (_title(finding), "red"), *((line, "") for line in _finding(finding, shown, details))]
    lines += note_lines(notes)
    result = summary(findings, evidence, notes, answers)
    if not causes:
        return [*lines, ("", ""), (result, "purple" if any(note.is_failure for note in notes) else "green")]
    first = [f"Fix first: {_title(causes[0])}", *fix_lines(causes[0])]
    return [*lines, ("", ""), (result, "red"), *((line, "") for line in first)]


def note_lines(notes: Sequence[Note]) -> list[Line]:
    """Return the notes, after an empty line."""
    lines: list[Line] = [("", "")] if notes else []
    for note in notes:
        label = "not checked" if note.kind == NOT_CHECKED else "hint"
        lines += [(line, "purple") for line in wrapped(f"{note.host}: {note.subject}: {note.text}", WIDTH, f"{label:<13}")]
        lines += [(f"{'':<13}{text}", "") for text in _script(note.commands)]
    return lines


def summary(
    findings: Sequence[Finding], evidence: Mapping[str, Mapping[str, Any]], notes: Sequence[Note] = (), answers: Sequence[Answer] = ()
) -> str:
    """Return the result in one line."""
    cluster = read_cluster(evidence)
    if not findings:
        parts = [(len(cluster.hosts), "host"), (len(cluster.networks), "network"), (len(cluster.services), "service")]
        incomplete = " Not everything was checked." if any(note.kind == NOT_CHECKED for note in notes) else ""
        failures = sum(note.is_failure for note in notes)
        verdict = f"No findings, but see {_count(failures, 'hint')} above about what fails" if failures else "No problems found"
        return f"{verdict}: {', '.join(_count(number, name) for number, name in parts)}. {_examined(cluster, answers)}{incomplete}"
    hosts = {finding.host for finding in findings}
    where = f" on {', '.join(sorted(hosts))}" if hosts.isdisjoint(ANY_HOST) and len(hosts) <= MAX_HOSTS else ""
    return f"{_count(len(merged(findings)), 'problem')} found{where}."


def _examined(cluster: Cluster, answers: Sequence[Answer]) -> str:
    tasks = _count(sum(len(host.activities) for host in cluster.hosts), "task")
    if answers:
        return f"Examined nodes, overlays, ports, {tasks} and {_count(sent_checks(answers), 'check')}."
    return f"Examined nodes, overlays, ports and {tasks}. No application was asked (see swarm_checks)."


def _count(number: int, name: str) -> str:
    return f"{number} {name}{'' if number == 1 else 's'}"


def _title(finding: Finding) -> str:
    return f"{finding.id} {finding.host}: {finding.subject}"


def _finding(finding: Finding, evidence: Sequence[str], details: bool) -> list[str]:
    seen = f"{finding.seen}. Expected: {finding.expected}" if finding.expected else finding.seen
    effects = finding.explains if details else finding.explains[:FIRST_EFFECTS]
    hidden = len(finding.evidence) - len(evidence) + len(finding.explains) - len(effects)
    lines = _rows([("found", seen), ("cause", finding.cause), ("impact", finding.impact)])
    lines += fix_lines(finding)
    lines += _items("evidence", evidence)
    # the symptoms of a service are among its evidence
    lines += _items("explains", [effect for effect in effects if not effect.endswith(tuple(evidence))])
    if hidden:
        lines += _rows([("more", f"{_count(hidden, 'other observation')} (-v lists them)")])
    return lines


def _items(name: str, texts: Sequence[str]) -> list[str]:
    return _rows([("" if index else name, f"- {text}") for index, text in enumerate(texts)])


def fix_lines(finding: Finding) -> list[str]:
    """Return the fix. Each command stays on one line below a comment with its hosts, so that users can paste it."""
    lines = _rows([("fix", finding.advice)]) if finding.advice else []
    for text in _script(finding.steps):
        lines.append(_label("" if lines else "fix") + text)
    return lines


def _script(commands: Sequence[Command]) -> list[str]:
    return [text for place, lines in by_place(commands) for text in (f"# on {place}", *lines)]


def _rows(rows: Sequence[tuple[str, str]]) -> list[str]:
    return [line for name, text in rows for line in wrapped(text, WIDTH, _label(name))]


def _label(name: str) -> str:
    return f"  {name:<9}"


PREFLIGHT_COLORS = {"ok": "green", "untested": "cyan", "warning": "purple", "ignored": "purple", "error": "red"}


def render_preflight(results: Sequence[Result]) -> list[Line]:
    """Return the table of all checks. Each problem has its own lines, with the fix."""
    rows, colors = [("check", "result", "details")], [""]
    for result in results:
        first, *others = [f"{problem.text}. {problem.fix}." for problem in result.problems] or [result.untested or result.passed]
        rows += [(result.name, result.state, first), *(("", "", text) for text in others)]
        colors += [PREFLIGHT_COLORS[result.state]] * (1 + len(others))
    lines = [(line, color) for row, color in zip(text_table(rows, WIDTH), colors, strict=False) for line in row]
    return [("", ""), *lines, ("", ""), (preflight_summary(results), "")]


def preflight_summary(results: Sequence[Result]) -> str:
    """Return the last line of the table."""
    errors, warnings = ([result.name for result in results if result.state == state] for state in ("error", "warning"))
    if errors:
        ignore = f'-e \'{{"preflight_ignore": ["{errors[0]}"]}}\''
        return f"{_count(len(errors), 'check')} failed: {', '.join(errors)}. Nothing was changed. To ignore a check, use {ignore}."
    untested = [result.name for result in results if result.state == "untested"]
    verdict = "The checks that ran have passed" if untested else "All checks passed"
    passed = f"{verdict}, with warnings: {', '.join(warnings)}." if warnings else f"{verdict}."
    return f"{passed} Not tested: {', '.join(untested)}." if untested else passed
