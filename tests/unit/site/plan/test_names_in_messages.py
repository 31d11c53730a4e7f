# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan names objects and the variables that the user has set, and not the options of modules."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import at, entry_at
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan import on_each_host as host_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.options import services_options, stacks_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.node_names import entries_by_name
from fakes.engine import FakeEngine
from fakes.site import report, run_of

MANAGER = {"live_manager_info": report(1, "manager")}
SLOW = {"name": "web", "image": "web:1", "update_config": {"monitor": "10m"}}


@pytest.mark.parametrize(
    ("option", "name", "expected"),
    [
        ("services", "web", "service web.labels"),
        ("networks", "one (old)", "network one (old).labels"),
        ("containers", "db", "container db.labels"),
        ("volumes", "/srv/db", "volume /srv/db.labels"),
        ("backups", "db", "backup db.labels"),
        ("attachments", "db on front", "attachment db on front.labels"),
        ("services", "", "services[3].labels"),
        ("registries", "example.org", "registries[3] (example.org).labels"),
    ],
)
def test_an_object_goes_by_its_name(option, name, expected):
    with entries_by_name():
        assert at(entry_at(option, 3, name), "labels") == expected


@pytest.mark.parametrize(
    ("message", "variables", "expected"),
    [
        ("published[0].sources[1]: no.", {"swarm_published": []}, "swarm_published[0].sources[1]: no."),
        ("published[0].port: no.", {"swarm_published": [], "firewall_published": []}, "firewall_published[0].port: no."),
        ("peers[0]: no.", {"firewall_peers": ["x"]}, "firewall_peers[0]: no."),
        ("sysctls[vm.x]: no.", {"host_sysctls": {}}, "host_sysctls[vm.x]: no."),
        ("swarm_services[0].sysctls[a]: no.", {"host_sysctls": {}}, "swarm_services[0].sysctls[a]: no."),
    ],
)
def test_a_message_of_a_module_gets_the_names_of_the_inventory(message, variables, expected):
    requested = host_plans.HostPlans(phases={"any": "nodes"})
    plans = host_plans.explained(
        run_of({"m1": {**MANAGER, **variables}}), requested, {"any": {"problems": [message], "warnings": [message]}}
    )
    assert plans["any"]["problems"] == [expected]
    assert plans["any"]["warnings"] == [expected]


@pytest.mark.parametrize(
    ("variables", "advised"),
    [
        ({"swarm_wait_timeout": 60}, "swarm_wait_timeout"),
        ({"swarm_wait_timeout": 60, "stacks_wait_timeout": 60}, "swarm_wait_timeout"),
        ({"swarm_wait_timeout": 900, "services_wait_timeout": 60}, "services_wait_timeout"),
    ],
)
def test_a_refusal_advises_the_timeout_that_counts(run_module, variables, advised):
    engine = FakeEngine()
    engine.do(Call("POST", "/swarm/init", body={}))
    run_module("services", engine, {"services": [{"name": "web", "image": "web:0"}]})
    options = services_options(run_of({"m1": {**MANAGER, "swarm_services": [SLOW], **variables}}))
    assert f"waits only 60 s. Raise {advised}" in run_module("services", engine, options, True)["msg"]


def test_a_stack_has_its_own_timeout():
    run = run_of({"m1": {**MANAGER, "swarm_stacks": [{"name": "shop", "files": ["compose.yml"]}], "stacks_wait_timeout": 60}})
    assert stacks_options(run)["_timeout_name"] == "stacks_wait_timeout"
