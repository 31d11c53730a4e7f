# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether a run may publish its limited ports, from the answers of the nodes."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

from ....module_utils._base.core.errors import sentence
from ....module_utils._base.core.table import Document, Json
from ....module_utils._base.core.wording import list_names
from ....module_utils._firewall.limits import unenforced
from ....module_utils._firewall.rules.model import Published, parse_published
from ..._model.partial_entries import partial_entries
from ..._model.run import Run
from ..._model.tasks import decision
from ..._results.common import FIREWALL_LIMITS, PHASES_OF_HOST
from ..._results.hosts import FIREWALL_RESULT
from ..entries import present
from ..services_role.ports import ports_of
from .absent_nodes import Nodes, absent_problem, nodes_of
from .limits import RUN_THE_ROLE, WAY_AROUND, NeededLimits, deploys_services, limit_mistakes, misplaced_limits, new_limits
from .missed_ports import Verdict, judge_ports

UNLISTED = "the node is not in the inventory"
COMES_LAST = "this manager gets it last, because its rules show the next deploy that all nodes have it"


@dataclass
class _Findings:
    """The hosts of each step and message."""

    requests: list[NeededLimits] = field(default_factory=list)
    steps: dict[str, list[str]] = field(default_factory=dict)
    problems: dict[str, list[str]] = field(default_factory=dict)
    warnings: dict[str, list[str]] = field(default_factory=dict)
    faults: dict[str, list[str]] = field(default_factory=dict)
    of_absent_nodes: list[str] = field(default_factory=list)
    left_open: set[str] = field(default_factory=set)
    """The limits that a running node lacks after the run."""


@decision()
def judge_limits(run: Run) -> Json:
    """Return the `requests` to apply, their `steps` for the plan, and the problems, faults and warnings."""
    answers = run.result(FIREWALL_LIMITS).get("results", ()) if run.hosts.limits else ()
    read = [answer for answer in answers if answer.get("_lacks") is not None]
    lacked = {subject for answer in read for subject in answer["_lacks"]}
    nodes = nodes_of(run, run.info_of(run.hosts.manager or run.host))
    found = _Findings()
    for answer in answers:
        if answer.get("_lacks") is not None:
            _judge_read(found, run, answer, nodes, lacked)
        elif answer.get("_error"):
            _judge_unread(found, run, answer, nodes, lacked if read else None)
    if nodes.unlisted and deploys_services(run) and run.changes_swarm:
        _judge_unlisted(found, run, nodes)
    closed = closed_port_warnings(run, {answer["firewall_request"]["host"]: answer for answer in read})
    problems = _messages(found.problems, f"First run {RUN_THE_ROLE}. {WAY_AROUND}")
    mistakes = [text for request in run.hosts.limits for text in limit_mistakes(run.site[request["host"]])]
    # the plan has judged the entries, and the hosts can have changed since
    missed = Verdict([], []) if run.plan else judge_ports(run, run.hosts.manager)
    return {
        "requests": found.requests,
        "steps": [f"{text} on {list_names(sorted(hosts))}" for text, hosts in found.steps.items()],
        "problems": [*mistakes, *misplaced_limits(run, run.hosts.manager), *missed.problems, *problems, *found.of_absent_nodes],
        "faults": [*missed.faults, *_messages(found.faults, f"Any client can reach the port there. Run {RUN_THE_ROLE}.")],
        "warnings": [*_messages(found.warnings, f"Run {RUN_THE_ROLE}."), *closed],
    }


def _limits_of(request: NeededLimits) -> dict[str, Published]:
    return {limit.subject: limit for limit in parse_published(request["limits"])}


def _of_existing_port(found: _Findings, run: Run, left_open: Collection[str]) -> dict[str, list[str]]:
    """Return where the message about a port belongs that the run does not open. A restart or a rollback must pass in an incident."""
    found.left_open.update(left_open)
    return found.faults if left_open and not run.own.from_swarm else found.warnings


def _judge_read(found: _Findings, run: Run, answer: Document, nodes: Nodes, lacked_by_others: Collection[str]) -> None:
    request: NeededLimits = answer["firewall_request"]
    host, lacks, limits = request["host"], answer["_lacks"], _limits_of(request)
    obstacle = answer.get("_error")
    if lacks and not run.may_change(host):
        obstacle = "--limit excludes the host"
    if obstacle:
        # an error can have ended the module before it compared the rules
        missing = lacks or lacked_by_others
        if request["without_swarm"]:
            missing = lacks or limits
        messages = _of_existing_port(found, run, () if host in nodes.down else lacks)
        if set(request["opens"]).intersection(missing):
            messages = found.problems
        messages.setdefault(_cannot_set(lacks or list(limits), obstacle), []).append(host)
        return
    held = sorted(found.left_open.intersection(lacks).difference(request["opens"])) if host == run.hosts.manager else []
    if held:
        _of_existing_port(found, run, held).setdefault(_cannot_set(held, COMES_LAST), []).append(host)
    if added := [subject for subject in lacks if subject not in held]:
        found.requests.append({**request, "limits": [limit.shown() for subject, limit in limits.items() if subject not in held]})
    for subject in added:
        clients = ", ".join(limits[subject].shown()["sources"]) or "the host itself"
        found.steps.setdefault(f"limit {subject} to {clients}", []).append(host)


def _judge_unread(found: _Findings, run: Run, answer: Document, nodes: Nodes, lacked_by_others: Collection[str] | None) -> None:
    request: NeededLimits = answer["firewall_request"]
    host, opens, error = request["host"], request["opens"], answer["_error"]
    if not request["without_swarm"]:
        if host not in nodes.members:
            return
        # The user of a pipeline can lack a login on a node that is up. It probably has the limits that all others have.
        if lacked_by_others is not None:
            opens = [subject for subject in opens if subject in lacked_by_others]
    elif opens and host in nodes.members:
        found.of_absent_nodes.append(absent_problem([host], opens, " ".join(error.split())))
        return
    left_open = () if host in nodes.down else set(_limits_of(request)).intersection(lacked_by_others or ())
    messages = found.problems if opens else _of_existing_port(found, run, left_open)
    messages.setdefault(_cannot_set(list(_limits_of(request)), error), []).append(host)


def _judge_unlisted(found: _Findings, run: Run, nodes: Nodes) -> None:
    """No run can read whether these nodes have the limit of a new port."""
    opened = {name: new_limits(run, run.hosts.manager, name, nodes.reported[name]) for name in nodes.unlisted}
    subjects = sorted({limit.subject for limits in opened.values() for limit in limits if not limit.is_public})
    reason = UNLISTED
    if nodes.surplus < sum(len(nodes.reported[name]) for name in nodes.unlisted):
        reason = f"the inventory has no host for {nodes.surplus} of the nodes {list_names(sorted(nodes.unlisted))}"
    if subjects:
        refused = [name for name, limits in opened.items() if limits]
        found.of_absent_nodes.append(absent_problem(refused, subjects, reason, "Add its host to the inventory and run site"))


def failed_node_problems(run: Run) -> list[str]:
    """Return a problem for each node that has failed in `site` before it got the limit of a new port. Ansible continues without it."""
    if not run.plan or "firewall" in run.skipped_tags:
        return []
    # the plan has judged these hosts, and a failure to set their limits ends the run
    judged = [answer["firewall_request"]["host"] for answer in run.result(FIREWALL_LIMITS).get("results", ())]
    problems = []
    for host, report in _failed_members(run).items():
        # a list of phases that fails registers none of their results
        applied = {} if run.site[host].result(PHASES_OF_HOST).get("failed") else run.site[host].result(FIREWALL_RESULT)
        has_rules = "rules" in applied and not applied.get("failed") and not applied.get("left")
        if host in judged or has_rules:
            continue
        nodes = nodes_of(run, run.info_of(run.hosts.manager)).reported[host]
        lacking = _lacking(new_limits(run, host, nodes=nodes), report.get("_limits") or ())
        if lacking:
            problems.append(absent_problem([host], lacking, "the host has failed in this run"))
    return problems


def _failed_members(run: Run) -> dict[str, Document]:
    """Return the last report of each node that has left the run."""
    failed = run.lost_hosts
    if not failed:
        return {}
    members = nodes_of(run, run.info_of(run.hosts.manager)).members
    return {host: run.info_of(host) for host in failed if host in members}


def _lacking(limits: Sequence[Published], reported: Sequence[Json]) -> list[str]:
    current = parse_published(reported)
    return [limit.subject for limit in unenforced(limits, current)]


def _cannot_set(subjects: Sequence[str], obstacle: str) -> str:
    return sentence(f"swarm_published limits {list_names(subjects)}, but this run cannot set the limit: {obstacle}", capital=False)


def _messages(hosts_by_text: Mapping[str, Sequence[str]], fix: str) -> list[str]:
    return [f"{list_names(sorted(hosts))}: {text} {fix}" for text, hosts in hosts_by_text.items()]


def closed_port_warnings(run: Run, results: Mapping[str, Json]) -> list[str]:
    """Return the warnings for the `results` of the module firewall, by host.

    They come before a service starts on a limited port that the firewall of a host closes. Later, the module firewall sees the listener.
    """
    hosts: dict[str, list[str]] = {}
    for host, result in results.items():
        for warning in host_warnings(run, result):
            hosts.setdefault(warning, []).append(host)
    return [f"{list_names(sorted(names))}: {warning}" for warning, names in hosts.items()]


def host_warnings(run: Run, result: Json) -> list[str]:
    """Return the warnings of one host about ports on which a service can listen itself, or through docker-proxy."""
    closed = result.get("_closed_ports")
    if not closed:
        return []
    services = _services(run)
    modes = dict(run.info_of(run.hosts.manager or run.host).get("_published", {}))
    modes.update({name: port.mode for name, port in ports_of(services).items()})
    uses_host_network = any(network["name"] == "host" for service in services for network in service.get("networks") or ())
    warnings = []
    for port in closed:
        mode = modes.get(f"{port['port']}/{port['protocol']}")
        has_proxy = mode == "host" and port["family"] == 6
        if has_proxy or (mode is None and uses_host_network):
            warnings.append(port["warning"])
    return warnings


def _services(run: Run) -> Sequence[Json]:
    own = run.site[run.hosts.manager or run.host]
    # for the role firewall, the other options can still be undefined
    entries = partial_entries(own, "services_list", ("name", "state", "publish", "networks")).value or ()
    return present([*entries, *own.stack_services])
