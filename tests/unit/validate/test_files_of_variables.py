# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""validate names the files that Ansible leaves out or cannot parse, and finds the examples of the collection."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
from fakes.playing import CHECKOUT

from .validating import HOSTS, project, write

SERVICES = 'swarm_services: [{name: admin, image: "nginx:1.27", publish: ["8082:80"]}]'
LIMITS = "swarm_published: [{port: 8082, sources: [203.0.113.0/24]}]"


@pytest.mark.parametrize("name", ["group_vars/all/limits.YML", "group_vars/all/limits.yml.txt", "group_vars/swarm.YML", "host_vars/w1.txt"])
def test_a_file_with_another_ending_is_listed(name: str) -> None:
    report = project(SERVICES, files={name: LIMITS})
    assert report.problems == []
    assert any(line.startswith(f"{name} (its name must end in .yml): ") for line in report.not_checked), report.not_checked


@pytest.mark.parametrize(("name", "text"), [("limits.yml.bak", LIMITS), ("limits.yml.example", LIMITS), ("notes.txt", "todo: limits")])
def test_copies_and_other_files_are_not_listed(name: str, text: str) -> None:
    assert not any(name in line for line in project(SERVICES, files={f"group_vars/all/{name}": text}).not_checked)


@pytest.mark.playbook
def test_each_yaml_error_has_its_file_and_line(tmp_path: Path) -> None:
    write(
        {
            "hosts.yml": HOSTS + "others: {hosts: {db1: }}",
            "group_vars/swarm.yml": "swarm_networks:\n  - name: backend\n\tencrypted: true\n",
            "host_vars/w1/main.yml": "a: 1\nb:\xa02\nc: 3\n",
            "host_vars/w2.yml": f"swarm_services: {'[' * 5000}",
            "host_vars/db1.yml": "unread: [",
        }
    )
    (tmp_path / "ansible_collections/meshwork").mkdir(parents=True)
    (tmp_path / "ansible_collections/meshwork/swarm").symlink_to(CHECKOUT)
    # the fixture ansible reads no group_vars
    command = [sys.executable, "-m", "ansible", "playbook", "-i", "hosts.yml", "meshwork.swarm.validate"]
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(tmp_path)}
    done = subprocess.run(command, env=environment, input="", capture_output=True, text=True, timeout=600)
    text = " ".join(done.stderr.split())
    assert done.returncode == 2, text
    assert "group_vars/swarm.yml:3: YAML parsing failed: Tabs" in text
    assert "host_vars/w1/main.yml:2: this line has a no-break space" in text
    assert "host_vars/w2.yml: a variable is nested more than 50 levels deep" in text
    assert "db1" not in text


def test_a_model_finds_its_compose_file_from_any_folder() -> None:
    values = ("models_subnet: 10.96.10.0/24", "models_gateway: 10.96.10.1", "models_parent: eth1.10")
    own_range = 'models_range: "10.96.10.{{ groups.swarm.index(inventory_hostname) * 32 + 32 }}/27"'
    report = project((CHECKOUT / "inventories/models/macvlan.yml").read_text(), *values, own_range)
    assert (report.problems, report.counts["service"]) == ([], 2)
