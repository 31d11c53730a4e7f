# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manifest of an archive: which swarm and which manager it comes from."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, fields
from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.core.formats import read_json, readable
from ..._base.core.item import Item
from ..._base.old_formats.archives import upgraded_manifest
from ..membership.model import Membership
from ..nodes.model import hostname, manager


@dataclass(frozen=True)
class ArchivedNode:
    """A node of the swarm at the time of the backup."""

    id: str
    hostname: str
    role: str
    address: str


@dataclass(frozen=True)
class Manifest:
    """The description of an archive, without secrets. `created` is the time in UTC (ISO 8601).

    With `autolock`, the Raft log and the key in the archive are encrypted with the unlock key, which is not in the archive.
    In the archive, the node can be drained for the backup. `availability` is then the one that it had before.
    `services` and `secrets` are names. They are None in the archives of versions before 3.0.0.
    """

    cluster_id: str
    node_id: str
    hostname: str
    node_addr: str
    engine_version: str
    autolock: bool
    created: str
    nodes: tuple[ArchivedNode, ...] = ()
    availability: str = ""
    services: Sequence[str] | None = None
    secrets: Sequence[str] | None = None


@dataclass(frozen=True)
class Restored:
    """The record of a restore: the checksum of the archive from which a state folder comes, and its time and its host."""

    checksum: str = ""
    created: str = ""
    hostname: str = ""


def describe_state(membership: Membership, swarm: Item, nodes: Sequence[Item], created: str, availability: str = "") -> Manifest:
    """Return the manifest for the state of this manager."""
    return Manifest(
        cluster_id=membership.cluster_id,
        node_id=membership.node_id,
        hostname=membership.hostname,
        node_addr=membership.node_addr,
        engine_version=membership.engine_version,
        autolock=bool(swarm.values["autolock_managers"]),
        created=created,
        nodes=tuple(_member(node) for node in nodes),
        availability=availability,
    )


def _member(node: Item) -> ArchivedNode:
    document = node.document
    # the Status of a manager can have 0.0.0.0, its ManagerStatus has the address for other managers
    raft = str((document.get("ManagerStatus") or {}).get("Addr") or "").rpartition(":")[0]
    address = raft or str((document.get("Status") or {}).get("Addr") or "")
    return ArchivedNode(node.id, hostname(node), "manager" if manager(node) else str(node.values["role"]), address)


def show_manifest(manifest: Manifest) -> dict[str, Any]:
    """Return the manifest as JSON."""
    known = {key: value for key, value in asdict(manifest).items() if value is not None}
    return {**known, "nodes": [asdict(node) for node in manifest.nodes]}


def read_manifest(document: Any, path: str) -> Manifest:
    """Return the manifest from the JSON in the archive at `path`, of this or an earlier version. Raises SwarmError."""
    try:
        values = _known(Manifest, upgraded_manifest(readable("backup", document, path)))
        values["nodes"] = tuple(ArchivedNode(**_known(ArchivedNode, node)) for node in values["nodes"])
        return Manifest(**values)
    except (TypeError, KeyError, AttributeError):
        raise SwarmError(f"{path}: its manifest is not valid. Use an archive that meshwork.swarm.backup has created.") from None


def read_restored(text: str, path: str) -> Restored:
    """Parse the record of a restore. A damaged one says nothing. Raises SwarmError for a newer format."""
    try:
        return Restored(**_known(Restored, read_json("restore", text, path)))
    except (ValueError, KeyError):
        return Restored()


def _known(kind: type, document: Mapping[str, Any]) -> dict[str, Any]:
    return {field.name: document[field.name] for field in fields(kind)}


@dataclass(frozen=True)
class OnDisk:
    """The swarm state in the folder of the Engine. `key_locked` is true if the key of the node is encrypted with the unlock key."""

    folder: str = ""
    raft: bool = False
    key_locked: bool = False
