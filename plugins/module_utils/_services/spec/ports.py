# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The published ports of a service, and its networks."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from ..._base.core.item import Item
from ..._base.core.records import Records
from ..._base.core.table import Json, Kind, Row, Unfit
from ..._base.core.values import LABELS, NAMES, TEXT, WORDS


class Port(NamedTuple):
    """A published port. `published` is 0 if the swarm chooses the port. `name` is a field of the Engine that no tool shows."""

    target: int
    published: int
    protocol: str
    mode: str
    name: str = ""


PORT_OPTIONS: dict[str, Any] = {
    "target_port": {"type": "str", "required": True},
    "published_port": {"type": "str"},
    "protocol": {"type": "str", "choices": ["tcp", "udp", "sctp"], "default": "tcp"},
    "mode": {"type": "str", "choices": ["ingress", "host"], "default": "ingress"},
    "name": {"type": "str"},
}
PORTS = range(1, 65536)


def parse_ports(value: Any) -> tuple[Port, ...]:
    """Parse published ports, and sort them, since their order has no meaning. A range such as "8000-8005" becomes single ports."""
    found: list[Port] = []
    for index, entry in enumerate(value):
        found += [entry] if isinstance(entry, Port) else _parse_entry(entry, f"[{index}]")
    return tuple(sorted(found))


def _parse_entry(entry: Mapping[str, Any], place: str) -> list[Port]:
    targets = _range(entry["target_port"], f"{place}.target_port")
    published = _range(entry.get("published_port") or 0, f"{place}.published_port")
    if published and len(targets) == 1:
        targets *= len(published)
    if published and len(targets) != len(published):
        raise Unfit(f"a range as long as target_port, {entry['target_port']}", f"{place}.published_port", entry["published_port"])
    rest = (str(entry.get("protocol") or "tcp"), str(entry.get("mode") or "ingress"), str(entry.get("name") or ""))
    return [Port(target, port, *rest) for target, port in zip(targets, published or [0] * len(targets))]


def _range(value: Any, place: str) -> list[int]:
    """Return the ports of "8000" or "8000-8005". Empty for a published port of 0, which the swarm chooses."""
    first, dash, last = str(value).strip().partition("-")
    if not first.isdigit() or (dash and not last.isdigit()):
        raise Unfit("a port such as 8000 or a range such as 8000-8005", place, value)
    if not dash and int(first) == 0 and place.endswith("published_port"):
        return []
    ports = range(int(first), int(last or first) + 1)
    if not ports or ports[0] not in PORTS or ports[-1] not in PORTS:
        raise Unfit("a port from 1 to 65535, or a range such as 8000-8005", place, value)
    return list(ports)


def show_ports(ports: Sequence[Port]) -> list[dict[str, Any]]:
    """Return ports as users write them, with one entry for each port."""
    shown = []
    for port in ports:
        entry: dict[str, Any] = {"target_port": port.target, "published_port": port.published, "protocol": port.protocol, "mode": port.mode}
        shown.append({name: value for name, value in {**entry, "name": port.name}.items() if value})
    return shown


def port_text(port: Port) -> str:
    """Return a published port as text: "8080->80/tcp"."""
    return f"{port.published or 'any'}->{port.target}/{port.protocol}"


def ports_text(ports: Sequence[Port]) -> str:
    """Return published ports as text, with their modes: "8080->80/tcp (ingress) 9100->9100/tcp (host)"."""
    return " ".join(f"{port_text(port)} ({port.mode})" for port in ports)


def describe_ports_change(found: Sequence[Mapping[str, Any]], requested: Sequence[Mapping[str, Any]]) -> str:
    """Describe a change of the published ports, given as users write them: "publish from 8080->80/tcp (ingress) to no ports"."""
    before, after = (ports_text(parse_ports(ports)) or "no ports" for ports in (found, requested))
    return f"publish from {before} to {after}"


def ranges(numbers: Iterable[int]) -> str:
    """Return port numbers as text, with ranges: "80 8000-8005"."""
    runs: list[list[int]] = []
    for number in sorted(set(numbers)):
        if runs and number == runs[-1][1] + 1:
            runs[-1][1] = number
        else:
            runs.append([number, number])
    return " ".join(str(first) if first == last else f"{first}-{last}" for first, last in runs)


def _matched(requested: Sequence[Port], found: Sequence[Port]) -> list[Port | None]:
    """Return the matching current port, or None, for each requested port.

    If a requested port has no published port or name, any matches. So the others choose first.
    """
    # a range can have thousands of ports, with one target or with many. Each list is reversed, and loses its ports at the end
    candidates: dict[Port, list[int]] = {}
    for position, port in reversed(list(enumerate(found))):
        for pattern in {port._replace(published=number, name=name) for number in (0, port.published) for name in ("", port.name)}:
            candidates.setdefault(pattern, []).append(position)
    left = dict(enumerate(found))
    matches: list[Port | None] = [None] * len(requested)
    for index in sorted(range(len(requested)), key=lambda position: (requested[position].published == 0, requested[position].name == "")):
        positions = candidates.get(requested[index], [])
        while positions and matches[index] is None:
            matches[index] = left.pop(positions.pop(), None)
    return matches


def same_ports(requested: Sequence[Port], found: Sequence[Port]) -> bool:
    """Return whether the current ports match the requested ones."""
    return len(requested) == len(found) and None not in _matched(requested, found)


def merge_ports(requested: Sequence[Port], found: Sequence[Port]) -> tuple[Port, ...]:
    """Return the requested ports; existing ones keep their published port and name."""
    return tuple(sorted(match or port for port, match in zip(requested, _matched(requested, found))))


def read_port(raw: Mapping[str, Any]) -> Port:
    """Parse one port of the Engine's list."""
    return Port(
        int(raw["TargetPort"]),
        int(raw.get("PublishedPort") or 0),
        str(raw.get("Protocol") or "tcp"),
        str(raw.get("PublishMode") or "ingress"),
        str(raw.get("Name") or ""),
    )


def read_ports(value: Sequence[Mapping[str, Any]]) -> tuple[Port, ...]:
    """Parse ports from the Engine's list."""
    return tuple(sorted(read_port(raw) for raw in value))


def _raw(port: Port) -> Json:
    optional = {"PublishedPort": port.published, "Name": port.name}
    shown = {"TargetPort": port.target, "Protocol": port.protocol, "PublishMode": port.mode}
    given = {key: value for key, value in optional.items() if value}
    return {**shown, **given}


def _write_ports(ports: Sequence[Port]) -> list[Json]:
    """Return ports in the order of `docker stack deploy`, since Docker replaces the tasks if the order changes (PortConfig.Compare)."""
    return [_raw(port) for port in sorted(ports, key=lambda port: (port.published, port.target, port.protocol, port.mode))]


def with_chosen(ports: Sequence[Port], document: Mapping[str, Any]) -> list[Port]:
    """Return the ports with the published ports that the swarm has chosen, from the service's document."""
    chosen = read_ports((document.get("Endpoint") or {}).get("Ports") or ())
    return [port._replace(published=match.published) if match else port for port, match in zip(ports, _matched(ports, chosen))]


def published_ports(service: Item) -> list[Port]:
    """Return the ports of a service whose number is known."""
    return [port for port in with_chosen(service.values.get("publish") or (), service.document) if port.published]


def put_ports(document: Json, value: Sequence[Port]) -> None:
    """Set the published ports. A port that the swarm has chosen becomes fixed.

    Otherwise any other change of the ports would make the swarm choose a new one (swarmkit allocator/cnmallocator, seen with Engine 20.10).
    """
    spec = document.setdefault("Spec", {})
    endpoint = spec["EndpointSpec"] = spec.get("EndpointSpec") or {}
    named = with_chosen(read_ports(endpoint.get("Ports") or ()), document)
    endpoint["Ports"] = _write_ports(merge_ports(value, named))


PUBLISH = Kind("list", parse_ports, show_ports, read_ports, _write_ports, same_ports, merge_ports, elements="dict", options=PORT_OPTIONS)

ATTACHMENTS = Records(
    (
        Row("name", "Target", TEXT),
        # with duplicates: `docker stack deploy` adds the name of the service, although it can be in the file
        Row("aliases", "Aliases", replace(WORDS, same=NAMES.same), absent=()),
        Row("driver_opts", "DriverOpts", LABELS, absent={}),
    ),
    ("name",),
)
"""The networks of a service, by name."""
