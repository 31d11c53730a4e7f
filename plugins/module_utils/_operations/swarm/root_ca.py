# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The root CA of the swarm, which signs the certificates of the nodes: its options and its rotation."""

from __future__ import annotations

import base64
import hashlib
import re
import ssl
from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._cluster.nodes.model import is_stale, node_name, ready
from ..._cluster.nodes.stale import removal_advice

_KEY = re.compile(r"-----BEGIN ((?:EC |RSA )?PRIVATE KEY)-----.+?-----END \1-----", re.DOTALL)


def fingerprint(pem: str) -> str:
    """Return the first half of the fingerprint that `openssl x509 -fingerprint -sha256` shows."""
    try:
        digest = hashlib.sha256(ssl.PEM_cert_to_DER_cert(pem)).hexdigest().upper()
    except ValueError:
        return "unknown"
    return ":".join(digest[at : at + 2] for at in range(0, 32, 2))


def check_key(key: str) -> None:
    """Raise SwarmError if this is not a private key that the Engine can use. The message does not contain the value."""
    if not _KEY.search(key):
        raise SwarmError(
            "signing_ca_key: the value (not shown here) is not a private key in PEM format. Set the content of the key file, without a "
            "passphrase."
        )


OPTION = "signing_ca_cert"
IMPACT = "every node gets a new certificate, and the join tokens change"


def rotates_to_requested(values: Mapping[str, Any], swarm: Item) -> bool:
    """Return whether a rotation in progress leads to the requested root certificate.

    During the rotation, GET /swarm returns the old certificate, and the subject and public key of the new one. The DER form of a
    certificate contains both of them unchanged.
    """
    if OPTION not in values or not _rotating(swarm):
        return False
    info = swarm.document.get("TLSInfo") or {}
    parts = [base64.b64decode(info.get(part) or "") for part in ("CertIssuerSubject", "CertIssuerPublicKey")]
    content = ssl.PEM_cert_to_DER_cert(values[OPTION])
    return all(part and part in content for part in parts)


def with_fingerprints(value: Any) -> Any:
    """Return the value with fingerprints in place of certificates, which are too long for a message."""
    if isinstance(value, list):
        return [with_fingerprints(part) for part in value]
    if isinstance(value, dict):
        return {name: with_fingerprints(part) for name, part in value.items()}
    return f"certificate {fingerprint(value)}" if str(value).startswith("-----BEGIN") else value


def describe_rotation(requested: str, found: str) -> str:
    """Return the change of the root certificate, for the description of a step."""
    if not found:
        return f"set the root certificate {fingerprint(requested)} (SHA-256)"
    return f"replace the root certificate {fingerprint(found)} with {fingerprint(requested)} (SHA-256)"


def signer_problems(requested: str, key: str | None, external: Sequence[Sequence[Any]]) -> list[Problem]:
    """Return a problem if neither the managers nor an external CA have the key of a new root certificate."""
    if key or any(root == requested for _protocol, _url, _options, root in external):
        return []
    reason = f"the new signing_ca_cert {fingerprint(requested)} has no key, so no certificates could be signed"
    return [
        Problem(
            "swarm", reason, "Set its key in signing_ca_key, or add an external CA to external_cas that has this certificate as ca_cert"
        )
    ]


def rotation_problems(values: Mapping[str, Any], rotate: Sequence[str]) -> list[Problem]:
    """Return a problem if the swarm must create a root certificate, and another one is requested."""
    if "ca" not in rotate or OPTION not in values:
        return []
    reason = "rotate: [ca] creates a new root certificate, but signing_ca_cert requests a specific one"
    fix = "To use your own certificate, change signing_ca_cert and its key. To let the swarm create one, remove signing_ca_cert"
    return [Problem("swarm", reason, fix)]


def stale_node_problems(nodes: Sequence[Item]) -> list[Problem]:
    """Return a problem for each node that would keep a new rotation from ending."""
    reason = "it is down, and Docker cannot complete a rotation of the root CA without it"
    return [Problem(node_name(node), reason, removal_advice(node.id)) for node in nodes if is_stale(node)]


def pending_nodes(swarm: Item, nodes: Sequence[Item], also_down: bool) -> list[str]:
    """Return what a rotation still waits for, one message each. Nodes that are not ready are included only with `also_down`."""
    pending = [f"{node_name(node)} has no certificate from the new root CA yet" for node in _outdated(swarm, nodes) if ready(node)]
    if not _rotating(swarm):
        return pending
    down = blocking_nodes(swarm, nodes)
    if also_down:
        pending += down
    if pending or down:
        return pending
    return ["the rotation of the root CA is not complete yet"]


def blocking_nodes(swarm: Item, nodes: Sequence[Item]) -> list[str]:
    """Return a message for each node that prevents the end of a rotation, because it is not ready."""
    if not _rotating(swarm):
        return []
    return [
        f"{node_name(node)} is {_state(node)}, so Docker cannot complete the rotation of the root CA. Start this node, or remove it "
        "from the swarm"
        for node in _outdated(swarm, nodes)
        if not ready(node)
    ]


def _rotating(swarm: Item) -> bool:
    return bool(swarm.document.get("RootRotationInProgress"))


def _outdated(swarm: Item, nodes: Sequence[Item]) -> list[Item]:
    """Return the nodes without a new certificate. After the rotation, those that do not trust the new root certificate yet."""
    root = swarm.document.get("TLSInfo") or {}
    parts = ("CertIssuerSubject", "CertIssuerPublicKey") if _rotating(swarm) else ("TrustRoot",)
    return [node for node in nodes if any(_tls_info(node).get(part) != root.get(part) for part in parts)]


def _tls_info(node: Item) -> Mapping[str, Any]:
    return (node.document.get("Description") or {}).get("TLSInfo") or {}


def _state(node: Item) -> str:
    return str((node.document.get("Status") or {}).get("State") or "unknown")
