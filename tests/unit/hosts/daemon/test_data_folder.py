# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No setting parts a node from its data folder or from its containers."""

import json
import os
import shutil
from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon import read_data_folder as reading
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon import read_service
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.config_file import DEFAULT_FILE, STATE
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.data_folder import Container, DataFolder, stranded_problem
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.plan import Daemon, RequestedDaemon, plan_daemon
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.read_service import configured_folder
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.upgrade import Software, plan_upgrade
from ansible_collections.meshwork.swarm.plugins.plugin_utils._members.rolling_restart import EngineHost, not_back

ROOT = "/srv/engine"
REMAPPED = f"{ROOT}/231072.231073"
WORKER = DataFolder(ROOT, member=True, certificate="w1", volumes=frozenset({"db"}))
COPY = replace(WORKER, path="/srv/new")
DATABASE = Container("db.1", "overlay2", True, frozenset({"db"}))


class RemappingHost(Host):
    def read(self, path):
        return {"/etc/subuid": "a:1:2\ndockremap:231072:65536\n", "/etc/subgid": "dockremap:231073:65536\n"}[path]


def plan(requested, folder=WORKER, next_folder=WORKER, running=True, **state):
    daemon = Daemon(member=folder.member, folder=folder, next_folder=next_folder, running=running, **state)
    return plan_daemon(RequestedDaemon(DEFAULT_FILE, requested), daemon)


@pytest.mark.parametrize(
    ("arguments", "settings", "folder"),
    [
        ((), {"data-root": f"{ROOT}/"}, ROOT),
        (("-g", ROOT), {"userns-remap": ""}, ROOT),
        ((), {"graph": ROOT, "userns-remap": "default"}, REMAPPED),
        (("--userns-remap=dockremap:dockremap",), {"data-root": ROOT}, REMAPPED),
        (("--data-root", ROOT), {"userns-remap": "not-yet"}, f"{ROOT}/UID.GID"),
    ],
)
def test_the_folder_follows_from_flags_and_settings(arguments, settings, folder):
    assert configured_folder(RemappingHost(), arguments, settings) == folder


@pytest.mark.parametrize(
    ("current", "planned", "fix"),
    [
        (ROOT, REMAPPED, "Remove userns-remap with `userns-remap: null`"),
        (REMAPPED, ROOT, "Set userns-remap to its previous value"),
        (ROOT, "/var/lib/docker", f"Set `data-root: {ROOT}`"),
    ],
)
def test_another_folder_is_refused_only_for_a_member(current, planned, fix):
    (problem,) = plan({"mtu": 1}, replace(WORKER, path=current), DataFolder(planned)).problems
    assert problem.reason.endswith("would lose its identity in the swarm and its volumes (db)")
    assert problem.fix.startswith(fix) and stranded_problem("", planned, current).fix.startswith(fix)
    assert not plan({"mtu": 1}, DataFolder(current), DataFolder(planned)).problems


def test_a_key_that_is_already_in_the_file_stops_only_a_run_that_would_apply_it():
    assert plan({}, next_folder=DataFolder(REMAPPED), restart=("userns-remap",)).problems
    idle = plan({}, next_folder=DataFolder(REMAPPED))
    assert not idle.problems and REMAPPED in str(idle.faults[0])


@pytest.mark.parametrize(
    ("state", "refused"),
    [
        ({}, False),
        ({"containers": (DATABASE,)}, True),
        ({"folder": replace(WORKER, manager=True)}, True),
        ({"folder": replace(WORKER, manager=True), "running": False}, False),
        ({"next_folder": replace(COPY, volumes=frozenset())}, True),
        ({"next_folder": replace(COPY, certificate="w2")}, True),
    ],
)
def test_a_node_moves_only_into_a_complete_copy(state, refused):
    assert bool(plan({"data-root": COPY.path}, **{"next_folder": COPY, **state}).problems) is refused


def store(containerd):
    return {"features": {"containerd-snapshotter": containerd}}


@pytest.mark.parametrize(
    ("major", "driver", "before", "requested", "changes"),
    [
        (29, "overlayfs", {}, store(False), True),
        (29, "overlayfs", {}, store(True), False),
        (29, "overlayfs", {}, {"storage-driver": "overlay2"}, True),
        (29, "overlayfs", {}, {"containerd-namespace": "other"}, True),
        (29, "overlayfs", store(True), store(None), False),
        (28, "overlayfs", store(True), store(None), True),
        (29, "overlay2", {}, store(True), True),
        (29, "overlay2", store(False), store(None), False),
        (26, "overlay2", {}, {"storage-driver": "overlay2"}, False),
        (26, "overlay2", {}, {"storage-driver": "vfs"}, True),
    ],
)
def test_another_image_store_is_refused_only_with_standalone_containers(major, driver, before, requested, changes):
    state = {"settings": before, "version": (major, 1)}
    assert bool(plan(requested, containers=(Container("vpn", driver),), **state).problems) is changes
    only_tasks = plan(requested, containers=(Container("web.1", driver, True),), **state)
    assert not only_tasks.problems and any("another image store" in step.impact for step in only_tasks.steps) is changes


@pytest.fixture
def root(tmp_path, monkeypatch):
    folder = tmp_path / "docker"
    container = {"Name": "/db.1", "Driver": "overlay2", "Managed": True, "State": {"Running": True}, "MountPoints": {"/d": {"Name": "db"}}}
    files = {STATE: "{}", "engine-id": "one", "containers/1/config.v2.json": json.dumps(container)}
    files.update({f"volumes/{name}": "" for name in ("metadata.db", "db/_data/a", f"{'a' * 64}/_data/a")})
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    for reader in (reading, read_service):
        monkeypatch.setattr(reader, "DATA_ROOT", str(folder))
    return folder


def test_the_folder_of_a_process_is_read_from_its_files(root):
    with (root / "volumes/metadata.db").open():
        path = reading.open_folder(str(os.getpid()))
    assert reading.read_folder(Host(), path) == DataFolder(str(root), True, volumes=frozenset({"db"}))
    assert reading.read_containers(Host(), path) == (DATABASE,)


def test_a_reboot_does_not_apply_a_setting_that_moves_the_folder(root, tmp_path, monkeypatch):
    monkeypatch.setattr(reading, "DEFAULT_FILE", str(tmp_path / "daemon.json"))
    with (root / "volumes/metadata.db").open():
        assert reading.pending_move(Host(), str(os.getpid())) is None
        (tmp_path / "daemon.json").write_text('{"userns-remap": "default"}')
        software = Software(move=reading.pending_move(Host(), str(os.getpid())))
    assert "`userns-remap: null`" in plan_upgrade("always", (), software).problems[0].fix
    assert not plan_upgrade("needed", (), software).problems


def test_state_in_another_folder_is_found_unless_the_engine_has_moved_with_it(root, tmp_path):
    new = tmp_path / "new"
    assert reading.stranded_folder(Host(), str(root)) == ""
    assert reading.stranded_folder(Host(), f"{root}/1.1") == reading.stranded_folder(Host(), str(new)) == str(root)
    shutil.copytree(root, new, ignore=shutil.ignore_patterns("swarm"))
    assert reading.stranded_folder(Host(), str(new)) == ""
    shutil.copytree(root / "swarm", new / "1.1/swarm")
    assert reading.stranded_folder(Host(), str(new)) == f"{new}/1.1"


def test_no_node_restarts_while_the_last_one_is_not_back():
    lost = EngineHost("w1", "inactive", "", False, taken_node="n2")
    manager = EngineHost("m1", "active", "n1", True, "mtu")
    nodes = [{"id": "n1"}, {"id": "n2"}]
    (problem,) = not_back([manager, lost], nodes)
    assert problem.item == "w1" and "removal_node=n2" in problem.fix
    assert not_back([manager, lost], nodes[:1]) == not_back([replace(manager, reason=""), lost], nodes) == []


@pytest.mark.parametrize("changed", ["volumes/db/_data/rows", "volumes/db/_data/new", "swarm/raft/wal"])
def test_an_earlier_copy_is_refused_although_docker_is_stopped(changed, tmp_path):
    old, new = tmp_path / "old", tmp_path / "new"
    for name in (STATE, "volumes/db/_data/rows", "swarm/raft/wal"):
        (old / name).parent.mkdir(parents=True, exist_ok=True)
        (old / name).touch()
        os.utime(old / name, (1000, 1000))
    shutil.copytree(old, new)
    original = reading.read_folder(Host(), str(old))

    def problems():
        return plan({"data-root": str(new)}, original, reading.read_copy(Host(), str(new), original), running=False).problems

    assert not problems()
    (old / changed).write_text("newer")
    assert problems()[0].reason.endswith(f"{old / changed} has changed since")
