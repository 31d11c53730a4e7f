# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Source addresses that Docker does not expect: a node that corrects its own with SNAT, and clients in the subnets of Docker.

The story has a lab of its own, LAB_NAME-sources, with the kernel of `make lab-kernel`. Version 1.7.0 creates the swarm.
"""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

import pytest
from stories.earlier_release import Release, has_commit
from stories.machines import LAB, LAB_NAME, Machines, eventually, run
from stories.playing import LOGS, Ansible, Run
from stories.wire import BRIDGE, ESP, captured, vni

NAME = f"{LAB_NAME}-sources"
RELEASE = "e3ed0ce8"
SECOND_ADDRESS = "10.97.0.51"
GWBRIDGE = "172.18.0.0/16"
IN_INGRESS, IN_GWBRIDGE, ELSEWHERE = CLIENTS = ("10.20.0.77", "172.18.5.9", "192.168.77.7")
MESH, ONLY_PEERS, WITH_CONTAINERS, BESIDE_MESH, HOST_MODE, HOST_WITH_CONTAINERS = 8080, 8081, 8082, 9100, 9101, 9102
PINGS = 5
SHAPING = "iptables -w -t mangle -A POSTROUTING -p udp -j CLASSIFY --set-class 1:10"


def service(name: str, mesh: list[int], host: list[int]) -> dict[str, object]:
    modes = {**dict.fromkeys(mesh, "ingress"), **dict.fromkeys(host, "host")}
    ports = [{"target_port": 8080, "published_port": port, "mode": mode} for port, mode in modes.items()]
    return {"name": name, "image": "meshwork-lab:1", "mode": "global", "networks": ["back"], "publish": ports}


VARIABLES = {
    "swarm_gwbridge": {"subnet": GWBRIDGE},
    "swarm_networks": [{"name": "back", "subnet": "10.20.2.0/24", "encrypted": True}],
    "swarm_services": [
        service("web", [MESH, ONLY_PEERS, WITH_CONTAINERS], [BESIDE_MESH]),
        # in host mode, Docker publishes only one port for each target port
        service("metrics", [], [HOST_WITH_CONTAINERS]),
        service("agent", [], [HOST_MODE]),
    ],
}
LIMITS = [
    *({"port": port, "sources": ["peers", *CLIENTS]} for port in (MESH, BESIDE_MESH, HOST_MODE)),
    *({"port": port, "sources": ["peers", GWBRIDGE]} for port in (WITH_CONTAINERS, HOST_WITH_CONTAINERS)),
    {"port": ONLY_PEERS, "sources": ["peers"]},
]
EXTRA = ("-e", json.dumps({**VARIABLES, "swarm_published": LIMITS}))

pytestmark = pytest.mark.skipif(not has_commit(RELEASE), reason=f"the clone has no commit {RELEASE}")


class Traffic(NamedTuple):
    replies: int
    esp: int
    cleartext: int


@pytest.fixture(scope="module")
def machines(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Machines]:
    lab = [str(LAB), "--name", NAME]
    try:
        run([*lab, "up", "--nodes", "2"], timeout=1200)
        Release(NAME, tmp_path_factory.mktemp("release"), RELEASE, VARIABLES).playbook("site.yml").succeeded()
        yield Machines(NAME)
    finally:
        run([*lab, "down"], timeout=300)


@pytest.fixture(scope="module")
def ansible(machines: Machines) -> Ansible:
    return Ansible(machines.name, LOGS / "sources")


class Agents:
    """The task of the service agent on the manager, which talks to that on the worker."""

    def __init__(self, machines: Machines, folder: Path) -> None:
        self._machines, self._capture = machines, folder / "wire.pcap"
        own, other = (machines.inspect("container", machines.containers("agent", node)[0], node) for node in machines.nodes)
        self._namespace = own["NetworkSettings"]["SandboxKey"]
        self._address = other["NetworkSettings"]["Networks"]["back"]["IPAddress"]
        self._vni = int(machines.inspect("network", "back")["Options"]["com.docker.network.driver.overlay.vxlanid_list"])

    def shell(self, line: str) -> str:
        return self._machines.shell(self._machines.manager, f"nsenter --net={self._namespace} {line}", check=False)

    def ping(self) -> Traffic:
        """A flow keeps its NAT, so each ping begins without one."""
        self._machines.shell(self._machines.manager, "conntrack -D -p udp --dport 4789", check=False)
        with captured(self._machines, self._capture) as capture:
            output = self.shell(f"ping -n -c {PINGS} -i 0.3 -W 3 {self._address}")
        assert f"{PINGS} packets transmitted" in output
        return Traffic(output.count("bytes from"), capture.count(ESP), capture.count(vni(self._vni)))


@pytest.fixture(scope="module")
def agents(machines: Machines, tmp_path_factory: pytest.TempPathFactory) -> Agents:
    found = Agents(machines, tmp_path_factory.mktemp("wire"))
    eventually(found.ping, lambda traffic: traffic.replies > 0, 120, "a reply over the encrypted network")
    return found


@contextmanager
def snat(machines: Machines) -> Iterator[None]:
    """The route of the manager prefers its second address, and SNAT corrects that."""
    own, peer = machines.addresses.values()
    rule = f"POSTROUTING -s {SECOND_ADDRESS} -j SNAT --to-source {own}"
    route = f"{peer} dev eth0 src {SECOND_ADDRESS}"
    address = f"ip address replace {SECOND_ADDRESS}/24 dev eth0"
    machines.shell(machines.manager, f"{address} && iptables -w -t nat -A {rule} && ip route add {route}")
    try:
        yield
    finally:
        machines.shell(machines.manager, f"ip route del {route} && iptables -w -t nat -D {rule}")


@pytest.fixture(scope="module")
def with_old_guard(machines: Machines, agents: Agents) -> Traffic:
    with snat(machines):
        return agents.ping()


@pytest.fixture(scope="module")
def updated(with_old_guard: Traffic, ansible: Ansible) -> Run:
    return ansible.playbook("site.yml", *EXTRA).succeeded()


@pytest.fixture
def with_snat(machines: Machines, updated: Run) -> Iterator[None]:
    with snat(machines):
        yield


@contextmanager
def flushed(machines: Machines, *tables: str) -> Iterator[None]:
    """The guard is paused, so only its tables protect."""
    flushes = "; ".join(f"iptables -w -t {table} -F" for table in tables)
    machines.shell(machines.manager, f"set -e; systemctl stop meshwork-swarm-guard; iptables-save >/run/saved; {flushes}")
    try:
        yield
    finally:
        machines.shell(machines.manager, "iptables-restore -w </run/saved && systemctl start meshwork-swarm-guard")


@pytest.mark.usefixtures("with_snat")
def test_the_new_guard_lets_a_node_with_snat_encrypt(
    machines: Machines, with_old_guard: Traffic, agents: Agents, figures: list[str]
) -> None:
    traffic = eventually(agents.ping, lambda seen: seen.replies == PINGS or seen.cleartext > 0, 60, "all replies")
    figures.append(f"SNAT with the guard of 1.7.0: {with_old_guard}; after the update: {traffic}")
    # The old guard finds only namespaces in this folder. On other Engines, it protects nothing, and so blocks nothing.
    was_blocking = bool(machines.shell(machines.manager, "find /run/docker/netns -maxdepth 1 -name '*-*'"))
    assert (with_old_guard.replies, with_old_guard.cleartext) == (0 if was_blocking else PINGS, 0)
    assert traffic.esp >= 2 * PINGS
    assert traffic.cleartext == 0


@pytest.mark.parametrize("port", [WITH_CONTAINERS, HOST_WITH_CONTAINERS, ONLY_PEERS])
def test_a_task_reaches_its_own_node_only_with_the_subnet_of_gwbridge(machines: Machines, updated: Run, agents: Agents, port: int) -> None:
    own, other = (bool(agents.shell(f"curl -sf -m 5 http://{address}:{port}")) for address in machines.addresses.values())
    assert (own, other) == (port != ONLY_PEERS, True)


def test_the_plan_and_the_doctor_name_exactly_the_clients_without_an_answer(machines: Machines, ansible: Ansible, updated: Run) -> None:
    doctor = ansible.playbook("doctor.yml", *EXTRA, "-e", "doctor_watch_seconds=0")
    unanswered, planned, found = set(), set(), set()
    for client in CLIENTS:
        run(["ip", "-netns", machines.netns, "address", "add", f"{client}/32", "dev", BRIDGE])
        for port in (MESH, BESIDE_MESH, HOST_MODE):
            if not machines.curl(f"--interface {client} http://{machines.addresses[machines.workers[0]]}:{port}"):
                unanswered.add((client, port))
            if updated.shows(f"Port {port}/tcp on node1, node2: swarm_published allows {client}/32"):
                planned.add((client, port))
            if doctor.shows(f"clients {client}/32 of port {port}/tcp"):
                found.add((client, port))
    assert {client for client, _port in unanswered} == {IN_INGRESS, IN_GWBRIDGE}
    assert unanswered == planned == found
    assert not updated.shows(f"allows {GWBRIDGE}")


@pytest.mark.parametrize("tables", [("mangle",), ("raw", "mangle", "nat", "filter")], ids=["SNAT stays", "all tables"])
@pytest.mark.usefixtures("with_snat")
def test_a_flush_causes_no_cleartext(machines: Machines, updated: Run, agents: Agents, figures: list[str], tables: tuple[str, ...]) -> None:
    with flushed(machines, *tables):
        plain = agents.ping()
        machines.shell(machines.manager, SHAPING)
        shaped = agents.ping()
    figures.append(f"flush of {', '.join(tables)}: {plain}; with CLASSIFY: {shaped}")
    for traffic in (plain, shaped):
        assert traffic.cleartext == 0
        assert bool(traffic.replies) == ("nat" not in tables)
