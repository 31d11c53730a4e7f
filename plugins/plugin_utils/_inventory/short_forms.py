# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The short forms of Compose and the docker CLI, and their long form for the modules.

Each function takes a string and raises ValueError or SwarmError. No error shows the value of an environment variable.
"""

import re
from collections.abc import Callable, Mapping
from typing import Any

from .._compose.kinds import COMMAND, Kind
from .._compose.model import Place
from .._compose.mounts import VOLUMES
from .._compose.ports import PORTS

type Json = dict[str, Any]
LAST_PORT = 65535
SUBNET = ("subnet", "gateway", "ip_range")
"""The options of a network's only subnet, which can be options of the network."""
_LONG_OPTION = re.compile(r"--[\w.-]+(?:\s+\S|=\S*\s+-)")
"""The beginning of a command line such as "--port 80", which is not meant as one argument."""


def _compose(kind: Kind, text: str) -> Any:
    place = Place(file="", folder="/", home="~")
    found = kind.parse(text, place)
    if place.tally.doubts:
        raise ValueError(" ".join(doubt.message.text for doubt in place.tally.doubts))
    return found


def _compose_ports(text: str) -> Any:
    """Parse a port. If a template or a filter has passed an unquoted 8410:53 on, only the number 504653 is left of it."""
    if re.fullmatch(r"\d{5,7}", text):
        published, target = divmod(int(text), 60)
        if target and published <= LAST_PORT < int(text):
            raise ValueError(
                f"{text} is above {LAST_PORT}, the last port. YAML reads {published}:{target} as this number, so put it in quotes."
            )
    return _compose(PORTS, text)


def container_ports(text: str) -> list[Json]:
    """Return the entries of `publish` of a standalone container for "127.0.0.1:8080:80/udp"."""
    names = {"target": "target_port", "published": "published_port", "protocol": "protocol", "host_ip": "host_ip"}
    return [{ours: str(port[name]) for name, ours in names.items() if name in port} for port in _compose_ports(text)]


def ports(text: str) -> list[Json]:
    """Return the entries of `publish` of a service for "8080:80/udp"."""
    found = _compose_ports(text)
    if found[0].get("host_ip", "0.0.0.0") != "0.0.0.0":
        raise ValueError("a swarm publishes a port on all addresses. Remove the address, and limit the clients with swarm_published.")
    names = {"target": "target_port", "published": "published_port", "protocol": "protocol", "mode": "mode"}
    return [{ours: str(port[name]) for name, ours in names.items() if name in port} for port in found]


def mount(text: str) -> list[Json]:
    """Return the entry of `mounts` for "data:/data:ro"."""
    if text.startswith((".", "~")):
        raise ValueError("the source is a relative path. Use the absolute path on the nodes, or the name of a volume.")
    (found,) = _compose(VOLUMES, text)
    if "selinux" in found.get("bind", {}):
        raise ValueError("the mount options z and Z are not supported. Remove the option, and label the directory on the nodes.")
    # unset would mean unmanaged: a mount would stay read-only when the user deletes ":ro"
    entry = {"read_only": False, **{name: found[name] for name in ("type", "source", "target", "read_only") if name in found}}
    if "bind" in found:
        entry["bind_options"] = found["bind"]
    if "volume" in found:
        entry["volume_options"] = {"no_copy": True}
    return [entry]


def _only(option: str) -> Callable[[str], list[Json]]:
    return lambda text: [{option: text}]


ENTRIES: Mapping[str, Callable[[str], list[Json]]] = {
    "publish": ports,
    "mounts": mount,
    "devices": lambda text: [dict(zip(("source", "target", "permissions"), text.split(":", 2), strict=False))],
    "networks": _only("name"),
    "secrets": _only("source"),
    "configs": _only("source"),
    "subnets": _only("subnet"),
    "swarm_floating_addresses": _only("address"),
}
"""The lists whose entries can be strings, by the name of their option."""


def entries(option: str, suboptions: Mapping[str, Any]) -> Callable[[str], list[Json]] | None:
    """Return the function for the strings in a list with these suboptions, if it can have strings."""
    return container_ports if "host_ip" in suboptions else ENTRIES.get(option)


def command(text: str) -> list[str]:
    """Return the words of a command. Ansible splits "sleep,5" at the comma, as it does with each string in place of a list."""
    if re.match(r"[^\s,]*,", text) or re.fullmatch(r"[^\s'\"]+", text):
        return text.split(",")
    return list(_compose(COMMAND, text))


def arguments(text: str) -> list[str]:
    """Return the words of `args`. Only a text such as "--port 80" is plainly a command line."""
    if _LONG_OPTION.match(text) and not re.search(r",\s*-", text):
        return list(_compose(COMMAND, text))
    if " " in text:
        raise ValueError("a string with spaces can be one argument or several. Write a list with one entry for each argument.")
    return text.split(",")


def health_test(text: str) -> list[str]:
    """Return the test of a health check for a shell command."""
    return text.split(",") if re.match(r"(CMD|CMD-SHELL|NONE)(,|\s|$)", text) else ["CMD-SHELL", text]


WORDS: Mapping[str, Callable[[str], list[str]]] = {
    "command": command,
    "args": arguments,
    "restore_command": command,
    "test_command": command,
    "test": health_test,
}
"""The lists of strings that can be one string."""


def is_pairs(option: str) -> bool:
    """Return whether an option or a variable maps names to texts. It can be a list of NAME=value, too."""
    # service_labels has a mapping for each service
    return option in ("env", "headers", "options", "sysctls") or (option.endswith(("labels", "_opts")) and option != "service_labels")


def pair(option: str, text: str) -> tuple[str, str]:
    """Return the name and the value for "NAME=value". Constraints compare the label of a node with a value, so it cannot be empty."""
    # the form of curl
    header = re.fullmatch(r"([^\s:=]+):\s*(.*)", text) if option == "headers" else None
    if header:
        return header[1], header[2]
    name, equals, value = text.partition("=")
    if not name or (not equals and option in ("env", "sysctls")):
        raise ValueError("this entry has no name or no value. Write NAME=value.")
    return name, "true" if not equals and option in ("swarm_labels", "nodes_labels") else value
