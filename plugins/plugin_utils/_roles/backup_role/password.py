# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether the password of a new archive is the one that its owner expects. A wrong one would show only on the day of the restore."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.parsing.vault import EncryptedString
from ansible.utils.display import Display

from ..._runtime.ansible_internals import ciphertext_of, encrypting_password, encrypting_password_opens, is_encrypting_password, origin
from ..._runtime.known_secrets import OF_ANSIBLE, is_from_vault_file
from ..._runtime.vault import is_vault_file

DEFAULT_ID = "default"
PROMPT_SECONDS = 300


def password_problem(variables: Mapping[str, Any], archives: list[Path]) -> str:
    """Return why the password can be a wrong one, "" if it is not in doubt. `archives` are the earlier ones of this swarm."""
    password = encrypting_password()
    subject = f"The {password_name()}"
    values = dict(_vault_values(variables))
    opened = list(map(encrypting_password_opens, values))
    if opened and all(opened):
        return ""
    last = max(filter(lambda path: is_vault_file(str(path)), archives), default=None)
    if last and encrypting_password_opens(_content(last)):
        return ""
    # archives can have a password of their own
    expected = [name for value, name in values.items() if not password.is_named or _identity(value) == password.identity]
    if expected and not any(opened):
        fix = "Correct it. For a separate password, give it a new ID with --vault-id, and set vault_encrypt_identity to this ID."
        return f"{subject} does not open the variable {expected[0]}, so it can be mistyped, or of another environment. {fix}"
    if last:
        fix = "Correct it. If you have changed it, run `ansible-vault rekey` on this file, or set another backup_folder."
        return f"{subject} does not open the last archive, {last}. {fix}"
    return _confirmation_problem(password.identity) if password.is_typed and not any(opened) else ""


def password_name() -> str:
    """Name the password that encrypts, for a message."""
    identity = encrypting_password().identity
    return "vault password" if identity == DEFAULT_ID else f"vault password {identity}"


def _vault_values(variables: Mapping[str, Any]) -> Iterator[tuple[bytes, str]]:
    """Yield each `!vault` string and each encrypted file of variables, with the name of a variable. No template is evaluated."""
    waiting = [(name, value) for name, value in variables.items() if name not in OF_ANSIBLE]
    seen, files = set(), {}
    while waiting:
        name, value = waiting.pop()
        if id(value) in seen:
            continue
        seen.add(id(value))
        if isinstance(value, (EncryptedString, str)) and (ciphertext := ciphertext_of(value)):
            yield ciphertext.strip(), name
        elif is_from_vault_file(value) and (place := origin(value)):
            files[Path(str(place.path))] = name
        elif isinstance(value, dict):
            waiting += [(name, inner) for inner in value.values()]
        elif isinstance(value, list):
            waiting += [(name, inner) for inner in value]
    yield from ((_content(path), name) for path, name in files.items())


def _content(path: Path) -> bytes:
    return path.read_bytes().removeprefix("\N{BYTE ORDER MARK}".encode())


def _identity(ciphertext: bytes) -> str:
    """Read the ID in a header such as $ANSIBLE_VAULT;1.2;AES256;prod."""
    fields = ciphertext.partition(b"\n")[0].decode(errors="replace").strip().split(";")
    return "".join(fields[3:4]) or DEFAULT_ID


def _confirmation_problem(identity: str) -> str:
    # AWX answers each prompt that ends like the one of ansible-playbook
    prompt = "Confirm Vault password:" if identity == DEFAULT_ID else f"Confirm Vault password ({identity}):"
    typed = b""
    with suppress(AnsibleError):
        typed = Display().prompt_until(prompt, private=True, seconds=PROMPT_SECONDS)
    if not typed:
        return "The typed vault password was not confirmed, and no vault or archive can verify it. Use a terminal, or a password file."
    return "" if is_encrypting_password(typed) else "The two vault passwords differ. Run again with the same password at both prompts."
