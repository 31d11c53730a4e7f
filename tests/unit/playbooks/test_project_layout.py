# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ansible gives the group_vars beside a playbook only to this playbook. Ours refuse to run without them."""

import json

import pytest

from .conftest import Node

HOSTS = {"m1": Node("manager")}
WEB = "swarm_services: [{name: web, image: 'web:1'}]"
SITE = [{"hosts": "swarm", "gather_facts": False, "roles": ["meshwork.swarm.site"]}]


@pytest.fixture
def project(tmp_path, monkeypatch, ansible):
    """The folder in which Ansible starts. The inventory is in its parent."""
    folder = tmp_path / "project"
    folder.mkdir()
    (tmp_path / "project/ansible_collections").symlink_to("../ansible_collections")
    play = ansible.play
    monkeypatch.setattr(ansible, "play", lambda command, _folder, environment: play(command, folder, environment))

    def write(files):
        for name, text in files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_text(text)
        return folder

    return write


@pytest.mark.parametrize(
    ("playbook", "name"),
    [
        ("validate", "group_vars/swarm.yml"),
        ("backup_volume", "group_vars/all/main.yml"),
        ("status", "host_vars/m1.yml"),
        ("site", "playbooks/group_vars/swarm.yml"),
    ],
)
def test_a_playbook_fails_before_its_first_task(play, project, playbook, name):
    project({name: WEB})
    done = play(playbook, HOSTS)
    assert (done.returncode, done.calls) == (2, []), done.output
    assert f"{name}: it has variables of the swarm" in done.text
    assert f"/{name.removeprefix('playbooks/')}, beside the inventory" in done.text


@pytest.mark.parametrize(
    ("beside_playbook", "beside_inventory", "advised"),
    [("swarm.yml", "swarm/main.yml", "swarm/swarm.yml"), ("swarm/web.yml", "swarm.yaml", "swarm.yaml")],
)
def test_a_variable_of_a_template_counts_and_the_advice_hides_no_file(play, project, beside_playbook, beside_inventory, advised):
    templates = "swarm_services: [{name: web, image: 'web:1', env: '{{ web_env }}'}]\nweb_env: {SMTP: '{{ relay | default(1) }}'}"
    project({f"group_vars/{beside_playbook}": "relay: mail", f"../group_vars/{beside_inventory}": templates})
    done = play("site", HOSTS)
    assert (done.returncode, done.calls) == (2, []), done.output
    assert f"group_vars/{beside_playbook}: it has variables" in done.text and f"group_vars/{advised}, beside the inventory" in done.text


def test_an_import_in_another_folder_fails_too(play, project):
    project({"plays/group_vars/swarm.yml": WEB, "plays/site.yml": json.dumps([{"import_playbook": "meshwork.swarm.site"}])})
    done = play("plays/site.yml", HOSTS)
    assert (done.returncode, done.calls) == (2, []), done.output
    assert "plays/group_vars/swarm.yml: it has variables of the swarm" in done.text


def test_other_files_change_nothing(play, project, tmp_path):
    folder = project(
        {
            "group_vars/all/other_roles.yml": "ntp_servers: [a]\nfirewall_state: started\nservices_list: [cron]",
            "group_vars/all/ignored.yml": "swarm_ignored_variables: [services_list]",
            "group_vars/staging.yml": WEB,
            "group_vars/swarm.yml": WEB,
            "host_vars/m1.yml": "swarm_labels: {a: b}",
        }
    )
    (tmp_path / "host_vars").symlink_to(folder / "host_vars")
    done = play("validate", HOSTS, "-e", "@group_vars/swarm.yml")
    assert done.returncode == 0 and "1 service" in done.text, done.output


def test_the_role_site_advises_no_playbook_that_would_fail(play, project):
    project({"group_vars/swarm.yml": WEB, "site.yml": json.dumps(SITE)})
    done = play("site.yml", HOSTS)
    assert done.returncode == 0, done.output
    assert "Next: The playbooks of the collection do not get group_vars/swarm.yml. Move its variables into" in done.text
    assert "meshwork.swarm.verify" not in done.text


def test_the_role_site_advises_the_own_playbook_and_the_groups_of_its_play(play, project):
    project({"site.yml": json.dumps([{**SITE[0], "vars": {"swarm_managers_group": "bosses"}}])})
    done = play("site.yml", {**HOSTS, "w1": Node(up=False)}, groups={"bosses": ["m1"], "swarm_workers": ["w1"]})
    assert "Update w1 as soon as possible: ansible-playbook -i " in done.text, done.output
    assert "hosts.json site.yml" in done.text
    assert "meshwork.swarm.verify -e swarm_managers_group=bosses" in done.text


@pytest.mark.parametrize(("imported", "code"), [({"zone": "a"}, 0), ({"zone": "b"}, 2)])
def test_a_file_is_not_missed_if_the_inventory_has_its_values_as_after_an_import_into_awx(play, project, imported, code):
    project({"host_vars/m1.yml": "swarm_labels: {zone: a}\nntp_servers: [a]"})
    done = play("validate", {"m1": Node("manager", variables={"swarm_labels": imported})})
    assert (done.returncode, "host_vars/m1.yml: it has variables" in done.text) == (code, bool(code)), done.output
