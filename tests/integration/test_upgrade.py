# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The first release creates a swarm, backs it up, and is interrupted. Today's code continues with what it has left.

The tests run in their order. They need the commit of that release in the clone.
"""

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from stories.earlier_release import Release, has_commit
from stories.machines import Machines, eventually, run
from stories.playing import Ansible

RELEASE = "81e35ac9"
CONTENT = "written by the first release"
SUBNET = "10.20.6.0/24"
STATE = "/var/lib/meshwork-swarm"
WEB = {
    "name": "web",
    "image": "meshwork-lab:1",
    "secrets": [{"source": "password"}],
    "publish": [{"target_port": 8080, "published_port": 8080}],
    "placement": {"constraints": ["node.role == manager"]},
}
VARIABLES = {
    "swarm_ingress": {"subnets": [{"subnet": "10.20.0.0/24", "gateway": "10.20.0.1"}]},
    "swarm_networks": [],
    "swarm_secrets": [{"name": "password", "content": CONTENT}],
    "swarm_services": [WEB],
}
PYTHON = '#!/bin/sh\necho $$ > /run/story-module.pid\nexec /usr/bin/python3 "$@"\n'
"""Records the process of a module, so that the test can kill it."""

pytestmark = pytest.mark.skipif(not has_commit(RELEASE), reason=f"the clone has no commit {RELEASE}")


def manifest(archive: Path) -> dict[str, object]:
    return dict(json.loads(run(["tar", "xOzf", str(archive), "manifest.json"]).stdout))


@pytest.fixture(scope="module")
def release(machines: Machines, bare: None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Release]:
    released = Release(machines.name, tmp_path_factory.mktemp("release"), RELEASE, VARIABLES)
    released.playbook("site.yml").succeeded()
    yield released
    machines.leave()


@pytest.fixture(scope="module")
def archive(release: Release) -> Path:
    release.playbook("backup.yml", backup_folder=str(release.folder / "archives"), backup_allow_interruption=True).succeeded()
    (found,) = release.folder.glob("archives/*.tar.gz")
    assert "taken" in manifest(found), "the release has written it"
    return found


def interrupt_the_replacement(machines: Machines, release: Release) -> None:
    """Kill the module as soon as it has unpublished the port."""
    machines.shell(machines.manager, "cat > /root/story-python && chmod +x /root/story-python", stdin=PYTHON)
    line = "timeout 150 sh -c 'until docker service inspect web | grep -q swarm.parked; do :; done' && kill -9 $(cat /run/story-module.pid)"
    options = {"subnets": [{"subnet": SUBNET}], "replace": "in_use"}
    with ThreadPoolExecutor(1) as pool:
        killing = pool.submit(machines.shell, machines.manager, line, timeout=180)
        ended = release.ansible.module(machines.manager, "ingress_network", options, "-e", "ansible_python_interpreter=/root/story-python")
        killing.result()
    assert ended.returncode != 0
    assert "Ports" not in machines.inspect("service", "web")["Spec"]["EndpointSpec"]


def drain(machines: Machines, release: Release, node: str) -> None:
    variables = {"drain_host": node, "drain_manager": machines.manager, "drain_availability": "active"}
    play = {"hosts": node, "gather_facts": False, "roles": ["meshwork.swarm.drain"], "vars": variables}
    (release.folder / "playbooks" / "drain.yml").write_text(json.dumps([play]))
    release.playbook("drain.yml", drain_node_id=machines.inspect("node", node)["ID"]).succeeded()
    assert machines.inspect("node", node)["Spec"]["Availability"] == "drain"
    assert machines.shell(node, f"ls {STATE}").split() == ["engine-restart"]


@pytest.mark.usefixtures("archive")
def test_site_completes_the_interrupted_work_of_the_release(machines: Machines, ansible: Ansible, release: Release) -> None:
    worker, secrets = machines.workers[0], machines.shell(machines.manager, "docker secret ls -q")
    drain(machines, release, worker)
    interrupt_the_replacement(machines, release)
    assert "who may reach" in "".join(machines.rules()[worker])

    variables = json.dumps({**VARIABLES, "swarm_ingress": {"subnets": [{"subnet": SUBNET}]}, "ingress_replace": "in_use"})
    ansible.playbook("site.yml", "-e", variables, timeout=600).succeeded()

    assert machines.inspect("node", worker)["Spec"]["Availability"] == "active"
    assert "engine-restart" not in machines.shell(worker, f"ls {STATE}")
    assert machines.inspect("network", "ingress")["IPAM"]["Config"][0]["Subnet"] == SUBNET
    assert not [label for label in machines.inspect("service", "web")["Spec"]["Labels"] if "parked" in label or "suspended" in label]
    for node in machines.nodes:
        eventually(lambda node=node: machines.curl(f"http://{machines.addresses[node]}:8080"), bool, 60, f"web answers on {node}")
    for rules in machines.rules().values():
        assert "who may reach" not in "".join(rules)
        assert sum(line.startswith("-A INPUT") for line in rules) == 1
    assert machines.shell(machines.manager, "docker secret ls -q") == secrets, "the digest of the content is still valid"
    assert ansible.playbook("site.yml", "-e", variables).succeeded().plan["changes"] == []


def test_a_backup_of_the_release_is_restored_with_its_secret(machines: Machines, ansible: Ansible, archive: Path) -> None:
    machines.leave()
    ansible.playbook("restore.yml", "-e", f"restore_node={machines.manager}", "-e", f"restore_archive={archive}").succeeded()
    (secret,) = machines.shell(machines.manager, "docker secret ls --format '{{.Name}}'").split()
    options = f"--detach --no-resolve-image --constraint node.role==manager --secret source={secret},target=restored"
    machines.shell(machines.manager, f"docker service create --name reader {options} meshwork-lab:1")
    (container,) = eventually(lambda: machines.containers("reader", machines.manager), bool, 120, "the task of reader runs")
    assert machines.shell(machines.manager, f"docker exec {container} cat /run/secrets/restored") == CONTENT


@pytest.mark.usefixtures("release")
def test_the_next_backup_has_a_format_version(ansible: Ansible, tmp_path: Path) -> None:
    ansible.playbook(
        "backup.yml", "-e", f"backup_folder={tmp_path}", "-e", "backup_allow_interruption=true backup_encrypt=false"
    ).succeeded()
    (found,) = tmp_path.glob("*.tar.gz")
    assert manifest(found)["format_version"] == 1
