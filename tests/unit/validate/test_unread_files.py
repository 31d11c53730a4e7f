# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of an inventory that Ansible does not read: those that stop a run, those with a warning, and stray ones."""

import re
from pathlib import Path

import pytest
from ansible import constants
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate.report import Report

from .validating import HOSTS, assert_messages, encrypted, project, validated, write

NETWORKS = "swarm_networks:\n  - {name: back, subnet: 10.20.2.0/33}"


def ignore_as_advised(message: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(constants, "INVENTORY_IGNORE_PATTERNS", re.findall("add `(.*)` to inventory_ignore_patterns", message))


def folder_with(name: str, text: str) -> Report:
    write({"inventory/01-hosts.yml": HOSTS + "database: {hosts: {w1: }}", f"inventory/{name}": text})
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
        ("more.prod", "[shop:vars]\nswarm_address=eth1", "undefined group"),
        ("more.yml", "swarm_workers:\n  w3: {ansible_host: 192.0.2.14}", "skips w3"),
        ("team.toml", "[swarm.vars]\napps = [1, ", "cannot parse"),
        ("cloud.yml", "plugin: missing", "plugin of this file failed"),
        ("cloud.sh", "#!/bin/sh\nexit 1", "inventory script"),
        ("cloud.sh", "#!/bin/sh\nfalse", "inventory script"),
        ("more.ini", "\ufeff[swarm_workers]\nw3\n[swarm:children]\nswarm_workers", "byte order mark"),
        ("team.yml", "all:\n  vars:\n    apps: [", "cannot parse"),
    ],
)
def test_a_broken_file_is_named_with_its_reason(name: str, text: str, words: str, monkeypatch: pytest.MonkeyPatch) -> None:
    (problem,) = folder_with(name, text).problems
    assert problem.startswith(f"inventory/{name}:")
    assert words in problem
    assert "correct-horse" not in problem
    ignore_as_advised(problem, monkeypatch)
    assert folder_with(name, text).problems == []


def test_an_inventory_file_in_utf_16_is_not_skipped() -> None:
    Path("inventory").mkdir()
    Path("inventory/workers").write_text("[swarm_workers]\nw3 ansible_host=192.0.2.14\n", encoding="utf-16")
    (problem,) = folder_with("notes.txt", "").problems
    assert problem.startswith("inventory/workers: the file begins with a byte order mark.")


@pytest.mark.parametrize(
    ("name", "text", "words"),
    [
        ("cloud.py", "#!/usr/bin/python3\nimport sys\nsys.argv == ['--list']", "did not run it"),
        ("files/start.sh", "#!/bin/sh\nexit 1", "inventory script"),
        ("files/token", encrypted("token"), "vault password"),
        ("mail.yml", "all:\n  children:\n    mail:\n      hosts: [mx1", "cannot parse"),
        ("more (1).prod", "[shop:vars]\ntag=2", "undefined group"),
        ("team.yml", "swarm:\n  owners: [operations]", "skips owners"),
        ("outputs.json", '{"swarm_workers": {"value": {"w1": "192.0.2.12"}}}', "skips value"),
        ("hosts.old", "[swarm_workers]\nw2 ansible_host=192.0.2.99", "reads this copy"),
        ("group_vars/swram.yml", NETWORKS, "Rename it to swarm."),
        ("group_vars/swarn.yml", NETWORKS, "Rename it to swarm."),
        ("group_vars/Swarm-Manager/main.yml", NETWORKS, "Rename it to swarm_managers."),
        ("team.yml", "swram: {vars: {swarm_published: []}}", "Rename it to swarm."),
        ("group_vars/al.yml", NETWORKS, "Rename it to all."),
        ("group_vars/databases.yml", "swarm_labels: {disk: ssd}", "Rename it to database."),
        ("host_vars/ww1.yml", "swarm_labels: {disk: ssd}", "Rename it to w1."),
    ],
    ids=lambda value: value[:20],
)
def test_a_doubtful_file_gets_one_warning(name: str, text: str, words: str, monkeypatch: pytest.MonkeyPatch) -> None:
    report = folder_with(name, text)
    (warning,) = report.warnings
    assert report.problems == []
    assert warning.startswith(f"inventory/{name}:")
    assert words in warning
    assert "chmod" not in warning
    ignore_as_advised(warning, monkeypatch)
    assert folder_with(name, text).warnings == []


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
        ("files/grafana.ini", "[database]\ntype = postgres\n"),
        ("files/homeserver.yaml", "server_name: example.org\ndatabase:\n  name: psycopg2\n  args: {host: db}\n"),
        ("files/restore.bash", "#!/bin/sh\ndropdb shop\npg_restore --list /backup/shop.dump\n"),
        ("cloud.ini", "[swarm]\n# the API\nurl = https://example.org"),
        ("cache.json", '{"swarm_workers": {"hosts": ["w1"]}, "_meta": {"hostvars": {}}}'),
        ("mail.yml", "mail:\n  hosts: {mx1: }\n  owners: [{team: mail}]"),
        ("main.tf", 'resource "local_file" "hosts" {\n  content = <<E\n[swarm_managers]\n${name} ansible_host=${ip}\nE\n}'),
        ("Makefile", "swarm:\n\tansible-playbook meshwork.swarm.site"),
        ("Taskfile.yml", "version: '3'\nvars:\n  TAG: {sh: git describe}"),
        ("onboarding", "Add a line such as this:\n[swarm_workers]\nw9 ansible_host=192.0.2.19"),
        ("hosts.ini.template", "[swarm_workers]\n{% for name in workers %}"),
        ("host_vars/ww1.yml", "backup_window: night"),
        ("group_vars/warm.yml", "elasticsearch_tier: warm"),
        ("group_vars/swram.yml.bak", NETWORKS),
        ("group_vars/swarm.yml", "swarm_published: []\nswarm_published: []"),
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


def test_an_empty_folder_as_a_source_stops_the_run(tmp_path: Path) -> None:
    """A Git submodule that was not checked out is an empty folder."""
    write({"hosts.yml": HOSTS})
    Path("teams").mkdir()
    assert_messages(validated(tmp_path / "hosts.yml", tmp_path / "teams").problems, ("teams", "empty"))


def test_a_valid_file_without_an_enabled_plugin_stops_the_run(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(constants, "INVENTORY_ENABLED", ["auto", "yaml"])
    assert_messages(folder_with("more.ini", "[swarm_workers]\nw3").problems, ("more.ini", "enable_plugins"))


@pytest.mark.parametrize(
    "name",
    ["group_vars/prod/networks.yml", "group_vars/swarm2.yml", "host_vars/w9.yml", "group_var/swarm.yml", "../group_vars/swarm.yml"],
)
def test_a_file_that_ansible_leaves_out_is_only_listed(name: str) -> None:
    report = folder_with(name, NETWORKS)
    assert (report.problems, report.warnings) == ([], [])
    assert_messages(report.not_checked, (name.removeprefix("../"), "no host"))


def test_only_the_port_that_a_misspelled_file_limits_is_refused() -> None:
    files = {"group_vars/swram.yml": "swarm_published: [{port: 8081, sources: [peers]}]"}
    report = project("swarm_services: [{name: web, image: app, publish: ['80:80', '8081:81']}]", files=files)
    assert_messages(report.problems, ("swram.yml", "would open 8081/tcp"))


def test_a_link_without_a_target_can_limit_any_port(monkeypatch: pytest.MonkeyPatch) -> None:
    Path("group_vars/all").mkdir(parents=True)
    for name in ("all/shared.yml", "all/notes.txt", "staging.yml"):
        Path("group_vars", name).symlink_to("gone")
    web = "swarm_services: [{name: web, image: app, publish: ['80:80']}]"
    problems = project(web).problems
    assert_messages(problems, ("all/shared.yml", "would open 80/tcp"))
    ignore_as_advised(problems[0], monkeypatch)
    assert project(web).problems == []


def test_the_variables_of_the_group_swarm_need_this_group() -> None:
    report = project(NETWORKS, files={"hosts.ini": "[swarm_managers]\nm1 ansible_host=192.0.2.11"}, source="hosts.ini")
    assert_messages(report.warnings, ("swarm.yml", "its children"))
    assert report.summary.startswith("Checked 1 host, 0 networks, 0 services, 0 stacks.")


@pytest.mark.parametrize(("name", "fix"), [("swarm.yml", "its children"), ("swarm_manager.yml", "Rename it to swarm_managers")])
def test_a_file_that_only_overrides_a_shared_value_needs_its_group(name: str, fix: str) -> None:
    files = {
        "hosts.ini": "[swarm_managers]\nm1 ansible_host=192.0.2.11",
        "group_vars/all.yml": "web_tag: '1.28'\nswarm_services: [{name: web, image: 'nginx:{{ web_tag }}'}]",
        f"group_vars/{name}": "web_tag: '1.27'",
    }
    report = project(files=files, source="hosts.ini")
    assert_messages(report.warnings, (name, fix))


def test_a_file_that_a_folder_hides_has_a_warning() -> None:
    report = project("apps: []", files={"group_vars/swarm/all.yml": "swarm_services: '{{ apps | default([]) }}'"})
    assert_messages(report.warnings, ("group_vars/swarm.yml", "reads only group_vars/swarm for swarm. Move the variables"))


def test_a_file_that_another_ending_hides_can_limit_a_port() -> None:
    files = {"group_vars/swarm.yaml": "swarm_published: [{port: 8081, sources: [peers]}]"}
    report = project("swarm_services: [{name: web, image: app, publish: ['80:80', '8081:81']}]", files=files)
    assert_messages(report.problems, ("swarm.yaml", "would open 8081/tcp"))


def test_other_roles_and_other_inventories_get_no_warning() -> None:
    files = {
        "group_vars/mail.yml": "postfix_relay: a\nfirewall_state: started",
        "staging.yml": "swarm_managers: {hosts: {test1: }}",
        "host_vars/test1.yml": "swarm_labels: {a: b}",
    }
    own = ("swarm_name: prod", "swarm_join_timeout: 5", "swarm_overlay_networks: []", "swarm_networks: '{{ swarm_overlay_networks }}'")
    assert project(*own, "swarm_autolock: true", "swarm_ignored_variables: [swarm_autolock]", files=files).warnings == []


@pytest.mark.parametrize(
    ("limits", "is_refused"),
    [
        ('[{port: "{{ shop_port }}", sources: [peers]}]', True),
        ('"{{ shared_limits }}"', True),
        ('["{{ shop_limit }}"]', True),
        ('[{port: 9000, sources: "{{ office }}"}]', False),
    ],
)
def test_a_template_in_a_misspelled_file_can_limit_any_port(limits: str, is_refused: bool) -> None:
    write({"inventory/group_vars/swarm/shop.yml": "swarm_services: [{name: shop, image: 'shop:1', publish: ['8100:80']}]"})
    report = folder_with("group_vars/swram.yml", f"swarm_published: {limits}")
    assert ("would open 8100/tcp" in str(report.problems)) == is_refused
    # the folder would hide a file swarm.yml
    assert "Move its variables into group_vars/swarm." in str([*report.problems, *report.warnings])


def test_the_pattern_for_a_script_keeps_ansible_from_running_it() -> None:
    (problem,) = folder_with("deploy.sh", "#!/bin/sh\nexit 1").problems
    (pattern,) = re.findall("add `(.*)` to", problem)
    assert re.search(pattern, "deploy.sh")


@pytest.mark.parametrize("host", ["w9", "w11"])
def test_the_file_of_a_former_host_is_no_gap(host: str) -> None:
    report = folder_with(f"host_vars/{host}.yml", "swarm_labels: {disk: ssd}")
    assert (report.problems, report.warnings) == ([], [])
