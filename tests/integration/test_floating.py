# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Floating addresses, as curl and `ip` see them. The tests build on each other."""

import json
import time
from collections.abc import Iterator

import pytest
from stories.machines import Machines, eventually, run
from stories.maintenance import PORT, create_single
from stories.packages import offer
from stories.playing import LOGS, Ansible, Run
from stories.watching import polled

MESH, AGENT, EDGE, USERS = "10.97.0.90", "10.97.0.91", "10.97.0.92", "10.97.0.93"
ADDRESSES = [MESH, {"address": AGENT, "service": "agent", "port": 9100}]
UNIT = "meshwork-swarm-floating"
DENY = "INPUT -p vrrp -j DROP"
USERS_KEEPALIVED = f"""vrrp_instance own {{
  interface eth0
  virtual_router_id 93
  virtual_ipaddress {{
    {USERS}/32
  }}
}}
"""


@pytest.fixture(scope="module")
def play(cluster: Machines) -> Ansible:
    return Ansible(cluster.name, LOGS / "floating")


@pytest.fixture(scope="module")
def swarm(cluster: Machines) -> Iterator[Machines]:
    """The firewalls of the users deny VRRP, so only our rule lets it pass."""
    offer(cluster, "keepalived")
    cluster.addresses.update({address: address for address in (MESH, AGENT, EDGE)})
    cluster.everywhere(f"iptables -A {DENY}")
    yield cluster
    cluster.everywhere(f"iptables -D {DENY}; systemctl stop keepalived; rm -f /etc/keepalived/keepalived.conf", check=False)
    for address in (MESH, AGENT, EDGE):
        del cluster.addresses[address]


def playbook(play: Ansible, name: str, *words: str, addresses: object = ADDRESSES) -> Run:
    return play.playbook(name, "-e", json.dumps({"swarm_floating_addresses": addresses}), *words, timeout=600)


def holders(swarm: Machines, address: str, nodes: list[str] | None = None) -> list[str]:
    return [node for node, shown in swarm.everywhere(f"ip -o address show to {address}", nodes).items() if shown]


def test_site_adds_the_addresses_beside_the_keepalived_of_a_user(swarm: Machines, play: Ansible) -> None:
    line = "apt-get install -y keepalived && cat >/etc/keepalived/keepalived.conf && systemctl start keepalived"
    swarm.shell(swarm.manager, line, stdin=USERS_KEEPALIVED, timeout=200)
    process = swarm.shell(swarm.manager, "systemctl show --property=MainPID keepalived")
    refused = playbook(play, "site.yml", "--tags", "floating", addresses=[{"address": MESH, "router_id": 93}, "10.98.0.1"]).refused()
    assert "of another keepalived has the router ID 93" in refused and "no interface has a subnet with this address" in refused
    assert holders(swarm, MESH) == []
    playbook(play, "site.yml").succeeded()
    assert len(holders(swarm, MESH)) == 1 and holders(swarm, AGENT) in [[worker] for worker in swarm.workers]
    assert swarm.curl(f"http://{MESH}:8080/") and swarm.curl(f"http://{AGENT}:9100/")
    assert playbook(play, "site.yml").succeeded().plan["changes"] == []
    assert swarm.shell(swarm.manager, "systemctl show --property=MainPID keepalived") == process
    assert holders(swarm, USERS) == [swarm.manager]
    assert set(swarm.everywhere_stripped("systemctl is-active keepalived || true", swarm.workers).values()) == {"inactive"}


@pytest.fixture
def single(swarm: Machines) -> Iterator[int]:
    """The port of a service with a health check. web has none, so its new task gets requests before it listens."""
    # without the floating addresses, of which one is not assigned yet
    create_single(Machines(swarm.name))
    yield PORT
    swarm.shell(swarm.manager, "docker service rm single")


def test_a_reboot_of_the_holder_loses_no_request(swarm: Machines, play: Ansible, single: int, figures: list[str]) -> None:
    with polled(swarm, [single], 8, 0.1, [MESH]) as mesh, polled(swarm, [9100], 8, 0.1, [AGENT]) as agent:
        swarm.shell(swarm.manager, f"systemctl restart {UNIT}")
        (holder,) = holders(swarm, MESH)
        assert holder != swarm.manager and holders(swarm, AGENT) == [holder]
        boot = swarm.shell(holder, "cat /proc/sys/kernel/random/boot_id")
        rebooted = playbook(play, "reboot.yml", "--limit", holder).succeeded()
    figures.append(
        f"reboot of the holder, {rebooted.seconds:.0f} s: {mesh.failed} of {mesh.total} and {agent.failed} of {agent.total} failed"
    )
    assert swarm.shell(holder, "cat /proc/sys/kernel/random/boot_id") != boot
    assert rebooted.shows(f"{holder}: floating address {MESH} moves to another host first")
    assert mesh.total > 100 and agent.total > 100
    requests = {**mesh.requests, **agent.requests}
    since_1970 = time.time() - time.monotonic()
    assert [(url, since_1970 + at) for url in requests for at, answered in requests[url] if not answered] == []


def test_an_address_moves_within_5_seconds_after_a_power_failure(swarm: Machines, figures: list[str]) -> None:
    (holder,) = holders(swarm, AGENT)
    request = ["ip", "netns", "exec", swarm.netns, "curl", "--silent", "--fail", "--connect-timeout", "0.2", f"http://{AGENT}:9100/"]
    task = swarm.curl(f"http://{AGENT}:9100/")
    answers = {True: [time.monotonic()], False: []}
    with polled(swarm, [9100], 1, 0.1, [AGENT]) as before:
        eventually(lambda: before.total - before.failed, bool, 30, "the holder answers")
        swarm.fault("kill", holder)
    try:
        while not answers[False] and time.monotonic() < answers[True][0] + 60:
            done = run(request, check=False)
            answers[done.stdout.strip() in ("", task)].append(time.monotonic())
        requests = before.requests[f"http://{AGENT}:9100/"]
        seconds = answers[False][0] - max(at for at, answered in requests if answered)
        figures.append(f"power failure of the holder: {seconds:.1f} s from its last answer to the first one of another node")
        others = [node for node in swarm.nodes if node != holder]
        assert 0 < seconds < 5 and len(holders(swarm, AGENT, others)) == len(holders(swarm, MESH, others)) == 1
    finally:
        swarm.fault("start", holder)
    eventually(swarm.serve_as_defined, bool, 180, "the node is back")
    assert holder not in holders(swarm, AGENT), "an address does not move back"


def test_doctor_finds_an_address_on_two_hosts_or_on_none(swarm: Machines, play: Ansible) -> None:
    deaf = next(node for node in swarm.nodes if node not in holders(swarm, MESH))
    swarm.shell(deaf, f"iptables -I {DENY}")
    # in the table filter, Docker has already changed the port
    swarm.everywhere("iptables -t mangle -I OUTPUT -p tcp --dport 9100 -j DROP")
    try:
        eventually(lambda: (len(holders(swarm, MESH)), holders(swarm, AGENT)), (2, []).__eq__, 30, "both faults show")
        found = playbook(play, "doctor.yml")
    finally:
        swarm.shell(deaf, f"iptables -D {DENY}")
        swarm.everywhere("iptables -t mangle -D OUTPUT -p tcp --dport 9100 -j DROP")
    assert found.returncode and found.shows("F130") and found.shows("F131") and found.shows("port 9100/tcp does not answer")
    eventually(lambda: (len(holders(swarm, MESH)), len(holders(swarm, AGENT))), (1, 1).__eq__, 30, "each address is on one host")


def test_an_address_leaves_a_broken_routing_mesh_and_a_drained_node(swarm: Machines, play: Ansible, figures: list[str]) -> None:
    (holder,) = holders(swarm, MESH)
    # from Engine 29.8 on, the ports of the routing mesh are in the chain DOCKER
    chain = "DOCKER-INGRESS" if swarm.shell(holder, "iptables -t nat -S DOCKER-INGRESS", check=False) else "DOCKER"
    # dockerd or docker-proxy then accepts the connections itself. The guard would take a bare RETURN for a rule of Docker
    swarm.shell(holder, f"iptables -t nat -I {chain} -p tcp -j RETURN")
    try:
        eventually(lambda: holders(swarm, MESH), lambda found: len(found) == 1 and holder not in found, 30, "the address has moved")
    finally:
        swarm.shell(holder, f"iptables -t nat -D {chain} -p tcp -j RETURN")
    (holder,) = holders(swarm, AGENT)
    drain = json.dumps({"swarm_availability": f"{{{{ 'drain' if inventory_hostname == '{holder}' else 'active' }}}}"})
    with polled(swarm, [9100], 8, 0.1, [AGENT]) as agent:
        playbook(play, "site.yml", "--tags", "nodes", "-e", drain).succeeded()
    playbook(play, "site.yml", "--tags", "nodes", "-e", "swarm_availability=active").succeeded()
    figures.append(f"drain of the holder: {agent.failed} of {agent.total} failed")
    assert agent.failed == 0 and holder not in holders(swarm, AGENT)


def test_an_empty_list_removes_everything(swarm: Machines, play: Ansible) -> None:
    playbook(play, "site.yml", addresses=[]).succeeded()
    assert holders(swarm, MESH) == holders(swarm, AGENT) == []
    left = "find /etc /run -maxdepth 4 -name '*swarm-floating*' -o -name 'keepalived-meshwork*'; iptables-save | grep 'floating\\|handover'"
    assert not any(swarm.everywhere(left, check=False).values())


def test_edge_hosts_outside_of_the_swarm_share_an_address(swarm: Machines, play: Ansible, figures: list[str]) -> None:
    only_edge = f"{{{{ ['{EDGE}'] if 'edge' in group_names else [] }}}}"
    words = ("-e", "swarm_group=swarm_managers", "-e", "edge_http_port=8000")
    play.environment["LAB_EDGE"] = ",".join(swarm.workers)
    swarm.everywhere("docker swarm leave --force", swarm.workers, check=False)
    swarm.shell(swarm.manager, f"docker node rm --force {' '.join(swarm.workers)}")
    try:
        playbook(play, "edge.yml", *words, addresses=only_edge).succeeded()
        (holder,) = holders(swarm, EDGE)
        swarm.shell(holder, "systemctl stop meshwork-swarm-edge")
        eventually(lambda: holders(swarm, EDGE), [node for node in swarm.workers if node != holder].__eq__, 10, "the address has moved")
        asked = run(["ip", "netns", "exec", swarm.netns, "curl", "--silent", "--include", "--max-time", "5", f"http://{EDGE}:8000/"])
        assert asked.stdout.startswith("HTTP/1.1")
        swarm.everywhere("systemctl stop meshwork-swarm-edge", swarm.workers)
        assert playbook(play, "doctor.yml", *words, addresses=only_edge).shows(f"floating address {EDGE}")
    finally:
        playbook(play, "edge.yml", *words, "-e", "edge_state=absent", addresses=only_edge).succeeded()
        del play.environment["LAB_EDGE"]
        play.playbook("site.yml").succeeded()
    assert holders(swarm, EDGE) == [] and not any(swarm.everywhere("ls /etc/meshwork-swarm-floating", check=False).values())
