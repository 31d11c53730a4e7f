# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What Docker refuses or ignores is named with its file and its line."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.engine_changes import EngineVersion
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.networks_role.parents import OnParent, judge_parents
from fakes.site import report as host_report
from fakes.site import run_of

from .validating import assert_messages, project

NETWORKS = "swarm_networks: [{name: lan, driver: macvlan, config_from: lan-config}, {name: back, internal: true, attachable: true}]"
STACK = "swarm_stacks: [{name: app, files: [compose.yml]}]"


def host(published, target=8080):
    return f"{{published_port: {published}, target_port: {target}, mode: host}}"


def dead(report):
    assert all("never answer" in problem for problem in report.problems)
    return [message for message in (*report.problems, *report.warnings) if "never answer" in message]


def test_services_stacks_and_containers_get_a_message_each():
    compose = """services:
  web:
    image: app
    networks: [own]
    ports: [{published: 90, target: 80, mode: host}]
  sensor:
    image: app
    networks: [lan]
    ports: [{published: 91, target: 80, mode: host}]
networks: {own: {internal: true}, lan: {external: true}}
"""
    report = project(
        NETWORKS,
        "swarm_services:",
        f"  - {{name: twice, image: app, publish: [{host(8003)}, {host(8004)}]}}",
        f"  - {{name: sensor, image: app, networks: [lan], endpoint_mode: dnsrr, publish: [{host(8102)}]}}",
        "swarm_local_networks: [{name: closed, internal: true}]",
        "swarm_containers:",
        "  - {name: box, image: app, networks: [back, closed], publish: ['92:80']}",
        "  - {name: open, image: app, networks: [back, bridge], publish: ['93:80']}",
        STACK,
        files={"compose.yml": compose},
    )
    assert_messages(
        dead(report),
        ("swarm.yml:3", "port 8003->8080/tcp will never answer"),
        ("swarm.yml:4", "macvlan network lan"),
        ("swarm.yml:7", "only internal networks (back, closed)"),
        ("compose.yml:2", "only internal networks (app_own)"),
        ("compose.yml:6", "macvlan network lan"),
    )


@pytest.mark.parametrize("name", ["shop.backend", "my net", "Saë", "a-", "n" * 64, "default", "host", "none", "bridge"])
def test_the_swarm_refuses_these_names_of_networks(name):
    report = project("swarm_networks:", "  - {name: front}", f"  - {{name: {name}}}")
    assert_messages(report.problems, ("swarm.yml:3", ".name"))


def test_a_stack_cannot_have_such_a_network():
    compose = "services: {web: {image: app, networks: [a.b]}}\nnetworks:\n  a.b: {}\n"
    (problem,) = project(STACK, files={"compose.yml": compose}).problems
    assert "compose.yml:3: " in problem and "app_a.b" in problem


def test_local_and_absent_networks_can_have_such_a_name():
    assert project("swarm_networks: [{name: a.b, state: absent}]", "swarm_local_networks: [{name: c.d}]").problems == []


def test_a_service_cannot_use_the_network_none():
    report = project("swarm_services: [{name: web, image: app, networks: [none]}]")
    assert_messages(report.problems, ("swarm.yml:1", "cannot use the network none"))


def test_an_alias_needs_a_network_with_service_discovery():
    report = project(
        "swarm_networks: [{name: nat, driver: bridge}, {name: front}]",
        "swarm_services:",
        "  - {name: a, image: app, networks: [{name: nat, aliases: [db]}]}",
        "  - {name: shop_www, image: app, networks: [{name: nat, aliases: [www]}, {name: front, aliases: [www]}]}",
        "  - {name: c, image: app, networks: [nat]}",
        "  - {name: d, image: app, networks: [{name: nat, aliases: [api]}, {name: front, aliases: [api]}]}",
    )
    assert_messages(report.problems, ("swarm.yml:3", "db will never resolve on nat"), ("swarm.yml:6", "api will never resolve on nat"))


@pytest.mark.parametrize(
    ("drivers", "options", "second_config", "warning"),
    [
        (("macvlan", "macvlan"), "parent: eth1", "two", ""),
        (("ipvlan", "ipvlan"), "parent: eth1.10, ipvlan_mode: l3", "two", ""),
        (("macvlan", "ipvlan"), "parent: eth1", "two", "also needs the parent interface eth1"),
        (("ipvlan", "ipvlan"), "parent: eth1", "two", "also needs the parent interface eth1"),
        (("macvlan", "macvlan"), "parent: eth1, macvlan_mode: passthru", "two", "also needs the parent interface eth1"),
        (("macvlan", "macvlan"), "parent: eth2", "one", "also needs the subnet of one"),
        (
            ("macvlan", "macvlan"),
            "parent: eth2, macvlan_mode: l2",
            "two",
            "because macvlan_mode is l2. Use bridge, private, vepa or passthru",
        ),
        (("macvlan", "ipvlan"), "", "two", "it has no parent interface"),
        (("macvlan", "macvlan"), "", "''", "it has no parent interface"),
    ],
)
def test_networks_on_a_parent_interface(drivers, options, second_config, warning):
    report = project(
        "swarm_networks:",
        f"  - {{name: a, driver: {drivers[0]}, config_from: one}}",
        f"  - {{name: b, driver: {drivers[1]}, config_from: {second_config}}}",
        "swarm_local_networks:",
        "  - {name: one, config_only: true, driver_opts: {parent: eth1}}",
        f"  - {{name: two, config_only: true, driver_opts: {{{options}}}}}",
    )
    # two networks that exclude each other can still serve different nodes
    found, others = (report.warnings, report.problems) if "also needs" in warning else (report.problems, report.warnings)
    assert others == []
    assert_messages(found, *([("swarm.yml:3", warning)] if warning else []))


@pytest.mark.parametrize(
    ("drivers", "options", "problem", "warning"),
    [
        (("ipvlan", "ipvlan"), "parent: eth1", "also needs the parent interface eth1", ""),
        (("macvlan", "macvlan"), "parent: eth1, macvlan_mode: passthru", "also needs the parent interface eth1", ""),
        (("macvlan", "macvlan"), "parent: eth2, macvlan_mode: l2", "because macvlan_mode is l2", ""),
        (("macvlan", "ipvlan"), "parent: eth1", "", "also needs the parent interface eth1"),
        (("macvlan", "macvlan"), "parent: eth1", "", ""),
        (("macvlan", "macvlan"), "parent: lo", "refuses the loopback interface", ""),
        (("macvlan", "ipvlan"), "parent: eth2, ipvlan_flag: l2", "", "because ipvlan_flag is l2"),
    ],
)
def test_a_local_network_that_docker_does_not_create_is_a_problem(drivers, options, problem, warning):
    report = project(
        "swarm_local_networks:",
        f"  - {{name: a, driver: {drivers[0]}, driver_opts: {{parent: eth1}}}}",
        f"  - {{name: b, driver: {drivers[1]}, driver_opts: {{{options}}}}}",
    )
    assert_messages(report.problems, *([("swarm.yml:3", problem)] if problem else []))
    assert_messages(report.warnings, *([("swarm.yml:3", warning)] if warning else []))


@pytest.mark.parametrize(("config", "is_refused"), [("subnet: 10.9.0.0/24", True), ("", False)])
def test_two_local_networks_cannot_share_the_subnet_of_a_config_only_network(config, is_refused):
    report = project(
        "swarm_local_networks:",
        f"  - {{name: one, config_only: true, driver_opts: {{parent: eth1}}, {config}}}",
        "  - {name: a, driver: macvlan, config_from: one}",
        "  - {name: b, driver: macvlan, config_from: one}",
    )
    assert any("swarm.yml:4" in problem and "also needs the subnet of one" in problem for problem in report.problems) == is_refused


@pytest.mark.parametrize(("version", "existing", "is_refused"), [("23.0.0", [], True), ("20.10.24", [], False), ("29.7.2", ["a"], False)])
def test_an_engine_that_knows_ipvlan_flag_creates_no_network_with_a_wrong_one(version, existing, is_refused):
    info = {**host_report(1, engine_version=version), "local_networks": [{"name": name} for name in existing]}
    entry = {"name": "a", "driver": "ipvlan", "driver_opts": {"parent": "eth1", "ipvlan_flag": "l2"}}
    problems, warnings = judge_parents(run_of({"m1": {"live_manager_info": info, "swarm_local_networks": [entry]}}), "m1")
    assert (len(problems), len(warnings)) == (is_refused, not is_refused)


def test_a_network_without_a_parent_leaves_the_gateway_to_an_overlay_network():
    service = f"swarm_services: [{{name: web, image: app, networks: [lan, front], publish: [{host(80)}]}}]"
    networks = "swarm_networks: [{name: lan, driver: macvlan, config_from: one, internal: true}, {name: front}]"
    assert not dead(project(service, networks, "swarm_local_networks: [{name: one, config_only: true}]"))
    networks = networks.replace(", internal: true", "")
    assert dead(project(service, networks, "swarm_local_networks: [{name: one, config_only: true, driver_opts: {parent: eth1}}]"))


def test_addresses_that_no_host_can_have():
    report = project("swarm_networks: [{name: group, subnet: 224.7.0.0/24}]")
    assert_messages(report.problems, ("swarm.yml:1", "multicast or loopback"))


@pytest.mark.parametrize(("version", "is_exclusive"), [("26.1.5", True), ("27.0.1", False), ("", False)])
def test_an_old_engine_has_one_macvlan_network_on_each_parent(version, is_exclusive):
    network = OnParent("lan", "macvlan", {"parent": "eth1"}, "", is_local=False)
    assert network.is_exclusive(EngineVersion.parse(version)) == is_exclusive
