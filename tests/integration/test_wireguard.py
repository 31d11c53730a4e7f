# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A swarm over WireGuard, with a /32 address on each host. These addresses are in the first subnet of Docker's default pool."""

import ipaddress
import json
from collections.abc import Iterator

import pytest
from stories.machines import Machines
from stories.packages import unpacked
from stories.playing import Ansible, Run

SITE = {
    "swarm_address": "wg0",
    "swarm_settings": {},
    "swarm_ingress": {},
    "swarm_networks": [{"name": "back", "attachable": True}],
    "swarm_services": [{"name": "web", "image": "meshwork-lab:1", "mode": "global", "networks": ["back"], "publish": ["8080:8080"]}],
}
TUNNEL = ipaddress.ip_network("10.0.0.0/24")
PROGRAMS = "/opt/wireguard"
MTU = "com.docker.network.driver.mtu"


@pytest.fixture(scope="module")
def tunnel(bare: None, machines: Machines, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Machines]:
    """The kernel of the lab has no WireGuard, so the nodes get Debian's wireguard-go."""
    folder = tmp_path_factory.mktemp("wireguard")
    unpacked("wireguard-go", folder, "usr/bin/wireguard-go", "wireguard-go")
    unpacked("wireguard-tools", folder, "usr/bin/wg", "wg")
    keys = {}
    for node in machines.nodes:
        machines.send(node, folder, PROGRAMS)
        keys[node] = machines.shell(node, f"cd {PROGRAMS}; umask 077; ./wg genkey | tee key | ./wg pubkey").strip()
    inside = dict(zip(machines.nodes, TUNNEL.hosts(), strict=False))
    for node, address in inside.items():
        peers = [peer for peer in inside if peer != node]
        lines = [
            "[ -e /dev/net/tun ] || { mkdir -p /dev/net; mknod /dev/net/tun c 10 200; }",
            f"systemd-run --quiet --collect --unit wg0 --service-type forking {PROGRAMS}/wireguard-go wg0",
            f"{PROGRAMS}/wg set wg0 listen-port 51820 private-key {PROGRAMS}/key",
            *(f"{PROGRAMS}/wg set wg0 peer {keys[p]} endpoint {machines.addresses[p]}:51820 allowed-ips {inside[p]}/32" for p in peers),
            f"ip address add {address}/32 dev wg0",
            "ip link set wg0 mtu 1420 up",
            *(f"ip route add {inside[peer]}/32 dev wg0" for peer in peers),
        ]
        machines.shell(node, "\n".join(["set -e", *lines]))
    yield machines
    machines.leave()
    wait_for_tunnel = "/etc/systemd/system/docker.service.d/91-meshwork-swarm-interfaces.conf"
    machines.everywhere(f"systemctl stop wg0; rm -rf {PROGRAMS} {wait_for_tunnel}; systemctl daemon-reload")


def play(ansible: Ansible, name: str, *arguments: str, **variables: object) -> Run:
    return ansible.playbook(f"{name}.yml", "-e", json.dumps({**SITE, **variables}), *arguments, timeout=900).succeeded()


def assert_as_planned(machines: Machines, run: Run, *names: str) -> None:
    """Docker has each network with the subnet and the MTU of the plan, outside of the tunnel."""
    planned = [change["description"] for change in run.plan["changes"]]
    for name in names:
        network = machines.inspect("network", name)
        subnet = network["IPAM"]["Config"][0]["Subnet"]
        assert not ipaddress.ip_network(subnet).overlaps(TUNNEL)
        assert network["Options"][MTU] == "1420"
        assert [line for line in planned if line.startswith(f"create overlay network {name} {subnet},") and line.endswith("MTU 1370")]


def test_one_run_gives_a_swarm_that_passes_verify(tunnel: Machines, ansible: Ansible, figures: list[str]) -> None:
    run = play(ansible, "site")
    assert_as_planned(tunnel, run, "ingress", "back")
    assert not run.shows("PathMTU") and not run.shows("overlap")
    figures.append(f"over WireGuard: site {run.seconds:.0f} s, verify {play(ansible, 'verify').seconds:.0f} s")
    container = tunnel.containers("web", "node2")[0]
    assert "mtu 1370" in tunnel.shell("node2", f"docker exec {container} ip link show eth0")


def test_a_later_network_fits_after_a_restart_of_docker(tunnel: Machines, ansible: Ansible) -> None:
    """After a restart, Docker allocates from the start of the pool again."""
    tunnel.shell("node1", "systemctl restart docker", timeout=240)
    run = play(ansible, "site", "--tags", "networks", swarm_networks=[*SITE["swarm_networks"], {"name": "later"}])
    assert len(run.plan["changes"]) == 1
    assert_as_planned(tunnel, run, "later")
