# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A container and a service get the same answer from the rule for data."""

import pytest

from ..test_data_rule import ABANDON, PGDATA, Swarm, mount

WEB = {"name": "db", "image": "web:1", "exact": True, **mount("pages", "/data")}
DB = WEB | {"image": "postgres:16", "env": {"POSTGRES_PASSWORD": "first-password"}, **mount("db")}
NEW_PASSWORD = {"env": {"POSTGRES_PASSWORD": "second-password"}}


def inside(entry, kind, target):
    return {"mounts": [*entry["mounts"], {"type": kind, "target": target}]}


CASES = {
    "another path": (WEB, {"image": "web:2", **mount("pages", "/srv/data")}, ""),
    "another volume": (WEB, mount("paegs", "/data"), "no longer see its files"),
    "an abandoned volume": (WEB, mount("new", "/data") | {"labels": {ABANDON: "pages"}}, ""),
    "an old consent": (WEB | {"labels": {ABANDON: "/data"}}, mount("paegs", "/data"), "from an earlier change"),
    "an anonymous volume inside": (WEB, inside(WEB, "volume", "/data/images"), "hides any files"),
    "a tmpfs inside": (WEB, inside(WEB, "tmpfs", "/data/images"), "hides any files"),
    "a tmpfs for temporary files": (WEB, inside(WEB, "tmpfs", "/data/tmp"), ""),
    "a new password": (DB, NEW_PASSWORD, "POSTGRES_PASSWORD gets a new password"),
    "a password in place of its file": (DB | {"env": {"POSTGRES_PASSWORD_FILE": "/password"}}, NEW_PASSWORD, "gets a new password"),
    "a changed password": (DB, NEW_PASSWORD | {"labels": {"meshwork.swarm.password-changed": "2027-01-08"}}, ""),
    "a minor version": (DB, {"image": "postgres:16.9"}, ""),
    "a major version": (DB, {"image": "postgres:17"}, "are from PostgreSQL 16"),
}


@pytest.mark.parametrize("module", ["services", "containers"])
@pytest.mark.parametrize("case", CASES)
def test_a_change(run_module, module, case):
    entry, change, refusal = CASES[case]
    swarm = Swarm(run_module)
    assert swarm.run(module, **{module: [entry]}) == "silent"
    outcome = swarm.run(module, **{module: [entry | change]})
    assert outcome.startswith("refused" if refusal else "silent") and refusal in outcome and "second-password" not in outcome, outcome


RENAMED = DB | {"name": "postgres"}


@pytest.mark.parametrize(
    ("entries", "is_refused"),
    [
        ([RENAMED], True),
        ([DB, RENAMED], True),
        ([{"name": "db", "state": "absent"}, RENAMED], False),
        ([RENAMED | mount("other")], False),
        ([RENAMED | {"command": ["pg_dump"]}], False),
        ([RENAMED | {"labels": {"meshwork.swarm.concurrent": "db"}}], False),
        ([DB | {"image": "postgres:16.9"}], False),
    ],
)
def test_no_second_server_starts_on_the_database_of_a_container(run_module, entries, is_refused):
    swarm = Swarm(run_module)
    assert swarm.run("containers", containers=[DB]) == "silent"
    outcome = swarm.run("containers", containers=entries)
    assert ("a second database server on volume db, to which container db" in outcome) if is_refused else outcome == "silent", outcome


@pytest.mark.parametrize("kind", ["volume", "tmpfs"])
def test_a_mount_without_a_source_does_not_hide_the_database_of_a_container(run_module, kind):
    swarm, entry = Swarm(run_module), DB | mount("db", "/var/lib/postgresql")
    assert swarm.run("containers", containers=[entry]) == "silent"
    assert f"add the label {ABANDON}" in swarm.run("containers", containers=[entry | inside(entry, kind, PGDATA)])
