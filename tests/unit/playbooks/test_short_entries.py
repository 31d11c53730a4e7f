# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The entries of a play take nothing from those of the inventory, or of another call."""

import json

from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.own_labels import own_labels, without_record
from fakes.container_host import Host

from .conftest import Node, play  # noqa: F401
from .test_own_plays import ONE, SERVICES, entries, in_project, include, options_of, playbook, write  # noqa: F401
from .test_prune import OWNERS

FULL = {"name": "web", "image": "shop:1", "publish": ["8081:8080"], "env": {"A": "b"}}
SHORT = {"name": "web", "image": "shop:2"}


def test_a_short_entry_never_strips_the_ports(play, run_module):  # noqa: F811
    """Each way follows the entry of the inventory, whose tag is from `-e`."""
    full = {**FULL, "image": "shop:{{ tag }}"}
    hosts = {"m1": Node("manager", variables={"swarm_services": "{{ shop }}", "shop": [full], "tag": "0"})}
    tasks = [include(SERVICES), include(SERVICES, shop=[SHORT]), include(SERVICES, swarm_services=[SHORT])]
    release = {"import_playbook": "meshwork.swarm.service", "vars": {"service": "web", "swarm_services": [SHORT]}}
    loaded = [{"include_vars": write("release.yml", {"swarm_services": [SHORT]})}, include(SERVICES)]
    facts = [{"set_fact": {"swarm_services": [SHORT], "cacheable": True}}, include(SERVICES)]
    first, last = ({"hosts": "swarm", "gather_facts": False, "tasks": each} for each in (tasks, loaded + facts))
    of_inventory, *others = options_of(play(write("play.yml", [first, release, last]), hosts, "-e", "tag=1"))
    assert of_inventory["services"][0]["_defined_by"] == "inventory" and len(others) == 5
    engine = Host(run_module).engine
    assert run_module("services", engine, {"services": of_inventory["services"]})["changed"]
    for options in others:
        assert "8081" in run_module("services", engine, {"services": options["services"]})["msg"]


def test_a_copy_in_a_play_leaves_the_service_to_the_inventory_until_its_entry_has_gone(play, run_module):  # noqa: F811
    engine = Host(run_module).engine

    def deploy(of_inventory, **of_play):
        hosts = {"m1": Node("manager", variables={"swarm_services": of_inventory})}
        (options,) = options_of(play(playbook({"tasks": [include(SERVICES, **of_play)]}), hosts))
        result = run_module("services", engine, {"services": options["services"]})
        assert not result["failed"], result["msg"]
        return [step["description"] for step in result["steps"]]

    deploy([FULL])
    assert deploy([FULL], swarm_services=[FULL]) == []
    assert "image" in deploy([FULL], swarm_services=[{**FULL, "image": "shop:2"}])[0]
    shorter = {**FULL, "env": {}}
    assert "A removed" in deploy([shorter])[0]
    assert deploy([], swarm_services=[shorter]) == ["take over service web without a change"]


def test_extra_variables_are_not_the_inventory(play):  # noqa: F811
    hosts = {"m1": Node("manager", variables={"swarm_services": [FULL]})}
    (options,) = options_of(play(playbook({"roles": [SERVICES]}), hosts, "-e", json.dumps({"swarm_services": [SHORT]})))
    assert options["services"][0]["_defined_by"] == "entry:"


def test_a_play_with_its_own_label_removes_none_of_the_inventory(play, run_module):  # noqa: F811
    hosts = {"m1": Node("manager", variables={"swarm_labels": {"zone": "a"}})}
    tasks = [include("meshwork.swarm.nodes"), include("meshwork.swarm.nodes", swarm_labels={"gpu": "yes"})]
    engine = Host(run_module).engine
    for options in options_of(play(playbook({"tasks": tasks}), hosts), "nodes"):
        run_module("nodes", engine, {"nodes": [{"id": engine.get("/nodes")[0]["ID"], "labels": options["nodes"][0]["labels"]}]})
    labels = engine.get("/nodes")[0]["Spec"]["Labels"]
    assert (without_record(labels), own_labels(labels)) == ({"zone": "a", "gpu": "yes"}, {"zone": "a"})


def test_a_call_of_the_role_engine_with_its_own_key_removes_no_other(play):  # noqa: F811
    hosts = {"m1": Node("manager", variables={"engine_daemon": {"log-driver": "local", "bip": "10.200.0.1/24"}})}
    done = play(playbook({"tasks": [include("meshwork.swarm.engine", engine_daemon={"debug": True})]}), hosts)
    given = [call.options for call in done.calls if call.module == "daemon_config"]
    assert given, done.output
    assert not any("_listed" in options["_role"] for options in given), given[0]["settings"]


def test_validate_knows_an_nfs_volume_of_the_inventory(play):  # noqa: F811
    nfs = {"type": "nfs", "o": "addr=192.0.2.1", "device": ":/uploads"}
    web = {"name": "web", "image": "web:1", "replicas": 3, "mounts": ["uploads:/uploads"]}
    variables = {"swarm_volumes": [{"name": "uploads", "driver_opts": nfs}], "swarm_services": [web]}
    done = play("validate", {"m1": Node("manager", variables=variables), "w1": Node(variables=variables)})
    assert done.returncode == 0, done.output


def test_an_announced_prune_that_the_run_lacks_is_refused(play):  # noqa: F811
    variables = {"swarm_services": entries("shop"), "swarm_exclusive": True, "swarm_prune_follows": True}
    done = play(playbook({"roles": [SERVICES]}), ONE, listing=OWNERS, **variables)
    assert (done.returncode, done.changes) == (2, []), done.output
    assert "Add it at the end of the last play" in done.text
