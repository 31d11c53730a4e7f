# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Services that wait for the lost node with their data. A new machine that meets their constraints would start them on empty data."""

from collections.abc import Sequence

from ....module_utils._base.core.constraint import HOSTNAME, NODE_LABELS, ROLE
from ....module_utils._base.core.table import Json
from ....module_utils._base.core.values import labels
from ....module_utils._services.spec.local_data import LocalData
from ..._members.placement import may_run
from ..._model.run import Run
from ..._model.tasks import module_task
from ..._results.common import CLUSTER_MACHINE

KNOWN_KEYS = (HOSTNAME, ROLE, NODE_LABELS)
"""What constraints can ask about a host that has not joined yet."""


def waiting_services(run: Run, live_manager: str) -> list[Json]:
    """List the services with local data for which no ready node is suitable."""
    info = run.info_of(live_manager) if live_manager else {}
    waiting = []
    for service in info.get("_data") or ():
        states = {node["state"] for node in info["nodes"] if _suits(service, node)}
        if "ready" not in states:
            # with a constraint of its own, a service can also wait for its very first node
            waiting.append({**service, "had_node": service["is_pinned"] or bool(states)})
    return waiting


@module_task(only_reads=True)
def read_waiting_data(run: Run) -> Json | None:
    """Return the options of cluster_info that look for this data on a host outside of the swarm."""
    waiting = waiting_services(run, run.live_manager)
    if not waiting or run.info["membership"]["state"] != "inactive":
        return None
    sources = {source for service in waiting for source in service["sources"]}
    # without Docker, the role cluster asks again after its installation
    return {"_sources": sorted(sources), "offline": True}


def judge_joins(run: Run, roles: dict[str, str]) -> tuple[list[str], list[str]]:
    """Return the problems and the warnings of the hosts that join with these `roles`."""
    waiting = waiting_services(run, run.live_manager)
    problems = []
    for host, role in roles.items():
        own = run.site[host]
        machine = own.result(CLUSTER_MACHINE).get("_machine")
        if not machine:
            continue
        node = {"hostname": machine["hostname"], "role": role, "labels": labels(own.nodes_labels)}
        accepted = run.site[run.hosts.manager].value("nodes_accept_data_loss")
        for service in waiting:
            lacking = [source for source in service["sources"] if source in machine["empty"] and _has_state(source)]
            lacking = [source for source in lacking if not _is_original(run, service, machine, source)]
            if not lacking or not _suits(service, node) or service["name"] in accepted:
                continue
            # one of several replicas can get its data from the others
            if service["had_node"] and service["replicas"] == 1:
                problems.append(_problem(host, service["name"], lacking))
    return problems, []


def _is_original(run: Run, service: Json, machine: Json, source: str) -> bool:
    """Return whether an empty volume is the one on which the service ran: a node with this hostname had it at that time.

    A folder can be the mount point of a missing share, and a database is never empty.
    """
    created = machine.get("created", {}).get(source)
    if not created or source in service["databases"]:
        return False
    namesakes = [node["id"] for node in run.info_of(run.live_manager)["nodes"] if node["hostname"] == machine["hostname"]]
    return any(created <= service.get("last_runs", {}).get(node, 0) for node in namesakes)


def _has_state(source: str) -> bool:
    return LocalData("folder" if source.startswith("/") else "volume", source, "").has_state


def _problem(host: str, service: str, lacking: Sequence[str]) -> str:
    return (
        f"{host}: after its join, service {service} would start there empty, because the host has no data in "
        f"{', '.join(lacking)}. If the data is on a share, mount it first. Otherwise restore it on another node: "
        "`restore_volume -e restore_volume_backup=BACKUP -e restore_volume_node=NODE`. "
        f"To start without the data, add {service} to nodes_accept_data_loss."
    )


def _suits(service: Json, node: Json) -> bool:
    return may_run(service["constraints"], node, KNOWN_KEYS)
