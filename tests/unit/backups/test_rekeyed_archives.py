# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An archive restores after the usual work with Ansible Vault."""

import hashlib
from types import SimpleNamespace
from unittest.mock import MagicMock

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible_collections.meshwork.swarm.plugins.action import _archive
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.backup_role import write

CONTENT = b"the state of the swarm"
OLD, NEW = VaultSecret(b"old"), VaultSecret(b"new")


@pytest.mark.parametrize("then", ["nothing", "rekey", "decrypt"])
def test_the_checksum_of_an_archive_holds(tmp_path, monkeypatch, then):
    vault = VaultLib([("default", OLD), ("default", NEW)])
    monkeypatch.setattr(write, "encrypted", lambda content: vault.encrypt(content, OLD))
    monkeypatch.setattr(_archive, "plain_content", lambda content, _where: vault.decrypt(content))
    monkeypatch.setattr(_archive, "send_decrypted", lambda *_arguments: None)
    path = tmp_path / "a.tar.gz"
    write.store_archive(path, CONTENT, True)
    checksum = (tmp_path / "a.tar.gz.sha256").read_text().split()[0]
    if then == "rekey":
        path.write_bytes(vault.encrypt(CONTENT, NEW))
    # roles/restore/tasks/state.yml calls the action only for a file in the vault
    if then != "decrypt":
        action = SimpleNamespace(_make_tmp_path=str, _connection=MagicMock(), _fixup_perms2=str, _execute_module=lambda *_a, **_k: {})
        checksum = _archive.ActionModule._send(action, {"src": str(path), "dest": "b", "checksum": checksum}, {})["checksum"]
    assert checksum == hashlib.sha256(CONTENT).hexdigest(), "the module restore refuses the archive"
