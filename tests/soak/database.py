# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes dumps of the database, and judges its drills, restores and moves."""

from collections.abc import Mapping
from pathlib import Path

from stories.machines import Machines

from . import checks, verdicts
from .client import Client

_UNIT = "meshwork-backup-db.service"
# The state is "activating" for as long as a unit of the type oneshot runs.
_KILL = f"""
systemctl start --no-block {_UNIT}
timeout 120 sh -c 'until systemctl status --full --lines=0 {_UNIT} | grep -q "[r]estic.* backup"; do sleep 0.2; done' &&
    systemctl kill --signal=KILL {_UNIT}
timeout 120 sh -c 'while systemctl is-active {_UNIT} | grep -q activating; do sleep 1; done'
systemctl show --value --property=Result {_UNIT}
"""


class Database:
    """The service shop_db. `folder` has the files of the server of restic."""

    def __init__(self, machines: Machines, client: Client, folder: Path) -> None:
        self._machines = machines
        self._client = client
        self._snapshots = folder / "restic/db/snapshots"
        self._dump_began = folder / "dump-began"

    def dump(self) -> None:
        """Make a snapshot that has rows, and lacks later ones."""
        checks.wait_for_rows(self._client)
        next_row = self._client.sent
        earlier = set(self._snapshots.glob("*"))
        self._machines.shell(self._node(), f"systemctl start {_UNIT}", timeout=900)
        assert set(self._snapshots.glob("*")) - earlier, "the repository has no new snapshot"
        self._dump_began.write_text(str(next_row))
        checks.wait_for_rows(self._client, 2)

    def kill_dump(self) -> str:
        """Kill a backup while restic runs, and describe what happened."""
        result = self._machines.shell(self._node(), _KILL, timeout=300).strip()
        assert result in ("signal", "success"), f"{_UNIT} has ended with {result}"
        return "killed" if result == "signal" else "ended before the kill"

    def check(self, operation: str, node: str, task_before: Mapping[str, str]) -> None:
        """Raises AssertionError if an operation on the data has done more or less than its job."""
        if operation == "drill":
            assert self._machines.tasks("shop_db") == task_before, "the drill has replaced the database"
        if operation in ("move", "restore"):
            assert self._node() == node, f"the database does not run on {node}"
        if operation == "restore":
            acknowledged = self._client.acknowledged
            missing = verdicts.missing_rows(acknowledged, checks.stored_rows(self._machines))
            problems = verdicts.restored_rows(acknowledged, missing, int(self._dump_began.read_text()))
            assert not problems, problems[0]
            self._client.discard(missing)

    def _node(self) -> str:
        nodes = list(self._machines.tasks("shop_db").values())
        assert len(nodes) == 1, f"service shop_db runs {len(nodes)} tasks"
        return nodes[0]
