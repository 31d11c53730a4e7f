# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What users of Ansible expect from any role: the vault, templates, facts, other roles beside it, tags, and ansible-pull."""

import base64
import json
import sys
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.own_labels import without_record
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.playbooks import PLAYBOOKS

from .conftest import CHANGED, Node, Play, Played

NOTHING: dict[str, Any] = {"*": {"*": {}}}
PAIR = {"m1": Node("manager"), "w1": Node()}
DEPLOYED = {"networks": [{"name": "shop_default"}]}
APP = "services:\n  app:\n    image: app:1\n"
ADDRESS = {"swarm_address": "{{ ansible_default_ipv4.address }}"}
WITH_FACTS = """#!{python}
import json, os, sys
if sys.argv[1].endswith("_setup.py"):
    open({log!r}, "a").write({host!r} + " ")
    print(json.dumps({{"ansible_facts": {facts!r}}}))
else:
    os.execv({simulated!r}, [{simulated!r}, *sys.argv[1:]])
"""


def with_facts(folder: Path, **variables: Any) -> dict[str, Node]:
    """Return a manager and a worker with these variables. The file `gathered` lists each run of the module setup."""
    nodes = {}
    (folder / "gathered").write_text("")
    for number, (name, role) in enumerate((("m1", "manager"), ("w1", "worker")), 11):
        facts = {"ansible_default_ipv4": {"address": f"10.97.0.{number}"}, "ansible_hostname": f"vm{number}"}
        everything = {**facts, "ansible_architecture": "x86_64", "gather_subset": ["all"]}
        python = folder / f"facts-{name}"
        paths = {"log": str(folder / "gathered"), "simulated": str(folder / f"python-{name}")}
        python.write_text(WITH_FACTS.format(python=sys.executable, host=name, facts=everything, **paths))
        python.chmod(0o755)
        nodes[name] = Node(role, variables={"ansible_python_interpreter": str(python), "ansible_host": f"198.51.100.{number}", **variables})
    return nodes


def gathered(folder: Path) -> list[str]:
    return sorted((folder / "gathered").read_text().split())


def planned(done: Played, host: str, name: str) -> Any:
    """Return the options with which a host has planned a phase."""
    assert done.returncode == 0, done.output
    return next(entry["options"] for entry in done.of("_host_plan")[host]["plans"] if entry["name"] == name)


def test_facts_work_in_the_address_and_in_labels(play: Play, tmp_path: Path) -> None:
    labels = {"host": "{{ ansible_hostname }}", "arch": "{{ ansible_facts.architecture }}"}
    done = play("site", with_facts(tmp_path, **ADDRESS, swarm_labels=labels), "--check", plans=NOTHING)
    assert planned(done, "w1", "firewall")["peers"] == ["10.97.0.11", "10.97.0.12"]
    assert [without_record(node["labels"]) for node in planned(done, "m1", "nodes")["nodes"]] == [
        {"host": f"vm{n}", "arch": "x86_64"} for n in (11, 12)
    ]
    assert gathered(tmp_path) == ["m1", "w1"]


@pytest.mark.parametrize("limit", ["m1", "w1"])
def test_hosts_outside_of_the_limit_get_their_facts(play: Play, tmp_path: Path, limit: str) -> None:
    done = play("site", with_facts(tmp_path, **ADDRESS), "--check", "--limit", limit, plans=NOTHING)
    assert planned(done, limit, "firewall")["peers"] == ["10.97.0.11", "10.97.0.12"]
    assert gathered(tmp_path) == ["m1", "w1"]


def test_a_host_that_is_no_node_gets_its_facts_as_in_the_playbook_edge(play: Play, tmp_path: Path) -> None:
    view = {"import_role": {"name": "meshwork.swarm.live_manager", "tasks_from": "view"}}
    own = [{"hosts": "edge", "gather_facts": False, "tasks": [view, {"debug": {"msg": "binds {{ edge_bind_addresses[0] }}"}}]}]
    (tmp_path / "own.yml").write_text(json.dumps(own))
    nodes = with_facts(tmp_path, edge_bind_addresses=[ADDRESS["swarm_address"]])
    done = play("own.yml", nodes, groups={"swarm_managers": ["m1"], "edge": ["w1"]}, parent="all")
    assert "binds 10.97.0.12" in done.text


def test_doctor_gathers_the_facts_that_the_variables_use(play: Play, tmp_path: Path) -> None:
    play("doctor", with_facts(tmp_path, **ADDRESS))
    assert gathered(tmp_path) == ["m1", "w1"]


@pytest.mark.parametrize("playbook", sorted(set(PLAYBOOKS) - {"adopt", "validate"}))
def test_each_playbook_gathers_the_facts_that_a_backup_uses(play: Play, tmp_path: Path, playbook: str) -> None:
    repository = "sftp:restic@{{ hostvars.m1.ansible_facts.default_ipv4.address }}:/srv/restic"
    backup = {"name": "db", "service": "db", "database": "postgres", "repository": repository, "password": "example-password"}
    groups = {"swarm_workers": ["w1"], "swarm_managers": ["m1"], "edge": ["m1"]}
    given = {"trace": {"to": "80"}, "reset": {"reset_confirmation": "no"}, "recover": {"recover_confirmation": "no"}}.get(playbook, {})
    done = play(playbook, with_facts(tmp_path, swarm_backups=[backup]), "--check", groups=groups, plans=NOTHING, **given)
    assert gathered(tmp_path) == ["m1", "w1"], done.output
    assert "uses facts of" not in done.text


@pytest.mark.parametrize("playbook", ["site", "status"])
def test_a_fact_in_the_variables_of_a_manager_counts_also_behind_a_worker(play: Play, tmp_path: Path, playbook: str) -> None:
    nodes = with_facts(tmp_path, swarm_services=[{"name": "web", "image": "web:1", "hostname": "{{ ansible_hostname }}"}])
    done = play(playbook, nodes, "--check", groups={"swarm_workers": ["w1"], "swarm_managers": ["m1"]}, plans=NOTHING)
    assert "m1" in gathered(tmp_path), done.output
    assert "uses facts of" not in done.text


def test_no_facts_are_gathered_for_the_variables_of_others(play: Play, tmp_path: Path) -> None:
    variables = {"motd": "{{ ansible_hostname }}", "swarm_labels": {"user": "{{ ansible_user | default('root') }}"}}
    done = play("site", with_facts(tmp_path, swarm_address="eth0", **variables), "--check", plans=NOTHING)
    assert done.returncode == 0, done.output
    assert gathered(tmp_path) == []


def test_a_deploy_renders_an_encrypted_template_with_facts(play: Play, tmp_path: Path) -> None:
    password = VaultSecret(b"right")
    template = APP + "    environment: {A: '{{ app_message }} {{ hostvars.w1.ansible_hostname }}'}\nsecrets:\n  key: {file: key}\n"
    (tmp_path / "compose.yml.j2").write_bytes(VaultLib().encrypt(template, password))
    (tmp_path / "key").write_bytes(VaultLib().encrypt(b"\xff\0", password))
    (tmp_path / "password").write_text("right")
    nodes = with_facts(tmp_path, app_message="hello", **ADDRESS)
    done = play("stack", nodes, "--check", "--vault-password-file", "password", listing=DEPLOYED, stack="shop", file="compose.yml.j2")
    assert planned(done, "m1", "stack_services")["services"][0]["env"] == {"A": "hello vm12"}
    assert base64.b64decode(planned(done, "m1", "stack_secrets")["secrets"][0]["content_base64"]) == b"\xff\0"


def test_the_variables_of_other_roles_do_not_stop_the_run(play: Play) -> None:
    others = {"firewall_state": "started", "swarm_network": "traefik-public", "swarm_stack": "shop", "services_list": ["nginx", "cron"]}
    ours = {"swarm_networks": [], "swarm_services": [{"name": "web", "image": "web:1"}]}
    refused = play("site", {"m1": Node("manager", variables={**others, **ours})}, "--check")
    listed = {"swarm_ignored_variables": ["swarm_stack", "services_list"]}
    done = play("site", {"m1": Node("manager", variables={**others, **ours, **listed})}, "--check")
    assert "firewall_state" not in refused.text
    assert "swarm_network:" not in refused.text
    assert refused.text.count("add its name to swarm_ignored_variables") == 2
    assert planned(done, "m1", "firewall")["state"] == "present"
    assert [entry["name"] for entry in planned(done, "m1", "services")["services"]] == ["web"]


def test_the_role_firewall_alone_leaves_firewall_state_to_another_role(play: Play, tmp_path: Path) -> None:
    own = [{"hosts": "all", "gather_facts": False, "roles": ["meshwork.swarm.firewall"]}]
    (tmp_path / "own.yml").write_text(json.dumps(own))
    done = play("own.yml", {"m1": Node("manager")}, firewall_state="started", swarm_firewall_state="absent")
    assert done.of("firewall")["m1"]["state"] == "absent", done.output


@pytest.mark.parametrize(
    ("playbook", "arguments", "message"),
    [
        ("site", "--tags service,host", "--tags service: no area of site has this tag. Did you mean services?"),
        ("site", "--skip-tags firewal", "--skip-tags firewal: no area of site has this tag. Did you mean firewall?"),
        ("site", "--tags deploy", "The tags of this run select no area of site. The tags are attachments, cluster,"),
        ("site", "--tags networks,services --limit w1", "its tags select only work of a manager. Add m1 to --limit."),
        ("reboot", "--limit m1 -e reboot_node=w1", "--limit m1: the playbook reboot has none of these hosts"),
        ("stack", "--tags stack -e stack=shop", "The tags of this run select no task of the playbook stack"),
        ("site", "--skip-tags always", "--skip-tags always skips all tasks of the playbook site"),
        ("verify", "--skip-tags verify", "The tags of this run select no task of the playbook verify"),
    ],
)
def test_a_playbook_fails_if_the_command_line_leaves_out_its_work(play: Play, playbook: str, arguments: str, message: str) -> None:
    done = play(playbook, PAIR, *arguments.split())
    assert (done.returncode, done.changes) == (2, []), done.output
    assert message in done.text


def test_the_tags_that_molecule_skips_stop_nothing(play: Play) -> None:
    done = play("site", PAIR, "--check", "--skip-tags", "molecule-notest,notest,molecule-idempotence-notest")
    assert (done.returncode, "notest" in done.text) == (0, False), done.output


def test_the_result_names_the_areas_and_a_peer_that_the_limit_keeps_from_others(play: Play) -> None:
    before, after = ({"in force": {"peers": peers}} for peers in (["10.97.0.11", "10.97.0.12"], ["10.97.0.11", "10.97.0.12", "10.97.0.13"]))
    plans = {"m1": {"firewall": {**CHANGED, "diff": [{"before": before, "after": after}]}}}
    done = play("site", {**PAIR, "w2": Node(swarm="")}, "--tags", "firewall", "--limit", "m1", plans=plans)
    assert "10.97.0.13: --limit keeps this new peer from the firewalls of w1." in done.text
    assert "Result: Applied the plan for the swarm: 1 change. Compared only firewall, on m1." in done.output.splitlines()


def test_a_tag_on_the_import_selects_all_areas(play: Play, tmp_path: Path) -> None:
    (tmp_path / "own.yml").write_text(json.dumps([{"import_playbook": "meshwork.swarm.site", "tags": ["docker"]}]))
    done = play("own.yml", PAIR, "--check", "--tags", "docker", plans=NOTHING)
    assert "Nothing to do: 2 hosts and the swarm are as defined in the inventory." in done.text


def test_beside_other_plays_a_playbook_only_says_that_it_has_no_work(play: Play, tmp_path: Path) -> None:
    imports = [{"import_playbook": f"meshwork.swarm.{name}"} for name in ("site", "rebalance")]
    own = {"hosts": "m1", "gather_facts": False, "tasks": [{"debug": {"msg": "own task"}, "tags": ["app"]}]}
    (tmp_path / "own.yml").write_text(json.dumps([*imports, own]))
    done = play("own.yml", PAIR, "--tags", "app")
    assert (done.returncode, done.changes) == (0, []), done.output
    assert all(text in done.text for text in ("select no area of site", "select no task of the playbook rebalance", "own task"))


@pytest.mark.parametrize(("playbook", "swarm"), [("site", "swarm1"), ("site", ""), ("service", "swarm1")])
def test_ansible_pull_on_a_worker_learns_that_it_needs_ssh(play: Play, tmp_path: Path, playbook: str, swarm: str) -> None:
    here = {"ansible_python_interpreter": str(tmp_path / "python-w1")}
    nodes = {"m1": Node("manager", variables=here), "w1": Node(swarm=swarm)}
    selected = {"service": "web"} if playbook == "service" else {}
    done = play(playbook, nodes, "--limit", "w1", swarm_services=[{"name": "web", "image": "web:1"}], **selected)
    assert "The run needs SSH to the other nodes. Set ansible_connection=ssh for m1 in the inventory" in done.text
    assert "Start " not in done.text
    assert (done.returncode, done.changes) == (2, [])


def test_ansible_pull_on_the_only_manager_works(play: Play, tmp_path: Path) -> None:
    here = {"ansible_python_interpreter": str(tmp_path / "python-m1")}
    done = play("site", {"m1": Node("manager"), "w1": Node(variables=here)}, "--limit", "m1", plans=NOTHING)
    assert "Nothing to do. Compared only m1 and the swarm." in done.text
    assert "local connection" not in done.text
