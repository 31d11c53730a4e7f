# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Unusual plays that must keep working. They run on the simulated hosts with this tree, and with the last release as the control."""

from typing import Any

import pytest

from plays.scenarios import LAST, TREE, VERSION_1, Ended, Stage, play_scenario

pytestmark = [
    pytest.mark.playbook,
    pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset"),
]
both = pytest.mark.parametrize("release", [LAST, TREE])


def role(name: str, tasks_from: str = "main", **variables: Any) -> dict[str, Any]:
    return {"include_role": {"name": f"meshwork.swarm.{name}", "tasks_from": tasks_from}, "vars": variables}


def play(*tasks: Any) -> list[Any]:
    return [{"hosts": "swarm", "tasks": list(tasks)}]


def maintain_a_node_that_does_not_reach_its_own_port(stage: Stage) -> tuple[Ended, str]:
    variables = {"swarm_services": [{"name": "web", "image": "web:1", "publish": ["8080:80"]}]}
    with stage.hosts() as hosts:
        stage.prepare("site", variables)
        # the port does not answer there before the maintenance, either
        closed = "table inet own { chain output { type filter hook output priority 0; ip daddr 10.97.0.12 tcp dport 8080 reject; }; }\n"
        hosts["node2"].run("nft", "-f", "-", stdin=closed)
        node = hosts["node2"].engine.node_id
        options = {"host": "node2", "node_id": node, "manager": "node1", "reason": "an update", "availability": "active", "wait_timeout": 3}
        options = {f"maintenance_{name}": value for name, value in options.items()}
        ended = stage.play(play(role("live_manager"), role("maintenance", **options), role("maintenance", "finish", **options)), variables)
        return ended, hosts["node1"].engine.managed().nodes[node]["Spec"]["Availability"]


@both
def test_only_the_ports_that_answered_before_a_maintenance_must_answer(release: str) -> None:
    ended, availability = play_scenario(release, maintain_a_node_that_does_not_reach_its_own_port)

    assert (ended.returncode, availability) == (0, "active"), ended.output


def join_beside_a_drained_manager_without_esp(stage: Stage) -> Ended:
    variables = {
        "swarm_networks": [{"name": "back", "encrypted": True}],
        "nodes_availability": "{{ 'drain' if inventory_hostname == 'node1' else 'active' }}",
    }
    with stage.hosts(workers=("node2", "node3")) as hosts:
        stage.groups(["node1"], ["node2"])
        stage.prepare("site", variables)
        # the manager runs no task, so it has no tunnel
        hosts["node1"].run("iptables-nft", "-A", "INPUT", "-p", "esp", "-j", "DROP")
        variables["firewall_encrypted"] = "{{ inventory_hostname != 'node1' }}"
        stage.groups(["node1"], ["node2", "node3"])
        return stage.play(play(role("firewall"), role("cluster")), variables)


@both
def test_a_join_needs_no_esp_on_a_drained_manager(release: str) -> None:
    ended = play_scenario(release, join_beside_a_drained_manager_without_esp)

    assert ended.returncode == 0, ended.output


def promote_with_filtered_output(stage: Stage) -> Ended:
    with stage.hosts(workers=("node2", "node3")) as hosts:
        # node3 is also the file server, so the manager may reach it on any port
        for rule in ("-A OUTPUT -o lo", "-A OUTPUT -m conntrack --ctstate ESTABLISHED,RELATED", "-A OUTPUT -d 10.97.0.13"):
            hosts["node1"].run("iptables-nft", *rule.split(), "-j", "ACCEPT")
        hosts["node1"].run("iptables-nft", "-P", "OUTPUT", "DROP")
        stage.prepare("site", {})
        return stage.play("site", {"nodes_role": "manager", "firewall_role": "manager"})


@both
def test_nodes_role_promotes_although_the_manager_filters_its_output(release: str) -> None:
    ended = play_scenario(release, promote_with_filtered_output)

    assert ended.returncode == 0, ended.output


def apply_a_saved_plan(stage: Stage) -> Ended:
    changed, plan = {"engine_daemon": {"max-concurrent-downloads": 6}}, stage.project / "plan.json"
    stage.use(VERSION_1)
    with stage.hosts():
        stage.prepare("site", changed, "--tags", "engine", "--check", "-e", f"site_plan_path={plan}")
        stage.use()
        return stage.play("site", changed, "--tags", "engine", "-e", f"site_approved_plan={plan}")


def test_a_plan_of_version_1_opens_and_needs_a_new_review() -> None:
    ended = play_scenario(TREE, apply_a_saved_plan)

    assert ended.returncode != 0
    assert "only in the approved plan: /etc/docker/daemon.json: set max-concurrent-downloads to 6" in ended.output
