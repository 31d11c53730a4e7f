# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Breaks the swarm of the scenario `containers`, and expects that each of its tests notices."""

import re

from .runner import Project

DROP = "iptables -t mangle -I PREROUTING -i eth0 -j DROP"
IN_PROXY = "nsenter --net --target $(docker inspect --format '{{.State.Pid}}' $(docker ps --quiet --filter name=proxy))"
TRAFFIC = {
    "node1": [
        "systemctl stop meshwork-swarm-guard",
        "iptables -F MESHWORK-SWARM",
        "iptables -t mangle -F MESHWORK-PUBLISHED",
        # only new connections and one peer, so that the swarm stays whole
        f"{DROP} -s node3 -p tcp --syn -m multiport --dports 2377,7946",
        f"{DROP} -s node3 -p udp -m multiport --dports 7946,4789",
        f"{DROP} -p tcp --dport 80",
        f"{DROP} -s 198.51.100.0/24",
        "apt-get -qq update",
        "apt-get -qq install nftables",
        "nft delete table inet meshwork_encryption",
        # The last mark wins, and no IPsec policy selects this one. Docker would restore a deleted policy with the next task of its peer.
        "iptables -t mangle -A OUTPUT -p udp --dport 4789 -j MARK --set-mark 1",
    ],
    "node3": [f"{IN_PROXY} ip address flush to 10.20.2.0/24"],
}
PORTS = ("2377-tcp", "7946-tcp", "7946-udp", "4789-udp")
TRAFFIC_FAILURES = {
    *(f"test_a_port_is_open_for_peers[node1-{port}]" for port in PORTS),
    *(f"test_a_port_is_closed_for_others[node1-{port}]" for port in PORTS),
    "test_each_task_has_an_address_in_the_subnet[back]",
    "test_an_encrypted_network_sends_only_esp[back]",
    "test_a_port_is_open_for_its_clients[proxy-80/tcp-host]",
    "test_a_port_is_open_for_its_clients[web-8080/tcp-ingress]",
    "test_a_limited_port_is_closed_for_others[web-8080/tcp-ingress]",
}
# The inventory changes, and no run applies it.
DRIFT = """
cd molecule/default/inventory
sed -i 's/10.20./10.21./; s/mode: host/mode: ingress/; s/name: web/name: shop/' group_vars/swarm.yml
echo 'swarm: {children: {swarm_managers: {hosts: {node1: {}, node2: {}}}}}' >hosts.yml
"""
DRIFT_FAILURES = {
    "test_the_swarm_has_exactly_the_hosts_of_the_inventory",
    "test_a_node_is_ready_in_its_role[node2]",
    "test_a_network_is_as_in_the_inventory[ingress]",
    "test_a_network_is_as_in_the_inventory[back]",
    "test_the_services_and_stacks_of_the_inventory_exist",
    "test_a_service_publishes_the_ports_of_the_inventory[proxy]",
    "test_a_service_publishes_the_ports_of_the_inventory[shop]",
    "test_a_service_has_the_networks_of_the_inventory[shop]",
}


def assert_each_test_can_fail(project: Project) -> None:
    """Needs the converged scenario with its own inventory, and leaves both broken."""
    sources = "".join(file.read_text() for file in project.scenario.glob("tests/test_*.py"))
    covered = {name.partition("[")[0] for name in TRAFFIC_FAILURES | DRIFT_FAILURES}
    assert covered == set(re.findall(r"^def (test_\w+)", sources, re.MULTILINE))

    for host, commands in TRAFFIC.items():
        project.on_host(host, " && ".join(commands))
    output = project.types("molecule verify", status=1)
    assert _failures(output) == TRAFFIC_FAILURES, _failures(output) ^ TRAFFIC_FAILURES
    assert "VXLAN, flags" in output, "the capture has no cleartext"

    project.types(DRIFT)
    output = project.types("PYTEST_ADDOPTS=\"-k 'the_inventory or its_role'\" molecule verify", status=1)
    assert _failures(output) == DRIFT_FAILURES, _failures(output) ^ DRIFT_FAILURES


def _failures(output: str) -> set[str]:
    return set(re.findall(r"FAILED \S+::(\S+)", output))
