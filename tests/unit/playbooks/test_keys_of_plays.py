# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A play that sets labels or keys removes none, and neither does a run that lacks a file. Real plays give the options."""

from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.own_labels import without_record
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.model import merge
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.own_keys import role_settings
from fakes.container_host import Host

from .test_own_plays import ONE, in_project, include, options_of, playbook, write  # noqa: F401

NODES, ENGINE = include("meshwork.swarm.nodes"), include("meshwork.swarm.engine")
PLAIN = {"hosts": "swarm", "gather_facts": False, "tasks": [NODES]}


def apply_labels(host, done):
    """Return the labels of the node after the module has got the options of a play."""
    node = next(iter(host.engine.managed().nodes.values()))
    labels = options_of(done, "nodes")[-1]["nodes"][0]["labels"]
    assert not host.run("nodes", host.engine, {"nodes": [{"id": node["ID"], "labels": labels}]})["failed"]
    return without_record(node["Spec"]["Labels"])


def test_a_fact_that_extends_the_labels_keeps_its_label_after_the_next_run(play, run_module):
    host = Host(run_module)
    write("group_vars/all.yml", {"swarm_labels": {"zone": "a"}})
    extend = {"set_fact": {"swarm_labels": "{{ swarm_labels | combine({'gpu': 'yes'}) }}"}}
    assert apply_labels(host, play(playbook({"tasks": [extend, NODES]}), ONE)) == {"zone": "a", "gpu": "yes"}
    assert apply_labels(host, play(playbook(PLAIN), ONE)) == {"zone": "a", "gpu": "yes"}


@pytest.mark.parametrize(
    "own",
    [{"tasks": [{"set_fact": {"swarm_labels": "{{ gpu_labels }}"}}, NODES]}, {"vars_files": ["group_vars/all.yml"], "tasks": [NODES]}],
    ids=["set_fact", "vars_files"],
)
def test_a_play_that_sets_the_labels_removes_none_of_the_inventory(play, run_module, own):
    host = Host(run_module)
    write("group_vars/all.yml", {"swarm_labels": {"zone": "a"}, "gpu_labels": {"gpu": "yes"}})
    write("host_vars/m1.yml", {"swarm_labels": {"zone": "a", "db": "yes"}})
    assert "db" in apply_labels(host, play(playbook(PLAIN), ONE))
    assert "db" in apply_labels(host, play(playbook(own), ONE))


def test_a_fact_that_extends_engine_daemon_keeps_its_key_after_the_next_run(play):
    write("group_vars/all.yml", {"engine_daemon": {"debug": True}})
    extend = {"set_fact": {"engine_daemon": "{{ engine_daemon | combine({'data-root': '/srv/docker'}) }}"}}
    settings, record = {}, {}
    for tasks in ([extend, ENGINE], [ENGINE]):
        options = options_of(play(playbook({"tasks": tasks}), ONE), "daemon_config")[0]
        assert "_place" not in options["_role"]
        found = role_settings(options["settings"], settings, record, (), listed=options["_role"].get("_listed"), is_new=False)
        settings, record = merge(settings, found.settings), found.record
    assert settings == {"debug": True, "data-root": "/srv/docker"}


@pytest.mark.parametrize("skipped", ["link", "hidden"])
def test_a_skipped_file_beside_the_playbook_removes_no_label(play, run_module, skipped):
    host = Host(run_module)
    write("plays/group_vars/all.yml", {"swarm_labels": {"zone": "a"}})
    write("shared/m1.yml", {"swarm_labels": {"zone": "a", "db": "yes"}})
    Path("plays/host_vars").mkdir()
    Path("plays/host_vars/m1.yml").symlink_to("../../shared/m1.yml")
    own = write("plays/play.yml", [PLAIN])
    assert "db" in apply_labels(host, play(own, ONE))
    if skipped == "link":
        Path("shared/m1.yml").unlink()
    else:
        write("plays/host_vars/m1/vault.yml", {"other": 1})
    done = play(own, ONE)
    assert "host_vars/m1.yml" in done.text
    assert "db" in apply_labels(host, done)
