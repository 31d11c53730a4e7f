# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Contents that are still encrypted: with Ansible Vault, SOPS or git-crypt."""

from __future__ import annotations

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..secrets.digest import same_content
from ..secrets.model import DIGEST_LABEL, SOPS_VALUE, STILL_ENCRYPTED, VAULT_HEADER, Family, config_data, labels_of, sops_problems
from .model import RequestedContents

GIT_CRYPT_HEADER = b"\0GITCRYPT\0"


def ciphertext_problems(item: Item, content: bytes) -> list[Problem]:
    """Return a problem if a new object would get a ciphertext in place of its content. A container cannot decrypt these."""
    if content.startswith(GIT_CRYPT_HEADER):
        return [Problem(item.where, f"{STILL_ENCRYPTED} git-crypt", "run `git-crypt unlock` in the checkout that has its file")]
    return sops_problems(item.where, content)


def vault_warnings(family: Family, name: str, current: Item | None, requested: RequestedContents) -> list[str]:
    """Return the warnings for a new object that replaces the `current` one."""
    content = requested.contents.get(name)
    if content is None:
        return []
    subject = f"{family.noun} {name}"
    if content.startswith(VAULT_HEADER):
        fix = "Ansible decrypts only files on the controller: use the lookup `file`, or the `file` of a Compose file."
        return [f"{subject}: {STILL_ENCRYPTED} Ansible Vault, and containers get it that way. {fix}"]
    if SOPS_VALUE.search(content) and not ciphertext_problems(Item(name), content):
        fix = "Unless they decrypt it, use the lookup or the vars plugin community.sops.sops."
        return [f"{subject}: the content has values that SOPS encrypted, and containers get it that way. {fix}"]
    if current is None or not _has_vault_text(family, current, requested.vault_texts.get(name)):
        return []
    return [
        f"{subject} changes now: it has the encrypted text of its vault file, and gets the decrypted content. A database can have the "
        "encrypted text as its password. Change the password in the database first. To keep the encrypted text, add `x-decrypt: false` "
        f"to this {family.noun} in the Compose file."
    ]


def _has_vault_text(family: Family, current: Item, vault_text: bytes | None) -> bool:
    if family.readable:
        return config_data(current).startswith(VAULT_HEADER)
    return vault_text is not None and same_content(vault_text, labels_of(current).get(DIGEST_LABEL, ""))
