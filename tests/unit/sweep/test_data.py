# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A restore, an undo and a move end on the right data, wherever they or their rescues were interrupted."""

import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.local_data import AWAITS_LABEL
from fakes.data_swarm import DataSwarm
from fakes.sweep import Served, extents, sweep

LIVE = Served("node2", "live log")
NEVER = Served("no node")
WHOLE = {"live log", "saved", "crashes", "wrong", "saved log", "customers orders"}
"""All data on which a task may start."""


@dataclass
class Command:
    swarm: DataSwarm
    run: Callable[[], bool]
    requested: Served
    after_failure: Served | None = None

    def read(self):
        assert set(self.swarm.opened) <= WHOLE
        return self.swarm.read()


@pytest.fixture
def assert_swept(tmp_path, complete):
    def run(prepare, **options):
        def start(writes):
            swarm = DataSwarm(Path(tempfile.mkdtemp(dir=tmp_path)), writes.monkeypatch, **options)
            command = Command(swarm, *prepare(swarm))
            writes.watch_engine(swarm.engine)
            writes.watch_files(swarm.folder)
            return command

        broken = sweep(start, complete)
        assert not broken, "\n".join(broken)

    return run


PLACES = pytest.mark.parametrize(
    ("node", "is_mounted"),
    [("node2", False), pytest.param("node2", True, marks=pytest.mark.slow), pytest.param("node3", False, marks=pytest.mark.slow)],
)


@extents
@PLACES
@pytest.mark.parametrize("snapshot", ["saved", "crashes", pytest.param("wrong", marks=pytest.mark.slow)])
def test_a_restore(assert_swept, snapshot, node, is_mounted):
    def prepare(swarm):
        swarm.add_backup("db", snapshot)
        results = (Served(node, "saved"),) if snapshot == "saved" else (NEVER, LIVE)
        return lambda: swarm.play("restore_volume", restore_volume_node=node), *results

    assert_swept(prepare, is_mounted=is_mounted)


@extents
@PLACES
@pytest.mark.parametrize("starts", [True, pytest.param(False, marks=pytest.mark.slow)])
def test_an_undo(assert_swept, starts, node, is_mounted):
    def prepare(swarm):
        swarm.add_backup("db", "saved")
        if not starts:
            (swarm.volume() / "wal").unlink()
            swarm.write(rows="crashes")
        assert swarm.play("restore_volume", restore_volume_node=node), swarm.output
        return lambda: swarm.play("undo_restore"), *((LIVE,) if starts else (NEVER, Served(node, "saved")))

    assert_swept(prepare, is_mounted=is_mounted)


@extents
@pytest.mark.parametrize("starts", [True, False])
def test_a_move(assert_swept, starts):
    def prepare(swarm):
        swarm.broken_hosts = [] if starts else ["node3"]
        return lambda: swarm.play("move_volume", move_volume_node="node3"), *((Served("node3", LIVE.data),) if starts else (NEVER, LIVE))

    assert_swept(prepare)


@pytest.mark.slow
@pytest.mark.parametrize("complete", [True])
def test_a_first_start_with_two_dumps(assert_swept):
    def prepare(swarm):
        swarm.add_backup("sales", "orders", dumps="sales")
        swarm.add_backup("crm", "customers", dumps="crm")
        return lambda: swarm.first_start("sales", "crm"), Served("node2", "customers orders")

    assert_swept(prepare, replicas=0, labels={AWAITS_LABEL: '{"replicas": 1}'})
