# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbook site with tags for objects alone reads one manager, and all hosts whenever they can change its result."""

import json

import pytest
import yaml

from .conftest import CHANGED, Node

HOSTS = {"w1": Node(), "m1": Node("manager"), "m2": Node("manager")}
GROUPS = {"swarm_workers": ["w1"], "swarm_managers": ["m1", "m2"]}
TAGS = ("--tags", "networks,services")
WEB = {"name": "web", "image": "web:1", "networks": ["back"]}
OBJECTS = {"swarm_networks": [{"name": "back"}], "swarm_services": [WEB]}
MOUNTING = {"swarm_services": [{**WEB, "mounts": ["/srv/web:/data"]}]}


def changing(*phases):
    return {"*": {"*": {}, **dict.fromkeys(phases, CHANGED)}}


def read_hosts(done):
    return set(done.of("cluster_info"))


@pytest.mark.daily
def test_converged_objects_take_two_module_runs(play, tmp_path):
    done = play("site", HOSTS, *TAGS, groups=GROUPS, plans=changing(), site_fail_on_changes=True, site_plan_path="plan.json", **OBJECTS)
    assert done.returncode == 0, done.output
    assert done.runs == [("m1", "cluster_info"), ("m1", "_phases")]
    assert "Nothing to do. Compared only networks, services." in done.text
    assert json.loads((tmp_path / "plan.json").read_text())["status"] == "unchanged"


def test_mounts_need_no_host_while_nothing_changes(play):
    done = play("site", HOSTS, *TAGS, plans=changing(), **{**OBJECTS, **MOUNTING})
    assert done.runs == [("m1", "cluster_info"), ("m1", "_phases")], done.output


def test_a_changed_service_is_compared_and_applied_on_the_manager(play):
    done = play("site", HOSTS, *TAGS, plans=changing("services"), **OBJECTS)
    assert done.returncode == 0, done.output
    assert {host for host, _module in done.runs} == {"m1"}
    assert done.changes == [("m1", "services")]
    assert done.of("_answers")["m1"]["request"]["before"]
    assert "Plan for 3 hosts" in done.text
    assert "Left out" not in done.text


def test_a_port_that_stops_answering_fails_the_run(play):
    hosts = {"m1": Node("manager", answers=("passed", "failed")), "w1": Node()}
    done = play("site", hosts, *TAGS, plans=changing("services"), **OBJECTS)
    assert done.returncode == 2
    assert "worse than before this run" in done.text
    assert read_hosts(done) == {"m1"}


NEED_ALL_HOSTS = {
    "a network changes": {"plans": changing("networks")},
    "a timer changes": {"plans": changing("job_timers")},
    "a service with mounts changes": {"plans": changing("services"), **MOUNTING},
    "a port is new": {"listing": {"_published": {}}, "swarm_services": [{**WEB, "publish": ["80:80"]}]},
    "a limit is missing": {
        "listing": {"_published": {"80/tcp": "ingress"}, "_limits": []},
        "swarm_services": [{**WEB, "publish": ["80:80"]}],
        "swarm_published": [{"port": 80, "sources": ["192.0.2.0/24"]}],
    },
    "the hosts have volumes": {"swarm_volumes": [{"name": "data"}]},
    "the hosts have images": {"swarm_images": {}},
    "the plan has a problem": {"plans": {"*": {"*": {}, "services": {"problems": ["service web: it cannot run."]}}}},
}


@pytest.mark.parametrize("case", NEED_ALL_HOSTS)
def test_all_hosts_are_read_if(play, case):
    done = play("site", HOSTS, *TAGS, "--check", **{"plans": changing(), **OBJECTS, **NEED_ALL_HOSTS[case]})
    assert set(done.of("_host_plan")) >= {"m1", "w1"}, done.output


WRONG_HOSTS = {
    "this host is in another swarm": Node(swarm="other"),
    "Did you mean swarm_labels?": Node(variables={"swarm_lables": {"zone": "a"}}),
    "swarm_availability": Node(variables={"swarm_availability": "sleeping"}),
    "the swarm can have only one value": Node(variables={"swarm_services": [{**WEB, "image": "web:2"}]}),
}


@pytest.mark.parametrize("message", WRONG_HOSTS)
def test_a_mistake_of_another_host_still_stops_the_run(play, message):
    hosts = {"m1": Node("manager", variables=OBJECTS), "w1": WRONG_HOSTS[message]}
    done = play("site", hosts, *TAGS, plans=changing("services"))
    assert done.returncode == 2
    assert message in done.text
    assert done.changes == []


def test_another_manager_replaces_a_first_one_without_a_leader(play):
    done = play("site", {**HOSTS, "m1": Node("manager", leader=False)}, *TAGS, plans=changing("services"), **OBJECTS)
    assert done.changes == [("m2", "services")], done.output


def test_a_later_play_of_the_user_has_the_results_of_all_hosts(play, tmp_path):
    task = {"debug": {"msg": "{{ live_manager_host }} and {{ live_manager_info.membership.node_id }}"}, "tags": ["services"]}
    plays = [{"import_playbook": "meshwork.swarm.site"}, {"hosts": "w1", "gather_facts": False, "tasks": [task]}]
    (tmp_path / "own.yml").write_text(yaml.safe_dump(plays))
    done = play("own.yml", HOSTS, *TAGS, plans=changing(), **OBJECTS)
    assert "m1 and id-w1" in done.text
