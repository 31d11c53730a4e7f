# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whose snapshot a restore takes, who else saves, and which snapshots expire."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backup_program.model import DAY, Failed
from ansible_collections.meshwork.swarm.plugins.module_utils._backup_program.retention import expired
from ansible_collections.meshwork.swarm.plugins.module_utils._backup_program.snapshots import (
    LOCAL_TIME,
    Lineage,
    Own,
    Snapshot,
    choose,
    second_writer,
)


def made(time, swarm="", generation=0, origin="a", host="node1", **tags):
    tags |= {key: str(value) for key, value in (("swarm", swarm), ("generation", generation), ("origin", origin)) if value}
    return Snapshot(f"{time:08}", time, datetime.fromtimestamp(time, UTC).strftime(LOCAL_TIME), host, ("/data",), tags)


def daily(days, *arguments):
    return [made(day * DAY, *arguments) for day in range(1, days + 1)]


STAGING = [made(100, "production"), made(200, "production"), made(201, "staging", 150)]
REPLACED = [made(100, "lost"), made(200, "second", 150)]
WITHOUT_SWARMS = [made(100), made(200), made(201, "", 150, host="other")]
TAKEN = {
    "production beside staging": (STAGING, Own("production"), 200),
    "production after staging has saved": ([*STAGING, made(300, "production")], Own("production"), 300),
    "production that keeps one snapshot": ([STAGING[2], made(300, "production")], Own("production"), 300),
    "staging beside production": ([*STAGING, made(300, "production")], Own("staging", 150), 201),
    "production beside staging that began empty": ([made(100, "production"), made(200, "staging", origin="b")], Own("production"), 100),
    "a refresh before the first own snapshot": (STAGING[:2], Own("staging", 150), 200),
    "the second total loss": (REPLACED, Own("third"), 200),
    "the second total loss after an upgrade": ([made(100), made(200, "second", 150)], Own("third"), 200),
    "a new swarm on the same volumes": ([*REPLACED, made(300, "third", 150)], Own("fourth"), 300),
    "a total loss long after a rehearsal": (STAGING + daily(9, "production"), Own("new"), 9 * DAY),
    "long after a rehearsal of 1.4.0": (WITHOUT_SWARMS + daily(199), Own(), 199 * DAY),
    "production that has not saved since its upgrade": ([made(100), STAGING[2]], Own("production", saved="00000100"), 100),
    "an upgrade after a restore and a move": ([made(100, "", 50, host="other"), made(200, "lost", 50)], Own("new"), 200),
    "the old node has saved once more": ([made(200, "own", host="lost"), made(300, "own", 150)], Own("own"), 300),
    "the host that has restored, with 1.4.0": (WITHOUT_SWARMS, Own("own", 150), 201),
}
ASKED = {
    "a new swarm": (STAGING, Own("new"), "several swarms.*00000200.*in swarm producti.*00000201.*in swarm staging"),
    "a new swarm after production has saved": ([*STAGING, made(300, "production")], Own("new"), "several swarms"),
    "staging has outlived production": (STAGING + daily(9, "staging", 150), Own("new"), "several swarms"),
    "production is on 1.4.0": ([made(100), made(200), STAGING[2]], Own("new"), "several swarms"),
    "staging is on 1.4.0": ([STAGING[0], WITHOUT_SWARMS[2]], Own("production"), "an earlier release"),
    "both are on 1.4.0": (WITHOUT_SWARMS, Own(), "the original has stayed in use"),
    "a copy of the swarm state": ([made(100, "own"), made(200, "own", 150)], Own("own", in_use=Lineage("a")), "stayed in use"),
    "a new swarm has started empty": ([made(100, "lost"), made(200, "new", origin="b")], Own("new"), "earlier data is 00000100"),
    "an empty volume after a restore": (
        [made(100, "own"), made(200, "own", 150), made(300, "own", origin="b")],
        Own("own"),
        "00000300, is of a new volume.*earlier data is 00000200",
    ),
}


@pytest.mark.parametrize(("snapshots", "own", "time"), TAKEN.values(), ids=TAKEN)
def test_a_restore_takes_the_data_of_its_swarm(snapshots, own, time):
    assert choose(snapshots, "latest", "node1", own).time == time


@pytest.mark.parametrize(("snapshots", "own", "reason"), ASKED.values(), ids=ASKED)
def test_a_restore_in_doubt_asks_for_an_id(snapshots, own, reason):
    with pytest.raises(Failed, match=reason):
        choose(snapshots, "latest", "node1", own)
    assert choose(snapshots, snapshots[0].id, "node1", own) == snapshots[0]


@pytest.mark.parametrize(
    ("snapshots", "own", "days", "named"),
    [
        (STAGING, Own("production"), 1, "00000201"),
        (STAGING, Own("staging"), 1, "00000200"),
        (STAGING[:2], Own("staging", 150), 1, "00000200"),
        ([STAGING[0], WITHOUT_SWARMS[2]], Own("production", in_use=Lineage("a")), 1, "00000201"),
        (STAGING, Own("production"), 8, ""),
        (REPLACED, Own("second", 150), 1, ""),
        (REPLACED, Own("third on the same hosts", 150), 1, ""),
        ([made(100), made(200, "own")], Own("own", in_use=Lineage("a")), 1, ""),
    ],
)
def test_a_second_writer_is_named_and_a_replaced_swarm_is_not(snapshots, own, days, named):
    assert second_writer(snapshots, own, days * DAY)[:8] == named


@pytest.mark.parametrize("other", [{"generation": 50}, {"origin": "b"}, {"swarm": "staging"}, {"manual": "true"}], ids=str)
def test_a_backup_forgets_only_its_own_series_with_that_of_earlier_releases(other):
    snapshots = [made(100, **other), made(101, **other), made(200), made(300, "own"), made(400, "own")]
    assert [snapshot.time for snapshot in expired(snapshots, {"last": 1}, Lineage("a"), "own", 500)] == [200, 300]
    assert not expired(snapshots, {}, Lineage("a"), "own", 500)
