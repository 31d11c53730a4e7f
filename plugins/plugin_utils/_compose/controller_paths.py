# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The sources of bind mounts that have a variable of the controller's shell, although they are paths on the nodes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from .model import Json

OF_SHELL = ("HOME", "PWD", "USER", "LOGNAME", "HOSTNAME")
"""A shell sets these on its own, and they override those of `.env`."""


def overridden(defaults: Mapping[str, str], variables: Mapping[str, str], shell: Mapping[str, str]) -> dict[str, str]:
    """Return the variables of the shell that replace other values of `.env`."""
    names = [name for name in OF_SHELL if name in defaults and shell.get(name)]
    return {name: shell[name] for name in names if variables[name] == shell[name] != defaults[name]}


def source_fixes(services: Iterable[Json], variables: Mapping[str, str]) -> dict[str, str]:
    """Return the cause and the fix for each source that has one of these variables."""
    sources = [mount["source"] for service in services for mount in service.get("volumes", ()) if mount["type"] == "bind"]
    fixes: dict[str, str] = {}
    for name, value in variables.items():
        fix = f"The path has ${{{name}}} of the controller, and .env has another value. Set {name} in `env` of the stack."
        for source in sources:
            if f"/{value.strip('/')}/" in f"{source}/":
                fixes.setdefault(source, fix)
    return fixes
