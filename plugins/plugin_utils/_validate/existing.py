# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an inventory leaves to its hosts and to existing objects. Only a real run can check it."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ...module_utils._base.core.similar import similar_name
from ...module_utils._base.core.wording import list_names
from ...module_utils._services.containers.ports import PREDEFINED
from ...module_utils._services.secrets.model import SOURCES
from ...module_utils._services.spec.schedule import SCHEDULE_LABEL
from .._inventory.source import located
from .._inventory.templates import UNKNOWN
from .entries import Entry

REFERENCES = {"networks": "name", "secrets": "source", "configs": "source"}
"""The key with the name of an object, for each list with which a service uses one."""


def changes_existing(options: Mapping[str, Any]) -> bool:
    """Return whether the entry of a service or a container has only some options of an existing one."""
    return not options.get("image") or bool(options.get("stack") and not options.get("exact"))


def assume_existing(module: str, entry: Entry) -> str:
    """Return why an entry relies on its host or on an existing object, else "". A missing content gets a placeholder."""
    options = entry.options
    if not entry.is_present:
        return ""
    if module in ("services", "containers") and changes_existing(options):
        return "it has no image or names a stack, so it must already exist."
    if module not in ("secrets", "configs"):
        return ""
    sources = [name for name in SOURCES if name in options]
    if sources == ["src"]:
        del options["src"]
        options["content"] = UNKNOWN
        return "its file is on the manager."
    if not sources and "driver" not in options:
        options["content"] = UNKNOWN
        return "it has no content, so it must already exist."
    return ""


def used_objects(services: Sequence[Entry]) -> dict[tuple[str, str], list[Entry]]:
    """Return the services that use each network, secret and config, by its kind and its name."""
    users: dict[tuple[str, str], list[Entry]] = {}
    for service in services:
        for kind, key in REFERENCES.items():
            for reference in service.options.get(kind) or ():
                users.setdefault((kind, str(reference.get(key))), []).append(service)
    return users


def undefined_objects(services: Sequence[Entry], listed: Mapping[str, Sequence[Entry]]) -> Iterator[str]:
    """Yield each network, secret and config that services use, and that has no entry."""
    names = {kind: frozenset(entry.name for entry in listed[kind]) for kind in REFERENCES}
    for (kind, name), users in used_objects(services).items():
        if name in names[kind] or (kind == "networks" and name in PREDEFINED):
            continue
        noun = "service" if len(users) == 1 else "services"
        reason = f"the inventory has no {kind.removesuffix('s')} {name}, so it must already exist."
        if similar := similar_name(name, names[kind], 0.75):
            reason += f" Did you mean {similar}?"
        yield located(users[0].place(kind), f"{noun} {list_names([user.name for user in users])}: {reason}")


def undefined_networks(containers: Sequence[Entry], attachable: set[str]) -> Iterator[str]:
    """Yield the networks of containers that no entry makes attachable."""
    for container in containers:
        for network in container.options.get("networks") or ():
            if network["name"] not in attachable:
                reason = f"the inventory has no attachable network {network['name']}, so it must already exist."
                yield located(container.place("networks"), f"container {container.name}: {reason}")


def schedules(entries: Sequence[Entry]) -> Iterator[str]:
    """Yield the schedules of jobs and backups. The controller can have no systemd, another version, or no time zones."""
    for entry in entries:
        found = [value for option, value in entry.options.items() if option.endswith("schedule")]
        found.append(entry.options.get("labels", {}).get(SCHEDULE_LABEL))
        for schedule in filter(None, found):
            yield located(entry.place(), f"{entry.name}: only systemd on a host can read the schedule {schedule}.")
