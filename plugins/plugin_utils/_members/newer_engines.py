# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What works in a swarm today, and would not on a node with a newer Engine: after an upgrade, a restart or a join."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field

from ...module_utils._base.core.bridge_subnets import GWBRIDGE, UNBIND
from ...module_utils._base.core.plan import Problem
from ...module_utils._base.core.table import Document
from ...module_utils._base.core.wording import list_names
from ...module_utils._hosts.daemon.local_registries import RegistryTrust
from ...module_utils._hosts.daemon.series import STRICT_REGISTRIES, docker_name, series
from ...module_utils._services.endpoints.engines import BLOCKS_OWN_NODE, NEEDS_FREE_PORT, Versions, includes
from ...module_utils._services.endpoints.taken_ports import CLOSES_ALL, IF_MENDED, OTHER_TARGET, REJECTS_SAME_PORT
from ...module_utils._services.spec.listeners import Listeners

ACCEPT = "To continue anyway, set engine_allow_incompatible: true."


@dataclass(frozen=True)
class NextEngine:
    """A host whose node will run the version `new`. `old` is "" if the host joins."""

    host: Listeners
    old: str
    new: str
    trust: RegistryTrust = field(default_factory=RegistryTrust)
    elsewhere: Collection[str] = ()
    """The equal ports whose tasks cannot run on it."""
    mesh_address: str = ""
    """The one address to which its docker_gwbridge binds published ports."""

    def enters(self, versions: Versions) -> bool:
        """Return whether only the new Engine has one of these versions."""
        return includes(versions, series(self.new)) and not includes(versions, series(self.old))


def judge_engines(
    engines: Sequence[NextEngine], swarm: Document, is_accepted: bool, new_ports: Collection[str] = ()
) -> tuple[list[str], list[str]]:
    """Return the problems and the warnings. `swarm` is from read_published, and the run adds `new_ports` to the routing mesh."""
    ports = {port for port, mode in swarm.get("_published", {}).items() if mode == "ingress"}
    ports.update(new_ports)
    harms = list(_taken_ports(engines, sorted(ports), swarm))
    stops, doubts = [], list(_own_node(engines)) if ports else []
    for engine in engines:
        if ports and engine.mesh_address and engine.enters(NEEDS_FREE_PORT):
            # clients can be meant to use only one of the other addresses
            (harms if engine.mesh_address.startswith("127.") else doubts).append(_bound_mesh(engine))
        rejected = [port for port in swarm.get("_same_ports", ()) if port not in engine.elsewhere]
        if rejected and engine.host.nftables and not engine.old:
            problem = Problem(engine.host.name, f"its tasks would not serve {list_names(rejected)}. {REJECTS_SAME_PORT}", OTHER_TARGET)
            if engine.host.refuses:
                stops.append(f"{problem} {IF_MENDED}.")
            else:
                doubts.append(problem)
    for registry in swarm.get("_local_registries", ()):
        strict = [engine for engine in engines if series(engine.new) >= STRICT_REGISTRIES and not engine.trust.allows(registry)]
        if any(_pulls_today(engine, registry, ports) for engine in strict):
            harms.append(_needs_tls(strict, registry))
        elif strict:
            doubts.append(_needs_tls(strict, registry))
    if is_accepted:
        return [], [str(problem) for problem in (*harms, *doubts)]
    return [*stops, *(f"{problem} {ACCEPT}" for problem in harms)], [str(problem) for problem in doubts]


def _names(engines: Sequence[NextEngine]) -> str:
    return list_names([engine.host.name for engine in engines])


def _taken_ports(engines: Sequence[NextEngine], ports: Sequence[str], swarm: Document) -> Iterator[Problem]:
    services = {f"{port['port']}/{port['protocol']}": name for name, fixed in swarm.get("_service_ports", {}).items() for port in fixed}
    entering = [engine for engine in engines if engine.enters(NEEDS_FREE_PORT)]
    for port in ports:
        users: dict[str, list[NextEngine]] = {}
        for engine in entering:
            if user := engine.host.foreign_user(port):
                users.setdefault(user, []).append(engine)
        service = f"service {services[port]}" if port in services else "a service"
        for user, affected in users.items():
            reason = f"the node would run {docker_name(affected[0].new)}, and {user} uses {port}, which {service} publishes. {CLOSES_ALL}"
            yield Problem(_names(affected), reason, "first stop the program, or deploy the service with another port")


def _bound_mesh(engine: NextEngine) -> Problem:
    reason = f"with {docker_name(engine.new)}, the routing mesh would answer only at {engine.mesh_address}, to which {GWBRIDGE} binds it"
    return Problem(engine.host.name, reason, f"first {UNBIND}")


def _pulls_today(engine: NextEngine, registry: str, mesh_ports: Collection[str]) -> bool:
    """Return whether the registry exists, and the current Engine uses it. An image from an archive can have such a name, too."""
    port = f"{registry.rpartition(':')[2]}/tcp"
    listens = port in (*mesh_ports, *engine.host.programs, *engine.host.loopback)
    return listens and bool(engine.old) and series(engine.old) < STRICT_REGISTRIES


def _needs_tls(engines: Sequence[NextEngine], registry: str) -> Problem:
    reason = (
        f"services have their images from {registry}, which is not in insecure-registries. "
        "From Engine 29.10 on, a host with this setting pulls from there only with a trusted certificate"
    )
    return Problem(_names(engines), reason, f"add {registry} to insecure-registries in engine_daemon, and run the playbook site")


def _own_node(engines: Sequence[NextEngine]) -> Iterator[Problem]:
    affected = [engine for engine in engines if engine.enters(BLOCKS_OWN_NODE)]
    if affected:
        reason = (
            "with Engine 29.8 and 29.9, a firewall such as ufw keeps a task from a published port at the address of its own node. "
            "With 29.8, `userland-proxy: false` does so, too"
        )
        yield Problem(_names(affected), reason, "let tasks connect to the name of the service, or install Docker 29.10 or newer")
