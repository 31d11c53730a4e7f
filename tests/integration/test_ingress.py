# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ingress network is replaced while services publish ports: by the role without a gap, and by the module alone. Also after a kill."""

import json
import shlex
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from stories.datagrams import Datagrams, echoed
from stories.machines import Machines, eventually
from stories.missed_stops import MissedStops
from stories.packages import offer
from stories.playing import Ansible, Run
from stories.watching import Answers, polled

IMAGE = "meshwork-lab:1"
PORTS = {"story-web": 8085, "story-agent": 8086}
SUSPENDED_PORTS = "io.meshwork.swarm.suspended-ports"
WAIT = 400

# Kills the module on its node at a moment of the replacement. Arguments: the moment, and the IDs of the networks before the run
KILLER = r"""
import os, signal, sys, time
import docker
client = docker.APIClient(version="auto")
moment, old = sys.argv[1], set(sys.argv[2:])
def suspended():
    return [each["Spec"]["Name"] for each in client.services() if "io.meshwork.swarm.suspended-ports" in each["Spec"].get("Labels", {})]
def reached():
    existing = {each["Id"] for each in client.networks() if each.get("Ingress")}
    return suspended() and {"suspended": True, "removed": not existing & old, "created": bool(existing - old)}[moment]
until = time.time() + 500
while not reached():
    if time.time() > until:
        sys.exit("timed out waiting for the moment: " + moment)
    time.sleep(0.1)
killed = []
for pid in filter(str.isdigit, os.listdir("/proc")):
    try:
        words = open(f"/proc/{pid}/cmdline").read()
    except OSError:
        continue
    if "AnsiballZ_ingress_network" in words:
        os.kill(int(pid), signal.SIGKILL)
        killed.append(pid)
print("killed", len(killed))
"""


# Answers each datagram, also for six seconds after SIGTERM. The image of the lab has no such program, so it runs the Python of the node
ECHO = """
import signal, socket
ending = []
signal.signal(signal.SIGTERM, lambda *_: (ending.append(b"ending"), signal.alarm(6)))
signal.signal(signal.SIGALRM, lambda *_: exit())
server = socket.socket(type=socket.SOCK_DGRAM)
server.bind(("", 7))
open("/ready", "w")
while True:
    text, client = server.recvfrom(100)
    server.sendto(text + b"".join(ending), client)
"""
TCP, UDP = 8088, 8007
# For each network that a node joins, Engines before 28 delete their jump and insert it again, and drop what arrives in between
SECOND_JUMP = "FORWARD -m comment --comment story -j DOCKER-INGRESS"
UNPACKED = "/var/tmp/story-nftables"
OF_INVENTORY = "10.20.0.0/24"
# The last line finds addresses of the temporary networks, which are at the end of the default address pool
LEFT = """
{ iptables-save; nft list tables 2>/dev/null; } | grep -i -e bypass -e meshwork-ingress
{ docker ps --all; docker image ls --all; docker network ls; systemctl list-units --all; } | grep -e bypass -e '<none>'
links=$(ip -o link show master docker_gwbridge | wc -l)
[ $links = $(docker network inspect docker_gwbridge --format '{{len .Containers}}') ] || echo "$links links on docker_gwbridge"
for each in /var/run/docker/netns/*; do nsenter --net=$each ip -o address 2>/dev/null; done | grep ' 10.30.255.'
"""


@pytest.fixture(scope="module")
def echo(cluster: Machines, ansible: Ansible) -> Iterator[Machines]:
    """A TCP port of a service on an attachable network, and a UDP port of one without a network.

    Both can update without lost requests. web cannot: it has no health check, so its new tasks get requests before they listen.
    story-echo has two tasks: in any update, a busy node can hear of the end of the old task before it hears of the new one.
    """
    # as Docker's packages of Engine 29 do
    offer(cluster, "nftables")
    cluster.everywhere(f"mkdir -p {UNPACKED}; cd {UNPACKED}; apt-get -qq update; apt-get -qq download nftables; dpkg -x nftables_*.deb .")
    cluster.everywhere(f"ln -sf {UNPACKED}/usr/sbin/nft /usr/local/sbin/nft; nft --version")
    mounts = " ".join(f"--mount type=bind,src={folder},dst={folder},ro" for folder in ("/usr", "/lib", "/lib64"))
    create = (
        "docker service create --quiet --no-resolve-image --update-order start-first --update-monitor 1s"
        " --health-interval 5s --health-start-period 60s"
    )
    cluster.shell(
        cluster.manager,
        f"{create} --name story-shop --publish {TCP}:8080 --network front --env DRAIN=6"
        f" --health-cmd 'wget -q -O /dev/null http://127.0.0.1:8080/' {IMAGE} &&"
        f"{create} --name story-echo --replicas 2 --publish {UDP}:7/udp {mounts} --health-cmd 'test -e /ready'"
        f" --entrypoint /usr/bin/python3 {IMAGE} -c {shlex.quote(ECHO)}",
        timeout=600,
    )
    # Engine 29.8 has no such chain, and does not need the jump
    cluster.everywhere(f"iptables -A {SECOND_JUMP}", check=False)
    yield cluster
    cluster.everywhere(f"iptables -D {SECOND_JUMP}; rm -r /usr/local/sbin/nft {UNPACKED}", check=False)
    cluster.shell(cluster.manager, "docker service rm story-shop story-echo")
    if ingress_subnet(cluster) != OF_INVENTORY:
        replace_by_role(ansible, OF_INVENTORY, ingress_bypass=False).succeeded()


def ingress_subnet(cluster: Machines) -> str:
    shown = "{{range .IPAM.Config}}{{.Subnet}}{{end}}"
    return cluster.shell(cluster.manager, f"docker network inspect ingress --format '{shown}'", check=False).strip()


def is_suspended(cluster: Machines) -> bool:
    return SUSPENDED_PORTS in cluster.inspect("service", "story-shop")["Spec"]["Labels"]


def replace_by_role(ansible: Ansible, subnet: str, kill_when: Any = None, **more: Any) -> Run:
    variables = {"swarm_ingress": {"subnet": subnet}, "ingress_replace": "in_use", "ingress_wait_timeout": WAIT, **more}
    return ansible.playbook("site.yml", "--tags", "ingress", "-e", json.dumps(variables), kill_when=kill_when, timeout=1200)


def other_subnet(cluster: Machines) -> str:
    return "10.20.9.0/24" if ingress_subnet(cluster) == OF_INVENTORY else OF_INVENTORY


@pytest.fixture
def published(cluster: Machines, ansible: Ansible) -> Iterator[Machines]:
    """A replicated and a global service that publish ports, created with the docker CLI and with many options."""
    cluster.shell(
        cluster.manager,
        f"docker service create --detach --no-resolve-image --name story-web --replicas 2 --publish {PORTS['story-web']}:8080"
        " --label team=blue --container-label tier=1 --env COLOUR=blue --update-parallelism 2 --update-delay 1s --stop-grace-period 7s"
        f" --publish mode=host,target=8081,published=8087 {IMAGE} /serve;"
        f"docker service create --detach --no-resolve-image --name story-agent --mode global --publish {PORTS['story-agent']}:8080"
        f" --update-parallelism 0 --limit-memory 64M {IMAGE} /serve",
    )
    before = cluster.inspect("network", "ingress")["IPAM"]["Config"][0]["Subnet"]
    reachable(cluster)
    yield cluster
    cluster.shell(cluster.manager, f"docker service rm {' '.join(PORTS)}", timeout=120)
    options = {"subnets": [{"subnet": before}], "replace": "in_use", "wait_timeout": WAIT}
    ansible.module(cluster.manager, "ingress_network", options, timeout=900).succeeded()


def reachable(cluster: Machines) -> None:
    """Wait until all published ports answer on all nodes."""
    urls = [f"http://{address}:{port}/" for address in cluster.addresses.values() for port in PORTS.values()]
    eventually(lambda: [url for url in urls if cluster.curl(url) is None], lambda silent: not silent, 240, "every port answers everywhere")


def settings(cluster: Machines) -> dict[str, Any]:
    """The services as docker inspects them, without the values that every update changes."""
    found = {name: cluster.inspect("service", name) for name in PORTS}
    volatile = ("Version", "UpdatedAt", "PreviousSpec", "UpdateStatus", "Endpoint")
    return {
        name: {**{key: value for key, value in each.items() if key not in volatile}, "Ports": each["Endpoint"]["Ports"]}
        for name, each in found.items()
    }


def configure(cluster: Machines, ansible: Ansible, options: dict[str, Any], *arguments: str) -> Run:
    return ansible.module(cluster.manager, "ingress_network", {**options, "wait_timeout": WAIT}, *arguments, timeout=1200)


def test_the_module_replaces_the_network_and_completes_a_killed_replacement(
    published: Machines, ansible: Ansible, figures: list[str]
) -> None:
    """The killed replacement returns to the subnet of the inventory."""
    requested = {"subnets": [{"subnet": "10.20.8.0/24", "gateway": "10.20.8.9"}], "mtu": 1400, "labels": {"team": "green"}}
    before, old = settings(published), published.inspect("network", "ingress")["Id"]

    with polled(published, PORTS.values()) as answers:
        run = configure(published, ansible, {**requested, "replace": "in_use"}).succeeded()
        reachable(published)
    assert settings(published) == before
    created = published.inspect("network", "ingress")
    assert created["Id"] != old and created["Ingress"] is True
    assert created["IPAM"]["Config"] == [{"Subnet": "10.20.8.0/24", "Gateway": "10.20.8.9"}]
    assert created["Options"]["com.docker.network.driver.mtu"] == "1450"
    # `docker network inspect` shows the copy of the node, which has no labels. The list has the network of the swarm.
    assert published.shell(published.manager, "docker network ls --quiet --filter label=team=green").strip()
    everywhere = published.everywhere_stripped("docker network inspect ingress --format '{{.Id}}'")
    assert set(everywhere.values()) == {created["Id"]}, "every node has removed the old network"
    downtime = run.only.values["downtime_seconds"]
    assert 0 < answers.longest <= downtime + 5
    figures.append(
        f"ingress network replaced: published ports off for {downtime:g} s according to the swarm, {answers.longest:.1f} s by curl"
        f" ({answers.total} requests on {len(published.nodes)} nodes)"
    )
    assert not configure(published, ansible, requested).succeeded().only.changed

    first = {"subnets": [{"subnet": "10.20.6.0/24"}], "replace": "in_use"}
    # in the meantime, the user requests another subnet, and no longer allows the replacement: no service publishes ports now
    second = {"subnets": [{"subnet": OF_INVENTORY}]}
    for moment, options in (("suspended", first), ("removed", first), ("created", second)):
        killed(published, ansible, options, moment)
        labels = {name: published.inspect("service", name)["Spec"]["Labels"] for name in PORTS}
        assert any(SUSPENDED_PORTS in each for each in labels.values()), f"killed too late: {moment}"

    run = configure(published, ansible, second).succeeded()
    assert run.only.changed and run.only.values["downtime_seconds"] > 0
    reachable(published)
    assert settings(published) == before
    assert [each["Subnet"] for each in published.inspect("network", "ingress")["IPAM"]["Config"]] == [OF_INVENTORY]


def killed(cluster: Machines, ansible: Ansible, options: dict[str, Any], moment: str) -> None:
    """Run the module, and kill it at this moment of the replacement."""
    # read for each run: on a busy machine, the previous run can have created a network before it was killed
    old = cluster.shell(cluster.manager, "docker network ls --quiet --no-trunc").split()
    # without pipelining, the module is a file, and its process can be found by the name
    with ThreadPoolExecutor(1) as pool:
        line = f"cat > /tmp/killer.py && python3 /tmp/killer.py {moment} {' '.join(old)}"
        killer = pool.submit(cluster.shell, cluster.manager, line, stdin=KILLER, timeout=600)
        run = configure(cluster, ansible, options, "-e", "ansible_pipelining=false")
        assert int(killer.result().split()[-1]) > 0, "nothing was killed"
    assert run.returncode != 0


def test_suspended_ports_are_restored_without_swarm_ingress(published: Machines, ansible: Ansible) -> None:
    """A service after an interrupted run, and an inventory in which `swarm_ingress` was removed since."""
    before = settings(published)
    endpoint = published.shell(published.manager, "docker service inspect story-agent --format '{{json .Spec.EndpointSpec}}'").strip()
    words = f"--detach --no-resolve-image --label-add '{SUSPENDED_PORTS}={endpoint}' --publish-rm 8080"
    published.shell(published.manager, f"docker service update {words} story-agent")
    playbook = ("site.yml", "--tags", "ingress", "-e", json.dumps({"swarm_ingress": {}, "ingress_wait_timeout": WAIT}))
    run = ansible.playbook(*playbook).succeeded()
    (result,) = run.of("ingress_network")
    assert result.description == [f"update service story-agent: publish {PORTS['story-agent']}->8080/tcp again"]
    reachable(published)
    assert settings(published) == before


# last, since each replacement also updates the slow services of `echo`
@pytest.mark.parametrize("kill", [False, True], ids=["whole", "killed"])
def test_the_role_replaces_the_network_while_a_client_works(echo: Machines, ansible: Ansible, figures: list[str], kill: bool) -> None:
    subnet = other_subnet(echo)
    before = {name: echo.inspect("service", name)["Spec"] for name in ("web", "story-shop", "story-echo")}
    with polled(echo, [TCP]) as answers, echoed(echo, UDP) as datagrams:
        if kill:
            assert replace_by_role(ansible, subnet, lambda: is_suspended(echo)).returncode == -9
            assert is_suspended(echo), "killed too late"
            limits_apply(echo, ansible)
        run = replace_by_role(ansible, subnet).succeeded()
    figures.append(
        f"ingress replaced by the role{' after kill -9' if kill else ''} in {run.seconds:.0f} s: {answers.failed} of {answers.total}"
        f" requests failed, {len(datagrams.failures)} of {datagrams.sent} datagrams lost, one UDP flow paused for {datagrams.pause:.1f} s,"
        f" and for {datagrams.pause_at_task_end:.1f} s at the end of its task"
    )
    missed, others = lost_datagrams(echo, datagrams)
    figures[-1] += f". Of the datagrams, {len(missed)} were lost because an Engine missed the stop of a task" if missed else ""
    assert not failed_requests(answers) and not others, f"{figures[-1]}. Failed: {failed_requests(answers)}, {others}"
    assert datagrams.pause < 5, figures[-1]
    # As in any update, the load balancer keeps such a flow on its task until Docker has removed the container's endpoint.
    # A flow that the bypass has not taken over would pause until the ports are published again.
    assert datagrams.pause_at_task_end < 20, figures[-1]
    assert ingress_subnet(echo) == subnet
    networks = echo.everywhere_stripped("docker network inspect ingress --format '{{.Id}}'")
    assert len(set(networks.values())) == 1, "every node has removed the old network"
    assert {name: echo.inspect("service", name)["Spec"] for name in before} == before
    eventually(lambda: echo.everywhere(LEFT, check=False), lambda left: not any(left.values()), 30, "nothing is left of the bypass")


def epoch(at: float) -> float:
    return time.time() - time.monotonic() + at


def failed_requests(answers: Answers) -> list[str]:
    """The time of each failure, for a comparison with the journals of the nodes."""
    return [f"{time.ctime(epoch(at))} {url}" for url, requests in answers.requests.items() for at, answered in requests if not answered]


def lost_datagrams(cluster: Machines, datagrams: Datagrams) -> tuple[list[str], list[str]]:
    """Those after a stop that the Engine of their node has missed, and all others."""
    stops, nodes = MissedStops(cluster), {address: node for node, address in cluster.addresses.items()}
    lost = {f"{time.ctime(epoch(at))} {address}/udp": stops.explain(nodes[address], epoch(at)) for at, address in datagrams.failures}
    return [each for each in lost if lost[each]], [each for each in lost if not lost[each]]


def limits_apply(cluster: Machines, ansible: Ansible) -> None:
    """While only the bypass serves the port, a client in the second network of the lab reaches it only until it is limited."""
    node, peers = cluster.workers[0], list(cluster.addresses.values())
    url = f"http://{cluster.addresses[node].replace('.0.', '.1.')}:{TCP}/"
    firewall = {"role": "worker", "peers": peers, "encrypted": True, "exclusive": False, "block_local_vxlan": True}
    assert cluster.curl(url)
    try:
        ansible.module(node, "firewall", {**firewall, "published": [{"port": TCP, "sources": ["10.97.0.0/24"]}]}).succeeded()
        assert cluster.curl(url) is None
    finally:
        ansible.module(node, "firewall", {**firewall, "published": []}).succeeded()
