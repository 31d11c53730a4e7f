# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""In a play of the user, only the role prune removes what has no entry. It counts the calls that have run."""

import pytest

from .conftest import Node
from .test_own_plays import HOSTS, ONE, SERVICES, entries, in_project, include, options_of, playbook, write  # noqa: F401

PRUNE, NETWORKS, ATTACHMENTS = (f"meshwork.swarm.{role}" for role in ("prune", "networks", "attachments"))
FOLLOWS = {"swarm_prune_follows": True}


def owner(kind, name, **fields):
    return {"kind": kind, "name": name, "stack": "", "team": "", "is_ours": True, "config_from": "", **fields}


OWNERS = {
    "_owners": [
        *(owner("service", name) for name in ("blog", "db", "module", "old")),
        *(owner("service", name, team="shop") for name in ("shop", "cart")),
        owner("service", "by_hand", is_ours=False),
        owner("service", "wiki_web", stack="wiki"),
        owner("network", "front"),
        owner("network", "unused"),
        owner("network", "lan", is_ours=False, config_from="lan_config"),
    ],
    "networks": [],
    "attachments": [],
}


def removed(done, module="services", returncode=0):
    assert done.returncode == returncode, done.output
    calls = [call.options for call in done.calls if call.module == module]
    assert not any(options.get("exclusive") for options in calls)
    return [entry["name"] for options in calls for entry in options[module] if entry.get("state") == "absent"]


def test_a_play_without_the_last_step_learns_of_it(play):
    done = play(playbook({"roles": [SERVICES]}), ONE, swarm_services=entries("shop"), swarm_exclusive=True)
    assert (done.returncode, done.changes) == (2, []), done.output
    assert "swarm_exclusive: a later task of this run can have more services, so only the role meshwork.swarm.prune" in done.text


def test_the_entries_of_all_calls_and_of_the_inventory_stay(play):
    first = {"tasks": [include(SERVICES, services_list=entries("shop"), services_exclusive=True)]}
    later = {"hosts": "m1", "tasks": [{SERVICES: {"services": entries("module")}}, include(SERVICES, services_list=entries("blog"))]}
    hosts = {
        **HOSTS,
        "m1": Node("manager", variables={"swarm_services": entries("db"), "swarm_secrets": [{"name": "key", "content": "a"}]}),
    }
    done = play(playbook(first, later, {"hosts": "w1", "roles": [PRUNE]}), hosts, listing=OWNERS, **FOLLOWS)
    assert removed(done) == ["old", "cart"]
    assert done.changes == [("m1", "services")] * 4
    assert "WARNING" not in done.output


@pytest.mark.parametrize(("arguments", "gone"), [((), ["cart"]), (("--tags", "shop"), []), (("--limit", "m1"), [])])
def test_a_team_removes_its_own_services_if_no_call_can_be_missing(play, arguments, gone):
    call = {"role": SERVICES, "services_list": entries("shop"), "services_exclusive": True, "services_exclusive_team": "shop"}
    done = play(playbook({"roles": [call, PRUNE], "tags": ["shop"]}), ONE, *arguments, listing=OWNERS, **FOLLOWS)
    assert removed(done, returncode=2 if arguments else 0) == gone
    assert ("can have left out a call" in done.text) == bool(arguments)


@pytest.mark.parametrize("call", [{}, {"services_list": entries("blog"), "services_exclusive_team": "shop"}], ids=["empty", "other team"])
def test_a_list_without_an_entry_removes_nothing(play, call):
    tasks = [include(SERVICES, services_exclusive=True, **call), include(PRUNE)]
    done = play(playbook({"tasks": tasks}), ONE, listing=OWNERS, **FOLLOWS)
    assert (done.returncode, len(done.changes)) == (2, bool(call)), done.output
    assert "services_exclusive: no call has an entry" in done.text


def test_networks_go_after_their_services(play):
    networks = [{"name": "front"}, {"name": "back", "state": "absent"}]
    local = [{"name": "lan_config", "state": "absent"}]
    tasks = [include(NETWORKS, networks_list=networks, networks_local=local, networks_exclusive=True), include(PRUNE)]
    done = play(playbook({"tasks": tasks}), ONE, listing=OWNERS, **FOLLOWS)
    assert removed(done, "networks")[-5:] == ["lan_config", "back", "unused", "lan", "lan_config"]
    first, last = (options for options in options_of(done, "networks") if options.get("scope") != "local")
    assert first["_site"]["other_tasks"]["frees"] and "frees" not in last["_site"]["other_tasks"]


def test_a_container_keeps_the_networks_of_all_calls(play):
    calls = (("proxy", "shop", True), ("proxy", "blog", False), ("admin", "shop", False))
    tasks = [
        include(ATTACHMENTS, attachments_list=[{"container": container, "network": network}], attachments_exclusive=exclusive)
        for container, network, exclusive in calls
    ]
    done = play(playbook({"tasks": [*tasks, include(PRUNE)]}), ONE, listing=OWNERS, **FOLLOWS)
    *earlier, last = options_of(done, "attachments")
    assert [options["exclusive"] for options in (*earlier, last)] == [False, False, False, True]
    assert [(entry["container"], entry["network"]) for entry in last["attachments"]] == [("proxy", "shop"), ("proxy", "blog")]


def test_a_network_that_a_container_keeps_is_a_fault(play):
    call = include(ATTACHMENTS, attachments_list=[{"container": "proxy", "network": "shop"}], attachments_exclusive=True)
    step = {"action": "disconnect", "item": "container proxy on blog", "description": "disconnect"}
    hosts = {"m1": Node("manager", results={"attachments": {"steps": [step]}})}
    done = play(playbook({"tasks": [call, include(PRUNE)]}), hosts, "--limit", "m1", listing=OWNERS, **FOLLOWS)
    assert [call.check_mode for call in done.calls if call.options.get("exclusive")] == [True], done.output
    assert done.returncode and "The role prune keeps container proxy on blog, because --limit" in done.text


def test_an_extra_variable_does_not_silently_replace_the_removals(play):
    done = play(playbook({"roles": [SERVICES, PRUNE]}), ONE, listing=OWNERS, services_list=entries("shop"), swarm_exclusive=True, **FOLLOWS)
    assert done.returncode and "services_list: -e overrides" in done.text, done.output
    assert done.changes == [("m1", "services")]


def test_a_rescue_without_a_call_does_not_stop_the_removal(play):
    optional = {"block": [{"fail": {"msg": "no such file"}}], "rescue": [{"set_fact": {"optional": ""}}]}
    call = include(SERVICES, services_list=entries("shop"), services_exclusive=True, services_exclusive_team="shop")
    done = play(playbook({"tasks": [optional, call, include(PRUNE)]}), ONE, listing=OWNERS, **FOLLOWS)
    assert (done.returncode, removed(done)) == (0, ["cart"]), done.output


def test_site_leaves_the_removal_to_the_last_step_if_other_plays_follow(play):
    later = {"hosts": "swarm", "gather_facts": False, "tasks": [include(SERVICES, services_list=entries("blog")), include(PRUNE)]}
    name = write("play.yml", [{"import_playbook": "meshwork.swarm.site"}, later])
    hosts = {"m1": Node("manager", variables={"swarm_services": entries("shop", "db"), "services_exclusive": True})}
    refused = play(name, hosts, listing=OWNERS)
    assert (refused.returncode, refused.changes, "meshwork.swarm.prune" in refused.text) == (2, [], True), refused.output
    assert removed(play(name, hosts, listing=OWNERS, **FOLLOWS)) == ["module", "old", "cart"]


def test_swarm_exclusive_is_the_default_of_each_role(play):
    lists = {"swarm_services": entries("shop"), "swarm_networks": [{"name": "front"}]}
    done = play("site", ONE, "--tags", "networks,services", swarm_exclusive=True, networks_exclusive=False, **lists)
    assert [options_of(done, module)[0]["exclusive"] for module in ("services", "networks")] == [True, False]
