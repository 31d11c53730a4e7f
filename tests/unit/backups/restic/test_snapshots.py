# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whose snapshot a restore takes, who else saves, and which snapshots expire."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.model import DAY, Failed
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.retention import expired
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.snapshots import (
    LOCAL_TIME,
    Lineage,
    Own,
    Snapshot,
    choose,
    combined_origin,
    earlier_data,
    histories,
    may_forget,
    second_writer,
)


def made(time, swarm="", generation=0, origin="a", host="node1", **tags):
    tags |= {key: str(value) for key, value in (("swarm", swarm), ("generation", generation), ("origin", origin)) if value}
    return Snapshot(f"{time:08}", time, datetime.fromtimestamp(time, UTC).strftime(LOCAL_TIME), host, ("/data",), tags)


def daily(days, *arguments):
    return [made(day * DAY, *arguments) for day in range(1, days + 1)]


STAGING = [made(100, "production"), made(200, "production"), made(201, "staging", 150)]
REPLACED = [made(100, "lost"), made(200, "second", 150)]
RETURNED = [made(100, "own"), made(200, "own", origin="b"), made(300, "own")]
NOW = 1_800_000_000.0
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
    "the original data is back on this host": (RETURNED, Own("own"), 300),
    "a restore has replaced an empty volume": ([*RETURNED[:2], made(300, "own", 250, host="other")], Own("own"), 300),
    "a second restore, before its first snapshot": (WITHOUT_SWARMS, Own("own", 250), 201),
    "the host that runs the restored data": (WITHOUT_SWARMS, Own(in_use=Lineage("a", 150)), 201),
    "the lost node has a later name": ([made(200, "own", host="node2"), made(300, "own", 150)], Own("own"), 300),
    "an original that has ended long ago": (WITHOUT_SWARMS + daily(199, "", 150), Own(), 199 * DAY),
}
ASKED = {
    "the old node still saves": ([made(200, "own", 150), made(300, "own", host="old")], Own("own"), "not of the restored data"),
    "two swarms, at today's times": ([made(NOW, "production"), made(NOW + 1, "staging", int(NOW) - 50)], Own("new"), "several swarms"),
    "a restore of other data, and then a new volume": (
        [made(100, "own"), made(200, "own", 150, "b"), made(250, "own", 150, "b"), made(300, "own", origin="c")],
        Own("own"),
        "earlier data is 00000250",
    ),
    "the original data is on another host": ([*RETURNED[:2], made(300, "own", host="other")], Own("own"), "different data. Set"),
    "a new volume, whatever its origin": (
        [made(100, "own", origin="b"), made(200, "own", origin="b"), made(300, "own")],
        Own("own"),
        "earlier data is 00000200",
    ),
    "a rehearsal with 1.4.0, on a third host": (
        [made(NOW, host="production"), made(NOW + 1, "", int(NOW) - 50, host="other")],
        Own(),
        "stayed in use",
    ),
    "staging is on 1.4.0, and production was": ([made(50), STAGING[0], WITHOUT_SWARMS[2]], Own("production"), "an earlier version"),
    "a new swarm": (STAGING, Own("new"), "several swarms.*00000200.*in swarm producti.*00000201.*in swarm staging"),
    "a new swarm after production has saved": ([*STAGING, made(300, "production")], Own("new"), "several swarms"),
    "staging has outlived production": (STAGING + daily(9, "staging", 150), Own("new"), "several swarms"),
    "production is on 1.4.0": ([made(100), made(200), STAGING[2]], Own("new"), "several swarms"),
    "staging is on 1.4.0": ([STAGING[0], WITHOUT_SWARMS[2]], Own("production"), "an earlier version"),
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


@pytest.mark.parametrize("wanted", ["000002", "ffff", ""])
def test_an_id_must_name_exactly_one_snapshot(wanted):
    with pytest.raises(Failed, match="is not the ID of one"):
        choose(STAGING, wanted, "node1")


def test_a_volume_is_found_under_another_data_root():
    snapshot = replace(made(100), paths=("/srv/docker/volumes/db/_data",))
    assert snapshot.path_of("db", "/var/lib/docker/volumes/db/_data") == snapshot.paths[0]
    assert not snapshot.path_of("logs", "/var/lib/docker/volumes/logs/_data") and not snapshot.is_dump


@pytest.mark.parametrize(("days", "forgotten"), [(6.5, False), (7.5, True)])
def test_a_manual_snapshot_outlasts_the_next_backups(days, forgotten):
    assert may_forget(made(NOW, manual=""), Lineage("a"), NOW + days * DAY) == forgotten


def test_origins_stay_as_snapshots_have_them():
    # printf "a b" | sha256sum
    assert (combined_origin(["a"]), combined_origin(["b", "a"])) == ("a", "c8687a08aa5d6ed2")


@pytest.mark.parametrize(
    ("origins", "days", "earlier"),
    [("a", 0, None), ("b", 6.5, 0), ("b", 7.5, None), ("new", 365, 1)],
    ids=["the original", "a new volume", "one that has been in use for long", "one without a snapshot"],
)
def test_a_new_volume_names_the_data_that_it_has_replaced(origins, days, earlier):
    snapshots = [made(NOW - DAY), made(NOW, origin="b")]
    assert earlier_data(histories(snapshots), [origins], NOW + days * DAY) == ("" if earlier is None else str(snapshots[earlier]))


@pytest.mark.parametrize("before", ["a", "ab", "abc"])
def test_a_further_folder_is_no_new_data(before):
    known = histories([made(NOW, origin=combined_origin(list(before)))])
    assert earlier_data(known, [*before, "d"], NOW) == ""
