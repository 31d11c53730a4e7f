# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backup and restore of the swarm state, and a swarm without a majority. The tests run in their order, and end with the cluster."""

import hashlib
import json
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from stories.emergencies import commands
from stories.machines import Machines, eventually
from stories.playing import Ansible

STATE = "/var/lib/docker/swarm"
SECRET = "meshwork-story"
WIPE = f"systemctl stop docker.socket docker.service; rm -rf {STATE} /var/lib/docker/containers/*; sync"

REMOVE_DOWN = "docker node ls -q | xargs -r docker node inspect --format '{{.ID}} {{.Status.State}}' | awk '$2 != \"ready\" {print $1}' | "
REMOVE_DOWN += "xargs -r docker node rm --force >/dev/null; docker node ls -q | wc -l"


def at_once(cluster: Machines, line: str, nodes: Iterable[str] | None = None) -> None:
    """Run a command on several nodes in parallel, since a stop of Docker takes some time."""
    with ThreadPoolExecutor(len(cluster.nodes)) as pool:
        list(pool.map(lambda node: cluster.shell(node, line, timeout=180), nodes or cluster.nodes))


def renew(cluster: Machines, nodes: Sequence[str]) -> None:
    """Turn hosts into new machines, without the state of a swarm on the disk or in the kernel."""
    at_once(cluster, WIPE, nodes)
    cluster.fault("kill", *nodes)
    cluster.fault("start", *nodes)
    assert {node: state for node, state in cluster.membership().items() if node in nodes} == dict.fromkeys(nodes, "inactive")


def node_rows(cluster: Machines, node: str) -> dict[str, tuple[str, str]]:
    """The status and the manager status of each node from `docker node ls`, by hostname."""
    text = cluster.shell(node, "docker node ls --format '{{json .}}'", check=False)
    rows = [json.loads(line) for line in text.splitlines()]
    return {row["Hostname"]: (row["Status"], row["ManagerStatus"]) for row in rows}


def objects(cluster: Machines, node: str) -> list[str]:
    """The services, secrets, configs and networks of the swarm, by ID."""
    line = "docker service ls -q; docker secret ls -q; docker config ls -q; docker network ls -q --filter scope=swarm"
    return sorted(cluster.shell(node, line).split())


def silent(cluster: Machines, nodes: Sequence[str] = ()) -> list[str]:
    """The nodes on which the published port does not answer."""
    return [node for node in nodes or cluster.nodes if not cluster.curl(f"http://{cluster.addresses[node]}:8080")]


def answers(cluster: Machines, nodes: Sequence[str] = ()) -> None:
    """Wait until web answers. The tasks of a manager start again after its Engine was stopped."""
    eventually(lambda: silent(cluster, nodes), lambda seen: not seen, 120, "web answers on every node")


def addresses_of_managers(cluster: Machines, node: str) -> set[str]:
    """The addresses at which the managers reach each other."""
    line = "docker node ls -q --filter role=manager | xargs docker node inspect --format '{{.ManagerStatus.Addr}}'"
    return set(cluster.shell(node, line).split())


@pytest.fixture(scope="module")
def archive(cluster: Machines, ansible: Ansible, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The archive of the only manager, with a secret in the swarm."""
    folder = tmp_path_factory.mktemp("backups")
    cluster.shell(cluster.manager, f"echo secret | docker secret create {SECRET} -")
    arguments = ("-e", f"backup_folder={folder}", "-e", "backup_allow_interruption=true", "-e", "backup_encrypt=false")
    ansible.playbook("backup.yml", *arguments).succeeded()
    (found,) = folder.glob("*.tar.gz")
    return found


@pytest.fixture(scope="module")
def rebuilt(cluster: Machines, ansible: Ansible) -> Iterator[None]:
    """Afterwards, create the cluster on new machines, unless the last test has left it as it was."""
    yield
    if cluster.serve_as_defined():
        cluster.shell(cluster.manager, f"docker secret rm {SECRET}", check=False)
    else:
        renew(cluster, cluster.nodes)
        ansible.playbook("site.yml").succeeded()


def test_an_archive_is_private_and_has_a_checksum(cluster: Machines, archive: Path) -> None:
    digest = hashlib.sha256(archive.read_bytes()).hexdigest()
    assert archive.with_name(archive.name + ".sha256").read_text() == f"{digest}  {archive.name}\n"
    assert {path.stat().st_mode & 0o777 for path in archive.parent.iterdir()} == {0o600}
    answers(cluster)
    assert cluster.shell(cluster.manager, "ls -A /root | grep meshwork-swarm || true") == ""


@pytest.mark.usefixtures("rebuilt")
def test_the_swarm_is_restored_on_a_new_machine_with_the_same_address(cluster: Machines, ansible: Ansible, archive: Path) -> None:
    manager, worker = cluster.manager, cluster.workers[0]
    before = objects(cluster, manager)
    started = cluster.shell(worker, "docker ps --no-trunc -q --filter label=com.docker.swarm.service.name").split()
    renew(cluster, [manager])

    arguments = ("-e", f"restore_node={manager}", "-e", f"restore_archive={archive}")
    ansible.playbook("restore.yml", *arguments).succeeded()
    ready = dict.fromkeys(cluster.nodes, "Ready")
    eventually(lambda: {name: row[0] for name, row in node_rows(cluster, manager).items()}, ready.__eq__, 120, "the workers are ready")
    assert objects(cluster, manager) == before
    answers(cluster)
    # the containers of the workers were not restarted
    assert set(started) <= set(cluster.shell(worker, "docker ps --no-trunc -q").split())


@pytest.mark.usefixtures("rebuilt")
def test_restore_replace_replaces_the_state_of_the_manager_that_made_the_backup(
    cluster: Machines, ansible: Ansible, tmp_path: Path
) -> None:
    manager = cluster.manager
    ansible.playbook("backup.yml", "-e", f"backup_folder={tmp_path} backup_allow_interruption=true backup_encrypt=false").succeeded()
    (archive,) = tmp_path.glob("*.tar.gz")
    before = objects(cluster, manager)
    cluster.shell(manager, "echo later | docker config create after-the-backup -; rm -rf /var/lib/docker/swarm-before-*")
    words = ("-e", f"restore_node={manager}", "-e", f"restore_archive={archive}")
    ansible.playbook("restore.yml", *words, "-e", f"restore_replace={manager}").succeeded()
    assert objects(cluster, manager) == before
    assert len(cluster.shell(manager, "ls -d /var/lib/docker/swarm-before-*/raft").split()) == 1
    ansible.playbook("site.yml").succeeded()
    answers(cluster)


@pytest.fixture
def lost(cluster: Machines) -> Iterator[str]:
    """The first host, which is stopped. Afterwards, it starts as a new machine."""
    renew(cluster, cluster.nodes)
    cluster.fault("kill", cluster.manager)
    yield cluster.manager
    cluster.fault("start", cluster.manager)


def follow_the_documentation(cluster: Machines, ansible: Ansible, host: str, other: str, lost: str) -> None:
    """The steps in docs/playbooks/restore.md: readdress corrects the address in Raft, and then another manager can join."""
    without = ("--limit", f"!{lost}")
    for playbook in ("readdress.yml", "site.yml"):
        ansible.playbook(playbook, *without, managers=f"{host},{other}").succeeded()
    own = {f"{cluster.addresses[node]}:2377" for node in (host, other)}
    eventually(lambda: addresses_of_managers(cluster, host), own.__eq__, 60, "the managers use their own addresses")


@pytest.mark.usefixtures("rebuilt")
def test_the_swarm_is_restored_on_a_machine_with_another_address(cluster: Machines, ansible: Ansible, archive: Path, lost: str) -> None:
    new, other = cluster.workers
    words = ("-e", f"restore_node={new}", "-e", f"restore_archive={archive}", "--limit", f"!{lost}")
    ansible.playbook("restore.yml", *words).succeeded()
    assert SECRET in cluster.shell(new, "docker secret ls --format '{{.Name}}'").split()
    assert cluster.shell(new, "docker info --format '{{.Swarm.NodeAddr}}'").strip() == cluster.addresses[new]
    answers(cluster, [new])
    # the new machines still have old nodes in the list, and join later
    eventually(lambda: cluster.shell(new, REMOVE_DOWN, check=False), lambda left: left.strip() == "1", 60, "only the manager is listed")
    follow_the_documentation(cluster, ansible, new, other, lost)
    answers(cluster, [new, other])


@pytest.mark.usefixtures("rebuilt")
def test_a_swarm_without_a_majority_is_recovered_from_one_manager(cluster: Machines, ansible: Ansible) -> None:
    ansible.playbook("site.yml", managers=3).succeeded()
    left, dead, back = cluster.nodes
    cluster.shell(left, f"docker node update --label-add story=kept {back}")
    words = ("-e", f"recover_node={left}", "-e", "{recover_confirmation: force a new cluster}", "-e", "recover_leader_timeout=5")
    before = objects(cluster, left)

    at_once(cluster, "systemctl stop docker.socket docker.service", [dead, back])
    # the leader needs some seconds to find out that it has no majority
    eventually(lambda: node_rows(cluster, left), {}.__eq__, 60, "the swarm has no leader")
    (playbook, *arguments), _restore, _site = commands("A lost majority", manager1=left, manager2=dead, manager3=dead)
    arguments += words
    ansible.playbook(f"{playbook}.yml", *arguments, managers=3).succeeded()
    rows = node_rows(cluster, left)
    assert rows[left] == ("Ready", "Leader") and dead not in rows
    assert objects(cluster, left) == before

    # the stopped manager joins again automatically, and a new machine joins in place of the lost one
    cluster.shell(back, "systemctl start docker.service", timeout=120)
    renew(cluster, [dead])
    eventually(lambda: node_rows(cluster, left).get(back), ("Ready", "Reachable").__eq__, 120, "the other manager is reachable")
    ansible.playbook("site.yml").succeeded()
    assert cluster.inspect("node", back, left)["Spec"]["Labels"]["story"] == "kept"
    cluster.shell(left, f"docker node update --label-rm story {back}")
    eventually(cluster.serve_as_defined, bool, 120, "all nodes are ready, and all services run their tasks")
    answers(cluster)
