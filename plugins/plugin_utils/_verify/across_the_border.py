# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the tests between containers and the outside: no traffic leaves internal networks or reaches closed ports.

Every packet goes to a host of the run. For a container, another node is outside, too.
"""

from collections.abc import Iterator, Sequence

from ...module_utils._cluster.membership.ports import GOSSIP_PORT, MANAGEMENT_PORT
from ...module_utils._networks.connectivity.attempts import ICMP, TCP, UDP, Attempt
from ...module_utils._networks.connectivity.model import CLOSED_PORTS, INTERNAL, ProbedCluster
from .between_containers import answers, label, one_of_each_kind
from .members import GATEWAY, Host, Workload
from .traffic_tests import Control, TrafficTest

UNPUBLISHED, SWARM, LIMITED = "unpublished", "swarm", "limited"
LIMIT = 20
"""How many ports and internal networks are tested on each node, and how many nodes from each host outside of the swarm."""


class Border:
    """The tests of one cluster. Each node is tested from the next one, and from the `outsiders`."""

    def __init__(self, cluster: ProbedCluster, hosts: Sequence[Host], outsiders: Sequence[str]) -> None:
        self._hosts = hosts
        self._outsiders = outsiders
        self._data_path_port = cluster.data_path_port
        mesh = [(service, port) for service in cluster.services for port in service.ports if (port.mode, port.protocol) == ("ingress", TCP)]
        self.mesh_ports = {port.published for _service, port in mesh}
        self._answering = sorted(port.published for service, port in mesh if port.published and service.running)

    def traffic_tests(self) -> Iterator[TrafficTest]:
        """Yield the tests of all hosts."""
        for number, host in enumerate(self._hosts):
            other = self._hosts[(number + 1) % len(self._hosts)]
            outsiders = self._outsiders if number < LIMIT else ()
            for member in [candidate for candidate in one_of_each_kind(host.members) if candidate.internal][:LIMIT]:
                yield from self._internal(host, other, member)
            for client in (other.name, *outsiders):
                yield from self._unpublished(host, client)
                # a host always reaches its own ports
                if client != host.name:
                    yield from self._limited(host, client)
            if host.peers is not None:
                for client in outsiders:
                    yield from self._swarm_ports(host, other, client)

    def _reaches(self, client: str, host: Host) -> Control:
        """Return the control that a client reaches a host at all.

        A published port is best: sshd and Docker log a connection without data.
        """
        unlimited = (port for port in self._answering if (TCP, port) not in host.limited and ":" not in host.address)
        attempt = Attempt(TCP, host.address, next(unlimited, host.ssh_port if client in self._outsiders else GOSSIP_PORT), expected=True)
        return Control(client, attempt, f"{client} reaches {attempt}")

    def _internal(self, host: Host, other: Host, member: Workload) -> Iterator[TrafficTest]:
        """Yield the test that a member of internal networks does not reach another node.

        Docker lets a container on an internal bridge reach its own host, so that needs a second node.
        """
        if other is host and not member.overlays:
            return
        control = self._reaches(host.name, other)
        free = next((candidate for candidate in host.members if candidate.task and candidate.addresses[-1].network == GATEWAY), None)
        if free and other is not host:
            control = Control(host.name, control.attempt._replace(container=free.id), f"{label(free)} reaches {control.attempt}")
        connection = control.attempt._replace(container=member.id, expected=False)
        attempts = [connection]
        if ":" not in other.address:
            attempts.append(Attempt(ICMP, other.address, container=member.id))
        yield TrafficTest(
            INTERNAL,
            ", ".join(sorted(member.networks)),
            host.name,
            label(member),
            other.name,
            tuple(attempts),
            (answers(member, member.addresses[0]), control),
            f"{label(member)} has only internal networks, but reaches {other.name}",
            f"Show its networks with `docker inspect {member.id}` on {host.name}, and run `docker network disconnect` for the extra one. "
            "If it has none, restart Docker there to restore its firewall rules.",
        )

    def _unpublished(self, host: Host, client: str) -> Iterator[TrafficTest]:
        """Yield tests of unpublished ports.

        One with the number of a published port, or of a program of the host, is open for that reason.
        """
        members = {
            port: member for member in host.members for port in member.ports if port not in host.ports and port not in self.mesh_ports
        }
        for port, member in sorted(members.items())[:LIMIT]:
            problem = f"{port}/tcp of {label(member)} is not published, but it answers at the address of {host.name} from {client}"
            fix = f"Look for a rule that forwards it: `iptables -t nat -S` or `nft list ruleset` on {host.name}."
            controls = (answers(member, member.addresses[0], port), self._reaches(client, host))
            yield TrafficTest(
                CLOSED_PORTS, UNPUBLISHED, client, client, host.name, (Attempt(TCP, host.address, port),), controls, problem, fix
            )

    def _limited(self, host: Host, client: str) -> Iterator[TrafficTest]:
        """Yield the tests of published ports that admit only some clients.

        Only TCP has a control that the port is open for an allowed client.
        """
        for (protocol, port), allowed in sorted(host.limited.items())[:LIMIT]:
            is_peer = any(node.name == client and node.address in allowed for node in self._hosts)
            if protocol == TCP and not is_peer and (port in host.ports or port in self.mesh_ports):
                problem = f"swarm_published limits {port}/tcp, but {client} reaches it on {host.name}"
                yield self._closed(LIMITED, host, client, Attempt(TCP, host.address, port), host, problem, allowed)

    def _swarm_ports(self, host: Host, peer: Host, client: str) -> Iterator[TrafficTest]:
        ports = [(UDP, self._data_path_port), (UDP, GOSSIP_PORT), (TCP, GOSSIP_PORT)]
        if host.manager:
            ports.append((TCP, MANAGEMENT_PORT))
        for protocol, port in ports:
            problem = f"{client} is no peer of the swarm, but it reaches {port}/{protocol} on {host.name}"
            yield self._closed(SWARM, host, client, Attempt(protocol, host.address, port), peer, problem, host.peers or ())

    def _closed(
        self, subject: str, host: Host, client: str, attempt: Attempt, insider: Host, problem: str, allowed: tuple[str, ...]
    ) -> TrafficTest:
        """Return the test of a port that the firewall closes for the client, and opens for the insider.

        A closed UDP port shows by an ICMP error.
        """
        controls = [self._reaches(client, host)]
        if attempt.kind == TCP:
            controls.append(Control(insider.name, attempt._replace(expected=True), f"{insider.name} reaches {attempt}"))
        fix = f"Run the playbook site with `--tags firewall`. If it changes nothing, look for an earlier rule of your own on {host.name}."
        return TrafficTest(CLOSED_PORTS, subject, client, client, host.name, (attempt,), tuple(controls), problem, fix, allowed)
