# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`services_exclusive` keeps the services of a later call, or removes nothing."""

from __future__ import annotations

import re
from typing import Any

import pytest

from .conftest import Play, Played
from .test_own_plays import ONE, SERVICES, entries, in_project, include, options_of, playbook, write  # noqa: F401

SHOP = {"roles": [{"role": SERVICES, "services_exclusive": True, "services_list": entries("shop")}]}
BLOG = [include(SERVICES, services_list=entries("blog"))]
READ_LISTS = {"include_vars": {"dir": "{{ playbook_dir }}/lists"}}
GLOB = {"include_tasks": "{{ item }}", "with_fileglob": ["apps/*.yml"]}
REGISTER = {"debug": {"msg": entries("blog")}, "register": "found"}
FOUND = "{{ found.msg | default([]) }}"
COLLECT = {"set_fact": {"swarm_services": "{{ swarm_services | default([]) + [item] }}"}, "loop": entries("blog")}
EITHER = [{"set_fact": {"swarm_services": entries(name)}, "when": name == "blog"} for name in ("blog", "wiki")]
KNOWN = {
    "include": [{"tasks": [{"include_tasks": "apps/blog.yml"}]}],
    "module": [{"tasks": [{SERVICES: {"services": entries("{{ item }}")}, "loop": ["blog"]}]}],
    "fact of another play": [{"tasks": [{"set_fact": {"swarm_services": entries("blog")}}]}, {"roles": [SERVICES]}],
    "unknown that no call uses": [{"tasks": [REGISTER, *BLOG, READ_LISTS]}, {"hosts": "localhost", "tasks": [{**GLOB, "when": False}]}],
}
UNKNOWN = {
    "with_fileglob": [{"tasks": [GLOB]}],
    "with_first_found": [{"tasks": [{"include_tasks": "{{ item }}", "with_first_found": ["apps/blog.yml"]}]}],
    "group_by": [{"tasks": [{"group_by": {"key": "bloggers"}}]}, {"hosts": "bloggers", "tasks": BLOG}],
    "add_host": [{"hosts": "localhost", "tasks": [{"add_host": {"name": "m1", "groups": "new"}}]}, {"hosts": "new", "tasks": BLOG}],
    "include_vars dir": [{"tasks": [READ_LISTS, include(SERVICES)]}],
    "register": [{"tasks": [REGISTER, include(SERVICES, services_list=FOUND)]}],
    "loop over a result": [{"tasks": [REGISTER, {**include(SERVICES, services_list=["{{ item }}"]), "loop": FOUND}]}],
    "set_fact in a loop": [{"tasks": [COLLECT, include(SERVICES)]}],
    "one of two facts": [{"tasks": [*EITHER, include(SERVICES)]}],
}


@pytest.fixture(autouse=True)
def files(in_project: None) -> None:  # noqa: F811
    write("apps/blog.yml", BLOG)
    write("lists/blog.yml", {"swarm_services": entries("blog")})


def before_blog(done: Played) -> Any:
    first, later = options_of(done)
    assert [entry["name"] for entry in later["services"]] == ["blog"]
    return first


@pytest.mark.parametrize("case", KNOWN)
def test_a_later_call_keeps_its_service(play: Play, case: str) -> None:
    first = before_blog(play(playbook(SHOP, *KNOWN[case]), ONE))
    assert (first["exclusive"], first["_declared"]) == (True, ["blog"])


@pytest.mark.parametrize("case", UNKNOWN)
def test_nothing_is_removed_before_a_call_that_is_not_known(play: Play, case: str) -> None:
    done = play(playbook(SHOP, *UNKNOWN[case]), ONE)
    assert not before_blog(done)["exclusive"]
    assert re.search(r"services_exclusive removes nothing, because .*play\.yml:\d+", done.text)


def test_tasks_that_have_run_are_no_obstacle(play: Play) -> None:
    last = include(SERVICES, services_list=entries("shop"), services_exclusive=True)
    tasks = [*BLOG, READ_LISTS, REGISTER, COLLECT, include(SERVICES, services_list=FOUND), last]
    shop = options_of(play(playbook({"tasks": tasks}), ONE))[-1]
    assert (shop["exclusive"], shop["_declared"]) == (True, ["blog"])


def test_a_playbook_after_site_on_the_command_line_keeps_its_service(play: Play) -> None:
    first = before_blog(play("site", ONE, playbook({"tasks": BLOG}), services_exclusive=True, swarm_services=entries("shop")))
    assert (first["exclusive"], first["_declared"]) == (True, ["blog"])


def test_a_playbook_before_site_keeps_the_services_of_the_inventory(play: Play) -> None:
    first = before_blog(play(playbook(SHOP), ONE, "meshwork.swarm.site", swarm_services=entries("blog")))
    assert (first["exclusive"], first["_declared"]) == (True, ["blog"])


def test_site_says_why_it_removes_nothing(play: Play) -> None:
    lists = {"swarm_services": entries("shop"), "swarm_networks": [{"name": "back"}]}
    done = play("site", ONE, playbook({"tasks": [GLOB]}), services_exclusive=True, networks_exclusive=True, **lists)
    for kind in ("services", "networks"):
        assert {options["exclusive"] for options in options_of(done, kind)} == {False}
        assert f"{kind}_exclusive removes nothing, because it cannot tell" in done.text


def test_a_container_keeps_the_network_of_another_call(play: Play) -> None:
    pairs = (("proxy", "shop"), ("proxy", "blog"), ("admin", "shop"))
    lists = [[{"container": container, "network": network}] for container, network in pairs]
    tasks = [include("meshwork.swarm.attachments", attachments_list=listed) for listed in lists]
    done = play(playbook({"tasks": tasks}), ONE, attachments_exclusive=True)
    assert [options["exclusive"] for options in options_of(done, "attachments")] == [False, False, True]
    assert "connects the container proxy, too" in done.text
