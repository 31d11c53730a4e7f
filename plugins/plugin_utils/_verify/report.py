# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Combines the results of all hosts to a report."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from ...module_utils._base.core.formats import versioned
from ...module_utils._cluster.nodes.model import WINDOWS, untested_nodes
from ...module_utils._networks.connectivity.model import (
    CHECKS,
    CLOSED_PORTS,
    CONTAINERS,
    DNS,
    ENCRYPTION,
    HOST_MODE,
    INGRESS,
    INTERNAL,
    ISOLATION,
    NODES,
    OPEN,
    PING,
    ROUTING_MESH,
    TASKS,
    TESTS,
    VIP,
)
from .._runtime.text_table import text_table

type Result = Mapping[str, Any]
type Row = dict[str, Any]
# These tests have one row for the whole cluster. The others have one row for each subject.
ONE_ROW = (NODES, TASKS, DNS)
ROUTES = "routes"
"""The test of the edge hosts. It follows those of the nodes."""
MAX_NAMES = 3
LEAKS = (ISOLATION, INTERNAL, CLOSED_PORTS)
MAX_LEAKS = 20


def report(probed: Sequence[Mapping[str, Any]], untested: Sequence[str], facts: Mapping[str, Any]) -> dict[str, Any]:
    """Return the report.

    `probed` has the return values of the module probe on each host. `untested` are the hosts on which it did not run. Returns tables (lists
    of flat mappings) in "nodes", "networks", "services" and "tests", lines of text in "summary", "failed" and "skipped", and all results.
    "incomplete" is the summary of the tests that failed.
    """
    own_results = [{**result, "node": host["node"]["hostname"]} for host in probed for result in host["results"]]
    results = _with_causes(own_results)
    tests = _tests(results)
    nodes = [_node(node, facts["tasks"]) for node in _by(facts["nodes"], "hostname")]
    networks = [_network(network) for network in _by(facts["networks"], "name") if network.get("scope") == "swarm"]
    services = [_service(service) for service in _by(facts["services"], "name")]
    incomplete = [row for row in tests if len(set(row["passed"].split(" of "))) > 1]
    failed = [f"{host}: not tested. The host is unreachable, or an earlier task failed on it." for host in untested]
    failed += dict.fromkeys(f"{result['test']}: {result['detail']}" for result in results if not result["ok"])
    skipped = dict.fromkeys(f"{result['test']} {result['subject']}: {result['detail']}" for result in results if result["skipped"])
    probed_ids = (host["node"].get("id", "") for host in probed)
    shown = {
        "nodes": nodes,
        "networks": networks,
        "services": services,
        "tests": tests,
        "summary": aligned(tests),
        "incomplete": aligned(incomplete),
        "failed": failed,
        "skipped": list(skipped),
        "results": results,
        "untested_nodes": untested_nodes(facts["nodes"], probed_ids),
    }
    return versioned("report", shown)


def message(shown: Mapping[str, Any], excluded: Sequence[str], findings: Sequence[Any], details: bool) -> list[str]:
    """Return the last lines of a run, from its report. One finding of the doctor can make dozens of tests fail, so it replaces their lines.

    It seldom explains traffic that must not arrive, so the first of these lines stay.
    """
    if shown["failed"] and findings and shown["incomplete"] and not details:
        leaks = [result["detail"] for result in shown.get("results", ()) if result["test"] in LEAKS and not result["ok"]]
        return [*shown["incomplete"], *leaks[:MAX_LEAKS]]
    if shown["failed"]:
        return list(shown["failed"])
    # a Windows node has a skipped result
    untested = list(shown["skipped"])
    if excluded:
        untested += [f"{name}: this node is excluded from the run" for name in excluded]
    else:
        untested += [f"{node['node']}: {node['reason']}" for node in shown.get("untested_nodes", ()) if node["os"] != WINDOWS]
    return list(shown["summary"]) + [f"not tested - {text}" for text in untested]


def _with_causes(results: Sequence[Result]) -> list[Result]:
    """Return the results, in which the problem of a node's ingress sandbox replaces the messages about the single ports of that node.

    The message about a port that other nodes reach names the path.
    """
    causes = {result["to"]: result["detail"] for result in results if result["subject"] == INGRESS and not result["ok"]}
    reached: dict[tuple[str, str, str], set[str]] = {}
    for result in results:
        if result["test"] in (ROUTING_MESH, HOST_MODE) and result["detail"] == OPEN and result["node"] != result["to"]:
            reached.setdefault(_port_of(result), set()).add(result["node"])
    explained: list[Result] = []
    for result in results:
        if result["test"] == ROUTING_MESH and not result["ok"] and result["to"] in causes:
            explained.append({**result, "detail": causes[result["to"]]})
        elif not result["ok"] and result["node"] != result["to"] and _port_of(result) in reached:
            explained.append({**result, "detail": _one_path(result, reached[_port_of(result)])})
        else:
            explained.append(result)
    return explained


def _port_of(result: Result) -> tuple[str, str, str]:
    return result["test"], result["subject"], result["to"]


def _one_path(result: Result, others: Iterable[str]) -> str:
    """Return the message for a port that other nodes reach, so that Docker has its rules."""
    return (
        f"{result['subject']} from {result['node']} to {result['to']}: the port does not answer, although it answers {_nodes(others)}. "
        f"Check the load of both nodes, and the firewalls between them. Then run again."
    )


def _by(items: Iterable[Mapping[str, Any]], name: str) -> list[Mapping[str, Any]]:
    return sorted(items, key=lambda item: str(item[name]))


def aligned(rows: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return a table as lines of text with aligned columns. The first line has the names of the columns, as in the docker CLI."""
    cells = []
    if rows:
        cells.append([name.upper() for name in rows[0]])
    for row in rows:
        cells.append([str(value) for value in row.values()])
    return [line for (line,) in text_table(cells)]


def _tests(results: Iterable[Result]) -> list[Row]:
    groups: dict[tuple[str, str], list[Result]] = {}
    for result in results:
        if not result["skipped"]:
            groups.setdefault((result["test"], "" if result["test"] in ONE_ROW else result["subject"]), []).append(result)
    ordered = sorted(groups, key=lambda group: ((*TESTS, ROUTES).index(group[0]), group[1]))
    return [_row(test, subject, groups[(test, subject)]) for test, subject in ordered]


def _row(test: str, subject: str, results: Sequence[Result]) -> Row:
    passed = [result for result in results if result["ok"]]
    details = DETAILS[test](passed) if passed else ""
    return {"test": test, "subject": subject or "all", "passed": f"{len(passed)} of {len(results)}", "details": details}


def _count(hostnames: set[str]) -> str:
    return "1 node" if len(hostnames) == 1 else f"{len(hostnames)} nodes"


def _nodes(hostnames: Iterable[str]) -> str:
    """Return the names of up to three nodes, and otherwise their number."""
    different = sorted(set(hostnames))
    return ", ".join(different) if len(different) <= MAX_NAMES else _count(set(different))


def _sources(results: Sequence[Result]) -> set[str]:
    return {result["node"] for result in results}


def _targets(results: Sequence[Result]) -> set[str]:
    return {result["to"] for result in results}


def _nodes_details(results: Sequence[Result]) -> str:
    return f"ready: {_nodes(result['subject'] for result in results)}"


def _tasks_details(results: Sequence[Result]) -> str:
    return "services with all their tasks running"


def _checks_details(results: Sequence[Result]) -> str:
    return f"on {_nodes(_targets(results))}"


def _dns_details(results: Sequence[Result]) -> str:
    return f"{len({result['subject'] for result in results})} names, from tasks on {_nodes(_sources(results))}"


def _vip_details(results: Sequence[Result]) -> str:
    return f"from tasks on {_nodes(_sources(results))}"


def _mesh_details(results: Sequence[Result]) -> str:
    return f"from {_nodes(_sources(results))} to {_nodes(_targets(results))}"


def _host_mode_details(results: Sequence[Result]) -> str:
    opened = {result["to"] for result in results if result["detail"] == OPEN}
    closed = _targets(results) - opened
    return f"open on {_nodes(opened) or 'no node'}" + (f", closed on {_nodes(closed)}" if closed else "")


def _ping_details(results: Sequence[Result]) -> str:
    return f"between {_nodes(_sources(results) | _targets(results))}"


def _encryption_details(results: Sequence[Result]) -> str:
    """Describe the encrypted traffic. Only sent packets count, so that each packet counts once."""
    esp = sum(result["packets"].get("esp_sent", 0) for result in results)
    vxlan = sum(result["packets"].get("vxlan_sent", 0) for result in results)
    plain = "not encrypted, as requested" if all(result["ok"] for result in results) else "not encrypted"
    return f"encrypted: {esp} ESP packets, {vxlan} unencrypted" if esp else f"{plain}: {vxlan} VXLAN packets"


def _containers_details(results: Sequence[Result]) -> str:
    return f"{len(_targets(results))} containers by name, from {_nodes(_sources(results))}"


def _isolation_details(results: Sequence[Result]) -> str:
    return f"blocked without a common network, from {_nodes(_sources(results))}"


def _internal_details(results: Sequence[Result]) -> str:
    return f"no connection to the outside, from {_nodes(_sources(results))}"


def _closed_details(results: Sequence[Result]) -> str:
    return f"closed on {_nodes(_targets(results))}, from {_nodes(_sources(results))}"


DETAILS: Mapping[str, Callable[[Sequence[Result]], str]] = {
    NODES: _nodes_details,
    TASKS: _tasks_details,
    CHECKS: _checks_details,
    ROUTES: _checks_details,
    DNS: _dns_details,
    VIP: _vip_details,
    ROUTING_MESH: _mesh_details,
    HOST_MODE: _host_mode_details,
    PING: _ping_details,
    ENCRYPTION: _encryption_details,
    CONTAINERS: _containers_details,
    ISOLATION: _isolation_details,
    INTERNAL: _internal_details,
    CLOSED_PORTS: _closed_details,
}


def _node(node: Mapping[str, Any], tasks: Sequence[Mapping[str, Any]]) -> Row:
    return {
        "node": node["hostname"],
        "role": "leader" if node.get("leader") else node.get("role", ""),
        "address": node.get("address", ""),
        "state": node.get("state", ""),
        "tasks": sum(task.get("node_id") == node["id"] for task in tasks),
    }


def _network(network: Mapping[str, Any]) -> Row:
    return {
        "network": network["name"],
        "driver": network.get("driver", ""),
        "subnet": ", ".join(subnet["subnet"] for subnet in network.get("subnets") or ()),
        "encrypted": bool(network.get("encrypted")),
        "mtu": network.get("mtu"),
        "vni": ", ".join(str(vni) for vni in network.get("vnis") or ()),
    }


def _service(service: Mapping[str, Any]) -> Row:
    return {
        "service": service["name"],
        "tasks": f"{service.get('running', 0)} of {service.get('desired', 0)}",
        "mode": service.get("mode", ""),
        "networks": ", ".join(network["name"] for network in service.get("networks") or ()),
        "ports": ", ".join(_port(port) for port in service.get("ports") or ()),
    }


def _port(port: Mapping[str, Any]) -> str:
    return f"{port.get('published_port') or '*'}->{port['target_port']}/{port['protocol']} {port['mode']}"
