# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The passwords of the vault, and which values come from it."""

import tempfile
from collections.abc import Mapping
from pathlib import Path
from types import SimpleNamespace
from typing import Any, NamedTuple

from ansible import constants
from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.parsing import vault
from ansible.vars.manager import VariableManager

from .changes import expect, expect_members, needed_to
from .inventory import PlainLoader

opens_vault = needed_to("use the vault passwords")
hides_values = needed_to("hide the values of the vault")


class Origin(NamedTuple):
    """Where Ansible read a value. `-e` has no path, JSON has no line, and INI has no column. Lines and columns begin at 1."""

    path: str | None
    line: int | None
    column: int | None


@hides_values
def origin(value: Any) -> Origin | None:
    """Return the origin of a value. Booleans and None have none.

    Ansible shows origins in its own errors, but has no public function that returns one.
    """
    from ansible._internal._datatag._tags import Origin as OriginTag

    tag = OriginTag.get_tag(value)
    return None if tag is None else Origin(tag.path, tag.line_num, tag.col_num)


@hides_values
def has_ciphertext(value: Any) -> bool:
    """Return whether a value is a `!vault` string, also after its decryption."""
    return bool(vault.VaultHelper.get_ciphertext(value, with_tags=False))


@hides_values
def loaded_variables(task: Any) -> list[Mapping[str, Any]]:
    """Return the variables of all hosts that Ansible has loaded so far. `hostvars` would load and merge them again for each host."""
    manager = task.get_variable_manager()
    inventory = manager._inventory
    found = [owner.vars for owner in (*inventory.hosts.values(), *inventory.groups.values())]
    found += [content for path, content in manager._loader._FILE_CACHE.items() if "/host_vars/" in path or "/group_vars/" in path]
    found += manager._vars_cache.values()
    # the results of tasks are large, and have no value that is known to be from the vault
    for facts in manager._nonpersistent_fact_cache.values():
        found.append({name: value for name, value in facts.items() if not (isinstance(value, Mapping) and "changed" in value)})
    return [variables for variables in found if isinstance(variables, Mapping)]


@opens_vault
def decrypted(content: bytes) -> bytes:
    """Return the content of a file, decrypted with the Vault passwords of this run. Raises AnsibleError.

    Only the DataLoader of a plugin has the passwords in public, and a Templar does not give its loader away.
    """
    return bytes(vault.VaultLib(_vault_secrets()).decrypt(content)) if vault.is_encrypted(content) else content


@opens_vault
def has_vault_password() -> bool:
    """Return whether this run has a Vault password."""
    return bool(_vault_secrets())


class Password(NamedTuple):
    """The password that encrypts. `is_named` if `vault_encrypt_identity` chose it. `rivals` are the IDs of others that fit as well."""

    identity: str
    is_named: bool
    is_typed: bool
    rivals: tuple[str, ...]


@opens_vault
def encrypting_password() -> Password:
    """Describe the password of `vault_encrypt_identity`, else the first one. Raises AnsibleError."""
    identity, secret = _encrypting_secret()
    named = _named_identity()
    rivals = tuple(name for name, other in _vault_secrets() if other.bytes != secret.bytes and named in ("", name))
    return Password(identity, bool(named), isinstance(secret, vault.PromptVaultSecret), rivals)


@opens_vault
def encrypted(content: bytes) -> bytes:
    """Return the content as a Vault file, with the `encrypting_password`. Raises AnsibleError."""
    identity, secret = _encrypting_secret()
    return bytes(vault.VaultLib().encrypt(content, secret, identity))


@opens_vault
def is_encrypting_password(typed: bytes) -> bool:
    """Return whether this is the `encrypting_password`."""
    return bool(typed.strip() == _encrypting_secret()[1].bytes)


@opens_vault
def encrypting_password_opens(ciphertext: bytes) -> bool:
    """Return whether the `encrypting_password` alone decrypts a file or a value, whatever its vault ID is."""
    try:
        data, *_header = vault.parse_vaulttext_envelope(ciphertext)
        vault.VaultAES256().decrypt(data, _encrypting_secret()[1])
    except AnsibleError:
        return False
    return True


@opens_vault
def ciphertext_of(value: Any) -> bytes:
    """Return the encrypted form of a `!vault` string, b"" for another value."""
    return str(vault.VaultHelper.get_ciphertext(value, with_tags=False) or "").encode()


def _named_identity() -> str:
    return str(constants.config.get_config_value("DEFAULT_VAULT_ENCRYPT_IDENTITY") or "")


def _encrypting_secret() -> tuple[str, Any]:
    identity, secret = vault.match_encrypt_secret(_vault_secrets(), _named_identity())
    return str(identity), secret


def _vault_secrets() -> list[Any]:
    context = vault.VaultSecretsContext.current(optional=True)
    return list(context.secrets) if context else []


@opens_vault
def probe_passwords() -> None:
    """Check that the passwords of the run can be read."""
    _vault_secrets()
    expect_members(vault, "VaultLib", "VaultAES256", "PromptVaultSecret", "match_encrypt_secret", "parse_vaulttext_envelope")


@hides_values
def probe_values() -> None:
    """Set a variable in each way that Ansible has, and check that all of them are found."""
    loader = PlainLoader()
    inventory = InventoryManager(loader, parse=False)
    inventory.add_host("probe")
    host = inventory.hosts["probe"]
    host.set_variable("inventory", "value")
    manager = VariableManager(loader, inventory)
    manager.set_host_variable(host.name, "include_vars", "value")
    manager.set_nonpersistent_facts(host.name, {"set_fact": "value"})
    file = _load_host_vars(loader, host, "host_vars: value")

    found: dict[str, Any] = {}
    for variables in loaded_variables(SimpleNamespace(get_variable_manager=lambda: manager)):
        found.update(variables)
    for source in ("inventory", "include_vars", "set_fact", "host_vars"):
        expect(source in found, f"the variables of {source} are in another place")
    place = origin(found["host_vars"])
    expect(place and place.path == str(file), "a value does not name its file")
    expect(has_ciphertext(vault.EncryptedString(ciphertext="value")), "a !vault string has no ciphertext")


def _load_host_vars(loader: Any, host: Any, content: str) -> Path:
    """Let Ansible load a temporary file of host_vars, and return its path."""
    # not by its name, which a plugin of the user can have, too
    from ansible.plugins.vars.host_group_vars import VarsModule

    with tempfile.TemporaryDirectory(dir=constants.DEFAULT_LOCAL_TMP) as folder:
        # without an extension, since the user can configure those
        file = Path(folder, "host_vars", host.name).resolve()
        file.parent.mkdir()
        file.write_text(content, encoding="ascii")
        VarsModule().get_vars(loader, folder, [host])
    return file
