# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""adopt overwrites no file, and keeps credentials out of its output and of readable files."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.write import write_files
from fakes.recorded_swarm import RecordedEngine, served

CHECKOUT = Path(__file__).resolve().parents[3]
FILES = {"hosts.yml": b"a", "vars/vault.yml": b"b", "stacks/shop.yml": b"c"}


def write(folder: Path, checking: bool = False) -> list[str]:
    return write_files(folder, FILES, "vars/vault.yml", checking, encrypt=False)


def files(folder: Path) -> list[str]:
    return [path.name for path in folder.rglob("*") if not path.is_dir()]


def test_a_second_run_writes_only_what_is_missing(tmp_path: Path) -> None:
    assert (write(tmp_path, checking=True), files(tmp_path)) == (list(FILES), [])
    assert write(tmp_path) == list(FILES)
    assert (tmp_path / "vars/vault.yml").stat().st_mode & 0o777 == 0o600
    (tmp_path / "hosts.yml").unlink()
    assert write(tmp_path) == ["hosts.yml"]


@pytest.mark.parametrize("link", [False, True])
def test_another_file_stops_all(link: bool, tmp_path: Path) -> None:
    (tmp_path / "stacks").mkdir()
    own = tmp_path / "stacks/shop.yml"
    if link:
        own.symlink_to(tmp_path / "elsewhere")
    else:
        own.write_text("mine")
    with pytest.raises(SwarmError, match=r"overwrites no file, and these have another content: stacks/shop\.yml"):
        write(tmp_path)
    assert files(tmp_path) == ["shop.yml"]


def test_without_a_vault_password_only_credentials_stop_it(tmp_path: Path) -> None:
    with pytest.raises(SwarmError, match=r"vault\.yml would have credentials in cleartext.*adopt_encrypt=false"):
        write_files(tmp_path, FILES, "vars/vault.yml", checking=False, encrypt=True)
    assert files(tmp_path) == []
    assert write_files(tmp_path, {"hosts.yml": b"a"}, "vars/vault.yml", checking=False, encrypt=True) == ["hosts.yml"]


def test_an_error_leaves_no_half_inventory(tmp_path: Path) -> None:
    (tmp_path / "stacks").write_text("a file")
    with pytest.raises(SwarmError, match="cannot write the inventory"):
        write(tmp_path)
    assert files(tmp_path) == ["stacks"]


@pytest.mark.playbook
def test_the_playbook_encrypts_the_values_of_env_and_shows_none(tmp_path: Path) -> None:
    play = yaml.safe_load((CHECKOUT / "playbooks/adopt.yml").read_text())[-1]
    (tmp_path / "password").write_text("test")
    with served(RecordedEngine(), tmp_path / "s") as address:
        play.update(become=False, module_defaults={"meshwork.swarm._engine_documents": {"docker_host": address}})
        (tmp_path / "play.yml").write_text(yaml.dump([play]))
        arguments = ["-vvvv", "-c", "local", "-i", "node1,", "--vault-password-file", "password", "-e", "adopt_path=new", "play.yml"]
        done = subprocess.run(
            [Path(sys.executable).with_name("ansible-playbook"), *arguments, "-e", f"ansible_python_interpreter={sys.executable}"],
            cwd=tmp_path,
            env={**os.environ, "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg")},
            input="",
            capture_output=True,
            check=False,
            text=True,
            timeout=120,
        )
    output = done.stdout + done.stderr
    assert done.returncode == 0, output
    assert "The inventory has 3 hosts, 3 networks, 2 secrets, 3 configs, 10 services, 3 stacks." in output
    # eJ is the beginning of the compressed documents
    assert "s3cret" not in output and '"eJ' not in output and " eJ" not in output
    vault = (tmp_path / "new/group_vars/swarm/vault.yml").read_bytes()
    assert b"vault_shop_db_message: s3cret-of-shop-db\n" in VaultLib([("default", VaultSecret(b"test"))]).decrypt(vault)
