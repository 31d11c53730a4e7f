# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A swarm in use changes to Docker's firewall backend nftables and back, with a flush and a reboot, while a client works.

It needs Engine 29.10 in LAB_ENGINE. All overlay networks are encrypted, so each VXLAN packet between the nodes is cleartext.
NFTABLES_LAB names a lab that stays up, and NFTABLES_STEPS the steps to run on it.
"""

import itertools
import json
import os
import re
import sys
import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from stories.docker_nftables import BACKEND, ENGINE_TABLE, IPTABLES, NFTABLES, has_swarm_with_nftables
from stories.machines import LAB, LAB_NAME, Machines, eventually, run
from stories.playing import LOGS, Ansible, Run
from stories.watching import Answers, knocked, polled
from stories.wire import ESP, VXLAN, captured

KEPT = os.environ.get("NFTABLES_LAB")
NAME = KEPT or f"{LAB_NAME}-nftables"
MESH, LIMITED_MESH, HOST_MODE, LIMITED_HOST_MODE = 8000, 9000, 9100, 9101
LIMITED = (LIMITED_MESH, LIMITED_HOST_MODE)
ROUTED = "198.51.100.9"
OWN_UNIT = "/etc/systemd/system/docker.service.d/own.conf"
CLEARTEXT = f"{VXLAN} and not src host 10.97.0.1 and udp[12:4] != 0xffffff00"
"""The story itself sends from the router. Before a join, preflight tests the port with the highest VNI, which no network has."""
SILENCE = 15
"""The longest time in which no node answers during a change, in seconds."""

pytestmark = pytest.mark.skipif(not has_swarm_with_nftables(), reason="needs Engine 29.10 in LAB_ENGINE")


def service(name: str, mesh: list[int], in_host_mode: int) -> dict[str, object]:
    ports = [*(f"{port}:8080" for port in mesh), {"published_port": in_host_mode, "target_port": 8080, "mode": "host"}]
    return {"name": name, "image": "meshwork-lab:1", "mode": "global", "networks": ["back"], "publish": ports}


VARIABLES = {
    "swarm_ingress": {"subnet": "10.20.0.0/24", "encrypted": True},
    "swarm_networks": [{"name": "back", "encrypted": True}],
    "swarm_published": [{"port": port, "sources": ["peers"]} for port in LIMITED],
    "swarm_services": [service("web", [MESH, LIMITED_MESH], LIMITED_HOST_MODE), service("agent", [], HOST_MODE)],
    "swarm_settings": {"dispatcher_heartbeat_period": "15s"},
    "engine_allow_interruption": True,
}


@dataclass
class Swarm:
    machines: Machines
    ansible: Ansible
    folder: Path
    notes: list[str] = field(default_factory=list)

    def play(self, name: str, settings: Mapping[str, str], **more: object) -> Run:
        return self.ansible.playbook(name, "-e", json.dumps({**VARIABLES, "engine_daemon": settings, **more}))

    def outside(self, *command: str) -> str:
        return run(["ip", "netns", "exec", self.machines.netns, *command], check=False).stdout

    def targets(self, ports: tuple[int, ...]) -> list[str]:
        """Return these ports at the IPv4 and the IPv6 address of each node."""
        ipv4 = list(self.machines.addresses.values())
        ipv6 = [f"fd97::{int(address.rpartition('.')[2]):x}" for address in ipv4]
        return [f"{address}:{port}" for address in (*ipv4, *ipv6) for port in ports]

    def answers(self, target: str) -> bool:
        address, _colon, port = target.rpartition(":")
        return bool(self.outside("curl", "--silent", "--max-time", "3", f"http://{f'[{address}]' if ':' in address else address}:{port}/"))

    def routes(self, node: str) -> bool:
        """Whether a node forwards a packet that is not for a container."""
        self.machines.shell(node, f"ip route replace {ROUTED} via 10.97.0.1")
        self.outside("ip", "route", "replace", ROUTED, "via", self.machines.addresses[node])
        with captured(self.machines, self.folder / "routed.pcap", expression=f"dst host {ROUTED}") as capture:
            self.outside("curl", "--silent", "--max-time", "1", f"http://{ROUTED}/")
        self.outside("ip", "route", "delete", ROUTED)
        self.machines.shell(node, f"ip route delete {ROUTED}")
        assert capture.count("ip[8] = 64")
        return bool(capture.count("ip[8] < 64"))

    def faults(self) -> list[str]:
        machines = self.machines
        faults = [f"{target} does not answer" for target in self.targets((MESH, HOST_MODE)) if not self.answers(target)]
        for node, other in itertools.permutations(machines.nodes, 2):
            urls = [f"http://{machines.addresses[other]}:{port}/" for port in LIMITED]
            faults += [f"{url} does not answer {node}" for url in urls if not machines.curl(url, node)]
        ask_vip = "for n in $(seq 20); do timeout 3 wget -qO- http://agent:8080/ || exit; done"
        for node, text in machines.everywhere(f"docker exec $(docker ps -qlf name=web) sh -c '{ask_vip}'", check=False).items():
            if len(text.splitlines()) < 20 or len(set(text.splitlines())) < len(machines.nodes):
                faults.append(f"on {node}, the virtual IP does not lead to each task")
        return faults

    def judge(self, *backends: str) -> None:
        eventually(self.faults, lambda faults: not faults, 240, "the ports answer")
        assert tuple(self.machines.everywhere_stripped(BACKEND).values()) == backends
        with knocked(self.machines, self.targets((*LIMITED, HOST_MODE)), self.folder) as accepted:
            time.sleep(2)
        assert set(accepted) == set(self.targets((HOST_MODE,)))
        assert not any(map(self.routes, self.machines.nodes))


def create(swarm: Swarm) -> None:
    swarm.play("site.yml", {}).succeeded()
    swarm.judge("iptables", "iptables")


def change(swarm: Swarm) -> None:
    swarm.play("site.yml", NFTABLES).succeeded()
    swarm.judge("nftables", "nftables")
    assert not any("-m bpf" in rules for rules in swarm.machines.everywhere("iptables-save").values())
    assert not swarm.play("site.yml", NFTABLES).succeeded().plan["changes"]
    swarm.play("verify.yml", NFTABLES).succeeded()


def diagnose(swarm: Swarm) -> None:
    """The doctor finds nothing, and then the policy that Docker does not pass."""
    swarm.play("doctor.yml", NFTABLES).succeeded()
    swarm.machines.shell("node2", "iptables -P FORWARD DROP")
    doctor = swarm.play("doctor.yml", NFTABLES)
    trace = swarm.play("trace.yml", NFTABLES, to=f"node2:{MESH}")
    swarm.machines.shell("node2", "iptables -P FORWARD ACCEPT")
    assert doctor.shows("the policy of the chain FORWARD is DROP"), doctor.output
    assert trace.returncode and trace.shows("the policy of the chain FORWARD is DROP"), trace.output


def flush(swarm: Swarm) -> None:
    machines = swarm.machines
    wait = "for n in $(seq 200); do nft list table ip docker-overlay >/dev/null 2>&1 && break; sleep 0.1; done"
    for node, text in machines.everywhere(f"nft flush ruleset; date +%s.%N; {wait}; date +%s.%N").items():
        flushed, restored = map(float, text.split())
        swarm.notes.append(f"{node} dropped cleartext again after {restored - flushed:.1f} s")
        assert restored - flushed < 5
    vni = int(machines.inspect("network", "back")["Options"]["com.docker.network.driver.overlay.vxlanid_list"])
    datagram = b"\x08\0\0\0" + (vni << 8).to_bytes(4, "big") + bytes(60)
    for node, address in machines.addresses.items():
        swarm.outside(sys.executable, "-c", f"import socket; socket.socket(type=2).sendto({datagram!r}, ({address!r}, 4789))")
        assert re.search(r"counter packets 1 bytes \d+ drop", machines.shell(node, "nft list chain ip docker-overlay enc-in"))
    time.sleep(10)
    machines.everywhere(f"nft list table inet {ENGINE_TABLE}")
    silent = [target for target in swarm.targets((MESH, HOST_MODE)) if not swarm.answers(target)]
    assert not silent
    assert not any(map(swarm.answers, swarm.targets(LIMITED)))
    swarm.judge("nftables", "nftables")
    machines.everywhere("nft list table ip docker-bridges")


def reboot(swarm: Swarm) -> None:
    """All nodes boot at once, and no run follows."""
    swarm.machines.everywhere("sync")
    swarm.machines.fault("kill", *swarm.machines.nodes)
    swarm.machines.fault("start", "--timeout", "540", *swarm.machines.nodes)
    swarm.judge("nftables", "nftables")


def change_back(swarm: Swarm) -> None:
    swarm.play("site.yml", IPTABLES).succeeded()
    swarm.judge("iptables", "iptables")
    for left in swarm.machines.everywhere("nft list tables; systemctl cat docker").values():
        assert not re.search(f"{ENGINE_TABLE}|docker-bridges|docker-overlay|forwarding.nft", left)


def close_ports(swarm: Swarm) -> None:
    """A script of the user sets the policy at each start of Docker, which no plan can see."""
    machines = swarm.machines
    machines.shell("node2", rf"printf '[Service]\nExecStartPost=iptables -P FORWARD DROP\n' >{OWN_UNIT}; systemctl daemon-reload")
    failed = swarm.play("site.yml", NFTABLES)
    assert failed.returncode and failed.shows("set the earlier values in engine_daemon"), failed.output
    assert machines.inspect("node", "node2")["Spec"]["Availability"] == "drain"
    assert machines.shell("node1", BACKEND).strip() == "iptables"
    swarm.play("site.yml", IPTABLES).succeeded()
    machines.shell("node2", f"rm {OWN_UNIT}; systemctl daemon-reload")
    swarm.judge("iptables", "iptables")


STEPS: tuple[Callable[[Swarm], None], ...] = (create, change, diagnose, flush, reboot, change_back, close_ports)
ALWAYS_SERVED = (change, change_back, close_ports)


def longest_silence(answers: Answers) -> float:
    """Return the longest time in which no node has answered."""
    requests = sorted(request for each in answers.requests.values() for request in each)
    moments = [requests[0][0], *(at for at, answered in requests if answered), requests[-1][0]]
    return max(later - earlier for earlier, later in itertools.pairwise(moments))


@pytest.fixture
def swarm(tmp_path: Path) -> Iterator[Swarm]:
    lab = [str(LAB), "--name", NAME]
    try:
        if not KEPT:
            run([*lab, "down"], timeout=300)
            run([*lab, "up", "--nodes", "2", "--timeout", "900"], timeout=1800)
        machines = Machines(NAME)
        if not machines.have_nf_tables():
            pytest.skip("the nodes need the kernel of `make lab-kernel`")
        yield Swarm(machines, Ansible(NAME, LOGS / "nftables"), tmp_path)
    finally:
        if not KEPT:
            run([*lab, "down"], timeout=300)


def test_a_swarm_in_use_changes_to_nftables_and_back(swarm: Swarm, figures: list[str]) -> None:
    chosen = os.environ.get("NFTABLES_STEPS", "").split()
    for step in (step for step in STEPS if not chosen or step.__name__ in chosen):
        if step is create:
            step(swarm)
            continue
        machines, began, folder = swarm.machines, time.monotonic(), swarm.folder / step.__name__
        folder.mkdir()
        with (
            captured(machines, folder / "wire.pcap") as capture,
            polled(machines, [MESH], timeout=5, interval=0.5) as answers,
            knocked(machines, swarm.targets(LIMITED), folder) as accepted,
        ):
            step(swarm)
        cleartext, silence = capture.count(CLEARTEXT), longest_silence(answers)
        lost = ", ".join(f"{sum(not answered for _at, answered in each)} of {len(each)}" for each in answers.requests.values())
        figures.append(
            f"{step.__name__}: {time.monotonic() - began:.0f} s; lost requests by node {lost}; no node answered for {silence:.1f} s; "
            f"{cleartext} packets in cleartext, {capture.count(ESP)} in ESP; {sum(map(len, accepted.values()))} connections past a limit"
        )
        moments = [moment for each in accepted.values() for moment in each]
        if moments:
            swarm.notes.append(f"a limit was open for {max(moments) - min(moments):.1f} s")
        figures += swarm.notes
        print(*figures[-1 - len(swarm.notes) :], sep="\n", flush=True)
        swarm.notes.clear()
        assert cleartext == 0 < capture.count(ESP)
        assert not moments or (step is flush and max(moments) - min(moments) < 5)
        assert step not in ALWAYS_SERVED or silence < SILENCE
