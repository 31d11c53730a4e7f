# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first cluster of inventories/lab. A first run is interrupted, and a second one completes it, both with -vvvv. The tests check the
cluster, the output of both runs, and the cost of a third run."""

import json

import pytest
from stories.machines import Machines
from stories.playing import Ansible, Run


def created_services(run: Run) -> bool:
    return any(text.startswith("create service") for result in run.results for text in result.description)


def test_an_interrupted_run_is_completed_by_the_next_one(building: list[Run], figures: list[str]) -> None:
    interrupted, completing = building
    assert interrupted.returncode != 0
    assert interrupted.doing("init") and not created_services(interrupted), "the swarm exists, but no service"
    assert not completing.doing("init", "join") and completing.planned("cluster") == []
    assert created_services(completing)
    figures.append(
        f"site.yml for a new cluster with -vvvv, interrupted and completed: {interrupted.seconds:.1f} + {completing.seconds:.1f} s"
    )
    slowest = sorted((*interrupted.on_hosts, *completing.on_hosts), key=lambda each: -each.seconds)[:5]
    figures.extend(f"  {result.seconds:.1f} s  {result.action} on {result.host}" for result in slowest)


def test_all_nodes_are_ready_with_their_roles(cluster: Machines) -> None:
    text = cluster.shell(cluster.manager, "docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}} {{.ManagerStatus}}'")
    rows = {line.split()[0]: line.split()[1:] for line in text.splitlines()}
    assert rows == {cluster.manager: ["Ready", "Active", "Leader"], **{worker: ["Ready", "Active"] for worker in cluster.workers}}


def test_the_swarm_has_the_settings_of_the_inventory(cluster: Machines) -> None:
    swarm = json.loads(cluster.shell(cluster.manager, "docker info --format '{{json .Swarm}}'"))
    assert swarm["NodeAddr"] == cluster.addresses[cluster.manager]
    assert swarm["Cluster"]["DefaultAddrPool"] == ["10.30.0.0/16"]
    assert swarm["Cluster"]["SubnetSize"] == 24
    assert swarm["Cluster"]["Spec"]["Orchestration"]["TaskHistoryRetentionLimit"] == 3


@pytest.mark.parametrize(
    ("name", "subnet", "gateway", "encrypted", "attachable"),
    [
        ("ingress", "10.20.0.0/24", "10.20.0.1", False, False),
        ("front", "10.20.1.0/24", "10.20.1.1", False, True),
        ("back", "10.20.2.0/24", "10.20.2.1", True, False),
    ],
)
def test_the_networks_match_the_inventory(
    cluster: Machines, name: str, subnet: str, gateway: str, encrypted: bool, attachable: bool
) -> None:
    network = cluster.inspect("network", name)
    assert network["IPAM"]["Config"] == [{"Subnet": subnet, "Gateway": gateway}]
    assert ("encrypted" in network["Options"]) is encrypted
    assert network["Attachable"] is attachable
    assert network["Ingress"] is (name == "ingress")


def test_the_services_match_the_inventory(cluster: Machines) -> None:
    ids = {name: cluster.inspect("network", name)["Id"] for name in ("front", "back")}
    web, api, agent = (cluster.inspect("service", name)["Spec"] for name in ("web", "api", "agent"))

    assert web["Mode"] == {"Replicated": {"Replicas": 2}}
    assert {each["Target"]: each.get("Aliases") for each in web["TaskTemplate"]["Networks"]} == {ids["front"]: ["www"], ids["back"]: None}
    assert web["EndpointSpec"]["Ports"] == [{"Protocol": "tcp", "TargetPort": 8080, "PublishedPort": 8080, "PublishMode": "ingress"}]
    assert web["UpdateConfig"]["Order"] == "start-first"
    assert api["Mode"] == {"Replicated": {"Replicas": 2}}
    assert api["EndpointSpec"]["Mode"] == "dnsrr"
    assert agent["Mode"] == {"Global": {}}
    assert agent["EndpointSpec"]["Ports"] == [{"Protocol": "tcp", "TargetPort": 8080, "PublishedPort": 9100, "PublishMode": "host"}]
    assert agent["TaskTemplate"]["Placement"]["Constraints"] == ["node.role == worker"]
    assert len(cluster.tasks("web")) == 2
    assert len(cluster.tasks("api")) == 2
    assert sorted(cluster.tasks("agent").values()) == cluster.workers


def test_only_nodes_reach_the_ports_of_the_swarm(cluster: Machines) -> None:
    for node, rules in cluster.rules().items():
        jumps = [rule for rule in rules if rule.startswith("-A INPUT") and rule.endswith("-j MESHWORK-SWARM")]
        assert len(jumps) == 1, node
        assert any("-p esp" in rule and "-j ACCEPT" in rule for rule in rules), node
        assert any("--dport 2377" in rule and "-j ACCEPT" in rule for rule in rules) is (node == cluster.manager)
    members = cluster.everywhere("ipset list meshwork-swarm-4")
    for text in members.values():
        assert set(text.partition("Members:")[2].split()) == set(cluster.addresses.values())


def test_no_output_contains_a_join_token(cluster: Machines, building: list[Run]) -> None:
    tokens = cluster.shell(cluster.manager, "docker swarm join-token -q worker; docker swarm join-token -q manager").split()
    # The digest of the root certificate, and the secret of each role. A leaked secret is enough to join.
    secrets = {part for token in tokens for part in token.split("-")[2:]}
    assert len(tokens) == 2 and len(secrets) == 3
    outputs = [text for run in building for text in (run.output, *(json.dumps(result.values) for result in run.results))]
    assert all(len(run.output) > 10_000 for run in building), "the output of -vvvv is long"
    assert building[0].doing("join"), "hosts joined"
    for secret in secrets:
        assert not any(secret in text for text in outputs)
    patterns = "\n".join(secrets) + "\n"
    for node in cluster.nodes:
        journal = cluster.shell(node, "journalctl --no-pager --output verbose", timeout=120)
        assert "Invoked with" in journal
        assert not any(secret in journal for secret in secrets), f"the journal of {node}"
        left = cluster.shell(node, "grep -rlF -f /dev/stdin /root /tmp /var/tmp /etc 2>/dev/null || true", stdin=patterns)
        assert not left.split(), f"files of {node}"


def test_a_second_run_only_reads_each_host_and_changes_nothing(cluster: Machines, ansible: Ansible, figures: list[str]) -> None:
    before = cluster.swarm_objects()
    since = cluster.shell(cluster.manager, "sleep 1; date +%s").strip()
    run = ansible.playbook("site.yml").succeeded()
    logged = cluster.module_runs(since)
    assert not [result for result in run.results if result.changed]
    assert cluster.swarm_objects() == before
    assert "Nothing to do: 3 hosts and the swarm are as defined in the inventory." in run.output
    figures.append(f"site.yml without changes: {run.seconds:.1f} s, changed=0")
    for result in sorted(run.on_hosts, key=lambda each: -each.seconds):
        figures.append(f"  {result.seconds:.1f} s  {result.action} on {result.host}")
    ran = {node: [result.action for result in run.on_hosts if result.host == node] for node in cluster.nodes}
    assert ran == {node: ["meshwork.swarm.cluster_info", "meshwork.swarm._host_plan"] for node in cluster.nodes}
    assert {name for names in logged.values() for name in names} == {"meshwork.swarm.cluster_info"}
