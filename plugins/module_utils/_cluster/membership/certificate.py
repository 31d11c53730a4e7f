# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The certificate that identifies a node in its swarm.

Its common name is the ID of the node, its organizational unit the role, and its organization the ID of the swarm (swarmkit
ca/certificates.go). It is readable even if the Engine shows no IDs: on workers, on locked managers, and after the certificate expired.
"""

from __future__ import annotations

import binascii
import ssl
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timezone
from typing import Any

from ..._base.core.docker_names import NODE_CERTIFICATE

FILE = f"swarm/{NODE_CERTIFICATE}"
"""The path of the certificate in the Engine's folder (DockerRootDir of GET /info)."""
BACKDATED = 3600.0
"""A certificate is valid from so many seconds before its creation, since clocks can differ (swarmkit ca/certificates.go, CertBackdate)."""

_SEQUENCE, _CONTEXT_0, _UTC_TIME = 0x30, 0xA0, 0x17
_COMMON_NAME, _ORGANIZATION, _UNIT = b"\x55\x04\x03", b"\x55\x04\x0a", b"\x55\x04\x0b"
_EXTENSIONS, _DNS_NAME, _ALTERNATIVE_NAMES = 0xA3, 0x82, b"\x55\x1d\x11"
_VALIDITY, _SUBJECT = 3, 4
_END = "-----END CERTIFICATE-----"


@dataclass(frozen=True)
class Certificate:
    """The identity of a node. Times are in seconds since 1970."""

    node_id: str
    role: str
    swarm_id: str
    not_before: float
    not_after: float


def read_certificate(pem: str) -> Certificate | None:
    """Return the first certificate of a PEM file, which is the one of the node. None if it is not a certificate of a swarm."""
    first, end, _others = pem.strip().partition(_END)
    try:
        return _certificate(ssl.PEM_cert_to_DER_cert(first + end))
    except (ValueError, IndexError, KeyError, binascii.Error):
        return None


def show_certificate(certificate: Certificate) -> dict[str, Any]:
    """Return the certificate as a return value of a module."""
    return dict(vars(certificate))


def validity(der: bytes) -> tuple[float, float]:
    """Return from when and until when any certificate is valid. Raises ValueError or IndexError."""
    _tag, period = _fields(der)[_VALIDITY]
    not_before, not_after = (_time(tag, value) for tag, value in _elements(period))
    return not_before, not_after


def dns_names(pem: str) -> list[str]:
    """Return the DNS names for which any certificate is valid (RFC 5280 4.2.1.6). A broken one has none."""
    with suppress(ValueError, IndexError, StopIteration):
        extensions = _only_element(dict(_fields(ssl.PEM_cert_to_DER_cert(pem))).get(_EXTENSIONS, b""), _SEQUENCE)
        for _tag, extension in _elements(extensions):
            (_oid, name), *_critical, (_octets, value) = _elements(extension)
            if name == _ALTERNATIVE_NAMES:
                return [text.decode().lower() for tag, text in _elements(_only_element(value, _SEQUENCE)) if tag == _DNS_NAME]
    return []


def _fields(der: bytes) -> list[tuple[int, bytes]]:
    """Return the fields of RFC 5280 4.1 after the version: serial number, signature algorithm, issuer, validity, subject."""
    fields = list(_elements(_only_element(_only_element(der, _SEQUENCE), _SEQUENCE)))
    return fields[1:] if fields[0][0] == _CONTEXT_0 else fields


def _certificate(der: bytes) -> Certificate:
    not_before, not_after = validity(der)
    _tag, names = _fields(der)[_SUBJECT]
    subject = dict(_attribute(relative) for _set, relative in _elements(names))
    return Certificate(
        node_id=subject[_COMMON_NAME],
        role=subject[_UNIT].replace("swarm-", ""),
        swarm_id=subject[_ORGANIZATION],
        not_before=not_before,
        not_after=not_after,
    )


def _only_element(der: bytes, tag: int) -> bytes:
    found, value = next(_elements(der))
    if found != tag:
        raise ValueError(f"the DER tag is {found}, not {tag}")
    return value


def _elements(der: bytes) -> Iterator[tuple[int, bytes]]:
    """Yield the elements of a DER value, each with its tag (X.690 8.1)."""
    position = 0
    while position < len(der):
        tag, length = der[position], der[position + 1]
        position += 2
        if length & 0x80:
            width = length & 0x7F
            length = int.from_bytes(der[position : position + width], "big")
            position += width
        yield tag, der[position : position + length]
        position += length


def _attribute(relative: bytes) -> tuple[bytes, str]:
    (_oid, name), (_string, value) = _elements(_only_element(relative, _SEQUENCE))
    return name, value.decode()


def _time(tag: int, value: bytes) -> float:
    form = "%y%m%d%H%M%SZ" if tag == _UTC_TIME else "%Y%m%d%H%M%SZ"
    return datetime.strptime(value.decode(), form).replace(tzinfo=timezone.utc).timestamp()
