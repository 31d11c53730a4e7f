# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of a network, as in POST /networks/create and GET /networks. Docker cannot change them on an existing network."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ..._base.core.docker_names import VNI_OPTION, network_vnis
from ..._base.core.item import Item, of_ours, of_users
from ..._base.core.table import Difference, Json, Kind, Row, Table, Unfit, differences, read
from ..._base.core.values import BOOLEAN, INTEGER, LABELS, TEXT, WORDS, choice, labels, subnet
from .access import ACCESS
from .pools import DefaultPools
from .subnets import POOLS

MTU_OPTION = "com.docker.network.driver.mtu"

ENCRYPTED_OPTION = "encrypted"
MANAGED_OPTIONS: Mapping[str, str] = {
    ENCRYPTED_OPTION: "encrypted",
    MTU_OPTION: "mtu",
    VNI_OPTION: "vnis",
    "com.docker.network.enable_ipv4": "enable_ipv4",
    "com.docker.network.enable_ipv6": "enable_ipv6",
}
"""Driver options that are separate options of the module. The Engine adds some of them automatically, the last two since 28.0."""
IPAM_SERIAL = "com.docker.network.ipam.serial"
"""Docker adds this option if other IPAM options are set (seen with Engine 20.10)."""

NODE_LOCAL = ("bridge", "macvlan", "ipvlan")
"""Drivers for one host. For a swarm-wide network with such a driver, each node creates its own network with the same name."""

BUILT_IN = {
    "driver": (*NODE_LOCAL, "overlay", "host", "null", "internal", "l2bridge", "l2tunnel", "nat", "transparent"),
    "ipam_driver": ("default", "null", "windows"),
}
"""The drivers of Linux and Windows, by option. All others are plugins."""

DEFAULT_MTU = 1500
VXLAN_OVERHEAD = 50
ESP_OVERHEAD = 26
LAST_VNI = 2**24 - 1

SHORT_ID = 12
TASK_LABEL = "com.docker.swarm.task.id"
TRUE = ("true", "yes", "on", "y", "t", "1", "1.0")
"""What Ansible converts to true for an option of the type bool."""


def _get_encrypted(document: Mapping[str, Any]) -> bool:
    """Return whether the option is present. The driver checks no more: encrypted=false encrypts, too (moby overlay/ov_network.go)."""
    return ENCRYPTED_OPTION in (document.get("Options") or {})


def is_encrypted(options: Mapping[str, Any]) -> bool:
    """Return whether the options of a network ask for encryption. They can be as the user wrote them: "false" is false, as in a module.

    The modules refuse the driver option `encrypted`. It counts with any value, as it does for Docker.
    """
    driver_opts = options.get("driver_opts")
    return str(options.get("encrypted")).strip().lower() in TRUE or (isinstance(driver_opts, Mapping) and ENCRYPTED_OPTION in driver_opts)


def _put_encrypted(document: Json, value: bool) -> None:
    options = document.setdefault("Options", {})
    options.pop(ENCRYPTED_OPTION, None)
    if value:
        options[ENCRYPTED_OPTION] = ""


def container_mtu(underlay: int, encrypted: bool) -> int:
    """Return the MTU of containers on an overlay network, from the MTU between the nodes (moby overlay/encryption.go maxMTU)."""
    mtu = underlay - VXLAN_OVERHEAD
    return (mtu - ESP_OVERHEAD) // 4 * 4 if encrypted else mtu


def underlay_mtu(container: int, encrypted: bool) -> int:
    """Return the MTU between the nodes for this MTU of the containers. The option of the overlay driver has this value."""
    return container + VXLAN_OVERHEAD + (ESP_OVERHEAD if encrypted else 0)


def _driver(document: Mapping[str, Any]) -> str:
    """Return the driver. It is empty before Docker allocates a swarm-wide network, which is an overlay network then."""
    default = "null" if document.get("ConfigOnly") else "overlay"
    return document.get("Driver") or default


def _overlay(document: Mapping[str, Any]) -> bool:
    return _driver(document) == "overlay"


def _get_mtu(document: Mapping[str, Any]) -> int | None:
    """Return the MTU of the containers. None if the parent interface or an unknown driver defines it."""
    text = str((document.get("Options") or {}).get(MTU_OPTION) or "")
    # Docker accepts any text, and the driver uses its default if the text is not a number
    if not text.isdigit() and _driver(document) not in ("overlay", "bridge"):
        return None
    option = int(text) if text.isdigit() else DEFAULT_MTU
    return container_mtu(option, _get_encrypted(document)) if _overlay(document) else option


def _put_mtu(document: Json, value: int) -> None:
    option = underlay_mtu(value, _get_encrypted(document)) if _overlay(document) else value
    document.setdefault("Options", {})[MTU_OPTION] = str(option)


def _get_driver_opts(document: Mapping[str, Any]) -> dict[str, str]:
    return {name: value for name, value in (document.get("Options") or {}).items() if name not in MANAGED_OPTIONS}


def _put_driver_opts(document: Json, value: Mapping[str, str]) -> None:
    kept = {name: option for name, option in (document.get("Options") or {}).items() if name in MANAGED_OPTIONS}
    document["Options"] = {**kept, **value}


def _driver_opts(value: Any) -> dict[str, str]:
    options = labels(value)
    for option, own in MANAGED_OPTIONS.items():
        if option in options:
            raise Unfit(f"the option {own} of the network instead", f"[{option}]", options[option])
    return options


DRIVER_OPTS = Kind("dict", _driver_opts, dict)


def _user_labels(document: Mapping[str, Any]) -> dict[str, str]:
    return of_users(document.get("Labels") or {})


def _put_labels(document: Json, value: Mapping[str, str]) -> None:
    document["Labels"] = {**value, **of_ours(document.get("Labels") or {})}


def _vnis(value: Any) -> tuple[int, ...]:
    numbers: list[int] = []
    for index, entry in enumerate(value):
        number = int(entry) if str(entry).isdigit() else 0
        if not 1 <= number <= LAST_VNI:
            raise Unfit(f"a VNI from 1 to {LAST_VNI}", f"[{index}]", entry)
        if number in numbers:
            raise Unfit("a different VNI for each subnet", f"[{index}]", entry)
        numbers.append(number)
    return tuple(numbers)


VNIS = Kind("list", _vnis, list, elements="int")


def _put_vnis(document: Json, value: Sequence[int]) -> None:
    document.setdefault("Options", {})[VNI_OPTION] = ",".join(map(str, value))


def _put_scope(document: Json, value: str) -> None:
    """Set the scope. The Engine refuses one for a config-only network, which is always local (moby libnetwork validateConfiguration)."""
    if not document.get("ConfigOnly"):
        document["Scope"] = value


def _get_ipam_opts(document: Mapping[str, Any]) -> dict[str, str]:
    options = (document.get("IPAM") or {}).get("Options") or {}
    return {name: value for name, value in options.items() if name != IPAM_SERIAL}


def _ipam_opts(value: Any) -> dict[str, str]:
    options = labels(value)
    if IPAM_SERIAL in options:
        raise Unfit("other options only: Docker sets this one", f"[{IPAM_SERIAL}]", options[IPAM_SERIAL])
    return options


IPAM_OPTS = Kind("dict", _ipam_opts, dict, labels)


def _get_ipam_driver(document: Mapping[str, Any]) -> str:
    """Return the IPAM driver. The Engine shows none before the allocation, and never for swarm-wide networks with a driver for one host."""
    return (document.get("IPAM") or {}).get("Driver") or "default"


NETWORK: Table = (
    Row("driver", "Driver", TEXT, mutable=False, get=_driver),
    Row("config_only", "ConfigOnly", BOOLEAN, absent=False, mutable=False, quiet=True),
    Row("config_from", "ConfigFrom/Network", TEXT, absent="", mutable=False),
    Row("scope", "Scope", choice("swarm", "local"), absent="local", mutable=False, put=_put_scope),
    Row("subnets", "IPAM/Config", POOLS, absent=(), mutable=False),
    Row("ipam_driver", "IPAM/Driver", TEXT, absent="default", mutable=False, quiet=True, get=_get_ipam_driver),
    Row("ipam_opts", "IPAM/Options", IPAM_OPTS, absent={}, mutable=False, get=_get_ipam_opts),
    Row("enable_ipv4", "EnableIPv4", BOOLEAN, absent=True, mutable=False, since=(1, 48), quiet=True),
    Row("enable_ipv6", "EnableIPv6", BOOLEAN, absent=False, mutable=False, quiet=True),
    Row("attachable", "Attachable", BOOLEAN, absent=False, mutable=False),
    Row("internal", "Internal", BOOLEAN, absent=False, mutable=False),
    Row("encrypted", "Options/encrypted", BOOLEAN, mutable=False, get=_get_encrypted, put=_put_encrypted),
    Row("mtu", "Options/" + MTU_OPTION, INTEGER, mutable=False, get=_get_mtu, put=_put_mtu),
    Row("vnis", "Options/" + VNI_OPTION, VNIS, absent=(), mutable=False, get=network_vnis, put=_put_vnis),
    Row("driver_opts", "Options", DRIVER_OPTS, mutable=False, get=_get_driver_opts, put=_put_driver_opts),
    Row("labels", "Labels", LABELS, mutable=False, get=_user_labels, put=_put_labels),
)

POLICY: Table = (
    Row("replace", "", choice("never", "unused", "rolling")),
    Row("replace_order", "", WORDS),
    Row("parallel_subnet", "", Kind("str", subnet)),
    *ACCESS,
)
"""How to recreate a network, and who may use it. The Engine does not have these options, so they are neither compared nor sent."""


@dataclass(frozen=True)
class Networks:
    """The networks that the Engine of a host lists.

    `users` has the names of the services (or, for local networks, of the containers: `user_kind`) that use a network, by its ID.
    `containers` has the standalone containers on each network of a swarm ("db on node2"), by its ID. `default_pools` are those of the
    swarm. `windows_nodes` is only read if a VNI is too low for Windows. `interfaces` are those of the host, None if they cannot be read.
    `former` has the networks that this run recreates, by name, as it found them. `engine_major` is the major version of the Engine,
    0 if it is not known.
    """

    items: tuple[Item, ...] = ()
    users: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    user_kind: str = "service"
    containers: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    default_pools: DefaultPools | None = None
    windows_nodes: tuple[str, ...] = ()
    interfaces: frozenset[str] | None = None
    former: Mapping[str, Item] = field(default_factory=dict)
    engine_major: int = 0


@dataclass(frozen=True)
class OtherTasks:
    """What the other tasks of a role or of `site` do with the networks. A user's own task has none."""

    frees: bool = False
    """Later tasks can remove services and containers. A network in use waits for them."""
    removes_configs: bool = False
    """A later task removes the config-only networks."""
    is_last: bool = False
    """This task removes what has waited. The entries that are present were in an earlier one."""
    removed_containers: Sequence[str] = ()
    """The IDs of the standalone containers that the run removes."""
    removed_networks: Sequence[str] = ()
    """The networks of the swarm that the run removes. A node lists them until their last task there has ended."""
    removes_unlisted: bool = False
    """The run removes all networks of the swarm whose config-only network it removes."""
    absent_configs: Sequence[str] = ()
    """The config-only networks that the run removes from this manager."""
    stops_services: bool = False
    """A manager stops the services of a config-only network that is replaced."""


@dataclass(frozen=True)
class RequestedNetworks:
    """The networks in the options of the module. All have the same scope: "swarm", or "local" for those of this host.

    `exclusive` removes all other networks of this scope that this collection created. `planned_services` has the services that a later
    task of the run changes, with the names of their networks after that.
    """

    items: tuple[Item, ...]
    exclusive: bool = False
    scope: str = "swarm"
    planned_services: Mapping[str, frozenset[str]] = field(default_factory=dict)
    declared: frozenset[str] = frozenset()
    """The networks of an earlier task of `site`, which `exclusive` keeps."""
    other_tasks: OtherTasks = OtherTasks()


def requested_driver(item: Item) -> str:
    """Return the requested driver, or the default of the scope."""
    return str(item.values.get("driver") or ("bridge" if item.values.get("scope") == "local" else "overlay"))


def read_network(document: Mapping[str, Any]) -> Item:
    """Return a network from an entry of GET /networks."""
    return Item(name=str(document["Name"]), values=read(NETWORK, document), id=str(document["Id"]), document=document)


def hides_subnets(document: Mapping[str, Any]) -> bool:
    """Return whether this is a config-only network whose subnets are not known, because the Engine does not show them."""
    return bool(document.get("ConfigOnly")) and "Id" in document and document["IPAM"].get("Config") is None


def subnets_of(item: Item) -> tuple[str, ...]:
    """Return the subnets of a network in CIDR notation."""
    return tuple(pool.subnet for pool in item.values.get("subnets") or ())


def parent_of(item: Item) -> str:
    """Return the parent interface of a macvlan or ipvlan network, or ""."""
    return str((item.values.get("driver_opts") or {}).get("parent") or "")


def shared_vnis(one: Item, other: Item) -> list[int]:
    """Return the VNIs that both networks have. Docker allocates each VNI only once."""
    return [vni for vni in one.values.get("vnis") or () if vni in (other.values.get("vnis") or ())]


def align_vnis(requested: Item, existing: Item) -> Item:
    """Return the requested network with its VNIs in the order of the existing subnets. The order of the VNIs is that of the subnets."""
    subnets, vnis = subnets_of(requested), requested.values.get("vnis") or ()
    if len(subnets) != len(vnis) or set(subnets) != set(subnets_of(existing)):
        return requested
    by_subnet = dict(zip(subnets, vnis))
    return replace(requested, values={**requested.values, "vnis": tuple(by_subnet[own] for own in subnets_of(existing))})


def changes_of(requested: Item, existing: Item) -> tuple[Difference, ...]:
    """Return how an existing network differs from the requested one."""
    values = dict(align_vnis(requested, existing).values)
    if hides_subnets(existing.document):
        values.pop("subnets", None)
    # for a network of the swarm, the Engine shows the options that the plugin has returned
    if "driver_opts" in values and existing.values["scope"] == "swarm" and existing.values["driver"] not in BUILT_IN["driver"]:
        values["driver_opts"] = {**existing.values["driver_opts"], **values["driver_opts"]}
    return differences(NETWORK, values, existing.values)


def is_allocated(item: Item) -> bool:
    """Return whether an overlay network has its subnet. Docker allocates it after the answer 201, and IPAM.Config is empty until then."""
    return item.values["driver"] != "overlay" or bool(item.values["subnets"])
