# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An archive in the vault reaches its host decrypted, and no file on the controller has its plain text."""

import hashlib
import io
import json
import random
import sys
import tarfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret
from fakes.playing import Ansible

CHECKOUT = Path(__file__).resolve().parents[3]
CONTENT = random.Random(1).randbytes(300_000)
"""More than a pipe holds, and no text."""
SSH = """#!/bin/sh
find {local} -type f -size +20k >> {found}
for last; do :; done
exec /bin/sh -c "$last"
"""
"""Lists the large temporary files of the controller, and runs the command on this machine."""
READING = """#!/usr/bin/python
# WANT_JSON
import hashlib, json, sys, tarfile
options = json.load(open(sys.argv[1]))
path = options.get("path") or options.get("archive")
content = tarfile.open(path).extractfile("data").read() if path else b""
answer = {"manifest": {"autolock": False, "availability": ""}, "host": {"manager_addr_here": True}}
print(json.dumps({"digest": hashlib.sha256(content).hexdigest(), **answer}))
"""
RESTORE = [
    {"import_role": {"name": "meshwork.swarm.restore", "tasks_from": "state"}},
    {"debug": {"msg": "Got {{ restore_result.digest }}."}},
]
IMAGES = [
    {"meshwork.swarm._images": {"images": [], "archive": "{{ restore_archive }}"}, "register": "loaded"},
    {"debug": {"msg": "Got {{ loaded.digest }}."}},
]
EACH_ARCHIVE = pytest.mark.parametrize("tasks", [RESTORE, IMAGES], ids=["restore", "images"])
Send = Callable[..., str]


def archive() -> bytes:
    """An archive without images, with the file `data`."""
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w") as target:
        for name, content in (("manifest.json", b"[]"), ("data", CONTENT)):
            member = tarfile.TarInfo(name)
            member.size = len(content)
            target.addfile(member, io.BytesIO(content))
    return packed.getvalue()


@pytest.fixture
def send(ansible: Ansible, tmp_path: Path) -> Send:
    """Runs tasks over SSH with an archive, and returns the output. The modules on the host return the digest of the file `data`."""
    collection = tmp_path / "ansible_collections" / "meshwork" / "swarm"
    (collection / "plugins" / "modules").mkdir(parents=True)
    for name in ("meta", "roles", "plugins/action", "plugins/module_utils", "plugins/plugin_utils"):
        (collection / name).symlink_to(CHECKOUT / name)
    for name in ("_data_manager", "cluster", "cluster_info", "_images", "nodes", "restore"):
        (collection / "plugins" / "modules" / f"{name}.py").write_text(READING)
    (tmp_path / "ssh").write_text(SSH.format(local=tmp_path / "local", found=tmp_path / "found"))
    (tmp_path / "ssh").chmod(0o755)
    (tmp_path / "password").write_text("right")
    variables = {
        "ansible_connection": "ssh",
        "ansible_ssh_executable": str(tmp_path / "ssh"),
        "ansible_ssh_transfer_method": "piped",
        "ansible_pipelining": True,
        "ansible_python_interpreter": sys.executable,
        "ansible_remote_tmp": str(tmp_path / "remote"),
        "restore_archive": str(tmp_path / "archive.tar"),
        "restore_host_path": str(tmp_path / "copy"),
        "restore_checksum": "0",
        "restore_advertise_addr": "10.0.0.12",
        "swarm_settings": {},
    }

    def run(tasks: list[dict[str, Any]], content: bytes, *arguments: str) -> str:
        (tmp_path / "archive.tar").write_bytes(content)
        (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]))
        command = ["-i", "one,", "-e", json.dumps(variables), str(tmp_path / "play.yml"), *arguments]
        return ansible.play(command, tmp_path).output

    return run


@EACH_ARCHIVE
def test_the_plain_text_is_in_no_file_on_the_controller(send: Send, tmp_path: Path, tasks: list[dict[str, Any]]) -> None:
    output = send(tasks, VaultLib().encrypt(archive(), VaultSecret(b"right")), "--vault-password-file", "password")
    assert f"Got {hashlib.sha256(CONTENT).hexdigest()}." in output
    assert temporary_files(tmp_path) == []
    assert list((tmp_path / "remote").iterdir()) == []


def test_a_plain_archive_of_images_is_not_held_in_memory(send: Send, tmp_path: Path) -> None:
    output = send(IMAGES, archive())
    assert f"Got {hashlib.sha256(CONTENT).hexdigest()}." in output
    assert temporary_files(tmp_path) != []


@EACH_ARCHIVE
def test_without_the_password_the_message_names_the_archive(send: Send, tasks: list[dict[str, Any]]) -> None:
    output = send(tasks, VaultLib().encrypt(archive(), VaultSecret(b"right")))
    assert "archive.tar: the file is encrypted with Ansible Vault, and this run has no vault password." in output
    assert "Got " not in output


def temporary_files(folder: Path) -> list[str]:
    """The files that the program ssh has seen, without the modules that Ansible has prepared."""
    return [line for line in (folder / "found").read_text().splitlines() if "ansiballz_cache" not in line]
