# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""In the inventory and in the roles, an entry with an image defines the whole service or container."""

from typing import Any

from ...module_utils._base.core.table import Document

_OF_SERVICES = {"publish": list, "mounts": list, "networks": list, "secrets": list, "configs": list, "labels": dict, "placement": dict}
_OF_CONTAINERS = {"publish": list, "mounts": list}
DECIDING: dict[str, Document] = {
    "swarm_services": _OF_SERVICES,
    "services_list": _OF_SERVICES,
    "swarm_containers": _OF_CONTAINERS,
    "containers_list": _OF_CONTAINERS,
}
"""The options by which other roles decide, such as whether a network is still in use."""


def is_exact(entry: Document) -> bool:
    """Return whether the options that an entry omits get their defaults. An entry with `stack` changes a service of a Compose file."""
    if entry.get("state") == "absent":
        return False
    if entry.get("exact") is not None:
        return bool(entry["exact"])
    return bool(entry.get("image")) and not entry.get("stack")


def with_empty_options(variable: str, value: Any) -> Any:
    """Return the value of a variable, in which each exact entry has the options that it removes by omitting them."""
    if variable not in DECIDING or not value:
        return value
    completed = []
    for entry in value:
        omitted = {option: empty() for option, empty in DECIDING[variable].items() if entry.get(option) is None}
        completed.append({**entry, **omitted} if is_exact(entry) else entry)
    return completed
