# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An archive gets the password that its owner expects, and a restore opens it before anything else."""

import hashlib
import os
import re
from pathlib import Path

import pytest
from ansible.errors import AnsiblePromptNoninteractive
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import EncryptedString, PromptVaultSecret, VaultLib, VaultSecret
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.write import write_files
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.backup_role.tasks import backup_outcome, check_backup_encryption
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.backup_role.write import store_archive
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.restore_role.archive import open_archive
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals import vault_values
from fakes.archives import archive_in
from fakes.site import report, run_of

from ..cluster.archives.test_apply_key import LOCKED, OTHER, UNLOCK

RIGHT, TYPO, DEV = (VaultSecret(password) for password in (b"correct horse", b"correct hrose", b"known to all"))


@pytest.fixture(autouse=True)
def passwords(monkeypatch):
    """The vault passwords of the run, each with its ID."""
    given = []
    monkeypatch.setattr(vault_values, "_vault_secrets", lambda: given)
    monkeypatch.delenv("ANSIBLE_VAULT_ENCRYPT_IDENTITY", raising=False)
    return given


def sealed(secret, identity=None, content=b"db-password-123"):
    return VaultLib().encrypt(content, secret, identity)


def value(secret, identity=None):
    return EncryptedString(ciphertext=sealed(secret, identity).decode())


def backup_run(folder, autolock=False, **variables):
    hosts = {f"m{number}": {"live_manager_info": report(number, "manager", cluster_id="c1")} for number in (1, 2, 3)}
    run = run_of(hosts, common={"backup_folder": str(folder), "__backup_current": "/", "backup_host": "m2", **variables})
    run.info_of(run.live_manager)["swarm"] = {"autolock_managers": autolock}
    return run


def problem(folder, **options):
    return "".join(check_backup_encryption(backup_run(folder, **options))["problems"])


@pytest.mark.parametrize(
    ("password", "values", "last", "refusal"),
    [
        (RIGHT, [], None, ""),
        (RIGHT, [RIGHT], None, ""),
        (TYPO, [RIGHT], None, "The vault password does not open the variable secrets"),
        (RIGHT, [], RIGHT, ""),
        (TYPO, [], RIGHT, "does not open the last archive"),
        (RIGHT, [RIGHT], DEV, ""),
        (RIGHT, [DEV], RIGHT, ""),
        (RIGHT, [DEV, RIGHT], None, ""),
        (DEV, [DEV, RIGHT], RIGHT, "does not open the last archive"),
    ],
    ids=["first", "value", "typo", "archive", "typo with archive", "rekeyed vault", "own password", "two vaults", "other environment"],
)
def test_the_password_is_tried_on_the_vault_and_on_the_last_archive(tmp_path, passwords, password, values, last, refusal):
    passwords.append(("default", password))
    (tmp_path / "c2-2027-01-09T000000Z.tar.gz").write_bytes(sealed(TYPO))
    if last:
        (tmp_path / "c1-2026-01-01T000000Z.tar.gz").write_bytes(sealed(TYPO))
        (tmp_path / "c1-2027-01-01T000000Z.tar.gz").write_bytes(sealed(last))
        (tmp_path / "c1-2027-01-02T000000Z.tar.gz").write_bytes(b"cleartext")
    found = problem(tmp_path, secrets=[{"content": value(secret)} for secret in values])
    assert refusal in found and bool(found) == bool(refusal)


def test_an_encrypted_file_of_variables_verifies_a_typed_password(tmp_path, passwords):
    passwords.append(("default", PromptVaultSecret(RIGHT.bytes)))
    (tmp_path / "vault.yml").write_bytes(sealed(RIGHT, content=b"vault_token: abc"))
    loader = DataLoader()
    loader.set_vault_secrets(passwords)
    assert problem(tmp_path, **loader.load_from_file(str(tmp_path / "vault.yml"))) == ""


@pytest.mark.parametrize(
    ("again", "refusal"), [(RIGHT.bytes, ""), (TYPO.bytes, "passwords differ"), (None, "Use a terminal, or a password file")]
)
def test_a_typed_password_that_nothing_verifies_is_asked_for_twice(tmp_path, passwords, monkeypatch, again, refusal):
    def answer(prompt, private, seconds):
        assert private and seconds and re.search(r"Vault password:\s*?$", prompt), "AWX answers this pattern"
        if again is None:
            raise AnsiblePromptNoninteractive("stdin is not interactive")
        return again

    passwords.append(("default", PromptVaultSecret(RIGHT.bytes)))
    monkeypatch.setattr(Display(), "prompt_until", answer)
    found = problem(tmp_path)
    assert refusal in found and bool(found) == bool(refusal)


def test_several_passwords_need_the_identity_which_the_result_names(tmp_path, passwords, monkeypatch):
    passwords += [("dev", DEV), ("prod", RIGHT)]
    assert "the vault passwords dev, prod" in problem(tmp_path)
    with pytest.raises(SwarmError, match="vault_encrypt_identity"):
        write_files(tmp_path, {"vault.yml": b"a: 1"}, "vault.yml", False, True)
    monkeypatch.setenv("ANSIBLE_VAULT_ENCRYPT_IDENTITY", "prod")
    assert problem(tmp_path, token=value(DEV, "dev")) == ""
    assert "The vault password prod does not open the variable token" in problem(tmp_path, token=value(TYPO, "prod"))
    store_archive(tmp_path / "a", b"state", True)
    assert VaultLib([("prod", RIGHT)]).decrypt((tmp_path / "a").read_bytes()) == b"state"
    made = {"backup_file": "a", "backup_result": {"manifest": {"cluster_id": "c1", "created": "today", "autolock": False}}}
    assert "To restore it, you need the vault password prod." in backup_outcome(backup_run(tmp_path, **made)).done


@pytest.mark.parametrize(("second", "refusal"), [(RIGHT, ""), (TYPO, "several vault passwords with the ID default")])
def test_one_password_can_be_given_twice(tmp_path, passwords, second, refusal):
    passwords += [("default", RIGHT), ("default", second)]
    found = problem(tmp_path)
    assert refusal in found and bool(found) == bool(refusal)


@pytest.mark.parametrize("encrypt", [False, True])
@pytest.mark.parametrize(("saved", "refusal"), [(UNLOCK, ""), ("", "is not set"), (OTHER, "is not the current key")])
def test_with_autolock_three_managers_need_the_saved_key(tmp_path, saved, refusal, encrypt):
    variables = {"swarm_unlock_key": saved, "__backup_key": {"unlock_key": UNLOCK}, "backup_encrypt": encrypt}
    found = problem(tmp_path, autolock=True, **variables)
    assert refusal in found and bool(found) == bool(refusal) and "SWMKEY" not in found


def test_the_manual_has_the_size_of_an_encrypted_archive(tmp_path, passwords):
    passwords.append(("default", RIGHT))
    store_archive(tmp_path / "a", os.urandom(100_000), True)
    manual = (Path(__file__).resolve().parents[3] / "docs/playbooks/backup.md").read_text()
    assert f"{round((tmp_path / 'a').stat().st_size / 100_000)} times as large" in manual


def opened(path, **variables):
    return open_archive(run_of({"m1": {"restore_archive": str(path), "__restore_current": "/", **variables}}))["lines"]


@pytest.mark.parametrize("stored", ["cleartext", "vault", "vault with its own checksum"])
def test_a_restore_first_shows_what_the_archive_has(tmp_path, passwords, stored):
    passwords.append(("default", RIGHT))
    path = archive_in(tmp_path)
    if stored != "cleartext":
        path.write_bytes(sealed(RIGHT, content=path.read_bytes()))
    checksum = hashlib.sha256(path.read_bytes()).hexdigest().upper() if "own" in stored else ""
    assert opened(path, restore_checksum=checksum) == [
        f"{path} is intact. It has the state of swarm c1 at 2027-01-08T11:00:00Z, from node1.",
        "Nodes: node1 (manager), node2 (worker)",
        "Services: db, web",
        "Secrets: token",
    ]


def test_an_earlier_archive_opens_without_the_names(tmp_path):
    assert "do not list their services" in opened(archive_in(tmp_path, services=None, secrets=None))[-1]


@pytest.mark.parametrize(
    ("damage", "message"),
    [
        (lambda path: path.write_bytes(sealed(RIGHT, content=path.read_bytes())), "no vault password of this run opens it"),
        (lambda path: path.write_bytes(path.read_bytes()[:200]), "its SHA-256 checksum is"),
        (lambda path: path.unlink(), "no such file"),
        (lambda path: Path(f"{path}.sha256").unlink(), "or set restore_checksum"),
    ],
    ids=["wrong password", "half", "missing", "without checksum"],
)
def test_an_archive_that_does_not_open_is_named_with_the_reason(tmp_path, passwords, damage, message):
    passwords.append(("default", TYPO))
    path = archive_in(tmp_path)
    damage(path)
    with pytest.raises(SwarmError, match=f"{path.name}.*{message}"):
        opened(path)


def test_the_unlock_key_is_tried_on_the_archive(tmp_path):
    path = archive_in(tmp_path, LOCKED, autolock=True)
    assert "is intact" in opened(path, restore_unlock_key=UNLOCK)[0]
    for key, message in (("", "autolock was on"), (OTHER, "does not open the archive"), ("mistyped", "does not open the archive")):
        with pytest.raises(SwarmError, match=message):
            opened(path, restore_unlock_key=key)
