# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tests of the scenario teams that hold before and after the swap of the modes."""

from probes import address, fetch, in_both_directions, on_each_node, task
from stories.machines import Machines, eventually
from testinfra.host import Host

Hosts = dict[str, Host]
PORTS = {"shop": 8080, "exporter": 9100}
INGRESS, SHARED = "10.42.0.", "10.42.1."


def answers(client: Host, server: str, service: str, path: str = "") -> set[str]:
    """The answers of a published port to six connections."""
    request = f"curl --silent --fail --max-time 10 http://{server}:{PORTS[service]}/{path}"
    return set(client.check_output(" && ".join([request] * 6)).split())


def task_addresses(hosts: Hosts, service: str) -> set[str]:
    return {address(host, task(host, service), SHARED) for host in hosts.values()}


class Publishing:
    """One service uses the routing mesh and a virtual IP, and the other one host mode and dnsrr."""

    in_mesh: str
    on_hosts: str

    @in_both_directions
    def test_routing_mesh_uses_all_tasks_and_hides_the_client(self, hosts: Hosts, lab: Machines, name: str, peer: str) -> None:
        server = lab.addresses[peer]
        assert answers(hosts[name], server, self.in_mesh) == {task(host, self.in_mesh) for host in hosts.values()}
        (client,) = answers(hosts[name], server, self.in_mesh, "cgi-bin/client")
        assert INGRESS in client

    @in_both_directions
    def test_host_mode_uses_the_local_task_and_shows_the_client(self, hosts: Hosts, lab: Machines, name: str, peer: str) -> None:
        server = lab.addresses[peer]
        assert answers(hosts[name], server, self.on_hosts) == {task(hosts[peer], self.on_hosts)}
        (client,) = answers(hosts[name], server, self.on_hosts, "cgi-bin/client")
        assert lab.addresses[name] in client

    @on_each_node
    def test_kernel_sends_only_one_port_into_the_routing_mesh(self, hosts: Hosts, name: str) -> None:
        rules = hosts[name].check_output("nsenter --net=/run/docker/netns/ingress_sbox iptables -t mangle -S")
        assert [service for service, port in PORTS.items() if f"--dport {port} " in rules] == [self.in_mesh]

    @on_each_node
    def test_dnsrr_returns_the_addresses_of_the_tasks(self, hosts: Hosts, lab: Machines, name: str) -> None:
        client, expected = task(hosts[name], self.in_mesh), task_addresses(hosts, self.on_hosts)
        eventually(lambda: lab.lookup(name, client, self.on_hosts), lambda found: found == expected, 30, f"DNS returns {expected}")

    @on_each_node
    def test_virtual_ip_leads_to_all_tasks(self, hosts: Hosts, lab: Machines, name: str) -> None:
        client = task(hosts[name], self.on_hosts)
        (virtual_ip,) = lab.lookup(name, client, self.in_mesh)
        assert virtual_ip not in task_addresses(hosts, self.in_mesh)
        servers = {fetch(hosts[name], client, virtual_ip) for _request in range(2)}
        assert servers == {task(host, self.in_mesh) for host in hosts.values()}

    @on_each_node
    def test_client_outside_of_the_swarm_reaches_only_the_public_port(self, lab: Machines, name: str) -> None:
        reached = [service for service, port in PORTS.items() if lab.curl(f"http://{lab.addresses[name]}:{port}/")]
        assert reached == ["shop"]
