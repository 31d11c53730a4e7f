# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only what the inventory gives may remove something unasked: a setting, a service of a stack, a label or a key of daemon.json."""

import json
from dataclasses import replace

import pytest
from ansible.template import trust_as_template as template
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import OwnPlay
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.tasks import configure_engine
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.nodes_role.tasks import update_nodes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.options import services_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.selection import Selected
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.whole_entries import stacks_of_inventory
from fakes.site import inventory_with, run_of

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
        ({"swarm_services": [FULL]}, {"services_list": [{**FULL, "image": "shop:3"}]}, True),
        ({"swarm_services": [FULL]}, {"services_list": [SHORT]}, False),
        ({"swarm_services": [FULL]}, {"swarm_services": [{**FULL, "publish": []}]}, False),
        ({}, {"swarm_services": [FULL]}, False),
        ({"swarm_services": INDIRECT, "shop": [FULL]}, {"shop": [SHORT]}, False),
        ({"swarm_services": INDIRECT}, {"shop": [SHORT]}, False),
        ({"swarm_services": template("{{ shop | from_json }}")}, {"shop": json.dumps([SHORT])}, False),
    ],
)
def test_which_service_is_of_the_inventory(inventory, others, is_of_inventory):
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
    assert stacks_of_inventory(replace(run, site=site)) == names


@pytest.mark.parametrize(("file", "names"), [("compose.yml", []), ("/srv/shop/compose.yml", ["shop"])])
def test_a_relative_file_in_the_play_of_a_user_can_be_that_of_a_role(file, names):
    inventory = {"swarm_stacks": [{"name": "shop", "files": [file]}]}
    run = run_of({"m1": inventory}, inventory=inventory_with(**inventory))
    assert stacks_of_inventory(replace(run, own_play=OwnPlay("stacks"))) == names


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
        ({"engine_daemon": template("{{ {'mtu': 1400} | combine(more | default({})) }}")}, {"more": {"debug": True}}, True, ["mtu"]),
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
        ({"swarm_labels": {"zone": "a"}}, {"swarm_labels": {"zone": "a", "gpu": "yes"}}, True, '["zone"]'),
        ({"swarm_labels": template("{{ mine }}")}, {"mine": {"gpu": "yes"}}, False, "unchanged"),
    ],
)
def test_which_labels_are_of_the_inventory(inventory, others, in_site, record):
    (entry,) = update_nodes(run_with(inventory, others, in_site))["nodes"]
    assert entry.get("labels", {}).get("io.meshwork.swarm.labels", "unchanged") == record
