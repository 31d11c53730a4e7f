# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes the spec of a service so that it moves between networks. Everything else in the spec stays the same."""

from __future__ import annotations

import copy
from collections.abc import Container, Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from ..._base.core.formats import read_json, write_json
from ..._base.core.item import JOURNAL
from ..._base.core.table import Json
from ..._networks.definitions.traits import networks_of
from ..._services.local_data.data_change import publishes_host_port
from ..._services.local_data.data_rule import must_stop_first
from ..._services.spec.local_data import written_data
from ..._services.spec.model import DEFAULT_UPDATE, is_job

SETTINGS_LABEL = JOURNAL + "update-config"
"""The label of a service that holds its own UpdateConfig until the end of the move."""
HOSTS_MARK = JOURNAL + "moved"
"""The alias of the entries that the move adds to a hosts file. The Engine keeps it in the spec, but does not write it to the file."""


@dataclass(frozen=True)
class ServiceMove:
    """One update of a service: it `joins` a network, it `leaves` one, or both. They are names, or "".

    `other` is the second network of the move. A service that joins copies its attachment to `other`, and it only leaves a network while
    it is on `other`. Its hosts file gets the addresses of the `known` services on the network `known_on`, in place of those of an earlier
    move. `restores_settings` gives the service its own update settings again. An update without any of these sends the unchanged spec,
    so that Docker retries an update that it has paused.
    """

    service: str
    id: str
    joins: str = ""
    other: str = ""
    leaves: str = ""
    known: frozenset[str] = frozenset()
    known_on: str = ""
    restores_settings: bool = False
    keeps_order: bool = False
    """Whether a new task needs the address or the room of an old one."""

    @property
    def switches(self) -> bool:
        return bool(self.joins and self.leaves)

    def __str__(self) -> str:
        return f"POST /services/{self.id}/update"


def service_addresses(services: Iterable[Mapping[str, Any]], network: str, known: Container[str]) -> list[tuple[str, str]]:
    """Return the (name, address) of each name and alias of the `known` services on a network, given by its ID."""
    found = []
    for service in services:
        spec = service["Spec"]
        addresses = [vip["Addr"] for vip in _virtual_ips(service) if vip["NetworkID"] == network and vip.get("Addr")]
        attachment = next((entry for entry in networks_of(spec) if entry["Target"] == network), None)
        if attachment and addresses and spec["Name"] in known:
            address = addresses[0].partition("/")[0]
            names = [spec["Name"], *(attachment.get("Aliases") or ())]
            found += [(name, address) for name in names]
    return found


def _virtual_ips(service: Mapping[str, Any]) -> Iterable[Mapping[str, str]]:
    return (service.get("Endpoint") or {}).get("VirtualIPs") or ()


def names_in_hosts(spec: Mapping[str, Any]) -> frozenset[str]:
    """Return the names that the move added to the hosts file of a service."""
    return frozenset(entry.split()[1] for entry in _hosts(spec) if _added_by_move(entry))


def _hosts(spec: Mapping[str, Any]) -> list[str]:
    return list(((spec.get("TaskTemplate") or {}).get("ContainerSpec") or {}).get("Hosts") or ())


def _added_by_move(entry: str) -> bool:
    return entry.split()[2:] == [HOSTS_MARK]


def update_settings_for_move(spec: Mapping[str, Any], keeps_order: bool) -> Json | None:
    """Return the UpdateConfig during the move: start-first, and no further tasks after a failure.

    None if the service's own one is suitable.

    A service for which `stops_first` is true keeps its order, unless the rule for data refuses it.
    """
    if is_job({"Spec": spec}):
        return None
    own: Mapping[str, Any] | None = spec.get("UpdateConfig")
    settings: Json = dict(DEFAULT_UPDATE if own is None else own)
    if must_stop_first(spec):
        settings["Order"] = "stop-first"
    elif not stops_first(spec, keeps_order):
        settings["Order"] = "start-first"
    if settings.get("FailureAction") == "continue":
        settings["FailureAction"] = "pause"
    # in an UpdateConfig that exists, a missing parallelism is 0
    defaults = {**DEFAULT_UPDATE, "Parallelism": 0}
    in_effect = dict(DEFAULT_UPDATE) if own is None else {**defaults, **own}
    if {**defaults, **settings} == in_effect:
        return None
    return settings


def stops_first(spec: Mapping[str, Any], keeps_order: bool) -> bool:
    """Return whether an old task must stop before the new one starts: both would need one address, one place or the same data."""
    return keeps_order or publishes_host_port(spec) or bool(exclusive_data(spec))


def exclusive_data(spec: Mapping[str, Any]) -> str:
    """Return the mounts that two tasks must not write to at once, as text.

    Only the user knows that a program allows it, and sets start-first.
    """
    allowed = (spec.get("UpdateConfig") or {}).get("Order") == "start-first" and not must_stop_first(spec)
    return "" if allowed else ", ".join(map(str, written_data(spec)))


def has_saved_settings(spec: Mapping[str, Any]) -> bool:
    """Return whether the label of a service holds its own update settings."""
    return SETTINGS_LABEL in (spec.get("Labels") or {})


def saved_order(spec: Mapping[str, Any]) -> str:
    """Return the service's own update order while its label holds it, and "" otherwise."""
    if not has_saved_settings(spec):
        return ""
    restored: Json = copy.deepcopy(dict(spec))
    _restore_settings(restored)
    return str((restored.get("UpdateConfig") or {}).get("Order") or "stop-first")


def is_possible(document: Mapping[str, Any], move: ServiceMove, ids: Mapping[str, str]) -> bool:
    """Return whether a move still fits the networks of the service. `ids` has the IDs of networks by name.

    A rollback can remove the service from a network. If the service then left the other one, it could no longer reach any other service.
    """
    targets = {str(attachment["Target"]) for attachment in networks_of(document["Spec"])}
    names = [name for name in (move.joins, move.leaves, move.other) if name]
    return all(name in ids for name in names) and (not move.other or ids[move.other] in targets)


def moved_spec(document: Mapping[str, Any], move: ServiceMove, ids: Mapping[str, str], hosts: Iterable[tuple[str, str]]) -> Json:
    """Return the new spec of a service. `ids` has the IDs of networks by name, `hosts` the (name, address) for `move.known`."""
    spec: Json = copy.deepcopy(dict(document["Spec"]))
    if move.restores_settings:
        _restore_settings(spec)
    if not (move.joins or move.leaves):
        return spec
    networks = networks_of(spec)
    spec.pop("Networks", None)
    spec["TaskTemplate"]["Networks"] = networks
    if move.joins and not any(attachment["Target"] == ids[move.joins] for attachment in networks):
        index = next(index for index, attachment in enumerate(networks) if attachment["Target"] == ids[move.other])
        networks.insert(index + 1, {**networks[index], "Target": ids[move.joins]})
    if move.leaves:
        networks[:] = [attachment for attachment in networks if attachment["Target"] != ids[move.leaves]]
    _write_hosts(spec, hosts)
    _save_settings(spec, move.keeps_order)
    return spec


def _write_hosts(spec: Json, added: Iterable[tuple[str, str]]) -> None:
    """Replace the entries of the move in the hosts file. Names with an entry of the user are not added."""
    own = [entry for entry in _hosts(spec) if not _added_by_move(entry)]
    own_names = {entry.split()[1] for entry in own if len(entry.split()) > 1}
    hosts = own + [f"{address} {name} {HOSTS_MARK}" for name, address in added if name not in own_names]
    if hosts:
        spec["TaskTemplate"]["ContainerSpec"]["Hosts"] = hosts
    elif _hosts(spec):
        del spec["TaskTemplate"]["ContainerSpec"]["Hosts"]


def _save_settings(spec: Json, keeps_order: bool) -> None:
    settings = update_settings_for_move(spec, keeps_order)
    if settings is not None:
        spec.setdefault("Labels", {}).setdefault(SETTINGS_LABEL, write_json("update-config", spec.get("UpdateConfig") or {}))
        spec["UpdateConfig"] = settings


def _restore_settings(spec: Json) -> None:
    try:
        own = read_json("update-config", spec["Labels"].pop(SETTINGS_LABEL), f"service {spec.get('Name')}, label {SETTINGS_LABEL}")
    except ValueError:
        # another client has changed the label: the service keeps its current settings
        return
    if not own:
        spec.pop("UpdateConfig", None)
    else:
        spec["UpdateConfig"] = own
