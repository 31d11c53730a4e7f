# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A role or `site` is not the whole run: other plays come before and after it."""

import os

import pytest

from . import conftest
from .test_own_plays import HOSTS, ONE, SERVICES, entries, in_project, include, playbook, write

__all__ = ["in_project"]


def test_prune_keeps_the_service_of_a_play_whose_host_has_failed(play):
    """Ansible skips a play whose hosts have failed earlier, and continues with the next one."""
    owner = {"kind": "service", "stack": "", "team": "", "is_ours": True, "config_from": ""}
    listing = {"_owners": [{**owner, "name": name} for name in ("shop", "blog")], "networks": [], "attachments": []}
    prepare = {"tasks": [{"fail": {"msg": "apt has failed"}, "when": "inventory_hostname == 'w1'"}]}
    blog = {"hosts": "w1", "tasks": [include(SERVICES, services_list=entries("blog"))]}
    shop = {
        "hosts": "m1",
        "tasks": [include(SERVICES, services_list=entries("shop"), services_exclusive=True), include("meshwork.swarm.prune")],
    }
    done = play(playbook(prepare, blog, shop), HOSTS, listing=listing, swarm_prune_follows=True)
    calls = [call.options for call in done.calls if call.module == "services"]
    assert calls, done.output
    assert [entry["name"] for options in calls for entry in options["services"] if entry.get("state") == "absent"] == [], done.output
    assert "after the failure of w1" in done.text


@pytest.mark.parametrize("before", [[], ["engine", "host", "firewall"], ["live_manager"]], ids=["alone", "manual", "live_manager"])
def test_the_role_cluster_names_a_wrong_address_for_ipsec(play, monkeypatch, before):
    answers = conftest.answers

    def with_wrong_address(name, nodes, *others):
        found, own = answers(name, nodes, *others), conftest.address(name, nodes)
        if name == "w1":
            found["cluster_info"]["host"]["_ipsec"] = {"advertised": own, "now": "10.9.0.1", "next_start": "10.9.0.1", "is_stored": False}
        return found

    monkeypatch.setattr(conftest, "answers", with_wrong_address)
    listing = {"overlays": {"encrypted": ["back"], "peers": []}, "networks": [], "attachments": []}
    done = play(playbook({"roles": [f"meshwork.swarm.{role}" for role in (*before, "cluster")]}), HOSTS, listing=listing)
    assert "encrypted networks do not work on it" in done.text, f"exit code {done.returncode}"


BACKUP = {"name": "blog", "service": "blog", "volumes": ["pages"], "repository": "sftp:host:/b", "password": "long enough"}


@pytest.mark.parametrize(
    "variables",
    [{"swarm_checks": [{"service": "blog", "port": 80}]}, {"swarm_backups": [{**BACKUP, "restore_on_create": False}]}],
    ids=["check", "backup"],
)
def test_site_passes_before_the_play_that_first_deploys_a_service(play, variables):
    blog = [{"name": "blog", "image": "web:1", "mounts": ["pages:/data"]}]
    later = {"hosts": "swarm", "gather_facts": False, "tasks": [include(SERVICES, services_list=blog), include("meshwork.swarm.prune")]}
    name = write("play.yml", [{"import_playbook": "meshwork.swarm.site"}, later])
    done = play(
        name,
        ONE,
        listing={"services": [], "networks": [], "attachments": []},
        plans={"*": {"*": {}}},
        swarm_prune_follows=True,
        **variables,
    )
    assert done.returncode == 0, done.output
    assert ("m1", "services") in done.changes


HELLO = {"hosts": "swarm", "gather_facts": False, "tasks": [{"debug": {"msg": "hello"}}]}
SITE = {"import_playbook": "meshwork.swarm.site"}
EMPTY = {"services": [], "networks": [], "attachments": []}


def test_the_backup_of_a_running_service_is_not_refused(play):
    file = write("shop.yml", {"services": {"blog": {"image": "web:1"}}})
    stack = {"name": "shop", "files": [os.path.abspath(file)]}
    listing = {**EMPTY, "services": [{"name": "blog", "stack": "", "image": "web:1"}]}
    backups = [{**BACKUP, "restore_on_create": False}]
    done = play(write("play.yml", [SITE, HELLO]), ONE, listing=listing, plans={"*": {"*": {}}}, swarm_stacks=[stack], swarm_backups=backups)
    assert done.returncode == 0, done.output[-1200:]


@pytest.mark.parametrize(
    "variables",
    [{"swarm_checks": [{"service": "blgo", "port": 80}]}, {"swarm_backups": [{**BACKUP, "service": "blgo", "restore_on_create": False}]}],
    ids=["check", "backup"],
)
@pytest.mark.parametrize("plays", [[HELLO, SITE], [SITE, HELLO]], ids=["last", "first"])
def test_a_mistyped_service_fails_site_whatever_the_other_plays_are(play, variables, plays):
    blog = [{"name": "blog", "image": "web:1", "mounts": ["pages:/data"]}]
    done = play(write("play.yml", plays), ONE, listing=EMPTY, plans={"*": {"*": {}}}, swarm_services=blog, **variables)
    assert "blgo" in done.text and done.returncode, done.output


def test_prune_keeps_the_service_of_a_call_that_a_rescue_skips(play):
    owner = {"kind": "service", "stack": "", "team": "", "is_ours": True, "config_from": ""}
    listing = {"_owners": [{**owner, "name": name} for name in ("shop", "blog")], "networks": [], "attachments": []}
    block = {
        "block": [{"fail": {"msg": "no registry"}}, include(SERVICES, services_list=entries("blog"))],
        "rescue": [{"debug": {"msg": "later"}}],
    }
    tasks = [block, include(SERVICES, services_list=entries("shop"), services_exclusive=True), include("meshwork.swarm.prune")]
    done = play(playbook({"tasks": tasks}), ONE, listing=listing, swarm_prune_follows=True)
    removed = [
        e["name"] for call in done.calls if call.module == "services" for e in call.options["services"] if e.get("state") == "absent"
    ]
    assert (removed, done.returncode) == ([], 2)
    assert "The role prune keeps service blog, because a task has failed on m1" in done.text
