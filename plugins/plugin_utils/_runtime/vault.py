# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decrypts the files that the collection reads on the controller. Their plain text stays in memory."""

from pathlib import Path

from ansible.errors import AnsibleError

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._services.secrets.model import VAULT_HEADER
from .ansible_internals import decrypted, has_vault_password

PASSWORD_OPTIONS = "--ask-vault-pass, --vault-password-file or --vault-id"
HEADER_BYTES = 32


def is_vault(content: bytes) -> bool:
    """Return whether Ansible Vault encrypted the content. An editor can have added a byte order mark."""
    return content[:HEADER_BYTES].decode("utf-8-sig", "replace").startswith(VAULT_HEADER.decode())


def is_vault_file(path: str) -> bool:
    """Return whether Ansible Vault encrypted a file. False if it cannot be read, which the code that needs its content reports."""
    try:
        with Path(path).open("rb") as file:
            return is_vault(file.read(HEADER_BYTES))
    except OSError:
        return False


def plain_content(content: bytes, where: str, noun: str = "file") -> bytes:
    """Return the content, decrypted if it is in the vault. Raises SwarmError, whose message begins with `where`."""
    if not is_vault(content):
        return content
    problem = ": ".join(filter(None, [where, f"the {noun} is encrypted with Ansible Vault"]))
    if not has_vault_password():
        raise SwarmError(f"{problem}, and this run has no vault password. Add {PASSWORD_OPTIONS}.")
    try:
        plain = decrypted(content.decode("utf-8-sig", "replace").encode())
    except AnsibleError:
        plain = content
    if plain == content:
        fix = f"Give its password with {PASSWORD_OPTIONS}. If the password is right, the {noun} is damaged."
        raise SwarmError(f"{problem}, and no vault password of this run opens it. {fix}")
    return plain
