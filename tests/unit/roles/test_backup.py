# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role backup fetches an archive over SSH and with become, and Ansible does not print it."""

import base64
import hashlib
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.backup_role.tasks import is_on_a_mount, lost_with_the_job

Play = Callable[..., tuple[list[str], str]]
# runs the last argument on this machine, as the host would
SSH = """#!/bin/sh
for last; do :; done
exec /bin/sh -c "$last"
"""
SUDO = """#!/bin/sh
while [ "$1" != /bin/sh ]; do shift; done
exec "$@"
"""
CONTENT = b"the CA key and the secrets of a swarm"
RESTORING = """#!/usr/bin/python
# WANT_JSON
import json, sys
options = json.load(open(sys.argv[1]))
content = open(options["path"]).read() if "path" in options else ""
print(json.dumps({"content": content, "checksum": options.get("checksum"), "manifest": {"autolock": False, "availability": ""}}))
"""


@pytest.fixture
def fetch(play: Play, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[..., str]:
    """Fetches an archive with -vvvv, and returns the output of Ansible."""
    monkeypatch.setenv("ANSIBLE_VERBOSITY", "4")
    (tmp_path / "source").write_bytes(CONTENT)
    programs = {name: tmp_path / name for name in ("ssh", "sudo")}
    for name, text in (("ssh", SSH), ("sudo", SUDO)):
        programs[name].write_text(text)
        programs[name].chmod(0o755)
    host = {
        "ansible_connection": "ssh",
        "ansible_ssh_executable": str(programs["ssh"]),
        "ansible_pipelining": True,
        "ansible_become": True,
        "ansible_become_exe": str(programs["sudo"]),
    }

    def run(source: Path) -> str:
        manifest: dict[str, Any] = {"cluster_id": "../x1", "created": "2026-01-02T03:04:05Z", "hostname": "one", "autolock": False}
        variables = {"backup_host_path": str(source), "backup_folder": str(tmp_path / "archives"), "backup_result": {"manifest": manifest}}
        tasks = [{"ansible.builtin.import_role": {"name": "meshwork.swarm.backup", "tasks_from": "fetch"}}]
        return play(tasks, hosts={"one": host}, **variables)[1]

    return run


@pytest.mark.parametrize("existing", [None, 0o755])
def test_the_archive_is_not_printed_and_the_host_does_not_choose_the_folder(
    existing: int | None, fetch: Callable[..., str], tmp_path: Path
) -> None:
    if existing:
        (tmp_path / "archives").mkdir(existing)
    output = fetch(tmp_path / "source")
    assert (tmp_path / "archives").stat().st_mode & 0o777 == (existing or 0o700), "other users can need an existing folder"
    archive = tmp_path / "archives" / "x1-2026-01-02T030405Z.tar.gz"
    assert archive.read_bytes() == CONTENT, output
    assert archive.stat().st_mode & 0o777 == 0o600
    assert base64.b64encode(CONTENT).decode() not in output


@pytest.fixture
def vault(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> VaultLib:
    """Gives the run a vault password."""
    (tmp_path / "password").write_text("test")
    monkeypatch.setenv("ANSIBLE_VAULT_PASSWORD_FILE", str(tmp_path / "password"))
    return VaultLib([("default", VaultSecret(b"test"))])


def test_the_archive_is_in_the_vault_and_has_the_checksum_of_cleartext(fetch: Callable[..., str], vault: VaultLib, tmp_path: Path) -> None:
    output = fetch(tmp_path / "source")
    archive, checksum = sorted((tmp_path / "archives").iterdir())
    assert vault.decrypt(archive.read_bytes()) == CONTENT
    assert checksum.read_text() == f"{hashlib.sha256(CONTENT).hexdigest()}  {archive.name}\n"
    assert base64.b64encode(CONTENT).decode() not in output


def test_a_failed_fetch_is_reported_with_its_reason(fetch: Callable[..., str], tmp_path: Path) -> None:
    output = fetch(tmp_path / "away")
    assert "one: the backup has failed: file not found" in output.lower()
    assert not (tmp_path / "archives").exists()


@pytest.mark.parametrize(
    ("variables", "environment"), [({"awx_job_id": 7}, {}), ({"tower_job_id": 7}, {}), ({}, {"AWX_PRIVATE_DATA_DIR": "/runner"})]
)
def test_the_default_folder_is_refused_under_awx(
    variables: dict[str, Any], environment: dict[str, str], play: Play, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name, value in environment.items():
        monkeypatch.setenv(name, value)
    done, output = play([{"ansible.builtin.include_role": {"name": "meshwork.swarm.backup"}}], **variables)
    assert done == []
    assert "/swarm-backups at the end of the job, and the archive with it. Set backup_folder" in " ".join(output.split())


def test_a_folder_that_ends_with_the_container_of_ansible_navigator_is_refused(play: Play, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("LAUNCHED_BY_RUNNER", "1")
    done, output = play([{"ansible.builtin.include_role": {"name": "meshwork.swarm.backup"}}], backup_folder="/no-mount/archives")
    text = " ".join(output.split())
    assert done == [] and "/no-mount/archives exists only in the container" in text and "Set backup_folder" in text
    assert is_on_a_mount("/proc/not/yet/there")


@pytest.mark.parametrize(
    ("folder", "lost"),
    [
        ("/project/swarm-backups", True),
        ("/project/swarm-backups/", True),
        ("archives", True),
        ("/runner/artifacts", True),
        ("/runners/archives", False),
        ("/mnt/archives", False),
    ],
)
def test_only_folders_of_the_job_are_refused_and_only_under_awx(folder: str, lost: bool) -> None:
    assert lost_with_the_job(folder, "/project", 7, "") == lost
    assert not lost_with_the_job(folder, "/project", "", "")


@pytest.mark.parametrize("encrypted_by", [None, "its owner", "backup"])
def test_a_restore_reads_a_relative_path_and_shows_the_command_for_the_old_address(
    encrypted_by: str | None, play: Play, vault: VaultLib, tmp_path: Path
) -> None:
    stored = vault.encrypt(CONTENT) if encrypted_by else CONTENT
    checksum = hashlib.sha256(stored if encrypted_by == "backup" else CONTENT).hexdigest()
    (tmp_path / "archives").mkdir()
    (tmp_path / "archives" / "old.tar.gz").write_bytes(stored)
    (tmp_path / "archives" / "old.tar.gz.sha256").write_text(f"{checksum}  old.tar.gz\n")
    modules = tmp_path / "ansible_collections" / "meshwork" / "swarm" / "plugins" / "modules"
    modules.mkdir(parents=True)
    for name in ("_data_manager", "cluster", "restore"):
        (modules / f"{name}.py").write_text(RESTORING)
    tasks = [
        {"ansible.builtin.import_role": {"name": "meshwork.swarm.restore", "tasks_from": "state"}},
        {"ansible.builtin.debug": {"msg": "Restored {{ restore_result.content }} with {{ restore_result.checksum }}."}},
    ]
    answer = {"host": {"manager_addr": "10.0.0.11:2377", "manager_addr_here": False}}
    variables = {"restore_archive": "archives/old.tar.gz", "restore_host_path": str(tmp_path / "copy"), "swarm_settings": {}}
    output = play(tasks, answer, restore_advertise_addr="10.0.0.12", **variables)[1]
    assert f"Restored {CONTENT.decode()} with {hashlib.sha256(CONTENT).hexdigest()}." in output
    assert "of one, 10.0.0.11:2377. Run the playbook readdress" in output


def test_a_host_with_only_a_name_is_restored_at_the_chosen_address(play: Play) -> None:
    defaults = Path(__file__).resolve().parents[3] / "roles" / "restore" / "defaults" / "main.yml"
    hosts = {"one": {"ansible_host": "one.example.org"}, "two": {"ansible_host": "10.0.0.12"}}
    tasks = [{"ansible.builtin.debug": {"msg": "{{ inventory_hostname }} at {{ restore_advertise_addr }}."}}]
    chosen = {"__live_manager_hosts": {"hosts": {"addresses": {"one": "10.0.0.11"}}}}
    output = play(tasks, hosts=hosts, files=[defaults], **chosen)[1]
    assert "one at 10.0.0.11." in output and "two at 10.0.0.12." in output
