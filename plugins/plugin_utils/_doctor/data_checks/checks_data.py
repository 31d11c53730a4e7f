# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tasks that run, but not on their data."""

from collections.abc import Iterator

from ....module_utils._base.core.node_names import with_hostname
from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.cluster import Cluster, HostState
from ....module_utils._services.local_data.risks import LooseDatabase, rescue
from ....module_utils._services.spec.local_data import ABANDON_LABEL, CONCURRENT_LABEL, DISPOSABLE_LABEL
from ..findings.cases import TASKS, Case
from ..findings.model import Finding, duration, listed


def check_volumes(cluster: Cluster) -> Iterator[Case]:
    """Report tasks on a volume that is newer than an unused one with the same name on another node.

    If several tasks use volumes with the same name, each has its own data, and any of them can have left the older one.
    """
    targets = {service["name"]: service.get("data") or () for service in cluster.services if service["mode"] == "replicated"}
    users: dict[str, list[tuple[HostState, Document, str]]] = {}
    for host in cluster.active:
        for container in host.evidence["containers"]:
            for target, volume in (container.get("volumes") or {}).items():
                users.setdefault(volume, []).append((host, container, target))
    replicas = {service["name"]: service["replicas"] for service in cluster.services}
    for volume, ((host, container, target), *others) in users.items():
        service = container["service"]
        if target not in targets.get(service, ()) or any(other is not host for other, _container, _target in others):
            continue
        # a name such as data-{{.Task.Slot}} is different for each task
        shared = replicas[service] > 1 and all(
            container["volumes"].get(target) == volume
            for other in cluster.active
            for container in other.evidence["containers"]
            if container["service"] == service
        )
        older = {other.name: age for other in cluster.active for age in _older(other, host, volume)}
        if older and not shared:
            hostnames = {other.name: other.membership.get("hostname") or other.name for other in cluster.active}
            yield _new_volume(host, service, volume, older, hostnames)


def _older(host: HostState, user: HostState, volume: str) -> Iterator[float]:
    """Yield by how many seconds the volume of a host is older than the one in use, if it has data."""
    own, used = ((node.evidence.get("volumes") or {}).get(volume) for node in (host, user))
    if own and used and own.get("origin") and own["origin"] == used.get("origin"):
        # a move or a restore has copied the data, and keeps the older volume on purpose
        return
    if own and used and not own["empty"] and own["created"] - host.skew < used["created"] - user.skew:
        yield (used["created"] - user.skew) - (own["created"] - host.skew)


def _new_volume(host: HostState, service: str, volume: str, older: dict[str, float], hostnames: dict[str, str]) -> Case:
    oldest = max(older, key=lambda name: older[name])
    finding = Finding(
        id="F125",
        host=host.name,
        subject=f"volume {volume}",
        seen=f"service {service} uses it here, and {listed(sorted(older))} has an unused one that is {duration(older[oldest])} older",
        expected="",
        cause="a local volume stays on its node. Docker created a new one when the task moved",
        impact=f"service {service} runs without the data on {with_hostname(oldest, hostnames[oldest])}, unless you have copied it",
        fix=f"Compare the two volumes. To return to the older data, add the constraint `node.hostname == {hostnames[oldest]}` "
        f"and give up the new data with the label {ABANDON_LABEL}={hostnames[host.name]}. To keep the new data, "
        f"set `pinned: true`, give up the older data with {ABANDON_LABEL}={hostnames[oldest]}, and save and remove its volume. "
        f"For a cache, add the label {DISPOSABLE_LABEL}={volume}",
    )
    return Case(finding, TASKS, frozenset((host.name,)), proven=True)


def check_databases(cluster: Cluster) -> Iterator[Case]:
    """Report databases that end with their task."""
    abandoned = {service["name"]: service.get("abandoned") or () for service in cluster.services}
    for host in cluster.active:
        found = {
            container["service"]: container["loose_database"]
            for container in host.evidence["containers"]
            if container.get("loose_database")
        }
        for document in found.values():
            database = LooseDatabase(**document)
            if database.folder in abandoned.get(database.service, ()):
                continue
            cause = "the service mounts no volume there"
            if database.misplaced:
                cause = f"the service mounts its storage at {listed(database.misplaced)}, and the image needs it at {database.target}"
            finding = Finding(
                id="F150",
                host=host.name,
                subject=f"service {database.service}",
                seen=f"its database in {database.folder} is on no named volume",
                expected="",
                cause=cause,
                impact="the next update, crash or reboot deletes the database",
                fix=f"{rescue(database.folder, database.target)}. For a database that may be lost, add only the label",
            )
            yield Case(finding, TASKS, frozenset((host.name,)), proven=True)


def check_pins(cluster: Cluster) -> Iterator[Case]:
    """Report replicas that the default pin keeps on one node, as after `docker service scale`."""
    for service in cluster.services:
        if service.get("pinned_for_data") and service["replicas"] > 1:
            finding = Finding(
                id="F151",
                host="swarm",
                subject=f"service {service['name']}",
                seen=f"the default pin keeps all its {service['replicas']} replicas on one node",
                expected="",
                cause="the pin is for one replica, and the service was scaled afterwards",
                impact="a failure of this node stops all replicas",
                fix=f"Run one replica. If the tasks replicate their data, name the mount in the service label {CONCURRENT_LABEL}, "
                "and deploy it with its number of replicas. To keep them together, set `pinned: true`",
            )
            yield Case(finding, TASKS, frozenset(), proven=True)


def check_covered(cluster: Cluster) -> Iterator[Case]:
    """Report containers that have started before a file system was mounted on the source of their bind mount."""
    for host in cluster.active:
        for container in host.evidence["containers"]:
            user = f"service {container['service']}" if container["service"] else f"container {container['name']}"
            again = f"docker {'stop' if container['service'] else 'restart'} {container['id']}"
            for mount in container.get("covered") or ():
                finding = Finding(
                    id="F126",
                    host=host.name,
                    subject=f"mount {mount['target']} of {user}",
                    seen=f"the container sees the folder below the mount {mount['point']}, not {mount['source']} as the host sees it",
                    expected="",
                    cause=f"{mount['point']} was mounted after the container had started",
                    impact="the program does not see the files there, and what it writes is hidden below the mount",
                    fix=f"Save what it has written: `docker cp {container['id']}:{mount['target']} FOLDER`. Then run `{again}`, so that it "
                    "starts again. Let Docker wait for the mount: the playbook site does that for the services of the inventory",
                )
                yield Case(finding, TASKS, frozenset((host.name,)), proven=True)
