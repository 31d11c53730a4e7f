# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options and the timers of backups, the choice of a snapshot, and the state of a backup."""

import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic import apply_programs
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.apply_backup import only_vanished_files
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.apply_load import can_still_start
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.model import DAY, FORMAT_VERSION, Failed, History, TimedOut
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.snapshots import (
    choose,
    earlier_data,
    read_snapshot,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules import apply
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules.model import PROGRAM, unit_files
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules.plan import Timers, plan_backups
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules.report import backup_states
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.formats import VERSIONS
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.private import hide
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.data_checks.checks_backups import backup_notes, check_backups
from ansible_collections.meshwork.swarm.plugins.plugin_utils._playbooks.backup_volume import choose_backups, judge_backups
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.restore_volume_role.tasks import choose_snapshot_hosts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.volume_backups_role.backup_problems import unworkable
from fakes.backup_node import parsed


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"name": "../x"}, ".name: '../x' is not valid"),
        ({"volumes": ["-f"]}, ".volumes: '-f' is not valid"),
        ({"password": None}, "the option password is missing"),
        ({"folders": []}, "Set either volumes and folders, or command"),
        ({"folders": ["/"]}, "Use an absolute path below /"),
        ({"folders": [], "command": ["dump"]}, "restore_command reads the output"),
        ({"service": None, "pause": True}, "Set service"),
        ({"repository": "backups"}, "this is no repository"),
        ({"env": {"RESTIC_PASSWORD_FILE": "/x"}}, ".env: a name is not valid"),
        ({"schedule": "daily\nUnit=other.service"}, ".schedule:"),
        ({"database": "postgres"}, "Set either volumes and folders, or command, or database"),
        ({"service": None, "restore_on_create": True}, ".restore_on_create: this option needs a service"),
        ({"test_schedule": "daily\nUnit=other.service"}, ".test_schedule:"),
        ({"test_read_percent": 101}, "from 0 to 100"),
        ({"restore_from": "other"}, "Set `restore_only: true`"),
        ({"saved_as": {"old": "/srv/db"}}, "Write `/srv/db: NAME`"),
        ({"saved_as": {"/srv/db": None}}, "Use the name of a volume"),
        ({"ssh_known_hosts": "store ssh-rsa AAAA"}, "need a repository such as sftp:"),
        ({"repository": "sftp:store:/srv", "ssh_key": "~/.ssh/id_rsa"}, "Give the contents of its file"),
        ({"repository": "sftp:store:/srv", "ssh_known_hosts": "ssh-rsa AAAA"}, "HOST TYPE KEY"),
        ({"keep": {"daily": 0}}, "one must be above 0"),
    ],
)
def test_a_mistake_has_one_message(changes, message):
    with pytest.raises(SwarmError) as error:
        parsed(**changes)
    assert message in str(error.value) and len(str(error.value).splitlines()) == 1


@pytest.mark.parametrize(("repository", "refused"), [("/srv/restic", True), ("/mnt/nas/restic", False), ("sftp:store:/srv/restic", False)])
def test_the_plan_refuses_a_repository_on_the_disk_of_the_host(repository, refused):
    plan = plan_backups(parsed(repository=repository), Timers({}, filesystems={"/": "ext4", "/mnt/nas": "nfs4"}))
    assert ["no other node can restore from it" in problem.reason for problem in plan.problems] == [True] * refused


def test_the_plan_creates_updates_and_removes_and_shows_no_credentials():
    first = plan_backups(parsed(), Timers({}, restic=False))
    assert [step.action for step in first.steps] == ["install", "create"]
    assert not plan_backups(parsed(), first.after).steps
    second = plan_backups(parsed(password="other-one"), first.after)
    assert [step.action for step in second.steps] == ["update"]
    before, after = (apply.BackupsWork.show(None, state) for state in (second.before, second.after))
    shown = repr([hide(after, before), second, [step.shown() for step in second.steps]])
    assert "(hidden, changed)" in shown and not any(secret in shown for secret in ("hunter22", "other-one", "letmein"))
    removal = plan_backups(parsed(state="absent"), first.after)
    assert [step.action for step in removal.steps] == ["remove"] and not plan_backups(parsed(state="absent"), removal.after).steps
    assert "backup db: its timer runs" in plan_backups(parsed(name="other"), first.after).warnings[0]


def test_the_program_runs_alone_and_knows_its_format(tmp_path):
    for path, text in apply.program_files().items():
        Path(f"{tmp_path}{path}").parent.mkdir(parents=True, exist_ok=True)
        Path(f"{tmp_path}{path}").write_text(text)
    done = subprocess.run([sys.executable, "-IS", f"{tmp_path}{PROGRAM}", "make", "nonesuch"], capture_output=True, text=True, check=False)
    assert (done.returncode, "has no settings" in done.stderr) == (1, True)
    assert VERSIONS["volume-backup"] == FORMAT_VERSION


def test_the_plan_says_if_restic_needs_epel():
    assert "epel-release" in plan_backups(parsed(), Timers({}, restic=False, lacks_epel=True)).steps[0].impact


def test_a_repository_on_the_own_disk_is_refused_when_new_and_a_fault_afterwards():
    local = parsed(repository="/srv/restic", local_repository=False)
    assert "local_repository: true" in plan_backups(local, Timers({})).problems[0].fix
    installed = plan_backups(local, Timers({"db": local[0].settings}))
    assert (len(installed.problems), len(installed.faults)) == (0, 1)
    assert not plan_backups(parsed(repository="/srv/restic", local_repository=True), Timers({})).problems


@pytest.mark.parametrize(
    ("backup", "text"),
    [
        ({"service": "db", "volumes": ["db"]}, "a snapshot can be damaged"),
        ({"volumes": ["db"]}, "Both need `service: db`"),
        ({"service": "db", "volumes": ["bd"], "pause": True}, "does not mount volume bd"),
        ({"folders": ["/var/lib/docker/volumes"]}, "while that changes"),
        ({"service": "db", "folders": ["/var/lib/docker/volumes/db/_data"]}, "while that changes"),
        ({"service": "db", "volumes": ["db"], "pause": True}, ""),
        ({"service": "db", "volumes": ["db"], "restore_only": True}, ""),
        ({"service": "db", "volumes": ["dumps"]}, ""),
        ({"service": "of_a_pipeline", "volumes": ["files"]}, ""),
    ],
)
def test_a_copy_of_files_must_give_a_usable_snapshot(backup, text):
    mounts = [{"source": "db", "target": "/var/lib/postgresql/data"}, {"source": "dumps", "target": "/dumps"}]
    problems = unworkable([{"name": "a", **backup}], [{"name": "db", "image": "postgres:17", "mounts": mounts}], False)
    assert [text in problem for problem in problems] == ([True] if text else [])


def test_at_a_timeout_the_container_can_be_ended_before_its_input(monkeypatch):
    monkeypatch.setattr(apply_programs, "POLL_SECONDS", 0.01)
    calls = []
    with pytest.raises(TimedOut, match="waiting for `sleep 60`"):
        apply_programs.Programs(0).call(["sleep", "60"], before_kill=lambda: calls.append("kill"))
    assert calls == ["kill"]


def test_a_file_that_vanishes_is_no_error_and_one_that_cannot_be_read_is():
    vanished = '{"message_type":"error","error":{"Op":"lstat","Path":"/nonesuch","Err":2},"during":"archival","item":"/nonesuch"}\n'
    unread = '{"message_type":"error","error":{"Op":"read","Path":"/etc","Err":5},"during":"archival","item":"/etc"}\n'
    assert [only_vanished_files(text) for text in (vanished, vanished + unread, "Warning")] == [True, False, False]


@pytest.mark.parametrize(
    ("origins", "days", "expected"),
    [([], 1, "of b"), (["a"], 1, ""), (["b"], 1, "of a"), (["b"], 8, ""), (["a", "c"], 1, "")],
    ids=["new hosts", "first data", "new data", "new data for a week", "one more folder"],
)
def test_new_data_is_known_by_the_snapshots_before_it(origins, days, expected):
    assert earlier_data([History("a", -1, "of a"), History("b", 0, "of b")], origins, days * DAY) == expected


THIRD_DAY = "generation=1796256000"


def snapshot(day, origin, host, *tags):
    time = f"2026-12-0{day}T03:00:00.123456789Z"
    return read_snapshot({"id": f"{day}" * 64, "time": time, "hostname": host, "paths": [], "tags": [f"origin={origin}", *tags]})


@pytest.mark.parametrize(
    ("history", "latest"),
    [
        ([(1, "a", "n1"), (2, "a", "n2")], "2"),
        ([(1, "a", "n1"), (2, "b", "n3")], None),
        ([(1, "a", "n1"), (2, "b", "n3"), (3, "a", "n3")], "3"),
        ([(1, "a", "n1"), (2, "b", "n3"), (3, "a", "n1")], None),
        ([(1, "a", "n1"), (2, "b", "n3"), (3, "a", "n1", THIRD_DAY)], "3"),
        ([(1, "a", "n1"), (3, "a", "n3", THIRD_DAY), (4, "a", "n1")], None),
        ([(1, "a", "n1"), (2, "a", "n1", "incomplete=true")], None),
    ],
)
def test_the_latest_snapshot_is_taken_only_if_it_is_of_the_right_data(history, latest):
    documents = [snapshot(*each) for each in history]
    if latest:
        assert choose(documents, "latest", "n3").id[0] == latest
    else:
        with pytest.raises(Failed, match="Set restore_volume_snapshot"):
            choose(documents, "latest", "n3")


def status(has_data=False, success=None, overdue=True, error="", attempt=None):
    entry = {"name": "db", "service": "db", "age": None, "snapshot": "", "has_data": has_data, "last_success": success}
    return {"backups": [entry | {"overdue": overdue, "error": error, "last_attempt": attempt or success}]}


@pytest.mark.parametrize(
    ("hosts", "expected"),
    [
        ([status(True, 5, False), status()], [("0", False, False)]),
        ([status(False, 5, False), status(True)], [("1", False, False)]),
        ([status(False, 5, True), status(False, None, False)], [("", False, True)]),
        ([status(False, 3, True, "old", 4), status(True, 5, False)], [("1", False, False)]),
        ([status(False, 5, False), status(True, None, True, "full", 6)], [("1", True, False)]),
        ([status(True, 5, False), status(True, 1, True)], [("0", False, False), ("1", False, True)]),
    ],
    ids=["one node", "moved", "runs nowhere", "old error", "fails after a move", "data on each node"],
)
def test_the_state_of_a_backup_follows_from_all_hosts(hosts, expected):
    states = backup_states({str(index): each for index, each in enumerate(hosts)})
    assert [(state.host, bool(state.error), state.overdue) for state in states] == expected


def report(**values):
    return {"backups": [{"name": "db", "service": "db", "has_data": True, "last_success": 5, "age": 9, "snapshot": "new", **values}]}


def test_the_snapshot_of_an_abandoned_copy_is_not_that_of_the_service():
    evidence = {"node1": report(has_data=False, last_success=6, snapshot="old"), "node2": report(restored=4, generation=4)}
    assert [state.snapshot for state in backup_states(evidence)] == ["new"]


@pytest.mark.parametrize(
    ("values", "ids", "text"),
    [
        ({}, [], "no drill has validated it yet"),
        ({"age": None, "in_repository": "e8e474ba"}, [], "has the earlier snapshot e8e474ba"),
        ({"proof_age": 7200}, [], "it was last validated 2 h ago"),
        ({"test_error": "no such role"}, ["F180"], "no such role"),
        ({"test_overdue": True}, ["F180"], "its drill is overdue"),
        ({"test_error": "check", "repository_error": "pack 1a"}, ["F181"], "pack 1a"),
        ({"unrestored": "e8e474ba"}, ["F182"], "has snapshot e8e474ba of earlier data"),
        ({"second_writer": "e8e474ba"}, ["F184"], "most recently snapshot e8e474ba"),
        ({"error": "it was interrupted (signal)", "last_attempt": 6}, ["F134"], "its last run has failed"),
        ({"obstacle": "no mariadb-dump"}, ["F134"], "no mariadb-dump"),
        ({"restore_only": True}, [], "saves nothing"),
        ({"warning": "does not mount"}, ["F183"], "does not mount"),
        ({"is_unread": True}, [], "its repository has not answered"),
    ],
)
def test_what_doctor_says(values, ids, text):
    cluster = SimpleNamespace(hosts=[SimpleNamespace(name="node1", evidence=report(**values))], live=True, services=[{"name": "db"}])
    findings = [case.finding for case in check_backups(cluster)]
    assert [finding.id for finding in findings] == ids and text in str([*findings, *backup_notes(cluster)])


def test_each_host_lists_a_repository_that_is_a_path():
    entries = [{"name": "near", "repository": "/srv/restic"}, {"name": "far", "repository": "sftp:store:/restic"}]
    variables = SimpleNamespace(volume_backups_list=entries, value=lambda _name: "")
    run = SimpleNamespace(own=variables, active=["node1", "node2"], site={"node1": variables, "node2": variables})
    assert choose_snapshot_hosts(run) == {"backups": {"node1": ["near", "far"], "node2": ["near"]}}


@pytest.mark.parametrize(
    ("state", "error", "waits"),
    [
        ("created", "", True),
        ("created", "failed to set up container networking: network b1zr73e7t6bp not found", True),
        ("created", "exec: start: executable file not found in $PATH", False),
        ("exited", "", False),
    ],
)
def test_a_restore_waits_while_the_swarm_repeats_the_start_of_its_task(state, error, waits):
    assert can_still_start({"State": {"Status": state, "Error": error}}) == waits


def test_an_entry_that_only_restores_has_no_timer_and_the_plan_hides_its_key():
    backups = parsed(restore_only=True, repository="sftp:store:/srv", ssh_key="PRIVATE KEY-----\nc2VjcmV0")
    plan = plan_backups(backups, Timers({}))
    assert not unit_files(backups[0].settings, "python3") and "makes no snapshots" in plan.steps[0].impact
    assert "c2VjcmV0" not in repr([hide(apply.BackupsWork.show(None, plan.after)), plan])


@pytest.mark.parametrize(
    ("service", "database", "text"),
    [
        ("db", "postgres", "Did you mean shop_db?"),
        ("shop_my", "mariadb", "whose image is mysql. Use `command`"),
        ("shop_db", "mariadb", "Use `database: postgres`"),
        ("hashed", "mariadb", "MARIADB_ROOT_PASSWORD_HASH gives it no password"),
        ("shop_db", "postgres", ""),
        ("of_a_pipeline", "postgres", ""),
    ],
)
def test_the_plan_names_an_entry_that_cannot_work(service, database, text):
    services = [
        {"name": "shop_db", "image": "postgres:17"},
        {"name": "shop_my", "image": "mysql:8.4"},
        {"name": "hashed", "image": "mariadb", "env": {"MARIADB_ROOT_PASSWORD_HASH": "*AB"}},
    ]
    warnings = unworkable([{"name": "a", "service": service, "database": database}], services, False)
    assert [text in warning for warning in warnings] == ([True] if text else [])


def backup_run(wanted="", attempts=()):
    entries = [{"name": name, "service": name, "restore_only": name == "seed"} for name in ("db", "files", "mail", "seed")]
    variables = SimpleNamespace(volume_backups_list=entries, text=lambda _name: wanted, result=lambda _name: {"attempts": attempts})
    run = SimpleNamespace(own=variables, active=["node1"], site={"node1": variables}, result=lambda _name: choose_backups(run))
    return run


def test_backup_volume_fails_for_each_backup_without_a_new_snapshot():
    result = judge_backups(backup_run(attempts=[{"name": "db", "snapshot": "e8e474ba"}, {"name": "files", "error": "the disk is full"}]))
    assert result["lines"] == ["Backup db is saved as snapshot e8e474ba, from node1."]
    assert [failure.partition(":")[0] for failure in result["failures"]] == ["backup files on node1", "backup mail"]


@pytest.mark.parametrize(("wanted", "message"), [("bd", "Use one of db, files"), ("seed", "restore_only")])
def test_backup_volume_refuses_a_backup_that_it_cannot_make(wanted, message):
    with pytest.raises(SwarmError, match=message):
        choose_backups(backup_run(wanted))


def test_restic_gets_no_words_of_python():
    assert parsed(env={"A": None, "B": True})[0].settings.env.items() >= {("A", ""), ("B", "true")}
