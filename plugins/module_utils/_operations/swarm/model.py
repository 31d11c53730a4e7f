# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The settings of the swarm, as GET /swarm returns them and POST /swarm/init and /swarm/update accept them."""

from __future__ import annotations

import re
import ssl
from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import urlsplit

from ..._base.core.errors import InvalidOption
from ..._base.core.item import Item
from ..._base.core.table import Json, Kind, Row, Table, Unfit, read
from ..._base.core.values import BOOLEAN, DURATION, INTEGER, LABELS, SUBNETS, labels

_CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", re.DOTALL)
ExternalCA = tuple[str, str, tuple[tuple[str, str], ...], str]
"""Protocol, URL, options, and the root certificate for which the CA signs (empty: the current root certificate of the swarm)."""
EXTERNAL_OPTIONS: dict[str, Any] = {
    "url": {"type": "str", "required": True},
    "protocol": {"type": "str", "choices": ["cfssl"], "default": "cfssl"},
    "options": {"type": "dict"},
    "ca_cert": {"type": "str"},
}


def certificate(value: Any) -> str:
    """Return one PEM certificate in the form that the Engine returns: without other text, in lines of 64 characters."""
    blocks = _CERTIFICATE.findall(str(value))
    if len(blocks) != 1:
        raise Unfit("one certificate in PEM format", "", f"{len(blocks)} certificates" if blocks else _excerpt(value))
    try:
        return ssl.DER_cert_to_PEM_cert(ssl.PEM_cert_to_DER_cert(blocks[0]))
    except ValueError:
        raise Unfit("one certificate in PEM format", "", _excerpt(value)) from None


def _excerpt(value: Any) -> str:
    """Return the start of an invalid value, such as the path of a file. A key is not shown."""
    text = str(value).strip()
    return "a key" if "KEY" in text else text[:40]


def _read_certificate(value: Any) -> str:
    """Return the certificate of an external CA. The Engine also stores text that is not a certificate."""
    try:
        return certificate(value)
    except Unfit:
        return str(value)


def put_signing_cert(document: Json, value: str) -> None:
    """Set the root certificate. The Engine accepts it in the spec, but returns it only in TLSInfo."""
    document.setdefault("Spec", {}).setdefault("CAConfig", {})["SigningCACert"] = value
    document["TLSInfo"] = {**(document.get("TLSInfo") or {}), "TrustRoot": value}


def parse_external(value: Any) -> tuple[ExternalCA, ...]:
    """Return the external CAs, in the order in which the managers use them."""
    return tuple(_external(entry, f"[{index}]") for index, entry in enumerate(value))


def _external(entry: Any, place: str) -> ExternalCA:
    if not isinstance(entry, Mapping):
        return (entry[0], entry[1], entry[2], entry[3])
    url = str(entry["url"])
    parts = urlsplit(url)
    if parts.scheme not in ("http", "https") or not parts.netloc:
        raise Unfit("a URL such as https://ca.example.org:8888/api/v1/cfssl/sign", f"{place}.url", url)
    try:
        root = certificate(entry["ca_cert"]) if entry.get("ca_cert") else ""
    except Unfit as error:
        raise Unfit(str(error), f"{place}.ca_cert", error.found) from None
    return (str(entry.get("protocol") or "cfssl"), url, tuple(sorted(labels(entry.get("options") or {}).items())), root)


def show_external(value: Sequence[ExternalCA]) -> list[dict[str, Any]]:
    """Return the external CAs as users write them."""
    shown = []
    for protocol, url, options, root in value:
        entry: dict[str, Any] = {"url": url, "protocol": protocol, "options": dict(options), "ca_cert": root}
        shown.append({name: part for name, part in entry.items() if part})
    return shown


def _read_external(value: Any) -> tuple[ExternalCA, ...]:
    return tuple(_read_external_ca(entry) for entry in value)


def _read_external_ca(entry: Mapping[str, Any]) -> ExternalCA:
    protocol = str(entry.get("Protocol") or "cfssl")
    options = tuple(sorted((entry.get("Options") or {}).items()))
    return protocol, str(entry.get("URL") or ""), options, _read_certificate(entry.get("CACert") or "")


def _write_external(value: Sequence[ExternalCA]) -> list[Json]:
    return [{"Protocol": protocol, "URL": url, "Options": dict(options), "CACert": root} for protocol, url, options, root in value]


CERTIFICATE = Kind("str", certificate, read=_read_certificate)

EXTERNAL_CAS = Kind("list", parse_external, show_external, _read_external, _write_external, elements="dict", options=EXTERNAL_OPTIONS)

SECOND = 10**9
DATA_PATH_PORTS = range(1024, 49152)
DEFAULT_SUBNET_SIZE = 24
DEFAULT_POOL_SIZE = 8
SUBNET_SIZE_MAX = 29
POSITIVE = (
    "snapshot_interval",
    "log_entries_for_slow_followers",
    "heartbeat_tick",
    "election_tick",
    "dispatcher_heartbeat_period",
    "node_cert_expiry",
)
"""Options for which the Engine ignores 0 (moby daemon/cluster/convert/swarm.go)."""

# Two fields of the spec (API 1.41 to 1.51) have no option: Name has a single valid value, and the Engine drops TaskDefaults
# (docs/contributing/engine-facts/swarm.md).
SWARM: Table = (
    Row("data_path_port", "DataPathPort", INTEGER, absent=4789, mutable=False),
    Row("default_addr_pool", "DefaultAddrPool", SUBNETS, absent=("10.0.0.0/8",), mutable=False),
    Row("subnet_size", "SubnetSize", INTEGER, absent=DEFAULT_SUBNET_SIZE, mutable=False),
    Row("labels", "Spec/Labels", LABELS, absent={}),
    Row("task_history_retention_limit", "Spec/Orchestration/TaskHistoryRetentionLimit", INTEGER, absent=5),
    Row("snapshot_interval", "Spec/Raft/SnapshotInterval", INTEGER, absent=10000),
    Row("keep_old_snapshots", "Spec/Raft/KeepOldSnapshots", INTEGER, absent=0),
    Row("log_entries_for_slow_followers", "Spec/Raft/LogEntriesForSlowFollowers", INTEGER, absent=500),
    Row("heartbeat_tick", "Spec/Raft/HeartbeatTick", INTEGER, absent=1),
    Row("election_tick", "Spec/Raft/ElectionTick", INTEGER, absent=10),
    Row("dispatcher_heartbeat_period", "Spec/Dispatcher/HeartbeatPeriod", DURATION, absent=5 * SECOND),
    Row("node_cert_expiry", "Spec/CAConfig/NodeCertExpiry", DURATION, absent=2160 * 3600 * SECOND),
    Row("external_cas", "Spec/CAConfig/ExternalCAs", EXTERNAL_CAS, absent=()),
    Row("signing_ca_cert", "TLSInfo/TrustRoot", CERTIFICATE, absent="", put=put_signing_cert),
    Row("autolock_managers", "Spec/EncryptionConfig/AutoLockManagers", BOOLEAN, absent=False),
)


def read_swarm(document: Mapping[str, Any]) -> Item:
    """Return the swarm from the answer of GET /swarm."""
    return Item(
        name="swarm",
        values=read(SWARM, document),
        id=str(document["ID"]),
        version=int(document["Version"]["Index"]),
        document={key: value for key, value in document.items() if key != "JoinTokens"},
    )


def check_swarm(values: Mapping[str, Any]) -> None:
    """Raise InvalidOption for values that the Engine refuses (moby daemon/cluster/swarm.go) or ignores."""
    for option in POSITIVE:
        if values.get(option) == 0:
            raise InvalidOption(option, "a value greater than 0", 0, "The Engine ignores 0")
    port = values.get("data_path_port")
    if port is not None and port not in DATA_PATH_PORTS:
        raise InvalidOption("data_path_port", f"a port from {DATA_PATH_PORTS.start} to {DATA_PATH_PORTS.stop - 1}", port)
    size = values.get("subnet_size")
    if size is not None and size > SUBNET_SIZE_MAX:
        raise InvalidOption("subnet_size", f"a prefix length of at most {SUBNET_SIZE_MAX}", size)
    if size is not None and size < DEFAULT_POOL_SIZE and not values.get("default_addr_pool"):
        raise InvalidOption("subnet_size", f"a prefix length of at least {DEFAULT_POOL_SIZE}, that of the default pool", size)
    for pool in values.get("default_addr_pool") or ():
        prefix = int(pool.rpartition("/")[2])
        if prefix > (size or DEFAULT_SUBNET_SIZE):
            raise InvalidOption(
                "default_addr_pool", f"a pool that can contain subnets of /{size or DEFAULT_SUBNET_SIZE} (subnet_size)", pool
            )
