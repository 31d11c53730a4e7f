# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The key file of a manager, and the encryption that autolock adds to it.

swarm-node.key is a PEM block. Its headers contain the key of the Raft log. With autolock, both keys are encrypted with the unlock key:
the private key as PKCS #8, the key of the Raft log as a NaCl secretbox (swarmkit ca/keyreadwriter.go, manager/encryption).
Docker cannot force a new cluster from a locked state (moby#36852), so this collection decrypts the key file first. If autolock is still on
in the swarm, Docker encrypts the file again.
"""

from __future__ import annotations

import base64
from collections.abc import Iterator
from pathlib import Path

from ..._base.core.commands import WriteFile
from ..._base.core.errors import CommandFailed, MissingLibrary, SwarmError
from ..._base.system.host import Host

try:
    from cryptography.exceptions import UnsupportedAlgorithm
    from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, load_pem_private_key
except ImportError:
    HAS_CRYPTOGRAPHY = False
else:
    HAS_CRYPTOGRAPHY = True

try:
    from nacl.exceptions import CryptoError
    from nacl.secret import SecretBox
except ImportError:
    HAS_NACL = False
else:
    HAS_NACL = True

KEY_FILE = "certificates/swarm-node.key"
LOCKED = "ENCRYPTED PRIVATE KEY"
UNLOCK_PREFIX = "SWMKEY-1-"
UNLOCK_BYTES = 32
SECRETBOX = 1
WRONG = "unlock_key: this key does not match the swarm state on this host. Use the unlock key from the time of this state."


def locked(folder: str) -> bool:
    """Return whether the key file in a state folder is encrypted with the unlock key. Raises CommandFailed."""
    try:
        return LOCKED in (Path(folder) / KEY_FILE).read_text(encoding="ascii").partition("\n")[0]
    except FileNotFoundError:
        return False
    except (OSError, UnicodeDecodeError) as error:
        raise CommandFailed(f"Cannot read {folder}/{KEY_FILE}: {error}") from None


def check_unlock_key(folder: str, unlock_key: str) -> None:
    """Raise SwarmError if the unlock key does not match a state folder, and MissingLibrary if that cannot be checked."""
    decrypted(read_key(folder), unlock_key)


def remove_lock(folder: str, unlock_key: str) -> None:
    """Decrypt the key file of a state folder. Raises SwarmError; a wrong unlock key changes nothing."""
    write_key(folder, decrypted(read_key(folder), unlock_key))


def read_key(folder: str) -> str:
    """Return the text of the key file in a state folder. Raises CommandFailed."""
    try:
        return (Path(folder) / KEY_FILE).read_text(encoding="ascii")
    except (OSError, UnicodeDecodeError) as error:
        raise CommandFailed(f"Cannot read {folder}/{KEY_FILE}: {error}") from None


def write_key(folder: str, text: str) -> None:
    """Replace the key file of a state folder. Raises CommandFailed."""
    Host().write(WriteFile(f"{folder}/{KEY_FILE}", text), 0o600)


def decrypted(text: str, unlock_key: str) -> str:
    """Return the decrypted text of a key file. A text that is not encrypted stays the same, and needs no library.

    Raises SwarmError if the unlock key does not match, and MissingLibrary without cryptography or PyNaCl.
    """
    if LOCKED not in text.partition("\n")[0]:
        return text
    if not HAS_CRYPTOGRAPHY:
        raise MissingLibrary("cryptography", "python3-cryptography")
    if not HAS_NACL:
        raise MissingLibrary("PyNaCl", "python3-nacl")
    key = key_bytes(unlock_key)
    lines = text.split("\n")
    headers = [line.partition(": ")[::2] for line in lines if ": " in line]
    first, *rest = private_key(text, key).split("\n")
    plain_headers = [f"{name}: {_header(name, value, key)}" for name, value in headers]
    return "\n".join([first, *plain_headers, "", *rest])


def key_bytes(unlock_key: str) -> bytes:
    """Return the password of the key file. Raises SwarmError."""
    encoded = unlock_key[len(UNLOCK_PREFIX) :]
    try:
        key = base64.b64decode(encoded + "=" * (-len(encoded) % 4), validate=True)
    except ValueError:
        key = b""
    if not unlock_key.startswith(UNLOCK_PREFIX) or len(key) != UNLOCK_BYTES:
        raise SwarmError(f"unlock_key: this is not an unlock key. Use the whole key, which begins with {UNLOCK_PREFIX}.")
    return key


def private_key(text: str, key: bytes) -> str:
    """Return the decrypted private key of a locked key file, as PKCS #8 in PEM. Raises SwarmError."""
    # the library only accepts a PEM block without headers
    pem = "\n".join(line for line in text.split("\n") if ": " not in line)
    try:
        private = load_pem_private_key(pem.encode("ascii"), key)
    except ValueError:
        raise SwarmError(WRONG) from None
    except UnsupportedAlgorithm as error:
        raise SwarmError(f"The encryption of the private key is not supported: {error}") from None
    return private.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode("ascii")


def _header(name: str, value: str, key: bytes) -> str:
    # the version in the swarm is greater, so Docker encrypts the file again with the current unlock key
    if name == "kek-version":
        return "0"
    if not name.startswith("raft-dek") or value in ("true", "false"):
        return value
    try:
        record = dict(_protobuf(base64.b64decode(value)))
    except (ValueError, IndexError):
        raise SwarmError(f"The header {name} in the key file of the swarm state is damaged. Use another copy of the state.") from None
    if not record.get(1):
        return value
    if record[1] != SECRETBOX or not isinstance(record.get(2), bytes) or not isinstance(record.get(3), bytes):
        raise SwarmError("The encryption of the Raft log (FIPS) is not supported.")
    try:
        plain = SecretBox(key).decrypt(bytes(record[2]), bytes(record[3]))
    except (CryptoError, ValueError):
        raise SwarmError(WRONG) from None
    return base64.b64encode(b"\x12" + bytes([len(plain)]) + plain).decode()


def _protobuf(message: bytes) -> Iterator[tuple[int, int | bytes]]:
    """Yield the fields of a protobuf message: numbers and bytes. Only for numbers and lengths below 128."""
    position = 0
    while position < len(message):
        field = message[position] >> 3
        kind = message[position] & 7
        value = message[position + 1]
        position += 2
        if kind == 0:
            yield field, value
        else:
            yield field, message[position : position + value]
            position += value
