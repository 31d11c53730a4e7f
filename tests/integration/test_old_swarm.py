# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks on a swarm that others built, while a client asks. It ends with docs/start/stop-using.md, word for word.

The tests run in their order, on a lab of their own. With KEEP_LAB=1, the lab stays, and a later run can continue with any test.
"""

import json
import os
import re
import shlex

import pytest
import yaml
from stories.client import requesting
from stories.machines import CHECKOUT, LAB, LAB_NAME, Machines, eventually, run
from stories.old_swarm import SECONDS, OldSwarm

NAME = f"{LAB_NAME}-old"
PAGE = (CHECKOUT / "docs" / "start" / "stop-using.md").read_text()
NODE1, VIRTUAL, FLOATING = "10.97.0.11", "10.97.0.50", "10.97.0.100"
BACKUP = {"name": "db", "service": "db", "volumes": ["rows"], "repository": "/srv/repository", "password": "password-of-the-story"}
JOB = {
    "name": "cleanup",
    "image": "meshwork-lab:1",
    "command": ["true"],
    "mode": "replicated-job",
    "labels": {"meshwork.swarm.schedule": "03:00"},
}


def lab(*words):
    run([str(LAB), "--name", NAME, *words], timeout=1800)


def service(variables, name):
    return next(entry for entry in variables["swarm_services"] if entry["name"] == name)


@pytest.fixture(scope="module")
def machines():
    keeps = os.environ.get("KEEP_LAB")
    if not keeps:
        lab("down")
    lab("up", "--nodes", "3")
    yield Machines(NAME)
    if not keeps:
        lab("down")


@pytest.fixture(scope="module")
def swarm(machines):
    swarm = OldSwarm(machines)
    if not swarm.folder.exists():
        swarm.build()
        swarm.answer(NODE1)
    return swarm


@pytest.fixture(autouse=True)
def client(swarm, figures, request):
    """The requests to web during a test. Those that are lost while a node goes away are a measured value."""
    with requesting(["ip", "netns", "exec", swarm.machines.netns, "curl"], f"http://{NODE1}:8080/?", 1, 60) as requests:
        yield requests
    figures.append(f"{request.node.name}: {len(lost(requests))} of {len(requests)} requests lost")
    swarm.answer(NODE1)


def lost(requests):
    return [request for request in requests if request.status != 200]


@pytest.fixture
def no_loss(client):
    yield
    assert client and lost(client) == []


def test_adopt_writes_one_host_for_each_machine(swarm, no_loss):
    hosts = swarm.folder / "first.yml"
    hosts.write_text(run([str(LAB), "--name", NAME, "inventory"]).stdout)
    swarm.command(
        ["ansible-playbook", "-i", str(hosts), "meshwork.swarm.adopt", "-e", f"adopt_path={swarm.inventory} adopt_encrypt=false"]
    ).succeeded()
    groups = yaml.safe_load((swarm.inventory / "hosts.yml").read_text())["swarm"]["children"]
    assert [list(group["hosts"]) for group in groups.values()] == [["node1", "node3"], ["node2"]]
    notes = (swarm.inventory / "NOT-ADOPTED.md").read_text()
    assert all(word in notes for word in (VIRTUAL, *swarm.down_nodes().values()))
    (warning,) = re.findall(r"WARNING.*", swarm.play("validate").output)
    assert "2 managers tolerate" in warning


def test_the_first_site_changes_only_the_hosts(swarm, no_loss):
    with swarm.editing() as variables:
        variables.update(swarm_unlock_key=swarm.docker("swarm unlock-key -q"), swarm_wait_timeout=SECONDS)
    before = swarm.containers()
    played = swarm.play("site")
    assert {change["role"] for change in played.plan["changes"] if change["action"] != "record"} <= {"engine", "host", "firewall"}
    assert all(played.shows(f"removal_node={node}") for node in swarm.down_nodes().values())
    assert swarm.containers() == before


def test_status_names_the_stale_nodes_and_report_the_ingress_network(swarm, no_loss):
    played = swarm.play("status")
    assert all(played.shows(node) for node in swarm.down_nodes().values())
    swarm.play("report", report_path=str(swarm.folder / "swarm.html"), report_verify=False)
    assert "my-ingress" in (swarm.folder / "swarm.html").read_text()


def test_doctor_finds_only_the_stale_nodes_and_the_two_managers(swarm, no_loss):
    stale = swarm.down_nodes()
    played = swarm.attempt("doctor")
    # F40: two managers tolerate no loss
    assert set(re.findall(r"\bF\d+\b", played.output)) == {"F40", "F43"}
    assert all(played.shows(f"removal_node={node}") for node in stale.values())


def test_the_team_adds_a_floating_address_a_backup_a_job_and_a_limit(swarm, no_loss):
    with swarm.editing() as variables:
        variables.update(swarm_floating_addresses=[FLOATING], swarm_backups=[{**BACKUP, "local_repository": True}])
        variables["swarm_published"] = [{"port": 8082, "sources": ["peers"]}]
        if JOB not in variables["swarm_services"]:
            variables["swarm_services"].append(JOB)
    swarm.play("site")
    assert swarm.answer(FLOATING) and swarm.answer(VIRTUAL)


def test_edge(swarm, no_loss):
    with swarm.editing("hosts.yml") as groups:
        groups["edge"] = {"hosts": {"node1": None}}
    swarm.play("edge")
    assert swarm.machines.curl(f"--header Host:api.test http://{NODE1}")


def test_stack_and_rollback(swarm, no_loss):
    compose = swarm.inventory / "group_vars/swarm/stacks.d/wiki.yml"
    adopted = compose.read_text()
    compose.write_text(adopted.replace("first", "second"))
    swarm.play("stack", stack="wiki")
    assert "second" in swarm.answer(NODE1, 8081)
    compose.write_text(adopted)
    swarm.play("rollback", stack="wiki")
    assert "first" in swarm.answer(NODE1, 8081)


def test_restart_with_a_port_in_host_mode(swarm, no_loss):
    (before,) = swarm.machines.tasks("api").values()
    swarm.play("restart", service="api")
    (after,) = swarm.machines.tasks("api").values()
    assert after != before


def test_a_backup_on_the_node_whose_hostname_a_stale_one_has(swarm, no_loss):
    swarm.in_task("db", "echo saved >/data/rows")
    swarm.play("backup_volume")
    swarm.in_task("db", "echo later >/data/rows")
    swarm.play("restore_volume", restore_volume_backup="db")
    assert swarm.in_task("db", "cat /data/rows") == "saved"


def test_move_volume_of_a_service_that_had_a_constraint(swarm, no_loss):
    with swarm.editing() as variables:
        service(variables, "db").update(placement={"constraints": []}, pinned=True)
    swarm.play("service", service="db")
    swarm.play("move_volume", move_volume_service="db", move_volume_node="node1")
    assert list(swarm.machines.tasks("db").values()) == ["node1"]
    assert swarm.in_task("db", "cat /data/rows") == "saved"


def test_a_manager_is_unlocked_after_its_backup(swarm):
    swarm.play("backup", backup_folder=str(swarm.folder), backup_node="node3", backup_encrypt=False, swarm_allow_interruption=True)
    assert list(swarm.folder.glob("*.tar.gz"))
    assert swarm.machines.membership()["node3"] == "active"


def test_the_gateway_bridge_is_replaced(swarm):
    swarm.play("site", "--limit", "node2", "--tags", "host", swarm_gwbridge={"mtu": 1400}, host_gwbridge_replace="drained")
    assert swarm.machines.inspect("network", "docker_gwbridge", "node2")["Options"]["com.docker.network.driver.mtu"] == "1400"
    assert swarm.answer("10.97.0.12")


def test_a_worker_moves_to_the_second_address_of_its_interface(swarm):
    swarm.machines.shell("node2", "ip address replace 10.97.0.22/24 dev eth0")
    with swarm.editing("hosts.yml") as groups:
        groups["swarm"]["children"]["swarm_workers"]["hosts"]["node2"]["swarm_address"] = "10.97.0.22"
    swarm.play("readdress")
    assert swarm.machines.shell("node2", "docker info --format '{{.Swarm.NodeAddr}}'").strip() == "10.97.0.22"


def test_remove_node_names_the_virtual_address_and_the_edge_follows(swarm):
    if list(swarm.machines.tasks("api").values()) != ["node2"]:
        swarm.docker("node update --availability pause node1 && docker node update --availability pause node3")
        swarm.docker("service update --force --quiet api")
        swarm.docker("node update --availability active node1 && docker node update --availability active node3")
    assert swarm.play("remove_node", removal_node="node2").shows(f"holds the virtual address {VIRTUAL}")
    swarm.machines.shell("node2", "systemctl stop keepalived; ip address del 10.97.0.22/24 dev eth0")
    assert swarm.answer(VIRTUAL)
    _node, container = swarm.machines.container("api")
    route = f"--header Host:api.test http://{NODE1}"
    eventually(lambda: swarm.machines.curl(route), lambda answer: answer == container, 60, "the route leads to the new task")
    assert "10.97.0.22" not in swarm.machines.shell("node1", "cat /etc/meshwork-swarm-edge/haproxy.cfg")


def test_recover(swarm):
    with swarm.editing() as variables:
        key = variables["swarm_unlock_key"]
    swarm.machines.leave(["node3"])
    played = swarm.play("recover", recover_node="node1", recover_confirmation="force a new cluster", recover_unlock_key=key)
    assert swarm.machines.curl(f"http://{NODE1}:8080") or played.shows("port 8080/tcp does not answer")
    with swarm.editing() as variables:
        variables["swarm_unlock_key"] = swarm.docker("swarm unlock-key -q")


def test_site_does_not_count_the_lost_manager(swarm):
    down = eventually(swarm.down_nodes, lambda nodes: "node3" in nodes, SECONDS, "the lost manager is down")
    with swarm.editing("hosts.yml") as groups:
        children = groups["swarm"]["children"]
        children["swarm_workers"]["hosts"] = {}
        children["swarm_managers"]["hosts"]["node2"] = {"ansible_host": "10.97.0.12"}
    played = swarm.play("site")
    assert played.shows(f"removal_node={down['node3']}")
    assert swarm.docker("info --format '{{.Swarm.Managers}}'") == "3"


def test_rotate_after_its_advice(swarm, no_loss):
    secrets = ["worker_token", "ca"]
    certificate = swarm.docker("swarm ca")
    before = swarm.containers()
    for node in re.findall(r"removal_node=(\w+)", swarm.refusal("rotate", rotate_secrets=secrets)):
        swarm.play("remove_node", removal_node=node)
    assert (swarm.down_nodes(), swarm.containers()) == ({}, before)
    swarm.play("rotate", rotate_secrets=secrets)
    assert swarm.docker("swarm ca") != certificate


def test_the_rules_stay_while_ufw_would_block_the_encrypted_network(swarm, no_loss):
    assert "proto esp" in swarm.refusal("site", "--tags", "firewall", swarm_firewall_state="absent")
    assert all(swarm.machines.rules().values())


def test_the_page_removes_all_that_is_ours(swarm, no_loss):
    before = swarm.containers()
    with swarm.editing() as variables:
        for entry in (*variables["swarm_backups"], service(variables, "cleanup")):
            entry["state"] = "absent"
    (switches,) = re.findall(r"```yaml\n(.*?)```", PAGE, flags=re.DOTALL)
    (swarm.folder / "stop.yml").write_text(switches)
    paths = {"production": str(swarm.inventory), "@stop.yml": f"@{swarm.folder}/stop.yml"}
    for line in re.findall(r"^\$ (.+)$", PAGE.replace("192.0.2.", "10.97.0."), flags=re.MULTILINE):
        played = swarm.command([paths.get(word, word) for word in shlex.split(line)]).succeeded()
        if "--check" in line:
            assert played.shows("8082")
    assert swarm.containers() == before
    listings = (
        # meshwork-packages is the apt source of the lab
        "find /etc /opt /usr/local /var/lib /var/cache -path /var/lib/docker -prune -o"
        " -iname '*meshwork*' ! -name '*meshwork-packages*' -print",
        "grep -ril meshwork /etc/ufw /etc/docker",
        "systemctl list-units --all --plain --no-legend 'meshwork*'",
        "{ iptables-save; ip6tables-save; ipset list -n; nft list tables; ufw status; docker config ls; } | grep -i meshwork",
        f"ip -o address show to {FLOATING}",
    )
    left = swarm.machines.everywhere("; ".join(listings))
    assert not any(left.values()), json.dumps(left, indent=1)


def test_a_node_joins_by_hand_and_the_idle_encrypted_network_works(swarm):
    lab("up", "--nodes", "4")
    machines = swarm.machines = Machines(NAME)
    swarm.join("node4", "worker", machines.addresses["node4"])
    swarm.await_tasks(agent=4)
    agents = {node: machines.containers("agent", node)[0] for node in machines.nodes}
    for origin in ("node4", "node1"):
        addresses = eventually(
            lambda node=origin: machines.lookup(node, agents[node], "tasks.agent"), lambda found: len(found) == 4, SECONDS, "all tasks"
        )
        machines.everywhere("conntrack -F")
        answers = machines.shell(origin, f"docker exec {agents[origin]} wget -T 30 -qO- " + " ".join(f"{each}:8080" for each in addresses))
        assert all(container in answers for container in agents.values())
