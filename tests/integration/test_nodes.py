# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes of a running cluster: labels, availability and roles. No demotion costs the majority."""

import json
from collections.abc import Mapping
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible

LATE_CERTIFICATE = """
while [ "$(docker info --format '{{.Swarm.ControlAvailable}}')" = true ]; do sleep 0.1; done
ip rule add ipproto tcp dport 2377 prohibit
sleep 36
timeout 120 sh -c 'while iptables -S MESHWORK-SWARM | grep -q "dport 2377"; do sleep 1; done'
ip rule del ipproto tcp dport 2377 prohibit
"""
"""Keeps a manager from the others after its demotion, until it has given up waiting for its new certificate, and its port is closed."""


def node_id(cluster: Machines, node: str) -> str:
    return cluster.shell(node, "docker info --format '{{.Swarm.NodeID}}'").strip()


def node_spec(cluster: Machines, node: str) -> dict[str, Any]:
    found: dict[str, Any] = cluster.inspect("node", node)["Spec"]
    return found


def set_node(cluster: Machines, ansible: Ansible, node: str, options: Mapping[str, Any], **more: object) -> bool:
    requested = {"nodes": [{"id": node_id(cluster, node), "name": node, **options}], **more}
    return ansible.module(cluster.manager, "nodes", requested).succeeded().only.changed


def test_labels_are_merged_or_exact(cluster: Machines, ansible: Ansible) -> None:
    worker = cluster.workers[0]
    cluster.shell(cluster.manager, f"docker node update --label-add rack=r1 {worker}")
    assert set_node(cluster, ansible, worker, {"labels": {"zone": "a"}})
    assert node_spec(cluster, worker)["Labels"] == {"rack": "r1", "zone": "a"}
    assert not set_node(cluster, ansible, worker, {"labels": {"zone": "a"}})
    assert set_node(cluster, ansible, worker, {"labels": {"zone": "b"}}, merge_labels=False)
    assert node_spec(cluster, worker)["Labels"] == {"zone": "b"}
    assert set_node(cluster, ansible, worker, {"labels": {}}, merge_labels=False)
    assert node_spec(cluster, worker)["Labels"] == {}


def test_the_tasks_of_a_drained_node_move_to_other_nodes(cluster: Machines, ansible: Ansible) -> None:
    # after other stories, both tasks can be on the manager
    drained = max(cluster.tasks("web").values())
    assert set_node(cluster, ansible, drained, {"availability": "drain"})
    assert not set_node(cluster, ansible, drained, {"availability": "drain"})

    def placed() -> dict[str, list[str]]:
        return {name: sorted(cluster.tasks(name).values()) for name in ("web", "api")}

    try:
        moved = eventually(placed, lambda seen: len(seen["web"]) == 2 and len(seen["api"]) == 2, 60, "all tasks run on other nodes")
        assert not any(drained in nodes for nodes in moved.values())
    finally:
        assert set_node(cluster, ansible, drained, {"availability": "active"})
    eventually(lambda: sorted(cluster.tasks("agent").values()), lambda seen: seen == cluster.workers, 60, "the agent runs on all workers")


@pytest.mark.usefixtures("unchanged")
def test_the_only_manager_cannot_be_demoted(cluster: Machines, ansible: Ansible) -> None:
    requested = {"nodes": [{"id": node_id(cluster, cluster.manager), "role": "worker"}]}
    message = ansible.module(cluster.manager, "nodes", requested).refused()
    assert message == f"node {cluster.manager}: it is the last manager. Promote another node first."


def test_the_firewall_still_allows_nodes_that_are_not_in_the_inventory(
    cluster: Machines, ansible: Ansible, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The role allows such a node again, and an encrypted network that is not in the inventory stays allowed, too."""
    missing = cluster.workers[-1]
    read = "iptables -S MESHWORK-SWARM | grep -c 'p esp'; ipset list meshwork-swarm-4 | sed 1,/Members/d | sort"
    before = cluster.shell(cluster.manager, read).split()
    assert before == ["1", *sorted(cluster.addresses.values())]
    monkeypatch.setitem(ansible.environment, "LAB_WITHOUT", missing)
    only_firewall = ("site.yml", "--tags", "firewall", "--extra-vars", "{swarm_networks: []}")
    assert not any(result.changed for result in ansible.playbook(*only_firewall).succeeded().results)
    cluster.shell(cluster.manager, f"systemctl stop meshwork-swarm-guard; ipset del meshwork-swarm-4 {cluster.addresses[missing]}")
    run = ansible.playbook(*only_firewall).succeeded()
    assert [result.host for result in run.of("firewall") if result.changed] == [cluster.manager]
    assert run.shows(f"{missing} (worker, {cluster.addresses[missing]}): this node is in the swarm, but not")
    assert cluster.shell(cluster.manager, read).split() == before


def test_hosts_move_between_the_groups_of_managers_and_workers(cluster: Machines, ansible: Ansible) -> None:
    second, third = cluster.nodes[1:3]

    def managers(leading: bool = False) -> set[str]:
        rows = [json.loads(line) for line in cluster.shell(second, "docker node ls --format '{{json .}}'").splitlines()]
        return {row["Hostname"] for row in rows if row["ManagerStatus"] in (("Leader",) if leading else ("Leader", "Reachable"))}

    def open_for_managers() -> set[str]:
        return {node for node, rules in cluster.rules().items() if any("--dport 2377" in rule for rule in rules)}

    ansible.playbook("site.yml", managers=3).succeeded()
    assert managers() == set(cluster.nodes)
    assert open_for_managers() == set(cluster.nodes)

    stopped = cluster.nodes[0]
    cluster.shell(stopped, "systemctl stop docker.socket docker.service", timeout=120)
    try:
        eventually(managers, lambda seen: seen == {second, third}, 60, f"{stopped} is unreachable and another leads")
        requested = {"nodes": [{"id": node_id(cluster, third), "role": "worker"}]}
        message = ansible.module(second, "nodes", requested).refused()
        assert "would lose the majority: 1 of 2 managers reachable, a majority is 2" in message
        own = ansible.module(second, "nodes", {"nodes": [{"id": node_id(cluster, second), "role": "worker"}]}, check=True).refused()
        assert "would lose the majority" in own
    finally:
        cluster.shell(stopped, "systemctl start docker.service", timeout=120)
    eventually(managers, lambda seen: seen == set(cluster.nodes), 60, "all managers are reachable")
    assert managers(leading=True) <= {second, third}, "the leader is one of the managers that are demoted next"
    own = ansible.module(second, "nodes", {"nodes": [{"id": node_id(cluster, second), "role": "worker"}]}, check=True).refused()
    assert "a manager cannot demote itself. Run the module on another manager: " in own

    run = ansible.playbook("site.yml", managers=1).succeeded()
    assert [step["action"] for step in run.of("nodes")[0].values["steps"]] == ["demote", "demote"]
    assert cluster.shell(stopped, "docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'").count("Leader") == 1
    assert "Reachable" not in cluster.shell(stopped, "docker node ls --format '{{.ManagerStatus}}'")
    assert open_for_managers() == {cluster.manager}
    assert set(cluster.membership().values()) == {"active"}


def test_a_demoted_node_whose_certificate_comes_late_runs_tasks_again(cluster: Machines, ansible: Ansible) -> None:
    late = cluster.nodes[2]
    ansible.playbook("site.yml", managers=3).succeeded()
    cluster.shell(late, "cat > /run/late.sh && systemd-run --collect sh /run/late.sh", stdin=LATE_CERTIFICATE)

    run = ansible.playbook("site.yml", timeout=900)

    assert "failed to get worker role" in cluster.shell(late, "journalctl -u docker --since -15min -o cat")
    assert "ManagerStatus" not in cluster.inspect("node", late)
    # each start of the node is a race between its new certificate and its failing manager
    if run.returncode:
        assert run.shows(f"{late}: this host is demoted, but has not become a worker") and run.shows("state: left"), run.output
        old = cluster.inspect("node", late)["ID"]
        ansible.module(late, "membership", {"state": "left", "force": True}).succeeded()
        ansible.playbook("site.yml", timeout=900).succeeded()
        cluster.shell(cluster.manager, f"docker node rm {old}")
    assert cluster.shell(late, "docker info --format '{{.Swarm.LocalNodeState}}'").strip() == "active"
    assert sorted(cluster.tasks("agent").values()) == cluster.workers
    assert ansible.playbook("site.yml").succeeded().shows("Nothing to do")


def test_a_last_manager_that_the_workers_do_not_call_is_mended(cluster: Machines, ansible: Ansible, tmp_path: Path) -> None:
    def peers() -> set[str]:
        return {peer["IP"] for peer in cluster.inspect("network", "ingress")["Peers"]}

    def restart(node: str) -> None:
        cluster.shell(node, "systemctl restart docker", timeout=180)
        eventually(lambda: peers() == set(cluster.addresses.values()), bool, 180, "all nodes are in the gossip")

    # Engine 29 calls each manager that it knew at its start. So the later workers must start while the first node is none.
    ansible.playbook("site.yml", managers=",".join(cluster.workers)).succeeded()
    for node in cluster.workers:
        restart(node)
        line = "docker node ls --format '{{.ManagerStatus}}' | grep -c 'Leader\\|Reachable'"
        eventually(partial(cluster.shell, node, line, check=False), "2\n".__eq__, 120, "all managers are reachable")
    major, minor = map(int, cluster.engine_versions()[0].split(".")[:2])
    assert ansible.playbook("site.yml").succeeded().shows("restart Docker on one worker") == ((major, minor) < (29, 10))

    backup = ("backup.yml", "-e", json.dumps({"backup_folder": str(tmp_path), "backup_allow_interruption": True, "backup_encrypt": False}))
    ansible.playbook(*backup, timeout=600).succeeded()
    assert peers() == set(cluster.addresses.values())

    # only a restart of the collection lets the manager call the workers
    cluster.shell(cluster.manager, "systemctl restart docker", timeout=180)
    listing = "docker network inspect ingress --format '{{len .Peers}}'"
    if (major, minor) >= (29, 10):
        # its workers call the present managers, so there is nothing to mend
        eventually(partial(cluster.shell, cluster.manager, listing, check=False), "3\n".__eq__, 120, "the workers have called the manager")
        return
    eventually(partial(cluster.shell, cluster.manager, listing, check=False), "1\n".__eq__, 120, "the manager has its ingress network")
    assert peers() == {cluster.addresses[cluster.manager]}
    doctor = ansible.playbook("doctor.yml")
    assert doctor.shows(f"F46 {cluster.manager}") and doctor.shows("restart Docker on the workers, one at a time"), doctor.output

    engines = "systemctl show docker.service --property=MainPID; cat /etc/docker/daemon.json; ss -Hltn src 127.0.0.1 | wc -l"
    before = cluster.everywhere(engines)
    ansible.playbook("mend.yml", timeout=900).succeeded()
    assert peers() == set(cluster.addresses.values())
    assert all(cluster.curl(f"http://{address}:8080") for address in cluster.addresses.values())
    assert cluster.everywhere(engines) == before

    restart(cluster.workers[0])
    # the other worker still has its old list of managers
    ansible.playbook(*backup, timeout=600).succeeded()
    eventually(lambda: all(cluster.curl(f"http://{at}:8080") for at in cluster.addresses.values()), bool, 120, "web answers on every node")


@pytest.mark.usefixtures("unchanged")
def test_the_error_for_an_unknown_node_lists_all_nodes(cluster: Machines, ansible: Ansible) -> None:
    message = ansible.module(cluster.manager, "nodes", {"nodes": [{"id": "0123456789", "role": "worker"}]}).refused()
    assert "nodes[0] (0123456789)" in message
    assert all(f"({node})" in message for node in cluster.nodes)
