# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A new host gets an Engine whose IPsec works with the nodes, or does not join."""

from dataclasses import replace
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.engine_changes import has_other_spi
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon import apply
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.plan_role import follow_swarm, role_results
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.read_system import read_candidate
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.role import Role, SwarmEngines
from ansible_collections.meshwork.swarm.plugins.plugin_utils._members.engine_versions import broken_encryption
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.joining_engines import engine_messages
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.tasks import configure_engine
from fakes.site import report, run_of

from .test_plan_role import READY, bare, planned, running

SIMULATED = Finished(0, "Inst docker.io (29.1.3-0ubuntu3~24.04.2 Ubuntu:24.04/noble-updates [amd64])\n", "")
UBUNTU = SimpleNamespace(run=lambda _command: SIMULATED, read=lambda _path: None, has=lambda _program: False)
ENCRYPTED = {"swarm_networks": [{"name": "back", "encrypted": True}]}


def test_the_versions_with_other_spis():
    other = ["25.0.13", "25.0.14", "28.2.2", "28.2", "29.0.0-rc.1", "29.1", "29.1.3", "29.2.0"]
    usual = ["20.10.24+dfsg1", "25.0.12", "25.0.15", "28.2.1", "28.3.0-rc.1", "28", "29.2.1", "29.2", "29", "latest", ""]
    assert list(filter(has_other_spi, other + usual)) == other


@pytest.mark.parametrize(("target", "is_refused"), [("29.1.3", False), ("29.2.1", True), ("28.5.2", True)])
def test_an_upgrade_from_28_2_2(target, is_refused):
    nodes = [{"id": name, "hostname": name, "engine_version": "28.2.2"} for name in "ab"]
    assert bool(broken_encryption(nodes, dict.fromkeys("ab", target))) == is_refused


def test_only_a_host_without_docker_asks_for_the_candidate():
    assert read_candidate(UBUNTU, Role(), bare("ubuntu").system, checking=True).candidate == "29.1.3"
    assert read_candidate(UBUNTU, Role(), running("ubuntu").system, checking=True).candidate == ""


@pytest.mark.parametrize(
    ("name", "candidate", "swarm", "package", "version"),
    [
        ("ubuntu", "29.1.3", SwarmEngines(["29.7.2"], from_docker=True), "docker-ce", "latest"),
        ("ubuntu", "29.1.3", SwarmEngines(["26.1.5+dfsg1"], encrypted=True), "docker-ce", "latest"),
        ("ubuntu", "29.1.3", SwarmEngines(["26.1.5+dfsg1"]), "docker.io", "29.1.3"),
        ("ubuntu", "29.1.3", SwarmEngines(["28.2.2"], encrypted=True), "docker.io", "29.1.3"),
        ("ubuntu", "29.1.3", SwarmEngines(["29.1.5"], from_docker=True), "docker-ce=29.1.5", "29.1.5"),
        ("ubuntu", "29.1.3", SwarmEngines(encrypted=True), "docker.io", "29.1.3"),
        ("ubuntu", "29.4.0", SwarmEngines(["29.1.3"], encrypted=True), "docker-ce=29.1.3", "29.1.3"),
        ("ubuntu", "", SwarmEngines(["29.1.3"], encrypted=True), "docker.io", ""),
        ("debian13", "26.1.5", SwarmEngines(["29.7.2"], encrypted=True), "docker.io", "26.1.5"),
        ("debian13", "26.1.5", SwarmEngines(["25.0.13"], encrypted=True), "docker.io", "26.1.5"),
        ("sid", "28.5.2", SwarmEngines(["29.7.2"], from_docker=True), "docker.io", "28.5.2"),
        ("rocky", "", SwarmEngines(["29.1.3"], encrypted=True), "docker-ce-29.1.3", "29.1.3"),
        ("amazon", "25.0.13", SwarmEngines(["25.0.8"], encrypted=True), "docker", "25.0.13"),
    ],
)
def test_auto_follows_the_swarm(name, candidate, swarm, package, version):
    found = bare(name, candidate=candidate, python=READY)
    results = role_results(follow_swarm(Role(), found.system, swarm), found)
    assert (results["_install"]["packages"][0], results["_next_engine"]) == (package, version)


def test_an_installed_engine_and_a_choice_of_the_user_stay():
    swarm = SwarmEngines(["29.7.2"], from_docker=True, encrypted=True)
    system = bare("ubuntu", candidate="29.1.3").system
    assert follow_swarm(Role(), replace(system, engine=True), swarm) == Role()
    for role in (Role(source="distribution"), Role(packages=("docker.io",)), Role(version="29.1")):
        assert follow_swarm(role, system, swarm) == role
    assert follow_swarm(Role(version="29.7"), system, swarm) == Role(source="docker", version="29.7")


def test_a_new_swarm_on_ubuntu_sees_the_cost_of_its_engine():
    found = bare("ubuntu", candidate="29.1.3")
    assert "installs Docker 29.1.3" in planned(found).steps[0].impact
    assert not any(step.impact for step in planned(found, source="docker", version="29.7").steps)


def host(number, role="", has="", gets=""):
    plan = {"plans": {"engine": {"results": {"_next_engine": gets}}}}
    return {"live_manager_info": report(number, role, engine_version=has), "site_host_plan": plan}


@pytest.mark.parametrize(
    ("manager", "worker", "advice"),
    [
        (host(1, "manager", has="26.1.5"), host(2, gets="29.1.3"), "29.2.1 or newer"),
        (host(1, "manager", has="26.1.5"), host(2, has="28.2.2"), "29.2.1 or newer"),
        (host(1, "manager", has="29.1.3"), host(2, gets="latest"), "`engine_version: 29.1.3`"),
        (host(1, gets="26.1.5"), host(2, gets="29.1.3"), "29.2.1 or newer"),
        (host(1, gets="29.1.3"), host(2, gets="29.1.3"), ""),
        (host(1, "manager", has="26.1.5"), host(2, has="29.1.3", gets="latest"), ""),
        (host(1, "manager", has="29.1.3", gets="29.7.2"), host(2, gets="29.7.2"), ""),
        (host(1, "manager", has="26.1.5"), host(2, "worker", has="29.1.3"), ""),
        (host(1, "manager", has="29.1.3"), host(2), ""),
    ],
)
def test_a_join_that_splits_an_encrypted_network_is_refused(manager, worker, advice):
    problems, _warnings = engine_messages(run_of({"m1": manager, "w1": worker}, common=ENCRYPTED, planning=True))
    assert [text.startswith("w1 (Docker") and advice in text for text in problems] == [True] * bool(advice)


@pytest.mark.parametrize(
    "variables", [{}, {**ENCRYPTED, "engine_allow_incompatible": True}, {**ENCRYPTED, "preflight_ignore": ["EngineVersions"]}]
)
def test_a_harmless_or_accepted_mix_is_a_warning(variables):
    problems, warnings = engine_messages(run_of({"m1": host(1, "manager", has="26.1.5"), "w1": host(2, has="29.1.3")}, common=variables))
    assert (len(problems), len(warnings)) == (0, 1)


def test_the_old_node_of_a_reinstalled_host_does_not_count():
    manager = host(1, "manager", has="29.7.2")
    old = {"id": "old", "hostname": "w1", "role": "worker", "address": "10.0.0.2", "state": "down", "engine_version": "29.1.3"}
    manager["live_manager_info"]["nodes"] = [old]
    options = configure_engine(run_of({"m1": manager, "w1": host(2)}, "w1", ENCRYPTED))
    assert SwarmEngines(**options["_role"]["_swarm"]) == SwarmEngines(["29.7.2"], encrypted=True)


def test_the_module_plans_with_the_swarm_of_the_controller(monkeypatch):
    found = bare("ubuntu", python=READY)
    monkeypatch.setattr(apply.DaemonWork, "_read_daemon", lambda _work: found)
    monkeypatch.setattr(apply, "read_system", lambda _host, _role: found.system)
    options = configure_engine(run_of({"m1": host(1, "manager", has="26.1.5"), "w1": host(2)}, "w1", ENCRYPTED))
    defaults = {name: option.get("default") for name, option in apply.options().items()}
    module = SimpleNamespace(params={**defaults, **options, "_needs": None}, check_mode=True)
    work = apply.DaemonWork(module, UBUNTU)
    assert "install docker-ce, docker-ce-cli, containerd.io" in [step.description for step in work.plan(work.read()).steps]
