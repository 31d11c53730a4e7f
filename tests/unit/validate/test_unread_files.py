# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of an inventory that Ansible does not read: those that stop a run, those with a warning, and stray ones."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate.report import Report

from .validating import HOSTS, assert_messages, encrypted, project, validated, write

NETWORKS = "swarm_networks:\n  - {name: back, subnet: 10.20.2.0/33}"


def folder_with(name: str, text: str) -> Report:
    write({"inventory/01-hosts.yml": HOSTS, f"inventory/{name}": text})
    return validated(Path("inventory").absolute())


@pytest.mark.parametrize(
    ("name", "text", "words"),
    [
        ("team.yml", "swarm: {vars: {apps: [{name: shop, image: app}]}", "expected ',' or '}'"),
        ("apps.yml", "swarm:\n  vars:\n    swarm_services:\n      - name: web\n       image: app", "apps.yml:5: "),
        ("teams/shop", "shop:\n  hosts:\n\tw1:", "Tabs"),
        ("more.yml", "swarm_workers:\n  hosts:\n    - w3", "requires a dictionary"),
        ("more.yml", "databases:\n  hosts: [w1]", "requires a dictionary"),
        ("team.yml", "- swarm:\n    vars: {apps: []}", "invalid structure"),
        ("team.yml", "swarm\n  vars\n    apps", "invalid structure"),
        ("team.yml", "<<<<<<< HEAD\nswarm:\n  vars: {}\n=======\n", "YAML parsing failed"),
        ("team.yml", "swarm: {vars: {a: 1}}\n---\nswarm: {vars: {b: 1}}", "single document"),
        ("team.json", '{"swarm":{"vars":{"tag":"two"}}', "cannot parse"),
        ("team.yml", "swarm:\n  vars:\n  apps: [{name: shop}]", "team.yml:3: Ansible skips apps"),
        ("team.yml", "swarm:\n  var:\n    apps: []", "skips var"),
        ("team.yml", "swarm:\nvars:\n  apps: [{name: shop}]", "skips apps"),
        ("team.yml", "others:\n  hosts:\n    w1:\n    vars: {apps: []}", "reads vars as the name of a host"),
        ("more.ini", "[swarm_workers]\nw3 correct-horse", "key=value"),
        ("more.ini", "[swarm_workers\nw3", "cannot parse"),
        ("more.prod", "[shop:vars]\ntag=2", "undefined group"),
        ("team.toml", "[swarm.vars]\napps = [1, ", "cannot parse"),
        ("cloud.yml", "plugin: missing", "plugin of this file failed"),
        ("cloud.sh", "#!/bin/sh\nexit 1", "inventory script"),
        ("cloud.sh", "#!/bin/sh\nfalse", "inventory script"),
        ("cloud.py", "#!/usr/bin/python3\nimport sys\nsys.argv == ['--list']", "not executable"),
    ],
)
def test_a_broken_file_is_named_with_its_reason(name: str, text: str, words: str) -> None:
    (problem,) = folder_with(name, text).problems
    assert problem.startswith(f"inventory/{name}:")
    assert words in problem
    assert "correct-horse" not in problem


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("NOTES", "Ask Kim before a change of swarm_services.\nswarm: three hosts\nhosts: see the wiki"),
        ("compose.yml", "version: '3'\nservices:\n  web: {image: app, ports: ['80:80']}"),
        ("compose.yml", "services:\n  web: {image: {{ image }}\n  hosts: {image: app}"),
        ("site.yml", "- hosts: swarm\n  vars: {a: 1}\n  tasks: []"),
        ("requirements.yml", "collections:\n  - name: meshwork.swarm"),
        ("empty.yml", "---\n# later\n"),
        ("files/filebeat.yml", "output.logstash:\n  hosts: [logs]"),
        ("files/my.cnf", "[mysqld]\nport = 3306"),
        ("files/traefik.toml", "[providers.swarm]\nwatch = true"),
        ("files/key.pem", encrypted("key")),
        ("start.bash", "#!/bin/sh\nexec nginx -g daemon"),
        ("hosts.yml.example", HOSTS),
        ("anchors.yml", "swarm:\n  common: &common {a: 1}\n  note: text\n  vars: *common"),
        ("more.yml", "[others]\nbackup1 ansible_host=192.0.2.20"),
        ("cloud.sh", "#!/bin/sh\necho '{}'"),
    ],
    ids=lambda value: value[:20],
)
def test_another_file_stops_nothing(name: str, text: str) -> None:
    report = folder_with(name, text)
    assert (report.problems, report.warnings, report.not_checked) == ([], [], [])


def test_each_source_must_exist(tmp_path: Path) -> None:
    write({"hosts.yml": HOSTS, "only/group_vars/all.yml": "a: 1"})
    (tmp_path / "only/shared.yml").symlink_to("gone")
    report = validated(tmp_path / "hosts.yml", tmp_path / "aps.yml", tmp_path / "only")
    assert_messages(report.problems, ("aps.yml", "No such file"), ("only/shared.yml", "No such file"))


def test_an_encrypted_inventory_file_is_not_checked() -> None:
    report = folder_with("vault.yml", encrypted("swarm: {vars: {token: secret}}"))
    assert report.problems == []
    assert_messages(report.not_checked, ("inventory/vault.yml", "vault password"))


@pytest.mark.parametrize(
    ("name", "text", "words"),
    [
        ("group_vars/swram.yml", NETWORKS, "Did you mean swarm?"),
        ("group_vars/prod/networks.yml", NETWORKS, "no host is in the group prod"),
        ("group_vars/w1.yml", NETWORKS, "Move it to host_vars"),
        ("host_vars/w9.yml", "swarm_labels: {a: b}", "no host w9"),
        ("group_var/swarm.yml", NETWORKS, "Move the file to inventory/group_vars"),
        ("teams/group_vars/swarm.yml", NETWORKS, "Move the file to inventory/group_vars"),
        ("../group_vars/swarm.yml", NETWORKS, "Move the file to inventory/group_vars"),
        ("group_vars/swarm.txt", NETWORKS, "ending .txt"),
        ("group_vars/swarm.yml", "swarm_published: []\nswarm_published: []", "line 2 sets it again"),
        ("group_vars/swarm.yml", "swarm:\n  vars:\n    swarm_published: []", "at the top level"),
        ("team.yml", "vars:\n  swarm_published: []", "below a group"),
        ("team.yml", "swarm:\n  vars: {swarm_published: []}\n  vars: {a: 1}", "line 3 sets it again"),
        ("networks.yml", NETWORKS, "in no group"),
        ("team.yml", "swram: {vars: {swarm_published: []}}", "Did you mean swarm?"),
        ("team.cfg", "[swarm:vars]\nswarm_address=eth1", "ending .cfg"),
    ],
)
def test_variables_for_no_host_get_a_warning(name: str, text: str, words: str) -> None:
    report = folder_with(name, text)
    assert report.problems == []
    (warning,) = report.warnings
    assert name.removeprefix("../") in warning
    assert words in warning


def test_the_variables_of_the_group_swarm_need_this_group() -> None:
    report = project(NETWORKS, files={"hosts.ini": "[swarm_managers]\nm1 ansible_host=192.0.2.11"}, source="hosts.ini")
    assert_messages(report.warnings, ("swarm.yml:1", "its children"))
    assert report.summary == "Checked 1 host, 0 networks, 0 services, 0 stacks."


def test_a_folder_hides_the_file_of_its_name() -> None:
    report = project("apps: []", files={"group_vars/swarm/all.yml": "swarm_services: '{{ apps | default([]) }}'"})
    assert_messages(report.warnings, ("group_vars/swarm.yml:1", "only one file or folder"))


def test_other_roles_and_other_inventories_get_no_warning() -> None:
    files = {
        "group_vars/mail.yml": "postfix_relay: a\nfirewall_state: started",
        "staging.yml": "swarm_managers: {hosts: {test1: }}",
        "host_vars/test1.yml": "swarm_labels: {a: b}",
    }
    own = ("swarm_name: prod", "swarm_join_timeout: 5", "swarm_overlay_networks: []", "swarm_networks: '{{ swarm_overlay_networks }}'")
    assert project(*own, "swarm_autolock: true", "swarm_ignored_variables: [swarm_autolock]", files=files).warnings == []


def test_a_list_in_two_files_of_a_group_gets_a_warning() -> None:
    files = {f"group_vars/all/{name}.yml": "apps: [{name: web, image: app}]\nswarm_wait_timeout: 60" for name in ("admin", "blog")}
    assert_messages(project("swarm_services: '{{ apps }}'", files=files).warnings, ("admin.yml:1", "blog.yml:1 sets it again"))
