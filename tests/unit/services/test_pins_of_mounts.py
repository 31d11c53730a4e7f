# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which mounts get the default pin: volumes for each task, logs and settings. And what the advice says first."""

import pytest

from .test_auto_pins import RESTART, pin, service
from .test_data_defaults import WEB, anonymous, assert_refused, scale_with_cli
from .test_data_rule import CONCURRENT, START_FIRST, mount, on
from .test_shared_volumes import Stacks
from .test_shares_and_old_flaws import scale

MEMBER = WEB | mount("{{.Service.Name}}-{{.Task.Slot}}", "/var/lib/mysql")
PROXY = WEB | mount("/srv/Caddyfile", "/etc/caddy/Caddyfile")
LOGS = WEB | mount("logs", "/var/log")


@pytest.fixture
def swarm(run_module, tmp_path):
    made = Stacks(run_module, tmp_path)
    made.engine.spreads = True
    return made


def nodes(swarm):
    return {task["NodeID"] for task in swarm.engine.managed().tasks if task["DesiredState"] == "running"}


def pin_as_version_3_0(swarm):
    spec = swarm.engine.managed().services[service(swarm)["ID"]]["Spec"]
    spec["Labels"]["io.meshwork.swarm.pinned"] = "auto"
    spec["TaskTemplate"]["Placement"] = {"Constraints": ["node.hostname == node2"]}


@pytest.mark.parametrize("start", [scale, scale_with_cli])
@pytest.mark.parametrize("had_pin", [False, True])
def test_the_members_of_a_cluster_spread_after_0_replicas(swarm, start, had_pin):
    entry = MEMBER | {"replicas": 0}
    assert swarm.deploy(MEMBER | {"name": "first"}, entry) == "silent"
    if had_pin:
        pin_as_version_3_0(swarm)
    assert (swarm.deploy(entry), pin(swarm)) == ("silent", "")
    assert (swarm.deploy(entry), swarm.engine.done) == ("silent", [])
    assert start(swarm, 3) in (None, "silent") and len(nodes(swarm)) == 3


def test_scale_ends_the_pin_of_a_cluster_that_has_never_run(swarm):
    swarm.create(MEMBER | {"replicas": 0})
    pin_as_version_3_0(swarm)
    assert (scale(swarm, 3), pin(swarm), len(nodes(swarm))) == ("silent", "", 3)


def test_one_member_is_pinned_and_keeps_its_node_while_it_is_stopped(swarm):
    swarm.create(MEMBER | {"replicas": 0})
    assert (scale(swarm, 1), pin(swarm)) == ("silent", "node2")
    assert scale(swarm, 0) == "silent"
    swarm.engine.managed().tasks.clear()
    assert (swarm.deploy(MEMBER | {"replicas": 0}), pin(swarm)) == ("silent", "node2")
    assert_refused(scale(swarm, 3), "is on node2")


def test_members_that_a_pin_has_gathered_stay_with_their_data_until_the_label(swarm):
    swarm.create(MEMBER | {"replicas": 0})
    pin_as_version_3_0(swarm)
    scale_with_cli(swarm, 3)
    assert (swarm.deploy(RESTART), scale(swarm, 2), pin(swarm)) == ("silent", "silent", "node2")
    assert_refused(swarm.deploy(MEMBER | {"replicas": 3}), f"{CONCURRENT}=/var/lib/mysql")
    assert (swarm.deploy(MEMBER | {"replicas": 3, "labels": {CONCURRENT: "/var/lib/mysql"}}), pin(swarm)) == ("silent", "")


def test_services_with_a_volume_of_their_own_name_get_different_nodes(swarm):
    assert swarm.deploy(*(MEMBER | {"name": f"db{number}"} for number in range(3))) == "silent"
    assert len(nodes(swarm)) == 3


def test_a_log_server_stays_with_its_volume(swarm):
    assert (swarm.deploy(LOGS), pin(swarm)) == ("silent", "node2")


@pytest.mark.parametrize("entry", [LOGS | {"replicas": 3}, LOGS | START_FIRST, WEB | anonymous("/var/log")])
def test_logs_cause_no_refusal(swarm, entry):
    assert swarm.deploy(entry) == swarm.deploy(entry | {"image": "web:2"}) == "silent"


def test_the_plan_says_how_to_avoid_the_pin_of_a_folder(swarm):
    steps = swarm.run_module("services", swarm.engine, {"services": [PROXY]}, check=True)["steps"]
    assert "if it only reads /etc/caddy/Caddyfile, `:ro`" in steps[-1]["description"]


@pytest.mark.parametrize(
    ("before", "change"),
    [(None, {"replicas": 2}), (None, START_FIRST), ({}, {"replicas": 2}), ({}, on("node3")), ({"replicas": 3}, {"replicas": 1})],
    ids=["replicas", "start-first", "more replicas", "other node", "fewer replicas"],
)
def test_the_first_advice_for_a_folder_is_read_only(swarm, before, change):
    if before is not None:
        swarm.create(PROXY | before)
    outcome = swarm.deploy(PROXY | change)
    assert outcome.startswith("refused")
    advice = [sentence for sentence in outcome.split(". ") if sentence.startswith(("If ", "To ", "Set ", "Run ", "Name ", "Keep "))]
    assert advice[0].startswith("If it only reads /etc/caddy/Caddyfile"), outcome
    read_only = {"mounts": [PROXY["mounts"][0] | {"read_only": True}]}
    assert (swarm.deploy(PROXY | change | read_only), pin(swarm)) == ("silent", "")
