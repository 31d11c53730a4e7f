# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A gap in the inventory costs no service and no limit. What Ansible leaves out by its own rules is no gap."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.gaps import Gap
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model import removals
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.kept import kept_by_site
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.common import SITE_HOST_PLAN
from fakes.site import run_of

from ..validate.validating import write
from .test_own_plays import ONE, SERVICES, entries, in_project, options_of, playbook  # noqa: F401
from .test_prune import owner

PLAY = {
    "vars": {"swarm_services": entries("shop"), "swarm_published": [], "services_exclusive": True, "swarm_prune_follows": True},
    "roles": [SERVICES, "meshwork.swarm.firewall", "meshwork.swarm.prune"],
}
OWNERS = {"_owners": [owner("service", "blog")]}


def assert_all_stays(done):
    assert done.returncode and "so the run keeps service blog" in done.text, done.output
    (options,) = (call.options for call in done.calls if call.module == "services")
    assert not options["exclusive"] and [entry["name"] for entry in options["services"]] == ["shop"]
    assert {port["port"] for port in done.of("firewall")["m1"]["_leaving"]} == {"1-65535"}


@pytest.fixture
def folder(tmp_path, in_project):  # noqa: F811
    (tmp_path / "group_vars").mkdir()
    return tmp_path / "group_vars"


@pytest.mark.parametrize(
    ("name", "text"),
    [("group_vars/swram.yml", "swarm_services: [{name: blog}]\nx: a: b"), ("teams/blog.yml", "blog:\n  vars: {apps: [")],
)
def test_a_run_in_doubt_removes_nothing_and_fails(play, folder, name, text):
    write({"teams/.gitkeep": "", name: text})
    done = play(playbook(PLAY), ONE, "-i", "teams", listing=OWNERS)
    assert_all_stays(done)


@pytest.mark.parametrize(("changes", "faults"), [({}, 1), ({"is_ours": False}, 0), ({"kind": "network"}, 0), ({"team": "other"}, 0)])
def test_site_fails_only_for_what_exclusive_would_remove(monkeypatch, changes, faults):
    plan = {"_unlisted": [{**owner("service", "blog", team="shop"), **changes}]}
    hosts = {"m1": {SITE_HOST_PLAN.name: plan, "services_exclusive": True, "services_exclusive_team": "shop"}}
    assert kept_by_site(run_of(hosts)) == []
    monkeypatch.setattr(removals, "inventory_gaps", lambda _own: [Gap("teams/blog.yml", "")])
    assert len(kept_by_site(run_of(hosts))) == faults


def test_another_environment_an_override_and_a_copy_stop_and_keep_nothing(play, folder):
    text = "swarm_published: [{port: 8080, sources: [peers]}]\nswarm_services: [{name: adminer, image: adminer}]"
    write({f"group_vars/{name}": text for name in ("staging.yml", "all/00-shared.yml", "swarm.yml.2026-11-02")})
    write({"group_vars/all/10-production.yml": "swarm_published: []"})
    web = {"name": "web", "image": "app:1", "publish": ["8080:80"]}
    done = play("site", ONE, "--tags", "services", swarm_services=[web], services_exclusive=True)
    assert done.returncode == 0, done.output
    assert done.of("services")["m1"]["exclusive"]
    assert "adminer" not in str(done.of("services"))
    assert "group_vars" not in done.text


def test_nothing_is_removed_while_the_target_of_a_link_is_missing(play, folder):
    (folder / "all.yml").symlink_to("../shared/apps.yml")
    done = play(playbook(PLAY), ONE, listing=OWNERS)
    assert_all_stays(done)
    assert "group_vars/all.yml: the target of this link is missing" in done.text


@pytest.mark.parametrize("way", ["site", "service", "role"])
def test_a_port_whose_limit_is_misplaced_is_not_published(play, folder, way):
    (folder / "swram.yml").write_text("swarm_published: [{port: 8081, sources: [peers]}]")
    name = playbook({"roles": [SERVICES]}) if way == "role" else way
    selection = {"service": "admin"} if way == "service" else {}
    done = play(name, ONE, swarm_services=[{"name": "admin", "image": "app:1", "publish": ["8081:80"]}], **selection)
    assert done.returncode and not done.of("services"), done.output
    assert "swram.yml: the run would open 8081/tcp" in done.text


def test_no_port_opens_while_the_target_of_a_link_is_missing(play, folder):
    (folder / "all.yml").symlink_to("../shared/limits.yml")
    done = play("service", ONE, service="admin", swarm_services=[{"name": "admin", "image": "app:1", "publish": ["8081:80"]}])
    assert done.returncode and not done.of("services"), done.output
    assert "would open 8081/tcp for any client" in done.text


def test_the_modules_in_a_task_of_the_user_keep_them_too(play, folder):
    (folder / "all.yml").symlink_to("../shared/apps.yml")
    firewall = {"meshwork.swarm.firewall": {"role": "manager", "peers": ["10.0.0.1"], "published": []}}
    done = play(playbook({"tasks": [{SERVICES: {"services": entries("shop"), "exclusive": True}}, firewall]}), ONE)
    runs = [(call.options["exclusive"], call.check_mode) for call in done.calls if call.module == "services"]
    assert runs == [
        (False, False),
        (True, True),
    ]
    assert options_of(done, "firewall")[0]["_leaving"][0]["port"] == "1-65535"
