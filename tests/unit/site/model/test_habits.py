# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Facts, the variables of other roles, and the scope of a run."""

import os
import re
import select
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.template import trust_as_template
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.facts import fact_use
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import PARSED_ROLES, READ_BY_TASKS, variables_by_role
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan import scope
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.combined import SitePlan
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.warnings import template_warnings
from fakes.site import report, run_of, site

CHECKOUT = Path(__file__).resolve().parents[4]
ADDRESS = trust_as_template("{{ ansible_facts.eth1.ipv4.address }}")


@pytest.mark.parametrize(
    ("template", "used"),
    [
        ("{{ ansible_default_ipv4.address }}", True),
        ("{{ ansible_facts['eth1'].ipv4.address }}", True),
        ("{{ hostvars[inventory_hostname]['ansible_' + interface].ipv4.address }}", True),
        ("{{ private_ip }}", True),
        ("{{ ansible_host | default(ansible_ssh_host) }}", False),
        ("{{ ansible_own }}", False),
        ("ansible_hostname {{ loop }}", False),
    ],
)
def test_facts_are_needed_only_if_a_template_uses_one(template: str, used: bool) -> None:
    others = {"private_ip": ADDRESS, "ansible_own": 1, "loop": trust_as_template("{{ loop }}")}
    host = site({"m1": {"swarm_address": trust_as_template(template), **others}})["m1"]
    assert fact_use(host, is_manager=True).used is used


@pytest.mark.parametrize(
    ("compose", "used"),
    [("# {{ ansible_hostname }}", False), ("env_file: a.j2", True), ("a: {file: a.conf, x-template: true}", True), ("file: a.conf", False)],
)
def test_the_templates_of_a_stack_can_need_facts(tmp_path: Path, compose: str, used: bool) -> None:
    (tmp_path / "compose.yml").write_text(compose)
    for name in ("a.j2", "a.conf"):
        (tmp_path / name).write_text("{{ ansible_hostname }}")
    host = site({"m1": {"swarm_stacks": [{"name": "s", "files": [str(tmp_path / "compose.yml")]}]}})["m1"]
    assert fact_use(host, is_manager=True).used is used


def test_the_file_of_a_lookup_can_need_facts(tmp_path: Path) -> None:
    (tmp_path / "web.conf").write_text("workers {{ ansible_processor_vcpus }}")
    content = trust_as_template("{{ lookup('ansible.builtin.template', inventory_dir ~ '/web.conf') }}")
    host = site({"m1": {"inventory_dir": str(tmp_path), "swarm_configs": [{"name": "web", "content": content}]}})["m1"]
    assert fact_use(host, is_manager=True).used


def test_a_lost_host_without_facts_stops_only_what_needs_its_address() -> None:
    run = run_of({"m1": {"live_manager_info": report(1, "manager")}, "w1": {"swarm_address": ADDRESS, "inventory_hostname": "w1"}})
    run.documents(run.names)
    assert run.site.problems == []
    assert "swarm_address: this value uses facts of w1, and the run has none." in run.hosts.address_problems[0]


def test_a_fact_that_a_host_lacks_names_the_host() -> None:
    host = site({"w1": {"swarm_address": ADDRESS, "inventory_hostname": "w1", "ansible_facts": {"gather_subset": ["all"]}}})["w1"]
    assert host.problems_of("swarm_address")[0].endswith("`ansible w1 -m setup` shows the facts of w1.")


@pytest.mark.parametrize(
    ("variables", "state"),
    [
        ({"firewall_state": "started"}, "present"),
        ({"firewall_state": trust_as_template("{{ 'stopped' }}"), "swarm_firewall_state": "absent"}, "absent"),
        ({"firewall_state": "absent"}, "absent"),
        ({"firewall_state": "present", "swarm_firewall_state": "absent"}, "absent"),
        ({"firewall_state": "absent", "swarm_ignored_variables": ["firewall_state"]}, "present"),
    ],
)
def test_firewall_state_can_belong_to_another_role(variables: dict[str, Any], state: str) -> None:
    host = site({"m1": variables}, strict=True)["m1"]
    assert host.value("firewall_state") == state
    assert host.problems == []


@pytest.mark.parametrize(("singular", "plural"), [("swarm_network", "swarm_networks"), ("swarm_registry", "swarm_registries")])
def test_a_singular_is_a_typo_only_without_its_plural(singular: str, plural: str) -> None:
    assert site({"m1": {singular: "a", plural: []}}).unknown_variables(["m1"]) == []
    assert f"Did you mean {plural}?" in site({"m1": {singular: "a"}}).unknown_variables(["m1"])[0]


@pytest.mark.parametrize(
    ("name", "role", "refused"), [("backup_folder", "", False), ("backup_folder", "backup", True), ("engine_version", "", True)]
)
def test_a_role_that_cannot_ignore_a_variable_says_so(name: str, role: str, refused: bool) -> None:
    host = site({"m1": {name: "a", "swarm_ignored_variables": [name], "ansible_role_name": f"meshwork.swarm.{role}"}})["m1"]
    assert any("in spite of swarm_ignored_variables" in problem for problem in host.problems) is refused


def test_no_task_reads_a_variable_that_can_be_ignored() -> None:
    tasks = "".join(path.read_text() for path in CHECKOUT.glob("roles/*/tasks/*.yml"))
    read = set(re.findall(r"\b\w+\b(?!:)", re.sub(r"#.*", "", tasks)))
    names = [name for role in PARSED_ROLES for name in variables_by_role()[role] if not name.endswith(READ_BY_TASKS)]
    # its task asks the list itself
    assert read.intersection(names) == {"firewall_state"}


@pytest.mark.parametrize(
    ("options", "text"),
    [
        ({}, ""),
        ({"tags": ["stacks", "services"]}, "Compared only services, stacks."),
        ({"skipped_tags": ["engine"]}, "Compared all areas except engine."),
        ({"tags": ["services"], "limited": True, "active": ["w1"], "targeted": ["w1"]}, "Nothing was compared."),
    ],
)
def test_the_scope_names_what_was_compared(options: dict[str, Any], text: str) -> None:
    run = run_of({"m1": {"live_manager_info": report(1, "manager")}, "w1": {"live_manager_info": report(2, "worker")}}, **options)
    assert scope.scope_of(run, SitePlan((), (), (), 2)) == text


def test_the_playbook_lists_the_tags_of_the_areas() -> None:
    (tasks,) = yaml.safe_load((CHECKOUT / "roles" / "site" / "tasks" / "main.yml").read_text())
    assert [tuple(task["tags"]) for task in tasks["block"] if "tags" in task] == [scope.TAGS]


def test_a_line_reaches_a_pipe_while_the_process_runs() -> None:
    program = "import ansible_collections.meshwork.swarm.plugins.plugin_utils, sys; print('1 of 3'); sys.stdin.read()"
    environment = {**os.environ, "PYTHONPATH": str(CHECKOUT / ".build" / "collections"), "PYTHONUNBUFFERED": ""}
    with subprocess.Popen([sys.executable, "-c", program], env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        assert process.stdout
        assert select.select([process.stdout], [], [], 120)[0]
        assert process.stdout.readline() == b"1 of 3\n"


@pytest.mark.parametrize(("second", "warns"), [("1", False), ("2", True)])
def test_a_template_that_differs_between_managers_gets_a_warning(tmp_path: Path, second: str, warns: bool) -> None:
    (tmp_path / "compose.yml.j2").write_text("services: {app: {image: 'app:{{ tag }}'}}")
    tags = {"m1": "1", "m2": second}
    hosts = {name: {"live_manager_info": report(number, "manager"), "tag": tags[name]} for number, name in enumerate(tags, 1)}
    run = run_of(hosts, common={"swarm_stacks": [{"name": "shop", "files": [str(tmp_path / "compose.yml.j2")]}]})
    assert run.site["m1"].stacks[0].services[0]["image"] == "app:1"
    assert any("another result on m2 than on m1" in warning for warning in template_warnings(run)) is warns
