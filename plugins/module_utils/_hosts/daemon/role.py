# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables of the role `engine`, as the option `_role` gets them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, fields
from typing import Any

from ..._base.core import venv

GROUP = "docker"
"""Its members can use the socket of the Engine."""


@dataclass(frozen=True)
class Role:
    """Each field is the variable of the same name with the prefix `engine_`, except for the last three.

    `installed`: the role has run the package manager and pip. `up_to_date`: the package manager has found nothing to upgrade.
    `users_can_follow`: tasks of the user have run in check mode before, and can create the `users` in a real run.
    """

    source: str = "auto"
    packages: tuple[str, ...] = ()
    version: str = ""
    repository_url: str = ""
    repository_release: str = ""
    repository_channel: str = "stable"
    python: str = "auto"
    python_packages: tuple[str, ...] = ()
    python_requirements: tuple[str, ...] = ("docker>=5.0,<8", "pyroute2>=0.6,<0.10")
    venv: str = venv.DEFAULT
    restart: str = "drained"
    wait_for: tuple[str, ...] = ("mounts", "interfaces")
    registry_cas: Mapping[str, Any] = field(default_factory=dict)
    allow_incompatible: bool = False
    allow_equal_ports: bool = False
    users: tuple[str, ...] = ()
    hold: bool | None = None
    installed: bool = False
    up_to_date: bool = False
    users_can_follow: bool = False


@dataclass(frozen=True)
class SwarmEngines:
    """What a new host must fit, from the key `_swarm`: the `versions` of the nodes, and whether their manager has docker-ce."""

    versions: Sequence[str] = ()
    from_docker: bool = False
    encrypted: bool = False


@dataclass(frozen=True)
class Needs:
    """The key `_nftables`: the equal ports whose tasks run `elsewhere`, and whether the inventory has networks with `ipv6` or `dsr`."""

    elsewhere: Sequence[str] = ()
    ipv6: bool = False
    dsr: bool = False


VARIABLES = tuple(role_field.name for role_field in fields(Role))[:-3]


def parse_role(given: Mapping[str, Any], installed: str | None = None) -> Role:
    """Return the role from `_role` and `_installed`. The argument spec of the role has checked the values, but does not convert them."""
    values = {name: _like(getattr(Role(), name), given[name]) for name in VARIABLES if given.get(name) is not None}
    users_can_follow = bool(given.get("_users_can_follow"))
    return Role(**values, installed=bool(installed), up_to_date=installed == "up_to_date", users_can_follow=users_can_follow)


def _like(default: Any, value: Any) -> Any:
    if isinstance(default, tuple):
        items = value.split(",") if isinstance(value, str) else value
        return tuple(str(item) for item in items if item)
    return value if default is None else type(default)(value)
