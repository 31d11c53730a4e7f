# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Other tools reload and flush the firewall of all nodes, and no run follows. tcpdump and a client outside of the swarm judge.

The story has a lab of its own, GUARD_LAB_NAME or LAB_NAME-guard, which stays up with GUARD_LAB_KEEP=1. Its first node uses iptables-nft,
and its second one iptables-legacy. All networks are encrypted, so each VXLAN packet is cleartext. The tests run in their order.
Each backend and each kind of event is judged once. GUARD_ALL_EVENTS=1 adds other combinations.
"""

import json
import os
import re
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from functools import partial
from itertools import pairwise, product
from pathlib import Path

import pytest
from flushes.judge import stranger, user_faults
from flushes.steps import FLUSHES, USER_RULES
from stories import firewalld
from stories.machines import CHECKOUT, LAB, LAB_NAME, Machines, eventually, run
from stories.playing import LOGS, Ansible, Run
from stories.watching import Answers, knocked, polled
from stories.wire import ESP, VXLAN, captured

NAME = os.environ.get("GUARD_LAB_NAME") or f"{LAB_NAME}-guard"
ALL_EVENTS = bool(os.environ.get("GUARD_ALL_EVENTS"))
GUARD = "meshwork-swarm-guard"
WINDOW = 5
FULL_CHECK_SECONDS = 180
FULL_SIZE = "-M do -s 1396"
OPEN, OF_CONTAINER, LIMITED = 8081, 9101, (8080, 9100)
PORTS = ["8080:8080", f"{OPEN}:8080", {"target_port": 8080, "published_port": 9100, "mode": "host"}]
VARIABLES = {
    "swarm_ingress": {"subnet": "10.20.0.0/24", "encrypted": True},
    "swarm_networks": [{"name": "back", "subnet": "10.20.2.0/24", "encrypted": True}],
    "swarm_published": [{"port": port, "sources": ["198.51.100.0/24", "peers"]} for port in LIMITED],
    "swarm_services": [{"name": "web", "image": "meshwork-lab:1", "mode": "global", "networks": ["back"], "publish": PORTS}],
}
EXTRA = ("-e", json.dumps(VARIABLES))
FLUSH = "for p in iptables ip6tables; do for t in raw nat mangle filter; do $p -w -t $t -F; $p -w -t $t -X; done; done"
RULES_V4 = "*filter\n:INPUT ACCEPT [0:0]\n-A INPUT -p tcp --dport 3306 -j DROP\nCOMMIT\n"
CLOSED_HOST = """flush ruleset
table inet filter {
    chain input { type filter hook input priority 0; policy drop; iif lo accept; tcp dport 22 accept; ct state established accept; }
}
"""
MARKING_SCRIPT = "iptables -w -t mangle -F OUTPUT; iptables -w -t mangle -A OUTPUT -d {subnet} -j MARK --set-mark 2"
HOST_TABLE = "inet meshwork_encryption"
LOAD_TABLE = "nft -f /etc/meshwork-swarm/firewall/rules.nft"
MANGLE = "iptables -w -t mangle"
OVERRULING = {
    "MARK and ACCEPT": (
        f"{MANGLE} -N own && {MANGLE} -A own -j MARK --set-mark 5 && {MANGLE} -A own -j ACCEPT && {MANGLE} -I OUTPUT -j own",
        f"{MANGLE} -D OUTPUT -j own && {MANGLE} -F own && {MANGLE} -X own",
        True,
    ),
    "a mark of nftables": (
        "nft 'table ip own { chain out { type route hook output priority 0; meta mark set 6; }; }'",
        "nft delete table ip own",
        True,
    ),
    "a mark after that of the guard": (
        "nft 'table ip own { chain out { type route hook output priority 2000; meta mark set 6; }; }'",
        "nft delete table ip own",
        False,
    ),
}
"""How to add and remove rules that replace the mark of Docker, and whether the network still works with them."""
LOCKDOWN = "iptables -w -F INPUT; iptables -w -A INPUT -p tcp --dport 22 -j ACCEPT; iptables -w -A INPUT -j DROP"
DELETE_RULES = "sed s/^-A/-D/ | xargs -rL1 iptables -w -t mangle"
IN_EACH_NETWORK = "for network in $(find /run/docker/netns -name '*-*'); do nsenter --net=$network nft {}; done"
LOAD_SAVED_SETS = '#!/bin/sh\n[ "$1" != start ] || ipset -exist restore </etc/iptables/ipsets\n'
"""The package ipset-persistent does this at boot."""
BOOT_SCRIPT = """[Unit]
After=network.target
Wants=network.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -ec 'for t in nat mangle filter; do iptables -w -t $$t -F; done; iptables -w -X'
[Install]
WantedBy=multi-user.target
"""


@pytest.fixture(scope="module")
def machines() -> Iterator[Machines]:
    lab = [str(LAB), "--name", NAME]
    run([*lab, "up", "--nodes", "2"], timeout=1200)
    try:
        nodes = Machines(NAME)
        if not nodes.have_nf_tables():
            pytest.skip("the nodes need the kernel of `make lab-kernel`")
        if nodes.membership()[nodes.manager] != "active":
            run([*lab, "packages", "iptables-persistent"], timeout=600)
            install_tools(nodes)
            Ansible(NAME, LOGS / "guard" / "build").playbook("site.yml", *EXTRA).succeeded()
            nodes.everywhere(f"docker run -d --restart always -e DRAIN=0 -p {OF_CONTAINER}:8080 meshwork-lab:1")
            # Some tests block the peers, and so do firewalls while they load. On the lab, a node would then count as down.
            nodes.shell(nodes.manager, "docker swarm update --dispatcher-heartbeat 1m")
        yield nodes
    finally:
        if not os.environ.get("GUARD_LAB_KEEP"):
            run([*lab, "down"], timeout=300)


@pytest.fixture(scope="module")
def ansible(machines: Machines) -> Ansible:
    return Ansible(machines.name, LOGS / "guard")


def on_all_nodes(machines: Machines, line: str) -> None:
    """Run a slow command on all nodes at once."""
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda node: machines.shell(node, line, timeout=600), machines.nodes))


def install_tools(machines: Machines) -> None:
    install = "DEBIAN_FRONTEND=noninteractive apt-get install -qy iptables-persistent"
    on_all_nodes(machines, f"{install} && rm -f /etc/iptables/* && echo '{RULES_V4}' >/etc/iptables/rules.v4")
    switch = "for p in iptables ip6tables; do update-alternatives --set $p /usr/sbin/$p-legacy; done"
    machines.shell(machines.workers[0], f"nft flush ruleset; {switch}; systemctl restart docker", timeout=300)


def use_backend(machines: Machines, ansible: Ansible, backend: str, *more_peers: str) -> None:
    options = {"role": "manager", "peers": [*machines.addresses.values(), *more_peers], "encrypted": True, "confirm_within": 120}
    ansible.module("all", "firewall", {**options, "backend": backend, "start_firewalld": True}, timeout=400).succeeded()


def ping_commands(machines: Machines, service: str) -> list[str]:
    """For each network of a service, a ping from its task on the first node to that on the second."""
    tasks = []
    for node in machines.nodes:
        found = eventually(lambda node=node: machines.containers(service, node), bool, 240, f"a task of {service} on {node}")
        tasks.append(machines.inspect("container", found[0], node)["NetworkSettings"])
    commands = [f"nsenter --net={tasks[0]['SandboxKey']} ping -n {each['IPAddress']}" for each in tasks[1]["Networks"].values()]
    for command in commands:
        await_reply(machines, command)
    return commands


def await_reply(machines: Machines, ping: str) -> None:
    machines.shell(machines.manager, f"for i in $(seq 60); do {ping} -c 1 -W 1 && exit; sleep 1; done; false", timeout=300)


@contextmanager
def knocking(machines: Machines, folder: Path, ports: tuple[int, ...] = (2377, 7946, *LIMITED)) -> Iterator[dict[str, list[float]]]:
    """Try the closed ports from outside. After the block, the result has the times at which each one was open."""
    targets = [f"{address}:{port}" for address in machines.addresses.values() for port in ports]
    targets += [f"fd97::{int(address.rpartition('.')[2]):x}:7946" for address in machines.addresses.values()]
    with knocked(machines, targets, folder) as accepted:
        yield accepted


def longest_opening(times: list[float]) -> float:
    """A restart flushes twice, so a port can open twice."""
    longest, opened = 0.0, times[0]
    for previous, moment in pairwise(times):
        if moment - previous > 1:
            opened = moment
        longest = max(longest, moment - opened)
    return longest


def rules_of_docker(machines: Machines) -> dict[str, list[str]]:
    """Return the sorted rules of each node that name a chain or a bridge of Docker, each with its table.

    The chains of firewalld also name the bridges, but the guard restores only what Docker has written.
    """
    chains = "DOCKER.*|PREROUTING|INPUT|FORWARD|OUTPUT|POSTROUTING"
    pattern = f"/^-A.*(DOCKER|0xd0c4e3 -j|docker0|docker_gwbridge|br-)/ && $2 ~ /^({chains})$/"
    named = f"awk '/^[*]/ {{ table = $0 }} {pattern} {{ print p, table, $0 }}' p=$p"
    listed = machines.everywhere(f"for p in iptables ip6tables; do $p-save | {named}; done")
    return {node: sorted(text.splitlines()) for node, text in listed.items()}


def are_alive(answers: Answers, since: float) -> bool:
    """Whether each port has answered its last eight requests, all after this moment."""
    return all(moment > since and is_answered for requests in answers.requests.values() for moment, is_answered in requests[-8:])


class Judge:
    """Applies an event to all nodes, while tasks exchange packets and the client tries the ports."""

    def __init__(self, machines: Machines, folder: Path, figures: list[str]) -> None:
        self._machines, self._folder, self._figures = machines, folder, figures

    def survives(self, backend: str, *events: str, service: str = "web", lossless: bool = True) -> None:
        pings = ping_commands(self._machines, service)
        of_web = pings if service == "web" else ping_commands(self._machines, "web")
        to_outside = f"{of_web[0].rpartition(' ')[0]} {client_address(self._machines)} -i 0.1"
        # after a boot, Docker still writes the rules of its ports
        for address, port in product(self._machines.addresses.values(), (OPEN, OF_CONTAINER)):
            eventually(partial(self._machines.curl, f"http://{address}:{port}"), bool, 120, f"port {port} of {address}")
        for event in events:
            self._judge(f"{backend}, {event.replace(FLUSH, 'iptables -F')}", event, pings, to_outside, lossless)

    def _judge(self, name: str, event: str, pings: list[str], to_outside: str, lossless: bool) -> None:
        machines, logs = self._machines, [self._folder / f"ping{number}" for number in range(len(pings))]
        outgoing, before = self._folder / "outgoing", rules_of_docker(machines)
        with captured(machines, self._folder / "wire.pcap") as capture, knocking(machines, self._folder) as accepted, ExitStack() as stack:
            answers = stack.enter_context(polled(machines, [OPEN, OF_CONTAINER], timeout=1, interval=0.25))
            stack.enter_context(machines.following(machines.manager, to_outside, outgoing))
            for ping, log in zip(pings, logs, strict=True):
                stack.enter_context(machines.following(machines.manager, f"{ping} -i 0.1 {FULL_SIZE}", log))
            eventually(lambda: all("icmp_seq" in log.read_text() for log in (*logs, outgoing)), bool, 30, "the first replies")
            on_all_nodes(machines, event)
            ended = time.monotonic()
            time.sleep(WINDOW + 2)
            eventually(lambda: are_alive(answers, ended), bool, 120, f"{name}: the published ports answer again")
        replies = [{int(number) for number in re.findall(r"icmp_seq=(\d+) ttl", log.read_text())} for log in logs]
        lost = sum(max(numbers) - len(numbers) for numbers in replies)
        window = max(map(longest_opening, accepted.values()), default=0)
        esp, clear = capture.count(ESP), capture.count(VXLAN)
        returned = sorted(int(number) for number in re.findall(r"icmp_seq=(\d+) ttl", outgoing.read_text()))
        no_egress = max(later - earlier - 1 for earlier, later in pairwise(returned)) / 10
        times = f"ports open for {window:.1f} s, dead for {answers.longest:.1f} s, no egress for {no_egress:.1f} s"
        self._figures.append(f"{name}: {esp} ESP, {clear} cleartext, {lost} pings lost, {times}")
        # Docker writes its rules again through firewalld, whose speed depends on the load of the machine
        if not name.startswith("firewalld"):
            for url, requests in answers.requests.items():
                assert all(is_answered for moment, is_answered in requests if moment > ended + WINDOW), f"{name}: {url}"
        eventually(lambda: rules_of_docker(machines), before.__eq__, 120, f"{name}: the same rules of Docker, each once")
        for node, address in machines.addresses.items():
            assert client_address(machines) in str(machines.curl(f"http://{address}:{OF_CONTAINER}/cgi-bin/client")), f"{name}: {node}"
        machines.shell(machines.manager, f"{to_outside} -c 1 -W 3")
        assert (esp > 0, clear) == (True, 0), name
        assert [target for target, times in accepted.items() if times[-1] > ended + WINDOW] == [], name
        assert lost == 0 or not lossless, name
        peer = machines.addresses[machines.workers[0]]
        machines.shell(machines.manager, f"nc -z -w 5 {peer} 7946")
        for ping in pings:
            await_reply(machines, ping)
        for node, rules in machines.everywhere("iptables -w -S INPUT").items():
            assert rules.count("--pol none") >= len(pings), f"{name}: {node} accepts cleartext"


@pytest.fixture
def judge(machines: Machines, tmp_path: Path, figures: list[str]) -> Judge:
    return Judge(machines, tmp_path, figures)


def client_address(machines: Machines) -> str:
    """Return the address of the client outside of the swarm."""
    route = run(["ip", "-json", "-netns", machines.netns, "route", "get", machines.addresses[machines.manager]])
    return str(json.loads(route.stdout)[0]["prefsrc"])


def is_open(machines: Machines, node: str, port: int) -> bool:
    """Tell whether this client can connect."""
    connect = f"import socket; socket.create_connection(('{machines.addresses[node]}', {port}), 4)"
    return run(["ip", "netns", "exec", machines.netns, sys.executable, "-ISc", connect], check=False).returncode == 0


def worker_reaches_manager(machines: Machines) -> bool:
    return bool(machines.shell(machines.workers[0], f"nc -z -w 4 {machines.addresses[machines.manager]} 2377 && echo yes", check=False))


def await_journal(machines: Machines, node: str, text: str, since: str = "0") -> str:
    """Wait for a line of the guard, and return it. `since` is in seconds since the epoch."""
    read = f"journalctl --unit {GUARD} --output cat --since @{since}"
    journal = eventually(lambda: machines.shell(node, read), lambda lines: text in lines, 60, f"the line '{text}'")
    return next(line for line in journal.splitlines() if text in line)


def emergency_commands(heading: str, backend: str, address: str = "") -> str:
    """Return the commands for a backend from a section of the manual."""
    section = (CHECKOUT / "docs/diagnosis/emergencies.md").read_text().partition(f"### {heading}\n")[2].partition("\n### ")[0]
    commands = []
    for line in re.findall(r"(?m)^# (.*)", section):
        command, _sign, backends = line.partition(" # ")
        if not backends or backend in backends.split(", "):
            commands.append(command.strip().replace("192.0.2.50", address))
    assert commands, heading
    return " && ".join(commands)


def try_emergency_commands(machines: Machines, backend: str, remove_address: str) -> None:
    """Each command still has its effect after a check by the guard."""
    node, port = machines.manager, LIMITED[1]

    @contextmanager
    def following(heading: str, address: str = "") -> Iterator[None]:
        commands = emergency_commands(heading, backend, address)
        # a change of the lock file starts a check
        machines.shell(node, f"{commands} && touch /run/meshwork-swarm-firewall.lock".replace("8080", str(port)))
        time.sleep(WINDOW)
        yield
        undo = commands.replace(" -I ", " -D ").replace("8080", str(port)) if commands.startswith("iptables") else remove_address
        machines.shell(node, undo)

    with following("Isolate a node"):
        assert not worker_reaches_manager(machines)
        assert is_open(machines, node, 22)
    with following("Block a peer", machines.addresses[machines.workers[0]]):
        assert not worker_reaches_manager(machines)
    assert worker_reaches_manager(machines)
    assert not is_open(machines, node, 2377)
    with following("Admit an address", client_address(machines)):
        assert is_open(machines, node, 2377)
    assert not is_open(machines, node, port)
    with following("Open a limited port"):
        assert is_open(machines, node, port)
    assert not is_open(machines, node, port)


def count_packets(machines: Machines, folder: Path) -> tuple[int, int]:
    """Ping across an encrypted network, and return the numbers of encrypted and of cleartext packets."""
    found = machines.containers("web", machines.manager)[0], machines.containers("web", machines.workers[0])[0]
    sandbox = machines.inspect("container", found[0], machines.manager)["NetworkSettings"]["SandboxKey"]
    address = machines.inspect("container", found[1], machines.workers[0])["NetworkSettings"]["Networks"]["back"]["IPAddress"]
    with captured(machines, folder / "count.pcap") as capture:
        machines.shell(machines.manager, f"nsenter --net={sandbox} ping -n -c 5 -i 0.2 -W 1 {address}", check=False)
    return capture.count(ESP), capture.count(VXLAN)


@contextmanager
def pinging(machines: Machines, folder: Path) -> Iterator[None]:
    """Send ten packets a second across each encrypted network."""
    with ExitStack() as stack:
        for number, ping in enumerate(ping_commands(machines, "web")):
            log = folder / f"ping{number}"
            stack.enter_context(machines.following(machines.manager, f"{ping} -i 0.1", log))
            eventually(log.read_text, lambda text: "icmp_seq" in text, 60, "the first reply")
        yield


@pytest.mark.parametrize("name", OVERRULING)
def test_no_rule_of_an_administrator_causes_cleartext(machines: Machines, tmp_path: Path, figures: list[str], name: str) -> None:
    add, remove, still_works = OVERRULING[name]
    with pinging(machines, tmp_path), captured(machines, tmp_path / "wire.pcap") as capture:
        machines.shell(machines.manager, add)
        try:
            encrypted, _cleartext = count_packets(machines, tmp_path)
        finally:
            machines.shell(machines.manager, remove)
    figures.append(f"{name}: {encrypted} ESP, {capture.count(VXLAN)} cleartext")
    assert capture.count(VXLAN) == 0
    assert (encrypted > 0) == still_works


def test_a_flush_of_ipsec_is_an_outage_that_site_repairs(machines: Machines, ansible: Ansible, tmp_path: Path, figures: list[str]) -> None:
    """The unit of Libreswan runs these commands when it stops."""
    with captured(machines, tmp_path / "wire.pcap") as capture:
        with pinging(machines, tmp_path):
            on_all_nodes(machines, "ip xfrm policy flush; ip xfrm state flush")
            await_journal(machines, machines.manager, "the IPsec policies or states of Docker are missing")
        assert count_packets(machines, tmp_path) == (0, 0)
        dropped = sum(map(int, re.findall(r"packets (\d+)", machines.shell(machines.manager, f"nft list table {HOST_TABLE}"))))
        planned = ansible.playbook("site.yml", *EXTRA, timeout=900).succeeded().planned("firewall")
        ping_commands(machines, "web")
    figures.append(f"a flush of IPsec and its repair: {dropped} dropped, {capture.count(VXLAN)} cleartext")
    assert "has removed: IPsec" in str(planned)
    assert dropped > 0
    assert capture.count(VXLAN) == 0


def test_a_deploy_limits_a_port_before_it_opens(machines: Machines, ansible: Ansible, tmp_path: Path) -> None:
    def deploy(playbook: str, port: int, *arguments: str) -> Run:
        admin = {"name": "admin", "image": "meshwork-lab:1", "publish": [f"{port}:8080"]}
        limits = [*VARIABLES["swarm_published"], {"port": port, "sources": ["peers"]}]
        variables = {**VARIABLES, "swarm_services": [admin], "swarm_published": limits}
        return ansible.playbook(playbook, "-e", json.dumps(variables), *arguments)

    selected = ("-e", "service=admin")
    with knocking(machines, tmp_path, (9000, 9001)) as accepted:
        assert deploy("service.yml", 9000, *selected).succeeded().shows("limit 9000/tcp to peers")
        deploy("site.yml", 9001, "--tags", "firewall,services").succeeded()
        refused = deploy("rollback.yml", 9001, *selected)
    assert accepted == {}
    assert refused.returncode and refused.shows("from the limited port 9001/tcp to 9000/tcp")
    assert "dport 9000" not in str(machines.everywhere("iptables -w -t mangle -S"))
    machines.shell(machines.workers[0], f"curl -sf -m 10 http://{machines.addresses[machines.manager]}:9001")
    machines.shell(machines.manager, "docker service rm admin")


def test_the_mark_of_a_script_causes_no_lasting_cleartext(machines: Machines, tmp_path: Path, figures: list[str]) -> None:
    subnet = f"{machines.addresses[machines.manager]}/24"
    # an earlier repair can have left the same line
    began = machines.everywhere("date +%s")
    on_all_nodes(machines, MARKING_SCRIPT.format(subnet=subnet))
    for node in machines.nodes:
        await_journal(machines, node, "network back: restored the rule of Docker that encrypts", began[node].strip())
    on_all_nodes(machines, f"iptables -w -t mangle -A OUTPUT -d {subnet} -j MARK --set-mark 3")
    for node in machines.nodes:
        await_journal(machines, node, "network back: new position for the rule of Docker that encrypts")
    time.sleep(WINDOW)
    encrypted, cleartext = count_packets(machines, tmp_path)
    figures.append(f"after a script that marks: {encrypted} ESP, {cleartext} cleartext")
    assert encrypted >= 10
    assert cleartext == 0


def test_during_a_pause_the_role_sees_a_later_mark(machines: Machines, ansible: Ansible, tmp_path: Path) -> None:
    node, engines = machines.manager, machines.everywhere("cat /run/docker.pid")
    machines.shell(node, emergency_commands("Pause the guard", "iptables"))
    assert "meshwork_encryption" in machines.shell(node, IN_EACH_NETWORK.format("list tables"))
    machines.shell(node, "iptables -w -t mangle -A OUTPUT -p udp -j MARK --set-mark 4")
    assert count_packets(machines, tmp_path)[1] == 0
    machines.shell(node, f"nft delete table {HOST_TABLE}")
    assert count_packets(machines, tmp_path)[1] >= 5
    planned = ansible.playbook("site.yml", *EXTRA, "--tags", "firewall").succeeded().planned("firewall")
    assert "new position for the rule of Docker" in str(planned)
    assert count_packets(machines, tmp_path)[1] == 0
    assert machines.everywhere("cat /run/docker.pid") == engines
    machines.everywhere(f"for mark in 2 3 4; do iptables -w -t mangle -S OUTPUT | grep 0x$mark/ | {DELETE_RULES}; done")


def test_a_packet_without_a_policy_of_docker_is_dropped(machines: Machines, tmp_path: Path) -> None:
    """Docker removes the policy for a node that drops out of the gossip, and only then its forwarding entry."""
    node = machines.manager
    ends = f"src {machines.addresses[node]} dst {machines.addresses[machines.workers[0]]}"
    selector = f"{ends} proto udp dport 4789 dir out mark 0xd0c4e3"
    (key,) = re.findall(r"proto esp spi \w+ reqid \d+", machines.shell(node, f"ip xfrm policy get {selector}"))
    machines.shell(node, f"ip xfrm policy delete {selector}")
    try:
        assert count_packets(machines, tmp_path)[1] == 0
    finally:
        machines.shell(node, f"ip xfrm policy add {selector} tmpl {ends} {key} mode transport")
    assert count_packets(machines, tmp_path)[0] > 0


def test_the_commands_for_emergencies_with_iptables(machines: Machines) -> None:
    try_emergency_commands(machines, "iptables", f"ipset del meshwork-swarm-4 {client_address(machines)}")


def test_the_journal_explains_why_a_lockdown_does_not_last(machines: Machines) -> None:
    node, peer = machines.manager, machines.addresses[machines.workers[0]]
    machines.shell(node, f"{LOCKDOWN}; ipset del meshwork-swarm-4 {peer}")
    try:
        assert f"systemctl stop {GUARD}" in await_journal(machines, node, f"admitted {peer} again")
        assert f"systemctl disable --now {GUARD}" in await_journal(machines, node, "admits the peers above a rule that drops everything")
    finally:
        machines.shell(node, "iptables -w -D INPUT -j DROP")


def test_the_idle_guard_needs_less_than_one_percent_of_a_core(machines: Machines, figures: list[str]) -> None:
    """One complete check counts for its interval. A change of the lock file starts one."""
    read = f"systemctl show {GUARD} --property CPUUsageNSec --value"
    check, idle = f"touch /run/meshwork-swarm-firewall.lock; sleep {WINDOW}", 45
    percents = []
    for text in machines.everywhere(f"sleep {WINDOW}; {check}; {read}; sleep {idle}; {read}; {check}; {read}").values():
        began, before_check, after_check = (int(used) / 1e9 for used in text.split())
        used = (before_check - began) / idle * (FULL_CHECK_SECONDS - WINDOW) + after_check - before_check
        percents.append(100 * used / FULL_CHECK_SECONDS)
    figures.append(f"the idle guard: {' and '.join(f'{percent:.2f}' for percent in percents)} % of a core")
    assert max(percents) < 1


def test_a_later_network_is_covered_and_a_plain_one_with_its_vni_is_not(machines: Machines, judge: Judge, tmp_path: Path) -> None:
    create = "docker network create -d overlay -o com.docker.network.driver.overlay.vxlanid_list=5000"
    start = "docker service create -d --name later --mode global --no-resolve-image -e DRAIN=0 --network later meshwork-lab:1"

    def remove() -> None:
        machines.shell(machines.manager, "docker service rm later; until docker network rm later; do sleep 1; done")
        eventually(lambda: any(machines.everywhere("docker network ls -qf name=later").values()), lambda left: not left, 90, "the removal")

    machines.shell(machines.manager, f"{create} -o encrypted later && {start}")
    judge.survives("a network of the docker CLI", "iptables -w -t mangle -F", service="later")
    remove()
    machines.shell(machines.manager, f"{create} later && {start}")
    (ping,) = ping_commands(machines, "later")
    with captured(machines, tmp_path / "plain.pcap") as capture:
        assert " 0% packet loss" in machines.shell(machines.manager, f"{ping} -c 5")
    assert capture.count(f"{VXLAN} and udp[39] = 1") >= 10, "ICMP inside of VXLAN"
    remove()


def test_a_guard_without_the_namespace_of_a_network_says_so(machines: Machines, ansible: Ansible, tmp_path: Path) -> None:
    """A process keeps the namespace alive without a mount, so its traffic works."""
    node, engines = machines.workers[0], machines.everywhere("cat /run/docker.pid")
    path = machines.shell(node, f"find /run/docker/netns -name '*-{machines.inspect('network', 'back')['Id'][:10]}*'").strip()
    machines.shell(node, f"systemd-run --unit holder --service-type exec --property NetworkNamespacePath={path} sleep infinity")
    held = "/proc/$(systemctl show holder --property MainPID --value)/ns/net"
    named = "no table for the encrypted network back"
    try:
        machines.shell(node, f"umount -l {path} && rm {path} && nsenter --net={held} nft delete table bridge meshwork_encryption")
        await_journal(machines, node, named)
        machines.shell(node, f"{MANGLE} -F OUTPUT")
        eventually(lambda: machines.shell(node, f"{MANGLE} -S OUTPUT").count("--bytecode"), lambda rules: rules == 2, 60, "both rules")
        assert count_packets(machines, tmp_path)[1] == 0
        verify = ansible.playbook("verify.yml", *EXTRA)
        assert verify.returncode and verify.shows(named) and not verify.shows("unknown VTEP")
        doctor = ansible.playbook("doctor.yml", *EXTRA, "-e", "doctor_watch_seconds=0")
        assert doctor.shows(named) and not doctor.shows("F105")
    finally:
        machines.shell(node, f"touch {path} && mount --bind {held} {path} && systemctl stop holder")
    eventually(lambda: machines.shell(node, f"nsenter --net={path} nft list tables"), lambda found: "meshwork" in found, 60, "the table")
    assert machines.everywhere("cat /run/docker.pid") == engines


@contextmanager
def as_neighbor(machines: Machines, node: str) -> Iterator[dict[str, str]]:
    """Give the client routes to a task and to a container on a local network, and return their addresses."""
    options = "-o com.docker.network.bridge.gateway_mode_ipv4=nat-unprotected" * has_gateway_modes(machines)
    create = f"docker network create --ipv6 --subnet fd18::/64 --subnet 192.168.18.0/24 {options} own"
    ports = "-p 9102:8080 -p 127.0.0.1:9103:8080 -p 9104:53/udp"
    start = f"docker run -d --name own --network own --ip 192.168.18.2 --ip6 fd18::2 {ports} -e DRAIN=0 meshwork-lab:1"
    machines.shell(node, f"{create} && {start}")
    endpoints = machines.inspect("network", "docker_gwbridge", node)["Containers"]
    task = machines.inspect("container", machines.containers("web", node)[0], node)["Id"]
    addresses = {"task": endpoints[task]["IPv4Address"].partition("/")[0], "unprotected": "192.168.18.2", "IPv6": "fd18::2"}
    in_ipv6 = f"fd97::{int(machines.addresses[node].rpartition('.')[2]):x}"
    try:
        with ExitStack() as stack:
            for address in addresses.values():
                route = ["ip", "-netns", machines.netns, "route"]
                run([*route, "add", address, "via", in_ipv6 if ":" in address else machines.addresses[node]])
                stack.callback(run, [*route, "delete", address])
            yield addresses
    finally:
        machines.shell(node, "docker rm -f own && docker network rm own", check=False)


def has_gateway_modes(machines: Machines) -> bool:
    return int(machines.engine_versions()[0].partition(".")[0]) >= 28


def test_a_neighbor_reaches_after_a_flush_what_it_reached_before(machines: Machines, tmp_path: Path, figures: list[str]) -> None:
    """A pause of the guard is the control."""
    flush = f"nft flush ruleset; {FLUSH}; iptables -w -P FORWARD ACCEPT; ip6tables -w -P FORWARD ACCEPT"

    def reached(addresses: dict[str, str]) -> set[str]:
        urls = [f"--globoff http://{f'[{address}]' if ':' in address else address}:8080" for address in addresses.values()]
        with ThreadPoolExecutor() as pool:
            return {name for name, answer in zip(addresses, pool.map(machines.curl, urls), strict=True) if answer}

    node = machines.manager
    with as_neighbor(machines, node) as addresses:
        before, rules = reached(addresses), rules_of_docker(machines)
        assert before == {"unprotected"} if has_gateway_modes(machines) else "task" not in before
        with knocked(machines, [f"{addresses[name]}:8080" for name in addresses if name not in before], tmp_path) as accepted:
            machines.shell(node, flush)
            ended = time.monotonic()
            time.sleep(WINDOW + 2)
        figures.append(f"a neighbor of {node} after a flush: open for {max(map(longest_opening, accepted.values()), default=0):.1f} s")
        assert [target for target, times in accepted.items() if times[-1] > ended + WINDOW] == []
        assert (reached(addresses), rules_of_docker(machines)) == (before, rules)
        await_journal(machines, node, "restored the rules of Docker for 9102/tcp")
        machines.shell(node, f"systemctl stop {GUARD}; {flush}")
        assert reached(addresses) == set(addresses)
        machines.shell(node, f"systemctl start {GUARD}")
        eventually(lambda: reached(addresses), before.__eq__, 60, "the same rules after the pause")


def flush_all_tables(machines: Machines) -> None:
    """Flush each node with its usual tool, and wait until the guard has restored the rules of Docker."""
    before = rules_of_docker(machines)
    on_all_nodes(machines, FLUSHES["all tables"])
    eventually(lambda: rules_of_docker(machines), before.__eq__, 60, "the same rules")


def test_each_client_gets_after_a_flush_what_docker_user_gave_it_before(machines: Machines, ansible: Ansible) -> None:
    """test_flushes.py draws the other rules."""
    rules = USER_RULES["one public port"]

    def faults() -> list[str]:
        return [f"{node}: {fault}" for node in machines.nodes for fault in user_faults(machines, node, [OF_CONTAINER], rules)]

    try:
        with stranger(machines):
            on_all_nodes(machines, f"{rules.command}; sleep {WINDOW}")
            assert faults() == []
            flush_all_tables(machines)
            time.sleep(WINDOW)
            assert faults() == []
        ansible.playbook("site.yml", *EXTRA, "--tags", "firewall").succeeded()
    finally:
        machines.everywhere(USER_RULES["no rule"].command)


@pytest.mark.parametrize(
    "event", ["systemctl restart nftables", "nft flush ruleset", f"set -e; {FLUSH}"], ids=["restart", "flush", "script"]
)
def test_an_idle_node_with_nf_tables_closes_its_ports_within_half_a_second(
    machines: Machines, tmp_path: Path, figures: list[str], event: str
) -> None:
    time.sleep(WINDOW)
    with knocking(machines, tmp_path) as accepted:
        machines.shell(machines.manager, event)
        time.sleep(WINDOW + 2)
    window = max(map(longest_opening, accepted.values()), default=0)
    figures.append(f"{event.replace(FLUSH, 'iptables -F')} on an idle node: ports open for {window:.2f} s")
    assert window < 0.5
    assert "meshwork_closing" not in machines.shell(machines.manager, "nft list tables")


def test_events_with_iptables(machines: Machines, judge: Judge) -> None:
    engines = machines.everywhere("cat /run/docker.pid")
    others = ("systemctl reload nftables", "netfilter-persistent reload") if ALL_EVENTS else ()
    judge.survives("iptables", "systemctl restart nftables", FLUSH, "systemctl restart netfilter-persistent", *others)
    judge.survives("iptables", "ipset flush", lossless=False)
    assert machines.everywhere("cat /run/docker.pid") == engines
    machines.everywhere("iptables -w -C INPUT -p tcp --dport 3306 -j DROP")
    for journal in machines.everywhere(f"journalctl --unit {GUARD} --priority warning").values():
        assert "restored the rules of the swarm" in journal
        assert "network back: restored the rule of Docker" in journal


def test_a_saved_set_does_not_admit_a_removed_peer(machines: Machines, ansible: Ansible) -> None:
    """The saved set stays for the boot in the next test, whose client has this address."""
    node = machines.manager
    plugin = "/usr/share/netfilter-persistent/plugins.d/10-ipset"
    machines.shell(node, f"cat >{plugin} && chmod +x {plugin}", stdin=LOAD_SAVED_SETS)
    use_backend(machines, ansible, "iptables", client_address(machines))
    assert is_open(machines, node, 2377)
    machines.shell(node, "ipset save >/etc/iptables/ipsets")
    use_backend(machines, ansible, "iptables")
    machines.shell(node, "ipset -exist restore </etc/iptables/ipsets")
    await_journal(machines, node, f"removed {client_address(machines)}, which the role firewall had removed")
    assert not is_open(machines, node, 2377)


def test_a_script_flushes_at_boot(machines: Machines, judge: Judge) -> None:
    for node in machines.nodes:
        machines.shell(node, "cat >/etc/systemd/system/firewall.service && systemctl enable firewall && sync", stdin=BOOT_SCRIPT)
    machines.fault("kill", *machines.nodes)
    machines.fault("start", *machines.nodes)
    judge.survives("after a boot", "systemctl is-active firewall")


def test_events_with_nftables(machines: Machines, ansible: Ansible, judge: Judge) -> None:
    for node in machines.nodes:
        machines.shell(node, "cat >/etc/nftables.conf && systemctl restart nftables", stdin=CLOSED_HOST)
    use_backend(machines, ansible, "nftables")
    others = ("systemctl restart nftables", "nft -f /etc/nftables.conf") if ALL_EVENTS else ()
    # the chain of the administrator drops the packets of peers until it has our rule again
    judge.survives("nftables", "systemctl reload nftables", *others, lossless=False)
    judge.survives("nftables", "nft flush ruleset")


def test_a_large_list_of_bans_costs_the_guard_nothing(machines: Machines, figures: list[str]) -> None:
    """As with CrowdSec, the list has 30,000 addresses and gets another one each second."""
    node, used = machines.manager, f"systemctl show {GUARD} --property CPUUsageNSec --value"
    lines = ["table ip crowdsec { set bans { type ipv4_addr; flags timeout; }; }"]
    for block in range(120):
        addresses = ", ".join(f"100.64.{block}.{number} timeout 7d" for number in range(250))
        lines.append(f"add element ip crowdsec bans {{ {addresses} }}")
    machines.shell(node, "nft -f -", stdin="\n".join(lines), timeout=300)
    time.sleep(2 * WINDOW)
    began, before = time.monotonic(), int(machines.shell(node, used))
    machines.shell(node, 'for i in $(seq 30); do nft add element ip crowdsec bans "{ 203.0.113.$i }"; sleep 1; done', timeout=300)
    percent = (int(machines.shell(node, used)) - before) / 1e7 / (time.monotonic() - began)
    figures.append(f"the guard beside 30,000 addresses and one ban a second: {percent:.2f} % of a core")
    assert percent < 5
    machines.shell(node, "nft delete table inet meshwork_swarm")
    eventually(lambda: is_open(machines, node, 2377), lambda opened: not opened, 60, "the repair")
    machines.shell(node, "nft delete table ip crowdsec")


def test_without_the_guard_the_doctor_reports_a_flush_and_the_role_repairs_it(machines: Machines, ansible: Ansible, tmp_path: Path) -> None:
    """This is also the control: without the guard, the capture shows cleartext, and the client finds open ports."""
    ping = ping_commands(machines, "web")[0]
    machines.everywhere(f"systemctl disable --now {GUARD}; nft flush ruleset; iptables -w -t mangle -F; iptables -w -F INPUT")
    with captured(machines, tmp_path / "wire.pcap") as capture, knocking(machines, tmp_path) as accepted:
        machines.shell(machines.manager, f"{ping} -c 3")
    assert capture.count(VXLAN) >= 6
    assert {int(target.rpartition(":")[2]) for target in accepted} == {2377, 7946, *LIMITED}
    assert any(target.startswith("fd97") for target in accepted)
    doctor = ansible.playbook("doctor.yml", *EXTRA, "-e", "doctor_watch_seconds=0")
    assert doctor.returncode and doctor.shows("F190") and doctor.shows("cleartext")

    play = {"hosts": "swarm", "become": True, "gather_facts": False, "tasks": [{"import_role": {"name": "meshwork.swarm.firewall"}}]}
    (tmp_path / "own.yml").write_text(json.dumps([play]))
    own = os.path.relpath(tmp_path / "own.yml", CHECKOUT / "playbooks")
    ansible.playbook(own, *EXTRA, "-e", "maintenance_allow_interruption=true", timeout=900).succeeded()
    machines.everywhere(f"systemctl is-active {GUARD}")
    for address in machines.addresses.values():
        eventually(lambda address=address: machines.curl(f"http://{address}:{OPEN}"), bool, 120, "the mesh answers again")


def test_the_commands_for_emergencies_with_nftables(machines: Machines) -> None:
    try_emergency_commands(machines, "nftables", LOAD_TABLE)


def test_events_with_firewalld(machines: Machines, ansible: Ansible, judge: Judge) -> None:
    machines.shell(machines.workers[0], firewalld.USE_IPTABLES)
    machines.everywhere(firewalld.WITHOUT_POLKIT)
    use_backend(machines, ansible, "firewalld")
    on_all_nodes(machines, "systemctl restart docker")
    ping_commands(machines, "web")
    remove_entry = f"firewall-cmd --ipset=meshwork-swarm-4 --remove-entry={client_address(machines)}"
    try_emergency_commands(machines, "firewalld", f"{remove_entry}; {LOAD_TABLE}")
    # firewalld itself drops packets while it loads its rules
    events = (firewalld.RELOAD, f"systemctl restart firewalld && {firewalld.LOADED}")
    judge.survives("firewalld", *events, lossless=False)
    assert "MESHWORK-GUARD" not in str(machines.everywhere("iptables-save"))
    judge.survives("firewalld", f"nft flush ruleset; {FLUSH}", "systemctl disable --now firewalld", lossless=False)


def test_the_guard_undoes_neither_a_rollback_nor_a_removal(machines: Machines, ansible: Ansible) -> None:
    use_backend(machines, ansible, "iptables")
    # nothing confirms a task with async
    limit = {"role": "manager", "peers": list(machines.addresses.values()), "published": [{"port": 7777, "sources": []}]}
    ansible.module(machines.manager, "firewall", {**limit, "encrypted": True, "confirm_within": 10}, "-B", "120", "-P", "0")
    eventually(lambda: machines.shell(machines.manager, "iptables-save"), lambda rules: "dport 7777" in rules, 60, "the change")
    eventually(lambda: machines.shell(machines.manager, "iptables-save"), lambda rules: "dport 7777" not in rules, 60, "the rollback")
    time.sleep(WINDOW + 2)
    assert "dport 7777" not in machines.shell(machines.manager, "iptables-save")

    ansible.module("all", "firewall", {"state": "absent", "backend": "iptables"}).succeeded()
    tables = "nft list tables; " + IN_EACH_NETWORK.format("list tables")
    left = machines.everywhere(f"iptables-save; {tables}; ls /usr/local/lib/meshwork-swarm; systemctl is-active {GUARD}", check=False)
    assert all("meshwork" not in text.lower() and text.endswith("inactive\n") for text in left.values()), left
