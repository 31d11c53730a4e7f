# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A restore asks for an ID where it would take a snapshot by chance."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.model import DAY, Failed
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.snapshots import LATEST, Lineage, Own, Snapshot, choose


def snapshot(identity, day, swarm, origin, **tags):
    tags |= {"swarm": swarm, "origin": origin}
    return Snapshot(identity.ljust(64, "0"), day * DAY, f"day {day}", f"host-of-{swarm}", ("/db",), tags)


def beside_the_old_swarm(*new):
    old = [snapshot(f"a{day:02}", day, "old", "production") for day in range(1, 31)]
    return sorted([*old, *new], key=lambda made: made.time)


@pytest.mark.parametrize("last_day", [29.5, 30.5])
def test_an_empty_new_volume_is_not_chosen_while_the_old_swarm_still_saves(last_day):
    snapshots = beside_the_old_swarm(snapshot("e1", 28.5, "new", "empty"), snapshot("e2", last_day, "new", "empty"))
    with pytest.raises(Failed, match=r"e2000000, is of a new volume, which can be empty\. The last one of the earlier data is a3000000"):
        choose(snapshots, LATEST, "host-of-new", Own("new", 0, "e2000000", Lineage("empty")))
    assert choose(snapshots, LATEST, "host-of-old", Own("old", 0, "a3000000", Lineage("production"))).short_id == "a3000000"


def test_a_restore_in_the_new_swarm_ends_the_question():
    restored = snapshot("e2", 29.5, "new", "production", generation=str(29 * DAY))
    snapshots = beside_the_old_swarm(snapshot("e1", 28.5, "new", "empty"), restored)
    assert choose(snapshots, LATEST, "host-of-new", Own("new", 29 * DAY, "e2000000", restored.lineage)) == restored


SNAPSHOTS = [snapshot(identity, day, "one", "data") for day, identity in enumerate(["2c", "9f", "20261230", "b4"], 1)]


@pytest.mark.parametrize("wanted", ["", "2", "9", "b", "2026"])
def test_a_number_in_the_list_is_no_id(wanted):
    with pytest.raises(Failed, match="is not the ID of one of its snapshots"):
        choose(SNAPSHOTS, wanted, "host-of-one", Own("one"))


@pytest.mark.parametrize("wanted", ["9f00", "20261230", "b4".ljust(64, "0")])
def test_the_beginning_of_an_id_names_a_snapshot(wanted):
    assert choose(SNAPSHOTS, wanted, "host-of-one", Own("one")).id.startswith(wanted)
