# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The controller's part of the comparison around a run: what it asks, and how it judges the answers."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace

from ....module_utils._base.core.table import Document, Json
from ....module_utils._base.core.wording import list_names
from ....module_utils._firewall.rules.model import port_range
from ....module_utils._services.http_checks.answers import (
    BLOCKED,
    DOWN,
    FAILED,
    PASSED,
    STOPPED,
    UNSENT,
    Answer,
    Baseline,
    describe,
    still_failing,
)
from ....module_utils._services.http_checks.check_results import CheckRequest, CheckResults, RemoteCheck
from ....module_utils._services.http_checks.model import LABEL, Check, collect_checks
from ..._model.run import Run
from ..._model.variables import Variables
from ..._results.common import SITE_PLAN
from ..._results.objects import CHECKS_NOTES, SERVICES_AWAITED, STACKS_AWAITED
from ..._results.operations import MOVE_VOLUME_NEXT
from ..._stacks.failed_release import read_release
from ..exclusive import prune_follows

DEFAULT_TIMEOUT = 120
COMPARE = {"role": "checks", "tasks": "compare"}
VARIABLES = ("swarm_checks", "swarm_compare", "swarm_compare_timeout", "swarm_require_answer")


def settings(run: Run) -> Variables:
    """Return the variables of the manager. They also count for requests that another node sends."""
    return run.site[run.live_manager or run.host]


def compares(run: Run) -> bool:
    """Return whether the run notes and compares the answers."""
    return not run.check_mode and settings(run).value("swarm_compare") is not False


def requires_answer(run: Run) -> bool:
    """Return whether a port that the run publishes fails it, if it does not answer."""
    return settings(run).value("swarm_require_answer") is not False


def is_role_release(run: Run) -> bool:
    """Return whether a play of the user has called the role services or stacks. Each compares only what it updates."""
    return run.own_play is not None and run.own_play.role in ("services", "stacks")


def role_services(run: Run) -> list[str]:
    """Return the services that such a role deploys in this batch."""
    if not (is_role_release(run) and run.live_manager and run.changes_swarm):
        return []
    entries = settings(run).stack_services if "stacks" in run.roles else settings(run).services_list
    return [entry["name"] for entry in entries]


def has_checks(run: Run) -> bool:
    """Return whether the run sends any check of the user: from the inventory, or from a label that its note found."""
    if not compares(run):
        return False
    note = run.result(CHECKS_NOTES).get("notes", {}).get("run", {})
    return bool(settings(run).value("swarm_checks")) or any(answer["is_check"] for answer in note.get("answers", ()))


def service_checks(run: Run) -> list[Json]:
    """Return the entries of `swarm_checks` that the nodes send."""
    return [entry for entry in settings(run).value("swarm_checks") or () if entry.get("service") and not entry.get("url")]


def url_checks(run: Run) -> Mapping[str, Check]:
    """Return the checks that the controller sends, by name."""
    if is_role_release(run):
        # a later role can deploy the proxy of a URL
        return {}
    return collect_checks([entry for entry in settings(run).value("swarm_checks") or () if entry.get("url")], {}).by_name


def limited_ports(published: Iterable[Document] | None) -> list[int]:
    """Return the TCP ports in `swarm_published` that the firewall closes for the other nodes."""
    limits = [limit for limit in published or () if limit.get("protocol", "tcp") == "tcp"]
    return [port for limit in limits if "peers" not in limit["sources"] for port in port_range(limit["port"])]


def is_whole_site(run: Run) -> bool:
    """Return whether the release is that of `site`, which also answers for what it has not changed."""
    return not run.selection and not is_role_release(run)


def first_request(run: Run, ports: bool) -> CheckRequest:
    """Return the request that compares nothing."""
    request = whole_request(run, ports)
    if is_role_release(run):
        return replace(request, deployed=role_services(run), only_services=role_services(run))
    if not only_waits(run.result(SITE_PLAN).get("_includes", ())):
        return request
    if run.selection:
        return request.without_changes()
    return replace(request, only_services=checked_services(run), ports=False) if run.in_site else request


def whole_request(run: Run, ports: bool) -> CheckRequest:
    """Return the first request of a run that changes something."""
    limited = set()
    for host in run.site.groups.hosts:
        # a deleted limit stays until its port has closed
        for published in (run.site[host].value("firewall_published"), run.info_of(host).get("_limits")):
            limited.update(limited_ports(published))
    deployed = list(defined_stacks(run)) if run.selection else None
    return CheckRequest(service_checks(run), ports, sorted(limited), deployed=deployed)


def with_comparison(run: Run, files: Sequence[Json]) -> list[Json]:
    """Put the note and the comparison around the files of tasks that a plan includes."""
    if only_waits(files) and not sends_checks(run):
        return list(files)
    return [{"role": "checks", "tasks": "note"}, *files, COMPARE]


def only_waits(files: Iterable[Document]) -> bool:
    """Return whether the files of tasks that a plan includes change nothing."""
    return all(file["tasks"] in ("await", "applied") or file["role"] == "checks" for file in files)


def sends_checks(run: Run) -> bool:
    """Return whether a check is about the services of `site` or of a deploy. The run then sends it also without a change."""
    if not (run.selects("services") or run.selects("stacks")) or not run.changes_swarm:
        return False
    if not compares(run) or settings(run).problems_of(*VARIABLES):
        return False
    for service in defined_services(run):
        if LABEL in (service.get("labels") or {}) or LABEL in (service.get("container_labels") or {}):
            return True
    if not run.selection:
        return bool(settings(run).value("swarm_checks"))
    stacks = defined_stacks(run)
    if any(entry["service"] in stacks for entry in service_checks(run)):
        return True
    return any(check.owners(stacks) for check in url_checks(run).values())


def answers_for_all(run: Run) -> bool:
    """Return whether all work is done at the end of this release. Else a check can need what a tag has left out, or a later play."""
    is_last = is_whole_site(run) and not prune_follows(run)
    return is_last and run.changes_swarm and run.selects("services") and run.selects("stacks")


def old_failures(run: Run) -> set[str]:
    """Return the unchanged services that have failed their wait. That is their fault, so nothing waits for their ports and checks."""
    files = run.plan.get("_includes", ())
    failed = set()
    for role, result in (("services", SERVICES_AWAITED), ("stacks", STACKS_AWAITED)):
        if {"role": role, "tasks": "await"} in files:
            failed.update(read_release(run.result(result)).failed)
    return failed


def checked_services(run: Run) -> list[str]:
    """Return the services for whose checks a release answers."""
    return sorted(set(_services_of_release(run)) - old_failures(run))


def _services_of_release(run: Run) -> list[str]:
    """Return the services that a release is about. In `site`, `swarm_checks` can also name those of other plays."""
    if is_role_release(run):
        return role_services(run)
    if run.selection:
        # a restart and a rollback are for an incident
        return [] if run.own.from_swarm else list(defined_stacks(run))
    if not run.changes_swarm:
        return []
    variables = settings(run)
    by_tag = {"services": variables.services_list, "stacks": variables.stack_services}
    selected = {service["name"] for tag, services in by_tag.items() if run.selects(tag) for service in services}
    if not answers_for_all(run):
        return sorted(selected)
    entries = variables.value("swarm_checks") or ()
    stacks = {entry["stack"] for entry in entries if entry.get("stack")}
    existing = run.info_of(run.live_manager or run.host).get("services") or ()
    selected.update(service["name"] for service in existing if service.get("stack") in stacks)
    return sorted(selected.union(entry["service"] for entry in entries if entry.get("service")))


def switch_options(run: Run) -> Json:
    """Return the options of the current step of a restore or a move; {} in any other run."""
    options: Json = run.result(MOVE_VOLUME_NEXT).get("step", {}).get("options", {})
    return options


def comparing_request(run: Run, note: CheckResults, removes_nodes: bool) -> CheckRequest:
    """Return the request that waits until nothing is worse than in the note."""
    timeout = settings(run).value("swarm_compare_timeout")
    changes_nodes = "nodes" in run.plan.get("roles", ())
    return replace(
        first_request(run, ports=True),
        before=note,
        seconds=DEFAULT_TIMEOUT if timeout is None else timeout,
        pending_is_planned=removes_nodes or changes_nodes,
    )


def defined_services(run: Run) -> list[Json]:
    """Return the services of the inventory and of its stacks. A deploy sees only the selected ones."""
    variables = settings(run)
    services = list(variables.services_list)
    for stack in variables.stacks:
        services += stack.services
    return services


def defined_stacks(run: Run) -> dict[str, str]:
    """Return the stack of each of the `defined_services`, which can be ""."""
    variables = settings(run)
    stacks = {service["name"]: service.get("stack") or "" for service in variables.services_list}
    for stack in variables.stacks:
        stacks.update({service["name"]: stack.name for service in stack.services})
    return stacks


def expected_services(run: Run, note: CheckResults) -> CheckResults:
    """Return the services that the run expects at its end, before a manager has listed them."""
    if note.stacks is None:
        return note
    defined = defined_stacks(run) if run.in_site else {}
    stopped = [service["name"] for service in defined_services(run) if service.get("replicas") == 0] if run.in_site else []
    return replace(note, stacks={**note.stacks, **defined}, stopped=[name for name in stopped if name in note.stopped], drained=())


def remote_check_host(run: Run, remote_check: RemoteCheck) -> str:
    """Return the host of the node that must run a remote check; "" if the inventory has none."""
    hosts = run.site.groups.hosts
    for host in hosts:
        if run.info_of(host).get("membership", {}).get("node_id") == remote_check.node_id:
            return host
    # a deploy has read only the manager
    for host in hosts:
        if run.configured_address(host) == remote_check.address:
            return host
    short_name = remote_check.hostname.partition(".")[0]
    named = [host for host in hosts if host.partition(".")[0] == short_name]
    return named[0] if len(named) == 1 else ""


def unsent(remote_check: RemoteCheck, reason: str) -> list[Answer]:
    """Return the answers of a remote check that did not run."""
    detail = f"the manager cannot send it, and {reason}"
    return [replace(target.answer, state=UNSENT, detail=detail) for target in remote_check.targets]


def warnings_before(answers: Sequence[Answer], deployed: Collection[str] | None = None) -> list[str]:
    """Return a warning for what is broken before the run. A deploy does not name the dead ports of other services."""
    broken = [answer for answer in answers if answer.has_failures]
    if deployed is not None:
        broken = [answer for answer in broken if answer.is_check or answer.is_partial or answer.service in deployed]
    return [f"Already before this run, {'; '.join(describe(broken))}. The playbook doctor finds the cause."] if broken else []


def warnings_after(note: CheckResults, answers: Sequence[Answer]) -> list[str]:
    """Return the warnings for the checks that do not fail the run, although they have not passed."""
    before = Baseline(note.answers)
    checks = [answer for answer in answers if answer.is_check and not before.is_worse(answer)]
    unsent = [f"{line}." for line in describe(untested([check for check in checks if check.state != STOPPED], answers))]
    return [*still_failing(checks), *unsent]


def untested(candidates: Iterable[Answer], answers: Sequence[Answer]) -> list[Answer]:
    """Return the candidates whose check has reached its service on no node."""
    tested = {answer.name for answer in answers if answer.state not in (UNSENT, STOPPED, BLOCKED, DOWN)}
    return [answer for answer in candidates if answer.name not in tested]


def worse_answers(note: CheckResults, answers: Sequence[Answer]) -> list[Answer]:
    """Return the answers that fail the run."""
    return list(filter(Baseline(note.answers).is_worse, answers))


def without_answer(failed: Iterable[Answer], answers: Iterable[Answer]) -> set[str]:
    """Return the services with a failed port that passes on no node. One that passes elsewhere points to a node, and not to a release."""
    passing = {answer.name for answer in answers if answer.state == PASSED}
    return {answer.service for answer in failed if not answer.is_check and answer.state == FAILED and answer.name not in passing}


def failure_message(failed: Sequence[Answer], note: CheckResults, seconds: float, can_wait: bool = True) -> str:
    """Return the message of a run whose comparison has `failed` answers. The user cannot wait for what a rollback stops."""
    worse = worse_answers(note, failed)
    problem = "The swarm is worse than before this run" if worse else "The application does not work"
    parts = [f"{problem}, also after {seconds:g} s: {'; '.join(describe(failed))}."]
    if not worse:
        parts.append("It already failed before this run, so nothing is rolled back.")
    slow = "wait, or raise swarm_compare_timeout" if can_wait else "raise swarm_compare_timeout before you deploy it again"
    parts.append(f"If a service only starts slowly, {slow}. Otherwise, run the playbook doctor.")
    parts.append("For a change that is meant to do this, set swarm_compare=false." if worse else "To accept it, set swarm_compare=false.")
    return " ".join(parts)


def unowned_url_advice(changed_by_others: Collection[str]) -> str:
    """Return what a release adds to its failure if a URL without a stack or a service is worse."""
    advice = "A URL rolls nothing back until its entry in swarm_checks names its `stack` or `service`."
    if changed_by_others:
        return f"Meanwhile, another run has changed {list_names(sorted(changed_by_others))}, which can be the cause. {advice}"
    return advice


def check_results(answers: Iterable[Answer]) -> list[Answer]:
    """Return the answers for doctor, verify and the report, which name a node that is down themselves."""
    results = []
    for answer in answers:
        if answer.state == STOPPED:
            results.append(replace(answer, state=FAILED))
        elif answer.state != DOWN:
            results.append(answer)
    return results
