# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each fix of the doctor that names a variable gives an inventory that `validate` and the plan accept."""

import ast
import re
from pathlib import Path

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import Json
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.checks import find_causes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.network_checks.network_fixes import mtu_fix, subnet_fix
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import VARIABLES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.ingress_role.tasks import ingress_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.networks_role.tasks import swarm_network_options
from fakes.engine import FakeEngine
from fakes.evidence import recorded
from fakes.module import Runner
from fakes.site import run_of
from fakes.week import App

from .validating import CHECKOUT, assert_messages, project

BACKUP = "{name: db, service: db, volumes: [db], repository: 's3:example.org/staging', password: planted-password}"
WEB = "swarm_services: [{name: web, image: 'shop:1'}]"
FIXES = {
    "Set `host_rp_filter: 2`": "host_rp_filter: 2",
    "keep `host_interfaces_unmanaged: true`": "host_interfaces_unmanaged: true",
    "set a free `subnet` in swarm_gwbridge": "swarm_gwbridge: {subnet: 172.31.240.0/22}\nhost_gwbridge_replace: drained",
    "Set `swarm_gwbridge` with a free subnet": "swarm_gwbridge: {subnet: 172.31.240.0/22}",
    "in `swarm_gwbridge` of this host": "swarm_gwbridge: {mtu: 1280}",
    "set `iptables: null` there": "engine_daemon: {iptables: null}",
    "set `ip: null` in engine_daemon": "engine_daemon: {ip: null}",
    "of the service to `host_sysctls`": "host_sysctls: {vm.max_map_count: 262144}",
    "Set `live-restore: false` in engine_daemon": "engine_daemon: {live-restore: false}",
    "`dns` in engine_daemon": "engine_daemon: {dns: [192.0.2.53]}",
    "`insecure-registries` in `engine_daemon`": "engine_daemon: {insecure-registries: ['127.0.0.1:5000']}",
    "set such an address as swarm_address": "swarm_address: wg0",
    "set `swarm_registries`": "swarm_registries: [{server: registry.example.org, username: ci, password: planted-password}]",
    "set `swarm_labels` for a host": "swarm_labels: {zone: a}",
    "`swarm_images: {digests: true}`": f"swarm_images: {{digests: true}}\n{WEB}",
    "correct its name in swarm_checks": f"swarm_checks: [{{service: web, port: 8080}}]\n{WEB}",
    "its entry in swarm_backups": (
        f"swarm_backups: [{BACKUP}]\nswarm_services: [{{name: db, image: 'shop:1', mounts: ['db:/data'], pinned: true}}]"
    ),
    "Set `swarm_ingress` if the inventory lacks it": "swarm_ingress: {subnet: 10.20.0.0/24}",
    "a different `ip_range` for each host": (
        "swarm_local_networks: [{name: lan, config_only: true, replace: rolling, subnet: 192.168.7.0/24,"
        ' ip_range: "192.168.7.{{ 32 * (1 + groups.swarm.index(inventory_hostname)) }}/27"}]'
    ),
    "define it in swarm_local_networks": "swarm_local_networks: [{name: lan, config_only: true, subnet: 192.168.7.0/24}]",
    "--tags ingress -e ingress_replace=in_use": "ingress_replace: in_use",
    "a smaller `mtu` in swarm_ingress": "swarm_ingress: {mtu: 1230}\nswarm_networks: [{name: front, mtu: 1230, replace: rolling}]",
    "set `subnet` in swarm_ingress": (
        "swarm_ingress: {subnet: 10.20.0.0/24}\nswarm_networks: [{name: front, subnet: 10.20.1.0/24, replace: rolling}]"
    ),
}
"""A part of each fix, and the inventory of a user who follows it. The tests below follow those of network_fixes.py."""
NO_FIXES = (
    "the same name and repository in swarm_backups",
    "snapshots that swarm_backups suggests",
    "the limits of swarm_published",
    "the limit of this port in swarm_published",
    "`swarm_published` closes it",
    "see swarm_checks",
    "restore_volume_backup=",
    "removal_node=",
    "preflight_ignore",
)
"""These texts only explain, or name the argument of another playbook."""


def texts_with_variables() -> list[str]:
    """The sentences of the doctor that name a variable of the inventory or of a role."""
    names = set(VARIABLES)
    for specs in CHECKOUT.glob("roles/*/meta/argument_specs.yml"):
        names.update(re.findall(rf"\b{specs.parents[1].name}_\w+(?=:)", specs.read_text()))
    files = [*CHECKOUT.glob("plugins/plugin_utils/_doctor/**/*.py"), *CHECKOUT.glob("plugins/module_utils/_diagnosis/*/*.py")]
    texts = []
    for path in files:
        if path.name in ("network_fixes.py", "mend.py", "tasks.py") or path.parent.name in ("preflight", "trace"):
            continue
        nodes = list(ast.walk(ast.parse(path.read_text())))
        docstrings = {id(node.value) for node in nodes if isinstance(node, ast.Expr)}
        strings = [node.value for node in nodes if isinstance(node, ast.Constant) and id(node) not in docstrings]
        texts += [text for text in strings if isinstance(text, str) and " " in text and names.intersection(re.findall(r"\w+", text))]
    return texts


def test_the_table_has_each_fix_that_names_a_variable() -> None:
    texts = texts_with_variables()
    unknown = [text for text in texts if not any(part in text for part in (*FIXES, *NO_FIXES))]
    assert not unknown, "\n".join(unknown)
    assert [part for part in FIXES if not any(part in text for text in texts)] == []


@pytest.mark.parametrize("fix", FIXES)
def test_validate_accepts_the_inventory_after_a_fix(fix: str) -> None:
    assert not project(FIXES[fix]).problems


def settings_of(fix: str) -> Json:
    """The options that a fix writes out."""
    return {option: yaml.safe_load(value) for option, value in re.findall(r"`([\w.]+): (\w+)`", fix)}


def follow(fix: str, name: str, **chosen: str) -> Json:
    """The variables of a user who follows a fix for a network, and has `chosen` the values that it leaves open."""
    settings = settings_of(fix) | chosen
    variables: Json = dict(re.findall(r"-e (\w+)=(\w+)", fix))
    if "swarm_ingress" in fix:
        return variables | {"swarm_ingress": settings}
    return variables | {"swarm_networks": [{"name": name, **settings}]}


def assert_accepted(run_module: Runner, variables: Json, underlay: int = 1500) -> None:
    """Validate an inventory, and plan it on a swarm in which a service uses the network front and publishes a port."""
    assert not project(yaml.safe_dump(variables)).problems
    engine = FakeEngine()
    run_module("cluster", engine, {})
    run_module("networks", engine, {"networks": [{"name": "front"}]})
    web = {"name": "web", "image": "shop:1", "networks": [{"name": "front"}], "publish": [{"published_port": 9000, "target_port": 8080}]}
    assert not run_module("services", engine, {"services": [web]})["failed"]
    run = run_of({"node1": variables})
    module, options = ("ingress_network", ingress_options) if "swarm_ingress" in variables else ("networks", swarm_network_options)
    hosts = {"underlay": [{"host": "node1", "interface": "eth0", "mtu": underlay}]}
    result = run_module(module, engine, {**options(run), **hosts}, check=True)
    assert not result["failed"], result["msg"]
    assert result["changed"]


def findings_behind_a_tunnel(*mtus: int) -> list:
    hosts = recorded()
    for host, mtu in zip(hosts.values(), mtus, strict=True):
        host["kernel"]["links"]["eth0"]["mtu"] = mtu
    return [case.finding for case in find_causes(read_cluster(hosts))]


@pytest.mark.parametrize("name", ["ingress", "front"])
@pytest.mark.parametrize("mtus", [(1280, 1280, 1280), (1400, 1400, 1280)])
def test_the_plan_accepts_the_fix_for_a_small_mtu(run_module: Runner, name: str, mtus: tuple[int, ...]) -> None:
    (fix,) = [finding.fix for finding in findings_behind_a_tunnel(*mtus) if finding.id == "F07" and name in finding.subject]
    assert settings_of(fix)["mtu"] == 1230
    assert_accepted(run_module, follow(fix, name), underlay=1280)


def test_the_mtu_of_the_overlay_networks_does_not_hide_that_of_docker_gwbridge() -> None:
    assert {"F07", "F08"} <= {finding.id for finding in findings_behind_a_tunnel(1280, 1280, 1280)}


@pytest.mark.parametrize("name", ["ingress", "front"])
def test_the_plan_accepts_the_fix_for_a_subnet(run_module: Runner, name: str) -> None:
    fix = subnet_fix({"ingress": name == "ingress"}, "a free subnet")
    assert_accepted(run_module, follow(fix, name, subnet="10.20.0.0/22"))


def test_a_deploy_accepts_the_fix_for_the_network_of_a_stack(run_module: Runner, tmp_path: Path) -> None:
    app = App(run_module, tmp_path)
    del app.services["migrate"], app.services["web"]
    assert not app.deploy()["failed"]
    settings = settings_of(mtu_fix({"ingress": False, "encrypted": False, "stack": "app"}, 1230))
    app.entry["replace"] = settings.pop("replace")
    app.compose["networks"] = {"default": {"driver_opts": settings}}
    result = app.deploy()
    assert not result["failed"], result["msg"]
    (network,) = run_module("networks", app.engine, {"networks": [{"name": "app_default"}]})["networks"]
    assert network["mtu"] == 1230


def test_validate_and_the_plan_name_swarm_ingress_for_the_ingress_network_in_swarm_networks(run_module: Runner) -> None:
    report = project("swarm_networks:", "  - {name: ingress, mtu: 1230, replace: rolling}")
    assert_messages(report.problems, ("swarm.yml:2", "swarm_ingress (module ingress_network), and run `site -e ingress_replace=in_use`"))
    engine = FakeEngine()
    run_module("cluster", engine, {})
    for policy in ("rolling", "never"):
        message = run_module("networks", engine, {"networks": [{"name": "ingress", "mtu": 1230, "replace": policy}]})["msg"]
        assert "swarm_ingress" in message and "-e ingress_replace=in_use" in message


def test_validate_accepts_an_entry_that_does_not_change_the_ingress_network() -> None:
    assert not project("swarm_networks: [{name: ingress}]").problems
    assert not project("swarm_ingress: {name: mesh}", "swarm_networks: [{name: ingress, mtu: 1230}]").problems
