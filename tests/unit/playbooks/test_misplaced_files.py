# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A file that applies to no host costs no service and no limit."""

from __future__ import annotations

import pytest

from .test_own_plays import ONE, SERVICES, entries, in_project, options_of, playbook  # noqa: F401

PLAY = {
    "vars": {"swarm_services": entries("shop"), "swarm_published": [], "services_exclusive": True},
    "roles": [SERVICES, "meshwork.swarm.firewall"],
}


@pytest.fixture
def folder(tmp_path, in_project):  # noqa: F811
    (tmp_path / "group_vars").mkdir()
    return tmp_path / "group_vars"


def test_the_entries_of_a_misplaced_file_stay(play, folder):
    (folder / "swram.yml").write_text("swarm_services: [{name: blog}]\nswarm_published: [{port: 8081, sources: [peers]}]")
    done = play(playbook(PLAY), ONE)
    assert options_of(done)[0]["_declared"] == ["blog"]
    assert options_of(done, "firewall")[0]["_leaving"] == [{"port": "8081", "protocol": "tcp", "place": "group_vars/swram.yml:2"}]


@pytest.mark.parametrize("text", ["swarm_services: [{name: blog}]\nx: a: b", "swarm_services: {blog: {image: blog}}"])
def test_nothing_is_removed_while_the_entries_of_a_misplaced_file_are_unknown(play, folder, text):
    (folder / "swram.yml").write_text(text)
    done = play(playbook(PLAY), ONE)
    assert not options_of(done)[0]["exclusive"]
    assert "removes nothing, because swarm_services in group_vars/swram.yml:1 applies to no host" in done.text


def test_nothing_is_removed_while_the_target_of_a_link_is_missing(play, folder):
    (folder / "all.yml").symlink_to("../shared/apps.yml")
    done = play(playbook(PLAY), ONE)
    assert not options_of(done)[0]["exclusive"]
    assert {port["port"] for port in options_of(done, "firewall")[0]["_leaving"]} == {"1-65535"}
    assert "group_vars/all.yml: the target of this link is missing" in done.text


@pytest.mark.parametrize("way", ["site", "service", "role"])
def test_a_port_whose_limit_is_misplaced_is_not_published(play, folder, way):
    (folder / "swram.yml").write_text("swarm_published: [{port: 8081, sources: [peers]}]")
    name = playbook({"roles": [SERVICES]}) if way == "role" else way
    selection = {"service": "admin"} if way == "service" else {}
    done = play(name, ONE, swarm_services=[{"name": "admin", "image": "app:1", "publish": ["8081:80"]}], **selection)
    assert done.returncode and not done.of("services"), done.output
    assert "this limit of 8081/tcp applies to no host" in done.text


def test_no_port_opens_while_the_target_of_a_link_is_missing(play, folder):
    (folder / "all.yml").symlink_to("../shared/limits.yml")
    done = play("service", ONE, service="admin", swarm_services=[{"name": "admin", "image": "app:1", "publish": ["8081:80"]}])
    assert done.returncode and not done.of("services"), done.output
    assert "would open 8081/tcp for any client" in done.text


def test_the_modules_in_a_task_of_the_user_keep_them_too(play, folder):
    (folder / "all.yml").symlink_to("../shared/apps.yml")
    (folder / "swram.yml").write_text("swarm_services: [{name: blog}]")
    firewall = {"meshwork.swarm.firewall": {"role": "manager", "peers": ["10.0.0.1"], "published": []}}
    done = play(playbook({"tasks": [{SERVICES: {"services": entries("shop"), "exclusive": True}}, firewall]}), ONE)
    assert (options_of(done)[0]["exclusive"], options_of(done)[0]["_declared"]) == (False, ["blog"])
    assert options_of(done, "firewall")[0]["_leaving"][0]["port"] == "1-65535"
