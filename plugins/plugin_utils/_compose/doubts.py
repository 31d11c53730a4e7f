# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Values that are valid, but probably not meant. They refuse a deploy, and the stack still loads, since other work needs its objects."""

import os
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace

from .interpolate import Incomplete
from .model import Json, Message, OptionPath, Place, Project, Tally, summarized, used_names
from .unsupported import WITHOUT_EFFECT

OF_SHELL = ("HOME", "PWD", "USER", "LOGNAME", "HOSTNAME")
"""A shell sets these on its own, and they override those of `.env`."""


def complete(values: Json, place: Place) -> Json:
    """Return the values as plain texts, and record those that have lost a part in an env file."""
    incomplete = {name: value for name, value in values.items() if isinstance(value, Incomplete)}
    for value in incomplete.values():
        place.tally.doubt(value.cause, place)
    return {**values, **{name: str(value) for name, value in incomplete.items()}}


def check_shell_paths(services: Mapping[str, Json], defaults: Mapping[str, str], variables: Mapping[str, str], place: Place) -> None:
    """Record each bind mount whose path on the nodes has a variable of the controller's shell in place of that of `.env`."""
    overriding = [name for name in OF_SHELL if name in defaults and os.environ.get(name) == variables[name] != defaults[name]]
    for service, options in services.items():
        sources = [mount["source"] for mount in options.get("volumes", ()) if mount["type"] == "bind"]
        for name in overriding:
            if source := next((source for source in sources if f"/{variables[name].strip('/')}/" in f"{source}/"), ""):
                reason = f"{source} has ${{{name}}} of the controller, and .env has another value"
                place.option("services").option(service).option("volumes").doubt(f"{reason}. Set {name} in `env` of the stack.")


def doubts_in_use(project: Project, tally: Tally) -> tuple[Message, ...]:
    """Return the doubts about those options of the files that reach the swarm."""
    in_use: Mapping[str | int, Collection[str]] = {
        "services": {*project.services, *tally.extended},
        "networks": used_names(project, "networks"),
        "volumes": used_names(project, "volumes"),
        "secrets": project.secrets,
        "configs": project.configs,
    }

    def is_in_use(path: OptionPath) -> bool:
        if not path or path[0] == "include":
            return True
        if len(path) < 2 or path[1] not in in_use.get(path[0], ()):
            return False
        option = str(path[2]) if len(path) > 2 else ""
        return option not in WITHOUT_EFFECT and not option.startswith("x-")

    return tuple(doubt.message for doubt in tally.doubts if is_in_use(doubt.path))


def not_accepted(messages: Iterable[Message], ignored: Collection[str]) -> tuple[Message, ...]:
    """Return the problems that the option `ignore` of the stack leaves, each with the entry that accepts it."""
    problems = []
    for message in summarized(message for message in messages if not message.accepted_by or message.accepted_by not in ignored):
        fix = f" To deploy the file as it is, add {message.accepted_by} to `ignore` of the stack." if message.accepted_by else ""
        problems.append(replace(message, text=message.text + fix))
    return tuple(problems)
