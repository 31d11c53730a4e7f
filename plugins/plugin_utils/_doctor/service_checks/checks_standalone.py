# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Standalone containers of the inventory that do not run, or whose ports are not open."""

from collections.abc import Iterator

from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.cluster import Cluster, HostState
from ....module_utils._networks.definitions.traits import Traits
from ....module_utils._services.spec.dead_ports import why_unbound
from ..._model.run import Run
from ..findings.cases import TASKS, Case
from ..findings.model import UNKNOWN, Finding, duration, observed
from ..network_checks.checks_published import dead_port_case

ONCE = ("no", "on-failure")
"""With these restart policies, a program that ends with exit code 0 has done its work."""


def check_standalone(cluster: Cluster, run: Run) -> Iterator[Case]:
    """Check the containers that must run. Raises SwarmError if the inventory is not valid."""
    for host in cluster.hosts:
        if "troubled" not in host.evidence:
            continue
        running = {container["name"]: container for container in host.evidence["containers"]}
        for entry in run.site[host.name].containers_list:
            name, found = entry["name"], host.evidence["troubled"].get(entry["name"])
            if entry.get("state") in ("absent", "stopped"):
                continue
            if found and not _completed(found):
                yield _case(host, name, found)
            elif not found and name not in running:
                yield _missing(host, name)
            elif name in running and entry.get("publish"):
                yield from _unbound(host, running[name])


def _unbound(host: HostState, container: Document) -> Iterator[Case]:
    known = {
        name: Traits(network["driver"], bool(network.get("internal")), any(":" in subnet for subnet in network["subnets"]))
        for name, network in host.networks.items()
    }
    cause = why_unbound(list(container["networks"]), known)
    if cause and not container["bindings"]:
        yield dead_port_case(host.name, f"container {container['name']}", "its ports", cause)


def _missing(host: HostState, name: str) -> Case:
    cause, fix = observed("the Engine has no container with this name"), "Run the playbook site, which creates it"
    finding = Finding("F128", host.name, f"container {name}", "it does not exist", "it runs", cause, f"container {name} does not work", fix)
    return Case(finding, TASKS, frozenset((host.name,)), proven=True)


def _completed(found: Document) -> bool:
    return found["state"] == "exited" and found.get("exit_code") == 0 and found.get("restart") in ONCE


def _case(host: HostState, name: str, found: Document) -> Case:
    running = found["state"] == "running"
    seen = "it is unhealthy" if running else f"its state is {found['state']}"
    cause = UNKNOWN
    if running:
        cause = f"its health check fails with exit code {found.get('failed_check')}"
    elif found.get("error"):
        cause = f"Docker cannot start it: {found['error']}"
    elif found.get("out_of_memory"):
        cause = "the kernel has killed it for lack of memory (OOMKilled)"
    elif found["state"] != "created" and "exit_code" in found:
        cause = f"the program has ended, or was stopped, with exit code {found['exit_code']}, {duration(found['age'])} ago"
    fix = f"Read `docker logs {name}` on this host, and correct the cause" + ("" if running else f". Then run `docker start {name}`")
    finding = Finding("F128", host.name, f"container {name}", seen, "it runs", cause, f"container {name} does not work", fix)
    return Case(finding, TASKS, frozenset((host.name,)), age=None if running else found.get("age"))
