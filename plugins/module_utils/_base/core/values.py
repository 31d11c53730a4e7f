# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The types of values in the option tables. Each error text describes a valid value, and follows the word "Use"."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from decimal import Decimal
from functools import lru_cache
from ipaddress import ip_address
from typing import Any

from .table import Kind, Unfit

NANOSECONDS = {
    "ns": 1,
    "us": 10**3,
    "\u00b5s": 10**3,
    "\u03bcs": 10**3,
    "ms": 10**6,
    "s": 10**9,
    "m": 60 * 10**9,
    "h": 3600 * 10**9,
    "d": 86400 * 10**9,
}
BYTES = {"": 1, "b": 1, "k": 2**10, "m": 2**20, "g": 2**30, "t": 2**40, "p": 2**50}
_NUMBER = r"([0-9]+(?:\.[0-9]*)?|\.[0-9]+)"
_DURATION_PART = re.compile(rf"{_NUMBER}({'|'.join(NANOSECONDS)})")
_CPUS = re.compile(rf"{_NUMBER}(m?)")
_SIZE = re.compile(rf"{_NUMBER}\s*([kmgtp]?)(?:i?b)?", re.IGNORECASE | re.ASCII)
HOST_GATEWAY = "host-gateway"
"""In an entry for /etc/hosts, each node replaces it by its own address."""


def _short(value: Any) -> str:
    """Return an amount's text, or "" if it is too long: parsing takes more than linear time."""
    written = str(value).strip()
    return written if len(written) <= 64 else ""


def _int64(number: Decimal, expected: str) -> int:
    """Check that an amount fits the Engine's 64 bits."""
    if number >= 2**63:
        raise ValueError(expected)
    return int(number)


def text(value: Any) -> str:
    """Parse a string. Numbers and booleans become YAML text."""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, (str, int, float)):
        return str(value)
    raise ValueError("a string, a number or a boolean")


def integer(value: Any) -> int:
    """Parse an integer of 0 or more."""
    if isinstance(value, bool) or (isinstance(value, float) and not value.is_integer()):
        raise ValueError("a whole number")
    try:
        number = int(value)
    except (TypeError, ValueError):
        raise ValueError("a whole number") from None
    if number < 0:
        raise ValueError("a whole number of 0 or more")
    return number


def boolean(value: Any) -> bool:
    if not isinstance(value, bool):
        raise ValueError("true or false")
    return value


def ratio(value: Any) -> float:
    """Parse a number from 0 to 1."""
    try:
        number = float(value)
    except (TypeError, ValueError, OverflowError):
        raise ValueError("a number from 0 to 1") from None
    if not 0 <= number <= 1:
        raise ValueError("a number from 0 to 1")
    return number


def cpus(value: Any) -> int:
    """Return NanoCPUs for a number of processors: "0.5", 2 or, in thousandths, "500m".

    An integer is a number of NanoCPUs. Users cannot set one, since the option is a string. The minimum of the Engine is 0.001.
    """
    if isinstance(value, int) and not isinstance(value, bool):
        return value
    match = _CPUS.fullmatch(_short(value))
    if match is None:
        raise ValueError("a number of processors such as 0.5 or 500m")
    nano = _int64(Decimal(match.group(1)) * (10**6 if match.group(2) else 10**9), "a smaller number of processors")
    if 0 < nano < 10**6:
        raise ValueError("a number of processors of at least 0.001, or 0 for no limit")
    return nano


def memory(value: Any) -> int:
    """Parse a container's memory: 4 MiB or more, or 0 for no limit. An integer is bytes."""
    number = size(value)
    if 0 < number < 4 * 2**20 and not isinstance(value, int):
        raise ValueError("at least 4M, or 0 for no limit")
    return number


def limit(value: Any) -> int:
    """Parse an integer; -1 is no limit."""
    return -1 if str(value).strip() == "-1" else integer(value)


def score(value: Any) -> int:
    """Parse an OOM score adjustment, from -1000 to 1000."""
    try:
        number = int(value)
    except (TypeError, ValueError, OverflowError):
        raise ValueError("a whole number from -1000 to 1000") from None
    if isinstance(value, (bool, float)) or not -1000 <= number <= 1000:
        raise ValueError("a whole number from -1000 to 1000")
    return number


def permissions(value: Any) -> int:
    """Parse a file mode such as "0440" (octal, in quotes). An integer is the bits."""
    if isinstance(value, int) and not isinstance(value, bool) and 0 <= value <= 0o7777:
        return value
    written = str(value).strip()
    if isinstance(value, int) or not re.fullmatch("0?[0-7]{3,4}", written):
        raise ValueError("a file mode in quotes, such as '0440'")
    return int(written, 8)


def counts(value: Any) -> dict[str, int]:
    """Parse names with integers of 1 or more."""
    if not isinstance(value, Mapping):
        raise ValueError("names with whole numbers")
    found = {}
    for name, content in value.items():
        try:
            found[str(name)] = integer(content)
        except ValueError as error:
            raise Unfit(str(error), f"[{name}]", content) from None
        if not found[str(name)]:
            raise Unfit("a whole number of 1 or more", f"[{name}]", content)
    return found


def capabilities(value: Any) -> tuple[str, ...]:
    """Return Linux capabilities by the kernel's names: "net_admin" is CAP_NET_ADMIN. ALL means all."""
    found = set()
    for index, word in enumerate(words(value)):
        name = word.strip().upper()
        if not re.fullmatch("[A-Z_]+", name):
            raise Unfit("a capability such as NET_ADMIN", f"[{index}]", word)
        found.add(name if name == "ALL" or name.startswith("CAP_") else f"CAP_{name}")
    return tuple(sorted(found))


def hosts(value: Any) -> tuple[tuple[str, str], ...]:
    """Return (name, address) pairs for a mapping of names to one or more addresses. Pairs stay unchanged."""
    if not isinstance(value, Mapping):
        return tuple(dict.fromkeys(value))
    found = []
    for name, addresses in value.items():
        for ip in (addresses,) if isinstance(addresses, str) else words(addresses):
            try:
                found.append((str(name), HOST_GATEWAY if ip == HOST_GATEWAY else address(ip)))
            except ValueError as error:
                raise Unfit(str(error), f"[{name}]", ip) from None
    return tuple(dict.fromkeys(found))


def show_hosts(value: Sequence[tuple[str, str]]) -> dict[str, Any]:
    """Invert `hosts`."""
    found: dict[str, list[str]] = {}
    for name, ip in value:
        found.setdefault(name, []).append(ip)
    return {name: ips[0] if len(ips) == 1 else ips for name, ips in found.items()}


def read_hosts(value: Sequence[str]) -> tuple[tuple[str, str], ...]:
    """Parse lines of hosts(5) into (name, address) pairs."""
    lines = [line.split() for line in value]
    return tuple(dict.fromkeys((name, line[0]) for line in lines for name in line[1:]))


def write_hosts(value: Sequence[tuple[str, str]]) -> list[str]:
    """Return a line of hosts(5) per name."""
    return [f"{ip} {name}" for name, ip in value]


def duration(value: Any) -> int:
    """Return nanoseconds for "1h30m", "500ms" or "0". An integer is nanoseconds."""
    if isinstance(value, int) and not isinstance(value, bool):
        return value
    written = _short(value).lower().removeprefix("+")
    if written == "0":
        return 0
    parts = _DURATION_PART.findall(written)
    if not parts or "".join(number + unit for number, unit in parts) != written:
        raise ValueError("a duration with its unit, such as 10s, 1m30s or 500ms")
    return _int64(sum((Decimal(number) * NANOSECONDS[unit] for number, unit in parts), Decimal()), "a duration of less than 292 years")


def show_duration(nanoseconds: int) -> str:
    """Return the shortest text: 5400000000000 is "1h30m"."""
    if nanoseconds == 0:
        return "0s"
    shown, rest = "", nanoseconds
    for unit in ("h", "m", "s", "ms", "us", "ns"):
        count, rest = divmod(rest, NANOSECONDS[unit])
        if count:
            shown += f"{count}{unit}"
    return shown


def size(value: Any) -> int:
    """Return bytes for "512M" or "1.5g" (powers of 1024, as in the docker CLI) or a number."""
    if isinstance(value, int) and not isinstance(value, bool):
        return value
    match = _SIZE.fullmatch(_short(value))
    if match is None:
        raise ValueError("a size such as 512M or 2G")
    return _int64(Decimal(match.group(1)) * BYTES[match.group(2).lower()], "a size of less than 8192P")


def show_size(number: int) -> str:
    """Return the shortest text: 536870912 is "512M"."""
    for unit in ("t", "g", "m", "k"):
        if number and number % BYTES[unit] == 0:
            return f"{number // BYTES[unit]}{unit.upper()}"
    return str(number)


def labels(value: Any) -> dict[str, str]:
    """Parse names and values, both strings."""
    if not isinstance(value, Mapping):
        raise ValueError("names with values")
    shown = {}
    for key, content in value.items():
        try:
            shown[str(key)] = text("" if content is None else content)
        except ValueError as error:
            raise Unfit(str(error), f"[{key}]", content) from None
    return shown


def words(value: Any) -> tuple[str, ...]:
    """Parse an ordered list of strings."""
    if isinstance(value, str) or not isinstance(value, Sequence):
        raise ValueError("a list of strings")
    return tuple(text(word) for word in value)


def names(value: Any) -> tuple[str, ...]:
    """Parse strings whose order and duplicates do not matter. The order is kept, see Records."""
    return tuple(dict.fromkeys(words(value)))


def _same_set(requested: Sequence[Any], found: Sequence[Any] | None) -> bool:
    return set(requested) == set(found or ())


def environment(value: Any) -> tuple[str, ...]:
    """Return sorted NAME=value strings for a mapping or such strings. NAME alone removes a variable of the image."""
    if isinstance(value, Mapping):
        removed = {str(name) for name, content in value.items() if content is None}
        return tuple(sorted(name if name in removed else f"{name}={content}" for name, content in labels(value).items()))
    return tuple(sorted(names(value)))


def show_environment(value: Sequence[str]) -> dict[str, str | None]:
    """Invert `environment`."""
    pairs = (entry.partition("=") for entry in value)
    return {name: content if equals else None for name, equals, content in pairs}


def address(value: Any) -> str:
    """Return the canonical form of an IP address."""
    try:
        return str(ipaddress.ip_address(str(value)))
    except ValueError:
        raise ValueError("an IP address") from None


def subnet(value: Any) -> str:
    """Return the canonical form of a CIDR subnet without host bits."""
    written = str(value)
    try:
        if "/" not in written:
            raise ValueError
        interface = ipaddress.ip_interface(written)
    except ValueError:
        raise ValueError("a subnet such as 10.20.1.0/24") from None
    if interface.ip != interface.network.network_address:
        raise ValueError(f"a subnet without host bits, such as {interface.network}")
    return str(interface.network)


def choice(*choices: str) -> Kind:
    """Return the kind for words that the Engine stores unchanged."""

    def parse(value: Any) -> str:
        if value not in choices:
            raise ValueError("one of " + ", ".join(choices))
        return str(value)

    return Kind("str", parse, choices=choices)


TEXT = Kind("str", text)
INTEGER = Kind("int", integer)
BOOLEAN = Kind("bool", boolean)
# the Engine keeps a float32
RATIO = Kind("float", ratio, same=lambda requested, found: found is not None and abs(requested - found) < 1e-6)
CPUS = Kind("str", cpus, lambda nano: f"{Decimal(nano) / 10**9:f}")
DURATION = Kind("str", duration, show_duration)
SIZE = Kind("str", size, show_size)
MEMORY = Kind("str", memory, show_size)
LIMIT = Kind("int", limit)
SCORE = Kind("int", score)
# YAML takes 0440 without quotes for the number 288, which are the bits, too
PERMISSIONS = Kind("raw", permissions, lambda bits: f"{bits:04o}")
COUNTS = Kind("dict", counts, dict)
CAPABILITIES = Kind("list", capabilities, list, capabilities, list, elements="str")
HOSTS = Kind("dict", hosts, show_hosts, read_hosts, write_hosts, same=_same_set)
LABELS = Kind("dict", labels, dict, labels)
WORDS = Kind("list", words, list, words, list, elements="str")
NAMES = Kind("list", names, list, names, list, same=_same_set, elements="str")
ENVIRONMENT = Kind("dict", environment, show_environment, environment, list)
ADDRESSES = Kind("list", lambda value: tuple(address(item) for item in words(value)), list, words, list, elements="str")
SUBNETS = Kind("list", lambda value: tuple(subnet(item) for item in words(value)), list, words, list, elements="str")


def loopback_address(registry: str) -> str:
    """Return the address of a registry on the host itself, "" for any other."""
    if registry.startswith("[::1]"):
        return "::1"
    name = registry.partition(":")[0]
    with suppress(ValueError):
        return name if ip_address(name).is_loopback else ""
    return "127.0.0.1" if name == "localhost" else ""


_network = lru_cache(maxsize=1024)(ipaddress.ip_network)


def overlap(one: str, other: str) -> bool:
    """Return whether two subnets in CIDR notation have a common address."""
    first, second = _network(one), _network(other)
    return first.version == second.version and first.overlaps(second)


def without_prefix(address: Any) -> str:
    """Return an address without its prefix length."""
    return str(address).partition("/")[0]


def host_part(address: str) -> str:
    """Return the address or interface name without its port: "10.0.0.1:2377" is "10.0.0.1", "[fd00::1]:2377" is "fd00::1"."""
    if address.startswith("["):
        return address[1:].partition("]")[0]
    return address if address.count(":") > 1 else address.partition(":")[0]
