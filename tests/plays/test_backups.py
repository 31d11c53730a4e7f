# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each copy of the data is good: a snapshot of a busy database, and an archive of the swarm."""

import sqlite3
import subprocess
import sys
from contextlib import closing
from functools import cache
from typing import Any

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret
from fakes import sqlite_writer

from .scenarios import TREE, Stage, play_scenario
from .workload import REPOSITORY, Workload, _restic
from .workload_engine import WorkloadEngine

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset", "restic")]
POOL = {"swarm_settings": {"default_addr_pool": ["10.200.0.0/16"]}, "backup_allow_interruption": True}
QUICK = ("--skip-tags", "firewall,host,engine")
WIKI = {"name": "wiki", "image": "wiki:1", "mounts": ["wiki:/data"]}


def busy_database(stage: Stage) -> tuple[list[str], str]:
    with stage.hosts(kind=Workload):
        backup = {"name": "files", "service": "wiki", "volumes": ["wiki"], "repository": "/mnt/backups", "password": "hunter22"}
        app = {**POOL, "swarm_services": [WIKI], "swarm_backups": [{**backup, "local_repository": True}]}
        stage.prepare("site", app, *QUICK)
        argv = [sys.executable, sqlite_writer.__file__, "wiki.db", "journal_mode = wal"]
        (volume,) = stage.swarm.folder.glob("node*/var/lib/docker/volumes/wiki/_data")
        with subprocess.Popen(argv, cwd=volume, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as writer:
            assert writer.stdout and writer.stdout.readline()
            stage.prepare("backup_volume", app)
        _restic(stage.swarm.folder / REPOSITORY, "restore", "latest", "--target", str(stage.project / "restored"))
        folder = stage.project / "restored/var/lib/docker/volumes/wiki/_data"
        names = sorted(path.name for path in folder.iterdir())
        with closing(sqlite3.connect(folder / "wiki.db")) as database:
            return names, database.execute("PRAGMA integrity_check").fetchone()[0]


def test_restic_alone_restores_a_busy_sqlite_database_intact() -> None:
    assert play_scenario(TREE, busy_database) == (["rows", "wiki.db"], "ok")


def mend_a_backup_and_remove_the_swarm(stage: Stage) -> dict[str, Any]:
    repository = {"repository": "/mnt/backups", "local_repository": True, "password": "hunter22"}
    backup = {
        "name": "wiki",
        "service": "wiki",
        "command": ["cat", "/data/missing"],
        "restore_command": ["tee", "/data/rows"],
        **repository,
    }
    wiki = {**WIKI, "placement": {"constraints": ["node.hostname == node1"]}}
    job = {"name": "report", "image": "wiki:1", "mode": "replicated-job", "labels": {"meshwork.swarm.schedule": "03:00"}}
    broken = {**POOL, "swarm_services": [wiki, job], "swarm_backups": [backup]}
    mended = {**broken, "swarm_backups": [{**backup, "command": ["cat", "/data/rows"]}]}

    def left() -> list[str]:
        patterns = ("node*/etc/meshwork-swarm/*/*.json", "node*/etc/systemd/system/meshwork-*.timer")
        paths = [path.relative_to(stage.swarm.folder) for pattern in patterns for path in stage.swarm.folder.glob(pattern)]
        return sorted({path.parts[0] for path in paths})

    with stage.hosts(kind=Workload):
        stage.prepare("site", broken, *QUICK)
        assert stage.play("backup_volume", broken, "-e", "backup_volume_backup=wiki").returncode
        runs = {"check": stage.play("site", broken, *QUICK, "--check"), "fix": stage.play("site", mended, *QUICK)}
        hosts = [left()]
        runs["remove_node"] = stage.play("remove_node", mended, "-e", "removal_node=node2")
        hosts.append(left())
        runs["reset"] = stage.play("reset", mended, "-e", "{reset_confirmation: remove the swarm}")
        hosts.append(left())
        return {"hosts": hosts, **{name: (ended.returncode, " ".join(ended.output.split())) for name, ended in runs.items()}}


@cache
def after_a_failed_backup() -> Any:
    return play_scenario(TREE, mend_a_backup_and_remove_the_swarm)


@pytest.mark.parametrize("run", ["check", "fix"])
def test_a_pipeline_passes_after_a_failed_backup(run: str) -> None:
    returncode, output = after_a_failed_backup()[run]
    assert returncode == 0 and "backup wiki: its last run has failed" in output, output


def test_a_host_that_leaves_loses_its_backups_and_jobs() -> None:
    seen = after_a_failed_backup()
    (removal_code, removal), (reset_code, reset) = seen["remove_node"], seen["reset"]
    assert removal_code == 0 and "node2: remove the timers and the credentials of the backups wiki" in removal, removal
    assert reset_code == 0 and "node1: remove the timers of the jobs report" in reset, reset
    assert seen["hosts"] == [["node1", "node2"], ["node1"], []]


def vault_passwords(stage: Stage) -> dict[str, Any]:
    with stage.hosts(kind=Workload):
        for name, password in {"right": "correct horse", "typo": "correct hrose", "dev": "known to all"}.items():
            (stage.project / name).write_text(password)
        lines = VaultLib().encrypt(b"db-password-123", VaultSecret(b"correct horse")).decode().splitlines()
        (stage.project / "group_vars").mkdir()
        (stage.project / "group_vars/swarm.yml").write_text("\n  ".join(["db_password: !vault |", *lines]))
        right, typo = ("--vault-password-file", "right"), ("--vault-password-file", "typo")
        stage.prepare("site", {**POOL, "swarm_services": [WIKI]}, *QUICK, *right)
        seen = {"typo": stage.play("backup", POOL, *typo)}
        seen["two"] = stage.play("backup", POOL, "--vault-id", "dev@dev", "--vault-id", "prod@right")
        stage.prepare("backup", POOL, *right)
        (archive,) = stage.project.glob("swarm-backups/*.tar.gz")
        check = ("--check", "-e", f"restore_archive={archive}")
        seen["test"] = stage.play("restore", POOL, *check, *right)
        seen["wrong"] = stage.play("restore", POOL, *check, "-e", "restore_node=node1", *typo)
        return {name: (ended.returncode, " ".join(ended.output.split())) for name, ended in seen.items()}


@cache
def with_passwords() -> Any:
    return play_scenario(TREE, vault_passwords)


@pytest.mark.parametrize(
    ("name", "code", "words"),
    [
        ("typo", 2, "does not open the variable db_password"),
        ("two", 2, "the vault passwords dev, prod"),
        ("test", 0, "Nodes: node1 (manager), node2 (worker) Services: wiki"),
        ("wrong", 2, "no vault password of this run opens it"),
    ],
)
def test_an_archive_has_the_expected_password_and_opens_beside_its_swarm(name: str, code: int, words: str) -> None:
    returncode, output = with_passwords()[name]
    assert returncode == code and words in output and "playbook reset" not in output, output


class Restarting(WorkloadEngine):
    """An Engine that takes its swarm from the files again when a restore has replaced them."""

    replaced: frozenset[str] = frozenset()

    def load_swarm(self) -> None:
        replaced = frozenset(path.name for path in self.root.glob("var/lib/docker/swarm-before-*"))
        if replaced != self.replaced:
            self.replaced, self.swarm = replaced, None
        super().load_swarm()


class RestartingWorkload(Workload):
    engine_type = Restarting


def replaced_state(stage: Stage) -> list[Any]:
    with stage.hosts(kind=RestartingWorkload):
        stage.prepare("site", {**POOL, "swarm_services": [WIKI]}, *QUICK)
        stage.prepare("backup", POOL, "-e", "backup_encrypt=false")
        (archive,) = stage.project.glob("swarm-backups/*.tar.gz")
        later = {"meshwork.swarm.services": {"services": [{"name": "later", "image": "later:1"}]}}
        stage.prepare([{"hosts": "node1", "gather_facts": False, "tasks": [later]}], POOL)
        seen = []
        for replace in ("", "node1", ""):
            ended = stage.play("restore", POOL, "-e", f"restore_node=node1 restore_archive={archive} restore_replace={replace}")
            names = sorted(service["Spec"]["Name"] for service in stage.swarm.engines["node1"].get("/services"))
            seen.append((ended, names, len(list(stage.swarm.folder.glob("node1/var/lib/docker/swarm-before-*")))))
        return seen


def test_restore_replace_replaces_the_state_of_the_manager_that_made_the_backup() -> None:
    seen = play_scenario(TREE, replaced_state)
    refused, replaced, repeated = (" ".join(ended.output.split()) for ended, _names, _old in seen)
    results = [(ended.returncode, names, old_states) for ended, names, old_states in seen]
    assert results == [(2, ["later", "wiki"], 0), (0, ["wiki"], 1), (0, ["wiki"], 1)], replaced
    assert "set restore_replace" in refused and "manager of the restored swarm" in replaced
    assert "An earlier run has restored" in repeated and "manager of the restored swarm" not in repeated
