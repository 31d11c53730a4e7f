# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The report of a real swarm shows its objects, with the results of verify and doctor, and without a secret."""

import json
import xml.etree.ElementTree as ET
from collections.abc import Iterator
from pathlib import Path

import pytest
from stories.machines import Machines
from stories.playing import Ansible

PASSWORD, KEY = "reviewed-password", "reviewed-key"
LABEL = "<script>alert(1)</script>{{ 7 * 191 }}"
SERVICE = {"name": "review", "image": "meshwork-lab:1", "env": {"PASSWORD": PASSWORD}, "secrets": ["review_key"], "networks": ["back"]}


@pytest.fixture
def with_secrets(cluster: Machines, ansible: Ansible) -> Iterator[None]:
    """A service with a password and a secret, and a node with markup in a label."""
    variables = {"swarm_services": [SERVICE], "swarm_secrets": [{"name": "review_key", "content": KEY}]}
    try:
        ansible.playbook("site.yml", "--tags", "networks,services,stacks", "-e", json.dumps(variables)).succeeded()
        node, container = cluster.container("review")
        shown = cluster.shell(node, f"docker exec {container} sh -c 'echo $PASSWORD; cat /run/secrets/review_key'")
        assert shown.split() == [PASSWORD, KEY]
        cluster.shell(cluster.manager, f"docker node update --label-add 'note={LABEL}' node2")
        yield
    finally:
        cleanup = "docker service rm review; docker secret rm review_key; docker node update --label-rm note node2"
        cluster.shell(cluster.manager, cleanup, check=False)


@pytest.mark.usefixtures("with_secrets")
def test_the_report_shows_the_swarm_without_a_secret(cluster: Machines, ansible: Ansible, tmp_path: Path) -> None:
    files = {"report_path": "swarm.html", "verify_junit_path": "verify.xml", "doctor_junit_path": "doctor.xml"}
    ansible.playbook("report.yml", "-e", json.dumps({name: str(tmp_path / file) for name, file in files.items()})).succeeded()
    page = (tmp_path / "swarm.html").read_text()
    names = cluster.shell(cluster.manager, "docker service ls --format '{{.Name}}'; docker node ls --format '{{.Hostname}}'").split()
    expected = [*(f"<b>{name}</b>" for name in names), "10.20.2.0/24", "8080/tcp", "root CA", "No problems found"]
    assert [each for each in expected if each not in page] == []
    assert "note=&lt;script&gt;alert(1)&lt;/script&gt;{{ 7 * 191 }}" in page
    assert [each for each in (PASSWORD, KEY, "SWMTKN", "-----BEGIN", "scrypt", "<script") if each in page] == []
    for suite in (ET.parse(tmp_path / name).getroot() for name in ("verify.xml", "doctor.xml")):
        assert len(list(suite.iter("testcase"))) >= 4 and not list(suite.iter("failure"))
