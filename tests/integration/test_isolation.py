# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What must not answer. The docker CLI, wget, curl and tcpdump judge what `verify` reports."""

import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from stories.machines import Machines, eventually, run
from stories.playing import Ansible, Run
from stories.wire import captured

IMAGE = "meshwork-lab:1"
VAULT, SHOP = "story-vault", "story-shop"
OUTSIDER = "10.97.0.1"
NETWORKS = [
    {"name": VAULT, "subnet": "10.20.31.0/24", "internal": True, "allowed_teams": ["bank"]},
    {"name": SHOP, "subnet": "10.20.32.0/24", "attachable": True},
]
SERVICES = [
    {"name": VAULT, "image": IMAGE, "mode": "global", "networks": [VAULT], "env": {"PORT": "7001", "DRAIN": "0"}, "team": "bank"},
    {
        "name": SHOP,
        "image": IMAGE,
        "mode": "global",
        "networks": [SHOP],
        "env": {"PORT": "7002", "DRAIN": "0"},
        # Docker tries one server after the other
        "dns": {"nameservers": [OUTSIDER, "10.97.0.12"]},
    },
]
CONTAINERS = {
    "story-a": ("node2", SHOP),
    "story-b": ("node3", SHOP),
    "story-left": ("node2", "story-left"),
    "story-right": ("node2", "story-right"),
}
NEW_TESTS = ("containers", "isolation", "internal", "closed_ports")
Result = dict[str, Any]


def variables(**changes: Any) -> tuple[str, str]:
    own = {"swarm_networks": NETWORKS, "swarm_services": SERVICES, "swarm_published": [{"port": 9100, "sources": ["10.97.0.11"]}]}
    return "-e", json.dumps({**own, **changes})


@pytest.fixture(scope="module")
def tenants(cluster: Machines, ansible: Ansible) -> Iterator[Machines]:
    """Two services and four containers that have little in common, and a port that only the manager may reach."""
    try:
        ansible.playbook("site.yml", "--tags", "firewall,networks,services", *variables()).succeeded()
        cluster.shell("node2", "docker network create story-left && docker network create story-right")
        for name, (node, network) in CONTAINERS.items():
            options = f"--name {name} --network {network} --label io.meshwork.swarm.owned=true --env PORT=7003"
            cluster.shell(node, f"docker run --detach {options} {IMAGE}")
        yield cluster
    finally:
        cluster.everywhere(f"docker rm --force {' '.join(CONTAINERS)}; docker network rm story-left story-right", check=False)
        cluster.shell(cluster.manager, f"docker service rm {VAULT} {SHOP}", check=False)
        remove = f"docker network rm {VAULT} {SHOP}; docker network ls --quiet --filter name=story-"
        eventually(lambda: cluster.shell(cluster.manager, remove, check=False), lambda text: not text, 60, "the networks are removed")
        # a limit stays until the last task has left its port
        ansible.playbook("site.yml", "--tags", "firewall", "-e", '{"swarm_published": []}').succeeded()


@pytest.fixture
def outsider(tenants: Machines, tmp_path: Path) -> tuple[str, ...]:
    """An inventory with a host that is no peer: this machine, in the network of the lab."""
    python = tmp_path / "python"
    python.write_text(f'#!/bin/sh\nexec ip netns exec {tenants.netns} {sys.executable} "$@"\n')
    python.chmod(0o755)
    hosts = {"client": {"ansible_connection": "local", "ansible_python_interpreter": str(python)}}
    (tmp_path / "clients.json").write_text(json.dumps({"clients": {"hosts": hosts}}))
    return "-i", str(tmp_path / "clients.json"), "-e", '{"verify_outside_hosts": ["client"]}'


def verify(ansible: Ansible, folder: Path, *arguments: str) -> tuple[Run, list[Result]]:
    """The run, and its results of the tests of isolation."""
    report = folder / "report.json"
    done = ansible.playbook("verify.yml", *variables(verify_report_path=str(report), verify_retry_for=3), *arguments)
    assert report.exists(), done.output
    return done, [each for each in json.loads(report.read_text())["results"] if each["test"] in NEW_TESTS]


def task(machines: Machines, service: str, node: str) -> str:
    return machines.containers(service, node)[0]


def fetches(machines: Machines, node: str, container: str, target: str) -> bool:
    return bool(machines.shell(node, f"docker exec {container} timeout 2 wget -q -O - http://{target}/", check=False).strip())


def gateway_address(machines: Machines, node: str, container: str) -> str:
    members = machines.inspect("network", "docker_gwbridge", node)["Containers"]
    return next(str(each["IPv4Address"]).partition("/")[0] for name, each in members.items() if name.startswith(container))


def open_paths(machines: Machines) -> dict[str, bool]:
    """What answers for wget and curl. The faults open each of these paths."""
    vault, shop = task(machines, VAULT, "node1"), task(machines, SHOP, "node2")
    right = machines.inspect("container", "story-right", "node2")["NetworkSettings"]["Networks"]["story-right"]["IPAddress"]
    management = ["ip", "netns", "exec", machines.netns, "timeout", "2", "bash", "-c", ": </dev/tcp/10.97.0.11/2377"]
    return {
        "by name": fetches(machines, "node1", vault, f"{SHOP}:7002"),
        "egress": fetches(machines, "node1", vault, "10.97.0.12:8080"),
        "gwbridge": fetches(machines, "node2", task(machines, "agent", "node2"), f"{gateway_address(machines, 'node2', shop)}:7002"),
        "bridges": fetches(machines, "node2", "story-left", f"{right}:7003"),
        "unpublished": machines.curl("http://10.97.0.13:7002/") is not None,
        "limited": machines.curl("http://10.97.0.13:9100/") is not None,
        "swarm": run(management, check=False).returncode == 0,
    }


def test_verify_proves_isolation_and_sends_nothing_outside(
    tenants: Machines, ansible: Ansible, outsider: tuple[str, ...], tmp_path: Path, figures: list[str]
) -> None:
    with captured(tenants, tmp_path / "packets.pcap", expression="ip and not tcp port 22") as capture:
        done, results = verify(ansible, tmp_path, *outsider)
    done.succeeded()
    figures.append(f"verify with {len(results)} proofs of isolation: {done.seconds:.1f} s")
    assert all("the routing mesh publishes 8080/tcp" in each["detail"] for each in results if each["skipped"])
    agent = gateway_address(tenants, "node2", task(tenants, "agent", "node2"))
    assert fetches(tenants, "node2", "story-a", f"{agent}:8080") is done.shows("the routing mesh publishes 8080/tcp")
    assert {(each["test"], each["subject"]) for each in results} == {
        ("containers", SHOP),
        *(("isolation", subject) for subject in ("by name", "by address")),
        ("internal", VAULT),
        *(("closed_ports", subject) for subject in ("unpublished", "swarm", "limited")),
    }
    assert all(each["control"] for each in results if each["test"] != "containers" and not each["skipped"])
    assert capture.count("udp port 4789") > 0, "the capture works"
    assert capture.count("port 53 or not dst net 10.97.0.0/24") == 0
    assert not any(open_paths(tenants).values())
    assert fetches(tenants, "node2", "story-a", "story-b:7003")


@pytest.fixture
def faults(tenants: Machines) -> Iterator[None]:
    """One fault for each proof. On node3, a task and a container ignore pings."""
    vault, address = task(tenants, VAULT, "node1"), gateway_address(tenants, "node3", task(tenants, SHOP, "node3"))
    rules = [
        ("node1", f"INPUT -s {OUTSIDER} -j ACCEPT"),
        ("node2", "DOCKER-USER -j ACCEPT"),
        # since Engine 28, this table also separates the bridges
        ("node2", "PREROUTING -t raw -j ACCEPT"),
        ("node3", f"PREROUTING -t nat -i eth0 -p tcp --dport 7002 -j DNAT --to-destination {address}"),
        ("node3", "DOCKER-USER -i eth0 -p tcp --dport 7002 -j ACCEPT"),
        ("node3", "MESHWORK-PUBLISHED -t mangle -j RETURN"),
    ]
    pid = "$(docker inspect --format '{{.State.Pid}}' $each)"
    deaf = f"for each in story-b {task(tenants, VAULT, 'node3')}; do nsenter -n -t {pid} sysctl net.ipv4.icmp_echo_ignore_all=$deaf; done"
    try:
        # the swarm allocates no address for a task that is connected manually, and the node can choose one that is in use
        tenants.shell("node1", f"docker network connect --ip 10.20.32.200 {SHOP} {vault}")
        tenants.shell("node3", f"deaf=1; {deaf}")
        for node, rule in rules:
            tenants.shell(node, f"iptables -I {rule}")
        yield
    finally:
        tenants.shell("node1", f"docker network disconnect {SHOP} {vault}", check=False)
        tenants.shell("node3", f"deaf=0; {deaf}", check=False)
        for node, rule in rules:
            tenants.shell(node, f"iptables -D {rule}", check=False)


@pytest.mark.usefixtures("faults")
def test_each_proof_fails_with_its_fault(tenants: Machines, ansible: Ansible, outsider: tuple[str, ...], tmp_path: Path) -> None:
    done, results = verify(ansible, tmp_path, *outsider)
    assert [name for name, answers in open_paths(tenants).items() if not answers] == []
    assert done.returncode
    failed = [each for each in results if not each["ok"]]
    assert {(each["test"], each["subject"], each["to"] if each["test"] == "closed_ports" else each["node"]) for each in failed} == {
        *(("containers", SHOP, node) for node in ("node1", "node2")),
        ("isolation", "by name", "node1"),
        *(("isolation", "by address", node) for node in ("node1", "node2")),
        ("internal", VAULT, "node1"),
        ("closed_ports", "swarm", "node1"),
        ("closed_ports", "unpublished", "node3"),
        ("closed_ports", "limited", "node3"),
    }
    for path in ("over docker_gwbridge", f"over {SHOP}", "over story-right of node2"):
        assert any(path in each["detail"] for each in failed), path
    assert done.shows("has only internal networks, but reaches node2")
    (deaf,) = [each for each in results if (each["test"], each["node"]) == ("internal", "node3")]
    assert deaf["skipped"] and "the positive control has failed" in deaf["detail"]
