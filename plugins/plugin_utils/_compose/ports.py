# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Published ports: the short syntax `[[IP:]PUBLISHED:]TARGET[/PROTOCOL]`, and the long syntax."""

import ipaddress
import re
from typing import Any

from .kinds import INTEGER, MAX_SHOWN, TEXT, Kind, choice, invalid, listed, options, text
from .model import Json, Place

_SHORT = re.compile(r"(?:(?:(?P<ip>.*):)?(?P<published>[0-9-]*):)?(?P<target>[0-9-]+)(?:/(?P<protocol>(?i:tcp|udp|sctp))?)?")
_EXPECTED = "a port such as 8080:80, 127.0.0.1:8080:80/udp or 8000-8009:8000-8009"


def _range(written: str) -> range:
    """Return the ports from "80" or "8000-8009". Raises ValueError."""
    first, dash, last = written.partition("-")
    found = range(int(first), int(last if dash else first) + 1)
    if not found or found[-1] > 65535 or not re.fullmatch("[0-9-]+", written):
        raise ValueError(written)
    return found


def _published(value: Any, place: Place) -> str:
    try:
        _range(text(value, place))
    except ValueError:
        raise invalid(place, "a port such as 8080, or a range such as 8000-8009", value) from None
    return text(value, place)


def _address(value: Any, place: Place) -> str:
    written = text(value, place).strip("[]")
    try:
        ipaddress.ip_address(written)
    except ValueError:
        raise invalid(place, "an IP address", value) from None
    return written


_LONG = options(
    {
        "name": TEXT,
        "target": INTEGER,
        "published": Kind(_published, optional=True),
        "host_ip": Kind(_address, optional=True),
        "protocol": choice("tcp", "udp", "sctp"),
        "app_protocol": TEXT,
        "mode": choice("ingress", "host"),
    },
    required="target",
)


def _parse(value: Any, place: Place) -> list[Json]:
    """Return the entries for the ports of one entry in the file. A range of container ports becomes an entry each."""
    if isinstance(value, dict) and re.fullmatch("[0-9]+-[0-9]+", str(value.get("target"))):
        return _long_range(value, place)
    if isinstance(value, dict):
        return [{"protocol": "tcp", "mode": "ingress", **_LONG.parse(value, place)}]
    found = _SHORT.fullmatch(text(value, place))
    if found is None or len(found[0]) > MAX_SHOWN:
        raise invalid(place, _EXPECTED, value)
    try:
        targets = _range(found["target"])
        published = _range(found["published"]) if found["published"] else None
    except ValueError:
        numbers = re.findall("[0-9]+", f"{found['published']}:{found['target']}")
        is_too_high = any(int(number) > 65535 for number in numbers)
        raise invalid(place, "a port from 1 to 65535" if is_too_high else _EXPECTED, value) from None
    if published and len(targets) > 1 and len(published) != len(targets):
        raise place.error(f"{found[0]!r} has {len(published)} published and {len(targets)} container ports. Use ranges of the same length.")
    place.tally.count(place, 5 * len(targets))
    common: Json = {"protocol": (found["protocol"] or "tcp").lower(), "mode": "ingress"}
    if found["ip"]:
        common["host_ip"] = _address(found["ip"], place)
    if not published:
        return [{"target": target, **common} for target in targets]
    if len(targets) == 1:
        return [{"target": targets[0], "published": found["published"], **common}]
    return [{"target": target, "published": str(port), **common} for target, port in zip(targets, published, strict=False)]


def _long_range(value: Json, place: Place) -> list[Json]:
    """Return the entries for the long syntax with a range of container ports. The short syntax has no host mode."""
    common = {"protocol": "tcp", "mode": "ingress", **_LONG.parse({**value, "target": value["target"].partition("-")[0]}, place)}
    ports = _parse(f"{common.get('published', '')}:{value['target']}".lstrip(":"), place)
    fixed = {"protocol": common["protocol"], "mode": common["mode"]}
    return [common | port | fixed for port in ports]


def _key(port: Json) -> tuple[Any, ...]:
    address = port.get("host_ip")
    return port["target"], port.get("published"), port["protocol"], None if address == "0.0.0.0" else address


def _merge(base: list[Json], value: list[Json]) -> list[Json]:
    """Merge the ports of two files.

    The later one replaces the target of a published port, as with `docker stack deploy`: a swarm cannot publish a port twice.
    """
    later = {(port["published"], port["protocol"]) for port in value if port.get("published", "0") != "0"}
    same = {_key(port) for port in value}
    kept = [port for port in base if _key(port) in same or (port.get("published"), port["protocol"]) not in later]
    by_key = {_key(port): port for port in kept + value}
    return list(by_key.values())


PORTS = Kind(listed(Kind(_parse), _key).parse, _merge)
