# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The controller's part of the comparison around a run: what it asks, and how it judges the answers."""

from __future__ import annotations

import difflib
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from ...module_utils._checks.answers import (
    BLOCKED,
    DOWN,
    FAILED,
    STOPPED,
    UNSENT,
    Answer,
    Baseline,
    describe,
    still_failing,
)
from ...module_utils._checks.survey import Errand, Request, Survey
from ...module_utils._core.table import Document, Json
from .run import Run
from .variables import Variables

DEFAULT_TIMEOUT = 120
VARIABLES = ("swarm_checks", "swarm_compare", "swarm_compare_timeout")


def settings(run: Run) -> Variables:
    """Return the variables of the manager. They also count for requests that another node sends."""
    return run.site[run.live_manager or run.host]


def compares(run: Run) -> bool:
    """Whether the run notes and compares the answers."""
    return not run.check_mode and settings(run).value("swarm_compare") is not False


def service_checks(run: Run) -> list[Json]:
    """Return the entries of `swarm_checks` that the nodes send."""
    return [entry for entry in settings(run).value("swarm_checks") or () if entry.get("service")]


def url_checks(run: Run) -> list[Json]:
    """Return the entries of `swarm_checks` that the controller sends."""
    return [entry for entry in settings(run).value("swarm_checks") or () if entry.get("url")]


def limited_ports(published: Iterable[Document] | None) -> list[int]:
    """Return the TCP ports in `swarm_published` that the firewall closes for the other nodes."""
    limits = [limit for limit in published or () if limit.get("protocol", "tcp") == "tcp"]
    return [limit["port"] for limit in limits if "peers" not in limit["sources"]]


def first_request(run: Run, ports: bool) -> Request:
    """Return the request for a survey that compares nothing."""
    limited = set()
    for host in run.site.groups.hosts:
        limited.update(limited_ports(run.site[host].value("firewall_published")))
    return Request(service_checks(run), ports, sorted(limited))


def comparing_request(run: Run, note: Survey, removes_nodes: bool) -> Request:
    """Return the request for a survey that waits until nothing is worse than in the note."""
    timeout = settings(run).value("swarm_compare_timeout")
    changes_nodes = run.in_site and "nodes" in run.result("site_plan").get("roles", ())
    return replace(
        first_request(run, ports=True),
        before=note,
        seconds=DEFAULT_TIMEOUT if timeout is None else timeout,
        pending_is_planned=removes_nodes or changes_nodes,
        deployed=[service["name"] for service in defined_services(run)] if run.selection else None,
    )


def defined_services(run: Run) -> list[Json]:
    """Return the services of the inventory and of its stacks. A deploy sees only the selected ones."""
    variables = settings(run)
    services = list(variables.services_list)
    for stack in variables.stacks:
        services += stack.services
    return services


def plan_warnings(run: Run) -> list[str]:
    """Return the warnings of the plan about checks whose service will not exist."""
    checked = [entry["service"] for entry in service_checks(run)]
    if not checked:
        return []
    names = {service["name"] for service in run.info.get("services") or ()}
    for service in defined_services(run):
        if service.get("state") == "absent":
            names.discard(service["name"])
        else:
            names.add(service["name"])
    return unknown_services(checked, names)


def unknown_services(checked: Iterable[str], names: Collection[str]) -> list[str]:
    """Return a warning for each checked service that is not among the names."""
    warnings = []
    for service in sorted(set(checked).difference(names)):
        in_stacks = sorted(name for name in names if name.endswith(f"_{service}"))
        meant = in_stacks or difflib.get_close_matches(service, names, 1)
        fix = f"Did you mean {meant[0]}?" if meant else "Deploy the service, or remove the check."
        warnings.append(f"swarm_checks: the swarm has no service {service} after this run, so its check is not sent. {fix}")
    return warnings


def errand_host(run: Run, errand: Errand) -> str:
    """Return the host of the node that must run an errand; "" if the inventory has none."""
    hosts = run.site.groups.hosts
    for host in hosts:
        if run.info_of(host).get("membership", {}).get("node_id") == errand.node_id:
            return host
    # a deploy has read only the manager
    for host in hosts:
        if run.configured_address(host) == errand.address:
            return host
    short_name = errand.hostname.partition(".")[0]
    named = [host for host in hosts if host.partition(".")[0] == short_name]
    return named[0] if len(named) == 1 else ""


def unsent(errand: Errand, reason: str) -> list[Answer]:
    """Return the answers of an errand that has not run."""
    detail = f"the manager is not on its network, and {reason}"
    return [replace(target.answer, state=UNSENT, detail=detail) for target in errand.targets]


def warnings_before(answers: Sequence[Answer]) -> list[str]:
    """Return a warning for what is broken before the run."""
    lines = describe(answer for answer in answers if answer.state in (FAILED, BLOCKED))
    return [f"Already before this run, {'; '.join(lines)}. This does not stop the run."] if lines else []


def warnings_after(note: Survey, answers: Sequence[Answer]) -> list[str]:
    """Return the warnings for the checks that do not fail the run, although they have not passed."""
    before = Baseline(note.answers)
    checks = [answer for answer in answers if answer.is_check and not before.is_worse(answer)]
    return [*still_failing(checks), *(f"{line}." for line in describe(_untested(checks, answers)))]


def _untested(candidates: Iterable[Answer], answers: Sequence[Answer]) -> list[Answer]:
    """Return the candidates whose check has reached its service on no node."""
    tested = {answer.name for answer in answers if answer.state not in (UNSENT, STOPPED, BLOCKED, DOWN)}
    return [answer for answer in candidates if answer.name not in tested]


def worse_answers(note: Survey, answers: Sequence[Answer]) -> list[Answer]:
    """Return the answers that fail the run."""
    return list(filter(Baseline(note.answers).is_worse, answers))


def failure_message(worse: Sequence[Answer], seconds: float) -> str:
    """Return the message of a run after which something is worse."""
    return (
        f"The swarm is worse than before this run, also after {seconds:g} s: {'; '.join(describe(worse))}. "
        "Run the playbook doctor to find the cause. If a service only starts slowly, "
        "raise swarm_compare_timeout. For a change that is meant to do this, set swarm_compare=false."
    )


def check_results(answers: Iterable[Answer]) -> list[Answer]:
    """Return the answers for doctor, verify and the report, which name a node that is down themselves."""
    results = []
    for answer in answers:
        if answer.state == STOPPED:
            results.append(replace(answer, state=FAILED))
        elif answer.state != DOWN:
            results.append(answer)
    return results
