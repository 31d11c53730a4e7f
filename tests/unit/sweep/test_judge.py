# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The sweep finds the faults of small operations that are wrong on purpose."""

import pytest
from fakes.sweep import Served, State, sweep


class Switch:
    """Replaces the file `live` with `new`."""

    requested = Served("1", "new rows")
    after_failure = None

    def __init__(self, folder, writes, steps):
        self.folder, self.steps = folder, steps
        (folder / "live").write_text("old rows")
        (folder / "new").write_text("new rows")
        writes.watch_files(folder)

    def run(self):
        try:
            self.steps(*(self.folder / name for name in ("live", "new", "old")))
        except OSError:
            return False
        return True

    def read(self):
        files = {path.name: path.read_text() for path in self.folder.iterdir() if path.is_file()}
        locks = tuple(path.name for path in self.folder.glob("lock"))
        return State(Served("1", files.get("live")), frozenset(files.values()), leftovers=locks)


def resumes(live, new, old):
    if not old.exists():
        live.rename(old)
    if new.exists():
        new.rename(live)


def takes_begun_for_done(live, new, old):
    if not old.exists():
        resumes(live, new, old)


def overwrites(live, new, _old):
    new.rename(live)


def relies_on_finally(live, new, old):
    live.with_name("lock").mkdir()
    try:
        resumes(live, new, old)
    finally:
        live.with_name("lock").rmdir()


@pytest.fixture
def broken(tmp_path_factory):
    return lambda steps: sweep(lambda writes: Switch(tmp_path_factory.mktemp("sweep"), writes, steps), complete=True)


def test_an_operation_that_resumes_passes(broken):
    assert broken(resumes) == []


@pytest.mark.parametrize(
    ("steps", "line"),
    [
        (takes_begun_for_done, "error at write 1 (rename new): repeated: exit code 0 with Served(version='1', data=None, answers=True)"),
        (overwrites, "lost data: ['old rows']"),
        (relies_on_finally, "killed at write 1 (rename live): repeated: left behind: lock"),
    ],
)
def test_a_fault_is_named_with_its_write(broken, steps, line):
    assert line in broken(steps)
