# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who owns an entry, a stack, a label or a key of daemon.json, and so may remove something unasked."""

import json
from dataclasses import replace

import pytest
from ansible.template import trust_as_template as template
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.takeover import Definer
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.owner_names import folder_of_file, folder_of_playbook, owner_of_file
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.tasks import configure_engine
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.nodes_role.tasks import update_nodes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.options import services_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.selection import Selected
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.whole_entries import stack_owners
from fakes.site import inventory_with, run_of, written_in

from ...operations.test_changed_addresses import swarm

SHORT = {"name": "web", "image": "shop:2"}
FULL = {**SHORT, "publish": ["8081:8080"]}
TAGGED = {**FULL, "image": template("shop:{{ tag }}")}
INDIRECT = template("{{ shop }}")


@pytest.mark.parametrize(
    ("inventory", "others", "is_of_inventory"),
    [
        ({"swarm_services": [TAGGED]}, {"tag": "3"}, True),
        ({"swarm_services": [TAGGED], "tag": "1"}, {"tag": "3"}, True),
        ({"swarm_services": INDIRECT, "shop": [{**FULL, "env": {"A": template("{{ vault.a }}")}}]}, {"vault": {"a": "b"}}, True),
        ({"swarm_services": [{**FULL, "user": template("{{ ansible_facts.user }}")}]}, {"ansible_facts": {"user": "www"}}, True),
        ({"swarm_services": template("{{ by_stage[stage] }}"), "by_stage": {"test": [FULL]}}, {"stage": "test"}, True),
        ({"swarm_services": [FULL]}, {"services_list": [{**FULL, "image": "shop:3"}]}, False),
        ({"swarm_services": [FULL]}, {"services_list": [SHORT]}, False),
        ({"swarm_services": [FULL]}, {"swarm_services": [{**FULL, "publish": []}]}, False),
        ({"swarm_services": INDIRECT, "shop": [{**FULL, "env": template("{{ vault }}")}]}, {"vault": {"a": "b"}}, True),
        ({"swarm_services": template("{{ [{'name': 'web', 'image': 'shop:' ~ tag}] }}")}, {"tag": "3"}, True),
        ({}, {"swarm_services": [FULL]}, False),
        ({"swarm_services": INDIRECT, "shop": [FULL]}, {"shop": [SHORT]}, False),
        ({"swarm_services": INDIRECT}, {"shop": [SHORT]}, False),
        ({"swarm_services": template("{{ shop | from_json }}")}, {"shop": json.dumps([SHORT])}, False),
    ],
)
def test_which_service_is_of_the_inventory(inventory, others, is_of_inventory):
    """No value has a file, as in a dynamic inventory and in `-e`."""
    (entry,) = services_options(run_of({"m1": {**inventory, **others}}, inventory=inventory_with(**inventory)))["services"]
    assert (entry["_defined_by"] == "inventory") == is_of_inventory


@pytest.mark.parametrize(
    ("others", "names"),
    [
        ({}, ["shop"]),
        ({"stack_options": {"env": {"TAG": "2"}}}, ["shop"]),
        ({"file": "front/compose.yml"}, ["shop"]),
        ({"file": "back/compose.yml"}, []),
        ({"stacks_list": [{"name": "shop", "files": ["front/compose.yml", "more.yml"]}]}, []),
    ],
)
def test_which_stack_is_of_the_inventory(others, names):
    inventory = {"swarm_stacks": [{"name": "shop", "files": ["front/compose.yml"]}]}
    run = run_of({"m1": {}}, inventory=inventory_with(**inventory))
    site = run.site.changed(lambda own: Selected(type(own)({**own.raw, **inventory, **others}, own.template), {"stack": ["shop"]}))
    assert stack_owners(replace(run, site=site)) == dict.fromkeys(names, "inventory")


@pytest.mark.parametrize(
    ("files", "owners"),
    [
        (
            {
                "group_vars/all.yml": {"swarm_services": "{{ shop + blog }}", "shop": [FULL]},
                "site.yml": {"blog": [{**FULL, "name": "blog"}]},
            },
            ["inventory", "file site.yml"],
        ),
        (
            {"group_vars/all.yml": {"usual": {"user": "33"}}, "site.yml": {"swarm_services": ["{{ usual | combine(web) }}"], "web": SHORT}},
            ["file site.yml"],
        ),
        (
            {"group_vars/all.yml": {"app": "web"}, "roles/blog/vars/main.yml": {"swarm_services": [{**FULL, "name": "{{ app }}"}]}},
            ["role blog"],
        ),
        (
            {"group_vars/all.yml": {"apps": ["web"]}, "site.yml": {"swarm_services": "{{ [{'name': apps[0], 'image': 'shop:1'}] }}"}},
            ["file site.yml"],
        ),
        ({"group_vars/all.yml": {"swarm_services": "{{ shop | to_json | from_json }}"}, "site.yml": {"shop": [SHORT]}}, [""]),
    ],
    ids=["two lists", "common options", "a name from the inventory", "built by a template", "built from another's list"],
)
def test_an_entry_belongs_to_the_place_of_its_name(files, owners):
    loaded = {file: written_in(file, variables) for file, variables in files.items()}
    variables = {name: value for each in loaded.values() for name, value in each.items()}
    options = services_options(run_of({"m1": variables}, inventory=inventory_with(**loaded["group_vars/all.yml"])))
    assert [Definer.parse(entry["_defined_by"]).owner for entry in options["services"]] == owners


@pytest.mark.parametrize("listed", [[FULL], written_in("group_vars/all.yml", [FULL])], ids=["AWX", "a clone"])
def test_a_role_that_passes_on_a_list_of_the_inventory_does_not_own_its_entries(listed):
    of_role = written_in("roles/shop/vars/main.yml", {"swarm_services": "{{ shop }}"})
    (entry,) = services_options(run_of({"m1": {**of_role, "shop": listed}}, inventory=inventory_with(shop=listed)))["services"]
    assert entry["_defined_by"] == "inventory"


@pytest.mark.parametrize(
    ("marker", "start", "inventory"),
    [
        (".git", "apps", "/etc/ansible/hosts"),
        ("ansible.cfg", "..", "/etc/ansible/hosts"),
        ("", ".", "../inventory"),
        ("", "..", "inventory"),
    ],
    ids=["a clone", "an archive", "AWX", "only an inventory"],
)
@pytest.mark.parametrize(
    ("file", "owner"),
    [
        ("apps/shop/deploy.yml", "file apps/shop/deploy.yml"),
        ("apps/blog/deploy.yml", "file apps/blog/deploy.yml"),
        ("vars/services.yml", "file vars/services.yml"),
        ("apps/host_vars/m1/services.yml", "inventory"),
        ("roles/blog/tasks/more/deploy.yml", "role blog"),
        ("roles/blog/tests/play.yml", "file roles/blog/tests/play.yml"),
        ("../requirements_roles/blog/defaults/main.yml", "role blog"),
    ],
)
def test_an_owner_has_the_same_name_wherever_its_project_is(tmp_path, monkeypatch, marker, start, inventory, file, owner):
    project = tmp_path / "project"
    (project / "apps").mkdir(parents=True)
    (project / marker).touch()
    monkeypatch.chdir(project / start)
    variables = {
        "ansible_inventory_sources": [str(project / inventory)],
        "ansible_parent_role_paths": [f"{tmp_path}/requirements_roles/blog"],
    }
    assert owner_of_file(str(project / file), variables) == owner


@pytest.mark.parametrize(
    ("folder", "name"), [("plays/web", "plays/web"), (".", "."), ("inventory", ""), ("linked", ""), ("without_variables", "")]
)
def test_the_folder_of_a_playbook_counts_if_it_has_its_own_variables(tmp_path, folder, name):
    for each in (".git", "group_vars", "inventory/group_vars", "plays/web/group_vars", "linked", "without_variables"):
        (tmp_path / each).mkdir(parents=True)
    (tmp_path / "linked/group_vars").symlink_to("../inventory/group_vars")
    variables = {"ansible_inventory_sources": [str(tmp_path / "inventory/hosts.yml")], "playbook_dir": str(tmp_path / folder)}
    assert folder_of_playbook(variables) == name
    if folder != "without_variables":
        assert folder_of_file(str(tmp_path / folder / "group_vars/swarm/labels.yml"), variables) == name


@pytest.mark.parametrize("value", ["{{ {'mtu': 1400} | combine(more | default({})) }}", {"features": "{{ more | default(omit) }}"}])
def test_keys_that_a_template_takes_from_beside_the_playbook_have_its_folder(tmp_path, monkeypatch, value):
    (tmp_path / ".git").mkdir()
    monkeypatch.chdir(tmp_path)
    inventory = written_in("inventory/group_vars/all.yml", {"engine_daemon": value})
    beside = written_in("plays/group_vars/all.yml", {"more": {"debug": True}})
    sources = {"ansible_inventory_sources": ["inventory/hosts.yml"]}
    assert configure_engine(run_with({**inventory, **beside}, sources, True))["_role"]["_place"] == ["plays", "plays"]
    assert "_place" not in configure_engine(run_with({**inventory, "more": {}}, sources, True))["_role"]


def run_with(inventory, others, in_site):
    return replace(swarm("m1", {}, **{**inventory, **others}), planning=in_site, inventory=inventory_with(**inventory))


@pytest.mark.parametrize(
    ("inventory", "others", "in_site", "listed"),
    [
        ({}, {"engine_daemon": {}}, True, None),
        ({"engine_daemon": {}}, {}, True, []),
        ({"engine_daemon": None}, {}, True, None),
        ({}, {"engine_daemon": {}}, False, None),
        ({}, {"engine_daemon": {"debug": True}}, True, None),
        ({"engine_daemon": {"debug": True}}, {}, False, ["debug"]),
        ({"engine_daemon": {"dns": template("{{ servers }}")}}, {"servers": ["192.0.2.53"]}, True, ["dns"]),
        ({"engine_daemon": template("{{ {'mtu': 1400} | combine(more | default({})) }}")}, {"more": {"debug": True}}, True, None),
        ({"engine_daemon": {"mtu": 1400}}, {"engine_daemon": {"debug": True}}, True, None),
        pytest.param({"engine_daemon": {"mtu": 1400}}, {"engine_daemon": {"dns": None}}, True, None, id="the command that doctor prints"),
    ],
)
def test_which_keys_are_of_the_inventory(inventory, others, in_site, listed):
    record = configure_engine(run_with(inventory, others, in_site))["_role"].get("_listed")
    assert (record if record is None else list(record)) == listed


@pytest.mark.parametrize(
    ("inventory", "others", "in_site", "record"),
    [
        ({}, {}, True, "unchanged"),
        ({"swarm_labels": {}}, {}, True, None),
        ({}, {}, False, "unchanged"),
        ({"swarm_labels": {"zone": template("{{ zone }}")}}, {"zone": "a"}, False, '["zone"]'),
        ({"swarm_labels": ["zone=a"]}, {"swarm_labels": ["gpu=yes"]}, True, "unchanged"),
        ({"swarm_labels": {"zone": "a"}}, {"nodes_labels": {"gpu": "yes"}}, False, "unchanged"),
        ({"swarm_labels": {"zone": "a"}}, {"swarm_labels": {"zone": "a", "gpu": "yes"}}, True, "unchanged"),
        ({"swarm_labels": template("{{ mine }}")}, {"mine": {"gpu": "yes"}}, False, "unchanged"),
    ],
)
def test_which_labels_are_of_the_inventory(inventory, others, in_site, record):
    (entry,) = update_nodes(run_with(inventory, others, in_site))["nodes"]
    assert entry.get("labels", {}).get("io.meshwork.swarm.labels", "unchanged") == record
