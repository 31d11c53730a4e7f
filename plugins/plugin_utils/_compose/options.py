# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of a stack in the inventory and in the module `stacks`."""

from collections.abc import Mapping, Sequence
from typing import Any

from ...module_utils._base.core.errors import InvalidOption
from ...module_utils._services.releases.on_failure import POLICIES

DEPLOY_OPTIONS = ("failure_timeout", "check_image")
"""The options of a stack or a service that decide how each run tests it. Docker does not store them."""


def stack_options() -> dict[str, Any]:
    """Return the suboptions of `stacks`."""
    return {
        "name": {"type": "str", "required": True},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
        "files": {"type": "list", "elements": "path", "default": []},
        "env": {"type": "dict", "default": {}},
        "keep_env": {"type": "list", "elements": "str"},
        "profiles": {"type": "list", "elements": "str", "default": []},
        "prune": {"type": "bool"},
        "prune_settings": {"type": "bool", "default": False},
        "ignore": {"type": "list", "elements": "str", "default": []},
        "team": {"type": "str"},
        "on_failure": {"type": "str", "choices": POLICIES, "default": "fail"},
        "failure_timeout": {"type": "int"},
        "check_image": {"type": "bool"},
        "keep_previous": {"type": "bool", "default": True},
        "pinned": {"type": "list", "elements": "str"},
        "unpinned": {"type": "list", "elements": "str"},
        "service_labels": {"type": "dict"},
        "replace": {"type": "str", "choices": ["never", "unused", "rolling"], "default": "never"},
        "force": {"type": "bool", "default": False},
    }


def with_stack_options(services: Sequence[Mapping[str, Any]], entry: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the services with the options that their stack sets for them. Raises InvalidOption for an unknown service."""
    prefix = f"{entry['name']}_"
    names = [service["name"].removeprefix(prefix) for service in services]
    for option in ("pinned", "unpinned", "service_labels"):
        for name in entry.get(option) or ():
            if name not in names:
                raise InvalidOption(f"stack {entry['name']}: {option}", f"services of its active profiles: {', '.join(names)}", name)
    for name in entry.get("pinned") or ():
        if name in (entry.get("unpinned") or ()):
            fix = "The service is in `pinned`, too. Remove it from one of the two lists"
            raise InvalidOption(f"stack {entry['name']}: unpinned", "services that Docker may move", name, fix)
    pins = {**dict.fromkeys(entry.get("unpinned") or (), False), **dict.fromkeys(entry.get("pinned") or (), True)}
    shared = {option: entry[option] for option in DEPLOY_OPTIONS if entry.get(option) is not None}
    completed = []
    for name, service in zip(names, services, strict=False):
        options = {**service, **shared}
        if name in pins:
            options["pinned"] = pins[name]
        if added := (entry.get("service_labels") or {}).get(name):
            if not isinstance(added, Mapping):
                raise InvalidOption(f"stack {entry['name']}: service_labels.{name}", "a dictionary of labels", added)
            options["labels"] = {**(service.get("labels") or {}), **added}
        completed.append(options)
    return completed
