# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks doctor and preflight on the cluster of inventories/lab. `make fault-matrix` tests the diagnosis of many more faults."""

import json
import re
import time

from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import WAITING_SECONDS
from stories.machines import Machines, eventually
from stories.playing import Ansible

STATE = r"""
for namespace in /proc/1/ns/net $(find /run/docker/netns -type f | sort); do
    nsenter --net=$namespace sh -c '
        ip -o address; ip route; ip neighbor show nud permanent | sort; bridge fdb | grep permanent | sort
        tc qdisc; iptables-save; ip xfrm policy
        sysctl -a --pattern "net.(ipv4.(ip_forward|conf|neigh|vs)|bridge)"; cut -c -40 /proc/net/ip_vs' 2>/dev/null
done | sed 's/\[[0-9:]*\]//; /^#/d; s/[0-9]*sec//g'
ipset save; docker ps -a --no-trunc --format '{{.ID}} {{.State}}'; ls -lR --time-style=full-iso /etc /usr/local
"""
"""Everything that a diagnosis could change on a node, without counters. The order of neighbors changes when their hash table grows."""


def test_doctor_finds_nothing_on_a_healthy_cluster_and_changes_nothing(cluster: Machines, ansible: Ansible) -> None:
    # the tasks of an earlier test can still be stopping
    services = """docker ps --format '{{.Label "com.docker.swarm.service.name"}}'"""
    defined = sorted(["agent", "api", "web"] * 2)
    eventually(lambda: sorted("".join(cluster.everywhere(services).values()).split()), defined.__eq__, 120, "no other containers run")
    before, _same = eventually(lambda: [cluster.everywhere(STATE) for _read in range(2)], lambda both: both[0] == both[1], 120, "no change")
    done = ansible.playbook("doctor.yml").succeeded()
    assert "No problems found: 3 hosts, 3 networks, 3 services." in done.output
    after = cluster.everywhere(STATE)
    for node in cluster.nodes:
        assert after[node].splitlines() == before[node].splitlines()


def test_verify_shows_the_cause_of_its_failures(cluster: Machines, ansible: Ansible) -> None:
    node = cluster.workers[0]
    cluster.shell(node, "sysctl -w net.ipv4.ip_forward=0")
    try:
        done = ansible.playbook("verify.yml")
    finally:
        cluster.shell(node, "sysctl -w net.ipv4.ip_forward=1")
    assert done.returncode
    assert f"F28 {node}: net.ipv4.ip_forward" in done.output
    assert f"1 problem found on {node}." in done.output


def test_doctor_names_what_the_docker_cli_has_attached_and_the_ports_that_it_has_closed(
    cluster: Machines, ansible: Ansible, figures: list[str]
) -> None:
    """It depends on the version of the Engine which of these changes closes a port."""
    node = cluster.workers[0]
    networks = json.dumps({"swarm_networks": [{"name": "front", "allowed_teams": ["shop"]}]})
    run = "docker run --detach --network front"
    ports = {"added": 8083, "retargeted": 8084}
    create = "docker service create --quiet --no-resolve-image --update-order start-first"
    update = "docker service update --quiet --no-resolve-image"
    lines = [
        f"{create} --name added --publish 8082:8080 meshwork-lab:1",
        f"{create} --name retargeted --publish 8084:8081 meshwork-lab:1",
        f"{update} --publish-add 8083:8080 added",
        f"{update} --publish-rm 8081 --publish-add 8084:8080 retargeted",
    ]
    try:
        cluster.shell(node, f"{run} --name guest meshwork-lab:1; {run} --name member --label io.meshwork.swarm.team=shop meshwork-lab:1")
        cluster.shell(cluster.manager, " && ".join(lines), timeout=600)
        containers = "docker ps --quiet --filter name=added --filter name=retargeted"
        eventually(lambda: len("".join(cluster.everywhere(containers).values()).split()), (2).__eq__, 120, "the old tasks have ended")
        # the doctor ignores younger changes
        time.sleep(WAITING_SECONDS)
        closed = [name for name, port in ports.items() if not cluster.curl(f"http://{cluster.addresses[cluster.manager]}:{port}")]
        done = ansible.playbook("doctor.yml", "-e", networks)
    finally:
        cluster.shell(node, "docker rm --force guest member", check=False)
        cluster.shell(cluster.manager, "docker service rm added retargeted", check=False)
    figures.append(f"services with a closed port after the change: {closed}")
    assert sorted(re.findall(r"^F\d+ .*", done.output, re.MULTILINE)) == [
        f"F122 {node}: container guest on network front",
        "F122 swarm: service agent on network front",
        "F122 swarm: service web on network front",
        *(f"F124 swarm: ports of service {name}" for name in closed),
    ]
    assert done.returncode


def test_preflight_finds_a_closed_port_before_a_host_joins(cluster: Machines, ansible: Ansible) -> None:
    """The last node leaves the swarm for this test, and joins it again as a new node."""
    node = cluster.nodes[-1]
    old = cluster.shell(node, "docker info --format '{{.Swarm.NodeID}}'").strip()
    token = cluster.shell(cluster.manager, "docker swarm join-token --quiet worker").strip()
    cluster.shell(node, "docker swarm leave")
    try:
        cluster.shell(node, "iptables -w -t raw -I OUTPUT -p esp -j DROP")
        # with one fork, the hosts start one after the other, in the background
        done = ansible.playbook("preflight.yml", "--forks", "1")
        site = ansible.playbook("site.yml")
        state = cluster.membership()[node]
    finally:
        cluster.shell(node, "iptables -w -t raw -D OUTPUT -p esp -j DROP", check=False)
        cluster.shell(node, f"docker swarm join --token {token} {cluster.addresses[cluster.manager]}")
        cluster.shell(cluster.manager, f"docker node rm --force {old}")
    assert done.returncode
    assert f"esp between {node} and all other hosts" in done.output
    assert site.refused().startswith(f"PortReachable: esp between {node} and all other hosts: packets are lost")
    assert state == "inactive"
    # the next story needs the new node as the inventory defines it
    ansible.playbook("site.yml").succeeded()
