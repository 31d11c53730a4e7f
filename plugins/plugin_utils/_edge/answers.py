# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether each route leads to its service, for `verify` and `doctor`."""

from collections.abc import Iterator, Mapping

from ...module_utils._base.core.table import Json
from ...module_utils._hosts.haproxy.model import UNIT
from ...module_utils._networks.connectivity.model import Result, skip
from .._doctor.findings.cases import CHECK, Case
from .._doctor.findings.model import HINT, NOT_CHECKED, UNKNOWN, Finding, Note, listed
from .._model.run import Run
from .._results.objects import EDGE_ANSWERS
from .._verify.report import ROUTES
from .deploys import titles
from .follow import Edge
from .hosts import EdgeHosts, error_of
from .plan import Backend, invalid_routes, shared_ports, valid_backends

RUN_EDGE = "Run the playbook edge"
OUTDATED = "the configuration of HAProxy is older than the last change of the services or nodes"


def judge(hosts: EdgeHosts) -> Json:
    """Return the `tests` for verify, and the `findings` and `notes` for doctor."""
    tests, findings, notes = [], [], []
    routes = titles(backend.route for backend in valid_backends(hosts.swarm, {}))
    running = {task["service"] for task in hosts.swarm.tasks}
    for host, result in hosts.read.items():
        if reason := _why_untested(hosts, host):
            if routes:
                tests.append(skip(ROUTES, routes, host, f"{host}: {reason}"))
                notes.append(Note(NOT_CHECKED, host, "routes", reason))
            continue
        edge = hosts.edges[host]
        for backend in edge.requested:
            title = backend.route.title
            finding = _misled(host, edge, backend)
            # other tests report a service that should have tasks
            if not finding and backend.route.service not in running:
                tests.append(skip(ROUTES, title, host, f"service {backend.route.service} has no running task"))
                continue
            finding = finding or _unanswered(host, edge, backend, result["failing"])
            detail = f"{title} on {host}: {finding.seen}. {finding.fix}." if finding else backend.route.where
            tests.append(Result(ROUTES, title, host, host, finding is None, detail))
            findings += [finding] if finding else []
        for finding in _without_port(host, edge, result["failing"]):
            tests.append(Result(ROUTES, finding.subject, host, host, False, f"{finding.seen}. {finding.fix}."))
            findings.append(finding)
        if not findings:
            notes += [Note(HINT, host, "routes", text) for text in _hints(edge)]
    return {
        "tests": [test.shown() for test in tests],
        "findings": [finding.shown() for finding in findings],
        "notes": [note.shown() for note in notes],
    }


def _why_untested(hosts: EdgeHosts, host: str) -> str:
    if "configured" not in hosts.read[host]:
        return error_of(hosts.read[host])
    if host not in hosts.edges:
        return "the playbook edge has not configured this host"
    if hosts.edges[host].configured.swarm not in ("", hosts.swarm_id):
        return "the playbook edge has configured this host for another swarm"
    return ""


def _misled(host: str, edge: Edge, backend: Backend) -> Finding | None:
    route = backend.route
    strangers = [stranger for name in sorted(edge.targets(route)) for stranger in edge.strangers(name, route.service)]
    if not strangers:
        return None
    return Finding(
        id="F198",
        host=host,
        subject=f"route {route.title}",
        seen=f"it leads to {listed(strangers)}",
        expected=f"it leads only to service {route.service}",
        cause=OUTDATED,
        impact="the requests of clients reach the wrong application",
        fix=RUN_EDGE,
        outside_docker=True,
    )


def _unanswered(host: str, edge: Edge, backend: Backend, failing: Mapping[str, str]) -> Finding | None:
    route = backend.route
    targets = edge.targets(route)
    errors = ["HAProxy does not have this route"] if "" in targets else [failing[name] for name in sorted(targets) if name in failing]
    if not errors:
        return None
    cause, fix = OUTDATED, RUN_EDGE
    if "" not in targets and route not in edge.stale_routes():
        cause = f"{UNKNOWN}: the configuration has the nodes and the port of the service"
        fix = f"Check that {host} can reach port {backend.published} of the nodes, read `journalctl -u {UNIT}`, and run the playbook edge"
    return Finding(
        id="F197",
        host=host,
        subject=f"route {route.title}",
        seen=errors[0],
        expected=f"service {route.service} answers",
        cause=cause,
        impact="clients of this route do not reach the service",
        fix=fix,
        outside_docker=True,
    )


def _without_port(host: str, edge: Edge, failing: Mapping[str, str]) -> Iterator[Finding]:
    """Yield the routes that fail while the labels of their service are not valid."""
    mistakes = invalid_routes(edge.swarm)
    for name, error in failing.items():
        service = edge.service_of(name)
        if service in mistakes:
            yield Finding(
                id="F197",
                host=host,
                subject=f"route of service {service}",
                seen=error,
                expected=f"service {service} answers",
                cause="the labels of the service select no published port",
                impact="clients of this route do not reach the service",
                fix=f"{mistakes[service]} Then run the playbook edge",
                outside_docker=True,
            )


def _hints(edge: Edge) -> Iterator[str]:
    yield from (mistake.rstrip(".") for mistake in invalid_routes(edge.swarm).values())
    if stale := titles(edge.stale_routes()):
        yield f"{stale} can fail when a task moves, since {OUTDATED}. {RUN_EDGE}"
    yield from (warning.rstrip(".") for warning in shared_ports(edge.swarm, edge.requested))


def check_routes(run: Run) -> tuple[list[Case], list[Note]]:
    """Return the result of `judge` for the diagnosis."""
    judged = run.result(EDGE_ANSWERS)
    findings = [Finding(**{**finding, "explains": (), "evidence": (), "commands": ()}) for finding in judged.get("findings", ())]
    return [Case(finding, CHECK, proven=True) for finding in findings], [Note(**note) for note in judged.get("notes", ())]
