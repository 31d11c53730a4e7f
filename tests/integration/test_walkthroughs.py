# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The example inventories that each show one thing, checked with the docker CLI, ip, ping and curl.

They run as they are, one after the other on one growing swarm. Only the addresses of the hosts come from the lab, and the image of the lab
gets the names of their images.
"""

import ipaddress
import json
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
import yaml
from stories.machines import CHECKOUT, Machines, eventually, run
from stories.playing import LOGS, Ansible, Run

IMAGES = ("alpine:3", "ubuntu:24.04", "nginx:1.26", "nginx:1.27", "prom/node-exporter:v1.8.2", "quay.io/centos/centos:stream9")
Apply = Callable[..., Run]


class Examples(Ansible):
    """Runs `site` with an example inventory, and a second one that says how to reach its hosts."""

    def verify(self, name: str, connections: Path) -> Run:
        example = CHECKOUT / "inventories" / name
        return self._run(["ansible-playbook", "-i", str(example), "-i", str(connections), "playbooks/verify.yml"], {}, "", 400)

    def site(self, name: str, connections: Path, *arguments: str) -> Run:
        example = CHECKOUT / "inventories" / name
        groups = yaml.safe_load((example / "hosts.yml").read_text())["swarm"]["children"]
        lab = json.loads(run([sys.executable, str(CHECKOUT / "inventories/lab/nodes.py")]).stdout)
        hosts = {host: {**lab["swarm"]["vars"], **lab["_meta"]["hostvars"][host]} for group in groups.values() for host in group["hosts"]}
        connections.write_text(json.dumps({"all": {"hosts": hosts}}))
        return self._run(["ansible-playbook", "-i", str(example), "-i", str(connections), "playbooks/site.yml", *arguments], {}, "", 400)


@pytest.fixture(scope="module")
def swarm(machines: Machines, bare: None) -> Iterator[Machines]:
    changes = "--change 'CMD [\"/serve\"]' --change 'ENV PORT=80 DRAIN=0'"
    tags = "; ".join(f"docker tag {IMAGES[0]} {name}" for name in IMAGES[1:])
    machines.everywhere(f"docker import {changes} /usr/share/meshlab/container.tar {IMAGES[0]}; {tags}")
    yield machines
    machines.everywhere(f"docker rmi --force {' '.join(IMAGES)}", check=False)


@pytest.fixture
def apply(swarm: Machines, tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Apply]:
    """Applies an inventory, and removes its services and containers after the test. If `confirmed`, a second run and verify follow."""
    examples = Examples(swarm.name, LOGS / request.node.name)

    def applied(name: str, *arguments: str, confirmed: bool = False) -> Run:
        first = examples.site(name, tmp_path / "lab.json", *arguments).succeeded()
        assert first.plan["changes"]
        if confirmed:
            second = examples.site(name, tmp_path / "lab.json", *arguments).succeeded()
            assert second.plan["changes"] == [] and second.shows("Nothing to do")
            examples.verify(name, tmp_path / "lab.json").succeeded()
        return first

    yield applied
    swarm.shell(swarm.manager, "docker service ls -q | xargs -r docker service rm", check=False)
    swarm.everywhere("docker ps -aq | xargs -r docker rm -f", check=False)


def inside(swarm: Machines, node: str, container: str, line: str) -> str:
    return swarm.shell(node, f"docker exec {container} {line}", check=False)


def ping(swarm: Machines, node: str, container: str, target: str) -> str:
    """The output of a ping that gets an answer."""
    return eventually(
        lambda: inside(swarm, node, container, f"ping -c 1 -W 2 {target}"), lambda text: " 0% packet loss" in text, 30, target
    )


def networks(swarm: Machines, node: str) -> list[str]:
    return swarm.shell(node, "docker network ls --filter driver=overlay --format '{{.Name}}'").split()


def test_two_tasks_are_one_hop_apart_through_vxlan(swarm: Machines, apply: Apply) -> None:
    apply("vxlan-between-two-hosts")
    assert sorted(swarm.tasks("test").values()) == ["node1", "node2"]
    assert sorted(networks(swarm, "node2")) == ["ingress", "uber-net"]
    assert len(swarm.inspect("network", "prod-net")["IPAM"]["Config"]) == 2
    (first,), (second,) = swarm.containers("test", "node1"), swarm.containers("test", "node2")
    address = swarm.inspect("container", second, "node2")["NetworkSettings"]["Networks"]["uber-net"]["IPAddress"]
    assert "ttl=64" in ping(swarm, "node1", first, address)
    assert len(inside(swarm, "node1", first, f"traceroute -n -q 1 {address}").splitlines()[1:]) == 1
    namespace = f"*-{swarm.inspect('network', 'uber-net')['Id'][:9]}*"
    tunnel = swarm.shell("node2", f"nsenter --net=$(find /run/docker/netns -name '{namespace}') ip -d link show type vxlan")
    assert "master br0" in tunnel and "dstport 4789" in tunnel


def test_three_containers_on_three_hosts_reach_each_other_by_name(swarm: Machines, apply: Apply) -> None:
    apply("containers-across-hosts", confirmed=True)
    assert swarm.shell(swarm.manager, "docker node ls --format '{{.Status}}'").split() == ["Ready"] * 3
    assert swarm.shell(swarm.manager, "docker service ls -q") == ""
    names = {node: f"alpine{number}" for number, node in enumerate(swarm.nodes, 1)}
    for node, name in names.items():
        for other in set(names.values()) - {name}:
            ping(swarm, node, name, other)
    assert all("proto esp" in states for states in swarm.everywhere("ip xfrm state | grep proto").values())


def test_containers_share_an_overlay_and_the_ingress_network_is_our_own(swarm: Machines, apply: Apply) -> None:
    apply("attachable-and-custom-ingress", confirmed=True)
    ping(swarm, "node1", "centos", "centos2")
    assert "overlay-to-attach" in networks(swarm, "node2") and "overlay-to-attach" not in networks(swarm, "node3")
    ingress = swarm.inspect("network", "customingress")
    assert ingress["Ingress"] and ingress["IPAM"]["Config"] == [{"Subnet": "10.11.0.0/16", "Gateway": "10.11.0.2"}]
    assert "ingress" not in networks(swarm, "node1") and "encrypted" in swarm.inspect("network", "encrypted-overlay")["Options"]
    for address in swarm.addresses.values():
        eventually(lambda address=address: swarm.curl(f"http://{address}:8080/"), bool, 30, "the routing mesh answers")
    node, task = swarm.container("nginx")
    assert swarm.lookup(node, task, "nginx") and not swarm.lookup("node1", "centos", "nginx")


def test_services_are_found_by_name_and_answer_on_every_node(swarm: Machines, apply: Apply) -> None:
    apply("discovery-and-routing-mesh")
    assert sorted(swarm.tasks("monitor").values()) == swarm.nodes
    node, task = swarm.container("api")
    (vip,) = eventually(lambda: swarm.lookup(node, task, "web"), bool, 30, "the name web is known")
    assert f"{vip}/24" in [each["Addr"] for each in swarm.inspect("service", "web")["Endpoint"]["VirtualIPs"]]
    assert ipaddress.ip_address(vip) in ipaddress.ip_network("10.0.9.0/24")
    eventually(lambda: swarm.lookup(node, task, "api"), lambda found: len(found) == 2, 30, "the name api has both tasks")
    assert "encrypted" in swarm.inspect("network", "secure-overlay")["Options"]
    for address in swarm.addresses.values():
        eventually(lambda a=address: {swarm.curl(f"http://{a}/") for _n in range(6)} - {None}, lambda found: len(found) == 3, 30, "3 tasks")
    apply("discovery-and-routing-mesh", "-e", "web_replicas=5", "-e", "web_image=nginx:1.27")
    assert swarm.shell(swarm.manager, "docker service ls -f name=web --format '{{.Replicas}} {{.Image}}'").split() == ["5/5", "nginx:1.27"]
