# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions of the role verify: what each host sends for the tests of isolation, and the report of all hosts."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from itertools import islice
from typing import Any

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from ...module_utils._firewall.rules.model import is_address, parse_published
from ...module_utils._networks.connectivity.model import CHECKS, CLOSED_PORTS, Result, only_used, parse, skip
from ...module_utils._services.http_checks.answers import PASSED, UNSENT, Answer, describe, read_answers
from .._model.node_names import named_nodes
from .._model.run import Run
from .._model.tasks import Outcome, decision, last_lines
from .._results.common import VERIFY_OUTSIDE
from .._results.diagnosis import CHECKS_FOUND, DOCTOR_DIAGNOSIS, VERIFY_PROBE, VERIFY_REPORT
from .._results.objects import EDGE_ANSWERS
from .._roles.checks_role.answers import limited_ports
from .._roles.firewall_role.tasks import rule_options
from .across_the_border import SWARM, Border
from .between_containers import container_names, isolation
from .members import Host, Workloads
from .report import message, report
from .traffic_tests import TrafficTest, attempts_by_host, judge

ENDPOINTS = "_endpoints"
VARIABLE = "verify_outside_hosts"
NO_OUTSIDER = f"no host outside of the swarm has tried the ports of the swarm and those of swarm_published. Name one in {VARIABLE}"
ICC_OPTION = "com.docker.network.bridge.enable_icc"
SSH = ("", "ssh", "smart", "paramiko", "paramiko_ssh")
CANDIDATES = 20
"""Among how many hosts the role looks for one outside of the swarm. It must read the variables of each."""


@decision(before_plan=True)
def plan_isolation_tests(run: Run) -> Json:
    """Return the attempts of each host. They are text, because Ansible would search lists for templates, once for each host."""
    outsiders = _outsiders(run)
    planned = attempts_by_host(_traffic_tests(run, outsiders))
    texts = {}
    for name in (*run.targeted, *outsiders):
        keys = ",".join(attempt.key for attempt in planned.get(name, ()))
        texts[name] = f"[{keys}]"
    return {
        "attempts": texts,
        # Ansible writes the options of a module to the journal of each host
        "facts": only_used(run.info_of(run.live_manager)),
        "limited_ports": {name: limited_ports(run.site[name].value("swarm_published")) for name in run.active},
        "outside": [name for name in outsiders if name in planned],
        "problems": run.own.problems_of(VARIABLE),
    }


@decision(before_plan=True)
def combine_test_results(run: Run) -> Json:
    """Return the report. The tests follow from the same reports of the hosts as in `plan`."""
    probed = {name: run.site[name].result(VERIFY_PROBE) for name in run.active}
    outside = {result["item"]: result for result in run.result(VERIFY_OUTSIDE).get("results", ())}
    outcomes = {name: result.get("_outcomes") or {} for name, result in (outside | probed).items()}
    lost = {name: str(result.get("msg") or "no answer").strip() for name, result in outside.items() if "_outcomes" not in result}
    outsiders = _outsiders(run)
    judged: dict[str, list[Json]] = {
        name: [skip(CLOSED_PORTS, SWARM, name, f"the module did not run on {name}: {reason.splitlines()[0]}").shown()]
        for name, reason in lost.items()
    }
    for planned in _traffic_tests(run, outsiders):
        if planned.host not in lost:
            judged.setdefault(planned.host, []).append(judge(planned, outcomes))
    nodes = []
    for name, result in probed.items():
        # the results call each node by its name in the inventory
        node = {**result["node"], "hostname": name}
        nodes.append({"node": node, "results": [*result["results"], *judged.pop(name, ())]})
    others = [{"node": {"hostname": name}, "results": results} for name, results in judged.items() if name in outsiders]
    answers = read_answers(run.result(CHECKS_FOUND).get("results", ()))
    untested = [] if outsiders else [skip(CLOSED_PORTS, "from outside", run.live_manager, NO_OUTSIDER).shown()]
    others.append({"node": {"hostname": run.live_manager}, "results": [*check_results(answers, run.live_manager), *untested]})
    others += [{"node": {"hostname": test["to"] or run.live_manager}, "results": [test]} for test in _route_tests(run)]
    swarm = run.info_of(run.live_manager)
    facts = {**swarm, "nodes": named_nodes(run, swarm["nodes"])}
    inactive = [name for name in run.targeted if name not in run.active]
    return {"report": report(nodes + others, inactive, facts)}


def _route_tests(run: Run) -> list[Json]:
    return list(run.result(EDGE_ANSWERS).get("tests", ()))


@decision(in_any_play=True)
def summarize_tests(run: Run) -> Json:
    """Return the last lines of a run."""
    findings = run.result(DOCTOR_DIAGNOSIS).get("findings", [])
    return {"lines": message(run.result(VERIFY_REPORT), run.view["hidden"], findings, bool(run.variable("ansible_verbosity")))}


def _outsiders(run: Run) -> list[str]:
    """Return the hosts in the variable.

    Without it, the first host of the inventory that Ansible reaches with SSH and that is not in the swarm.
    """
    everyone, inside = run.own.raw["groups"]["all"], set(run.names)
    named = run.own.value(VARIABLE)
    for name in named or ():
        if name not in everyone or name in inside:
            reason = "is a host of the swarm" if name in inside else "is not in the inventory"
            raise SwarmError(f"{VARIABLE}: {name} {reason}. Use a host of the inventory that is not in the swarm.")
    if named is not None or run.limited:
        return list(dict.fromkeys(named or ()))
    others = islice((name for name in everyone if name not in inside and name not in ("localhost", "127.0.0.1")), CANDIDATES)
    return list(islice((name for name in others if run.site[name].text("ansible_connection").rpartition(".")[2] in SSH), 1))


def _traffic_tests(run: Run, outsiders: list[str]) -> Iterator[TrafficTest]:
    cluster = parse(run.info_of(run.live_manager))
    members, ready = Workloads(cluster), {node.id for node in cluster.nodes if node.state == "ready"}
    reports = {name: run.info_of(name) for name in run.targeted}
    hosts = [
        _host(run, name, info, members) for name, info in reports.items() if ENDPOINTS in info and info["membership"]["node_id"] in ready
    ]
    names = []
    for service in cluster.services:
        names.append(service.name)
        names += [alias for _network, alias in service.aliases]
    # the managers come first, since they have more ports
    border = Border(cluster, sorted(hosts, key=lambda host: not host.manager), outsiders)
    yield from container_names(hosts, names)
    yield from isolation(hosts, border.mesh_ports)
    yield from border.traffic_tests()


def _host(run: Run, name: str, info: Mapping[str, Any], members: Workloads) -> Host:
    own, rules, membership = run.site[name], rule_options(replace(run, host=name)), info["membership"]
    peers, active = tuple(filter(is_address, rules["peers"])), rules.get("state") != "absent"
    published = parse_published(rules.get("published") or ()) if active else ()
    limited = {}
    for entry in published:
        allowed = (*entry.sources[4], *entry.sources[6])
        if entry.peers:
            allowed += peers
        for port in entry.ports:
            limited[entry.protocol, port] = allowed
    bridge_options = (own.host_gwbridge or {}).get("driver_opts") or {}
    return Host(
        name=name,
        address=membership["node_addr"],
        manager=membership["role"] == "manager",
        members=members.of(name, info[ENDPOINTS]),
        ports=frozenset(info[ENDPOINTS]["ports"]),
        limited=limited,
        peers=peers if active and rules.get("block_others", True) else None,
        ssh_port=int(own.text("ansible_port") or 22),
        shares_gateway=str(bridge_options.get(ICC_OPTION)).lower() in ("true", "1", "t"),
    )


@last_lines(only_reads=True)
def verify_outcome(run: Run) -> Outcome:
    """Count the tests that were left out."""
    skipped = len(run.result(VERIFY_REPORT)["skipped"])
    return Outcome(["No test has failed."], [f"{skipped} of the tests. See the lines `not tested` above."] if skipped else [])


def check_results(answers: Iterable[Answer], manager: str) -> list[Json]:
    """Return one result for each answer.

    So the checks of the user are results of `verify`, and of the report.
    """
    results = []
    for answer in answers:
        origin = manager if answer.service else answer.node
        if answer.state == UNSENT:
            result = skip(CHECKS, answer.name, origin, answer.detail)
        elif answer.state == PASSED:
            result = Result(CHECKS, answer.name, origin, answer.node, True, f"{answer.seconds:g} s")
        else:
            result = Result(CHECKS, answer.name, origin, answer.node, False, describe([answer])[0])
        results.append(result.shown())
    return results
