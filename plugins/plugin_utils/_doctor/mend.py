# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which findings can be repaired, and whether a repair helped. Pure functions on the findings and test results as JSON."""

import shlex
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

from ...module_utils._networks.connectivity.model import NODES, TASKS
from .._results.diagnosis import MEND_PROBE, MEND_REPAIRED
from .findings.repairs import REMOVE, RESTART_FIX
from .findings.restarts import RUN_MEND

type Finding = Mapping[str, Any]
type Result = Mapping[str, Any]
RECREATED = frozenset(["F21", "F47", "F49", "F54", "F61", "F71", "F72", "F73", "F105", "F106", "F107", "F114"])
"""Findings about state that dockerd creates when it starts. If the commands do not help, a restart of Docker does.

Kernel parameters are not among them: dockerd would write the same value as the command.
"""


def plan_repairs(findings: Sequence[Finding]) -> dict[str, Any]:
    """Return the repairs of each host in `repairs`, and why Docker must restart on a host in `restarts`.

    `summary` has a line for each of them, and `remaining` one with the fix for each finding. `removed` has the IDs of the
    containers that the repairs remove.
    """
    repairs: dict[str, list[dict[str, Any]]] = {}
    restarts: dict[str, str] = {}
    summary = []
    for finding in findings:
        repair, host = finding["repair"], finding["host"]
        if not repair:
            summary.append(f"{name(finding)}: not repaired automatically. {finding['fix']}")
        elif repair["commands"]:
            commands = repair["commands"]
            repairs.setdefault(host, []).append({"name": name(finding), "commands": commands, "undo": repair["undo"]})
            summary.append(f"{name(finding)}: run {len(commands)} command{'' if len(commands) == 1 else 's'}")
        else:
            restarts.setdefault(host, reason(finding))
            summary.append(f"{name(finding)}: restart Docker, if the other repairs do not help, and a test fails on this node")
    remaining = [f"{name(finding)}: {finding['fix']}" for finding in findings]
    removed = [words[-1] for own in repairs.values() for entry in own for words in entry["commands"] if tuple(words[:-1]) == REMOVE]
    return {"repairs": repairs, "restarts": restarts, "summary": summary, "remaining": remaining, "removed": removed}


def mend_state(findings: Sequence[Finding], hosts: Mapping[str, Mapping[str, Any]] | None = None) -> dict[str, Any]:
    """Return the findings, with the test `results` and the `failures` of repairs from the variables of the hosts.

    `remaining` is what to fix, and `reasons` has the findings of each host in short. `restarts` are those that a failed test justifies.
    """
    tested = {host: MEND_PROBE.of(variables).get("results") or () for host, variables in (hosts or {}).items()}
    repaired = [MEND_REPAIRED.of(variables) for variables in (hosts or {}).values()]
    results = [result for own in tested.values() for result in own]
    failures = [text for result in repaired for text in result.get("failures") or ()]
    tried = {step["item"] for result in repaired for step in result.get("steps") or ()}
    remaining = [f"{name(finding)}: {_fix_after(finding, tried)}" for finding in findings]
    remaining = remaining or [*dict.fromkeys(result["detail"] for result in results if not result["ok"])]
    failing = _failing_hosts(tested)
    restarts = _restarts([finding for finding in findings if finding.get("may_interrupt") or finding["host"] in failing])
    reasons: dict[str, list[str]] = {}
    for finding in findings:
        reasons.setdefault(finding["host"], []).append(reason(finding))
    state = {"findings": findings, "results": results, "failures": failures}
    return {**state, "remaining": remaining, "reasons": reasons, "restarts": restarts}


def _failing_hosts(tested: Mapping[str, Sequence[Result]]) -> set[str]:
    """Return the hosts at either end of traffic that fails. The results have hostnames, and not the names of the inventory."""
    traffic = (result for own in tested.values() for result in own if result["test"] not in (NODES, TASKS))
    ends = {end for result in traffic if not result["ok"] for end in (result["from"], result["to"])}
    return {host for host, own in tested.items() if any(result["from"] in ends for result in own)}


def _fix_after(finding: Finding, tried: Collection[str]) -> str:
    """Return the fix for the end of a run, which is neither this run nor a repair that it has `tried`."""
    if not finding["repair"]:
        return str(finding["fix"])
    lines = [command["line"] for command in finding.get("commands", ())]
    if any(line.startswith(RUN_MEND) for line in lines):
        return f"this run does not restart Docker for it. {RESTART_FIX}"
    # after a restart in vain, the fix is already the next step
    has_next_step = finding.get("outside_docker") and set(lines).isdisjoint(map(shlex.join, finding["repair"]["commands"]))
    if name(finding) in tried and not has_next_step:
        return f"its repair did not help. The cause: {finding['cause']}. Run the playbook doctor with `-v`, which lists all evidence"
    return str(finding["fix"])


def needs_restart(finding: Finding) -> bool:
    """Return whether a restart of Docker is the repair, or follows commands that have not helped."""
    repair = finding["repair"]
    return bool(repair) and (not repair["commands"] or (finding["id"] in RECREATED and not finding.get("outside_docker")))


def _restarts(findings: Sequence[Finding]) -> dict[str, str]:
    return {finding["host"]: reason(finding) for finding in reversed(findings) if needs_restart(finding)}


def name(finding: Finding) -> str:
    """Return the finding in one line."""
    return f"{finding['id']} {finding['host']}: {finding['subject']}"


def reason(finding: Finding) -> str:
    """Return why Docker must restart, for the messages of the role maintenance."""
    return f"{finding['id']}: {finding['subject']}"


def check_repairs(
    before: Mapping[str, Any], after: Mapping[str, Any], repairs: Mapping[str, Sequence[Mapping[str, Any]]]
) -> dict[str, Any]:
    """Return which repairs helped, from the `findings` and test `results` before and after them.

    A repair helped if its finding is gone. If a test passed before the repairs, and fails now, none of them helped. Returns by host the
    commands that revert the others (`undo`), and why Docker must restart (`restarts`). `summary` has a line for each repair. The module
    `repair` has already reverted those in the `failures` after the repairs.
    """
    broken = sorted(failed(after["results"]) & passed(before["results"]))
    remaining = {name(finding) for finding in after["findings"]}
    undo: dict[str, list[dict[str, Any]]] = {}
    summary = [f"{test}: this test passed before the repairs, and fails now" for test in broken]
    is_untested = failed(before["results"]) and not after["results"]
    success = "its finding is gone, but the tests that had failed did not run again" if is_untested else "repaired"
    for host, entries in repairs.items():
        for entry in entries:
            failures = [text for text in after["failures"] if text.startswith(f"{entry['name']}: ")]
            if failures:
                summary += failures
                continue
            helped = not broken and entry["name"] not in remaining
            reverted = ", and is reverted" if entry["undo"] else ""
            summary.append(f"{entry['name']}: {success if helped else f'the repair did not help{reverted}'}")
            if not helped and reverted:
                undo.setdefault(host, []).insert(0, {"name": f"revert {entry['name']}", "commands": entry["undo"], "undo": []})
    return {"undo": undo, "restarts": _restarts(after["findings"]), "summary": summary}


def passed(results: Iterable[Result]) -> set[str]:
    """Return the tests that passed."""
    return {_test(result) for result in results if result["ok"] and not result["skipped"]}


def failed(results: Iterable[Result]) -> set[str]:
    """Return the tests that failed."""
    return {_test(result) for result in results if not result["ok"]}


def _test(result: Result) -> str:
    return f"{result['test']} {result['subject']} from {result['from']} to {result['to']}"
