# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the values of `env` that can be credentials. The output hides them in all other options, too."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .harmless import is_harmless
from .private import CHANGED, HIDDEN

SHORTEST = 3
_PASSWORD_OF_URL = re.compile(r"://[^\s/:@]*:([^\s/]+)@")


class Workload(NamedTuple):
    """A service or a container."""

    name: str
    image: str
    env: Mapping[str, Any]


def env_secrets(workloads: Sequence[Workload]) -> dict[str, str]:
    """Return the possible credentials, each with the names of its workload and its variable.

    A part of a name or an image is none. A plan must show these, and `env` often has the commit of a tag.
    """
    public = " ".join(f"{workload.name} {workload.image}" for workload in workloads)
    found: dict[str, str] = {}
    for workload in workloads:
        for variable, value in workload.env.items():
            if not isinstance(value, (str, int)) or value in (HIDDEN, CHANGED) or is_harmless(str(variable), str(value)):
                continue
            for secret in (str(value), *_PASSWORD_OF_URL.findall(str(value))):
                if len(secret.strip()) >= SHORTEST and secret not in public:
                    found.setdefault(secret, f"{workload.name}_{variable}")
    return found


def in_options(options: Any) -> Iterator[Workload]:
    """Yield the entries with an image or with `env` in the options of a module."""
    if isinstance(options, (list, tuple)):
        for entry in options:
            yield from in_options(entry)
    elif isinstance(options, Mapping):
        env = options.get("env")
        if "image" in options or env:
            yield Workload(str(options.get("name")), str(options.get("image")), env if isinstance(env, Mapping) else {})
        yield from in_options(list(options.values()))


def in_services(services: Sequence[Mapping[str, Any]]) -> Iterator[Workload]:
    """Yield the services of GET /services, also as a rollback would restore them."""
    for service in services:
        for key in ("Spec", "PreviousSpec"):
            spec = service.get(key) or {}
            yield of_config(spec.get("Name", ""), (spec.get("TaskTemplate") or {}).get("ContainerSpec") or {})


def of_config(name: str, config: Mapping[str, Any]) -> Workload:
    """Parse the ContainerSpec of a service, or the Config of a container."""
    env = {}
    for entry in config.get("Env") or ():
        variable, _sign, value = entry.partition("=")
        env[variable] = value
    return Workload(name.lstrip("/"), config.get("Image", ""), env)
